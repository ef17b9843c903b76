package api

import (
	"strings"
	"testing"

	"github.com/99designs/gqlgen/graphql"
	"github.com/99designs/gqlgen/graphql/handler/lru"
	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/parser"
)

func TestCachedFieldsEqualCollectedOnes(t *testing.T) {
	caches := lru.New[*fieldCache](1)
	for _, query := range []string{
		"{ a { x } ... on A { a { y } } ... on B { a { z } } }", // both merged sets begin with x
		"query($no: Boolean!) { a { x @skip(if: $no) y } }",
	} {
		doc, err := parser.ParseQuery(&ast.Source{Input: query})
		if err != nil {
			t.Fatal(err)
		}
		for i, object := range []string{"A", "B", "A", "B"} {
			op := &graphql.OperationContext{RawQuery: query, Doc: doc, Variables: map[string]any{"no": i < 2}}
			leaves := func(c collector) string {
				var names []string
				outer := c.collect(doc.Operations[0].SelectionSet, []string{object})
				for _, f := range c.collect(outer[0].Selections, nil) {
					names = append(names, f.Name)
				}
				return strings.Join(names, " ")
			}
			got, want := leaves(collector{op, fieldCacheOf(t.Context(), caches, op)}), leaves(collector{op: op})
			if got != want {
				t.Errorf("%s, request %d: got %s, want %s", query, i, got, want)
			}
		}
	}
}
