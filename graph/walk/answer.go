package walk

import (
	"cmp"
	"math/bits"
	"slices"
	"sort"

	"headwater/graph"
	"headwater/graph/view"
)

// finish assembles the answer: it removes hidden nodes, sorts, cuts and adds the edges.
func (g *collector) finish(a *Answer) {
	for i := range g.roots {
		root := &g.nodes[i]
		if g.query.Direction != graph.Downstream {
			root.up = 0
		}
		if g.query.Direction != graph.Upstream {
			root.down = 0
		}
	}
	incomplete := g.timedOut
	for _, w := range g.walks {
		g.gaps = append(g.gaps, w.gaps...)
		incomplete = incomplete || !w.done
	}
	for _, gap := range g.gaps {
		if !slices.Contains(a.Gaps, gap) {
			a.Gaps = append(a.Gaps, gap)
		}
	}
	if g.query.ListPassed {
		a.Passed = g.hiddenNodes()
	}
	// A level that one of two walks has not finished is incomplete.
	wanted := slices.DeleteFunc(g.nodes, func(n collectedNode) bool {
		return (len(g.hidden) > 0 && g.hidden[n.handle] || incomplete && int(n.level) >= g.level) && !slices.Contains(g.roots, n.handle)
	})
	nodes := g.sortNodes(wanted)
	from, _ := slices.BinarySearchFunc(nodes, g.skip, func(n sortedNode, s position) int {
		return cmp.Or(n.position().compare(s), -1)
	})
	to := len(nodes)
	if g.query.Limit > 0 && to-from > g.query.Limit {
		to = from + g.query.Limit
	}
	a.Filtered, a.Temporary, a.Unimportant = len(g.hidden), g.countTemporary(), g.countUnimportant()
	a.Nodes = make([]AnswerNode, to-from)
	for i := range a.Nodes {
		n := &nodes[from+i]
		a.Nodes[i] = AnswerNode{n.id, int(n.up), int(n.down)}
	}
	for i := 0; g.query.ListPassed && i < from; i++ {
		a.Passed = append(a.Passed, AnswerNode{nodes[i].id, int(nodes[i].up), int(nodes[i].down)})
	}
	g.answerEdges(a, nodes, from, to, incomplete)
	switch {
	case to < len(nodes):
		a.Truncated = &Truncation{Reason: CutLimit, After: g.cursor(nodes[to-1].position(), a.Marks)}
	case g.edges != nil && g.edges.cut:
		a.Truncated = &Truncation{Reason: CutEdges}
	case incomplete:
		last := g.skip
		if to > 0 {
			last = nodes[to-1].position()
		}
		a.Truncated = &Truncation{Reason: CutDeadline, After: g.cursor(last, a.Marks)}
		if !g.timedOut {
			a.Truncated.Reason = CutLimit
		}
	}
}

// hiddenNodes returns the nodes that were visited, and are left out of all pages. Those that take no hop have the distance 0.
func (g *collector) hiddenNodes() (nodes []AnswerNode) {
	for i := 0; len(g.hidden) > 0 && g.query.Filter.PassThrough && i < len(g.nodes); i++ {
		if n := &g.nodes[i]; g.hidden[n.handle] {
			nodes = append(nodes, AnswerNode{g.handles.ID(n.handle), int(n.up), int(n.down)})
		}
	}
	for _, w := range g.walks {
		n := AnswerNode{Upstream: -1}
		if w.options.Direction == graph.Upstream {
			n = AnswerNode{Downstream: -1}
		}
		for h := range w.deleted {
			n.ID = g.handles.ID(h)
			nodes = append(nodes, n)
		}
	}
	return nodes
}

// countTemporary counts the deleted data stores that have both incoming and outgoing edges.
func (g *collector) countTemporary() int {
	const in, out = 1, 2
	found := map[view.Handle]uint8{}
	for _, w := range g.walks {
		if len(w.deleted) == 0 || g.edges == nil {
			continue
		}
		for h := range w.deleted {
			if hub := w.hubs[h]; hub != nil && len(hub.ins) > 0 && len(hub.outs) > 0 {
				found[h] = in | out
			}
		}
		for i := range g.edges.list {
			e := &g.edges.list[i]
			if w.isDeleted(e.from) {
				found[g.handles.Base(e.from)] |= out
			}
			if w.isDeleted(e.to) {
				found[g.handles.Base(e.to)] |= in
			}
		}
	}
	count := 0
	for h, ends := range found {
		if ends == in|out && !g.hiding.hides(h) {
			count++
		}
	}
	return count
}

// A sortedNode is a collectedNode with its ID.
type sortedNode struct {
	id graph.ID
	collectedNode
}

func (n *sortedNode) position() position { return position{n.level, n.id} }

// sortNodes sorts nodes, which are already grouped by level, by ID within each level.
func (g *collector) sortNodes(nodes []collectedNode) []sortedNode {
	g.handleBuf, g.idBuf, g.sorted = sized(g.handleBuf, len(nodes)), sized(g.idBuf, len(nodes)), sized(g.sorted, len(nodes))
	for i := range nodes {
		g.handleBuf[i] = nodes[i].handle
	}
	g.handles.IDs(g.handleBuf, g.idBuf)
	g.idBuf[0] = g.query.Root
	for from := 0; from < len(nodes); {
		to := from + 1
		for to < len(nodes) && nodes[to].level == nodes[from].level {
			to++
		}
		g.sortByID(g.idBuf[from:to])
		for i, at := range g.order {
			g.sorted[from+i] = sortedNode{g.idBuf[from+int(at)], nodes[from+int(at)]}
		}
		from = to
	}
	return g.sorted
}

// sized returns s with length n, reallocated if necessary. Its contents are undefined.
func sized[T any](s []T, n int) []T { return slices.Grow(s[:0], n)[:n] }

// sortByID sets order to the permutation that sorts ids. IDs are hashes, so their first bits determine their
// approximate position; only IDs that share one are compared.
func (g *collector) sortByID(ids []graph.ID) {
	shift := 64 - bits.Len(uint(len(ids)))
	g.order, g.begins = sized(g.order, len(ids)), sized(g.begins, 1<<(64-shift)+1)
	clear(g.begins)
	for i := range ids {
		g.begins[ids[i].Prefix()>>shift+1]++
	}
	for i := range len(g.begins) - 1 {
		g.begins[i+1] += g.begins[i]
	}
	for i := range ids {
		at := &g.begins[ids[i].Prefix()>>shift]
		g.order[*at] = int32(i)
		*at++
	}
	from := int32(0) // each begin has moved to the end of its range
	for _, to := range g.begins {
		if same := g.order[from:to]; len(same) > 1 {
			slices.SortFunc(same, func(a, b int32) int { return ids[a].Compare(ids[b]) })
		}
		from = to
	}
}

// answerEdges adds the edges that belong on the page with the nodes from…to.
func (g *collector) answerEdges(a *Answer, nodes []sortedNode, from, to int, incomplete bool) {
	if g.edges == nil || len(g.edges.list) == 0 {
		return
	}
	if len(g.hidden) > 0 || slices.ContainsFunc(g.walks, func(w *walker) bool { return len(w.deleted) > 0 }) {
		g.edges.contract(g.handles, g.hidden, func(h view.Handle) bool {
			return slices.ContainsFunc(g.walks, func(w *walker) bool { return w.isDeleted(h) })
		})
	}
	g.indexes.reset()
	for i := range nodes {
		*g.indexes.at(nodes[i].handle) = uint32(i + 1)
	}
	sources := 0
	level, nextLevelAt := int32(-1), 0 // edges come level by level, so few of them need a search
	g.indexed = g.indexed[:0]
	for i := range g.edges.list {
		e := &g.edges.list[i]
		x, y := int(g.indexes.get(e.from))-1, int(g.indexes.get(e.to))-1
		if e.removed || x < 0 || y < 0 {
			continue
		}
		// An edge that closes a cycle may be found after both its ends. It belongs on the first page whose walk finds
		// it in any case.
		if e.level != level {
			level = e.level
			nextLevelAt = sort.Search(len(nodes), func(i int) bool { return nodes[i].level > level })
		}
		found := nextLevelAt
		if e.level < g.skip.level {
			found = min(found, from-1) // on an earlier page, whose nodes may be missing here
		}
		pos := max(x, y, found)
		if pos >= from && pos < to || pos == len(nodes) && to == len(nodes) && !incomplete {
			if !g.query.OmitSources {
				sources += int(e.count)
			}
			g.indexed = append(g.indexed, indexedEdge{x: uint32(x), y: uint32(y), at: uint32(i)})
		}
	}
	g.orderEdges(nodes)
	own, _ := g.handles.(interface{ Via(by uint32) graph.ID })
	all := make([]EdgeSource, 0, sources) // shared by all edges
	a.Edges = make([]Edge, len(g.indexed))
	for i, p := range g.indexed {
		e, edge, n := &g.edges.list[p.at], &a.Edges[i], len(all)
		*edge = Edge{From: nodes[p.x].id, To: nodes[p.y].id, Kinds: e.kinds, Coarse: e.coarse}
		if !g.query.OmitSources {
			all = g.edges.sourcesOf(e, g.handles, all)
		}
		if len(all) > n {
			edge.Sources = all[n:len(all):len(all)]
		}
		if own != nil {
			edge.Via = g.edges.viaOf(e, own.Via)
		}
	}
}

// An indexedEdge is an edge of the answer: the indexes of its ends in the nodes, and its own in the edgeSet.
type indexedEdge struct{ x, y, at uint32 }

// orderEdges sorts the edges by the IDs of their ends, comparing the ranks of these IDs.
func (g *collector) orderEdges(nodes []sortedNode) {
	for i := range nodes {
		g.idBuf[i] = nodes[i].id
	}
	g.sortByID(g.idBuf[:len(nodes)])
	g.ranks = sized(g.ranks, len(nodes))
	for rank, i := range g.order {
		g.ranks[i] = uint32(rank)
	}
	key := func(p indexedEdge) uint64 { return uint64(g.ranks[p.x])<<32 | uint64(g.ranks[p.y]) }
	slices.SortFunc(g.indexed, func(a, b indexedEdge) int { return cmp.Compare(key(a), key(b)) })
}

func (g *collector) cursor(p position, marks map[string]graph.Mark) string {
	return cursor{Level: int(p.level), ID: p.id.String(), Query: g.query.hash(), Marks: g.query.hashState(marks)}.String()
}
