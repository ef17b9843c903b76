package api

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/internal/testkit/graphtest"
)

// A subscriber is the response to a subscription.
type subscriber struct {
	t    *testing.T
	resp *http.Response
	body *bufio.Reader
}

const changesOf = `subscription($of: NodeRef!) { changes(of: $of) { revision } }`

// subscribe sends a subscription, by GET if method is that.
func subscribe(t *testing.T, server *httptest.Server, method, query string, of graph.Name) *subscriber {
	t.Helper()
	variables, err := json.Marshal(map[string]any{"of": ref(of)})
	if err != nil {
		t.Fatal(err)
	}
	text, err := json.Marshal(map[string]any{"query": query, "variables": json.RawMessage(variables)})
	if err != nil {
		t.Fatal(err)
	}
	address, body := server.URL, io.Reader(strings.NewReader(string(text)))
	if method == http.MethodGet {
		address, body = address+"?"+url.Values{"query": {query}, "variables": {string(variables)}}.Encode(), nil
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(cancel)
	r, err := http.NewRequestWithContext(ctx, method, address, body)
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("Accept", "text/event-stream")
	if method == http.MethodPost {
		r.Header.Set("Content-Type", "application/json")
	}
	resp, err := server.Client().Do(r)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = resp.Body.Close() })
	return &subscriber{t, resp, bufio.NewReader(resp.Body)}
}

// next returns the next event as "event: data", or an empty string at the end of the stream.
func (s *subscriber) next() string {
	s.t.Helper()
	event := ""
	for {
		line, err := s.body.ReadString('\n')
		switch line = strings.TrimSpace(line); {
		case err == io.EOF:
			return event
		case err != nil:
			s.t.Fatal(err)
		case strings.HasPrefix(line, "event: "):
			event = line[len("event: "):]
		case strings.HasPrefix(line, "data: "):
			event += ": " + line[len("data: "):]
		case line == "" && event != "":
			return event
		}
	}
}

// serveEvents serves the API over a network, where subscriptions check for changes often.
func serveEvents(t *testing.T, o Options) (*testServer, *httptest.Server) {
	s := serve(t, o, samplePlatform()...)
	s.h.(*api).checkInterval = time.Millisecond
	server := httptest.NewServer(s.h)
	t.Cleanup(server.Close)
	return s, server
}

func TestChanges(t *testing.T) {
	for _, method := range []string{http.MethodPost, http.MethodGet} {
		t.Run(method, func(t *testing.T) {
			s, server := serveEvents(t, Options{})
			stream := subscribe(t, server, method, changesOf, sales)
			if got := stream.resp.Header.Get("Content-Type"); got != "text/event-stream" {
				t.Errorf("Content-Type %s", got)
			}
			revision := func() string { return s.ask(lineageOf, "of", ref(sales)).at("lineage", "revision").(string) }
			want := func(revision string) {
				t.Helper()
				wantText(t, stream.next(), `next: {"data":{"changes":{"revision":"`+revision+`"}}}`)
			}
			want(revision())
			report := func(time int64, w graph.Dataset) {
				graphtest.Feed(t, s.store, graph.Delta{Subject: job("another"), Origin: "declared", State: graph.Declared, Time: time,
					Content: graph.Content{Reads: []graph.Dataset{{Name: table(postgres, "source")}}, Writes: []graph.Dataset{w}}})
			}
			report(day2, graph.Dataset{Name: table(postgres, "unrelated")}) // no event
			report(day2+hour, graph.Dataset{Name: sales})                   // a new flow
			want(revision())
			report(day2+2*hour, graph.Dataset{Name: sales, Facts: graph.Facts{Description: "All sales."}})
			want(revision())
		})
	}
}

func TestSubscriptionErrors(t *testing.T) {
	s, server := serveEvents(t, Options{})
	stream := subscribe(t, server, http.MethodPost, changesOf, table("x", "y"))
	if event := stream.next(); !strings.Contains(event, `"code":"NOT_FOUND"`) {
		t.Errorf("an unknown node: %s", event)
	}
	wantText(t, stream.next(), "complete")
	if event := subscribe(t, server, http.MethodGet, `mutation($of: NodeRef!) { deleteNode(of: $of) { position } }`, sales).next(); !strings.Contains(event, "only allow queries") {
		t.Errorf("a mutation by GET: %s", event)
	}
	if r := s.post(changesOf, "of", ref(sales)); r.Status != http.StatusNotAcceptable {
		t.Errorf("without Accept: status %d, %s", r.Status, r.body)
	}
}

func TestSubscriptionsAreLimited(t *testing.T) {
	s, server := serveEvents(t, Options{})
	for range maxWatchesOfClient {
		s.h.(*api).watches.add("127.0.0.1 nobody")
	}
	if event := subscribe(t, server, http.MethodPost, changesOf, sales).next(); !strings.Contains(event, `"code":"OVERLOADED"`) {
		t.Errorf("got %s", event)
	}
	s.h.(*api).watches.remove("127.0.0.1 nobody")
	if event := subscribe(t, server, http.MethodPost, changesOf, sales).next(); !strings.Contains(event, `"revision"`) {
		t.Errorf("got %s", event)
	}
}

// TestSubscriptionEndsWithServer checks that a stream ends without the event complete, after which clients would not connect
// again.
func TestSubscriptionEndsWithServer(t *testing.T) {
	serving, stop := context.WithCancel(t.Context())
	_, server := serveEvents(t, Options{Serving: serving})
	stream := subscribe(t, server, http.MethodPost, changesOf, sales)
	if event := stream.next(); !strings.HasPrefix(event, "next") {
		t.Fatalf("got %s", event)
	}
	stop()
	wantText(t, stream.next(), "")
}
