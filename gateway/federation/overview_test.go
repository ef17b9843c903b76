package federation

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"headwater/gateway/border"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
)

// A region's tables are shown in the region that owns them, and those of global tables in place of the global table.
func TestOverview(t *testing.T) {
	name := func(region, namespace, name string) graph.Name {
		return graph.Name{Kind: graph.DataStoreKind, Region: region, Namespace: namespace, Name: name}
	}
	job := func(region, name string, reads, writes graph.Name) graph.Delta {
		return graph.Delta{Subject: graph.Name{Kind: graph.ProcessKind, Region: region, Namespace: "jobs", Name: name}, Origin: "openlineage",
			State: graph.Declared, Content: graph.Content{Reads: []graph.Dataset{{Name: reads}}, Writes: []graph.Dataset{{Name: writes}}}}
	}
	reports := map[string][]graph.Delta{
		"eu": {
			job("eu", "load", name("eu", "hive://eu", "ods.orders"), name("eu", "hive://eu", "dwd.orders")),
			job("eu", "collect", name("eu", border.GlobalNamespace, "users"), name("eu", "hive://eu", "dwd.users")),
		},
		"us": {
			job("us", "read", name("us", "hive://eu", "dwd.orders"), name("us", "bi://us", "board")),
			job("us", "sync", name("us", "pg://us", "shop.users"), name("us", "hive://us", "stg.users")),
		},
	}
	state := apply(t, catalog.New(), setRegion("eu"), setRegion("us"), catalog.SetNamespaceRule{NamespaceRule: catalog.NamespaceRule{Namespace: "hive://eu", Region: "eu"}},
		catalog.DeclareTable{Name: "users", Kind: catalog.Partitioned, Members: []catalog.Name{{Region: "us", Namespace: "hive://us", Name: "stg.users"}}})
	v := openRegions(t, state, reports)
	o, err := v.Overview(t.Context())
	if err != nil || len(o.Gaps) > 0 {
		t.Fatal(o, err)
	}
	text := func(i int) string {
		c := o.Containers[i]
		return strings.Join(append([]string{c.Region, c.Namespace}, c.Path...), " ")
	}
	var got []string
	for i, c := range o.Containers {
		got = append(got, fmt.Sprintf("%s: %d", text(i), c.DataStores))
	}
	for _, f := range o.Flows {
		got = append(got, fmt.Sprintf("%s → %s: %d", text(f.From), text(f.To), f.Flows))
	}
	slices.Sort(got)
	want := []string{
		"eu hive://eu dwd → us bi://us: 1",
		"eu hive://eu dwd: 2",
		"eu hive://eu ods → eu hive://eu dwd: 1",
		"eu hive://eu ods: 1",
		"us bi://us: 1",
		"us hive://us stg → eu hive://eu dwd: 1",
		"us hive://us stg: 1",
		"us pg://us shop → us hive://us stg: 1",
		"us pg://us shop: 1",
	}
	slices.Sort(want)
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// openRegions returns a view over regions with a catalog and the deltas that each region has received.
func openRegions(t *testing.T, state *catalog.State, reports map[string][]graph.Delta) view.View {
	t.Helper()
	index := border.New(state)
	var regions []Region
	for region, deltas := range reports {
		store, err := pebble.Open(t.TempDir(), pebble.Options{Region: region})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			if err := store.Close(); err != nil {
				t.Error(err)
			}
		})
		graphtest.Feed(t, store, deltas...)
		for n, err := range store.Names(t.Context()) {
			if err != nil {
				t.Fatal(err)
			}
			index.Add(n)
		}
		regions = append(regions, Region{Name: region, Reader: store})
	}
	f, err := New(Options{Regions: func() []Region { return regions }, BorderIndex: func() *border.Index { return index }})
	if err != nil {
		t.Fatal(err)
	}
	v, err := f.View(t.Context(), view.At{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := v.Close(); err != nil {
			t.Error(err)
		}
	})
	return v
}
