package api

import (
	"fmt"
	"testing"

	"headwater/graph"
	"headwater/internal/service/inventory"
)

// everyInventoryField selects all fields of the lists of the whole graph.
const everyInventoryField = `
query inventory {
  browse { nodes { name count node { id } } edges { cursor node { name } } pageInfo { endCursor } totalCount complete certain doubts { kind } gaps { region } }
  incidents {
    nodes { cause { kind } consequences { kind } consequenceCount deadlines { name } } edges { cursor node { consequenceCount } }
    pageInfo { endCursor } totalCount complete certain doubts { kind } gaps { region }
  }
}`

func TestPlaceOf(t *testing.T) {
	for _, c := range []struct {
		kind                        graph.Kind
		namespace, name, file, want string
	}{
		{graph.DataStoreKind, "postgres://db:5432", "shop.public.orders", "", `["shop" "public"] orders`},
		{graph.DataStoreKind, "hive://m", "orders.orders", "", `["orders"] orders`},
		{graph.DataStoreKind, "hive://m", "orders", "", `[] orders`},
		{graph.DataStoreKind, "hive://m", "a..b", "", `["a" ""] b`},
		{graph.DataStoreKind, "s3://lake", "/raw/fx/2026/rates.csv", "", `["raw" "fx"] 2026/rates.csv`},
		{graph.DataStoreKind, "kafka://k:9092", "cdc.orders", "", `[] cdc.orders`},
		{graph.ProcessKind, "repo", "shop.marts.orders", "models/marts/orders.sql", `["models" "marts"] shop.marts.orders`},
		{graph.ProcessKind, "repo", "etl/load.sql", "etl/load.sql", `["etl"] load.sql`},
		{graph.ProcessKind, "repo", "load.sql", "load.sql", `[] load.sql`},
		{graph.ProcessKind, "repo", "etl/daily/load.sql", "", `["etl" "daily"] load.sql`},
		{graph.ProcessKind, "airflow", "nightly.load", "", `["nightly"] load`},
		{graph.ProcessKind, "web", "GET /api/v1.0/orders", "", `[] GET /api/v1.0/orders`},
		{graph.ProcessKind, "web", "/", "", `[] /`},
	} {
		folders, last := inventory.PlaceOf(graph.Name{Kind: c.kind, Namespace: c.namespace, Name: c.name}, c.file)
		if got := fmt.Sprintf("%q %s", folders, last); got != c.want {
			t.Errorf("%s %s: %s, want %s", c.namespace, c.name, got, c.want)
		}
	}
}
