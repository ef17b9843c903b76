package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"time"

	"headwater/internal/synthetic"
)

// The platform of this benchmark has groups of jobs. Each job fills one table from two earlier ones of its group.
const jobsPerGroup = 200

// A reportedJob is what each source sends about one job.
type reportedJob struct{ event, task, query map[string]any }

func jobTable(i int) string { return fmt.Sprintf("shop.g%d.t%d", i/jobsPerGroup, i%jobsPerGroup+2) }

func newReportedJob(i int, start time.Time) reportedJob {
	random := rand.New(rand.NewPCG(uint64(i), 1))
	input := func() string {
		return fmt.Sprintf("shop.g%d.t%d", i/jobsPerGroup, max(0, i%jobsPerGroup+1-random.IntN(20)))
	}
	a, b, at := input(), input(), start.Add(time.Duration(i)*100*time.Millisecond)
	sql := fmt.Sprintf("insert into %s (id, day, amount, fee) select a.id, a.day, a.amount + b.amount, b.fee from %s a join %s b on a.id = b.id",
		jobTable(i), a, b)
	type object = map[string]any
	table := func(name string) object { return object{"namespace": logNamespace, "name": name} }
	return reportedJob{
		event: object{
			"eventType": "COMPLETE", "eventTime": at, "producer": "bench", "run": object{"runId": fmt.Sprintf("00000000-0000-4000-8000-%012d", i)},
			"job":    object{"namespace": "scheduler", "name": fmt.Sprintf("night.fill_%dx", i), "facets": object{"sql": object{"query": sql, "dialect": "postgres"}}},
			"inputs": []object{table(a), table(b)}, "outputs": []object{table(jobTable(i))},
		},
		task: object{"task": object{
			"namespace": "repository", "id": fmt.Sprintf("sql/%d.sql", i), "type": "sql", "sql": sql, "dialect": "postgres", "owner": "team",
			"database": object{"namespace": logNamespace, "schema": "shop.public"},
		}},
		query: object{"query": object{"namespace": logNamespace, "database": "shop", "user": "etl", "session": fmt.Sprint(i), "time": at, "statement": sql}},
	}
}

// sources measures the same jobs as the events of a scheduler report them, and as a repository and a log do too.
func (r *suite) sources(ctx context.Context) error {
	start := time.Now().AddDate(0, 0, -1)
	var events, tasks, queries []any
	for i := range r.Tasks {
		j := newReportedJob(i, start)
		events, tasks, queries = append(events, j.event), append(tasks, j.task), append(queries, j.query)
	}
	for _, messages := range [][]any{events, slices.Concat(tasks, events, queries)} {
		n := len(messages) / r.Tasks
		var bodies [][]byte
		for batch := range slices.Chunk(messages, 500) {
			body, err := json.Marshal(batch)
			if err != nil {
				return err
			}
			bodies = append(bodies, body)
		}
		dir := r.path(fmt.Sprint("sources-", n))
		err := r.withServerCache(dir, false, func(s *benchServer, c *client) error {
			began := time.Now()
			_, applied, err := r.sendAll(ctx, s, c, bodies, 4)
			if err != nil {
				return err
			}
			s.Settle()
			r.report("%d jobs, %d sources: %.0f messages/s applied, %.0f/s joined", r.Tasks, n,
				float64(len(messages))/applied.Seconds(), float64(len(messages))/time.Since(began).Seconds())
			if err := r.askAboutJobs(ctx, s, c, n); err != nil || n == 1 {
				return err
			}
			return r.joinOneMore(ctx, s, c, start)
		})
		if err := errors.Join(err, os.RemoveAll(dir)); err != nil {
			return err
		}
	}
	return nil
}

// askAboutJobs measures lineage and impact from the first tables of some groups.
func (r *suite) askAboutJobs(ctx context.Context, s *benchServer, c *client, sources int) error {
	if err := s.Store.Compact(ctx); err != nil {
		return err
	}
	const roots = 40
	for _, change := range []impactCase{
		{"by table", "DATA", false}, {"by column", "DATA", true}, {"a table is retired", "DROP", false}, {"a column is dropped", "DROP", true},
	} {
		var impact, lineage time.Duration
		for i := range roots {
			first := i * r.Tasks / roots / jobsPerGroup * jobsPerGroup
			a, b, _, err := r.compareImpact(ctx, c, synthetic.Table{Namespace: logNamespace, Name: jobTable(first), Columns: []string{"day"}}, change)
			if err != nil {
				return err
			}
			impact, lineage = impact+a, lineage+b
		}
		r.report("%d sources, %s: lineage %.2f ms, impact %.2f ms: %.1f times", sources, change.title,
			ms(lineage)/roots, ms(impact)/roots, impact.Seconds()/lineage.Seconds())
	}
	return nil
}

// joinOneMore measures how long the three reports of a new job take to become one process.
func (r *suite) joinOneMore(ctx context.Context, s *benchServer, c *client, start time.Time) error {
	j := newReportedJob(r.Tasks, start)
	body, err := json.Marshal([]any{j.task, j.event, j.query})
	if err != nil {
		return err
	}
	began := time.Now()
	if err := c.post(ctx, "/api/v1/lineage/batch?wait=applied", body, new(bytes.Buffer)); err != nil {
		return err
	}
	s.Settle()
	took := time.Since(began)
	var answer struct {
		Node struct{ Producers []struct{} }
	}
	err = c.ask(ctx, `query ($of: NodeRef!) { node(of: $of) { ... on DataStore { producers { id } } } }`,
		map[string]any{"of": map[string]any{"namespace": logNamespace, "name": jobTable(r.Tasks)}}, &answer)
	r.check(len(answer.Node.Producers) == 1, "1", "processes of a new job after %.0f ms: %d", 1000*took.Seconds(), len(answer.Node.Producers))
	return err
}
