package client

import (
	"net/http"
	"net/http/httptest"
	"os"
	"testing"
	"time"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func TestWithServer(t *testing.T) {
	server := os.Getenv("HEADWATER_TEST_SERVER")
	if server == "" {
		t.Skip("go test ./internal/testkit/clients in the main module runs this with a server")
	}
	lost := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		panic(http.ErrAbortHandler)
	}))
	defer lost.Close()
	c, ctx := must(New(Options{URLs: []string{lost.URL, server}})), t.Context()

	const namespace = "mysql://db:3306"
	table := func(name string) NodeRef { return NodeRef{Namespace: namespace, Name: "shop." + name} }
	task := func(from, to string) any {
		return map[string]any{"task": map[string]any{
			"namespace": "jobs", "id": to, "database": map[string]string{"namespace": namespace},
			"sql": "create table shop." + to + " as select x from shop." + from,
		}}
	}
	sent, err := c.SendAndWait(ctx, task("a", "b"), struct{}{}, task("b", "c"))
	want(t, "BAD_INPUT 2 1", codeOf(err), sent.Accepted, sent.Rejected[0].Index)
	want(t, "<nil>", c.WaitSettled(ctx))

	lineage := must(c.Lineage(ctx, LineageRequest{Of: table("a"), Depth: 1, AtLeast: sent.Receipt}))
	want(t, "b false DEPTH", lineage.Edges[0].Sources[0].Process.Name, lineage.Certain, lineage.Doubts[0].Kind)
	past := must(c.Lineage(ctx, LineageRequest{Of: table("a"), AsOf: time.Now().Add(-time.Hour)}))
	want(t, "[]", past.Edges)
	_, err = c.Lineage(ctx, LineageRequest{Of: table("nothing")})
	want(t, "NOT_FOUND", codeOf(err))

	var distances, sizes []int
	ends := []NodeRef{table("a"), table("c")}
	for page, err := range c.CombinedLineagePages(ctx, CombinedLineageRequest{Of: ends, Limit: 1}) {
		distances = append(distances, must(page, err).Nodes[0].Distance)
	}
	for page, err := range c.SearchPages(ctx, SearchRequest{Kinds: []NodeKind{NodeKindDataStore}, First: 2}) {
		sizes = append(sizes, len(must(page, err).Nodes))
	}
	want(t, "[0 0 1] [2 1]", distances, sizes)

	nodes := must(c.Nodes(ctx, NodesRequest{Of: []NodeRef{{Name: "shop.b.x"}, table("nothing")}})).Results
	want(t, "Column x NOT_FOUND", nodes[0].Node.Typename, nodes[0].Node.Path, nodes[1].Error.Code)
	want(t, "[]", must(c.Nodes(ctx, NodesRequest{})).Results)
	reaches := must(c.Reaches(ctx, ReachesRequest{Pairs: []NodePair{{ends[0], ends[1]}, {ends[1], ends[0]}}}))
	want(t, "YES 2 NO", reaches[0].Answer, *reaches[0].Distance, reaches[1].Answer)
	impact := must(c.Impact(ctx, ImpactRequest{Of: table("b"), Change: ImpactChangeDrop}))
	want(t, "BREAKS", impact.Affected[0].Effect)
}
