package server

import (
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"headwater/ingest/pull"
	"headwater/ingest/scan"
	"headwater/ingest/source"
)

// jsonExamples returns the blocks of JSON in a page of the documentation.
func jsonExamples(t *testing.T, page string) (examples []string) {
	text, err := os.ReadFile("../docs/" + page)
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range regexp.MustCompile("(?s)```json\n(.*?)```").FindAllSubmatch(text, -1) {
		examples = append(examples, string(m[1]))
	}
	return examples
}

// edges returns the edges of a lineage as sorted lines like: a#x -> b#y IDENTITY.
func (s namesServer) edges(of, direction string) (lines []string) {
	s.t.Helper()
	answer := s.ask(`{ lineage(of: ` + refTo(of) + `, direction: ` + direction + `, depth: 9) {
		nodes { node { id name ... on Column { path dataStore { name } } } } edges { from to kinds } } }`)
	var a struct {
		Data struct {
			Lineage struct {
				Nodes []struct {
					Node struct {
						ID, Name, Path string
						DataStore      struct{ Name string }
					}
				}
				Edges []struct {
					From, To string
					Kinds    []string
				}
			}
		}
	}
	if err := json.Unmarshal([]byte(answer), &a); err != nil {
		s.t.Fatal(err)
	}
	names := map[string]string{}
	for _, n := range a.Data.Lineage.Nodes {
		if names[n.Node.ID] = n.Node.Name; n.Node.Path != "" {
			names[n.Node.ID] = n.Node.DataStore.Name + "#" + n.Node.Path
		}
	}
	for _, e := range a.Data.Lineage.Edges {
		lines = append(lines, strings.TrimSpace(names[e.From]+" -> "+names[e.To]+" "+strings.Join(e.Kinds, " ")))
	}
	slices.Sort(lines)
	return lines
}

var dashboardInEdge = regexp.MustCompile(`-> (.*) \(dashboard `)

// wantDashboards waits until the dashboards downstream of a table or a column have exactly these titles.
func (s namesServer) wantDashboards(of string, titles ...string) {
	s.t.Helper()
	untilAnswered(s.t, fmt.Sprintf("%q", titles), func() string {
		var got []string
		for _, edge := range s.edges(of, "DOWNSTREAM") {
			if m := dashboardInEdge.FindStringSubmatch(edge); m != nil {
				got = append(got, m[1])
			}
		}
		slices.Sort(got)
		return fmt.Sprintf("%q", slices.Compact(got))
	})
}

// scan does what headwater scan does, and returns the problems and why nothing could be deleted.
func (s namesServer) scan(from string, namespaces ...string) (problems, incomplete string) {
	s.t.Helper()
	opened, err := pull.Open(pull.Config{From: from, Options: scan.Options{Name: "bi", Namespaces: namespaces}})
	if err != nil {
		s.t.Fatal(err)
	}
	u := opened.Read(s.t.Context(), "")
	result, err := source.SendListing(s.t.Context(), opened.Name, opened.Kind, &u.Listing, source.LoadOptions{Server: s.url, Wait: true})
	if err != nil || u.Err != nil || len(result.Rejected) > 0 {
		s.t.Fatal(err, u.Err, result.Rejected)
	}
	return fmt.Sprint(u.Problems), result.Incomplete
}

func describeTable(name string, columns ...string) string {
	return fmt.Sprintf(`{"dataStore": {"namespace": "postgres://db:5432", "name": %q, "columns": [{"name": "%s"}]}}`,
		name, strings.Join(columns, `"}, {"name": "`))
}

func TestDashboardMessages(t *testing.T) {
	s, _ := startRegion(t, regionConfigForTest(t))
	const orders = "postgres://db:5432 shop.public.orders"
	s.send(jsonExamples(t, "reference/dashboard-messages.md")...)
	all := `{"dashboard": {"namespace": "bi://reports.example", "id": "raw", "title": "All orders", "deleted": %t,
		"database": "postgresql://bi:hunter2secret@db/shop", "charts": [{"id": "rows", "sql": "select * from orders"}]}}`
	s.send(fmt.Sprintf(all, false))

	// The schemas come last. They determine which table of a join has a column, and what a star expands to.
	s.send(describeTable("shop.public.orders", "day", "city_id", "amount", "discount", "status", "note"),
		describeTable("shop.public.cities", "id", "name"))
	s.wantDashboards(orders, "All orders", "Sales overview")
	s.wantDashboards(orders+"#note", "All orders")
	s.wantDashboards(orders+"#discount", "All orders", "Sales overview")
	s.wantDashboards(orders+"#status", "All orders", "Sales overview")
	s.wantDashboards("postgres://db:5432 shop.public.cities#name", "Sales overview")
	edges := s.edges(orders+"#discount", "DOWNSTREAM")
	for _, want := range []string{
		"shop.public.orders#discount -> Net revenue (metric revenue)#revenue AGGREGATION",
		"Net revenue (metric revenue)#revenue -> Revenue by day (chart 2)#Net revenue IDENTITY",
		"Revenue by day (chart 2)#Net revenue -> Sales overview (dashboard sales)#Revenue by day IDENTITY",
	} {
		if !slices.Contains(edges, want) {
			t.Errorf("no edge %s in\n%s", want, strings.Join(edges, "\n"))
		}
	}
	found := s.ask(`{ search(query: "sales over") { nodes { owners ... on DataStore { kind url } } } }`)
	if !strings.Contains(found, `[{"owners":["sales-analytics"],"kind":"DASHBOARD","url":"https://reports.example/d/sales"}]`) {
		t.Errorf("a search for the title finds %s", found)
	}

	s.send(fmt.Sprintf(all, true))
	s.wantDashboards(orders, "Sales overview")
	untilAnswered(t, `"nodes":[]`, func() string { return s.ask(`{ search(query: "All orders") { nodes { name } } }`) })
	s.send(fmt.Sprintf(all, false))
	s.wantDashboards(orders+"#note", "All orders")
}

func TestDBTMetricsReachExposures(t *testing.T) {
	s, _ := startRegion(t, regionConfigForTest(t))
	problems, _ := s.scan(writeFolder(t, map[string]string{
		"dbt_project.yml":   "name: shop",
		"models/orders.sql": "select id, amount, note from raw.sales",
		"models/orders.yml": `
semantic_models:
  - {name: orders, model: ref('orders'), measures: [{name: amount, agg: sum}]}
metrics:
  - {name: revenue, label: Revenue, type: simple, type_params: {measure: amount}}
exposures:
  - {name: board, type: dashboard, depends_on: [metric('revenue')]}`,
	}), "postgres://db:5432")
	if problems != "[]" {
		t.Error(problems)
	}
	s.wantLineage("postgres://db:5432 raw.sales#amount", "raw.sales#amount", "shop.orders#amount", "Revenue (metric revenue)#revenue")
	s.wantLineage("dbt://shop board", "raw.sales", "shop.orders", "Revenue (metric revenue)", "board")
}

func TestChartOnBigQueryReadsTablesOfItsProject(t *testing.T) {
	s, _ := startRegion(t, regionConfigForTest(t))
	s.send(`{"dashboard": {"namespace": "bi://x", "id": "1", "title": "Sales", "database": "bigquery://project",
		"charts": [{"id": "2", "sql": "select amount from mart.orders"}]}}`)
	s.wantDashboards("bigquery project.mart.orders", "Sales")
}
