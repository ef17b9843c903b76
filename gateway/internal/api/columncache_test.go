package api

import (
	"context"
	"fmt"
	"testing"

	"headwater/gateway/cache"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
)

func TestCachedColumnsFollowTheGraph(t *testing.T) {
	store, responses := storeAndResponses(t)
	read := &columnCounter{Reader: store}
	newServer := func(r view.Reader, responses *cache.Cache) *testServer {
		h, err := New(Options{Reader: r, Cache: responses})
		if err != nil {
			t.Fatal(err)
		}
		return &testServer{t: t, h: h}
	}

	source, target, now := table(hive, "ods.src"), table(hive, "mart.dst"), day1
	graphtest.Feed(t, store, graph.Delta{Subject: job("fill"), Origin: "task", Time: now, Content: graph.Content{
		Reads: []graph.Dataset{{Name: source}},
		Writes: []graph.Dataset{{Name: target, Lineage: &graph.Lineage{Columns: []graph.ColumnLineage{
			{Column: "a", Inputs: []graph.Source{{Name: source.Of("x"), Kinds: graph.Identity}}},
		}}}},
	}})
	described := graph.Dataset{Name: source, Facts: graph.Facts{Columns: []graph.Field{{Path: "x", Ordinal: 1}}}}
	queries := []string{"id path type description owners deletedAt tags { name }", "type: path path: type name"}
	uncached, cached, last := newServer(read, nil), newServer(store, responses), ""
	for i, change := range []func(f *graph.Facts){
		func(*graph.Facts) {},
		func(f *graph.Facts) { f.Columns = []graph.Field{{Path: "x", Type: "int", Ordinal: 1}} },
		func(f *graph.Facts) { f.Owners = []string{"ann"} },
		func(f *graph.Facts) { f.Tags = []graph.Tag{{Name: "pii", Column: "x"}} },
		func(f *graph.Facts) { f.Tags = nil },
		func(*graph.Facts) { described.Aliases = []graph.Alias{{From: source, To: table(hive, "ods.new")}} },
	} {
		now++
		change(&described.Facts)
		graphtest.Feed(t, store, graph.Delta{
			Subject: source, Origin: "metadata", Time: now, Content: graph.Content{Writes: []graph.Dataset{described}},
		})
		all := ""
		for _, fields := range queries {
			query := `query($of: NodeRef!) { lineage(of: $of, direction: UPSTREAM, granularity: COLUMN) {
				nodes { node { ... on Column { ` + fields + ` } } } } }`
			of := ref(target.Of("a"))
			want := newServer(store, nil).ask(query, "of", of).body
			all += want

			// The response to the second query is cached, and must depend on columns that it has not read.
			for n := range 2 {
				read.columns = 0
				for _, s := range []*testServer{uncached, cached} {
					if got := s.ask(fmt.Sprint(query, " # ", 1-n), "of", of).body; got != want {
						t.Errorf("step %d, query %d:\n got %s\nwant %s", i, n, got, want)
					}
					responses.Wait()
				}
			}
			if want := 2 + len(described.Facts.Tags); read.columns != want { // the root is found, and then read
				t.Errorf("step %d: a repeated query has read %d columns, want %d", i, read.columns, want)
			}
		}
		if all == last {
			t.Fatalf("step %d has not changed the answers: %s", i, all)
		}
		last = all
	}
}

// A columnCounter counts the columns that are read from its views.
type columnCounter struct {
	view.Reader
	columns int
}

func (c *columnCounter) View(ctx context.Context, at view.At) (view.View, error) {
	v, err := c.Reader.View(ctx, at)
	return view.Annotate(v, func(_ context.Context, _ view.RowReader, n view.Node) (view.Node, error) {
		if n.Column != nil {
			c.columns++
		}
		return n, nil
	}), err
}
