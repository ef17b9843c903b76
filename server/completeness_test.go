package server

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"headwater/backup"
	"headwater/gateway/feed"
	"headwater/internal/cluster/call"
	"headwater/region/bus"
	"headwater/region/cdc"
	"headwater/region/rpc"
	"headwater/region/term"
)

// respond returns the status and the body of a handler's response. A request with a body is a POST.
func respond(h http.Handler, path, body string) string {
	r := httptest.NewRequest(http.MethodGet, "http://127.0.0.1"+path, strings.NewReader(body))
	if body != "" {
		r.Method = http.MethodPost
	}
	loopback := &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}
	r = r.WithContext(context.WithValue(r.Context(), http.LocalAddrContextKey, loopback))
	r.RemoteAddr = loopback.String()
	r.Header.Set("Content-Type", "application/json")
	if path == "/mcp" {
		r.Header.Set("Accept", "application/json, text/event-stream")
	}
	w := deadlineRecorder{httptest.NewRecorder()}
	h.ServeHTTP(w, r)
	return fmt.Sprint(w.Code, " ", w.Body, w.Header().Get(GapHeader))
}

// A deadlineRecorder ignores the deadlines that streaming handlers set.
type deadlineRecorder struct{ *httptest.ResponseRecorder }

func (deadlineRecorder) SetWriteDeadline(time.Time) error { return nil }

func askRegion(r *Region, field string) string {
	field = strings.ReplaceAll(field, "$a", `{namespace: "db", name: "a"}`)
	return respond(r.router, "/graphql", fmt.Sprintf(`{"query": %q}`, "{"+field+"}"))
}

// folderWithFlow returns the settings of a region whose folder has a flow from the table a.
func folderWithFlow(t *testing.T) RegionConfig {
	c := regionConfigForTest(t)
	s, stop := startRegion(t, c)
	s.send(eventOf("j", "a", "b"))
	stop()
	return c
}

// oneHeartbeat is a stream that ends after a heartbeat.
type oneHeartbeat struct{ bus.Stream }

func (oneHeartbeat) Follow(_ context.Context, _ bus.Cursor, _ bus.Filter, emit func([]bus.Entry) error) error {
	return emit([]bus.Entry{{Heartbeat: true}})
}

func sendsHeartbeats(r *Region) (sent bool) {
	_ = checkedStream{oneHeartbeat{}, r}.Follow(r.serving, bus.Cursor{}, bus.Filter{}, func([]bus.Entry) error {
		sent = true
		return nil
	})
	return sent
}

func TestAnswersHaveGapUntilLogIsApplied(t *testing.T) {
	t.Parallel()
	c := folderWithFlow(t)
	c.ServeGateways = false
	r, err := OpenRegion(t.Context(), c, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	r.readiness.opened = time.Time{}

	// Until it runs, the region applies nothing.
	const table = `node(of: {namespace: "db", name: "late"}) { name }`
	for _, c := range [][2]string{
		{respond(r.router, "/api/v1/lineage", eventOf("k", "a", "late")), "201"},
		{askRegion(r, `lineage(of: $a) { complete certain }`), `"complete":false,"certain":false`},
		{askRegion(r, table), errCatchingUp.Error()},
		{respond(r.router, "/readyz?for=queries", ""), "503 starting"},
		{respond(r.router, "/readyz?for=events", ""), "200"},
	} {
		if !strings.Contains(c[0], c[1]) {
			t.Errorf("%s, want %s", c[0], c[1])
		}
	}
	if sendsHeartbeats(r) {
		t.Error("it sends heartbeats")
	}

	running(t, r.Run)
	withReceipt := fmt.Sprintf(`lineage(of: $a, atLeast: %q) { complete }`, r.Node.Receipt())
	if got := askRegion(r, withReceipt); !strings.Contains(got, `"complete":true`) {
		t.Errorf("with a receipt: %s", got)
	}
}

func TestEveryRouteNeedsTheLease(t *testing.T) {
	t.Parallel()
	var cut atomic.Bool
	peer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if cut.Load() {
			panic(http.ErrAbortHandler)
		}
		_ = json.NewEncoder(w).Encode(term.State{ID: "standby", Standby: true})
	}))
	defer peer.Close()
	c, address := folderWithFlow(t), peer.Listener.Addr().String()
	c.Durability, c.Failover = replicatedDurability, Words{address, address, address}
	f, err := term.Open(c.Data, c.Region)
	if err == nil {
		err = f.Update(func(s *term.State) {
			s.ID, s.Roster.Primary.ID, s.Roster.Group = "primary", "primary", "g"
			s.Roster.Standbys = []term.Peer{{ID: "standby", Address: address}}
		})
	}
	if err != nil {
		t.Fatal(err)
	}
	r, _ := runRegion(t, c)

	const reason = "has lost contact with its standbys"
	check := func(wantGap bool) {
		t.Helper()
		eventually(t, "the lease has changed", func() bool { return (r.gapReason() != "") == wantGap })
		for _, field := range []string{
			"lineage(of: $a)", "paths(from: $a, to: $a)", "impact(of: $a)", "sqlChain(of: $a)", "runs(of: $a)",
			"usage(of: $a)", "rootCause(of: $a)", "browse", "overview", "recentChanges", "incidents", "deadlines",
			"materializedViewUsage", "lineageCheck", "serviceMap", `report(name: "heat")`,
		} {
			if got := askRegion(r, field+"{ complete }"); !strings.Contains(got, fmt.Sprint(`"complete":`, !wantGap)) {
				t.Errorf("%s: %s, want a gap: %t", field, got, wantGap)
			}
		}
		const tool = `{"jsonrpc": "2.0", "id": 1, "method": "tools/call",
			"params": {"name": "find", "arguments": {"query": "a"}}}`
		for what, got := range map[string]string{
			"node":         askRegion(r, `node(of: $a) { name }`),
			"null":         askRegion(r, `node(of: {namespace: "db", name: "x"}) { name }`),
			"not found":    askRegion(r, `lineage(of: {name: "x"}) { complete }`),
			"search":       askRegion(r, `search(query: "x") { totalCount }`),
			"MCP":          respond(r.router, "/mcp", tool),
			"Atlas":        respond(r.router, "/api/atlas/v2/search/basic?query=x", ""),
			"export":       respond(r.router, feed.ExportPath, ""),
			"dead letters": respond(r.router, "/api/v1/dead/", ""),
			"readyz":       respond(r.router, "/readyz?for=queries", ""),
			"walks":        respond(r.router, rpc.Prefix+"x", "{}"),
			"calls":        respond(r.router, call.Prefix+"x", "{}"),
			"gateway feed": respond(r.router, cdc.Path, "x"),
		} {
			if strings.Contains(got, reason) != wantGap {
				t.Errorf("%s: %s, want a gap: %t", what, got, wantGap)
			}
		}
		archive := strings.TrimPrefix(respond(r.router, BackupPath, ""), "200 ")
		if h, _, err := backup.Verify(strings.NewReader(archive)); err != nil || h.Stale != wantGap {
			t.Errorf("backup: %+v, %v; want it stale: %t", h, err, wantGap)
		}
		if sendsHeartbeats(r) == wantGap {
			t.Errorf("it sends heartbeats: %t", wantGap)
		}
	}
	for _, lost := range []bool{false, true, false} { // each round finds the caches of the one before
		cut.Store(lost)
		check(lost)
	}

	peer.Close()
	eventually(t, "only gateways do without standbys that are stopped", func() bool {
		return r.gapReason() != "" && sendsHeartbeats(r)
	})
}
