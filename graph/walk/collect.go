package walk

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/jobs/jobstate"
)

// A position orders the nodes of an answer: by level, then ID.
type position struct {
	level int32
	id    graph.ID
}

func (p position) compare(o position) int {
	return cmp.Or(cmp.Compare(p.level, o.level), p.id.Compare(o.id))
}

// A collectedNode is a node of the answer with its distances, -1 if it does not lie in that direction.
type collectedNode struct {
	handle   view.Handle
	level    int32
	up, down int32
}

// A collector computes one answer from one or two walks.
type collector struct {
	view    view.View
	handles view.HandleGraph
	// walked is handles as the query wants it to be seen. start sets it, because a partial walk replaces handles before.
	walked view.HandleGraph
	hiding *hidingGraph // nil unless the query hides nodes
	seen   seenGraph    // zero unless the query skips unseen flows
	query  LineageQuery
	// the last node of the page before
	skip position
	// roots are the first of nodes, in the same order.
	roots []view.Handle
	walks []*walker
	edges *edgeSet // nil unless edges are wanted
	*collectorMemory
	hidden   map[view.Handle]bool
	gaps     []view.Gap
	count    int // nodes after skip
	level    int // levels that all running walks have finished
	timedOut bool
}

func newCollector(v view.View, handles view.HandleGraph, q LineageQuery) *collector {
	g := &collector{view: v, handles: handles, query: q, skip: position{level: -1}, collectorMemory: collectorMemories.Get().(*collectorMemory), hidden: map[view.Handle]bool{}}
	if !q.NodesOnly {
		g.edges = newEdgeSet()
	}
	return g
}

func (g *collector) release() {
	for _, w := range g.walks {
		w.release()
	}
	g.edges.release()
	if len(g.indexes.words)+cap(g.sorted) <= maxPooledWords {
		g.indexes.reset()
		g.nodes = g.nodes[:0]
		collectorMemories.Put(g.collectorMemory)
	}
}

// collectorMemory is the memory of a collector. It is pooled.
type collectorMemory struct {
	nodes     []collectedNode
	indexes   handleMap // 1 + index in nodes, if there are two walks; at the end, in the sorted nodes
	handleBuf []view.Handle
	idBuf     []graph.ID
	sorted    []sortedNode
	order     []int32
	begins    []int32
	ranks     []uint32
	indexed   []indexedEdge
}

var collectorMemories = sync.Pool{New: func() any { return new(collectorMemory) }}

// start creates the walks.
func (g *collector) start(ctx context.Context) error {
	q := g.query
	g.walked = g.handles
	if q.Filter.Deleted != SkipDeleted {
		g.walked = deletedGraph{g.walked, q.Filter.Deleted}
	}
	if q.Filter.ActiveOnly {
		g.walked = activeGraph{g.walked, jobstate.NewIndex(g.view)}
	}
	if q.Filter.SkipUnseen {
		g.seen = newSeenGraph(g.walked)
		g.walked = g.seen
	}
	if q.Hiding != nil {
		g.hiding = newHidingGraph(g.walked, g.view, &q)
		g.walked = g.hiding
	}

	// Roots that are ordinary nodes of the walk share one search. Each of the others has a first hop of its own.
	var shared []view.Handle
	for _, r := range q.allRoots() {
		root, _ := g.handles.Handle(r.ID)
		g.roots = append(g.roots, root)
		g.nodes = append(g.nodes, collectedNode{handle: root, up: -1, down: -1})
		*g.indexes.at(root) = uint32(len(g.nodes))
		from := []view.Handle{root}
		for _, task := range r.Tasks {
			h, _ := g.handles.Handle(task)
			from = append(from, h)
		}
		if !r.Deleted && (r.ID.Kind() == graph.ProcessKind) == (q.Granularity == graph.Processes) {
			shared = append(shared, from...)
		} else if err := g.addWalks(ctx, r, from); err != nil {
			return err
		}
	}
	if len(shared) == 0 {
		return nil
	}
	return g.addWalks(ctx, Root{ID: g.handles.ID(shared[0])}, shared)
}

// addWalks creates a walk for each direction from some nodes, of which r is the first. A data store represents its
// columns, a process what it writes, and upstream the first hop follows its own flows only. When processes are walked, a
// data store is one hop away from its producers and consumers.
func (g *collector) addWalks(ctx context.Context, r Root, roots []view.Handle) error {
	q, root := &g.query, roots[0]
	for _, dir := range []graph.Direction{graph.Upstream, graph.Downstream} {
		if q.Direction != graph.Both && q.Direction != dir {
			continue
		}
		o := WalkOptions{Direction: dir, Granularity: q.Granularity, Depth: q.Depth, Kinds: q.Kinds, Origins: q.Filter.Origins}
		var seeds []handleSeed
		for _, h := range roots {
			seeds = append(seeds, handleSeed{handle: h})
		}
		switch process := r.ID.Kind() == graph.ProcessKind; {
		case process && q.Granularity != graph.Processes:
			written, err := g.uses(ctx, graph.Downstream, roots...)
			if err != nil {
				return err
			}
			seeds, o.FromDeleted = written, true
			if len(seeds) > 0 {
				if dir == graph.Upstream {
					o.First = r.ID
				}
				break
			}
			if dir == graph.Upstream {
				if seeds, err = g.uses(ctx, graph.Upstream, roots...); err != nil {
					return err
				}
				for i, s := range seeds {
					if !s.deleted {
						seeds[i].distance = 1
					}
					g.addRootEdge(s.handle, root, q.Granularity == graph.Columns)
				}
			}
		case !process && q.Granularity == graph.Processes:
			used, err := g.uses(ctx, dir, g.handles.Base(root))
			if err != nil {
				return err
			}
			for i, s := range used {
				used[i].distance = 1
				if dir == graph.Upstream {
					g.addRootEdge(s.handle, root, false)
				} else {
					g.addRootEdge(root, s.handle, false)
				}
			}
			seeds = used
		}
		if q.Depth < 1 {
			seeds = slices.DeleteFunc(seeds, func(s handleSeed) bool { return s.distance > 0 })
		}
		w := newWalker(g.walked, seeds, o, g.edges)
		if !o.First.IsZero() {
			read, err := g.uses(ctx, graph.Upstream, roots...)
			if err != nil {
				return err
			}
			for _, s := range read {
				if w.outputs[s.handle] {
					w.updated = append(w.updated, s.handle)
				}
			}
			w.tasks = r.Tasks
		}
		if q.Filter.selects() {
			w.filter = g.filter
		}
		g.walks = append(g.walks, w)
	}
	return nil
}

// addRootEdge adds an edge between a process next to the root, or the root itself, and a data store it uses.
func (g *collector) addRootEdge(from, to view.Handle, coarse bool) {
	if g.edges == nil || g.query.Depth < 1 {
		return
	}
	if e := g.edges.edge(from, to, 0); e != nil {
		e.coarse = e.coarse && coarse
	}
}

// uses returns what some nodes use, or are used by, as seeds at distance 0.
func (g *collector) uses(ctx context.Context, dir graph.Direction, nodes ...view.Handle) ([]handleSeed, error) {
	var to []handleSeed
	ask := view.FlowQuery{Layer: graph.UseLayer, Dir: dir}
	gaps, err := g.walked.Hops(ctx, nodes, &ask, nil, view.Emit{Hops: func(hops []view.Hop) error {
		for _, f := range hops {
			to = append(to, handleSeed{handle: f.To, deleted: f.ToDeleted})
		}
		return nil
	}})
	g.gaps = append(g.gaps, gaps...)
	slices.SortFunc(to, func(a, b handleSeed) int { return cmp.Compare(a.handle, b.handle) })
	return slices.Compact(to), err
}

// run advances the walks in turn, level by level, until each has ended or has enough nodes for the page. A deadline
// therefore cuts both at the same distance.
func (g *collector) run(ctx context.Context) error {
	for {
		running := false
		for _, w := range g.walks {
			if w.finished() {
				continue
			}
			running = true
			if g.query.Limit > 0 && len(g.walks) == 1 { // each of two walks may need what the other omits
				w.limit, w.after, w.afterLevel = g.query.Limit+1, g.skip.id, int(g.skip.level)
			}
			nodes, err := w.step(ctx)
			if err != nil && ctx.Err() != nil && errors.Is(err, ctx.Err()) {
				g.timedOut = true
				return nil
			}
			if err != nil {
				return err
			}
			g.collect(w, nodes)
		}
		g.level++
		if !running || g.query.Limit > 0 && g.count > g.query.Limit {
			return nil
		}
	}
}

// collect adds the nodes of one step.
func (g *collector) collect(w *walker, nodes []view.Handle) {
	level := int32(w.level - 1)
	g.nodes = slices.Grow(g.nodes, len(nodes))
	for _, h := range nodes {
		i := g.index(h, level)
		nearest := &g.nodes[i].down
		if w.options.Direction == graph.Upstream {
			nearest = &g.nodes[i].up
		}
		if distance := w.resultDistance(h); *nearest < 0 || distance < *nearest {
			*nearest = distance
		}
	}
}

// index returns a node's index in nodes, adding it if necessary. A single walk returns each node once.
func (g *collector) index(h view.Handle, level int32) int {
	if len(g.walks) > 1 || len(g.roots) > 1 || h == g.roots[0] {
		at := g.indexes.at(h)
		if *at != 0 {
			return int(*at - 1)
		}
		*at = uint32(len(g.nodes) + 1)
	}
	g.nodes = append(g.nodes, collectedNode{handle: h, level: level, up: -1, down: -1})
	if (len(g.hidden) == 0 || !g.hidden[h]) && (g.skip.level < level || g.skip.compare(position{level, g.handles.ID(h)}) < 0) {
		g.count++
	}
	return len(g.nodes) - 1
}

// filter hides the nodes that do not match, and returns those from which the walk goes on.
func (g *collector) filter(ctx context.Context, hs []view.Handle) ([]view.Handle, error) {
	ids := make([]graph.ID, len(hs))
	for i, h := range hs {
		ids[i] = g.handles.ID(h)
	}
	match, err := g.query.Filter.match(ctx, g.view, ids)
	if err != nil {
		return nil, err
	}
	var wanted []view.Handle
	for i, h := range hs {
		if match[ids[i]] || slices.Contains(g.roots, h) {
			wanted = append(wanted, h)
			continue
		}
		g.hidden[h] = true
		if g.query.Filter.PassThrough {
			wanted = append(wanted, h)
		}
	}
	return wanted, nil
}
