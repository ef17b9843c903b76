package api

import (
	"fmt"
	"strings"
	"testing"

	"headwater/gateway/cache"
	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/ingest/derive"
	"headwater/internal/testkit/graphtest"
)

// storeAndResponses returns an empty store, which unlike the model has versions of nodes, and a cache of responses.
func storeAndResponses(t *testing.T) (*pebble.Store, *cache.Cache) {
	store, err := pebble.Open(t.TempDir(), pebble.Options{Region: "eu"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = store.Close() })
	responses, err := cache.New(1 << 20)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(responses.Close)
	return store, responses
}

func TestCachedContributorsFollowTheGraph(t *testing.T) {
	store, responses := storeAndResponses(t)
	deriver, source, target := &derive.Deriver{}, table(hive, "ods.src"), table(hive, "mart.dst")
	newServer := func(responses *cache.Cache) *testServer {
		h, err := New(Options{Reader: store, SQL: deriver, Cache: responses})
		if err != nil {
			t.Fatal(err)
		}
		return &testServer{t: t, h: h}
	}

	// Which branch feeds a column of the target depends on the order of its columns.
	now := day1
	report := func(expression string) {
		now++
		reported := graph.Delta{Subject: job("fill"), Origin: "task", Time: now, Content: graph.Content{
			Dialect: "spark", Reads: []graph.Dataset{{Name: source}}, Writes: []graph.Dataset{{Name: target}},
			SQL: "INSERT INTO mart.dst SELECT " + expression + ", 0 FROM ods.src WHERE x > 0" +
				" UNION ALL SELECT 0, x FROM ods.src WHERE x < 0",
		}}
		deriver.Covers(reported.Subject, &reported.Content)
		content, _ := deriver.Content(reported.Subject, &reported.Content, func(n graph.Name) ([]string, bool) {
			return []string{"a", "b"}, n == target
		}, nil)
		derived := reported
		derived.Origin, derived.Content = graph.DerivedOrigin(reported.Origin), *content
		graphtest.Feed(t, store, reported, derived)
	}
	describe := func(first, second string) {
		now++
		columns := []graph.Field{{Path: first, Ordinal: 1}, {Path: second, Ordinal: 2}}
		graphtest.Feed(t, store, graph.Delta{Subject: target, Origin: "metadata", Time: now, Content: graph.Content{
			Writes: []graph.Dataset{{Name: target, Facts: graph.Facts{Columns: columns}}},
		}})
	}

	const query = `query($of: NodeRef!) { lineage(of: $of, direction: UPSTREAM, granularity: COLUMN, depth: 1) {
		edges { to sources { since expression operators { kind snippet } } } } }`
	uncached, cached, last := newServer(nil), newServer(responses), ""
	describe("a", "b")
	for i, change := range []func(){
		func() { report("x + 1") }, func() { report("x + 2") }, func() { describe("b", "a") },
	} {
		change()
		of := ref(target.Of("a"))
		want := newServer(nil).ask(query, "of", of).body
		if want == last || !strings.Contains(want, "FILTER") {
			t.Fatalf("step %d has not changed the answer: %s", i, want)
		}
		last = want

		// The first query lacks the operators. The last one is computed from what the second one has read.
		for _, s := range []*testServer{uncached, cached} {
			s.ask(strings.Replace(query, "operators { kind snippet }", "", 1), "of", of)
			for n := range 2 {
				if got := s.ask(fmt.Sprint(query, " # ", n), "of", of).body; got != want {
					t.Errorf("step %d, query %d:\n got %s\nwant %s", i, n, got, want)
				}
			}
			responses.Wait()
		}
	}
}
