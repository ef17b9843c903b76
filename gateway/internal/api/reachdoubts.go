package api

import (
	"context"
	"errors"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/walk"
	"headwater/internal/doubt"
	"headwater/internal/problem"
)

const (
	// maxPairDoubts is how many doubts the result of a pair lists.
	maxPairDoubts = 10
	// pendingSplit is into how many parts searches are divided to find those that pending work concerns.
	pendingSplit = 8
)

// addDoubts gives the pairs of some searches the reasons why these may have missed a flow.
func (b *reachBatch) addDoubts(ctx context.Context, searches []*reachSearch, o walk.WalkOptions) error {
	var finished []*reachSearch
	for _, s := range searches {
		lacks := basis{gaps: mergeGaps(b.gaps, s.Gaps)}
		switch {
		case s.Cut == walk.CutDeadline:
			lacks.cut = problem.SearchTimedOut.New()
		case s.Cut != "" && o.Direction == graph.Downstream: // upstream it only widens the scope of doubts
			lacks.cut = problem.SearchCut.New()
		case s.start.tasksCut:
			lacks.cut = problem.TasksCut.New()
		case len(lacks.gaps) == 0:
			// A question about a time before the server's history finds no flows either.
			if len(s.Visited) <= len(s.start.ids) {
				s.setDoubts(b.session.doubtOfAbsence(ctx, b.view, s.start.shown))
			}
			if len(s.pairs[0].doubts) == 0 {
				finished = append(finished, s)
			}
			continue
		}
		s.setDoubts(lacks.incompleteness())
	}
	if len(finished) == 0 {
		return nil
	}
	return b.matchLeads(ctx, finished, o)
}

func (s *reachSearch) setDoubts(doubts []doubt.Doubt) {
	doubts = doubt.Sorted(doubts)
	for _, p := range s.pairs {
		p.doubts = doubts[:min(len(doubts), maxPairDoubts)]
	}
}

// matchLeads sets the doubts that follow from the nodes that each search has visited.
//
// It first examines all searches together, which fetches their nodes and asks the regions about pending work in one
// batch. Regions are asked again only about the parts that have such work.
func (b *reachBatch) matchLeads(ctx context.Context, searches []*reachSearch, o walk.WalkOptions) error {
	together, err := b.findDoubts(ctx, b.view, o, searches...)
	if err != nil {
		return err
	}
	if len(searches) == 1 {
		searches[0].setDoubts(together)
		return nil
	}
	if slices.ContainsFunc(together, doubt.Doubt.IsTransient) {
		for part := range slices.Chunk(searches, (len(searches)+pendingSplit-1)/pendingSplit) {
			if err := b.matchLeads(ctx, part, o); err != nil {
				return err
			}
		}
		return nil
	}

	// The doubts of one search are not always among those of all: a twin counts only if it is outside the scope.
	settled := &sharedView{View: b.view.View, restricted: b.view.restricted, asOf: b.view.asOf}
	if known := b.session.knowledge(ctx); known != nil {
		settled.knowledge = new(*known)
		settled.knowledge.Backlogs, settled.knowledge.Unshared = nil, nil
	}
	for _, s := range searches {
		doubts, err := b.findDoubts(ctx, settled, o, s)
		if err != nil {
			return err
		}
		s.setDoubts(doubts)
	}
	return nil
}

// findDoubts returns the doubts about the nodes that some searches have visited.
func (b *reachBatch) findDoubts(
	ctx context.Context, v *sharedView, o walk.WalkOptions, searches ...*reachSearch,
) (found []doubt.Doubt, err error) {
	readCtx, cancel := b.session.readContext(ctx)
	defer cancel()
	if err = readCtx.Err(); err == nil {
		scope := scopeOfSearches(searches, o)
		scope.Lapses = o.Direction == graph.Downstream && v.asOf == ""
		found, err = b.session.findDoubts(readCtx, v, &basis{Scope: scope})
	}
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		found = []doubt.Doubt{doubt.OfProblem(doubt.Cut, nil, problem.CheckTimedOut.New())}
		err = nil
		b.session.preventCaching(missIncomplete)
	}
	return found, err
}

// scopeOfSearches returns the nodes whose flows some searches rest on.
func scopeOfSearches(searches []*reachSearch, o walk.WalkOptions) doubt.Scope {
	scope := doubt.Scope{Root: searches[0].start.ids[0], ByColumn: o.Granularity == graph.Columns}
	scope.Everything = slices.ContainsFunc(searches, func(s *reachSearch) bool { return s.Cut != "" })
	visited := searches[0].Visited
	if len(searches) > 1 {
		set := map[graph.ID]bool{}
		for _, s := range searches {
			for _, id := range s.Visited {
				set[id] = true
			}
		}
		visited = slices.Collect(maps.Keys(set))
	}
	if o.Direction == graph.Upstream {
		scope.Writers = visited
	} else {
		scope.Readers = visited
	}
	return scope
}

// conclude sets the results of the pairs without a path: NO, unless they have doubts.
func (b *reachBatch) conclude(ctx context.Context, pairs []*reachPair) error {
	var all []doubt.Doubt
	for _, p := range pairs {
		all = append(all, p.doubts...)
	}
	ctx, cancel := b.session.readContext(ctx)
	defer cancel()
	converted, err := convertDoubts(ctx, b.view, selected(ctx).at("doubts"), all)
	if err != nil {
		return err
	}
	for _, p := range pairs {
		p.result.Doubts, converted = converted[:len(p.doubts)], converted[len(p.doubts):]
		if len(p.doubts) == 0 {
			p.result.Answer = ReachNo
		}
	}
	return nil
}
