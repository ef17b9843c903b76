// Package snapshottest makes snapshots for tests of analyses.
package snapshottest

import (
	"cmp"
	"errors"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"headwater/analysis/report"
	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/graph/view"
)

// Namespace is that of all nodes.
const Namespace = "db"

// A Graph collects nodes and flows by their names. The zero value is empty.
type Graph struct {
	nodes map[graph.ID]*view.Node
	flows []func(*snapshot.Builder)
}

// Store returns a data store, which the caller may change. It is added as a table if it is new.
func (g *Graph) Store(name string) *view.Node { return g.node(graph.DataStoreKind, name, "TABLE") }

// Process is like Store for a process.
func (g *Graph) Process(name string) *view.Node { return g.node(graph.ProcessKind, name, "SQL") }

func (g *Graph) node(kind graph.Kind, name, typ string) *view.Node {
	n := graph.Name{Kind: kind, Namespace: Namespace, Name: name}
	if g.nodes == nil {
		g.nodes = map[graph.ID]*view.Node{}
	}
	if g.nodes[n.ID()] == nil {
		g.nodes[n.ID()] = &view.Node{ID: n.ID(), Name: n, Facts: graph.Facts{Kind: typ}}
	}
	return g.nodes[n.ID()]
}

// Add adds a flow of any layer.
func (g *Graph) Add(layer graph.Layer, from, to, by graph.ID, coarse bool) {
	g.flows = append(g.flows, func(b *snapshot.Builder) { b.AddFlow(layer, from, to, by, coarse) })
}

// Flow adds a flow that its target reports, as a view does.
func (g *Graph) Flow(from, to string) {
	g.Add(graph.TableLayer, g.Store(from).ID, g.Store(to).ID, g.Store(to).ID, false)
}

// Task adds a process with coarse flows from each input to each output. The names in a list are separated by spaces.
func (g *Graph) Task(name, inputs, outputs string) {
	task := g.Process(name).ID
	for in := range strings.FieldsSeq(inputs) {
		g.Add(graph.UseLayer, g.Store(in).ID, task, task, false)
		g.Add(graph.TableLayer, g.Store(in).ID, task.Hub("test"), task, true)
	}
	for out := range strings.FieldsSeq(outputs) {
		g.Add(graph.UseLayer, task, g.Store(out).ID, task, false)
		g.Add(graph.TableLayer, task.Hub("test"), g.Store(out).ID, task, true)
	}
}

// Build returns the snapshot.
func (g *Graph) Build() *snapshot.Snapshot {
	var b snapshot.Builder
	for _, n := range g.nodes {
		b.AddNode(n)
	}
	for _, add := range g.flows {
		add(&b)
	}
	return b.Build()
}

// Input returns a file of the shared inputs, for a test in a package two folders deep. It skips the test if there is none.
func Input(t *testing.T, path string) []byte {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(cmp.Or(os.Getenv("HEADWATER_INPUTS"), "../../../shared/inputs"), path))
	if errors.Is(err, fs.ErrNotExist) {
		t.Skipf("the shared inputs lack %s; set HEADWATER_INPUTS", path)
	} else if err != nil {
		t.Fatal(err)
	}
	return b
}

// Rows returns the rows of some kinds of a report, or of all.
func Rows(t *testing.T, r *report.Report, kinds ...string) []report.Row {
	t.Helper()
	page, err := r.Select(report.Query{Kinds: kinds, Limit: math.MaxInt32})
	if err != nil {
		t.Fatal(err)
	}
	return page.Rows
}
