package view

import (
	"testing"

	"headwater/graph"
)

func TestDefaultKind(t *testing.T) {
	for namespace, want := range map[string]string{"mongodb://m": "COLLECTION", "elasticsearch://e": "INDEX",
		"mysql://m": "TABLE"} {
		if got := defaultKind(namespace); got != want {
			t.Errorf("%s: got %s, want %s", namespace, got, want)
		}
	}
}

func TestStagesAreFiles(t *testing.T) {
	for name, want := range map[string]string{"@S.OUT/b.parquet": "FILE", "@S.OUT": "FILE", "S.OUT": "TABLE"} {
		k := nodeFacts{name: graph.Name{Kind: graph.DataStoreKind, Namespace: "snowflake://port", Name: name}}
		k.addDefaults()
		if k.facts.Kind != want {
			t.Errorf("%s: got %s, want %s", name, k.facts.Kind, want)
		}
	}
}

func TestSearchByTagValue(t *testing.T) {
	n := Node{Facts: graph.Facts{Tags: []graph.Tag{{Name: "materialized", Value: "incremental"}, {Name: "tier=1"}}}}
	for tag, want := range map[string]bool{
		"materialized": true, "Materialized=Incremental": true, "tier=1": true,
		"materialized=view": false, "tier": false,
	} {
		if got := (&SearchQuery{Tag: tag}).Selects(&n); got != want {
			t.Errorf("%s: got %t", tag, got)
		}
	}
}
