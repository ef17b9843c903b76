package demotest

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"headwater/demo"
	"headwater/demo/shop"
	"headwater/internal/testkit/servertest"
)

// An upstream is the answer to shop.Query.
type upstream struct {
	Lineage struct {
		Nodes []struct {
			Distance int
			Node     struct{ ID, Namespace, Name, Path string }
		}
		Edges []struct {
			From, To string
			Kinds    []string
			Sources  []struct {
				Expression *string
				Process    *struct{ Name, Kind string }
			}
		}
		Doubts []struct{ Message string }
	}
}

func TestDemo(t *testing.T) {
	tmp := t.TempDir()
	t.Setenv("TMPDIR", tmp)
	var out bytes.Buffer
	base, stop := demoForTest(t, &demo.Demo{Out: &out})
	checkDemoQuery(t, base)

	fetch(t, base+"/healthz", "ok")
	fetch(t, base+"/readyz", "ok g1")
	fetch(t, base+"/metrics", `headwater_region_followed{region="us"} 1`)
	fetch(t, base+"/graphiql/", "<html")
	fetch(t, base+"/graphql?query="+url.QueryEscape(shop.Query), `"Net revenue"`) // as the printed curl asks
	for _, want := range []string{base + "/graphiql", "80 tasks", "539 events", "'https://office.shop.example' '/revenue#Net revenue'", "--server " + base} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("the output of the demo does not contain %q:\n%s", want, &out)
		}
	}

	if err := stop(); err != nil {
		t.Errorf("stop: %v", err)
	}
	if left, err := filepath.Glob(filepath.Join(tmp, "*")); err != nil || len(left) > 0 {
		t.Errorf("temporary files after the demo: %q, %v; want none", left, err)
	}
	if res, err := http.Get(base + "/healthz"); err == nil {
		_ = res.Body.Close()
		t.Errorf("the demo still responds after it was stopped: %s", res.Status)
	}
}

// checkDemoQuery sends shop.Query and checks the answer.
func checkDemoQuery(t *testing.T, base string) {
	t.Helper()
	var a upstream
	if code := ask(t, base, shop.Query, nil, &a); code != "" {
		t.Fatalf("the query failed: %s", code)
	}
	names, distances := map[string]string{}, map[string]int{}
	for _, n := range a.Lineage.Nodes {
		names[n.Node.ID] = n.Node.Namespace + " " + n.Node.Name + "#" + n.Node.Path
		distances[names[n.Node.ID]] = n.Distance
	}
	flows := map[string]string{}
	for _, e := range a.Lineage.Edges {
		for _, s := range e.Sources {
			how := strings.Join(e.Kinds, " ")
			if s.Process != nil { // a page reports itself
				how += " by " + s.Process.Kind + " " + s.Process.Name
			}
			if s.Expression != nil {
				how += ": " + *s.Expression
			}
			flows[names[e.From]+" -> "+names[e.To]] = how
		}
	}
	to := shop.Office + " " + shop.Page + "#" + shop.Field
	for i, hop := range []struct{ from, how string }{
		{"service://shop/back-office GET /api/revenue#netRevenue", "IDENTITY"},
		{"service://shop/data-service GET /revenue/daily#net_revenue", "TRANSFORMATION by SERVICE back-office"},
		{shop.Namespace + " " + shop.Table + "#" + shop.Column, "IDENTITY by SERVICE data-service: net_revenue"},
		{"doris://doris.shop.example:9030 internal.report.order_revenue#net_amount", "AGGREGATION by DORIS reports_daily.daily_revenue: sum(r.net_amount)"},
		{"hive://metastore.shop.example:9083 dws.order_revenue#net_amount", "IDENTITY by SYNC reports_daily.load_order_revenue"},
		{"hive://metastore.shop.example:9083 dwd.order_items#gross_amount", "AGGREGATION by TRINO orders_daily.dws_order_revenue: sum(case when i.order_status = 'CANCELLED' then 0 " +
			"else i.gross_amount - i.discount_amount - coalesce(f.refund_amount, 0) end)"},
		{"hive://metastore.shop.example:9083 ods.order_items#unit_price", "TRANSFORMATION by SPARK orders_daily.dwd_order_items: i.quantity * i.unit_price * x.rate"},
		{"hive://metastore-us.shop.example:9083 stg.order_items_cdc#unit_price", "IDENTITY by HIVE orders_daily.ods_order_items"},
		{"kafka://kafka.shop.example:9092 cdc.order_items#unit_price", "IDENTITY by FLINK land_order_items"},
		{"postgres://orders-db.shop.example:5432 shop.public.order_items#unit_price", "IDENTITY by SYNC cdc_order_items"},
	} {
		if got := distances[hop.from]; got != -1-i {
			t.Errorf("%s has distance %d, want %d", hop.from, got, -1-i)
		}
		if got := flows[hop.from+" -> "+to]; got != hop.how {
			t.Errorf("%s -> %s\ngot  %s\nwant %s", hop.from, to, got, hop.how)
		}
		to = hop.from
	}
	if len(a.Lineage.Doubts) > 0 || len(a.Lineage.Nodes) != 56 || len(a.Lineage.Edges) != 55 {
		t.Errorf("%d nodes, %d edges, doubts %v", len(a.Lineage.Nodes), len(a.Lineage.Edges), a.Lineage.Doubts)
	}
}

// The answer has the flows between regions and through global tables that the demo describes.
func TestDemoOverRegions(t *testing.T) {
	base, _ := demoForTest(t, &demo.Demo{Out: io.Discard})
	const query = `{ lineage(of: {namespace: "` + shop.Office + `", name: "` + shop.Page + `", column: "` + shop.Field + `"},
		direction: UPSTREAM, granularity: COLUMN, depth: 10, dependencies: [IDENTITY, TRANSFORMATION, AGGREGATION, CONDITIONAL]) {
		complete gaps { region reason } nodes { node { region name } } edges { crossRegion viaGlobal } } }`
	type answer struct {
		Lineage struct {
			Complete bool
			Gaps     []struct{ Region, Reason string }
			Nodes    []struct{ Node struct{ Region, Name string } }
			Edges    []struct {
				CrossRegion bool
				ViaGlobal   string
			}
		}
	}
	ask := func() (a answer, regions, via map[string]int) {
		t.Helper()
		if code := ask(t, base, query, nil, &a); code != "" && code != "UNAVAILABLE" {
			t.Fatalf("the query failed: %s", code)
		}
		regions, via = map[string]int{}, map[string]int{}
		for _, n := range a.Lineage.Nodes {
			regions[n.Node.Region]++
		}
		for _, e := range a.Lineage.Edges {
			if e.CrossRegion {
				via["border"]++
			}
			via[e.ViaGlobal]++
		}
		return a, regions, via
	}
	// A region that runs is a gap too, until the gateway has a recent heartbeat of it.
	askUntil := func(gaps int) (a answer, regions, via map[string]int) {
		t.Helper()
		servertest.Eventually(t, "only stopped regions are gaps", func() bool {
			a, regions, via = ask()
			return len(a.Lineage.Gaps) <= gaps
		})
		return a, regions, via
	}
	whole, regions, via := askUntil(0)
	if !whole.Lineage.Complete || regions[shop.Apps] == 0 || regions[shop.Lake] == 0 || regions[shop.Reports] == 0 {
		t.Errorf("complete %v, nodes %v", whole.Lineage.Complete, regions)
	}
	if via["border"] == 0 || via["stg.order_items_cdc"] != 6 || via["dim.dim_fx_rate"] != 4 {
		t.Errorf("edges via %v", via)
	}
	switchTo := func(what string) {
		t.Helper()
		res, err := http.Post(base+"/demo/regions/"+shop.Apps+"/"+what, "", nil)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = res.Body.Close() }()
		if body, err := io.ReadAll(res.Body); err != nil || res.StatusCode != http.StatusOK {
			t.Fatalf("%s: %s %s, %v", what, res.Status, body, err)
		}
	}
	switchTo("stop")
	part, some, _ := askUntil(1)
	if part.Lineage.Complete || len(part.Lineage.Gaps) != 1 || part.Lineage.Gaps[0].Region != shop.Apps {
		t.Errorf("without %s: complete %v, gaps %v", shop.Apps, part.Lineage.Complete, part.Lineage.Gaps)
	}
	if some[shop.Lake] != regions[shop.Lake] || some[shop.Reports] == 0 || some[shop.Apps] >= regions[shop.Apps] {
		t.Errorf("without %s: nodes %v, before %v", shop.Apps, some, regions)
	}
	switchTo("start")
	if again, _, _ := askUntil(0); !again.Lineage.Complete || len(again.Lineage.Nodes) != len(whole.Lineage.Nodes) {
		t.Errorf("after the region has returned: complete %v, %d nodes", again.Lineage.Complete, len(again.Lineage.Nodes))
	}
}

func TestDemoApplications(t *testing.T) {
	base, _ := demoForTest(t, &demo.Demo{Out: io.Discard})
	t.Run("pages that show a column", func(t *testing.T) {
		_, got, log := servertest.Run(t, "lineage", "--server", base, "--down", "--depth", "20", "--only", "page", "mysql://crm-db.shop.example:3306", "crm.users#email")
		const want = `mysql://crm-db.shop.example:3306 crm.users#email
feeds
  https://office.shop.example /customers/{id}#Email  [identity, transformation by back-office, customers]
  https://www.shop.example /account#Email  [transformation by customers, storefront, web]
possibly also (table-level lineage only)
  https://www.shop.example /account#(other fields)
4 nodes, 2 edges
`
		if !strings.HasPrefix(got, want) {
			t.Errorf("got\n%s%s\nwant\n%s…", got, log, want)
		}
	})
	t.Run("recommendations are part of a cycle", func(t *testing.T) {
		code, got, log := servertest.Run(t, "lineage", "--server", base, "--up", "--depth", "20", "https://www.shop.example", "/")
		if code != 0 {
			t.Fatal(log)
		}
		for _, want := range []string{"\n  service://shop/storefront GET /api/home (endpoint)  [by web]\n", "redis://cache.shop.example:6379 recommendations (key_value)  [by recommendations]\n",
			"kafka://kafka.shop.example:9092 web.events (topic)  [by land_events]\n", "https://www.shop.example / (page)  [coarse by tracker]  (see above)\n"} {
			if !strings.Contains(got, want) {
				t.Errorf("the lineage of the home page has no %q:\n%s", want, got)
			}
		}
	})
	t.Run("traces of a user", func(t *testing.T) {
		const body = `{"service": "app", "request": "GET /x", "uses": [{"read": "kafka://mine:9092 clicks"}]}`
		res, err := http.Post(base+"/v1/traces", "application/x-ndjson", strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = res.Body.Close() }()
		if answer, err := io.ReadAll(res.Body); err != nil || string(answer) != `{"accepted":1,"rejected":0}` {
			t.Errorf("%s %s, %v", res.Status, answer, err)
		}
	})
}

func TestDemoKeepsData(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	var revisions []string
	began := time.Now()
	for range 2 { // the second start sends the same events again
		base, stop := demoForTest(t, &demo.Demo{Out: io.Discard, Data: dir, Now: func() time.Time { return began }})
		var a struct{ Regions []struct{ Revision string } }
		ask(t, base, "{ regions { revision } }", nil, &a)
		revisions = append(revisions, fmt.Sprint(a.Regions))
		if err := stop(); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := os.Stat(filepath.Join(dir, shop.Lake, "graph")); err != nil || revisions[0] != revisions[1] {
		t.Errorf("revisions %q, %v", revisions, err)
	}
}

func TestDemoAddressInUse(t *testing.T) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = ln.Close() }()
	code, _, log := servertest.Run(t, "demo", "--listen", ln.Addr().String())
	if want := fmt.Sprintf("headwater demo: %s is in use", ln.Addr()); code != 1 || !strings.HasPrefix(log, want) || !strings.Contains(log, "--listen") {
		t.Errorf("code %d: %s", code, log)
	}
}

func TestDemoWithoutOutput(t *testing.T) {
	r, w := io.Pipe()
	if err := r.Close(); err != nil {
		t.Fatal(err)
	}
	d := &demo.Demo{Listen: "127.0.0.1:0", Out: w, Log: t.Output(), Now: time.Now}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if err := d.Run(ctx); err == nil || ctx.Err() != nil {
		t.Errorf("Run returned %v; the context's error is %v", err, ctx.Err())
	}
}
