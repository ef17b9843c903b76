package main

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"headwater/internal/synthetic"
)

// A question is asked of both servers, each in its own way.
type question struct {
	name string
	// marquez returns a path with its query, and headwater a query with its variables.
	marquez   func(synthetic.Table) string
	headwater func(synthetic.Table) (string, any)
}

var questions = []question{
	{"lineage of a table, two hops", func(t synthetic.Table) string {
		return "/api/v1/lineage?depth=2&nodeId=" + url.QueryEscape("dataset:"+t.Namespace+":"+t.Name)
	}, func(t synthetic.Table) (string, any) {
		return `query ($of: NodeRef!) { lineage(of: $of, depth: 2) { edges { from to }
			nodes { node { id namespace name description ... on DataStore { columns { nodes { path type } } } } } } }`, tableVariables(t.Namespace, t.Name)
	}},
	{"lineage of a column, three hops", func(t synthetic.Table) string {
		return "/api/v1/column-lineage?depth=3&withDownstream=true&nodeId=" + url.QueryEscape("datasetField:"+t.Namespace+":"+t.Name+":"+t.Columns[0])
	}, func(t synthetic.Table) (string, any) {
		return namesQuery, map[string]any{"of": map[string]string{"namespace": t.Namespace, "name": t.Name, "column": t.Columns[0]}}
	}},
	{"search for a name", func(t synthetic.Table) string {
		return "/api/v1/search?limit=20&q=" + url.QueryEscape(t.Name)
	}, func(t synthetic.Table) (string, any) { return searchQuery, map[string]any{"text": t.Name} }},
}

// A showing is what one server has done with the events and the questions.
type showing struct {
	perSecond, mebibytes float64
	// took and nodes are by question.
	took  [][]time.Duration
	nodes []int
}

// marquez sends the same events to a running Marquez and to `headwater serve`, and asks both about the same tables.
func (r *suite) marquez(ctx context.Context) error {
	if r.Marquez == "" {
		return errors.New("-marquez must be the URL of a Marquez with an empty database")
	}
	dir := r.path("beside-marquez")
	defer func() { _ = os.RemoveAll(dir) }()
	theirs, err := r.showMarquez(ctx)
	if err != nil {
		return fmt.Errorf("%s: %w", r.Marquez, err)
	}

	// Marquez answers when an event is in its tables, so headwater has to apply it too.
	var ours showing
	ours.mebibytes, _, err = r.serving(ctx, []string{"--data", dir, "--answers", "0", "--log-level", "warn"}, func(c *client) error {
		return r.show(ctx, &ours, c, "/api/v1/lineage?wait=applied", func(q question, t synthetic.Table) (int, error) {
			var answer struct{ Lineage, Search struct{ Nodes []struct{} } }
			query, variables := q.headwater(t)
			err := c.ask(ctx, query, variables, &answer)
			return len(answer.Lineage.Nodes) + len(answer.Search.Nodes), err
		})
	})
	if err != nil {
		return err
	}

	r.report("%d events, each in a request: headwater %.0f/s, Marquez %.1f/s: %.1f times", r.Tasks, ours.perSecond, theirs.perSecond, ours.perSecond/theirs.perSecond)
	for i, q := range questions {
		a, b := ours.took[i], theirs.took[i]
		r.report("%s: headwater p50 %.1f ms, p95 %.1f ms, %d nodes; Marquez p50 %.1f ms, p95 %.1f ms, %d nodes: %.1f times at p50", q.name,
			ms(percentile(a, 0.5)), ms(percentile(a, 0.95)), ours.nodes[i], ms(percentile(b, 0.5)), ms(percentile(b, 0.95)), theirs.nodes[i],
			ms(percentile(b, 0.5))/ms(percentile(a, 0.5)))
	}
	if theirs.mebibytes > 0 {
		r.report("memory: headwater at most %.0f MiB, Marquez in the end %.0f MiB: %.1f times", ours.mebibytes, theirs.mebibytes, theirs.mebibytes/ours.mebibytes)
	}
	return nil
}

func (r *suite) showMarquez(ctx context.Context) (s showing, err error) {
	c := newClient(strings.TrimSuffix(r.Marquez, "/"))
	defer c.close()
	err = r.show(ctx, &s, c, "/api/v1/lineage", func(q question, t synthetic.Table) (int, error) {
		var raw bytes.Buffer
		var answer struct{ Graph, Results []struct{} }
		err := c.send(ctx, http.MethodGet, q.marquez(t), nil, &raw)
		err = cmp.Or(err, json.Unmarshal(raw.Bytes(), &answer))
		return len(answer.Graph) + len(answer.Results), err
	})
	for pid := range strings.FieldsFuncSeq(r.MarquezPIDs, func(c rune) bool { return c == ',' }) {
		size, unread := memoryOf(pid)
		s.mebibytes, err = s.mebibytes+size, cmp.Or(err, unread)
	}
	return s, err
}

// show posts the events from four clients. Then it asks each question about a hundred tables, after as many for warming up.
func (r *suite) show(ctx context.Context, s *showing, c *client, path string, ask func(question, synthetic.Table) (nodes int, err error)) error {
	const clients, tables = 4, 100
	p := r.platform(r.Tasks)
	p.Narrow, p.FirstDay = true, time.Now().AddDate(0, 0, -3).Truncate(24*time.Hour)
	senders, sending := errgroup.WithContext(ctx)
	senders.SetLimit(clients)
	began := time.Now()
	for i := 0; i < r.Tasks && sending.Err() == nil; i++ {
		// Marquez requires jobType, which the specification does not.
		event := bytes.Replace(synthetic.AppendEvent(nil, p.Task(i, 0)), []byte(`"processingType"`), []byte(`"jobType":"TASK","processingType"`), 1)
		senders.Go(func() error { return c.post(sending, path, event, new(bytes.Buffer)) })
	}
	if err := senders.Wait(); err != nil {
		return err
	}
	s.perSecond = float64(r.Tasks) / time.Since(began).Seconds()

	for _, q := range questions {
		var took []time.Duration
		nodes := 0
		for i := range 2 * tables {
			began := time.Now()
			found, err := ask(q, p.Table(i*7919%r.Tasks))
			if err != nil {
				return fmt.Errorf("%s: %w", q.name, err)
			}
			if i >= tables {
				took, nodes = append(took, time.Since(began)), nodes+found
			}
		}
		s.took, s.nodes = append(s.took, took), append(s.nodes, nodes/tables)
	}
	return nil
}

// memoryOf returns the MiB that a process and its descendants have in memory, on Linux. Pages that they share count once.
func memoryOf(pid string) (mebibytes float64, _ error) {
	rollup, err := os.ReadFile(filepath.Join("/proc", pid, "smaps_rollup"))
	if err != nil {
		return 0, err
	}
	_, proportional, _ := strings.Cut(string(rollup), "\nPss:")
	if _, err := fmt.Sscan(proportional, &mebibytes); err != nil {
		return 0, err
	}
	mebibytes /= 1024
	children, _ := os.ReadFile(filepath.Join("/proc", pid, "task", pid, "children"))
	for child := range strings.FieldsSeq(string(children)) {
		more, _ := memoryOf(child) // it may have ended
		mebibytes += more
	}
	return mebibytes, nil
}
