package affected

import (
	"slices"
	"testing"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/metadata"
	"headwater/internal/need"
)

func TestIndexesBreakOnlyADrop(t *testing.T) {
	store := &view.Node{Name: graph.Name{Namespace: "clickhouse://db:9000"}, Observed: map[string][]byte{
		metadata.DependentsFacet: []byte(`{"objects": [
			{"kind": "DATABASE_OBJECT", "name": "index", "columns": ["c"], "own": true, "onlyDrop": true},
			{"kind": "PARTITION_KEY", "name": "key", "columns": ["c"], "own": true}]}`),
	}}
	for change, want := range map[Change][]string{Drop: {"index", "key"}, Rename: {"key"}, Retype: {"key"}} {
		var got []string
		for _, n := range need.Held(store, "c") {
			if s := (search{Options: Options{Change: change}}); s.breaksHeld(n, store, alteration{column: "c"}) {
				got = append(got, n.Name)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("change %v breaks %q, want %q", change, got, want)
		}
	}
}
