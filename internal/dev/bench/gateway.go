package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"headwater/internal/synthetic"
)

// gateway measures what needs all nodes at a gateway: the first time, and after events that could make it start over.
func (r *suite) gateway(ctx context.Context) error {
	return r.withKeptSite(ctx, (*site).firstUse, (*site).latencies, (*site).afterChanges, (*site).afterAlias,
		(*site).afterRestart, heaps("after reports"))
}

// sizing measures queries and memory at a gateway that runs no reports.
func (r *suite) sizing(ctx context.Context) error {
	browse := func(s *site, ctx context.Context) error { return s.measureBrowse(ctx, s.admin, s.processes...) }
	return r.withKeptSite(ctx, browse, (*site).firstSearch, heaps("after a search and browse"), (*site).incidents,
		(*site).latencies, heaps("after all queries"))
}

// heaps returns a step that reports the live heaps of the idle servers.
func heaps(when string) siteStep {
	return func(s *site, ctx context.Context) error {
		err := s.awaitIdle(ctx)
		sizes, regions := make([]float64, len(s.processes)), 0.0
		for i := 0; i < len(sizes) && err == nil; i++ {
			sizes[i], err = s.liveHeap(ctx, fmt.Sprint(when, " ", i), s.processes[i])
		}
		if err != nil {
			return err
		}
		for _, size := range sizes[:s.Regions] {
			regions += size
		}
		s.report("live heap %s: gateway %.1f MiB, region %.1f MiB", when, sizes[s.Regions], regions/float64(s.Regions))
		s.report("peak memory of the gateway %s: %.0f MiB", when, peakOf(s.processes[s.Regions].cmd.Process))
		return nil
	}
}

func (s *site) mutate(ctx context.Context, call string, arguments ...any) error {
	return s.admin.ask(ctx, "mutation { "+fmt.Sprintf(call, arguments...)+" { __typename } }", nil, new(any))
}

// timed reports how long a function takes, and what some processes consume meanwhile.
func (r *suite) timed(ctx context.Context, what string, of []*process, f func() error) error {
	var took time.Duration
	used, err := r.usageOf(ctx, what, func() error {
		defer func(began time.Time) { took = time.Since(began) }(time.Now())
		return f()
	}, of...)
	if err == nil {
		r.report("%s: %.2f s, CPU %.2f s, allocated %d MiB", what, took.Seconds(), used.processor.Seconds(), used.bytes>>20)
	}
	return err
}

// table returns a table of the split platform, as a NodeRef.
func (s *site) table(task int) (ref string, t synthetic.Table) {
	t = s.platform(s.Tasks).Table(task)
	t.Namespace += "-" + s.regionOfTask(task)
	return fmt.Sprintf("namespace: %q, name: %q", t.Namespace, t.Name), t
}

// firstUse measures the first policy, the first reports and the first search.
func (s *site) firstUse(ctx context.Context) error {
	const policy = "from the first tag and its policy until a restricted reader is answered"
	if err := s.timed(ctx, policy, s.processes, func() error { return s.restrict(ctx) }); err != nil {
		return err
	}
	if err := s.measureReports(ctx, "for the first time"); err != nil {
		return err
	}
	return s.firstSearch(ctx)
}

// firstSearch measures the first search, and waits for the ranking that it starts in the background.
func (s *site) firstSearch(ctx context.Context) error {
	err := s.timed(ctx, "the first complete search", s.processes, func() error { return awaitWords(ctx, s.admin) })
	if err = errors.Join(err, s.awaitIdle(ctx)); err != nil {
		return err
	}
	var ranked []any
	for i := range 20 {
		_, t := s.table(i * s.Tasks / 20)
		var answer any
		const query = `query ($text: String!) { search(query: $text, first: 10) { nodes { id } } }`
		if err := s.admin.ask(ctx, query, map[string]any{"text": t.Name[:len(t.Name)/2]}, &answer); err != nil {
			return err
		}
		ranked = append(ranked, fmt.Sprint(answer)) // as text, because the order counts
	}
	s.reportAnswers("ranked searches", ranked)
	return nil
}

func (s *site) incidents(ctx context.Context) error {
	return s.timed(ctx, "incidents", s.processes, func() error {
		var answer any
		err := s.admin.ask(ctx, `{ incidents { totalCount complete } }`, nil, &answer)
		if err != nil && ctx.Err() == nil { // a large platform can exceed the time limit
			s.check(false, "an answer", "incidents: %v", err)
			return nil
		}
		s.reportAnswers("incidents", answer)
		return err
	})
}

// awaitReader asks for the tagged table as the restricted reader until it gets an answer, which must lack the tagged column.
func (s *site) awaitReader(ctx context.Context) error {
	ref, t := s.table(s.Tasks / 2)
	return untilAvailable(10*time.Millisecond, func() error {
		var answer struct {
			Node struct {
				Columns struct{ Nodes []struct{ Path string } }
			}
		}
		err := s.reader.ask(ctx, "{ node(of: {"+ref+"}) { ... on DataStore { columns { nodes { path } } } } }", nil, &answer)
		if err == nil && slices.Contains(answer.Node.Columns.Nodes, struct{ Path string }{t.Columns[0]}) {
			return fmt.Errorf("the restricted reader sees %s#%s", t.Name, t.Columns[0])
		}
		return err
	})
}

// latencies measures lineage, impact and search for tables all over the platform, each of which is asked for once.
func (s *site) latencies(ctx context.Context) error {
	const tables = 200
	for n, kind := range [][2]string{{"lineage of three hops", namesQuery}, {"impact of new rows, up to 1,000 nodes", impactQuery}} {
		var took []time.Duration
		late := 0
		for i := range tables {
			_, t := s.table(i*s.Tasks/tables + n)
			variables := map[string]any{"of": map[string]any{"namespace": t.Namespace, "name": t.Name}}
			if kind[1] == impactQuery {
				variables["change"], variables["limit"] = "DATA", 1000
			}
			began := time.Now()
			var got struct{ Lineage, Answer struct{ Gaps []struct{} } }
			if err := s.admin.ask(ctx, strings.Replace(kind[1], "complete", "complete gaps { region }", 1), variables, &got); err != nil {
				return err
			}
			late += min(len(got.Lineage.Gaps)+len(got.Answer.Gaps), 1)
			took = append(took, time.Since(began))
		}
		s.report("%s: p50 %.1f ms, p95 %.1f ms", kind[0], ms(percentile(took, 0.5)), ms(percentile(took, 0.95)))
		s.checkLate(late)
	}
	return s.measureSearches(ctx, s.admin)
}

// afterChanges changes the inputs of 1,000 tasks, and measures the reports again once they have rested.
func (s *site) afterChanges(ctx context.Context) error {
	if err := s.sendRuns(ctx, 1, max(1, s.Tasks/1000), s.messagesOf); err != nil {
		return err
	}
	time.Sleep(time.Until(s.rested))
	return s.measureReports(ctx, "after 1,000 changes")
}

// sixReports are those that have a target. The other two read all that was reported, whatever has changed.
var sixReports = []string{"security", "quality", "heat", "cost", "unused", "layers"}

// A comparedReport has the parts of a report that two revisions must agree on.
type comparedReport struct {
	Time                 time.Time
	TotalCount, Complete any
	Columns              []struct{ Key string }
	Rows                 []struct {
		Kind, Node any
		Cells      []any
	}
}

// content returns the report without the times that events took to arrive, which differ in every load.
func (r *comparedReport) content() any {
	var rows []any
	for _, row := range r.Rows {
		cells := map[string]any{}
		for i, cell := range row.Cells {
			if key := r.Columns[i].Key; !strings.HasPrefix(key, "delay") {
				cells[key] = cell
			}
		}
		rows = append(rows, []any{row.Kind, row.Node, cells})
	}
	return []any{r.TotalCount, r.Complete, rows}
}

// measureReports measures how long the six reports take to be computed, once the servers are idle.
func (s *site) measureReports(ctx context.Context, when string) error {
	const query = `query ($name: String!) { report(name: $name) {
		time totalCount complete columns { key } rows { kind node { id } cells { number } } } }`
	if err := s.awaitIdle(ctx); err != nil {
		return err
	}
	return s.timed(ctx, "six reports "+when, s.processes, func() error {
		began := time.Now()
		for _, name := range sixReports {
			asked := time.Now()
			var answer struct{ Report comparedReport }
			for ; ; time.Sleep(50 * time.Millisecond) {
				if err := s.admin.ask(ctx, query, map[string]any{"name": name}, &answer); err != nil {
					return fmt.Errorf("%s: %w", name, err)
				}
				if !answer.Report.Time.Before(began) {
					break
				}
			}
			took, got := time.Since(asked), answer.Report
			if due := time.Now().Add(4 * took); due.After(s.rested) {
				s.rested = due
			}
			s.report("%s %s: %.2f s", name, when, took.Seconds())
			s.reportAnswers(name+" "+when, got.content())
		}
		return nil
	})
}

func (s *site) afterAlias(ctx context.Context) error {
	from, _ := s.table(1)
	to, _ := s.table(s.Tasks - 1)
	if err := s.mutate(ctx, `setAlias(from: {region: %q, %s}, to: {region: %q, %s})`, s.regionOfTask(1), from, s.regionOfTask(s.Tasks-1), to); err != nil {
		return err
	}
	return s.checkBack(ctx, "after an alias")
}

func (s *site) afterRestart(ctx context.Context) error {
	s.admin.close()
	s.reader.close()
	gateway := s.processes[s.Regions]
	s.processes = s.processes[:s.Regions]
	if err := gateway.stop(); err != nil {
		return err
	}
	began := time.Now()
	if err := s.startGateway(ctx); err != nil {
		return err
	}
	s.report("restart of the gateway: %.1f s", time.Since(began).Seconds())
	if err := s.checkBack(ctx, "after the restart"); err != nil {
		return err
	}
	return s.measureReports(ctx, "after the restart")
}

// checkBack measures how long it takes until searches are complete and the restricted reader gets answers.
func (s *site) checkBack(ctx context.Context, when string) error {
	began := time.Now()
	if err := errors.Join(s.awaitReader(ctx), awaitWords(ctx, s.admin)); err != nil {
		return err
	}
	took := time.Since(began)
	s.report("a restricted reader and a complete search %s: %.2f s", when, took.Seconds())
	return nil
}
