package shop_test

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/demo/shop"
	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/ingest"
	"headwater/ingest/openlineage"
	"headwater/internal/testkit/graphtest"
)

// namespaces has the namespaces of the shop's systems by the short names that the tests use.
var namespaces = map[string]string{
	"orders-db": "postgres://orders-db.shop.example:5432",
	"crm-db":    "mysql://crm-db.shop.example:3306",
	"kafka":     "kafka://kafka.shop.example:9092",
	"hive":      "hive://metastore.shop.example:9083",
	"doris":     "doris://doris.shop.example:9030",
	"redis":     "redis://cache.shop.example:6379",
	"lake":      "s3://shop-lake",
	"partners":  "s3://shop-partners",
	"exports":   "s3://shop-exports",
	"models":    "s3://shop-models",
	"erp":       "oracle://erp.shop.example:1521",
	"bi":        "superset://bi.shop.example",
	"www":       "https://www.shop.example",
}

const netRevenue = "doris internal.report.daily_revenue#net_revenue"

// A shopGraph is the graph after all events of the shop.
type shopGraph struct {
	*testing.T
	now   time.Time
	store *graphtest.Model
}

// loadShop applies all events of the shop to a new store.
func loadShop(t *testing.T) *shopGraph {
	g := &shopGraph{T: t, now: time.Date(2026, 3, 14, 12, 0, 0, 0, time.UTC), store: graphtest.NewModel("local")}
	bodies, err := shop.Events(g.now)
	if err != nil {
		t.Fatal(err)
	}
	f := graphtest.Feeder{Region: "local"}
	// A model recomputes all its rows after each batch, so batches of several events are faster.
	for batch := range slices.Chunk(bodies, 20) {
		var deltas []graph.Delta
		for _, body := range batch {
			d := openlineage.Decode(ingest.Message{Body: body, Region: "local", Received: g.now})
			if len(d.Rejected) > 0 || d.Clamped > 0 {
				t.Fatalf("%d timestamps clamped, rejected %v: %s", d.Clamped, d.Rejected, body)
			}
			deltas = append(deltas, d.Deltas...)
		}
		if err := f.Feed(context.Background(), []view.Store{g.store}, deltas...); err != nil {
			t.Fatal(err)
		}
	}
	return g
}

// id returns the ID of a data store or column, written "SYSTEM NAME" or "SYSTEM NAME#COLUMN".
func id(text string) graph.ID {
	system, name, _ := strings.Cut(text, " ")
	name, column, _ := strings.Cut(name, "#")
	return graph.Name{Kind: graph.DataStoreKind, Region: "local", Namespace: namespaces[system], Name: name, Column: column}.ID()
}

// process returns the ID of a process.
func process(namespace, name string) graph.ID {
	return graph.Name{Kind: graph.ProcessKind, Region: "local", Namespace: namespace, Name: name}.ID()
}

// label returns a name in the form that id parses.
func label(n graph.Name) string {
	text := n.Name
	if n.Column != "" {
		text += "#" + n.Column
	}
	for system, namespace := range namespaces {
		if n.Namespace == namespace {
			return system + " " + text
		}
	}
	return n.Namespace + " " + text
}

// view calls f with the graph as it was some days ago. 0 means now.
func (t *shopGraph) view(daysAgo int, f func(v view.View)) {
	t.Helper()
	at := view.At{}
	if daysAgo > 0 {
		at.AsOf = t.now.AddDate(0, 0, -daysAgo)
	}
	v, err := t.store.View(context.Background(), at)
	if err != nil {
		t.Fatal(err)
	}
	f(v)
	if err := v.Close(); err != nil {
		t.Fatal(err)
	}
}

// An answer is the upstream lineage of a node. Nodes have the names that label returns.
type answer struct {
	// distances has the distance of each node from the root.
	distances map[string]int
	// edges maps "FROM -> TO" to the edge's kinds and processes: "KINDS by PROCESS", or "coarse KINDS by PROCESS" if
	// only the data stores are known, not the columns.
	edges map[string]string
	kinds graph.Kinds // of all edges
}

// upstream returns the upstream lineage of a node as it was some days ago.
func (t *shopGraph) upstream(daysAgo int, root graph.ID, g graph.Granularity, depth int, k graph.Kinds) *answer {
	t.Helper()
	a := &answer{distances: map[string]int{}, edges: map[string]string{}}
	t.view(daysAgo, func(v view.View) {
		found, err := walk.Lineage(context.Background(), v, walk.LineageQuery{Root: root, Direction: graph.Upstream, Granularity: g, Depth: depth, Kinds: k})
		if err != nil {
			t.Fatal(err)
		}
		var ids []graph.ID
		for _, n := range found.Nodes {
			ids = append(ids, n.ID)
		}
		for _, e := range found.Edges {
			for _, s := range e.Sources {
				ids = append(ids, s.Contribution.Subject)
			}
		}
		names := map[graph.ID]string{}
		if _, err := v.Nodes(context.Background(), ids, view.WantColumns, func(n view.Node) error {
			names[n.ID] = label(n.Name)
			if n.ID.Kind() == graph.ProcessKind {
				names[n.ID] = n.Name.Name
			}
			return nil
		}); err != nil {
			t.Fatal(err)
		}
		for _, n := range found.Nodes {
			a.distances[names[n.ID]] = n.Upstream
		}
		for _, e := range found.Edges {
			var processes []string
			for _, s := range e.Sources {
				processes = append(processes, names[s.Contribution.Subject])
			}
			description := strings.TrimPrefix(e.Kinds.String()+" by "+strings.Join(processes, ","), " ")
			if e.Coarse {
				description = "coarse " + description
			}
			a.edges[names[e.From]+" -> "+names[e.To]] = description
			a.kinds |= e.Kinds
		}
	})
	return a
}

// node returns the node that id resolves to.
func (t *shopGraph) node(id graph.ID) view.Node {
	t.Helper()
	var found view.Node
	t.view(0, func(v view.View) {
		_, err := v.Nodes(context.Background(), []graph.ID{id}, view.WantColumns|view.WantPartitions|view.WantObserved, func(n view.Node) error {
			found = n
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	})
	return found
}

func TestShopLineage(t *testing.T) {
	g := loadShop(t)
	for name, test := range map[string]func(*shopGraph){
		"net revenue comes from the order database": (*shopGraph).netRevenue,
		"net revenue has all kinds of dependency":   (*shopGraph).kinds,
		"refunds were added recently":               (*shopGraph).refunds,
		"a location is an alias of its table":       (*shopGraph).alias,
		"a renamed table is found by its old name":  (*shopGraph).renamed,
		"a dropped table has no lineage":            (*shopGraph).dropped,
		"lineage without columns":                   (*shopGraph).coarse,
		"a failed run keeps the previous lineage":   (*shopGraph).failed,
		"kinds, tags, owners and descriptions":      (*shopGraph).facts,
		"two paths with the same ends":              (*shopGraph).diamond,
		"SQL, parents and readers of processes":     (*shopGraph).processes,
	} {
		t.Run(name, func(t *testing.T) { test(&shopGraph{t, g.now, g.store}) })
	}
}

func (t *shopGraph) netRevenue() {
	a := t.upstream(0, id(netRevenue), graph.Columns, 10, graph.DirectKinds|graph.Conditional)
	path := []struct{ from, edge string }{
		{"doris internal.report.order_revenue#net_amount", "AGGREGATION by reports_daily.daily_revenue"},
		{"hive dws.order_revenue#net_amount", "IDENTITY by reports_daily.load_order_revenue"},
		{"hive dwd.order_items#gross_amount", "AGGREGATION by orders_daily.dws_order_revenue"},
		{"hive ods.order_items#unit_price", "TRANSFORMATION by orders_daily.dwd_order_items"},
		{"hive stg.order_items_cdc#unit_price", "IDENTITY by orders_daily.ods_order_items"},
		{"kafka cdc.order_items#unit_price", "IDENTITY by land_order_items"},
		{"orders-db shop.public.order_items#unit_price", "IDENTITY by cdc_order_items"},
	}
	to := netRevenue
	for i, hop := range path {
		if got := a.distances[hop.from]; got != i+1 {
			t.Errorf("%s is %d hops away, want %d", hop.from, got, i+1)
		}
		if got := a.edges[hop.from+" -> "+to]; got != hop.edge {
			t.Errorf("%s -> %s: got %q, want %q", hop.from, to, got, hop.edge)
		}
		to = hop.from
	}
	origins := map[string]bool{}
	for name := range a.distances {
		if strings.HasPrefix(name, "orders-db ") || strings.HasPrefix(name, "partners ") {
			origins[name] = true
		}
	}
	if got, want := fmt.Sprint(slices.Sorted(maps.Keys(origins))), "[orders-db shop.public.order_items#discount orders-db shop.public.order_items#quantity "+
		"orders-db shop.public.order_items#unit_price orders-db shop.public.orders#status orders-db shop.public.refunds#amount partners fx/rates.csv#rate]"; got != want {
		t.Errorf("net revenue originates from %s\nwant %s", got, want)
	}
	if len(a.distances) != 30 || len(a.edges) != 31 {
		t.Errorf("%d nodes and %d edges, want 30 and 31", len(a.distances), len(a.edges))
	}
}

func (t *shopGraph) kinds() {
	a := t.upstream(0, id(netRevenue), graph.Columns, 10, 0)
	if want := graph.DirectKinds | graph.Join | graph.Filter | graph.GroupBy | graph.Window | graph.Conditional; a.kinds != want {
		t.Errorf("got kinds %s, want %s", a.kinds, want)
	}
	if len(a.distances) < 100 || a.distances["crm-db crm.users#country"] != 5 {
		t.Errorf("%d nodes, want at least 100; the country of users is %d hops away, want 5", len(a.distances), a.distances["crm-db crm.users#country"])
	}
}

func (t *shopGraph) refunds() {
	const refund = "hive dwd.refunds#refund_amount"
	now, before := t.upstream(0, id(netRevenue), graph.Columns, 10, graph.DirectKinds), t.upstream(2, id(netRevenue), graph.Columns, 10, graph.DirectKinds)
	if now.distances[refund] != 3 || before.distances[refund] != 0 {
		t.Errorf("%s is %d hops away now, want 3, and was %d hops away two days ago, want 0 (none)", refund, now.distances[refund], before.distances[refund])
	}
	if before.distances["orders-db shop.public.order_items#unit_price"] != 7 {
		t.Error("the unit price was not 7 hops away two days ago")
	}
}

func (t *shopGraph) alias() {
	n := t.node(id("lake warehouse/dwd/order_items"))
	if label(n.Name) != "hive dwd.order_items" || len(n.Aliases) != 1 || n.Facts.Kind != "TABLE" {
		t.Errorf("the location resolves to %s %s with aliases %v", n.Facts.Kind, n.Name, n.Aliases)
	}
	if len(n.Partitions) != 3 || n.Partitions[0].Name != "dt=2026-03-12" {
		t.Errorf("partitions %v", n.Partitions)
	}
}

func (t *shopGraph) renamed() {
	n := t.node(id("hive ads.user_ltv"))
	if label(n.Name) != "hive ads.user_lifetime_value" || n.Deleted != 0 {
		t.Errorf("the old name resolves to %s, deleted at %d", n.Name, n.Deleted)
	}
	a := t.upstream(0, id("exports board/figures.xlsx"), graph.DataStores, 1, 0)
	if got := a.edges["hive ads.user_lifetime_value -> exports board/figures.xlsx"]; got != "coarse by board_pack" {
		t.Errorf("the reader of the old name has the lineage %v", a.edges)
	}
}

func (t *shopGraph) dropped() {
	const dropped = "hive tmp.coupon_backfill"
	if n := t.node(id(dropped)); n.Deleted == 0 {
		t.Errorf("%s is not deleted", n.Name)
	}
	now, before := t.upstream(0, id("hive ods.coupons"), graph.DataStores, 3, 0), t.upstream(3, id("hive ods.coupons"), graph.DataStores, 3, 0)
	if _, ok := now.distances[dropped]; ok {
		t.Errorf("%s is still in the lineage: %v", dropped, now.edges)
	}
	if before.distances[dropped] != 1 {
		t.Errorf("%s was not in the lineage three days ago: %v", dropped, before.edges)
	}
}

func (t *shopGraph) coarse() {
	a := t.upstream(0, id("redis recommendations"), graph.Columns, 1, 0)
	if len(a.edges) != 3 || a.edges["models recommender/current -> redis recommendations"] != "coarse by recommendations_daily.score" {
		t.Errorf("recommendations come from %v", a.edges)
	}
	a = t.upstream(0, id("hive ads.user_lifetime_value#lifetime_amount"), graph.Columns, 4, graph.DirectKinds)
	if a.edges["hive dwd.archived_orders#gross_amount -> hive ads.user_lifetime_value#lifetime_amount"] == "" || a.distances["erp ERP.SALES.ORDERS_ARCHIVE"] != 2 {
		t.Errorf("lifetime_amount has no lineage from the archive: %v", a.edges)
	}
}

func (t *shopGraph) failed() {
	t.view(0, func(v view.View) {
		_, err := v.Contributions(context.Background(), []graph.ID{process("shop-airflow", "stock_daily.ads_stock_forecast")}, func(s plan.Version) error {
			if run := s.Record.LastRun(); run.State() != graph.Failed || s.Content == nil || s.Provisional {
				t.Errorf("the last run has state %s, want FAILED, and the content of the run before", run.State())
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	})
	a := t.upstream(0, id("hive ads.stock_forecast"), graph.DataStores, 1, 0)
	if a.distances["hive dws.stock_turnover"] != 1 {
		t.Errorf("the forecast comes from %v", a.distances)
	}
}

func (t *shopGraph) facts() {
	n := t.node(id("crm-db crm.users#email"))
	if len(n.Facts.Tags) != 1 || n.Facts.Tags[0].Name != "pii" || !slices.Equal(n.Facts.Owners, []string{"team:customers"}) {
		t.Errorf("facts of users.email: %+v", n.Facts)
	}
	n = t.node(id("doris internal.report.daily_revenue"))
	if n.Facts.Description == "" || len(n.Facts.Columns) != 7 || n.Facts.Columns[4].Description == "" || n.Observed["dataQualityAssertions"] == nil {
		t.Errorf("facts of daily_revenue: %+v, observed %v", n.Facts, n.Observed)
	}
	for name, kind := range map[string]string{"bi revenue": "DASHBOARD", "www /": "PAGE", "kafka web.events": "TOPIC", "redis recommendations": "KEY_VALUE", "models recommender/current": "MODEL"} {
		if n := t.node(id(name)); n.Facts.Kind != kind {
			t.Errorf("%s has kind %q, want %q", name, n.Facts.Kind, kind)
		}
	}
}

func (t *shopGraph) diamond() {
	a := t.upstream(0, id("doris internal.report.finance_summary"), graph.DataStores, 6, 0)
	for _, flow := range []string{"daily_revenue -> doris internal.report.finance_summary", "category_revenue -> doris internal.report.finance_summary"} {
		if a.edges["doris internal.report."+flow] == "" {
			t.Errorf("no edge %s", flow)
		}
	}
	if a.edges["hive dwd.order_items -> hive dws.order_revenue"] == "" || a.edges["hive dwd.order_items -> hive dws.product_sales"] == "" {
		t.Errorf("the two paths do not begin at order_items: %v", a.edges)
	}
}

func (t *shopGraph) processes() {
	t.view(0, func(v view.View) {
		revenue := process("shop-airflow", "orders_daily.dws_order_revenue")
		if _, err := v.Contributions(context.Background(), []graph.ID{revenue}, func(s plan.Version) error {
			if c := s.Content; c.Parent.Name != "orders_daily" || c.Dialect != "trino" || !strings.Contains(c.SQL, "refunded") {
				t.Errorf("parent %s, dialect %q, SQL %s", c.Parent, c.Dialect, c.SQL)
			}
			return nil
		}); err != nil {
			t.Fatal(err)
		}
		user := id("hive dim.dim_user")
		readers, _, err := view.Uses(context.Background(), v, []graph.ID{user}, graph.Downstream)
		if err != nil || len(readers[user]) < 6 {
			t.Errorf("%d processes read users, want at least 6; error %v", len(readers[user]), err)
		}
	})
	a := t.upstream(0, process("shop-bi", "revenue"), graph.Processes, 1, graph.Control)
	if a.edges["reports_daily.check_daily_revenue -> revenue"] == "" {
		t.Errorf("the check of daily_revenue does not control the dashboard: %v", a.edges)
	}
}
