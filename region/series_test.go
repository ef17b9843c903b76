package region

import (
	"fmt"
	"math/rand/v2"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/shared"
)

func foldingDates() Options {
	o := reconciling()
	o.FoldDates = true
	return o
}

func feesOf(day int) string { return fmt.Sprintf("fees_202602%02d", day) }

// restartWith starts the node again with other options, as a server does.
func (r *testNode) restartWith(o Options) *testNode {
	r.stop()
	r = start(r.t, r.fs, r.dir, o)
	if err := r.node.ApplyRules(r.t.Context()); err != nil {
		r.t.Fatal(err)
	}
	return r
}

// settledTable returns the node that a table's name resolves to.
func (r *testNode) settledTable(name string) (node view.Node) {
	r.t.Helper()
	r.settle()
	v, err := r.node.View(r.t.Context(), view.At{})
	if err != nil {
		r.t.Fatal(err)
	}
	defer func() { _ = v.Close() }()
	ids := []graph.ID{table(name).ID()}
	if _, err := v.Nodes(r.t.Context(), ids, view.WantPartitions|view.WantObserved, func(n view.Node) error {
		node = n
		return nil
	}); err != nil {
		r.t.Fatal(err)
	}
	return node
}

func TestSeriesInAnyOrder(t *testing.T) {
	for seed := range uint64(20) {
		drop := job("purge", 100, "", feesOf(2))
		drop.Content.Writes[0].Lifecycle = graph.LifecycleDrop
		deltas := []graph.Delta{schema("raw", 0, "a"), drop, sqlJob("clean", 101, "drop table "+feesOf(3))}
		for day := 2; day <= 6; day++ {
			deltas = append(deltas, sqlJob("export", 10*day, "create table "+feesOf(day)+" as select a from raw"),
				sqlJob("import", 10*day+1, "create table ads as select * from "+feesOf(day-1)))
		}
		random := rand.New(rand.NewPCG(seed, 0))
		r := start(t, vfs.NewMem(), "data", foldingDates())
		for _, i := range random.Perm(len(deltas)) {
			r.append(deltas[i])
			r.settle()
			if random.IntN(6) == 0 {
				r = r.restartWith(foldingDates())
			}
		}
		n := r.settledTable("fees_{date}")
		if n.Deleted != 0 || len(n.Partitions) != 3 || string(n.Observed["readPartitions"]) != `["2026-02-05"]` {
			t.Errorf("seed %d: got %+v", seed, n)
		}
		flows := columnFlows(t, r.node, "raw", "fees_{date}", "ads")
		if !strings.Contains(flows, "raw.a>fees_{date}.a") || !strings.Contains(flows, "fees_{date}.a>ads.a") {
			t.Errorf("seed %d: got the flows\n%s", seed, flows)
		}
		r.stop()
	}
}

func TestFurtherDatesOfASeriesChangeNothing(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", foldingDates())
	var revision uint64
	for day := 1; day <= 20; day++ {
		r.append(job("export", day, "raw", feesOf(day)))
		r.settle()
		if day == 3 {
			revision = r.node.mark().Revision
		}
	}
	n := r.settledTable(feesOf(1))
	if more := r.node.mark().Revision - revision; more != 0 || len(n.Aliases) != 2 || len(n.Partitions) != 20 {
		t.Errorf("got %d further revisions, and %+v", more, n)
	}
	_, err := r.node.Delete(t.Context(), table(feesOf(9)))
	if err == nil || !strings.Contains(err.Error(), "is a part") {
		t.Errorf("deleting one date: got %v", err)
	}
}

func TestSeriesOfStoredNamesFollowTheOptions(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", reconciling())
	for day := 1; day <= 4; day++ {
		r.append(job("export", day, "backup_20240101", feesOf(day)))
	}
	keeping := foldingDates()
	keeping.KeepDates = []NamePattern{{Namespace: "postgresql://db", Name: "FEES_*"}}
	for range 2 {
		r = r.restartWith(foldingDates())
		if n := r.settledTable(feesOf(4)); n.Name.Name != "fees_{date}" || len(n.Partitions) != 4 {
			t.Errorf("folded: got %+v", n)
		}
		if n := r.settledTable("backup_20240101"); n.Name.Name != "backup_20240101" {
			t.Errorf("a lone date: got %+v", n)
		}
		r = r.restartWith(keeping)
		if n := r.settledTable(feesOf(4)); n.Name.Name != feesOf(4) {
			t.Errorf("kept: got %+v", n)
		}
	}
}

func TestLearnedSeriesSurviveARestart(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", foldingDates())
	r.wait(r.append(job("import", 1, feesOf(1), "ads")))
	calls := &call.Server{Region: "eu"}
	r.node.Share(calls)
	server := httptest.NewServer(calls)
	defer server.Close()
	client := &call.Client{Region: "eu", HTTP: server.Client(), URLs: []string{server.URL}}
	_, err := shared.LearnSeries.Call(t.Context(), client, []graph.ID{table(feesOf(1)).ID(), table("t_{date}").ID()})
	if err != nil {
		t.Fatal(err)
	}
	if n := r.settledTable(feesOf(1)); n.Name.Name != "fees_{date}" {
		t.Errorf("got %+v", n)
	}
	r = r.restartWith(foldingDates())
	r.append(job("export", 2, "raw", "t_20260201"))
	if n := r.settledTable("t_{date}"); len(n.Partitions) != 1 {
		t.Errorf("got %+v", n)
	}
}

func TestEnvironmentsOfNodes(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", Options{Environments: []EnvironmentRule{
		{NamePattern{Name: "dbt_loans.*"}, ""}, {NamePattern{Name: "qa.*"}, "staging"},
	}})
	r.append(job("build", 1, "qa.t dbt_loans.t", "dbt_alice.t"))
	for name, want := range map[string]string{"qa.t": "staging", "dbt_loans.t": "", "dbt_alice.t": "dbt_alice"} {
		if got := r.settledTable(name).Environment; got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}
