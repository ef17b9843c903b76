package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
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
		err := r.serveEmpty(ctx, func(p *process) error {
			in := intake{name: fmt.Sprintf("%d sources, messages", n)}
			if err := in.measure(ctx, r, p, len(messages), bodies); err != nil {
				return err
			}
			in.report(r)
			if err := r.askAboutJobs(ctx, p, n); err != nil || n == 1 {
				return err
			}
			return r.joinOneMore(ctx, p.client, start)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// askAboutJobs measures lineage and impact from the first tables of some groups.
func (r *suite) askAboutJobs(ctx context.Context, p *process, sources int) error {
	const roots = 40
	for _, change := range []impactCase{
		{"by table", "DATA", false}, {"by column", "DATA", true}, {"a table is retired", "DROP", false}, {"a column is dropped", "DROP", true},
	} {
		var impact, lineage time.Duration
		table := func(i int) synthetic.Table {
			first := i * r.Tasks / roots / jobsPerGroup * jobsPerGroup
			return synthetic.Table{Namespace: logNamespace, Name: jobTable(first), Columns: []string{"day"}}
		}
		label := fmt.Sprintf("%d sources, %s", sources, change.title)
		used, err := r.usageOf(ctx, label, func() error {
			for i := range roots {
				a, b, _, err := r.compareImpact(ctx, p.client, table(i), change)
				if err != nil {
					return err
				}
				impact, lineage = impact+a, lineage+b
			}
			return nil
		}, p)
		if err != nil {
			return err
		}
		r.report("%s: lineage %.2f ms, impact %.2f ms: %.1f times", label, ms(lineage)/roots, ms(impact)/roots, impact.Seconds()/lineage.Seconds())
		r.reportUsage(label+", both queries", used, roots*(r.Runs+1))
		answers := make([]any, roots)
		for i := range answers {
			variables := map[string]any{"of": change.root(table(i)), "change": change.change, "limit": impactLimit}
			if err := p.ask(ctx, strings.Replace(impactQuery, "inputs effect reason doubt", "effect", 1), variables, &answers[i]); err != nil {
				return err
			}
		}
		r.reportAnswers(label, answers)
	}
	return nil
}

// joinOneMore measures how long the three reports of a new job take to become one process.
func (r *suite) joinOneMore(ctx context.Context, c *client, start time.Time) error {
	j := newReportedJob(r.Tasks, start)
	body, err := json.Marshal([]any{j.task, j.event, j.query})
	if err != nil {
		return err
	}
	began := time.Now()
	if err := c.post(ctx, "/api/v1/lineage/batch?wait=applied", body, new(bytes.Buffer)); err != nil {
		return err
	}
	var answer struct {
		Node struct{ Producers []struct{} }
	}
	for err == nil && len(answer.Node.Producers) != 1 && time.Since(began) < time.Minute {
		err = c.ask(ctx, `query ($of: NodeRef!) { node(of: $of) { ... on DataStore { producers { id } } } }`,
			map[string]any{"of": map[string]any{"namespace": logNamespace, "name": jobTable(r.Tasks)}}, &answer)
	}
	took := time.Since(began)
	r.check(len(answer.Node.Producers) == 1, "1", "processes of a new job after %.0f ms: %d", 1000*took.Seconds(), len(answer.Node.Producers))
	return err
}
