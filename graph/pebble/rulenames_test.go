package pebble

import (
	"testing"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
)

func TestANameFromARuleEndsWithTheRule(t *testing.T) {
	s := openWith(t, 8<<20)
	table := graph.Name{Kind: graph.DataStoreKind, Region: "local", Namespace: "hive://m", Name: "ods.a"}
	typo, job := table, table
	typo.Name, job.Kind = "ods.typo", graph.ProcessKind
	expect := func(want graph.Name) {
		t.Helper()
		v, err := s.View(t.Context(), view.At{})
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = v.Close() }()
		var got []graph.Name
		_, err = v.Nodes(t.Context(), []graph.ID{table.ID(), typo.ID()}, 0, func(n view.Node) error {
			got = append(got, n.Name)
			return nil
		})
		if err != nil || len(got) != 1 || got[0] != want {
			t.Errorf("got %v and %v, want only %v", got, err, want)
		}
	}

	reads := graph.Content{Reads: []graph.Dataset{{Name: table}}}
	alias := graph.Content{Writes: []graph.Dataset{{Name: table, Aliases: []graph.Alias{{From: table, To: typo}}}}}
	graphtest.Feed(t, s, graph.Delta{Subject: job, Origin: "task", Time: 1, Content: reads})
	for _, origin := range []string{graph.RuleOrigin, graph.AliasOrigin} {
		graphtest.Feed(t, s, graph.Delta{Subject: table, Origin: origin, Time: 2, Content: alias})
		expect(typo)
		graphtest.Feed(t, s, graph.Delta{Subject: table, Origin: origin, Time: 3, State: graph.Deleting})
		expect(table)
	}
}
