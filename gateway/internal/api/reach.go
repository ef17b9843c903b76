package api

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/doubt"
)

// maxPairs is the number of pairs that Query.reaches takes.
const maxPairs = 1000

// A reachBatch answers the pairs of one field.
//
// It searches the unrestricted view, which has the same flows as that of a restricted reader and fetches them in fewer
// rounds. Only distances and doubts reach the client, and findDoubts conceals the nodes of these.
type reachBatch struct {
	session *session
	view    *sharedView
	whole   view.View
	kinds   graph.Kinds
	limit   int
	// gaps are the regions that were missing when the nodes were looked up.
	gaps []view.Gap
}

// A reachPair is a pair whose nodes have been found.
type reachPair struct {
	from, to *reachEnd
	result   *Reachability
	doubts   []doubt.Doubt
}

// A reachEnd is a node of a pair.
type reachEnd struct {
	// shown is the node in the view of the client.
	shown *view.Node
	// ids has the node in the unrestricted view, and then the members of a global table or the tasks of a DAG.
	ids []graph.ID
	// tasksCut is set if tasks may be missing.
	tasksCut bool
}

// A reachSearch is the search from one node, which all pairs with that node share.
type reachSearch struct {
	walk.ReachAnswer
	start *reachEnd
	pairs []*reachPair
}

// Reaches implements the GraphQL field Query.reaches.
func (q *query) Reaches(
	ctx context.Context, pairs []*NodePair, dependencies []graph.Kinds, asOf, atLeast *string, limit int,
) ([]*Reachability, error) {
	if len(pairs) > maxPairs {
		return nil, badInput("pairs: has %d pairs; the maximum is %d", len(pairs), maxPairs)
	}
	var refs []NodeRef
	for _, p := range pairs {
		refs = append(refs, *p.From, *p.To)
	}
	kinds, kindsErr := parseKinds(dependencies, nil)
	at, atErr := parseAt(asOf, atLeast, refs...)
	if err := cmp.Or(q.checkBounds(0, limit), kindsErr, atErr); err != nil {
		return nil, err
	}
	s := sessionOf(ctx)
	v, err := s.view(ctx, at)
	if err != nil {
		return nil, err
	}
	argument := func(i int) string { return fmt.Sprintf("pairs[%d].%s", i/2, [...]string{"from", "to"}[i%2]) }
	found, gaps, err := s.findNodes(ctx, v, refs, argument, view.WantBrief)
	if err != nil {
		return nil, err
	}

	b := &reachBatch{session: s, view: v, kinds: kinds, limit: limit, gaps: gaps}
	b.whole, _ = v.unrestricted()
	results, err := b.answer(ctx, found)
	if err != nil {
		return nil, fmt.Errorf("search between %d pairs: %w", len(pairs), err)
	}
	s.allGaps(b.gaps) // counts them
	return results, nil
}

// answer returns the results of the pairs whose two nodes follow each other in found.
func (b *reachBatch) answer(ctx context.Context, found []foundNode) ([]*Reachability, error) {
	ends, err := b.findEnds(ctx, foundIDs(found))
	if err != nil {
		return nil, err
	}
	results := make([]*Reachability, len(found)/2)
	byGranularity := map[graph.Granularity][]*reachPair{}
	for i := range results {
		results[i] = &Reachability{Answer: ReachUnknown}
		from, to := found[2*i], found[2*i+1]
		granularity, err := granularityOfPair(i, from, to)
		if err != nil {
			results[i].Error = newLookupFailure(err)
			continue
		}
		pair := &reachPair{from: ends[from.node.ID], to: ends[to.node.ID], result: results[i]}
		pair.from.shown, pair.to.shown = from.node, to.node
		byGranularity[granularity] = append(byGranularity[granularity], pair)
	}
	for _, granularity := range []graph.Granularity{graph.DataStores, graph.Processes, graph.Columns} {
		if err := b.decide(ctx, byGranularity[granularity], granularity); err != nil {
			return nil, err
		}
	}
	return results, nil
}

// granularityOfPair returns the granularity at which the pair at an index is searched, or why it can't be.
func granularityOfPair(index int, from, to foundNode) (graph.Granularity, error) {
	if err := cmp.Or(from.err, to.err); err != nil {
		return 0, err
	}
	switch from, to := from.node.ID, to.node.ID; {
	case from.Kind() != to.Kind():
		return 0, badInput("pairs[%d]: has a %s and a %s; pair a process with another, or ask about its data stores",
			index, kindOf(from), kindOf(to))
	case from.Kind() == graph.ProcessKind:
		return graph.Processes, nil
	case from.IsColumn() || to.IsColumn():
		return graph.Columns, nil
	}
	return graph.DataStores, nil
}

// findEnds returns the reachEnd for each of some nodes of the client's view.
func (b *reachBatch) findEnds(ctx context.Context, shown []graph.ID) (map[graph.ID]*reachEnd, error) {
	ctx, cancel := b.session.readContext(ctx)
	defer cancel()
	_, ids := b.view.unrestricted(shown...)
	bases, gaps, err := readNodes(ctx, &sharedView{View: b.whole}, basesOf(ids), view.WantBrief)
	if err == nil {
		err = prefetchUses(ctx, b.whole, ids)
	}
	if err != nil {
		return nil, err
	}
	nodes := make([]*view.Node, len(ids))
	for i, id := range ids {
		nodes[i] = bases[id.Base()]
	}
	tasks, err := tasksOfAll(ctx, b.whole, nodes)
	if err != nil {
		return nil, err
	}

	ends := make(map[graph.ID]*reachEnd, len(ids))
	for i, id := range ids {
		end, base := &reachEnd{ids: []graph.ID{id}}, nodes[i]
		ends[shown[i]] = end
		if base == nil { // its region is among the gaps
			continue
		}
		end.ids, end.tasksCut, gaps = append(end.ids, tasks[i].ids...), tasks[i].cut, append(gaps, tasks[i].gaps...)
		if base.Global == nil || base.Global.Table != base.ID {
			continue
		}
		for _, name := range base.Global.Members {
			member, err := b.whole.Resolve(ctx, id.WithBase(name))
			if err != nil {
				return nil, err
			}
			end.ids = append(end.ids, member)
		}
	}
	b.gaps = mergeGaps(b.gaps, gaps)
	return ends, nil
}

// decide sets the results of the pairs of one granularity.
func (b *reachBatch) decide(ctx context.Context, pairs []*reachPair, granularity graph.Granularity) error {
	o := walk.WalkOptions{
		Direction: graph.Downstream, Granularity: granularity, Depth: walk.Unlimited, Kinds: b.kinds, FromDeleted: true,
	}
	forward, err := b.search(ctx, pairs, o)
	if err != nil {
		return err
	}
	var open []*reachPair
	for _, s := range forward {
		s.pairs = slices.DeleteFunc(s.pairs, s.connects)
		open = append(open, s.pairs...)
	}
	forward = slices.DeleteFunc(forward, func(s *reachSearch) bool { return len(s.pairs) == 0 })
	if err := b.addDoubts(ctx, forward, o); err != nil {
		return err
	}

	// A job whose inputs are not known is downstream of nothing. It shows only upstream of what it writes.
	o.Direction = graph.Upstream
	undoubted := slices.DeleteFunc(slices.Clone(open), func(p *reachPair) bool { return len(p.doubts) > 0 })
	backward, err := b.search(ctx, undoubted, o)
	if err == nil {
		err = b.addDoubts(ctx, backward, o)
	}
	if err != nil {
		return err
	}
	return b.conclude(ctx, open)
}

// search runs one search downstream from each distinct beginning of some pairs, or upstream from each distinct end.
func (b *reachBatch) search(ctx context.Context, pairs []*reachPair, o walk.WalkOptions) ([]*reachSearch, error) {
	if len(pairs) == 0 {
		return nil, nil
	}
	var searches []*reachSearch
	var queries []walk.ReachQuery
	indexes := map[*reachEnd]int{}
	for _, p := range pairs {
		start, targets := p.from, p.to.ids
		if o.Direction == graph.Upstream {
			start, targets = p.to, nil
		}
		i, known := indexes[start]
		if !known {
			i, indexes[start] = len(searches), len(searches)
			searches = append(searches, &reachSearch{start: start})
			queries = append(queries, walk.ReachQuery{From: start.ids})
		}
		searches[i].pairs = append(searches[i].pairs, p)
		queries[i].To = append(queries[i].To, targets...)
	}

	ctx, cancel := b.session.readContextFor(ctx, walkShare)
	defer cancel()
	answers, err := walk.Reach(ctx, b.whole, queries, o, b.limit)
	for i, a := range answers {
		searches[i].ReachAnswer = a
		if a.Cut == walk.CutDeadline || len(a.Gaps) > 0 {
			b.session.preventCaching(missIncomplete)
		}
	}
	return searches, err
}

// connects reports whether the search has found the end of a pair, and sets the pair's result if so.
func (s *reachSearch) connects(p *reachPair) bool {
	for _, id := range p.to.ids {
		if hops, found := s.Distances[id]; found && (p.result.Distance == nil || hops < *p.result.Distance) {
			p.result.Answer, p.result.Distance = ReachYes, &hops
		}
	}
	return p.result.Answer == ReachYes
}
