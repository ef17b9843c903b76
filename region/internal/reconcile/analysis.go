package reconcile

import (
	"context"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/internal/fault"
	"headwater/region/internal/index"
)

// An Analyzer is what derives lineage from SQL. If the checkpoint has another version, all stored SQL is derived again.
type Analyzer struct {
	Version int
	// Since returns from which time on one of a subject's contributions is to be derived again, or 0 if not at all.
	Since func(c *plan.Contribution, all []*plan.Contribution) (int64, error)
}

// An analysis says how far stored SQL has been derived by a version of the analyzer: up to the subject After, in the
// order of IDs, or all of it.
type analysis struct {
	Version int      `json:"version"`
	After   graph.ID `json:"after,omitzero"`
	Done    bool     `json:"done"`
}

const (
	// analyzedSubjects is how many subjects a pass reads, before the other stages get their turn.
	analyzedSubjects = 256
	// analyzedRuns is about how many runs one entry of the log derives again. Applying it can't pause for queries.
	analyzedRuns = 64
)

// resumeAnalysis adds the last stage, unless the analyzer has derived all stored SQL.
func (r *Reconciler) resumeAnalysis() {
	version := r.options.Analyzer.Version
	if r.logEnd() == 0 {
		r.saved.Analysis = analysis{Version: version, Done: true}
	}
	r.analysis = r.saved.Analysis
	if r.options.Analyzer.Since == nil || r.analysis.Version == version && r.analysis.Done {
		return
	}
	if r.analysis.Version != version {
		r.analysis = analysis{Version: version}
	}

	// Another analysis may connect a job to any table, so all answers are pending.
	r.options.Logger.Info("analyzing stored SQL again; until then, answers have the doubt PENDING")
	after := r.analysis.After
	a := &reanalysis{reconciler: r}
	a.selected = r.options.Indexes.Select(func(record *plan.Record) bool {
		return record.Subject.ID().Compare(after) > 0
	})
	s := r.addStage(&stage{doing: "analyzing stored SQL again", examine: a.examine})
	r.mark(s, item{id: everything}, unknownCause)
}

// A reanalysis is the stage that has stored SQL derived again.
type reanalysis struct {
	reconciler *Reconciler
	// selected is nil once its subjects have been moved to remaining.
	selected  *index.Selection
	remaining []graph.ID
}

// examine implements stage.examine. It takes the next subjects.
func (a *reanalysis) examine(ctx context.Context, b *batch) (err error) {
	r := a.reconciler
	if a.selected != nil {
		if a.remaining, err = a.selected.Subjects(ctx); err != nil {
			return err
		}
		a.selected = nil
	}
	subjects := a.remaining[:min(len(a.remaining), analyzedSubjects)]
	next := r.analysis // only this goroutine changes it
	next.Done = len(subjects) == len(a.remaining)
	if len(subjects) > 0 {
		next.After = subjects[len(subjects)-1]
	}

	yield := r.options.Pace(func() bool { return r.waiters.Load() == 0 })
	entries, err := r.analysisTasks(ctx, subjects, yield)
	if err != nil {
		return err
	}
	for _, tasks := range entries {
		if err := b.conclude(ctx, tasks, nil); err != nil {
			return err
		}
		yield(ctx)
	}

	r.mu.Lock()
	r.analysis = next
	r.mu.Unlock()
	if next.Done {
		a.remaining = nil
	} else {
		a.remaining = a.remaining[len(subjects):]
		b.again(item{id: everything})
	}
	return nil
}

// analysisTasks returns the tasks graph.Rederive for the SQL of some subjects, divided into entries of the log.
func (r *Reconciler) analysisTasks(
	ctx context.Context, subjects []graph.ID, yield func(context.Context),
) (entries [][]graph.Delta, err error) {
	runs := 0
	add := func(record *plan.Record, since int64) {
		if len(entries) == 0 || runs >= analyzedRuns {
			entries, runs = append(entries, nil), 0
		}
		task := graph.Delta{Task: graph.Rederive, Subject: record.Subject, Origin: record.Origin, Time: since}
		entries[len(entries)-1] = append(entries[len(entries)-1], task)
		runs += len(record.Runs)
	}
	r.readAhead(ctx, subjects, true)
	err = r.read(ctx, func(v view.View) error {
		for _, subject := range subjects {
			all, err := view.StoredContributions(ctx, v, subject)
			if err != nil && !fault.IsDamaged(err) {
				return err
			}
			for _, c := range all {
				since, err := r.options.Analyzer.Since(c, all)
				if err != nil && !fault.IsDamaged(err) {
					return err
				}
				if since != 0 {
					add(&c.Record, since)
				}
			}
			yield(ctx)
		}
		return ctx.Err()
	})
	return entries, err
}
