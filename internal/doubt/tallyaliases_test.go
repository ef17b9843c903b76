package doubt

import (
	"slices"
	"testing"

	"headwater/graph"
)

func TestTallyFindsDuplicatesByAliases(t *testing.T) {
	name := func(region, namespace string) graph.Name {
		return graph.Name{Kind: graph.DataStoreKind, Region: region, Namespace: namespace, Name: "ads.t"}
	}
	table, hive, trino := name("eu", "hive://m"), name("us", "hive://m"), name("us", "trino://t")
	k := Knowledge{Parts: []*Part{{Leads: []Lead{{Kind: Twin, Twins: [2]graph.ID{hive.ID(), trino.ID()}}}}}}
	for want, aliases := range [][]graph.Name{{hive, trino}, {hive}} {
		written := []Written{{ID: table.ID(), Name: table.Name, Aliases: aliases, Sourced: true}}
		if got := k.Tally(slices.Values(written)); got.Split != want || got.Whole != 1-want {
			t.Errorf("with the aliases %v: %+v", aliases, got)
		}
	}
}
