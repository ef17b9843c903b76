package api

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/synthetic"
	"headwater/internal/testkit/graphtest"
)

// A discardingWriter discards a response but counts its bytes.
type discardingWriter struct {
	header http.Header
	size   int
}

func (d *discardingWriter) Header() http.Header         { return d.header }
func (d *discardingWriter) WriteHeader(int)             {}
func (d *discardingWriter) Write(b []byte) (int, error) { d.size += len(b); return len(b), nil }

func BenchmarkLineageOf10000Nodes(b *testing.B) {
	store := graphtest.NewModel("eu")
	graphtest.Feed(b, store, hubAndJobs(10_000)...)
	h, err := New(Options{Reader: store})
	if err != nil {
		b.Fatal(err)
	}
	body, err := json.Marshal(map[string]any{"query": `query($of: NodeRef!) { lineage(of: $of, limit: 20000, direction: DOWNSTREAM) {
		nodes { distance node { id namespace name ... on DataStore { kind platform } } } edges { from to sources { origin process { id } } } complete } }`,
		"variables": map[string]any{"of": ref(table(postgres, "hub"))}})
	if err != nil {
		b.Fatal(err)
	}
	ask := func() {
		r := httptest.NewRequest(http.MethodPost, "/", io.NopCloser(bytes.NewReader(body)))
		r.Header.Set("Content-Type", "application/json")
		w := &discardingWriter{header: http.Header{}}
		h.ServeHTTP(w, r)
		if w.size < 1_000_000 {
			b.Fatalf("%d bytes", w.size)
		}
	}
	ask() // the first query builds the rows of the model
	for b.Loop() {
		ask()
	}
}

const warehouseTasks = 3000

// warehouse returns a platform whose tables and flows have descriptions, owners, tags and expressions.
func warehouse() []graph.Delta {
	p := &synthetic.Platform{Tasks: warehouseTasks, Seed: 3, Region: "eu"}
	var deltas []graph.Delta
	for i := range p.Tasks {
		d := p.Delta(i, 0)
		d.Content.Facts.Owners = []string{"data-platform"}
		d.Content.SQL, d.Content.Dialect = "insert overwrite table … select …", "spark"
		out := &d.Content.Writes[0]
		out.Facts.Kind, out.Facts.Platform = "TABLE", "hive"
		out.Facts.Description = "Filled by " + d.Subject.Name + ", once a night."
		out.Facts.Owners = []string{"data-platform", "finance"}
		out.Facts.Tags = []graph.Tag{{Name: "tier", Value: "2"}, {Name: "pii", Column: out.Facts.Columns[0].Path}}
		for j := range out.Lineage.Columns {
			for k := range out.Lineage.Columns[j].Inputs {
				src := &out.Lineage.Columns[j].Inputs[k]
				src.Expression = "coalesce(" + src.Name.Column + ", 0)"
			}
		}
		deltas = append(deltas, d)
	}
	return deltas
}

// A preparedView returns what another view returned for the same query before, so that benchmarks measure only this
// package.
type preparedView struct {
	view.View     // nil
	answer        *walk.Answer
	nodes         map[graph.ID]view.Node
	contributions map[graph.ID][]plan.Version
}

// prepare returns the view for the root whose lineage comes closest to a number of nodes and edges.
func prepare(b *testing.B, store view.Store, granularity graph.Granularity, nodes, edges int) *preparedView {
	b.Helper()
	ctx := context.Background()
	v, err := store.View(ctx, view.At{})
	if err != nil {
		b.Fatal(err)
	}
	prepared := &preparedView{answer: &walk.Answer{}, nodes: map[graph.ID]view.Node{},
		contributions: map[graph.ID][]plan.Version{}}
	far := func(a *walk.Answer) int {
		x, y := len(a.Nodes)-nodes, len(a.Edges)-edges
		return x*x + y*y
	}
	p := &synthetic.Platform{Tasks: warehouseTasks, Seed: 3, Region: "eu"}
	for i := range p.Tasks {
		t := p.Table(i)
		root := graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: t.Namespace, Name: t.Name}
		if granularity == graph.Columns {
			root = root.Of(t.Columns[0])
		}
		a, err := walk.Lineage(ctx, v, walk.LineageQuery{Root: root.ID(), Direction: graph.Both, Granularity: granularity,
			Depth: 3})
		if err != nil {
			continue // a table without flows
		}
		if far(a) < far(prepared.answer) {
			prepared.answer = a
		}
	}
	var ids, subjects []graph.ID
	for _, n := range prepared.answer.Nodes {
		ids = append(ids, n.ID, n.ID.Base())
	}
	for _, e := range prepared.answer.Edges {
		for _, s := range e.Sources {
			subjects = append(subjects, s.Contribution.Subject)
		}
	}
	keep := func(n view.Node) error {
		prepared.nodes[n.ID] = n
		return nil
	}
	if _, err = v.Nodes(ctx, append(ids, subjects...), 0, keep); err != nil {
		b.Fatal(err)
	}
	if _, err = v.Contributions(ctx, subjects, func(s plan.Version) error {
		id := s.Record.Subject.ID()
		prepared.contributions[id] = append(prepared.contributions[id], s)
		return nil
	}); err != nil {
		b.Fatal(err)
	}
	return prepared
}

func (v *preparedView) Resolve(_ context.Context, id graph.ID) (graph.ID, error) { return id, nil }

func (v *preparedView) Nodes(_ context.Context, ids []graph.ID, _ view.Want,
	emit func(view.Node) error) ([]view.Gap, error) {
	for _, id := range ids {
		if n, ok := v.nodes[id]; ok {
			if err := emit(n); err != nil {
				return nil, err
			}
		}
	}
	return nil, nil
}

func (v *preparedView) Contributions(_ context.Context, ids []graph.ID,
	emit func(plan.Version) error) ([]view.Gap, error) {
	for _, id := range ids {
		for _, s := range v.contributions[id] {
			if err := emit(s); err != nil {
				return nil, err
			}
		}
	}
	return nil, nil
}

func (v *preparedView) Marks() map[string]graph.Mark { return v.answer.Marks }

func (v *preparedView) Close() error { return nil }

// A preparedReader always returns the same view.
type preparedReader struct{ view view.View }

func (r preparedReader) View(context.Context, view.At) (view.View, error) { return r.view, nil }

// BenchmarkAnswers requests prepared lineage over HTTP from eight clients with persistent connections.
func BenchmarkAnswers(b *testing.B) {
	queries := []struct {
		name        string
		granularity graph.Granularity
		view        *preparedView
	}{{name: "lineage_names", granularity: graph.Columns}, {name: "lineage_all", granularity: graph.Columns},
		{name: "lineage_ids", granularity: graph.DataStores}}
	store := graphtest.NewModel("eu")
	graphtest.Feed(b, store, warehouse()...)
	for i := range queries {
		queries[i].view = prepare(b, store, queries[i].granularity, 200, 300)
	}
	for _, q := range queries {
		b.Run(q.name, func(b *testing.B) {
			query, err := os.ReadFile(filepath.Join("../../../internal/dev/bench/queries", q.name+".graphql"))
			if err != nil {
				b.Fatal(err)
			}
			a := newAPI(Options{Reader: preparedReader{q.view}}.withDefaults(),
				func(context.Context, view.View, walk.LineageQuery) (*walk.Answer, error) { return q.view.answer, nil })
			srv := httptest.NewServer(a)
			defer srv.Close()
			body, err := json.Marshal(map[string]any{"query": string(query),
				"variables": map[string]any{"of": map[string]any{"id": q.view.answer.Root.String()}}})
			if err != nil {
				b.Fatal(err)
			}
			client := &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 8}}
			defer client.CloseIdleConnections()
			ask := func() int64 {
				resp, err := client.Post(srv.URL, "application/json", bytes.NewReader(body))
				if err != nil {
					b.Error(err)
					return 0
				}
				defer resp.Body.Close()
				n, err := io.Copy(io.Discard, resp.Body)
				if err != nil || resp.StatusCode != http.StatusOK || n < 8_000 {
					b.Errorf("status %d, %d bytes, %v", resp.StatusCode, n, err)
				}
				return n
			}
			size := ask()
			b.ReportAllocs()
			b.SetParallelism(max(1, 8/runtime.GOMAXPROCS(0)))
			b.ResetTimer()
			b.RunParallel(func(pb *testing.PB) {
				for pb.Next() {
					ask()
				}
			})
			b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "answers/s")
			b.ReportMetric(float64(len(q.view.answer.Nodes)), "nodes")
			b.ReportMetric(float64(len(q.view.answer.Edges)), "edges")
			b.ReportMetric(float64(size), "B/answer")
		})
	}
}
