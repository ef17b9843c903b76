package api

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"headwater/analysis/backfill"
	"headwater/gateway/internal/runlineage"
	"headwater/graph"
	"headwater/internal/doubt"
	"headwater/internal/jobs/runuse"
)

// RunLineage implements the GraphQL field Query.runLineage.
func (q *query) RunLineage(ctx context.Context, of NodeRef, runID *string, limit int) (*RunLineage, error) {
	if err := q.checkBounds(0, limit); err != nil {
		return nil, err
	}
	a, err := newRunAnalysis(ctx, nil)
	if err != nil {
		return nil, err
	}
	job, err := a.find(ctx, "of", of)
	if err != nil {
		return nil, err
	}
	sel := selected(ctx)
	question := runlineage.Query{
		Job: job, Run: deref(runID), Limit: limit, Producers: sel.has("producers"),
		Consumers: sel.has("consumers") || sel.at("run", "outputs").has("replacedAt"),
	}
	found, err := a.findRun(ctx, a.view, question)
	if err != nil {
		return nil, err
	}

	// Load the processes of all runs with what any place selects of them.
	ids, paths := []graph.ID{job.ID}, [][]string{{"run", "process"}}
	for _, l := range slices.Concat(found.Producers, found.Consumers) {
		ids = append(ids, l.Writer.Job.ID, l.Reader.Job.ID)
	}
	for _, list := range []string{"producers", "consumers"} {
		paths = append(paths, []string{list, "writer", "process"}, []string{list, "reader", "process"})
	}
	if err := a.load(ctx, ids, paths...); err != nil {
		return nil, fmt.Errorf("lineage of a run of %s: %w", job.Name, err)
	}

	r := &RunLineage{
		Run: a.lineageRun(found.Run), Producers: a.runLinks(found.Producers), Consumers: a.runLinks(found.Consumers),
		RetainedSince: formatTime(found.Oldest),
	}
	r.Complete, r.Truncated, r.Gaps = a.completeness(found.Cut, found.Gaps)
	b := basis{complete: r.Complete, truncated: r.Truncated, gaps: gapValues(r.Gaps), own: found.Doubts}
	if question.Producers {
		b.Writers = storesOf(found.Run.Inputs)
	}
	if question.Consumers {
		b.Readers = storesOf(found.Run.Outputs)
	}
	for _, l := range found.Consumers {
		b.Readers = append(b.Readers, storesOf(l.Reader.Outputs)...)
	}
	b.Readers = graph.SortedSet(b.Readers)
	r.Doubts, r.Certain, err = a.doubts(ctx, a.view, b)
	return r, err
}

// findRun returns the lineage of a run, or an error if the run is not known.
func (s *session) findRun(ctx context.Context, v *sharedView, q runlineage.Query) (*runlineage.Answer, error) {
	name := q.Job.Name.Name
	if q.Job.ID.Kind() != graph.ProcessKind {
		return nil, badInput("of: %s is a %s, but only a PROCESS has runs", name, kindOf(q.Job.ID))
	}
	ctx, cancel := s.readContext(ctx)
	defer cancel()
	sources := runlineage.Sources{View: v.View, Reader: s.untracked().Reader, Runs: s.untracked().Runs}
	sources.Failed = s.knowledge(ctx).FailedJobs()
	found, err := runlineage.Find(ctx, sources, q)
	switch {
	case err != nil:
		return nil, fmt.Errorf("lineage of a run of %s: %w", name, err)
	case found.Run != nil:
		return found, nil
	case len(found.Gaps) > 0:
		return nil, &clientError{code: codeUnavailable, message: doubt.OfGap(found.Gaps[0]).Message}
	case q.Run == "":
		return nil, &clientError{code: codeNotFound, message: "of: " + name + " has no run within the retention period"}
	}
	message := fmt.Sprintf("runId: no run %q of %s was found; it may have expired", truncate(q.Run), name)
	return nil, &clientError{code: codeNotFound, message: message}
}

func storesOf(uses []runlineage.Use) (ids []graph.ID) {
	for _, u := range uses {
		ids = append(ids, u.Store.ID)
	}
	return ids
}

func (a *runAnalysis) lineageRun(r *runlineage.Run) *LineageRun {
	run := &LineageRun{
		Process: a.process(r.Job.ID), RunID: r.ID, State: r.State.String(),
		StartedAt: deref(Time(r.Start).text()), EndedAt: Time(r.End).text(),
	}
	for _, u := range r.Inputs {
		run.Inputs = append(run.Inputs, runData(u))
	}
	for _, u := range r.Outputs {
		run.Outputs = append(run.Outputs, runData(u))
	}
	return run
}

func runData(u runlineage.Use) *RunData {
	d := &RunData{
		Namespace: u.Name.Namespace, Name: u.Name.Name, Partitions: u.Partitions, Basis: RunDataBasis(u.Basis.String()),
		ReplacedAt: Time(u.Replaced).text(),
	}
	if u.InGraph {
		d.NodeID = new(u.Store.ID.String())
	}
	return d
}

func (a *runAnalysis) runLinks(links []runlineage.Link) (all []*RunLink) {
	for _, l := range links {
		all = append(all, &RunLink{
			Writer: a.lineageRun(l.Writer), Reader: a.lineageRun(l.Reader), Through: runData(l.Through),
			Evidence: RunEvidence(l.Evidence), Distance: l.Distance,
		})
	}
	return all
}

// startAtRun replaces the root of a backfill, a process, by the outputs of one of its runs. Their days apply unless the
// client has named some. It returns the doubts about the run.
func (l *listLoader) startAtRun(ctx context.Context, o *backfill.Options, runID string) ([]doubt.Doubt, error) {
	if err := l.session.refuseRestricted("runId: the lineage of a run"); err != nil {
		return nil, err
	}
	if len(o.Roots) != 1 {
		return nil, badInput("of: must be one process if a run is named, not %d nodes", len(o.Roots))
	}
	found, err := l.session.findRun(ctx, l.view, runlineage.Query{Job: &o.Roots[0], Run: runID})
	if err != nil {
		return nil, err
	}
	o.Roots, l.gaps = nil, append(l.gaps, found.Gaps...)
	for _, u := range found.Run.Outputs {
		if u.InGraph {
			o.Roots = append(o.Roots, *u.Store)
		}
	}
	if len(o.Roots) == 0 {
		return nil, badInput("runId: the run has written no data store that is in the graph")
	}
	if o.Days == backfill.AllDays {
		column, days := daysWritten(found.Run.Outputs)
		o.Column, o.Days = cmp.Or(o.Column, column), days
	}
	return found.Doubts, nil
}

// daysWritten returns the days of some outputs, and their column if all have the same. If one output has no days, any
// may have changed.
func daysWritten(outputs []runlineage.Use) (string, backfill.Range) {
	var columns []string
	days := backfill.Range{From: backfill.Latest, To: backfill.Earliest}
	for _, u := range outputs {
		if len(u.Partitions) == 0 {
			return "", backfill.AllDays
		}
		for _, name := range u.Partitions {
			column, text := runuse.Parse(name).Day()
			day, ok := backfill.ParseDay(text)
			if !ok {
				return "", backfill.AllDays
			}
			columns, days.From, days.To = append(columns, column), min(days.From, day), max(days.To, day)
		}
	}
	if len(slices.Compact(columns)) != 1 {
		return "", days
	}
	return columns[0], days
}
