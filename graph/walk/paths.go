package walk

import (
	"context"
	"errors"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
)

// A PathQuery asks for the shortest paths between two nodes in the direction of the data.
type PathQuery struct {
	From, To    graph.ID
	Granularity graph.Granularity
	Kinds       graph.Kinds
	MaxDepth    int
	// First is the maximum number of paths.
	First int
}

// Paths are the shortest paths between two nodes. A path that enters a data store as a whole and leaves it by a column
// lists both.
type Paths struct {
	Paths [][]graph.ID
	// Complete is set if these are all the shortest paths, or if there certainly is none.
	Complete bool
	Gaps     []view.Gap
}

// GetPaths runs a PathQuery over any view.
func GetPaths(ctx context.Context, v view.View, q PathQuery) (p *Paths, err error) {
	// The members of a global table count as the table.
	var members []graph.ID
	if _, err := v.Nodes(ctx, []graph.ID{q.To.Base()}, view.WantBrief, func(n view.Node) error { // the walk finds the gaps
		if n.Global != nil && n.Global.Table == n.ID {
			members = n.Global.Members
		}
		return nil
	}); err != nil && ctx.Err() == nil {
		return nil, err
	}

	request := PartialRequest{Granularity: q.Granularity, Depth: q.MaxDepth, Kinds: q.Kinds, Limit: pathPrefetch}
	gaps, err := fetchAndWalk(ctx, v, request, func(v view.View) error {
		p, err = paths(ctx, v, q, members)
		return err
	})
	for _, gap := range gaps {
		if p.Complete = false; !slices.Contains(p.Gaps, gap) {
			p.Gaps = append(p.Gaps, gap)
		}
	}
	return p, err
}

func paths(ctx context.Context, v view.View, q PathQuery, members []graph.ID) (*Paths, error) {
	from, err := v.Resolve(ctx, q.From)
	if err != nil {
		return nil, err
	}
	to, err := v.Resolve(ctx, q.To)
	if err != nil {
		return nil, err
	}
	if q.Granularity == graph.DataStores {
		from, to = from.Base(), to.Base()
	}
	targets := []graph.ID{to}
	for _, member := range members {
		target, err := v.Resolve(ctx, to.WithBase(member))
		if err != nil {
			return nil, err
		}
		targets = append(targets, target)
	}
	if slices.Contains(targets, from) {
		return &Paths{Paths: [][]graph.ID{{from}}, Complete: true}, nil
	}
	q.From = from
	return withHandles(v, append([]graph.ID{from}, targets...), func(g view.HandleGraph) (*Paths, error) {
		return findPaths(ctx, v, g, q, targets)
	})
}

// findPaths finds the paths from q.From to any of targets. All of these are resolved.
func findPaths(ctx context.Context, v view.View, g view.HandleGraph, q PathQuery, targets []graph.ID) (*Paths, error) {
	p := &pathfinder{first: q.First, paths: &Paths{Complete: true}, to: map[view.Handle]view.Handle{}, columns: columnPaths{}}
	p.from, _ = g.Handle(q.From)
	for _, target := range targets {
		h, _ := g.Handle(target)
		p.to[g.Base(h)] = h
	}
	p.walker = newWalker(g, []handleSeed{{handle: p.from}}, WalkOptions{Direction: graph.Downstream, Granularity: q.Granularity, Depth: q.MaxDepth, Kinds: q.Kinds}, newEdgeSet())
	defer p.edges.release()
	defer p.release()
	for !p.finished() {
		if _, err := p.step(ctx); err != nil {
			if ctx.Err() != nil && errors.Is(err, ctx.Err()) {
				p.paths.Complete = false
				break
			}
			return nil, err
		}
		if beside := p.columnsBeside(targets); len(beside) > 0 {
			if err := p.columns.load(ctx, v, append(beside, targets...)); err != nil {
				return nil, err
			}
		}
		if ends := p.ends(); len(ends) > 0 {
			p.collect(ends)
			break
		}
	}
	p.paths.Gaps = p.gaps
	p.paths.Complete = p.paths.Complete && !p.edges.cut && len(p.gaps) == 0
	return p.paths, nil
}

// A pathfinder is a walk that stops at its destination and remembers edges.
type pathfinder struct {
	*walker
	from view.Handle
	// to has the destinations, by their data stores.
	to    map[view.Handle]view.Handle
	first int
	paths *Paths
	pred  map[view.Handle][]view.Handle
	// columns has the destinations and the columns that were reached beside them.
	columns columnPaths
}

func (p *pathfinder) sort(hs []view.Handle) {
	slices.SortFunc(hs, func(a, b view.Handle) int { return p.handles.ID(a).Compare(p.handles.ID(b)) })
}

// ends returns the nodes of the last level that count as the destination: the node itself, its data store if that
// represents all its columns, a column of a destination that is a data store, or a column that overlaps it.
func (p *pathfinder) ends() []view.Handle {
	var ends []view.Handle
	nearest := -1
	p.distances.each(func(h view.Handle, v uint32) {
		base := p.handles.Base(h)
		to, ok := p.to[base]
		if !ok || h != to && !p.columns.overlap(p.handles.ID(h), p.handles.ID(to)) &&
			!(p.options.Granularity == graph.Columns && base.Class() == view.DataStoreClass &&
				(to.Class() != view.ColumnClass || h == base && p.allColumns.get(h) != 0)) {
			return
		}
		switch d := int(v) - 1; {
		case nearest < 0 || d < nearest:
			nearest, ends = d, []view.Handle{h}
		case d == nearest:
			ends = append(ends, h)
		}
	})
	if nearest < 0 || nearest > p.level {
		return nil
	}
	p.sort(ends)
	return ends
}

// collect lists the paths that end at one of ends.
func (p *pathfinder) collect(ends []view.Handle) {
	p.pred = map[view.Handle][]view.Handle{}
	p.edges.contract(p.handles, nil, p.isDeleted)
	for i := range p.edges.list {
		e := &p.edges.list[i]
		if d := p.distance(e.to); !e.removed && d >= 0 && p.distance(e.from)+1 == d {
			p.pred[e.to] = append(p.pred[e.to], e.from)
		}
	}
	if p.options.Granularity == graph.Columns {
		// A data store and its columns are at distance 0 from each other.
		p.distances.each(func(h view.Handle, v uint32) {
			if h.Class() != view.ColumnClass {
				return
			}
			base := p.handles.Base(h)
			if p.allColumns.get(base) == v {
				p.pred[h] = append(p.pred[h], base)
			} else if p.distances.get(base) == v {
				p.pred[base] = append(p.pred[base], h)
			}
		})
	}
	for _, hs := range p.pred {
		p.sort(hs)
	}
	for _, end := range ends {
		tail := []graph.ID{p.handles.ID(end)}
		if to := p.to[p.handles.Base(end)]; end != to && to.Class() == view.ColumnClass {
			tail = []graph.ID{p.handles.ID(to), tail[0]}
		}
		if !p.back(end, tail, map[view.Handle]bool{}) {
			p.paths.Complete = false
			return
		}
	}
}

// back follows the paths from a node back to the start and adds them to the result. It returns false if there are more
// than wanted.
func (p *pathfinder) back(h view.Handle, tail []graph.ID, on map[view.Handle]bool) bool {
	if h == p.from {
		if len(p.paths.Paths) == p.first {
			return false
		}
		path := slices.Clone(tail)
		slices.Reverse(path)
		p.paths.Paths = append(p.paths.Paths, path)
		return true
	}
	if on[h] {
		return true
	}
	on[h] = true
	defer delete(on, h)
	for _, prev := range p.pred[h] {
		if !p.back(prev, append(slices.Clip(tail), p.handles.ID(prev)), on) {
			return false
		}
	}
	return true
}

// IDs returns the nodes of all paths, sorted.
func (p *Paths) IDs() []graph.ID {
	set := map[graph.ID]bool{}
	for _, path := range p.Paths {
		for _, id := range path {
			set[id] = true
		}
	}
	return slices.SortedFunc(maps.Keys(set), graph.ID.Compare)
}
