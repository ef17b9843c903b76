package crashtest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"headwater/demo"
	"headwater/graph"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/nebulatest"
	"headwater/server"
)

// A logWatcher is a log handler that sends to logged when a certain message is logged.
type logWatcher struct {
	slog.Handler
	message string
	logged  chan struct{}
}

func (w logWatcher) Enabled(context.Context, slog.Level) bool { return true }

func (w logWatcher) Handle(_ context.Context, r slog.Record) error {
	if r.Message == w.message {
		select {
		case w.logged <- struct{}{}:
		default: // the previous signal has not been received yet
		}
	}
	return nil
}

// While NebulaGraph is down, events are acknowledged and stay in the log, and queries are answered as far as possible.
// Afterwards all events are applied, once.
func TestIngestWithoutNebulaGraph(t *testing.T) {
	nebula := startNebula(t)
	retrying := make(chan struct{}, 1)
	c := server.DefaultRegionConfig()
	c.Listen, c.Data, c.MinFree, c.Cache, c.Answers = "127.0.0.1:0", t.TempDir(), -1, 8<<20, 0
	c.Store, c.Init = "nebula://"+nebula.Addr()+"/outage", true
	s, err := server.OpenRegion(t.Context(), c, slog.New(logWatcher{slog.DiscardHandler, "applying the log failed; trying again every second", retrying}))
	if err != nil {
		t.Fatal(err)
	}
	url, stop, err := started(s.Run)
	if err != nil {
		t.Fatal(err)
	}
	var acked []jobRun
	send := func(query string) {
		t.Helper()
		var bodies []string
		for range 40 {
			a, body := runEvent(len(acked))
			acked, bodies = append(acked, a), append(bodies, body)
		}
		res, err := http.Post(url+"/api/v1/lineage/batch"+query, "application/json", bytes.NewBufferString("["+strings.Join(bodies, ",")+"]"))
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = res.Body.Close() }()
		if body, err := io.ReadAll(res.Body); err != nil || res.StatusCode != http.StatusOK {
			t.Fatalf("send events up to number %d: %s %s, %v", len(acked), res.Status, body, err)
		}
	}
	// lineage returns the tables that depend on the hub. Every event adds one.
	lineage := func() (code string, nodes int) {
		t.Helper()
		var a struct {
			Lineage struct {
				Complete bool
				Nodes    []struct{ Distance int }
			}
		}
		code = ask(t, url, `{ lineage(of: {namespace: "db", name: "hub"}, direction: DOWNSTREAM, depth: 1) { complete nodes { distance } } }`, nil, &a)
		if code == "" && !a.Lineage.Complete {
			t.Error("an answer is incomplete but has no error")
		}
		return code, len(a.Lineage.Nodes)
	}
	send("?wait=applied")
	if code, nodes := lineage(); code != "" || nodes != 41 {
		t.Errorf("before: %q, %d nodes", code, nodes)
	}
	ready := func(purpose string, want int) {
		t.Helper()
		if status, text := get(t, url+"/readyz?for="+purpose); status != want {
			t.Errorf("/readyz?for=%s: %d %s, want %d", purpose, status, text, want)
		}
	}
	for round := range longtest.Size(2, 1) {
		ready("queries", http.StatusOK)
		nebula.Stop()
		ready("queries", http.StatusServiceUnavailable) // although no event has failed yet
		send("")
		<-retrying // from now on the status has the error
		ready("queries", http.StatusServiceUnavailable)
		ready("events", http.StatusOK)
		if status, text := get(t, url+"/readyz"); status != http.StatusServiceUnavailable || !strings.Contains(text, nebula.Addr()) {
			t.Errorf("round %d: /readyz: %d %s", round, status, text)
		}
		if status, _ := get(t, url+"/healthz"); status != http.StatusOK {
			t.Errorf("round %d: /healthz: %d", round, status)
		}
		if code, nodes := lineage(); code != "UNAVAILABLE" && (code != "" || nodes == 0) {
			t.Errorf("round %d: %q, %d nodes", round, code, nodes)
		}
		send("") // events are still accepted
		if err := nebula.Resume(); err != nil {
			t.Fatal(err)
		}
		send("?wait=applied")
		select {
		case <-retrying:
		default:
		}
		if status, text := get(t, url+"/readyz"); status != http.StatusOK {
			t.Errorf("round %d: /readyz after the outage: %d %s", round, status, text)
		}
		// runEvent writes to 97 tables in turn.
		if code, nodes := lineage(); code != "" || nodes != min(len(acked), 97)+1 {
			t.Errorf("round %d: after the outage: %q, %d nodes after %d events", round, code, nodes, len(acked))
		}
	}
	if n := metric(t, url, "headwater_dead_letters_total"); n > 0 {
		t.Errorf("%d dead letters", n)
	}
	for _, name := range []string{"headwater_nebula_statements_total", "headwater_nebula_rows_read_total", "headwater_flows_in_memory"} {
		if metric(t, url, name) == 0 {
			t.Errorf("%s is 0", name)
		}
	}
	// A server that is stopped in the meantime returns an error, and the next one continues.
	nebula.Stop()
	send("")
	<-retrying
	if err := stop(); !errors.Is(err, graph.ErrUnavailable) {
		t.Errorf("stop while NebulaGraph is down: %v, want ErrUnavailable", err)
	}
	if err := nebula.Resume(); err != nil {
		t.Fatal(err)
	}
	checkKilled(t, c.Data, c.Store, acked)
}

// While a write hangs, the server reports its status and answers from complete batches.
func TestQueriesDuringHangingWrite(t *testing.T) {
	nebula := startNebula(t)
	url := serveForTest(t, func(c *server.RegionConfig) { c.Store, c.Init, c.Answers = "nebula://"+nebula.Addr()+"/hangs", true, 0 })
	_, first := runEvent(0)
	post(t, url, "["+first+"]")
	hangs := make(chan struct{})
	var once sync.Once
	nebula.SetFaults(func(_ uint64, text string) (f nebulatest.Fault) {
		if strings.Contains(text, "INSERT") {
			once.Do(func() {
				f.Kind = nebulatest.DividedWrite
				close(hangs)
			})
		}
		return f
	})
	_, second := runEvent(1)
	res, err := http.Post(url+"/api/v1/lineage/batch", "application/json", strings.NewReader("["+second+"]"))
	if err != nil {
		t.Fatal(err)
	}
	if err := res.Body.Close(); err != nil || res.StatusCode != http.StatusOK {
		t.Fatal(res.Status, err)
	}
	<-hangs
	tables := func() int {
		t.Helper()
		var a struct {
			Lineage struct{ Nodes []struct{ Distance int } }
		}
		if code := ask(t, url, `{ lineage(of: {namespace: "db", name: "hub"}, direction: DOWNSTREAM, depth: 1) { nodes { distance } } }`, nil, &a); code != "" {
			t.Errorf("the query failed: %s", code)
		}
		return len(a.Lineage.Nodes)
	}
	if n := tables(); n != 2 {
		t.Errorf("%d tables while a batch is half written, want 2", n)
	}
	if status, text := get(t, url+"/readyz"); status != http.StatusOK {
		t.Errorf("ready: %d %s", status, text)
	}
	if metric(t, url, "headwater_applied_position") != 1 {
		t.Error("the hanging batch counts as applied")
	}
	nebula.Release()
	post(t, url, "[]")
	if n := tables(); n != 3 {
		t.Errorf("%d tables after the write has finished, want 3", n)
	}
}

// A region whose NebulaGraph is down is a gap in the answer, which still has the nodes of the other region.
func TestRegionWithoutNebulaGraphIsGap(t *testing.T) {
	nebula := startNebula(t)
	regions := map[string]string{}
	for name, store := range map[string]string{"eu": "nebula://" + nebula.Addr() + "/gap", "us": ""} {
		base := serveForTest(t, func(c *server.RegionConfig) {
			c.ServeGateways, c.Region, c.Store, c.Init = true, name, store, server.Bool(store != "")
		})
		regions[name] = strings.TrimPrefix(base, "http://")
	}
	for i, e := range []struct{ region, reads, writes string }{{"us", "shop-us", "lake-us"}, {"eu", "lake-us", "mart-eu"}} {
		post(t, "http://"+regions[e.region], fmt.Sprintf(`[{"eventType":"COMPLETE","eventTime":"2026-03-01T00:00:00Z","run":{"runId":"00000000-0000-4000-8000-%012d"},"job":{"namespace":"jobs-%s","name":"copy"},
"inputs":[{"namespace":%q,"name":"orders"}],"outputs":[{"namespace":%q,"name":"orders"}]}]`, i, e.region, e.reads, e.writes))
	}
	cluster, err := demo.OpenGateways(t.Context(), demo.GatewayOptions{Dir: t.TempDir(), Regions: regions,
		Owners: map[string]string{"shop-us": "us", "lake-us": "us", "mart-eu": "eu"}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := cluster.Close(); err != nil {
			t.Error(err)
		}
	})
	lineage := func() (namespaces, gaps []string, complete bool) {
		t.Helper()
		var a struct {
			Lineage struct {
				Complete bool
				Gaps     []struct{ Region string }
				Nodes    []struct{ Node struct{ Namespace string } }
			}
		}
		if code := ask(t, cluster.Gateways[0].URL(), `{ lineage(of: {namespace: "shop-us", name: "orders"}, direction: DOWNSTREAM, depth: 5) { complete gaps { region } nodes { node { namespace } } } }`, nil, &a); code != "" {
			t.Errorf("the query failed: %s", code)
		}
		for _, n := range a.Lineage.Nodes {
			namespaces = append(namespaces, n.Node.Namespace)
		}
		for _, g := range a.Lineage.Gaps {
			gaps = append(gaps, g.Region)
		}
		return namespaces, gaps, a.Lineage.Complete
	}
	// On a busy machine an answer may time out, but later ones must not.
	last := ""
	defer func() {
		if t.Failed() {
			t.Log("last answer:", last)
		}
	}()
	becomes := func(when string, wantGaps []string, want ...string) {
		t.Helper()
		eventually(t, when, func() bool {
			namespaces, gaps, complete := lineage()
			last = fmt.Sprint(namespaces, " with gaps ", gaps, ", complete ", complete)
			return complete == (len(gaps) == 0) && slices.Equal(gaps, wantGaps) && slices.Equal(namespaces, want)
		})
	}
	whole := []string{"shop-us", "lake-us", "mart-eu"}
	becomes("the answer is complete before the outage", nil, whole...)
	nebula.Stop()
	becomes("during the outage eu is a gap, and us is in the answer", []string{"eu"}, "shop-us", "lake-us")
	if err := nebula.Resume(); err != nil {
		t.Fatal(err)
	}
	becomes("the answer is complete after the outage", nil, whole...)
}
