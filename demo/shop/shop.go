// Package shop has the data platform of an invented online shop: the OpenLineage events that its tasks would send, and what
// its applications would send, traces and definitions of pages and APIs.
//
// The folder platform describes the tasks in text: schemas, tables, DAGs, and tasks with their SQL. The columns of tables,
// and their lineage, follow from the SQL, so they cannot contradict it. text.go and task.go parse the text into the types
// of platform.go, query.go analyzes the SQL, types.go guesses the types of columns, runs.go simulates some days of runs,
// and events.go and facets.go write them as OpenLineage events. What the applications send is in the folder applications;
// see [Requests].
package shop

import (
	"embed"
	"fmt"
	"time"
)

//go:embed platform
var files embed.FS

// sections are the files of the folder platform in the order in which they are parsed: tables are described before they
// are used.
var sections = []string{"sources", "sync", "orders", "web", "customers", "stock", "recommendations", "reports", "history"}

// The figure that the demo asks about, as a page of the back office shows it.
const (
	Office = "https://office.shop.example"
	Page   = "/revenue"
	Field  = "Net revenue"
)

// The column from which the page has the figure.
const (
	Namespace = "doris://doris.shop.example:9030"
	Table     = "internal.report.daily_revenue"
	Column    = "net_revenue"
)

// Query asks in GraphQL where the net revenue on the page comes from: fields and columns up to ten hops away, how each
// depends on the next, and by which service or task. Without `dependencies` the answer would also have the keys of joins,
// groups and windows, and filters, and be five times as large.
const Query = `{
  lineage(
    of: {namespace: "` + Office + `", name: "` + Page + `", column: "` + Field + `"}
    direction: UPSTREAM, granularity: COLUMN, depth: 20
    dependencies: [IDENTITY, TRANSFORMATION, AGGREGATION, CONDITIONAL]
  ) {
    nodes { distance node { id namespace name ... on Column { path } } }
    edges { from to kinds sources { expression process { name kind } } }
    certain doubts { message }
  }
}`

// Events returns what the platform reports in the four days before the day of now, in UTC: OpenLineage run and dataset
// events as JSON, ordered by time. The same day gives the same events.
func Events(now time.Time) ([][]byte, error) {
	p, err := load()
	if err != nil {
		return nil, err
	}
	return p.events(now)
}

// A Size is the size of the platform.
type Size struct {
	Tasks, DataStores, Columns int
}

// Measure returns the size of the platform.
func Measure() (Size, error) {
	p, err := load()
	if err != nil {
		return Size{}, err
	}
	s := Size{Tasks: len(p.tasks), DataStores: len(p.tables)}
	for _, t := range p.tables {
		s.Columns += len(t.columns)
	}
	return s, nil
}

// load parses the embedded text.
func load() (*platform, error) {
	p := newPlatform()
	for _, name := range sections {
		file := name + ".txt"
		text, err := files.ReadFile("platform/" + file)
		if err != nil {
			return nil, err
		}
		if err := p.read(file, string(text)); err != nil {
			return nil, fmt.Errorf("the sample platform: %w", err)
		}
	}
	return p, p.check()
}
