// Package bi has what the files of Tableau, Power BI and Looker have in common: calculated fields, charts and dashboards, each with
// the columns that it comes from. Its subpackages read the files, and package tool makes messages of the result.
//
// A field that only shows a column is no node. So a column that is dropped breaks the charts that use it, and not all of a data model.
package bi

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/internal/problem"
)

// A File is one of a tool. Path has slashes; that of a file in an archive begins with the archive's.
type File struct{ Path, Text string }

// A Project is all that the files of one tool define.
type Project struct {
	Metrics    []*Metric
	Charts     []*Chart
	Dashboards []*Dashboard
	Problems   []ingest.Problem
	// Writes has the files that fill tables, which is in no lineage.
	Writes []ingest.Unread

	// taken has the IDs in use, each after its kind.
	taken map[string]bool
}

// UniqueID returns an ID on one line, with a number if another item of its kind has it. Names ignore case in searches, and so does this.
func (p *Project) UniqueID(kind, id string) string {
	const longest = 190 // a name repeats an ID of over 200 characters
	if runes := []rune(strings.Join(strings.Fields(id), " ")); len(runes) > longest {
		id = "…" + string(runes[len(runes)-longest:])
	} else {
		id = string(runes)
	}
	if p.taken == nil {
		p.taken = map[string]bool{}
	}
	unique := id
	for n := 2; p.taken[kind+" "+strings.ToLower(unique)]; n++ {
		unique = fmt.Sprintf("%s %d", id, n)
	}
	p.taken[kind+" "+strings.ToLower(unique)] = true
	return unique
}

// Unread records a file whose items are missing.
func (p *Project) Unread(file string, line int, why problem.Value) {
	p.Problems = append(p.Problems, ingest.Problem{Where: file, Line: line, Unread: true}.Because(why))
}

// An About has what all items have. ID is unique for the kind of item, and is its name too.
type About struct{ ID, File, Description string }

// A Metric is a calculated field or a measure.
type Metric struct {
	About
	Column
}

// A Chart is a sheet, a visual, a tile, or an explore with all its fields.
type Chart struct {
	About
	// Title names it on a dashboard. Type is what the tool calls it.
	Title, Type string
	Columns     []Column
	// Rows has what filters, joins and sorts it.
	Rows Value
}

// AddColumn adds a value to the column with a name, which is added if it is new.
func (c *Chart) AddColumn(name string, v Value, how graph.Kinds) {
	i := slices.IndexFunc(c.Columns, func(column Column) bool { return strings.EqualFold(column.Name, name) })
	if i < 0 {
		i, c.Columns = len(c.Columns), append(c.Columns, Column{Name: name})
	}
	c.Columns[i].Add(v, how)
}

// A Dashboard is one, or a page of a report.
type Dashboard struct {
	About
	Charts   []*Chart
	Problems []problem.Value
}

// A Column is a named value. Formula is in the language of the tool, or empty for a copy.
type Column struct {
	Name, Formula string
	Value
}

// A Value says what something is computed from. The zero value is a constant.
type Value struct {
	Sources []Source
	// Problems say why sources may be missing or wrong.
	Problems []problem.Value
}

// A Source is a column of a data store, all of a data store if Column is empty, or else a metric.
type Source struct {
	metadata.Ref
	Column string
	Metric *Metric
	Kinds  graph.Kinds
	// Masked is set if its values are only counted.
	Masked bool
}

// OfMetric returns the value that is a metric.
func OfMetric(m *Metric) Value { return Value{Sources: []Source{{Metric: m, Kinds: graph.Identity}}} }

// Unknown returns a value that has only a problem.
func Unknown(why problem.Value) Value {
	return Value{Problems: []problem.Value{why}}
}

// Add adds another value, which reaches this one in some way: as it is with graph.Identity, as a filter with graph.Filter.
func (v *Value) Add(other Value, how graph.Kinds) {
	for _, s := range other.Sources {
		s.Kinds = through(s.Kinds, how)
		same := func(o Source) bool { return o.Ref == s.Ref && o.Column == s.Column && o.Metric == s.Metric }
		if i := slices.IndexFunc(v.Sources, same); i >= 0 {
			v.Sources[i].Kinds, v.Sources[i].Masked = v.Sources[i].Kinds|s.Kinds, v.Sources[i].Masked && s.Masked
		} else {
			v.Sources = append(v.Sources, s)
		}
	}
	for _, why := range other.Problems {
		v.Doubt(why)
	}
}

// Doubt adds a problem, unless the value has it.
func (v *Value) Doubt(why problem.Value) {
	if !slices.Contains(v.Problems, why) {
		v.Problems = append(v.Problems, why)
	}
}

// Counted returns the value as one that is only counted.
func (v Value) Counted() Value {
	v.Sources = slices.Clone(v.Sources)
	for i := range v.Sources {
		v.Sources[i].Masked = true
	}
	return v
}

// Member returns a field of a value that is a struct, or of the elements of an array. Of a computed one that is all it comes from.
func (v Value) Member(path string) Value {
	v.Sources = slices.Clone(v.Sources)
	for i, s := range v.Sources {
		if s.Column != "" && s.Kinds == graph.Identity {
			v.Sources[i].Column += "." + path
		} else {
			v.Sources[i].Kinds = through(s.Kinds, graph.Transformation)
		}
	}
	return v
}

// through returns the kinds of a dependency that passes a further step.
func through(first, then graph.Kinds) graph.Kinds {
	indirect := (first | then) &^ graph.DirectKinds
	switch {
	case then&graph.DirectKinds == 0:
		return then
	case first&graph.DirectKinds == 0:
		return cmp.Or(first, then)
	case (first|then)&graph.Aggregation != 0:
		return graph.Aggregation | indirect
	case (first|then)&graph.Transformation != 0:
		return graph.Transformation | indirect
	}
	return graph.Identity | indirect
}

// Words returns the set of the words in a text, in lower case. Readers list in this way what they understand.
func Words(text string) map[string]bool {
	set := map[string]bool{}
	for word := range strings.FieldsSeq(strings.ToLower(text)) {
		set[word] = true
	}
	return set
}
