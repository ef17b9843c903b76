package main

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// sourcesOf returns the columns that the values of a node come from, as "namespace name#path".
func sourcesOf(t *testing.T, url, of string) []string {
	t.Helper()
	var answer struct {
		Lineage struct {
			Nodes []struct {
				Node struct{ Namespace, Name, Path string }
			}
		}
	}
	code := ask(t, url, `{lineage(of: {`+of+`}, direction: UPSTREAM, granularity: COLUMN, depth: 10, dependencies: [IDENTITY, TRANSFORMATION, AGGREGATION]) {
		nodes { node { namespace name ... on Column { path } } }
	}}`, nil, &answer)
	if code != "" {
		t.Fatalf("lineage of {%s}: %s", of, code)
	}
	var found []string
	for _, n := range answer.Lineage.Nodes {
		if n.Node.Path != "" {
			found = append(found, n.Node.Namespace+" "+n.Node.Name+"#"+n.Node.Path)
		}
	}
	return found
}

// TestApplications loads the examples of docs/integrations/applications.md and asks for
// lineage between a page and its tables.
func TestApplications(t *testing.T) {
	const (
		shown  = "https://admin.shop.example /sales#Revenue"
		amount = "postgres://db:5432 shop.public.orders#amount"
		ofPage = `namespace: "https://admin.shop.example", name: "/sales", column: "Revenue"`
	)
	b, err := os.ReadFile("../../docs/integrations/applications.md")
	if err != nil {
		t.Fatal(err)
	}
	var examples []string
	for _, m := range regexp.MustCompile("(?s)```json\n(.*?)```").FindAllStringSubmatch(string(b), -1) {
		examples = append(examples, m[1])
	}
	url := serveForTest(t)
	post(t, url, strings.Join(examples, "\n"))

	if got := sourcesOf(t, url, ofPage); !slices.Contains(got, amount) {
		t.Errorf("%s comes from %q, want %s", shown, got, amount)
	}
	var tree, log strings.Builder
	if code := run(t.Context(), []string{"lineage", "--server", url, "--down", "postgres://db:5432", "shop.public.orders#amount"}, &tree, &log); code != 0 {
		t.Fatalf("headwater lineage: %s", &log)
	}
	lines := strings.SplitAfter(tree.String(), "\n")
	if want := "    " + strings.Join(lines[:len(lines)-2], "    "); !strings.Contains(string(b), want) {
		t.Errorf("the page does not show the lineage of its examples:\n%s", want)
	}

	t.Run("each API has its SQL", func(t *testing.T) {
		post(t, url, `{"api": "GET /orders", "service": "sales", "application": "shop", "database": "postgres://db:5432/shop", "sql": "SELECT id FROM orders"}`)
		var answer struct {
			SQLChain struct{ Steps []struct{ SQL string } }
		}
		ask(t, url, `{sqlChain(of: {`+ofPage+`}) {steps {sql}}}`, nil, &answer)
		if steps := answer.SQLChain.Steps; len(steps) != 1 || !strings.Contains(steps[0].SQL, "SUM(o.amount)") {
			t.Errorf("%s is computed by %q, want the SQL of GET /sales/by-city", shown, steps)
		}
	})
	t.Run("a crawled page reads the API at its URL", func(t *testing.T) {
		post(t, url, `{"log": {"pages": [{"id": "p", "title": "https://www.shop.example/cities"}], "entries": [{"pageref": "p",
			"request": {"method": "GET", "url": "https://api.shop.example/sales/by-city?top=5"},
			"response": {"status": 200, "content": {"size": 99, "mimeType": "application/json"}}}]}}`)
		got := sourcesOf(t, url, `namespace: "https://www.shop.example", name: "/cities"`)
		if !slices.Contains(got, amount) {
			t.Errorf("it comes from %q, want %s", got, amount)
		}
	})
	t.Run("a definition replaces the former", func(t *testing.T) {
		api := `{"api": "GET /sales/by-city", "service": "sales", "application": "shop", "database": "postgres://db:5432", "schema": "shop.public", "sql": "SELECT SUM(`
		post(t, url, "["+api+`amount) AS revenue FROM orders"}, `+api+`price) AS revenue FROM items"}]`)
		got := sourcesOf(t, url, ofPage)
		if slices.Contains(got, amount) || !slices.Contains(got, "postgres://db:5432 shop.public.items#price") {
			t.Errorf("%s comes from %q, want items#price only", shown, got)
		}
	})
}
