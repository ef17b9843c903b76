package api

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"headwater/gateway/catalog"
)

// A memoryStore is a catalog.LocalStore whose writes fail while err is set.
type memoryStore struct {
	value []byte
	err   error
}

func (m *memoryStore) Meta(string) ([]byte, error) { return m.value, nil }

func (m *memoryStore) SetMeta(_ string, value []byte) error {
	if m.err == nil {
		m.value = value
	}
	return m.err
}

// withLocalCatalog returns the options of a server that runs alone.
func withLocalCatalog(t *testing.T, store *memoryStore) Options {
	t.Helper()
	local, err := catalog.OpenLocal("eu", store)
	if err != nil {
		t.Fatal(err)
	}
	return Options{Catalog: local, Who: authorAnn, Regions: func(context.Context) []RegionStatus { return nil }}
}

const hideSales = `setFilter(name: "f", match: {tag: "tier"}, reason: "scratch", owner: "ann")`

func TestCatalogFilters(t *testing.T) {
	s := serve(t, withLocalCatalog(t, &memoryStore{}), samplePlatform()...)
	after := s.ask(lineageOf, "of", ref(revenue), "limit", 1).at("lineage", "truncated", "after")
	s.mustChange(`setFilter(name: "f", match: {tag: "pii"}, reason: "only a column has the tag", owner: "ann")`)
	wantText(t, nodesOf(s.ask(lineageOf, "of", ref(revenue), "depth", 1)), "-1 mart.sales, 0 revenue")

	s.mustChange(hideSales)
	r := s.ask(lineageOf, "of", ref(revenue), "depth", 1)
	wantText(t, nodesOf(r), "-1 shop.customers, -1 shop.orders, 0 revenue")
	r.want(`{"temporary":0,"unimportant":1,"filtered":0}`, "lineage", "hidden")
	r = s.ask(lineageOf, "of", ref(customers.Of("address.city")), "granularity", "COLUMN", "direction", "DOWNSTREAM")
	if edges := edgesOf(r); !strings.Contains(edges, "shop.customers#address.city > mart.view#city IDENTITY") {
		t.Errorf("no edge replaces the hidden column:\n%s", edges)
	}
	r = s.ask(lineageOf, "of", ref(revenue), "depth", 1, "filter", map[string]any{"showUnimportant": true})
	wantText(t, nodesOf(r), "-1 mart.sales, 0 revenue")
	r = s.ask(lineageOf, "of", ref(sales), "direction", "UPSTREAM")
	wantText(t, nodesOf(r), "-1 shop.customers, -1 shop.orders, 0 mart.sales")
	s.ask(lineageOf, "of", ref(revenue), "after", after).want("true", "lineage", "changed")
	s.ask(`query($of: NodeRef!) { node(of: $of) { hiddenBy { reason } } }`, "of", ref(sales.Of("city"))).
		want(`{"reason":"scratch"}`, "node", "hiddenBy")
}

func TestNotices(t *testing.T) {
	o := withLocalCatalog(t, &memoryStore{})
	s := serve(t, o, samplePlatform()...)
	s.mustChange(`setNotice(name: "table", match: {tag: "tier"}, text: "t", owner: "o", until: "2200-01-01T00:00:00Z")`)
	s.mustChange(`setNotice(name: "over", match: {name: "mart.*"}, text: "t", owner: "o", until: "2001-01-01T00:00:00Z")`)
	s.mustChange(`setNotice(name: "column", match: {tag: "pii"}, text: "t", owner: "o")`)
	s.mustChange(`setNotice(name: "job", match: {namespace: "air*"}, text: "t", owner: "o")`)
	const query = `query($of: NodeRef!) { node(of: $of) {
		notices { name } ... on DataStore { columns { nodes { notices { name } } } } } }`
	const ofTable, ofCity = `[{"name":"table"}]`, `[{"name":"column"},{"name":"table"}]`
	r := s.ask(query, "of", ref(sales))
	r.want(ofTable, "node", "notices")
	r.want(`[{"notices":`+ofCity+`},{"notices":`+ofTable+`}]`, "node", "columns", "nodes")
	s.ask(query, "of", ref(sales.Of("city"))).want(ofCity, "node", "notices")
	s.ask(query, "of", ref(publish)).want(`[{"name":"job"}]`, "node", "notices")
	s.ask(query, "of", ref(orders)).want(`[]`, "node", "notices")

	end := time.Date(2200, 1, 1, 0, 0, 0, 0, time.UTC)
	var cache curationCache
	if cache.get(o.Catalog, end.Add(-1)).version == cache.get(o.Catalog, end).version {
		t.Error("a cached response outlives its notice")
	}
}

func TestChangesOfTheCatalogReachSubscribers(t *testing.T) {
	s, server := serveEvents(t, withLocalCatalog(t, &memoryStore{}))
	stream := subscribe(t, server, http.MethodPost, changesOf, revenue)
	event := stream.next()
	for _, mutation := range []string{
		`setNotice(name: "n", match: {name: "shop.*"}, text: "late", owner: "ann")`, hideSales, `removeNotice(name: "n")`,
	} {
		s.mustChange(mutation)
		wantText(t, stream.next(), event)
	}
}

func TestLocalCatalogRefusesWhatNeedsGateways(t *testing.T) {
	s := serve(t, withLocalCatalog(t, &memoryStore{}))
	for call := range strings.SplitSeq(allCatalogMutations, " }") {
		if call == "" || strings.Contains(call, "Filter") || strings.Contains(call, "Notice") {
			continue
		}
		if message := s.wantError("BAD_INPUT", "mutation {"+call+"}}"); !strings.HasPrefix(message, "this server runs alone") {
			t.Errorf("%s: %s", call, message)
		}
	}
}

func TestLocalCatalogShowsOnlyWhatIsSaved(t *testing.T) {
	s := serve(t, withLocalCatalog(t, &memoryStore{err: errors.New("disk full")}))
	s.wantError("UNAVAILABLE", "mutation { "+hideSales+" { version } }")
	s.ask(`{ catalog { filters { name } } }`).want(`[]`, "catalog", "filters")
}
