package border

import (
	"testing"

	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/internal/identity/earlier"
)

func TestEarlierTableKeepsItsSpelling(t *testing.T) {
	const namespace = "snowflake://org-shop"
	rule := catalog.NamespaceRule{Namespace: namespace, Region: "eu"}
	index := New(newCatalog(t, catalog.SetNamespaceRule{NamespaceRule: rule}))
	name := earlier.Table("SHOP.DW.LIVE", graph.Name{Namespace: "etl", Name: "fill"})
	if got := index.Resolve(store("us", namespace, name)); got != store("eu", namespace, name) {
		t.Errorf("%s resolves to %s", name, got)
	}
}
