package feed

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/plan"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/region/bus"
	"headwater/region/cdc"
)

// A testRegion is a region without a log, which its feed reads as gateways do.
type testRegion struct {
	store *pebble.Store
	head  bus.Head
	graph *Graph
	feed  *Feed
	url   string // of the feed's Handler
}

func (r *testRegion) Background() view.Reader           { return r.store }
func (r *testRegion) Head() (bus.Head, <-chan struct{}) { return r.head, nil }

func newTestRegion(t *testing.T) *testRegion { return openTestRegion(t, false) }

func openTestRegion(t *testing.T, onDisk bool) *testRegion {
	store, err := pebble.Open(t.TempDir(), pebble.Options{Region: "eu", OnDisk: onDisk})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := store.Close(); err != nil {
			t.Error(err)
		}
	})
	r := &testRegion{store: store, head: bus.Head{Cursor: bus.Cursor{Epoch: "test"}}}
	r.graph = &Graph{Reader: store, Regions: map[string]Region{"eu": remote(t, cdc.Handler(cdc.Region{Store: store, Node: r}))}}
	r.feed = &Feed{Graph: func() (*Graph, error) { return r.graph, nil }}
	server := httptest.NewServer(NewHandler(t.Context(), r.feed))
	t.Cleanup(server.Close)
	r.url = server.URL
	return r
}

func remote(t *testing.T, h http.Handler) Region {
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	return Region{Source: &cdc.Client{URLs: []string{server.URL}, HTTP: server.Client()}}
}

// addJob adds a job that copies a column. Without edits, its entry is one of an earlier release.
func (r *testRegion) addJob(t *testing.T, job string, edits bool) {
	table := func(name string) graph.Name {
		return graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "db", Name: name}
	}
	d := graph.Delta{Subject: graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "jobs", Name: job}, Origin: "task", Time: 1}
	d.Content.Writes = []graph.Dataset{{Name: table(job + "_out"), Lineage: &graph.Lineage{
		Columns: []graph.ColumnLineage{{Column: "B", Inputs: []graph.Source{{Name: table("in").Of("a"), Kinds: graph.Identity}}}},
	}}}
	r.apply(t, &d, edits)
}

func (r *testRegion) apply(t *testing.T, d *graph.Delta, edits bool) {
	p, err := plan.LoadAndPlan(t.Context(), r.store, plan.NewState(), d)
	if err != nil {
		t.Fatal(err)
	}
	b := plan.Batch{Region: "eu", Mark: r.head.Mark}
	b.Add(p)
	b.Mark.Position++
	entry, stored := bus.NewEntry(r.head.Cursor, b.Mark, 1, b.Changes)
	if edits {
		stored.Edits = plan.EncodeEdits(b.Changes)
	}
	b.Stream = append(b.Stream, stored)
	if err := r.store.Apply(t.Context(), b); err != nil {
		t.Fatal(err)
	}
	r.head = bus.Head{Cursor: entry.Cursor(), Mark: b.Mark}
}

// scan returns the last event of a scan, and how many of each kind there were.
func (r *testRegion) scan(t *testing.T, what Selection) (last Event, counts map[string]int) {
	counts = map[string]int{}
	if err := r.feed.Scan(t.Context(), what, func(events []Event) error {
		for _, last = range events {
			switch last.Type {
			case NodeSet:
				counts[fmt.Sprint("nodes with ", len(last.Node.Columns), " columns")]++
			case FlowSet:
				counts[last.Flow.Layer]++
			case Gap:
				counts[last.Region+": "+last.Reason[strings.LastIndex(last.Reason, " ")+1:]]++
			}
		}
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	return last, counts
}

func (r *testRegion) get(t *testing.T, path string) *http.Response {
	res, err := http.Get(r.url + path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = res.Body.Close() })
	return res
}

func (r *testRegion) expectError(t *testing.T, path string, status int, text string) {
	t.Helper()
	res := r.get(t, path)
	body, _ := io.ReadAll(io.LimitReader(res.Body, 100))
	if res.StatusCode != status || !strings.Contains(string(body), text) {
		t.Errorf("%s: %s %s; want %d, %q", path, res.Status, body, status, text)
	}
}

func TestScan(t *testing.T) {
	r := newTestRegion(t)
	r.addJob(t, "load", true)
	t.Run("selects_layers_and_columns", func(t *testing.T) {
		_, all := r.scan(t, Everything)
		if want := map[string]int{"nodes with 0 columns": 1, "nodes with 1 columns": 2, "table": 1, "column": 1, "use": 2}; !maps.Equal(all, want) {
			t.Errorf("everything: got %v, want %v", all, want)
		}
		_, tables := r.scan(t, Selection{Layers: []graph.Layer{graph.TableLayer}})
		if want := map[string]int{"nodes with 0 columns": 3, "table": 1}; !maps.Equal(tables, want) {
			t.Errorf("tables: got %v, want %v", tables, want)
		}
	})
	t.Run("old_release_and_cut_response_are_gaps", func(t *testing.T) {
		r.graph.Regions["old"] = remote(t, http.NotFoundHandler())
		r.graph.Regions["cut"] = remote(t, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
		end, counts := r.scan(t, Selection{})
		if want := map[string]int{"nodes with 0 columns": 3, "old: it": 1, "cut: EOF": 1}; !maps.Equal(counts, want) || end.Type != End || end.Cursor != "" {
			t.Errorf("got %v and %+v, want %v and no cursor", counts, end, want)
		}
		r.expectError(t, ChangesPath, http.StatusServiceUnavailable, "starts in all regions")
	})
}

// A data store has the columns of its schema and those of its flows. Without a schema it also has its constants.
func TestSnapshotCountsColumns(t *testing.T) {
	r := newTestRegion(t)
	table := func(name string) graph.Name {
		return graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "db", Name: name}
	}
	lineage := &graph.Lineage{Columns: []graph.ColumnLineage{
		{Column: "constant"}, {Column: "copy", Inputs: []graph.Source{{Name: table("in").Of("a"), Kinds: graph.Identity}}},
	}}
	d := graph.Delta{Subject: graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "jobs", Name: "load"}, Origin: "task", Time: 1}
	d.Content.Writes = []graph.Dataset{
		{Name: table("bare"), Lineage: lineage},
		{Name: table("known"), Lineage: lineage, Facts: graph.Facts{Columns: []graph.Field{{Path: "constant"}, {Path: "other"}}}},
	}
	r.apply(t, &d, true)
	s, err := r.feed.Snapshot(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]snapshot.Columns{"in": {All: 1, Read: 1}, "bare": {All: 2, WithSource: 1}, "known": {All: 3, WithSource: 1}} {
		if got := s.Columns(s.Find(table(name).ID())); got != want {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
		}
	}
}

func TestChanges(t *testing.T) {
	t.Run("have_names_and_end_with_an_id", func(t *testing.T) {
		r := newTestRegion(t)
		end, _ := r.scan(t, Everything)
		r.addJob(t, "load", true)
		res := r.get(t, ChangesPath+"?cursor="+end.Cursor)
		now, _ := r.scan(t, Everything)
		var got string
		for lines := bufio.NewScanner(res.Body); lines.Scan() && lines.Text() != "id: "+now.Cursor; {
			var e Event
			if json.Unmarshal([]byte(strings.TrimPrefix(lines.Text(), "data: ")), &e) == nil && e.Flow != nil && e.Flow.Layer == ColumnLayer {
				got += fmt.Sprintln(e.Flow.From.Name, e.Flow.From.Column, e.Flow.To.Name, e.Flow.To.Column, e.Flow.By.Name, e.Flow.ID)
			}
		}
		if want := "{eu db in} a {eu db load_out} b {eu jobs load} Zbv5bedkdeMBustei4aT\n"; got != want || res.Header.Get("Content-Type") != "text/event-stream" {
			t.Errorf("got %q as %s, want %q", got, res.Header.Get("Content-Type"), want)
		}
	})
	t.Run("expire_when_trimmed", func(t *testing.T) {
		r := newTestRegion(t)
		end, _ := r.scan(t, Everything)
		r.addJob(t, "a", true)
		r.addJob(t, "b", true)
		if err := r.store.TrimStream(t.Context(), 1); err != nil {
			t.Fatal(err)
		}
		r.expectError(t, ChangesPath+"?cursor="+end.Cursor, http.StatusGone, "no longer has the changes")
	})
	t.Run("expire_without_edits", func(t *testing.T) {
		r := newTestRegion(t)
		end, _ := r.scan(t, Everything)
		r.addJob(t, "a", false)
		r.expectError(t, ChangesPath+"?cursor="+end.Cursor, http.StatusGone, "no longer has the changes")
	})
	t.Run("refuse_bad_parameters", func(t *testing.T) {
		r := newTestRegion(t)
		r.expectError(t, ChangesPath+"?cursor=", http.StatusBadRequest, "the cursor did not come")
		r.expectError(t, ChangesPath+"?cursor=a;b", http.StatusBadRequest, "parameter")
		r.expectError(t, ChangesPath+"?since=x", http.StatusBadRequest, "the only one is cursor")
	})
}

func TestLargeRecordIsTruncated(t *testing.T) {
	node := &Node{ID: ID{1 << 6}, Name: Name{Name: "wide"}, Columns: make([]Column, 100_000)}
	b, err := encodeRecord(Event{Type: NodeSet, Node: node})
	if want := `{"type":"node","truncated":true,"node":{"id":"QAAAAAAAAAAAAAAAAAAAAA","name":"wide"}}`; err != nil || string(b) != want {
		t.Errorf("got %.200s, %v; want %s", b, err, want)
	}
}
