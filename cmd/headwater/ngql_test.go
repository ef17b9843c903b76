package main

import (
	"fmt"
	"io"
	"maps"
	"net"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	nebulago "github.com/vesoft-inc/nebula-go/v3"

	"headwater/demo"
	"headwater/demo/shop"
)

// console returns a function that runs nGQL in a space of the real NebulaGraph, and returns the rows, with spaces between the values.
func console(t *testing.T, space string) func(statement string) map[string]bool {
	t.Helper()
	host, port, _ := net.SplitHostPort(os.Getenv("HEADWATER_NEBULA"))
	number, _ := strconv.Atoi(port)
	config, err := nebulago.NewSessionPoolConf("root", "nebula", []nebulago.HostAddress{{Host: host, Port: number}}, space)
	if err != nil {
		t.Fatal(err)
	}
	pool, err := nebulago.NewSessionPool(*config, nebulago.DefaultLogger{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(pool.Close)
	return func(statement string) map[string]bool {
		result, err := pool.Execute(statement)
		if err != nil || !result.IsSucceed() {
			t.Fatalf("%s: %v %s", statement, err, result.GetErrorMsg())
		}
		rows := map[string]bool{}
		for _, row := range result.AsStringTable()[1:] {
			rows[strings.ReplaceAll(strings.Join(row, " "), `"`, "")] = true
		}
		return rows
	}
}

type ngqlNode struct {
	ID, Namespace, Name, Path string
	Columns                   struct{ Nodes []struct{ ID, Path string } }
}

// upstreamOf returns the nodes that lineage reaches over the edges that follow accepts.
func upstreamOf(t *testing.T, url, root, granularity string, follow func(from ngqlNode, coarse bool) bool) (reached []ngqlNode) {
	t.Helper()
	var answer struct {
		Lineage struct {
			Nodes []struct{ Node ngqlNode }
			Edges []struct {
				From, To string
				Coarse   bool
			}
		}
	}
	code := ask(t, url, `query($id: ID!, $by: Granularity!) { lineage(of: {id: $id}, direction: UPSTREAM, granularity: $by, depth: 10) {
		nodes { node { id namespace name ... on Column { path } } } edges { from to coarse } } }`, map[string]any{"id": root, "by": granularity}, &answer)
	if code != "" {
		t.Fatalf("lineage of %s: %s", root, code)
	}
	nodes := map[string]ngqlNode{}
	for _, n := range answer.Lineage.Nodes {
		nodes[n.Node.ID] = n.Node
	}
	seen := map[string]bool{}
	for queue := []string{root}; len(queue) > 0; queue = queue[1:] {
		for _, e := range answer.Lineage.Edges {
			if e.To == queue[0] && !seen[e.From] && follow(nodes[e.From], e.Coarse) {
				seen[e.From], queue, reached = true, append(queue, e.From), append(reached, nodes[e.From])
			}
		}
	}
	return reached
}

// The examples are run for every table and column of a region of the demo, and compared with that region's answers.
func TestDocumentedNGQL(t *testing.T) {
	if os.Getenv("HEADWATER_NEBULA") == "" {
		t.Skip("skipped: HEADWATER_NEBULA is not set")
	}
	page, err := os.ReadFile("../../docs/reference/ngql.md")
	if err != nil {
		t.Fatal(err)
	}
	examples := regexp.MustCompile("(?s)```ngql\n(?:USE demo_eu;)?(.*?)```").FindAllStringSubmatch(string(page), -1)
	if len(examples) != 4 {
		t.Fatalf("the page has %d examples, want 4", len(examples))
	}
	store := spaceForTest(t)
	for _, region := range []string{shop.Apps, shop.Lake, shop.Reports} {
		dropAfterTest(t, store+"_"+region)
	}
	base, _ := demoForTest(t, &demo.Demo{Out: io.Discard, Data: t.TempDir(), Store: store})
	url := "http://" + regexp.MustCompile(`(?m)^eu +(\S+)`).FindStringSubmatch(runAdmin(t, base, "region", "list"))[1]
	eventually(t, "the model is current", func() bool {
		return metric(t, url, "headwater_nebula_model_revision") == metric(t, url, "headwater_revision")
	})
	ngql := console(t, store[strings.LastIndexByte(store, '/')+1:]+"_eu")

	var all struct {
		Search struct{ Nodes []ngqlNode }
	}
	ask(t, url, `{ search(query: "", kinds: [DATASTORE], first: 200) { nodes { id namespace name ... on DataStore { columns { nodes { id path } } } } } }`, nil, &all)
	want := map[string]map[string]bool{} // by statement; data stores in several namespaces can have one name
	roots := map[string][]string{}
	expect := func(example int, table, column, root string, reached []ngqlNode, row func(ngqlNode) string) {
		statement := strings.NewReplacer("dws.order_revenue", table, "net_amount", column).Replace(examples[example][1])
		if want[statement] == nil {
			want[statement] = map[string]bool{}
		}
		roots[statement] = append(roots[statement], root)
		for _, n := range reached {
			want[statement][row(n)] = true
		}
	}
	for _, table := range all.Search.Nodes {
		if rows := ngql(strings.ReplaceAll(examples[0][1], "dws.order_revenue", table.Name)); !slices.ContainsFunc(slices.Collect(maps.Keys(rows)),
			func(row string) bool { return strings.HasPrefix(row, table.ID+" "+table.Namespace) }) {
			t.Errorf("%s is not among %v", table.Name, rows)
		}
		expect(1, table.Name, "", table.Namespace+" "+table.Name,
			upstreamOf(t, url, table.ID, "DATASTORE", func(ngqlNode, bool) bool { return true }),
			func(n ngqlNode) string { return n.Namespace + " " + n.Name })
		for _, column := range table.Columns.Nodes {
			expect(2, table.Name, column.Path, table.Name+" "+column.Path,
				upstreamOf(t, url, column.ID, "COLUMN", func(from ngqlNode, coarse bool) bool { return !coarse && from.Path != "" }),
				func(n ngqlNode) string { return n.Name + " " + n.Path })
		}
	}
	rows := 0
	for statement, want := range want {
		got := ngql(statement)
		for _, root := range roots[statement] { // a cycle through a dropped table leads back to it
			delete(got, root)
			delete(want, root)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s(-lineage +nGQL):\n%s", statement, diff)
		}
		rows += len(want)
	}
	if jobs := fmt.Sprint(ngql(examples[3][1])); !strings.Contains(jobs, "orders_daily.dws_order_revenue") || rows < 500 {
		t.Errorf("jobs %s; %d rows in all", jobs, rows)
	}
	t.Logf("%d data stores, %d statements, %d rows", len(all.Search.Nodes), len(want), rows)
}
