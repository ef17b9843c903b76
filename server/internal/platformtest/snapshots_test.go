package platformtest

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"headwater/gateway/feed"
	"headwater/gateway/reports"
	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/internal/service/inventory"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/servertest"
)

func linesOf(s *snapshot.Snapshot) (lines []string) {
	for n := range snapshot.Node(s.Len()) {
		lines = append(lines, fmt.Sprint(s.Name(n), s.Kind(n), s.Deleted(n), s.Owners(n), s.Aliases(n), s.Columns(n), s.Updated(n), s.Sources(n), s.Writes(n),
			s.After(n), s.Irregular(n), s.NameRanks()[n]))
	}
	for table, members := range s.GlobalTables() {
		lines = append(lines, fmt.Sprint(table, members))
	}
	return lines
}

// withoutCalls returns a feed that treats the regions as those of an older release, so it reads all nodes through the
// federation.
func withoutCalls(f *feed.Feed) *feed.Feed {
	return &feed.Feed{Graph: func() (*feed.Graph, error) {
		g, err := f.Graph()
		if err == nil {
			g.Ask = nil
		}
		return g, err
	}}
}

// diffInventory compares what the regions list with the nodes of a snapshot.
func diffInventory(t *testing.T, f *feed.Feed, s *snapshot.Snapshot) (diff string) {
	half := func(nodes []inventory.Node) ([]inventory.Node, error) {
		return slices.DeleteFunc(nodes, func(n inventory.Node) bool { return n.ID[1]%2 == 0 }), nil
	}
	for i, q := range []inventory.Query{
		{Kind: graph.DataStoreKind, Flat: true}, {Kind: graph.ProcessKind, Flat: true}, {Kind: graph.DataStoreKind},
		{Kind: graph.DataStoreKind, Flat: true, Limit: 3},
		{Kind: graph.DataStoreKind, Folder: []string{newPlatform("db").namespace, "ferry", "app"}},
	} {
		var visible inventory.Filter
		if i == 4 {
			visible = half
		}
		want, _ := inventory.Of(s, q, visible)
		got, err := inventory.ForGateway(f.Graph).List(t.Context(), q, visible, time.Now().Add(time.Minute))
		if err != nil || fmt.Sprint(got) != fmt.Sprint(want) {
			diff += fmt.Sprintf("%+v: %v\ngot  %v\nwant %v\n", q, err, got, want)
		}
	}
	return diff
}

// checkResumed waits until an edited snapshot and the inventory agree with new snapshots, and returns the edited one.
func checkResumed(t *testing.T, f *feed.Feed, resumed func(context.Context) (*snapshot.Snapshot, error)) (got *snapshot.Snapshot) {
	t.Helper()
	until(t, func() string {
		var err error
		got, err = resumed(t.Context())
		want, err2 := f.Snapshot(t.Context())
		if err != nil || err2 != nil || got.Cursor == "" {
			return fmt.Sprint("no whole snapshot: ", err, err2)
		}
		federated, err := withoutCalls(f).Snapshot(t.Context())
		if err != nil {
			return err.Error()
		}
		return cmp.Diff(linesOf(want), linesOf(got)) + cmp.Diff(linesOf(federated), linesOf(got)) + diffInventory(t, f, want)
	})
	return got
}

// The target of an alias is reported last, and joins a node that a rename has given another name.
func TestResumedSnapshotHasLateTargetOfAlias(t *testing.T) {
	t.Parallel()
	g, p := newGateway(t), newPlatform("db")
	eu, us := g.addRegion("eu"), g.addRegion("us")
	f := &feed.Feed{Graph: g.gateway.Gateway.FeedGraph}
	resumed := reports.Resuming(f, "", slog.New(slog.DiscardHandler))
	eu.send(batch(p.sqlTask("fill", "insert into app.t5 (id) select id from app.t1"), p.query(p.start, "ann", "alter table app.t0 rename to t5")))
	servertest.Ask(t, g.url, fmt.Sprintf(`mutation { setAlias(from: {region: "eu", namespace: %[1]q, name: "ferry.app.t0"},
		to: {region: "us", namespace: %[1]q, name: "ferry.app.t4"}) { changed } }`, p.namespace), nil, nil)
	eu.settle()
	if err := g.gateway.Gateway.WaitForRegions(t.Context()); err != nil {
		t.Fatal(err)
	}
	before := checkResumed(t, f, resumed)
	us.send(batch(p.sqlTask("read", "insert into app.t6 (mail) select mail from app.t4")))
	us.settle()
	if after := checkResumed(t, f, resumed); after.Len() != before.Len()+2 {
		t.Errorf("want one more task and one more table than %q, got %q", linesOf(before), linesOf(after))
	}
}

// After random events and changes of the naming, a snapshot that reuses nodes is the one that reads all.
func TestResumedSnapshotIsWhole(t *testing.T) {
	t.Parallel()
	for seed := range uint64(longtest.Sizes(3, 1, 1)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { testResumedSnapshot(t, seed) })
	}
}

// randomRun returns an event that may use the global table, and report an alias or column lineage.
func randomRun(r *rand.Rand, p platform, step int) object {
	table := func() object {
		if r.IntN(8) == 0 {
			return object{"namespace": "global", "name": "all"}
		}
		return object{"namespace": p.namespace, "name": fmt.Sprint("ferry.app.t", r.IntN(12))}
	}
	output, other := table(), table()
	switch r.IntN(4) {
	case 0:
		other["type"] = "TABLE"
		output["facets"] = object{"symlinks": object{"identifiers": []object{other}}}
	case 1:
		other["field"] = "mail"
		output["facets"] = object{"columnLineage": object{"fields": object{"id": object{"inputFields": []object{other}}}}}
	}
	return object{
		"eventType": "COMPLETE", "eventTime": p.start.Add(time.Duration(step) * time.Minute), "producer": "test",
		"run":    object{"runId": fmt.Sprintf("00000000-0000-4000-8000-%012d", step)},
		"job":    object{"namespace": "runs", "name": fmt.Sprint("run", r.IntN(4))},
		"inputs": []object{table(), table()}, "outputs": []object{output},
	}
}

func testResumedSnapshot(t *testing.T, seed uint64) {
	r, g, p := rand.New(rand.NewPCG(seed, 44)), newGateway(t), newPlatform("db")
	regions := []*site{g.addRegion("eu"), g.addRegion("us")}
	f, file, logger := &feed.Feed{Graph: g.gateway.Gateway.FeedGraph}, filepath.Join(t.TempDir(), "snapshot"), slog.New(slog.DiscardHandler)
	resumed := reports.Resuming(f, file, logger)
	table := func() string { return fmt.Sprint("app.t", r.IntN(8)) }
	name := func() string {
		return fmt.Sprintf(`{region: %q, namespace: %q, name: "ferry.%s"}`, regionNames[r.IntN(2)], p.namespace, table())
	}
	for step := range longtest.Size(150, 50) {
		at, now, job := regions[r.IntN(2)], p.start.Add(time.Duration(step)*time.Minute), fmt.Sprint("job", r.IntN(6))
		columns := []string{"id", "mail", "fare"}[r.IntN(2) : 2+r.IntN(2)]
		change := func(call string, arguments ...any) { // it may be refused
			servertest.Ask(t, g.url, "mutation { "+fmt.Sprintf(call, arguments...)+" { changed } }", nil, nil)
		}
		switch r.IntN(18) {
		case 12, 13, 14, 15, 16, 17:
			at.send(batch(randomRun(r, p, step)))
		case 0, 1:
			at.send(batch(p.described(table(), "catalog", "text", fmt.Sprint("team", r.IntN(3)), columns)))
		case 2, 3:
			at.send(batch(p.sqlTask(job, fmt.Sprintf("create table %s as select * from %s", table(), table()))))
		case 4, 5:
			at.send(batch(p.sqlTask(job, fmt.Sprintf("insert into %s (%[2]s) select %[2]s from %s", table(), columns[0], table()))))
		case 6:
			at.send(batch(p.query(now, "ann", "drop table "+table())))
		case 7:
			at.send(batch(p.query(now, "ann", fmt.Sprintf("alter table %s rename to t%d", table(), r.IntN(8)))))
		case 8:
			change(`setAlias(from: %s, to: %s)`, name(), name())
		case 9:
			change(`removeAlias(from: %s)`, name())
		case 10:
			change([]string{`setNamespaceRule(namespace: %q, region: "eu")`, `removeNamespaceRule(namespace: %q)`}[r.IntN(2)], p.namespace)
		default:
			change(`declareGlobalTable(name: "all", kind: PARTITIONED, members: [%s, %s])`, name(), name())
		}
		if _, err := os.Stat(file); err == nil && r.IntN(10) == 0 {
			resumed = reports.Resuming(f, file, logger)
		}
		checkResumed(t, f, resumed)
	}
}

// Five systems in two regions report the same jobs, which are then joined across the regions.
func TestResumedSnapshotHasJoinedJobs(t *testing.T) {
	t.Parallel()
	g, p := newGateway(t), newPlatform("db")
	regions := []*site{g.addRegion("eu"), g.addRegion("us")}
	mutate(t, g.url, `setNamespaceRule(namespace: %q, region: "eu")`, p.namespace)
	f := &feed.Feed{Graph: g.gateway.Gateway.FeedGraph}
	resumed := f.Snapshots(feed.WholeGraph, nil, "")
	for night := range 3 {
		for i, source := range allSources {
			regions[i%2].send(p.report(source, night))
			g.settle()
			checkResumed(t, f, resumed)
		}
	}
}

func TestGatewayNeedsSnapshotOnlyForReports(t *testing.T) {
	t.Parallel()
	g, p := newGateway(t), newPlatform("db")
	eu, us := g.addRegion("eu"), g.addRegion("us")
	mutate(t, g.url, `setNamespaceRule(namespace: %q, region: "eu")`, p.namespace)
	eu.send(batch(p.sqlTask("a", "insert into app.t1 select id from app.t2"),
		p.sqlTask("b", "insert into app.t3 (id) values (1)")))
	for _, job := range []string{"c", "d"} {
		us.send(batch(p.sqlTask(job, "insert into app."+job+" select id from app.t3")))
	}
	awaitAnswer(t, g.url, "count:5", `{ browse { nodes { count } } }`)
	awaitAnswer(t, g.url, "complete:true", `{ incidents { complete } }`)
	awaitAnswer(t, g.url, "name:ferry.app.t3", `{ search(query: "ferry.app.t", first: 1) { nodes { name } } }`)
	if got := servertest.Metric(t, g.url, "headwater_snapshots_total"); got != 0 {
		t.Errorf("the gateway has built %d snapshots", got)
	}
	us.stop()
	awaitAnswer(t, g.url, "region:us", `{ browse { gaps { region } } }`)
}

// Reports remember the SQL of jobs and the unread columns of tables. After changes they equal those of a new gateway.
func TestReportsFollowChanges(t *testing.T) {
	t.Parallel()
	r, g, p := rand.New(rand.NewPCG(3, 4)), newGateway(t), newPlatform("db")
	eu, columns := g.addRegion("eu"), []string{"id", "mail", "fare"}
	eu.send(batch(p.sqlTask("fill", "create table app.base as select id, mail, fare from app.raw")))
	rows := func() string {
		var answer any
		servertest.Ask(t, g.url, `{ layers: report(name: "layers") { rows { kind name } }
			unused: report(name: "unused") { rows { kind name reason } } }`, nil, &answer)
		return fmt.Sprint(answer)
	}
	seen := ""
	for range 4 {
		rows()
		for job := range 3 {
			sql := fmt.Sprintf("create table app.t%d as select %s from app.base", job, columns[r.IntN(3)])
			eu.send(batch(p.sqlTask(fmt.Sprint("job", job), sql)))
		}
		g.settle()
		got := rows()
		g.stop()
		g.start()
		until(t, func() string { return cmp.Diff(rows(), got) })
		seen += got
	}
	if !strings.Contains(seen, "redundant") || !strings.Contains(seen, "columns-without-known-reader") {
		t.Errorf("the reports have not used what they remember: %s", seen)
	}
}
