package trace

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"
	"go.opentelemetry.io/collector/pdata/ptrace"

	"headwater/graph"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/tracelink"
	"headwater/internal/testkit/graphtest"
)

// A testRegion is a receiver as a gateway reaches it.
type testRegion struct {
	*Receiver
	sink *testSink
	// status is its answer to all calls, unless it is 0.
	status int
}

func (r *testRegion) RoundTrip(request *http.Request) (*http.Response, error) {
	w, calls := httptest.NewRecorder(), &call.Server{Region: r.options.Region}
	r.Share(calls, func(context.Context) error { return nil })
	if r.status != 0 {
		http.Error(w, http.StatusText(r.status), r.status)
	} else {
		calls.ServeHTTP(w, request)
	}
	return w.Result(), nil
}

type testCluster struct {
	t        *testing.T
	regions  map[string]*testRegion
	exchange tracelink.Exchange
	apart    map[string]bool
	now      time.Time
	traces   uint64
}

func newTestCluster(t *testing.T) *testCluster {
	c := &testCluster{t: t, regions: map[string]*testRegion{}, apart: map[string]bool{}}
	c.now = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	for _, name := range []string{"ap", "eu", "us"} {
		c.regions[name] = &testRegion{sink: &testSink{t: t, store: graphtest.NewModel(name)}}
	}
	c.restart()
	return c
}

func (c *testCluster) restart() {
	for name, r := range c.regions {
		log := slog.New(slog.DiscardHandler)
		r.Receiver = NewReceiver(Options{Region: name, Sink: r.sink, Reader: r.sink.store, Log: log})
		if err := r.restore(c.t.Context()); err != nil {
			c.t.Fatal(err)
		}
		close(r.restored)
	}
}

// send sends the spans of a trace to the regions that it has in place of applications.
func (c *testCluster) send(text string) {
	c.traces++
	for name, r := range c.regions {
		part := parseTrace(c.t, c.traces, text)
		part.ResourceSpans().RemoveIf(func(s ptrace.ResourceSpans) bool {
			region, _ := s.Resource().Attributes().Get("service.namespace")
			defer region.SetStr("s")
			return region.Str() != name
		})
		r.Add(part, c.now)
		r.evaluate(r.pending.due(c.now, true), c.now, true)
	}
}

// report returns what the regions report.
func (c *testCluster) report() (text string) {
	c.now = c.now.Add(time.Second)
	for _, name := range slices.Sorted(maps.Keys(c.regions)) {
		r := c.regions[name]
		r.sink.described.Reset()
		if err := r.report(c.t.Context(), c.now); err != nil {
			c.t.Fatal(err)
		}
		for line := range strings.Lines(r.sink.described.String()) {
			text += name + ": " + strings.ReplaceAll(line, "service://s/", "")
		}
	}
	return text
}

// link returns what the regions report because of one round.
func (c *testCluster) link() (text string) {
	c.report()
	clients := map[string]*call.Client{}
	for name, r := range c.regions {
		clients[name] = &call.Client{Region: name, HTTP: &http.Client{Transport: r}, URLs: []string{"http://127.0.0.1"}}
	}
	rules := tracelink.Rules{Resolve: func(n graph.Name) graph.Name { return n }, Apart: c.apart}
	if err := c.exchange.Round(c.t.Context(), clients, rules); err != nil {
		text = fmt.Sprintln(err)
	}
	return text + c.report()
}

// TestLinks runs testdata/links. Its commands call the methods of testCluster, or change its fields.
func TestLinks(t *testing.T) {
	datadriven.Walk(t, "testdata/links", func(t *testing.T, path string) {
		c := newTestCluster(t)
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			switch d.Cmd {
			case "trace":
				c.send(d.Input)
			case "report":
				return c.report()
			case "link":
				changes := c.link()
				if again := c.link(); strings.Contains(again, "(trace)") {
					t.Errorf("%s: a second round has changed\n%s", d.Pos, again)
				}
				return changes
			case "restart":
				c.restart()
			case "reset":
				c = newTestCluster(t)
			case "status":
				d.ScanArgs(t, d.CmdArgs[0].Key, &c.regions[d.CmdArgs[0].Key].status)
			case "remove":
				delete(c.regions, d.CmdArgs[0].Key)
			case "apart":
				c.apart[d.Input] = true
			case "wait":
				var days int
				d.ScanArgs(t, "days", &days)
				c.now = c.now.AddDate(0, 0, days)
			default:
				t.Fatalf("unknown command %s", d.Cmd)
			}
			return ""
		})
	})
}

func TestRareEndsMeetBusyOnes(t *testing.T) {
	const request = "eu/%s server http.route=/a\n eu/%[1]s client url.full=http://proxy/b\n  %s/b server http.route=/b"
	c := newTestCluster(t)
	c.send(fmt.Sprintf(request, "rare", "us"))
	c.send(fmt.Sprintf(request, "busy", "ap"))
	for range 500 {
		c.now = c.now.Add(time.Second)
		c.send(fmt.Sprintf(request, "busy", "us"))
	}
	got := c.link()
	for _, want := range []string{"rare /a ← region://us/b", "busy /a ← region://us/b", "busy /a ← region://ap/b"} {
		if !strings.Contains(got, want) {
			t.Errorf("%s is missing in\n%s", want, got)
		}
	}
}

func TestSpansInMemoryAreBounded(t *testing.T) {
	var f flows
	var e end
	var o operationFlows
	for i := range uint64(3 * maxRecentSpans) {
		f.observe(&o, &e, tracelink.SpanHash(mix(i)), time.Unix(int64(i/1000), 0))
	}
	if n := len(f.recent.newer) + len(f.recent.older); n != 2*maxRecentSpans || len(e.Samples) != 2*samplesPerWindow {
		t.Errorf("%d spans and %d samples are kept", n, len(e.Samples))
	}
}
