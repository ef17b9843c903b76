package search

import (
	"context"
	"slices"
	"time"

	"headwater/gateway/border"
	"headwater/gateway/internal/derived"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
)

// propose asks a region for the best matches in its index.
const propose call.Method[question, proposals] = "words"

// A question is a Request as a region gets it.
type question struct {
	Text           string
	Similar        bool
	Filter         view.SearchQuery
	OtherNamespace string
	After          proposal
	Limit          int
	// Wait is how long the region may wait for its index.
	Wait time.Duration
}

// A proposal is a Rank, by the name that a region has for the node.
type proposal struct {
	Order uint32
	ID    graph.ID
}

type proposals struct {
	Best []proposal
	// Behind is set if the index may lack changes.
	Behind bool
}

// maxRegionWait limits question.Wait, so that a region answers before gateways give up on it.
const maxRegionWait = time.Second

// Serve makes a region answer the searches of gateways.
func (t *Tracker) Serve(s *call.Server) {
	propose.Handle(s, func(ctx context.Context, q question) (a proposals, _ error) {
		waiting, cancel := context.WithTimeout(ctx, q.Wait)
		defer cancel()
		x, current := t.Await(waiting)
		r := Request{Query: newQualifiedQuery(q.Text, q.Similar), Filter: q.Filter, OtherNamespace: q.OtherNamespace, After: Rank{order: q.After.Order, ID: q.After.ID}}
		if a.Behind = !current; x == nil || r.Query == nil {
			return a, nil
		}
		ranks, err := x.search(ctx, &r, q.Limit)
		for _, rank := range ranks {
			a.Best = append(a.Best, proposal{rank.order, rank.ID})
		}
		return a, err
	})
}

// Find is like the function [Find], with the tracker's index or those of the regions. It first waits for these to have all changes,
// for at most wait. With 0 it takes them as they are, and the page does not say whether they are behind. t may be nil.
func (t *Tracker) Find(ctx context.Context, v view.View, r Request, wait time.Duration) (Page, error) {
	if t == nil || r.Query == nil {
		return Page{}, nil
	}
	g, err := t.feed.Graph()
	if err != nil {
		return Page{}, err
	}
	var gaps []view.Gap
	behind := false
	page, err := find(ctx, v, r, func(r *Request, limit int) ([]Rank, error) {
		defer func() { wait = 0 }()

		// Several regions may have a node, and its best rank counts. To tell which that is, they are asked from the first one on.
		q := question{r.Query.text, r.Query.similar, r.Filter, r.OtherNamespace, proposal{}, limit, min(wait, maxRegionWait)}
		if g.Index == nil || g.Index.Len() == 0 {
			q.After = proposal{r.After.order, r.After.ID}
		}
		for ; ; q.Limit, q.Wait = 4*q.Limit, 0 {
			answers, missing, ok := derived.AskAll(ctx, g, propose, q)
			if !ok {
				break
			}
			gaps = append(gaps, missing...)
			behind = behind || q.Wait > 0 && slices.ContainsFunc(answers, func(a proposals) bool { return a.Behind })
			if ranks, all := merge(answers, q.Limit, g.Index, r.After); all || len(ranks) >= limit {
				return ranks[:min(limit, len(ranks))], ctx.Err()
			}
		}

		waiting, cancel := context.WithTimeout(ctx, wait)
		defer cancel()
		x, current := t.Await(waiting)
		if behind = behind || wait > 0 && !current; x == nil {
			return nil, nil
		}
		return x.search(ctx, r, limit)
	})
	page.Gaps, page.Behind = append(page.Gaps, gaps...), behind
	return page, err
}

// merge returns the ranks after one in the answers of regions that were asked for limit each, as far as none can be missing, and one
// for each node. all is set if the regions have no others.
func merge(answers []proposals, limit int, index *border.Index, after Rank) (ranks []Rank, all bool) {
	all = true
	for _, a := range answers {
		all = all && len(a.Best) < limit
		for _, p := range a.Best {
			ranks = append(ranks, Rank{order: p.Order, ID: p.ID})
		}
	}
	slices.SortFunc(ranks, Rank.compare)
	if !all {
		ranks = ranks[:limit]
	}
	seen := make(map[graph.ID]bool, len(ranks))
	return slices.DeleteFunc(ranks, func(r Rank) bool {
		node := r.ID.WithBase(index.Node(r.ID.Base()))
		repeated := seen[node]
		seen[node] = true
		return repeated || r.compare(after) <= 0
	}), all
}
