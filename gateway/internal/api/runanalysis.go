package api

import (
	"context"
	"slices"
	"time"

	"headwater/analysis/health"
	"headwater/gateway/core"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// A runAnalysis has what the fields about runs share: today's graph, a time, and the nodes of the answer.
type runAnalysis struct {
	*session
	view *sharedView
	at   time.Time
	// isPast is set if the time was given.
	isPast bool
	// nodes is set by load.
	nodes *nodeList
	gaps  []view.Gap
}

// newRunAnalysis begins an analysis for the time in the argument at, or for now.
func newRunAnalysis(ctx context.Context, at *string) (a *runAnalysis, err error) {
	a = &runAnalysis{session: sessionOf(ctx), at: sessionOf(ctx).now(), isPast: at != nil}
	if at != nil {
		if a.at, err = parseTime("at", *at); err != nil {
			return nil, err
		}
		if err := a.checkRunsKept(ctx, "at", a.at); err != nil {
			return nil, err
		}
	}
	if a.view, err = a.session.view(ctx, view.At{}); err != nil {
		return nil, err
	}
	return a, nil
}

// declaredDeadlines returns when the catalog says that nodes are due.
func (s *session) declaredDeadlines(ctx context.Context, v view.View) (health.Declarations, error) {
	cores, err := core.DeclaredWithHistory(ctx, v, s.past(), s.catalogState(ctx))
	return core.Declarations(cores), err
}

// find returns the node in an argument.
func (a *runAnalysis) find(ctx context.Context, arg string, ref NodeRef) (*view.Node, error) {
	n, gaps, err := a.findNode(ctx, a.view, arg, ref, 0)
	a.gaps = append(a.gaps, gaps...)
	return n, err
}

// load loads the nodes of the answer with what is selected at the end of any of some paths.
func (a *runAnalysis) load(ctx context.Context, ids []graph.ID, paths ...[]string) (err error) {
	sel := selected(ctx).at(paths[0]...)
	for _, path := range paths[1:] {
		sel = sel.union(selected(ctx).at(path...))
	}
	ctx, cancel := a.readContext(ctx)
	defer cancel()
	var gaps []view.Gap
	a.nodes, gaps, err = newNodeList(ctx, a.session, a.view, sel, graph.SortedSet(slices.Clone(ids)))
	a.gaps = append(a.gaps, gaps...)
	return err
}

func (a *runAnalysis) process(id graph.ID) *process { return &process{a.nodes.get(id, nil)} }

// completeness returns the fields complete, truncated and gaps.
func (a *runAnalysis) completeness(cut bool, more ...[]view.Gap) (complete bool, truncated *Truncation, gaps []*view.Gap) {
	if gaps = a.gapPointers(append(more, a.view.gaps, a.gaps)...); cut {
		truncated = &Truncation{Reason: walk.CutLimit}
	}
	return len(gaps) == 0 && !cut, truncated, gaps
}

func (a *runAnalysis) finding(p *health.Problem) *Finding {
	return &Finding{
		Node: a.nodes.typed(p.Node), Kind: FindingKind(p.Kind), Since: formatTime(p.Since), Until: optionalTime(p.Until),
		Evidence: p.Evidence, EvidencePhrase: new(JSON(p.Phrase.Or(p.Evidence).JSON())), RunID: optional(p.Run),
	}
}

func (a *runAnalysis) findings(problems []health.Problem) (all []*Finding) {
	for i := range problems {
		all = append(all, a.finding(&problems[i]))
	}
	return all
}

func optionalTime(t time.Time) *string {
	if t.IsZero() {
		return nil
	}
	return new(formatTime(t))
}
