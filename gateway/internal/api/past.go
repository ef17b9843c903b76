package api

import (
	"context"
	"fmt"
	"slices"
	"time"

	"headwater/analysis/health"
	"headwater/graph"
	"headwater/graph/view"
)

// retention returns how far back the runs and the versions of the graph reach in all regions. One that does not
// answer is a gap in whatever is read from it.
func (s *session) retention(ctx context.Context) (health.Answer, error) {
	ctx, cancel := s.readContextFor(ctx, 0.5)
	defer cancel()
	a, _, err := s.untracked().Runs(ctx, health.Question{Topic: health.Retention})
	if err != nil {
		return a, fmt.Errorf("ask how much history is kept: %w", err)
	}
	return a, nil
}

// checkVersionsKept returns an error if the graph of the time in an argument is no longer known.
func (s *session) checkVersionsKept(ctx context.Context, arg string, t time.Time) error {
	kept, err := s.retention(ctx)
	if err == nil && t.Before(kept.OldestVersion) {
		return badInput("%s: the lineage before %s has been removed (see the setting retention); use a later time",
			arg, formatTime(kept.OldestVersion))
	}
	return err
}

// checkRunsKept returns an error if the runs of the time in an argument are no longer known.
func (s *session) checkRunsKept(ctx context.Context, arg string, t time.Time) error {
	kept, err := s.retention(ctx)
	if err == nil && t.Before(kept.Oldest) {
		return badInput("%s: the runs before %s have been removed (see the setting run-retention); use a later time",
			arg, formatTime(kept.Oldest.Truncate(time.Second)))
	}
	return err
}

// noteRemovedRuns adds gaps if the runs since a time are only partly kept.
func (a *runAnalysis) noteRemovedRuns(ctx context.Context, since time.Time) error {
	kept, err := a.retention(ctx)
	if err == nil && since.Before(kept.Oldest) {
		reason := fmt.Sprintf("%v, %s", health.ErrExpired, health.Clock(kept.Oldest, time.UTC))
		for region := range a.view.Marks() {
			a.gaps = append(a.gaps, view.Gap{Region: region, Reason: reason})
		}
	}
	return err
}

// lineage returns the view whose flows lead from causes to their consequences at the time of the analysis.
func (a *runAnalysis) lineage(ctx context.Context) (view.View, error) {
	if !a.isPast {
		return a.view.View, nil
	}
	then, err := a.session.view(ctx, view.At{AsOf: a.at})
	return pastLineage{View: a.view.View, then: then, now: a.view}, err
}

// A pastLineage has the nodes and flows of an earlier time. Where that has none it has today's: a job may have been
// running before its lineage was reported, and one that had only failed had none. All else is read from today's graph.
type pastLineage struct {
	view.View
	then, now *sharedView
}

// Flows implements view.View.
func (p pastLineage) Flows(
	ctx context.Context, frontier []graph.ID, q view.FlowQuery, emit func([]view.Flow) error,
) ([]view.Gap, error) {
	defer p.then.restricted.SharePlaceholders(p.now.restricted)
	found := map[graph.ID]bool{}
	gaps, err := p.then.Flows(ctx, frontier, q, func(flows []view.Flow) error {
		for i := range flows {
			found[flows[i].From], found[flows[i].From.Base()] = true, true
		}
		return emit(flows)
	})
	rest := slices.DeleteFunc(slices.Clone(frontier), func(id graph.ID) bool { return found[id] })
	if err != nil || len(rest) == 0 {
		return gaps, err
	}
	more, err := p.now.Flows(ctx, rest, q, emit)
	return append(gaps, more...), err
}

// Nodes implements view.View.
func (p pastLineage) Nodes(
	ctx context.Context, ids []graph.ID, want view.Want, emit func(view.Node) error,
) ([]view.Gap, error) {
	p.then.restricted.SharePlaceholders(p.now.restricted)
	found := map[graph.ID]bool{}
	emitOnce := func(n view.Node) error {
		if found[n.ID] {
			return nil
		}
		found[n.ID] = true
		return emit(n)
	}
	gaps, err := p.then.Nodes(ctx, ids, want, emitOnce)
	rest := slices.DeleteFunc(slices.Clone(ids), func(id graph.ID) bool { return found[id] })
	if err != nil || len(rest) == 0 {
		return gaps, err
	}
	more, err := p.now.Nodes(ctx, rest, want, emitOnce)
	return append(gaps, more...), err
}
