// Package clients checks that common GraphQL clients work with their default settings: genqlient in its test, and those of
// other languages with the scripts in this folder, against the demo.
//
//	headwater demo &
//	npm install && npm run check     # graphql-codegen, Apollo Client and urql
//	pip install 'gql[requests]' && python3 client.py
package clients

//go:generate go tool genqlient

import (
	"net/http/httptest"
	"testing"

	"github.com/Khan/genqlient/graphql"

	"headwater/gateway/api"
	core "headwater/graph"
	"headwater/internal/testkit/graphtest"
)

func TestGenqlient(t *testing.T) {
	name := func(s string) core.Name {
		return core.Name{Kind: core.DataStoreKind, Region: "eu", Namespace: "hive://meta", Name: s}
	}
	store := graphtest.NewModel("eu")
	job := core.Name{Kind: core.ProcessKind, Region: "eu", Namespace: "airflow", Name: "load"}
	graphtest.Feed(t, store, core.Delta{Subject: job, Origin: "declared", State: core.Declared, Time: 1,
		Content: core.Content{Reads: []core.Dataset{{Name: name("raw.orders")}}, Writes: []core.Dataset{{Name: name("mart.orders")}}}})
	handler, err := api.New(api.Options{Reader: store})
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(handler)
	defer server.Close()
	client := graphql.NewClient(server.URL, server.Client())

	// Everything that is not set is sent as an empty string.
	now, err := GetLineage(t.Context(), client, NodeRef{Namespace: "hive://meta", Name: "mart.orders"}, "", "")
	if err != nil {
		t.Fatal(err)
	}
	root := now.Lineage.Root
	if root.GetName() != "mart.orders" || len(now.Lineage.Nodes) != 2 || !now.Lineage.Complete {
		t.Errorf("got %+v", now.Lineage)
	}
	past, err := GetLineage(t.Context(), client, NodeRef{Id: root.GetId()}, "2026-03-01T12:00:00Z", "")
	if err != nil {
		t.Fatal(err)
	}
	if got, want := past.Lineage.Root.GetId(), root.GetId()+"@2026-03-01T12:00:00Z"; got != want {
		t.Errorf("in the past the node has the id %s, want %s", got, want)
	}
	var found []string
	for after, more := "", true; more; {
		page, err := Find(t.Context(), client, "orders", after)
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range page.Search.Edges {
			found = append(found, e.Node.GetName())
		}
		after, more = page.Search.PageInfo.EndCursor, page.Search.PageInfo.HasNextPage
	}
	if len(found) != 2 || found[0] == found[1] {
		t.Errorf("found %q", found)
	}
}
