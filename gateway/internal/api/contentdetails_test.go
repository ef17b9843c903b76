package api

import (
	"fmt"
	"testing"
	"weak"

	"headwater/graph"
)

// contentWithExpressions returns a content with one flow per expression, all from the same column.
func contentWithExpressions(expressions ...string) *graph.Content {
	c := &graph.Content{}
	for i, e := range expressions {
		c.Writes = append(c.Writes, graph.Dataset{Name: sales, Lineage: &graph.Lineage{Columns: []graph.ColumnLineage{
			{Column: fmt.Sprintf("c%d", i), Inputs: []graph.Source{{Name: orders.Of("amount"),
				Kinds: graph.Transformation, Expression: e}}}}}})
	}
	return c
}

func TestDetailsCacheComputesOnce(t *testing.T) {
	var cache detailsCache
	content, without := contentWithExpressions("a", "b"), contentWithExpressions("")
	details := cache.get(content)
	if details != cache.get(content) {
		t.Error("the details of a content were computed twice")
	}
	if details == cache.get(contentWithExpressions("a", "b")) {
		t.Error("an equal content at another address has the same details")
	}
	for flow, want := range map[flowEnds]int{
		{orders.Of("amount").ID(), sales.Of("c1").ID()}: 1,
		{orders.ID(), sales.ID()}:                       2,
		{orders.Of("amount").ID(), sales.ID()}:          0,
	} {
		if got := len(details.byEnds[flow]); got != want {
			t.Errorf("%d details of %v, want %d", got, flow, want)
		}
	}
	for range 2 {
		if cache.get(without) != nil {
			t.Error("a content without details has some")
		}
	}
	if _, ok := cache.contents.Get(weak.Make(without)); !ok {
		t.Error("a content without details is not cached")
	}
}
