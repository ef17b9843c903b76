// Package dashboard reads the messages that define dashboards, charts and metrics; docs/reference/dashboard-messages.md describes them.
//
// Each [Item] becomes a data store, and a process that writes it. The region derives the lineage of the item's SQL as for any
// other process, so it follows later changes of schemas. Package tool produces these messages from Superset, Metabase and Grafana.
package dashboard

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/internal/problem"
)

// A Kind is the kind of an item, and the member of its message.
type Kind string

// The kinds of items.
const (
	Dashboard Kind = "dashboard"
	Chart     Kind = "chart"
	Metric    Kind = "metric"
)

// An Item is a dashboard, a chart or a metric.
type Item struct {
	// Namespace is that of the tool. An item within another has that one's by default.
	Namespace   string            `json:"namespace,omitempty"`
	ID          string            `json:"id"`
	Title       string            `json:"title,omitempty"`
	Description string            `json:"description,omitempty"`
	URL         string            `json:"url,omitempty"`
	Owners      []string          `json:"owners,omitempty"`
	Tags        map[string]string `json:"tags,omitempty"`

	// SQL is the query whose rows the item shows, and Database the URL of the connection on which it runs. An item within
	// another that has no Database has that one's, with its Schema and Dialect.
	SQL      string `json:"sql,omitempty"`
	Database string `json:"database,omitempty"`
	Schema   string `json:"schema,omitempty"`
	Dialect  string `json:"dialect,omitempty"`
	// Reads are data stores that the item uses without SQL.
	Reads []Read `json:"reads,omitempty"`
	// Fields are columns that are computed without SQL, and Conditions what filters, joins or sorts their rows.
	Fields     []Field  `json:"fields,omitempty"`
	Conditions []Source `json:"conditions,omitempty"`
	// Charts and Metrics are those that the item shows or is computed from. One without sources of its own is only referred to.
	Charts  []Item `json:"charts,omitempty"`
	Metrics []Item `json:"metrics,omitempty"`

	// As is the column of the surrounding item that this one becomes; by default, its title.
	As string `json:"as,omitempty"`
	// Columns are those of an item that is only referred to. Without them it is used as a whole.
	Columns []string `json:"columns,omitempty"`

	// Problems are what the sender has guessed or not understood.
	Problems []string `json:"problems,omitempty"`
	// ProblemDetails has the codes and the arguments of Problems, by position, as far as they are known.
	ProblemDetails []problem.Value `json:"problemDetails,omitempty"`
	Deleted        bool            `json:"deleted,omitzero"`
}

// A Read is a data store that an item uses: some of its columns, or all of it.
type Read struct {
	metadata.Ref
	Columns []string `json:"columns,omitempty"`
}

// Message returns the message that reports the item.
func (it *Item) Message(kind Kind) []byte { return ingest.Marshal(string(kind), it) }

// AddProblem adds a problem, unless the item has it already.
func (it *Item) AddProblem(format string, args ...any) {
	it.Report(problem.Text(fmt.Sprintf(format, args...)))
}

// Report is like AddProblem for a problem with a code.
func (it *Item) Report(why problem.Value) {
	if !slices.Contains(it.Problems, why.String()) {
		it.Problems, it.ProblemDetails = problem.Append(it.Problems, it.ProblemDetails, why)
	}
}

// Reported returns the problems that Problems and ProblemDetails describe.
func (it *Item) Reported() []problem.Value { return problem.Zip(it.Problems, it.ProblemDetails) }

var uuid = regexp.MustCompile(`^[[:xdigit:]]{8}(-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}$`)

// maxTitle is how many characters of a title are a part of a name.
const maxTitle = 200

// Store returns the item's data store. Its name begins with the title, because a search compares names, and ends with the ID,
// because titles repeat: Sales by city (chart 12). Of a UUID it has the first group.
func (it *Item) Store(kind Kind) metadata.Ref {
	name := fmt.Sprintf("%s (%s)", it.ID, kind)
	if label := it.label(); label != it.ID {
		id := it.ID
		if uuid.MatchString(id) {
			id, _, _ = strings.Cut(id, "-")
		}
		name = fmt.Sprintf("%s (%s %s)", label, kind, id)
	}
	// On the command line, a number sign separates a column from its data store.
	return metadata.Ref{Namespace: it.Namespace, Name: strings.ReplaceAll(name, "#", "＃")}
}

// label returns the title on one line, or the ID if there is none.
func (it *Item) label() string {
	words := strings.FieldsFunc(it.Title, func(c rune) bool { return unicode.IsSpace(c) || unicode.IsControl(c) })
	return cmp.Or(fmt.Sprintf("%.*s", maxTitle, strings.Join(words, " ")), it.ID)
}

// process returns the name of the process that writes the item's data store. It stays the same if the title changes.
func (it *Item) process(kind Kind, region string) graph.Name {
	return graph.Name{Kind: graph.ProcessKind, Region: region, Namespace: it.Namespace, Name: string(kind) + "/" + it.ID}
}

// hasSources reports whether an item within another is defined there.
func (it *Item) hasSources() bool {
	return it.SQL != "" || len(it.Reads)+len(it.Fields)+len(it.Charts)+len(it.Metrics) > 0
}

// Reference returns what another item has to say to use this one by column. columns are those of its [Summary].
func (it *Item) Reference(columns []string) Item {
	return Item{ID: it.ID, Title: it.Title, Columns: slices.Clone(columns)}
}

// A part is an item within another.
type part struct {
	Item
	kind Kind
	// path is its JSON path below the other.
	path string
}

// parts returns the charts and metrics of an item, with what they inherit from it.
func (it *Item) parts() (parts []part) {
	add := func(kind Kind, list []Item) {
		for i, p := range list {
			if p.Namespace = cmp.Or(p.Namespace, it.Namespace); p.Database == "" {
				p.Database, p.Schema, p.Dialect = it.Database, cmp.Or(p.Schema, it.Schema), cmp.Or(p.Dialect, it.Dialect)
			}
			parts = append(parts, part{p, kind, fmt.Sprintf(".%ss[%d]", kind, i)})
		}
	}
	add(Chart, it.Charts)
	add(Metric, it.Metrics)
	return parts
}
