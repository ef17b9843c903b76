// Package jobtest keeps jobs with SQL in a graph in memory, for tests of analyses.
package jobtest

import (
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/derive"
	"headwater/internal/testkit/graphtest"
)

// Table returns the name of a table, or that of a column if it is written as TABLE#COLUMN.
func Table(name string) graph.Name {
	name, column, _ := strings.Cut(name, "#")
	return graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: name, Column: column}
}

// Job returns the name of a job.
func Job(name string) graph.Name {
	return graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: name}
}

// A Graph is a store with the lineage that a region derives from the SQL of jobs.
type Graph struct {
	*graphtest.Model
	Deriver *derive.Deriver
	// Time is that of the next definitions.
	Time time.Time

	t testing.TB
}

// New returns an empty graph.
func New(t testing.TB) *Graph {
	return &Graph{
		Model:   graphtest.NewModel("local"),
		Deriver: &derive.Deriver{Naming: derive.Naming{{Tables: []derive.TableRule{{Namespace: "db"}}}}},
		Time:    time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC),
		t:       t,
	}
}

// Define adds a job with SQL of Spark, or replaces its SQL.
func (g *Graph) Define(job, sql string) {
	g.t.Helper()
	now := g.Now()
	reported := graph.Delta{Subject: Job(job), Origin: "task", Time: g.Time.UnixNano()}
	reported.Content = graph.Content{SQL: sql, Dialect: "spark"}
	content, _ := g.Deriver.Content(reported.Subject, &reported.Content, func(n graph.Name) ([]string, bool) {
		columns, _, _ := view.KnownColumns(g.t.Context(), now, n)
		return columns, len(columns) > 0
	}, nil)
	if content == nil {
		g.t.Fatalf("nothing follows from %s", sql)
	}
	derived := reported
	derived.Origin, derived.Content = graph.DerivedOrigin(reported.Origin), *content
	graphtest.Feed(g.t, g.Model, reported, derived)
}

// Now returns a view of the present.
func (g *Graph) Now() view.View {
	g.t.Helper()
	v, err := g.View(g.t.Context(), view.At{})
	if err != nil {
		g.t.Fatal(err)
	}
	g.t.Cleanup(func() { _ = v.Close() }) // it was only read
	return v
}
