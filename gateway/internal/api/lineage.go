package api

import (
	"context"
	"fmt"
	"iter"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/ingest/naming"
	"headwater/internal/problem"
)

// A lineage implements the GraphQL type Lineage.
type lineage struct {
	Root        node
	Roots       []node
	answerNodes []walk.AnswerNode
	nodeList    *nodeList // of the answer nodes
	columns     *answerColumns
	edgeList    *edgeList
	Complete    bool
	Doubts      []*Doubt
	Certain     bool
	Truncated   *Truncation
	Changed     bool
	Gaps        []view.Gap
	Hidden      *Hidden
	Revision    string
}

// Nodes implements the GraphQL field Lineage.nodes.
func (l *lineage) Nodes() []lineageNode { return collect(l.nodes()) }

// nodes yields the nodes. Each is valid until the next one.
func (l *lineage) nodes() iter.Seq[*lineageNode] {
	return func(yield func(*lineageNode) bool) {
		n := &lineageNode{list: l.nodeList, columns: l.columns}
		for n.index, n.AnswerNode = range l.answerNodes {
			if !yield(n) {
				return
			}
		}
	}
}

// Edges implements the GraphQL field Lineage.edges.
func (l *lineage) Edges() []lineageEdge { return collect(l.edges()) }

// edges yields the edges. Each is valid until the next one.
func (l *lineage) edges() iter.Seq[*lineageEdge] { return l.edgeList.all }

func collect[T any](values iter.Seq[*T]) []T {
	list := []T{}
	for v := range values {
		list = append(list, *v)
	}
	return list
}

// A lineageNode implements the GraphQL type LineageNode.
type lineageNode struct {
	list    *nodeList
	columns *answerColumns
	index   int // in the answer
	walk.AnswerNode
}

// Node implements the GraphQL field LineageNode.node.
func (n *lineageNode) Node() node { return n.list.typed(n.ID) }

// A nodeBuffer has room for one node.
type nodeBuffer struct {
	typed typedNode
	node  view.Node
}

// node builds the node in b, where it is valid until the next call.
func (n *lineageNode) node(b *nodeBuffer) node { return b.typed.set(n.list.get(n.ID, &b.node)) }

// cachedJSON implements cachingObject.
func (n *lineageNode) cachedJSON() string { return n.columns.json(n.index) }

// cacheJSON implements cachingObject.
func (n *lineageNode) cacheJSON(json []byte) { n.columns.keep(n.list, n.ID, json) }

// Upstream implements the GraphQL field LineageNode.upstream.
func (n *lineageNode) Upstream() *int { return distance(n.AnswerNode.Upstream) }

// Downstream implements the GraphQL field LineageNode.downstream.
func (n *lineageNode) Downstream() *int { return distance(n.AnswerNode.Downstream) }

// distance returns nil for a node that does not lie in a direction, whose distance is negative.
func distance(hops int) *int {
	if hops < 0 {
		return nil
	}
	return &hops
}

// walkShare is the share of the remaining time that a walk may take. The rest is for loading the details of what it
// found.
const walkShare = 0.8

// checkBounds validates the arguments depth and limit.
func (q *query) checkBounds(depth, limit int) error {
	if depth < 0 {
		return badInput("depth: must be 0 or more, not %d", depth)
	}
	if limit < 1 || limit > q.options.MaxLimit {
		return badInput("limit: must be between 1 and %d, not %d", q.options.MaxLimit, limit)
	}
	return nil
}

// newWalk returns the walk for the arguments of a lineage, without its root.
func (q *query) newWalk(direction graph.Direction, granularity graph.Granularity, depth int, dependencies []graph.Kinds,
	filter *LineageFilter, limit int) (w walk.LineageQuery, err error) {
	if err := q.checkBounds(depth, limit); err != nil {
		return w, err
	}
	if err := checkFilter(filter); err != nil {
		return w, err
	}
	w = walk.LineageQuery{Direction: direction, Granularity: granularity, Depth: depth, Limit: limit, Filter: newNodeFilter(filter)}
	var operators []string
	if filter != nil {
		operators = filter.Operators
	}
	w.Kinds, err = parseKinds(dependencies, operators)
	return w, err
}

// Lineage implements the GraphQL field Query.lineage.
func (q *query) Lineage(ctx context.Context, of NodeRef, direction graph.Direction, granularity graph.Granularity,
	depth int, dependencies []graph.Kinds, filter *LineageFilter, asOf, atLeast *string, settled bool, limit int,
	after *string) (*lineage, error) {
	return q.CombinedLineage(ctx, []*NodeRef{&of}, direction, granularity, depth, dependencies, filter, asOf, atLeast, settled, limit, after)
}

// CombinedLineage implements the GraphQL field Query.combinedLineage.
func (q *query) CombinedLineage(ctx context.Context, refs []*NodeRef, direction graph.Direction, granularity graph.Granularity,
	depth int, dependencies []graph.Kinds, filter *LineageFilter, asOf, atLeast *string, settled bool, limit int,
	after *string) (*lineage, error) {
	of := collect(slices.Values(refs))
	if len(of) < 1 || len(of) > maxRoots {
		return nil, badInput("of: must have 1 to %d nodes, not %d", maxRoots, len(of))
	}
	walkQuery, err := q.newWalk(direction, granularity, depth, dependencies, filter, limit)
	if err != nil {
		return nil, err
	}
	sel := selected(ctx)
	walkQuery.After, walkQuery.NodesOnly = deref(after), !sel.has("edges", "groups") && !sel.at("hidden").has("temporary")
	walkQuery.OmitSources = !sel.at("edges").has("sources", "activity", "lastRunAt", "probe") && !sel.has("groups")
	walkQuery.ListPassed = wantsDoubts(ctx)
	at, err := parseAt(asOf, atLeast, of...)
	if err != nil {
		return nil, err
	}
	s := sessionOf(ctx)
	v, err := s.viewAfter(ctx, at, settled)
	if err != nil {
		return nil, err
	}
	want := sel.at("nodes", "node").union(sel.at("root")).union(sel.at("roots")).want()
	if sel.at("edges").hasOtherThan("__typename", "from", "to", "kinds", "coarse") || walkQuery.ListPassed {
		want &^= view.WantBrief
	}
	if walkQuery.Hiding = s.hiding(ctx, filter); walkQuery.Hiding != nil {
		want = want.Union(walkQuery.Hiding.Want)
	}
	roots, gaps, err := s.findRoots(ctx, v, of, &walkQuery, want)
	if e, ok := err.(*clientError); ok && e.code == codeNotFound && settled && len(v.gaps) > 0 {
		return nil, gapError("of: the node was not found, but the graph has not settled", v.gaps)
	}
	if err != nil {
		return nil, err
	}
	root := roots[0]
	walkQuery.Root, walkQuery.Filter.MoreTags = root.ID, s.markedTags(ctx, v, &walkQuery.Filter)
	walkCtx, cancel := s.readContextFor(ctx, walkShare)
	defer cancel()
	tasksCut, taskGaps, err := setRoots(walkCtx, v, &walkQuery, roots)
	if err != nil {
		return nil, fmt.Errorf("tasks of %s: %w", root.Name, err)
	}
	answer, err := q.walk(walkCtx, v.View, walkQuery)
	if err != nil {
		return nil, fmt.Errorf("lineage of %s: %w", root.Name, err)
	}
	l := &lineage{Changed: answer.Changed, Revision: formatRevisions(answer.Marks),
		Hidden: &Hidden{
			Filtered: answer.Filtered, Temporary: answer.Temporary, Unimportant: answer.Unimportant, Unseen: answer.Unseen,
		}}
	if sel.has("revision") || sel.has("changed") && (after != nil || answer.Truncated != nil) { // cursors have the revisions
		s.dependOnRevisions(ctx, answer.Marks)
	}
	if t := answer.Truncated; t != nil {
		l.Truncated = &Truncation{Reason: t.Reason, After: optional(t.After)}
		if t.Reason != walk.CutLimit {
			s.noteIncomplete(t.Reason)
		}
	}
	more, err := l.loadDetails(ctx, s, v, answer, granularity)
	if err != nil {
		return nil, fmt.Errorf("details of the lineage of %s: %w", root.Name, err)
	}
	l.Gaps = s.allGaps(v.gaps, gaps, taskGaps, answer.Gaps, more)
	l.Complete = answer.Truncated == nil && len(l.Gaps) == 0 && !tasksCut
	if !walkQuery.ListPassed {
		return l, nil
	}
	b, err := s.basisOfWalk(ctx, v.View, &walkQuery, answer)
	if err != nil {
		return nil, fmt.Errorf("doubts about the lineage of %s: %w", root.Name, err)
	}
	b.complete, b.truncated, b.gaps, b.usesTags = l.Complete, l.Truncated, l.Gaps, walkQuery.Filter.MoreTags != nil
	if tasksCut {
		b.cut = problem.TasksCut.New()
	}
	b.OtherRoots = answer.OtherRoots
	if len(answer.Nodes) <= 1 || len(roots) > 1 {
		for _, root := range roots {
			b.own = append(b.own, s.doubtOfAbsence(ctx, v, root)...)
		}
	}
	l.Doubts, l.Certain, err = s.doubts(ctx, v, b)
	return l, err
}

// prefetch tells a view of remote regions what the walk will read, before its root is looked up. The regions then
// return the root, its lineage and the details of nodes together, which saves round trips.
func (s *session) prefetch(v *sharedView, of NodeRef, q *walk.LineageQuery, want view.Want) {
	remote, ok := v.View.(walk.Prefetcher)
	if !ok {
		return
	}
	root, err := parseRef("of", of, slices.Sorted(maps.Keys(v.Marks())))
	if err != nil {
		return // findNode will report it
	}
	request := q.PartialRequest()
	request.Details, request.Want = true, want
	if root.names != nil {
		for i, n := range root.names {
			root.names[i] = naming.Typed(n)
		}
		remote.Prefetch(request, nil, root.names)
	} else {
		remote.Prefetch(request, []graph.ID{root.id}, nil)
	}
}

// loadDetails loads the selected details of the nodes and edges of an answer. It takes three reads at most: one for the
// nodes, one for the processes that make the edges, and one for what contributions report about the edges.
func (l *lineage) loadDetails(ctx context.Context, s *session, v *sharedView, answer *walk.Answer,
	granularity graph.Granularity) ([]view.Gap, error) {
	ctx, cancel := s.readContext(ctx)
	defer cancel()
	sel := selected(ctx)
	roots := append([]graph.ID{answer.Root}, answer.OtherRoots...)
	if each := sel.at("nodes", "node"); granularity == graph.Columns && !sel.has("groups") {
		l.columns = newAnswerColumns(s, v, each)
		l.columns.find(ctx, s, v, answer.Nodes, each.has("tags"))
	}
	ids := s.memory.allocIDs(len(answer.Nodes) + len(roots))
	for i, n := range answer.Nodes {
		if l.columns.json(i) == "" {
			ids = append(ids, n.ID)
		}
	}
	for _, root := range roots {
		if !slices.Contains(ids, root) { // a root is on one page only
			ids = append(ids, root)
		}
	}
	edges := newEdgeList(s, v, answer, granularity, sel.at("edges"))
	extra := edges.neededNodes()
	if sel.has("groups") { // they need names, owners and tags
		extra = append(extra, ids...)
	}
	nodes, gaps, err := newNodeList(ctx, s, v, sel.at("nodes", "node").union(sel.at("root")).union(sel.at("roots")), ids,
		extra...)
	if err != nil {
		return nil, err
	}
	l.Roots = nodes.allTyped(roots)
	l.Root, l.answerNodes, l.nodeList, l.edgeList = l.Roots[0], answer.Nodes, nodes, edges
	if sel.has("edges") {
		more, err := edges.load(ctx, nodes.nodes)
		if err != nil {
			return nil, err
		}
		gaps = append(gaps, more...)
	}
	return gaps, nil
}
