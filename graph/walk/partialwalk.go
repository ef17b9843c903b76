package walk

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"headwater/graph"
	"headwater/graph/view"
)

// Partial runs a partial walk over any view of a region, as PartialWalker.PartialWalk does. If ctx ends first, or the
// result reaches its maximum size, lists are missing; those that are there are complete.
func Partial(ctx context.Context, v view.View, q PartialRequest, to PartialReceiver) (*PartialWalk, error) {
	return partial(ctx, v, q, to, maxPartialHops)
}

// partial is Partial with a maximum number of hops.
func partial(ctx context.Context, v view.View, q PartialRequest, to PartialReceiver, most int) (*PartialWalk, error) {
	l := &partialWalk{view: v, request: q, result: &PartialWalk{}, partialMemory: partialMemories.Get().(*partialMemory), maxHops: most}
	defer l.release()
	if err := l.run(ctx); err != nil && !errors.Is(err, errPartialFull) {
		if ctx.Err() == nil || !errors.Is(err, ctx.Err()) {
			return nil, err
		}
		l.result.TimedOut = true
	}
	if l.result.TimedOut {
		// Describing what was found takes little time, and the result is useless without it.
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(context.WithoutCancel(ctx), detailsGrace)
		defer cancel()
	}
	if err := cmp.Or(l.loadNames(ctx), l.findNested(ctx)); err != nil {
		return nil, err
	}
	first, coming := l.detailOrder()
	if err := l.details(ctx, first, nil); err != nil {
		return nil, err
	}
	if to.Flows != nil {
		if err := to.Flows(l.result); err != nil {
			return nil, err
		}
	}
	if err := l.details(ctx, coming, to.Node); err != nil {
		return nil, err
	}
	return l.result, nil
}

// A partialWalk computes a [PartialWalk].
type partialWalk struct {
	view    view.View
	request PartialRequest
	result  *PartialWalk
	*partialMemory
	hops    int // number of hops in result, at most maxHops
	maxHops int

	recorders []*recorder
}

// partialMemory is memory for computing a partial walk. It is pooled.
type partialMemory struct {
	indexes  map[graph.ID]uint32 // indexes in PartialWalk.IDs
	keys     map[graph.Key]uint32
	lists    map[listKey]bool
	reached  []uint32   // indexes of the nodes whose details are wanted
	frontier []graph.ID // a buffer
}

var partialMemories = sync.Pool{New: func() any {
	return &partialMemory{indexes: map[graph.ID]uint32{}, keys: map[graph.Key]uint32{}, lists: map[listKey]bool{}}
}}

// maxPartialHops is the maximum number of hops in a partial walk, of 20 bytes each. Lists beyond that are omitted, and
// requested again if they are needed.
const maxPartialHops = 4 << 20

// errPartialFull ends a walk that has reached its maximum size.
var errPartialFull = errors.New("the partial walk has reached its size limit")

// A listKey identifies a list of flows in a partial walk.
type listKey struct {
	node       uint32
	layer      graph.Layer
	dir        graph.Direction
	whole      bool
	coarseOnly bool
}

func (l *partialWalk) run(ctx context.Context) error {
	if !l.request.Root.IsZero() {
		root, err := l.view.Resolve(ctx, l.request.Root)
		if err != nil {
			return err
		}
		l.result.Resolved = append(l.result.Resolved, root)
		if err := l.walkFromRoot(ctx, root); err != nil {
			return err
		}
	}
	seeds := map[graph.Direction][]Seed{}
	for _, s := range l.request.Seeds {
		id, err := l.view.Resolve(ctx, s.ID)
		if err != nil {
			return err
		}
		l.result.Resolved = append(l.result.Resolved, id)
		if s.Distance < l.request.Depth {
			seeds[s.Dir] = append(seeds[s.Dir], Seed{id, s.Distance})
		}
	}
	for _, dir := range []graph.Direction{graph.Upstream, graph.Downstream} {
		if err := l.walkFrom(ctx, dir, seeds[dir]); err != nil {
			return err
		}
	}
	return l.readLists(ctx)
}

// readLists reads the lists that the request asks for.
func (l *partialWalk) readLists(ctx context.Context) error {
	asks := map[ListRequest][]graph.ID{}
	var order []ListRequest
	for _, a := range l.request.Lists {
		id, err := l.view.Resolve(ctx, a.ID)
		if err != nil {
			return err
		}
		l.result.Resolved = append(l.result.Resolved, id)
		if own := l.handles(); own != nil && !hasHandle(own, id) {
			l.result.WithoutFlows = append(l.result.WithoutFlows, id)
			continue
		}
		ask := ListRequest{Layer: a.Layer, Dir: a.Dir, IncludeColumns: a.IncludeColumns, CoarseOnly: a.CoarseOnly}
		if asks[ask] == nil {
			order = append(order, ask)
		}
		asks[ask] = append(asks[ask], id)
	}
	for _, a := range order {
		ids := asks[a]
		slices.SortFunc(ids, graph.ID.Compare)
		r := l.recording(view.HandlesOf(l.view, ids...))
		var handles []view.Handle
		for _, id := range slices.Compact(ids) {
			h, _ := r.Handle(id)
			handles = append(handles, h)
		}
		ask := view.FlowQuery{Layer: a.Layer, Dir: a.Dir, IncludeColumns: a.IncludeColumns, CoarseOnly: a.CoarseOnly}
		gaps, err := r.Hops(ctx, handles, &ask, nil, view.Emit{Hops: func([]view.Hop) error { return nil }})
		if l.gaps(gaps); err != nil {
			return err
		}
	}
	return nil
}

// handles returns the handles that the view has, or nil.
func (l *partialWalk) handles() view.HandleGraph {
	if n, ok := l.view.(view.HandleView); ok {
		return n.Handles()
	}
	return nil
}

// walkFromRoot walks from the root of the whole walk, as Lineage does.
func (l *partialWalk) walkFromRoot(ctx context.Context, root graph.ID) error {
	q := LineageQuery{Root: root, Direction: l.request.Direction, Granularity: l.request.Granularity, Depth: l.request.Depth, Kinds: l.request.Kinds, Filter: NodeFilter{Origins: l.request.Origins}, Limit: l.request.Limit, NodesOnly: true}
	if q.Granularity == graph.DataStores {
		q.Root = root.Base()
	}
	if l.request.Details {
		l.reached = append(l.reached, l.index(root), l.index(q.Root))
	}
	if own := l.handles(); own != nil && !hasHandle(own, q.Root) && !hasHandle(own, q.Root.Base()) {
		l.result.WithoutFlows = append(l.result.WithoutFlows, q.Root, q.Root.Base())
		return nil
	}
	g := newCollector(l.view, view.HandlesOf(l.view, q.Root), q)
	defer g.release()
	r := l.recording(g.handles)
	g.handles = r
	if err := g.start(ctx); err != nil {
		return err
	}
	err := g.run(ctx)
	l.result.TimedOut = l.result.TimedOut || g.timedOut
	found := make([]reachedNode, len(g.nodes))
	for i := range g.nodes {
		found[i] = reachedNode{r.index(g.nodes[i].handle), g.nodes[i].level}
	}
	l.addReached(found, 0)
	l.gaps(g.gaps)
	for _, w := range g.walks {
		l.gaps(w.gaps)
	}
	return err
}

// A reachedNode is a node that the walk has reached: its index in PartialWalk.IDs, and the level.
type reachedNode struct {
	at    uint32
	level int32
}

// addReached records nodes whose details are wanted, after count others. An answer rarely needs more than the nearest
// Limit nodes; details of others are requested separately.
func (l *partialWalk) addReached(found []reachedNode, after int) {
	if !l.request.Details {
		return
	}
	if most := max(0, l.request.Limit-after); l.request.Limit > 0 && len(found) > most {
		slices.SortFunc(found, func(a, b reachedNode) int {
			return cmp.Or(cmp.Compare(a.level, b.level), l.result.IDs[a.at].Compare(l.result.IDs[b.at]))
		})
		found = found[:most]
	}
	for _, f := range found {
		l.reached = append(l.reached, f.at)
	}
}

// walkFrom walks from seeds in one direction.
func (l *partialWalk) walkFrom(ctx context.Context, dir graph.Direction, seeds []Seed) error {
	own := l.handles()
	var ids []graph.ID
	var from []Seed
	for _, s := range seeds {
		if own != nil {
			if _, ok := own.Handle(s.ID); !ok {
				l.result.WithoutFlows = append(l.result.WithoutFlows, s.ID)
				if !s.ID.IsColumn() {
					continue
				}
				// The flows of its data store as a whole affect the column, too.
				if s.ID = s.ID.Base(); !hasHandle(own, s.ID) {
					l.result.WithoutFlows = append(l.result.WithoutFlows, s.ID)
					continue
				}
			}
		}
		ids, from = append(ids, s.ID), append(from, s)
	}
	if len(from) == 0 {
		return nil
	}
	r := l.recording(view.HandlesOf(l.view, ids...))
	numbered := make([]handleSeed, len(from))
	for i, s := range from {
		h, _ := r.Handle(s.ID)
		numbered[i] = handleSeed{handle: h, distance: s.Distance}
	}
	w := newWalker(r, numbered, WalkOptions{Direction: dir, Granularity: l.request.Granularity, Depth: l.request.Depth, Kinds: l.request.Kinds, Origins: l.request.Origins, FromDeleted: true}, nil)
	defer w.release()
	count := 0
	for !w.done && (l.request.Limit == 0 || count < l.request.Limit) {
		nodes, err := w.step(ctx)
		if err != nil {
			return err
		}
		found := make([]reachedNode, len(nodes))
		for i, h := range nodes {
			found[i].at = r.index(h)
		}
		l.addReached(found, count)
		count += len(nodes)
	}
	l.gaps(w.gaps)
	return nil
}

func hasHandle(n view.HandleGraph, id graph.ID) bool {
	_, ok := n.Handle(id)
	return ok
}

func (l *partialWalk) gaps(gaps []view.Gap) {
	for _, g := range gaps {
		if !slices.Contains(l.result.Gaps, g) {
			l.result.Gaps = append(l.result.Gaps, g)
		}
	}
}

// index returns the index of a node in PartialWalk.IDs, adding it if necessary.
func (l *partialWalk) index(id graph.ID) uint32 {
	i, ok := l.indexes[id]
	if !ok {
		i = uint32(len(l.result.IDs))
		l.indexes[id] = i
		l.result.IDs = append(l.result.IDs, id)
	}
	return i
}

// loadNames adds the names of data stores that have several or are deleted.
func (l *partialWalk) loadNames(ctx context.Context) error {
	seen := map[graph.ID]bool{}
	for _, list := range [...][]graph.ID{l.result.Resolved, l.result.IDs} {
		for _, id := range list {
			if id = id.Base(); id.Kind() != graph.DataStoreKind || seen[id] {
				continue
			}
			seen[id] = true
			s, err := view.NodeNamesOf(ctx, l.view, id)
			if err != nil {
				return err
			}
			if s.Deleted || len(s.Names) > 1 {
				l.result.Names = append(l.result.Names, s)
			}
		}
	}
	return nil
}

// detailOrder returns the nodes whose details are wanted: first what the request names, then, as pending, the others
// that were reached.
func (l *partialWalk) detailOrder() (first, coming []graph.ID) {
	if !l.request.Details {
		return nil, nil
	}
	taken := make([]bool, len(l.result.IDs), 2*len(l.result.IDs)+2*len(l.result.Resolved))
	// calls f with a node, and with its data store if columns are walked, each once
	each := func(at uint32, f func(at uint32, id graph.ID)) {
		for {
			for int(at) >= len(taken) {
				taken = append(taken, false)
			}
			id := l.result.IDs[at]
			if taken[at] || id.IsHub() {
				return
			}
			taken[at] = true
			if f(at, id); l.request.Granularity != graph.Columns || !id.IsColumn() {
				return
			}
			at = l.index(id.Base())
		}
	}
	entered := len(l.request.Seeds)
	if !l.request.Root.IsZero() {
		entered++
	}
	for _, id := range l.result.Resolved[:min(entered, len(l.result.Resolved))] {
		each(l.index(id), func(_ uint32, id graph.ID) { first = append(first, id) })
	}
	for _, at := range l.reached {
		each(at, func(at uint32, id graph.ID) {
			l.result.Pending = append(l.result.Pending, at)
			coming = append(coming, id)
		})
	}
	return first, coming
}

// details reads the details of nodes and passes them to node, or adds them to the result if that is nil. If time runs
// out some are missing: flows without details are still useful.
func (l *partialWalk) details(ctx context.Context, of []graph.ID, node func(*view.Node) error) error {
	if len(of) == 0 {
		return nil
	}
	if node == nil {
		l.result.Nodes = slices.Grow(l.result.Nodes, len(of))
		node = func(n *view.Node) error {
			l.result.Nodes = append(l.result.Nodes, *n)
			return nil
		}
	}
	var one view.Node
	gaps, err := l.view.Nodes(ctx, of, l.request.Want, func(n view.Node) error {
		if one = n; l.request.Want == view.WantBrief {
			f := &n.Facts
			one.Facts = graph.Facts{Kind: f.Kind, Platform: f.Platform, URL: f.URL, Display: f.Display}
		}
		return node(&one)
	})
	l.gaps(gaps)
	if err != nil && ctx.Err() != nil && errors.Is(err, ctx.Err()) {
		l.result.TimedOut = true
		return nil
	}
	return err
}

// detailsGrace is how long a partial walk that ran out of time may take to describe what it found.
const detailsGrace = 50 * time.Millisecond
