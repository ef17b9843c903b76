package api

import (
	"context"
	"fmt"
	"slices"

	"headwater/analysis/cause"
	"headwater/analysis/health"
	"headwater/analysis/upstream"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/doubt"
	"headwater/internal/phrase"
)

const maxConsequences = 100

// RootCause implements the GraphQL field Query.rootCause.
func (q *query) RootCause(ctx context.Context, of NodeRef, symptom *Symptom, at, since *string, first, limit int) (*RootCause, error) {
	if _, err := checkFirst(&first, 0); err != nil {
		return nil, err
	}
	if err := q.checkBounds(0, limit); err != nil {
		return nil, err
	}
	a, err := newRunAnalysis(ctx, at)
	if err != nil {
		return nil, err
	}
	question := cause.Query{At: a.at, Past: a.isPast, Limit: limit}
	if symptom != nil {
		question.Symptom = cause.Symptom(*symptom)
	}
	if since != nil {
		if question.Since, err = parseTime("since", *since); err != nil {
			return nil, err
		}
		if !question.Since.Before(a.at) {
			return nil, badInput("since: must be before %s", formatTime(a.at))
		}
		if err := a.checkVersionsKept(ctx, "since", question.Since); err != nil {
			return nil, err
		}
	} else {
		kept, err := a.retention(ctx)
		if err != nil {
			return nil, err
		}
		question.OldestVersion = kept.OldestVersion
	}
	root, err := a.find(ctx, "of", of)
	if err != nil {
		return nil, err
	}
	question.Root = root.ID
	found, err := a.findCauses(ctx, question)
	if err != nil {
		return nil, fmt.Errorf("root cause of %s: %w", root.Name, err)
	}
	suspects, ids := found.Suspects[:min(first, len(found.Suspects))], []graph.ID{root.ID}
	for _, s := range suspects {
		ids = append(append(ids, s.Node), s.Path...)
		for _, c := range s.Consequences[:min(maxConsequences, len(s.Consequences))] {
			ids = append(ids, c.Node)
		}
	}
	err = a.load(ctx, ids, []string{"root"}, []string{"suspects", "path"}, []string{"suspects", "cause", "node"}, []string{"suspects", "consequences", "node"})
	if err != nil {
		return nil, fmt.Errorf("root cause of %s: %w", root.Name, err)
	}
	r := &RootCause{Root: a.nodes.typed(root.ID), SuspectCount: len(found.Suspects), Examined: found.Examined}
	for _, s := range suspects {
		suspect := &RootCauseSuspect{
			Cause: a.finding(&s.Problem), Score: s.Score, Why: s.Why, Path: a.nodes.allTyped(s.Path), Hops: cause.Hops(s.Path),
			WhyPhrases:       encodePhrases(s.WhyPhrases),
			ConsequenceCount: len(s.Consequences),
		}
		for _, c := range s.Consequences[:min(maxConsequences, len(s.Consequences))] {
			suspect.Consequences = append(suspect.Consequences, a.finding(&c.Problem))
		}
		r.Suspects = append(r.Suspects, suspect)
	}
	r.Complete, r.Truncated, r.Gaps = a.completeness(found.Cut, found.Gaps)
	r.Doubts, r.Certain, err = a.doubts(ctx, a.view, basis{
		Scope: doubt.Scope{Writers: found.Nodes}, runsOf: found.Nodes, complete: r.Complete, truncated: r.Truncated, gaps: gapValues(r.Gaps),
	})
	return r, err
}

func (a *runAnalysis) findCauses(ctx context.Context, q cause.Query) (cause.Answer, error) {
	lineage, err := a.lineage(ctx)
	if err != nil {
		return cause.Answer{}, err
	}
	ctx, cancel := a.readContext(ctx)
	defer cancel()
	declared, err := a.declaredDeadlines(ctx, a.view)
	if err != nil {
		return cause.Answer{}, err
	}
	sources, err := a.causeSources(ctx, lineage, declared)
	if err != nil {
		return cause.Answer{}, err
	}
	return cause.Find(ctx, sources, q)
}

// causeSources returns what a search for causes reads, including the jobs that have only failed.
func (a *runAnalysis) causeSources(
	ctx context.Context, lineage view.View, declared health.Declarations,
) (cause.Sources, error) {
	s := cause.Sources{View: lineage, Reader: a.untracked().Reader, Runs: a.untracked().Runs, Declared: declared}
	s.Attempts = upstream.Attempts{}
	for _, lead := range a.knowledge(ctx).FailedJobs() {
		ids, err := a.view.restricted.Conceal(ctx, slices.Concat([]graph.ID{lead.Job}, lead.Writes, lead.TriedReads)...)
		if err == nil {
			err = s.Attempts.Add(ctx, a.view, ids[0], ids[1:1+len(lead.Writes)], ids[1+len(lead.Writes):])
		}
		if err != nil {
			return s, err
		}
	}
	return s, nil
}

func encodePhrases(phrases []phrase.Phrase) (list []JSON) {
	for _, p := range phrases {
		list = append(list, p.JSON())
	}
	return list
}
