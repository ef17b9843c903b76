package api

import (
	"fmt"
	"maps"
	"testing"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/internal/testkit/graphtest"
)

// serveStore returns the API over a store that has its flows in memory, which overviews need.
func serveStore(t *testing.T, deltas ...graph.Delta) *testServer {
	t.Helper()
	store, err := pebble.Open(t.TempDir(), pebble.Options{Region: "eu"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := store.Close(); err != nil {
			t.Error(err)
		}
	})
	graphtest.Feed(t, store, deltas...)
	return serve(t, Options{Reader: store})
}

func TestOverview(t *testing.T) {
	s := serveStore(t, samplePlatform()...)
	ask := func(arguments string) *testResponse {
		return s.ask(`{ overview` + arguments + ` { groups { id name count open } dataStores { name } flows { from to count } complete } }`)
	}
	all := ask("")
	all.want(`[
		{"id": "eu/hive/hive:%2F%2Fwarehouse:9083/mart", "name": "mart", "count": 3, "open": false},
		{"id": "eu/looker/looker:%2F%2Fbi", "name": "looker://bi", "count": 1, "open": false},
		{"id": "eu/postgres/postgres:%2F%2Fshop:5432/shop", "name": "shop", "count": 2, "open": false}
	]`, "overview", "groups")
	// Two tasks report the flow from orders to sales.
	all.want(`[
		{"from": "eu/hive/hive:%2F%2Fwarehouse:9083/mart", "to": "eu/hive/hive:%2F%2Fwarehouse:9083/mart", "count": 1},
		{"from": "eu/hive/hive:%2F%2Fwarehouse:9083/mart", "to": "eu/looker/looker:%2F%2Fbi", "count": 1},
		{"from": "eu/postgres/postgres:%2F%2Fshop:5432/shop", "to": "eu/hive/hive:%2F%2Fwarehouse:9083/mart", "count": 4}
	]`, "overview", "flows")

	regions := ask(`(by: REGION)`)
	regions.want(`[{"id": "eu", "name": "eu", "count": 6, "open": false}]`, "overview", "groups")
	regions.want(`[{"from": "eu", "to": "eu", "count": 6}]`, "overview", "flows")

	// A group that is all there is in an open group is open, too.
	opened := ask(`(by: REGION, open: ["eu", "eu/postgres"])`)
	wantText(t, opened.each("id", "overview", "groups"), "eu/hive eu/looker")
	wantText(t, opened.each("name", "overview", "dataStores"), "shop.customers shop.orders")
	counts := map[string]any{}
	for _, f := range opened.at("overview", "flows").([]any) {
		f := f.(map[string]any)
		counts[fmt.Sprint(f["from"], " → ", f["to"])] = f["count"]
	}
	want := map[string]any{orders.ID().String() + " → eu/hive": 3.0, customers.ID().String() + " → eu/hive": 1.0,
		"eu/hive → eu/hive": 1.0, "eu/hive → eu/looker": 1.0}
	if !maps.Equal(counts, want) {
		t.Errorf("flows %v, want %v", counts, want)
	}

	// What exceeds the limit stays in the group.
	cut := ask(`(by: PLATFORM, open: ["eu/postgres"], limit: 1)`)
	wantText(t, cut.each("name", "overview", "dataStores"), "shop.customers")
	wantText(t, cut.each("count", "overview", "groups"), "3 1 1")
	wantText(t, cut.each("open", "overview", "groups"), "false false true")

	s.wantError("BAD_INPUT", `{ overview(by: OWNER) { complete } }`)
}

func TestLineageGroups(t *testing.T) {
	s := serve(t, Options{}, samplePlatform()...)
	r := s.ask(`query($of: NodeRef!) { lineage(of: $of, depth: 5) {
		platforms: groups(by: PLATFORM) { groups { name count } flows { from to count } }
		owners: groups(by: OWNER) { groups { id name region count } }
		opened: groups(by: PLATFORM, open: ["eu/postgres"]) { groups { name } flows { to } }
	} }`, "of", ref(sales))
	r.want(`[{"name": "hive", "count": 2}, {"name": "looker", "count": 1}, {"name": "postgres", "count": 2}]`, "lineage", "platforms", "groups")
	r.want(`[{"from": "eu/hive", "to": "eu/hive", "count": 1}, {"from": "eu/hive", "to": "eu/looker", "count": 1},
		{"from": "eu/postgres", "to": "eu/hive", "count": 2}]`,
		"lineage", "platforms", "flows")
	r.want(`[{"id": "", "name": "", "region": null, "count": 4}, {"id": "mart", "name": "mart", "region": null, "count": 1}]`,
		"lineage", "owners", "groups")
	wantText(t, r.each("name", "lineage", "opened", "groups"), "hive looker")
	if n := len(r.at("lineage", "opened", "flows").([]any)); n != 4 {
		t.Errorf("%d flows with single tables, want 4", n)
	}
}

func TestLineageGroups_application(t *testing.T) {
	s := serveStore(t, graph.Delta{Subject: job("serve"), Origin: "openlineage", State: graph.Completed, Run: "1", Time: day1, Content: graph.Content{
		Reads: []graph.Dataset{{Name: orders}},
		Writes: []graph.Dataset{{Name: table("service://shop/orders", "GET /")}, {Name: table("service://shop/cart", "GET /")},
			{Name: table("service://office/reports", "GET /")}, {Name: table("service://default/alone", "GET /")}},
	}})
	r := s.ask(`query($of: NodeRef!) { lineage(of: $of) { groups(by: APPLICATION) { groups { name count } } } }`, "of", ref(orders))
	r.want(`[{"name": "", "count": 2}, {"name": "office", "count": 1}, {"name": "shop", "count": 2}]`, "lineage", "groups", "groups")
	s.wantError("BAD_INPUT", `{ overview(by: APPLICATION) { complete } }`)
}

// A dropped staging table does not count, but its flows do.
func TestOverviewOfDeletedDataStores(t *testing.T) {
	staging := table(hive, "tmp.orders")
	deltas := []graph.Delta{
		{Subject: job("load"), Origin: "openlineage", State: graph.Completed, Run: "1", Time: day1, Content: graph.Content{
			Reads: []graph.Dataset{{Name: orders}}, Writes: []graph.Dataset{{Name: staging}}}},
		{Subject: job("drop"), Origin: "openlineage", State: graph.Completed, Run: "2", Time: day2, Content: graph.Content{
			Writes: []graph.Dataset{{Name: staging, Lifecycle: "DROP"}}}},
	}
	r := serveStore(t, deltas...).ask(`{ overview { groups { name count } flows { count } } }`)
	r.want(`[{"name": "tmp", "count": 0}, {"name": "shop", "count": 1}]`, "overview", "groups")
	r.want(`[{"count": 1}]`, "overview", "flows")
}
