package api

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"

	"headwater/graph"
	"headwater/graph/view"
)

const (
	nodesQuery = `query($of: [NodeRef!]!, $atLeast: String) { nodes(of: $of, atLeast: $atLeast) {
		results { node { name } error { code } } gaps { region } } }`
	reachesQuery = `query($pairs: [NodePair!]!, $limit: Int! = 100, $kinds: [DependencyKind!], $asOf: DateTime) {
		reaches(pairs: $pairs, limit: $limit, dependencies: $kinds, asOf: $asOf) {
			answer distance doubts { kind } error { code } } }`
	combinedQuery = `query($of: [NodeRef!]!, $limit: Int! = 100, $after: String) {
		lineage: combinedLineage(of: $of, direction: DOWNSTREAM, limit: $limit, after: $after) {
			roots { name } nodes { distance node { name } } truncated { after } certain } }`
)

// pairsOf returns the pairs whose nodes follow each other in names, as a variable.
func pairsOf(names ...graph.Name) (pairs []any) {
	for pair := range slices.Chunk(names, 2) {
		pairs = append(pairs, map[string]any{"from": ref(pair[0]), "to": ref(pair[1])})
	}
	return pairs
}

func TestEachLookUpHasItsOwnResult(t *testing.T) {
	namesake := table(airflow, publish.Name)
	s := serve(t, Options{}, append(samplePlatform(), graph.Delta{
		Subject: namesake, Origin: "declared", State: graph.Declared, Time: day1,
		Content: graph.Content{Writes: []graph.Dataset{{Name: namesake}}},
	})...)
	var refs []any
	var results []string
	for _, c := range []struct {
		ref        map[string]any
		name, code string
	}{
		{ref: ref(sales), name: "mart.sales"},
		{ref: ref(location), name: "mart.sales"},
		{ref: ref(table("postgresql://shop", "shop.orders").Of("amount")), name: "shop.orders"},
		{ref: map[string]any{"id": loadSales.ID().String()}, name: "load_sales"},
		{ref: map[string]any{"name": "customers"}, name: "shop.customers"},
		{ref: map[string]any{"name": "nothing"}, code: codeNotFound},
		{ref: ref(sales.Of("nothing")), code: codeNotFound},
		{ref: map[string]any{"id": "?"}, code: codeBadInput},
		{ref: map[string]any{}, code: codeBadInput},
		{ref: ref(publish), code: codeAmbiguous},
	} {
		result := fmt.Sprintf(`{"node":{"name":%q},"error":null}`, c.name)
		if c.code != "" {
			result = fmt.Sprintf(`{"node":null,"error":{"code":%q}}`, c.code)
		}
		refs, results = append(refs, c.ref), append(results, result)
	}
	r := s.ask(nodesQuery, "of", refs)
	for i, result := range results {
		r.want(result, "nodes", "results", i)
	}
	r = s.ask(`query($of: [NodeRef!]!) { nodes(of: $of) { results { error { candidates } } } }`, "of", refs)
	r.want(fmt.Sprintf("[%q,%q]", namesake.ID(), publish.ID()), "nodes", "results", len(refs)-1, "error", "candidates")

	r = s.ask(nodesQuery, "of", []any{ref(table(hive, "new"))}, "atLeast", "us@7")
	r.want(`{"results":[{"node":null,"error":{"code":"UNAVAILABLE"}}],"gaps":[{"region":"us"}]}`, "nodes")
}

func TestBatchesHaveLimits(t *testing.T) {
	s := serve(t, Options{}, samplePlatform()...)
	var short []any
	for i := range maxShortNames + 1 {
		short = append(short, map[string]any{"name": fmt.Sprint("t", i)})
	}
	s.ask(nodesQuery, "of", []any{}).want("[]", "nodes", "results")
	s.ask(reachesQuery, "pairs", []any{}).want("[]", "reaches")
	s.ask(nodesQuery, "of", slices.Repeat(short[:1], maxLookups))
	s.wantError(codeBadInput, nodesQuery, "of", slices.Repeat(short[:1], maxLookups+1))
	s.wantError(codeBadInput, nodesQuery, "of", short)
	s.wantError(codeBadInput, reachesQuery, "pairs", slices.Repeat(pairsOf(sales, sales), maxPairs+1))
	s.wantError(codeBadInput, reachesQuery, "pairs", pairsOf(sales, sales), "limit", 0)
	s.wantError(codeBadInput, combinedQuery, "of", []any{})
	s.wantError(codeBadInput, combinedQuery, "of", slices.Repeat(short[:1], maxRoots+1))
}

func TestReaches(t *testing.T) {
	s := serve(t, Options{}, samplePlatform()...)
	r := s.ask(reachesQuery, "pairs", pairsOf(
		orders, revenue, revenue, orders, sales, location, orders.Of("amount"), sales.Of("total"),
		orders.Of("amount"), sales.Of("city"), customers.Of("address.city"), revenue, dag, publish,
		loadSales, sales, orders, table(hive, "nothing")))
	wantText(t, r.each("answer", "reaches"), "YES NO YES YES NO YES YES UNKNOWN UNKNOWN")
	wantText(t, r.each("distance", "reaches"), "2 null 0 1 null 2 1 null null")
	r.want(`"BAD_INPUT"`, "reaches", 7, "error", "code")
	r.want(`"NOT_FOUND"`, "reaches", 8, "error", "code")

	sum := pairsOf(orders.Of("amount"), sales.Of("total"))
	s.ask(reachesQuery, "pairs", sum, "kinds", []string{"IDENTITY"}).want(`"NO"`, "reaches", 0, "answer")
	r = s.ask(reachesQuery, "pairs", pairsOf(orders, sales), "asOf", "2020-01-01T00:00:00Z")
	r.want(`"UNKNOWN"`, "reaches", 0, "answer")
}

func TestIncompleteSearchIsNeverNo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, c := range []struct {
			doubt string
			limit int
			wrap  func(view.View) view.View
		}{
			{"CUT", 1, nil},
			{"CUT", 100, func(v view.View) view.View { return &slowView{View: v, after: 2} }},
			{"GAP", 100, func(v view.View) view.View { return gapView{v} }},
		} {
			s := serve(t, Options{}, samplePlatform()...)
			s.reader.wrap = c.wrap
			r := s.ask(reachesQuery, "pairs", pairsOf(customers, sales, customers, orders), "limit", c.limit)
			wantText(t, r.each("answer", "reaches"), "YES UNKNOWN")
			wantText(t, r.each("kind", "reaches", 1, "doubts"), c.doubt)
		}
	})
}

func TestCombinedLineage(t *testing.T) {
	s := serve(t, Options{}, samplePlatform()...)
	roots := []any{ref(customers), ref(sales), ref(location), ref(draft)}
	r := s.ask(combinedQuery, "of", roots)
	wantText(t, r.each("name", "lineage", "roots"), "shop.customers mart.sales draft")
	wantText(t, r.each("distance", "lineage", "nodes"), "0 0 0 0 1 1")
	r.want("true", "lineage", "certain")

	after := s.ask(combinedQuery, "of", roots, "limit", 4).at("lineage", "truncated", "after")
	r = s.ask(combinedQuery, "of", roots, "after", after)
	wantText(t, r.each("name", "lineage", "roots"), "shop.customers mart.sales draft")
	wantText(t, r.each("distance", "lineage", "nodes"), "1 1")
	s.wantError(codeBadInput, combinedQuery, "of", roots[:2], "after", after)
	wantText(t, s.wantError(codeNotFound, combinedQuery, "of", append(roots, map[string]any{"name": "qqq"})),
		`of[4]: nothing is named "qqq"`)
}
