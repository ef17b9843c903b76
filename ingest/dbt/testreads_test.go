package dbt

import (
	"fmt"
	"testing"
)

func TestWhatTheTestsOfManifestRead(t *testing.T) {
	var m Manifest
	err := decodeManifest([]byte(`{"nodes": {
		"1": {"resource_type": "test", "name": "known", "attached_node": "trips",
			"depends_on": {"nodes": ["ships", "trips"]},
			"test_metadata": {"name": "relationships", "kwargs": {"column_name": "ship", "field": "id"}}},
		"2": {"resource_type": "test", "name": "pair", "attached_node": "trips", "config": {"where": "fare > 0"},
			"test_metadata": {"name": "unique_combination", "kwargs": {"combination_of_columns": ["ship", "port"]}}},
		"3": {"resource_type": "test", "name": "uncompiled", "depends_on": {"nodes": ["ports"]}}}}`), &m)
	const want = "map[ports:[{uncompiled [] true false}] ships:[{known [id] false false}] " +
		"trips:[{pair [fare port ship] false false}]]"
	if got := fmt.Sprint(m.testReads(m.testsByNode())); got != want || err != nil {
		t.Errorf("got %s, %v; want %s", got, err, want)
	}
}
