package walk

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
)

// A LineageQuery asks for the lineage of one node, or of several together.
type LineageQuery struct {
	Root        graph.ID
	Direction   graph.Direction
	Granularity graph.Granularity
	Depth       int
	Kinds       graph.Kinds // 0 means all but Control
	Filter      NodeFilter
	// Limit is the maximum number of nodes, nearest first; 0 is no limit.
	Limit int
	// After continues a truncated answer: it is the cursor in its Truncation.
	After string
	// NodesOnly omits the edges.
	NodesOnly bool
	// OmitSources leaves Edge.Sources empty. That saves a third of the time if three sources report each job.
	OmitSources bool
	// ListPassed asks for Answer.Passed.
	ListPassed bool
	// Hiding, unless nil, leaves out unimportant nodes.
	Hiding *Hiding
	// Tasks are processes whose lineage counts as that of the root, which is their parent; see [view.Tasks].
	Tasks []graph.ID
	// Roots, unless empty, replaces Root and Tasks. The answer is the union of their lineages, with the distances from the
	// nearest root.
	Roots []Root
}

// An Answer is the lineage of a node, or one page of it.
type Answer struct {
	// Root is the first of the roots, and OtherRoots has the rest, each once.
	Root       graph.ID
	OtherRoots []graph.ID
	// Nodes are sorted by distance, then ID.
	Nodes []AnswerNode
	// Edges are sorted by the IDs of their ends. An edge is on the page of the end that is further away, or, if it
	// closes a cycle, possibly on a later one, but on one page only. An edge through hidden nodes may lack sources that
	// only a later page finds.
	Edges     []Edge
	Truncated *Truncation
	// Changed is set if the graph has changed since the page before.
	Changed bool
	Gaps    []view.Gap
	// Filtered is the number of nodes that the filter removed.
	Filtered int
	// Temporary is the number of deleted data stores that edges pass through. It is 0 without edges.
	Temporary int
	// Unimportant is the number of data stores or processes that LineageQuery.Hiding left out.
	Unimportant int
	// Unseen is the number of nodes next to the answer that NodeFilter.SkipUnseen left out.
	Unseen int
	Marks  map[string]graph.Mark
	// Passed are the nodes that the walk went through and that are not among Nodes: those of earlier pages, and those that are filtered,
	// unimportant or deleted. They are in no order, and only there with LineageQuery.ListPassed.
	Passed []AnswerNode
}

// Complete reports whether the answer was neither cut nor missing a part of the graph.
func (a *Answer) Complete() bool { return a.Truncated == nil && len(a.Gaps) == 0 }

// An AnswerNode is a node with its distance from the root in each direction, -1 if it was not found in that direction.
// In a truncated answer a node that lies in both directions may have only one of them.
type AnswerNode struct {
	ID                   graph.ID
	Upstream, Downstream int
}

// Distance returns the smaller distance, negative if it is upstream.
func (n AnswerNode) Distance() int {
	if n.Downstream >= 0 && (n.Upstream < 0 || n.Downstream <= n.Upstream) {
		return n.Downstream
	}
	return -n.Upstream
}

// A Truncation gives the reason why an answer was cut, and a cursor to continue if that is possible.
type Truncation struct{ Reason, After string }

// The reasons for truncation.
const (
	CutLimit    = "LIMIT"
	CutDeadline = "DEADLINE"
	CutEdges    = "EDGES"
)

// Lineage runs the query over any view. If ctx ends early, the answer has what was found until then, nearest nodes
// first, and is marked as truncated.
func Lineage(ctx context.Context, v view.View, q LineageQuery) (a *Answer, err error) {
	gaps, err := fetchAndWalk(ctx, v, q.PartialRequest(), func(v view.View) error {
		a, err = answerOver(ctx, v, q)
		return err
	})
	for _, gap := range gaps {
		if !slices.Contains(a.Gaps, gap) {
			a.Gaps = append(a.Gaps, gap)
		}
	}
	return a, err
}

// answerOver runs the query over what the view has.
func answerOver(ctx context.Context, v view.View, q LineageQuery) (*Answer, error) {
	if err := q.resolveRoots(ctx, v); err != nil {
		return nil, err
	}
	return withHandles(v, q.startIDs(), func(g view.HandleGraph) (*Answer, error) { return collect(ctx, v, g, q) })
}

// collect runs a query whose roots are resolved.
func collect(ctx context.Context, v view.View, handles view.HandleGraph, q LineageQuery) (*Answer, error) {
	a := &Answer{Root: q.Root, Marks: v.Marks()}
	for _, r := range q.Roots[1:] {
		a.OtherRoots = append(a.OtherRoots, r.ID)
	}
	g := newCollector(v, handles, q)
	defer g.release()
	if q.After != "" {
		c, id, err := parseCursor(q.After, q.hash())
		if err != nil {
			return nil, err
		}
		g.skip = position{int32(c.Level), id}
		a.Changed = c.Marks != q.hashState(a.Marks)
	}
	if err := g.start(ctx); err != nil {
		return nil, err
	}
	if err := g.run(ctx); err != nil {
		return nil, err
	}
	if w, ok := v.(RemoteWalk); ok && w.NeedsFetch(ctx) {
		return a, nil // the walk will be repeated with more flows
	}
	g.finish(a)
	a.Unseen = g.seen.countSkipped(a.Nodes)
	return a, nil
}
