package api

import (
	"context"
	"errors"
	"slices"

	"headwater/analysis/report"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/doubt"
	"headwater/internal/problem"
)

// basisOfWalk returns what the answer to a walk rests on: the flows of all nodes that are nearer than its depth. It adds a doubt if
// the lineage goes on beyond that.
func (s *session) basisOfWalk(ctx context.Context, v view.View, q *walk.LineageQuery, a *walk.Answer) (b basis, _ error) {
	b.Root, b.ByColumn, b.Probes = a.Root, q.Granularity == graph.Columns, true
	ctx, cancel := s.readContext(ctx)
	defer cancel()
	for _, dir := range []graph.Direction{graph.Upstream, graph.Downstream} {
		if q.Direction != dir && q.Direction != graph.Both {
			continue
		}
		all := len(a.Nodes) + len(a.Passed)
		inner, last := make([]graph.ID, 0, all), make([]graph.ID, 0, all)
		for _, nodes := range [][]walk.AnswerNode{a.Nodes, a.Passed} {
			for i := range nodes {
				hops := nodes[i].Downstream
				if dir == graph.Upstream {
					hops = nodes[i].Upstream
				}
				if hops >= q.Depth {
					last = append(last, nodes[i].ID)
				} else if hops >= 0 {
					inner = append(inner, nodes[i].ID)
				}
			}
		}
		side := "downstream"
		if dir == graph.Upstream {
			b.Writers, side = inner, "upstream"
		} else {
			b.Readers = inner
		}

		beyond, gaps, err := nodesBeyond(ctx, v, q, dir, inner, last)
		if err != nil {
			return b, err
		}
		for _, g := range gaps {
			b.own = append(b.own, doubt.OfGap(g))
			s.preventCaching(missIncomplete)
		}
		if len(beyond) > 0 {
			b.own = append(b.own, doubt.OfProblem(doubt.Depth, beyond,
				problem.DepthReached.New(side, report.Plural(q.Depth, "hop"))))
		}
	}
	return b, nil
}

// firstProbe is how many of the last nodes of a walk are tried first. Mostly one of them leads on, so that the others need not be read.
const firstProbe = 2

var errLeadsOn = errors.New("the lineage goes on")

func hasOrHasStore(list []graph.ID, id graph.ID) bool {
	return slices.Contains(list, id) || slices.Contains(list, id.Base())
}

// nodesBeyond returns some nodes that are one hop beyond the last ones of a walk, if there are any.
func nodesBeyond(
	ctx context.Context, v view.View, q *walk.LineageQuery, dir graph.Direction, inner, last []graph.ID,
) (beyond []graph.ID, gaps []view.Gap, _ error) {
	var known map[graph.ID]bool
	isKnown := func(id graph.ID) bool { return known[id] || known[id.Base()] }
	o := walk.WalkOptions{Direction: dir, Granularity: q.Granularity, Depth: 1, Kinds: q.Kinds, Origins: q.Filter.Origins}
	o.SkipUnseen = q.Filter.SkipUnseen
	for _, probe := range [][]graph.ID{last[:min(len(last), firstProbe)], last[min(len(last), firstProbe):]} {
		if len(probe) == 0 {
			break
		}
		seeds := make([]walk.Seed, len(probe))
		for i, id := range probe {
			seeds[i].ID = id
		}
		sum, err := walk.Walk(ctx, v, seeds, o, func(l walk.Level) error {
			if l.Depth == 0 {
				return nil
			}
			// Mostly the first node is new, which needs no map.
			if ids := l.IDs(); len(ids) > 0 {
				if first := slices.MinFunc(ids, graph.ID.Compare); !hasOrHasStore(inner, first) && !hasOrHasStore(last, first) {
					beyond = []graph.ID{first}
					return errLeadsOn
				}
			}
			if known == nil {
				known = make(map[graph.ID]bool, len(inner)+len(last))
				for _, id := range slices.Concat(inner, last) {
					known[id] = true
				}
			}
			if beyond = slices.DeleteFunc(slices.Clone(l.IDs()), isKnown); len(beyond) > 0 {
				return errLeadsOn
			}
			return nil
		})
		switch gaps = append(gaps, sum.Gaps...); {
		case errors.Is(err, errLeadsOn):
			return graph.SortedSet(beyond), gaps, nil
		case sum.TimedOut: // it may well go on
			return probe, gaps, nil
		case err != nil:
			return nil, nil, err
		}
	}
	return nil, gaps, nil
}
