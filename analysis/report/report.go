// Package report is the one shape of all reports on the whole graph: a table with typed columns, whose rows each have a
// subject, a kind and a reason. [Report.Select] filters, sorts and pages it.
package report

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/internal/doubt"
)

// A Report is the result of an analysis. It must not be modified once it is shared.
type Report struct {
	Columns []Column
	// Kinds has every kind of row that the report can have.
	Kinds []Kind
	// Rows are in the report's own order, the most important first. Nil means none.
	Rows Rows
	// Omitted counts, by kind, the rows that were found but are not among Rows.
	Omitted map[string]int
	// Summary has a few figures about the whole. Neither they nor the notes may name a node.
	Summary []Figure
	// Notes say in sentences what could not be known.
	Notes []string
	// Partial is set if the analysis has not looked at everything, for a reason other than a gap. A note says why.
	Partial bool
	Gaps    []view.Gap
	// Doubts are what the analysis knows to lack. They may name no node. Scope has the nodes whose flows it rests on, or is nil for all.
	Doubts []doubt.Doubt
	Scope  *doubt.Scope
	// Time is that of the state of the graph that the report describes.
	Time time.Time
	// Headline is the label of the one figure that answers the report's question, if there is one.
	Headline string
}

// A Kind is a kind of row, such as the rule that found it.
type Kind struct {
	// Name is in lower case, with hyphens.
	Name, Description string
	// Finding is set if such a row is something to fix, and not just a measurement.
	Finding bool
	// Partial is like Report.Partial for the rows of this kind.
	Partial bool
}

// A Type is the type of a column or figure.
type Type string

// The types. All but Text have their value in Cell.Number.
const (
	Text    Type = "TEXT"
	Number  Type = "NUMBER"
	Percent Type = "PERCENT" // from 0 to 1
	Seconds Type = "SECONDS"
	Time    Type = "TIME" // in seconds since 1970
)

// A Column describes one cell of each row.
type Column struct {
	// Key names the column in queries and in CSV. It is in lower case, with underscores.
	Key, Title string
	Type       Type
}

// A Cell is a value. The zero value is unknown.
type Cell struct {
	Text   string
	Number float64
	Known  bool
	// Estimated is set if the value is not exact.
	Estimated bool
}

// TextCell returns a cell with a text, which is unknown if that is empty.
func TextCell(text string) Cell { return Cell{Text: text, Known: text != ""} }

// NumberCell returns a cell of the type Number, Percent or Seconds.
func NumberCell[T ~int | ~int32 | ~int64 | ~float64](n T) Cell {
	return Cell{Number: float64(n), Known: true}
}

// TimeCell returns a cell with a time in nanoseconds since 1970, which is unknown if that is 0.
func TimeCell(ns int64) Cell { return Cell{Number: float64(ns / int64(time.Second)), Known: ns != 0} }

// A Figure is a labelled value of the summary.
type Figure struct {
	Label string
	Type  Type
	Value Cell
}

// Count returns a figure that counts something.
func Count(label string, n int) Figure { return Figure{label, Number, NumberCell(n)} }

// A Subject is what a row is about, with all that filters look at.
type Subject struct {
	// Kind is the name of one of Report.Kinds.
	Kind string
	// Node is a data store, column or process. It is zero if the row is about a group, such as an owner.
	Node graph.ID
	// Name is that of the node, with #PATH for a column, or that of the group.
	Name      string
	Namespace string
	Owners    []string
	// Public is set for a group whose name and texts tell nothing about any one node, so that restricted readers may see them.
	Public bool
}

// About returns the subject of a row about a node of a snapshot.
func About(s *snapshot.Snapshot, n snapshot.Node, kind string) Subject {
	name := s.Name(n)
	return Subject{Kind: kind, Node: s.ID(n), Name: name.Name, Namespace: name.Namespace, Owners: s.Owners(n)}
}

// An Explanation says why a row is in the report.
type Explanation struct {
	// Reason is a sentence.
	Reason string
	// Path, if any, has the nodes that lead to the finding, in the direction of the data.
	Path []graph.ID
	// Mentions has every node but the subject whose name or columns occur in the texts of the row.
	Mentions []graph.ID
}

// A Row is one line of a report. It has a cell for each column.
type Row struct {
	Subject
	Explanation
	Cells []Cell
}

// Rows are the rows of a report, by index. A report with many computes them on demand: Subject and Cell are called for all rows
// and must be cheap, Explain only for those of a page. All methods may be called concurrently.
type Rows interface {
	Len() int
	Subject(row int) Subject
	Cell(row, column int) Cell
	Explain(row int) Explanation
}

// A List is Rows in memory.
type List []Row

// Len implements Rows.
func (l List) Len() int { return len(l) }

// Subject implements Rows.
func (l List) Subject(row int) Subject { return l[row].Subject }

// Cell implements Rows.
func (l List) Cell(row, column int) Cell { return l[row].Cells[column] }

// Explain implements Rows.
func (l List) Explain(row int) Explanation { return l[row].Explanation }

// Plural returns a number with a noun whose plural ends in s.
func Plural(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// maxNamed is how many things a sentence lists.
const maxNamed = 5

// Enumerate joins the first few of some names for a sentence, and counts the others.
func Enumerate(names []string) string {
	return enumerate(names[:min(len(names), maxNamed)], len(names))
}

func enumerate(named []string, all int) string {
	switch last := len(named) - 1; {
	case all > len(named):
		return fmt.Sprintf("%s and %d more", strings.Join(named, ", "), all-len(named))
	case last > 0:
		return strings.Join(named[:last], ", ") + " and " + named[last]
	}
	return strings.Join(named, "")
}

// Mention is Enumerate for nodes of a snapshot, which it adds to e.Mentions. It names those that come first in the alphabet.
func (e *Explanation) Mention(s *snapshot.Snapshot, nodes ...snapshot.Node) string {
	var names []string
	for _, n := range Least(nodes, maxNamed, func(a, b snapshot.Node) int { return CompareNames(s, a, b) }) {
		names, e.Mentions = append(names, s.Name(n).Name), append(e.Mentions, s.ID(n))
	}
	return enumerate(names, len(nodes))
}

// CompareNames orders nodes by name. Reports break ties with it, since the order of IDs depends on the names of regions.
func CompareNames(s *snapshot.Snapshot, a, b snapshot.Node) int {
	ranks := s.NameRanks()
	return cmp.Compare(ranks[a], ranks[b])
}
