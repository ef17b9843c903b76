package walk

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	"headwater/graph"
	"headwater/graph/view"
)

// DefaultMaxEdges limits the edges of one answer.
const DefaultMaxEdges = 2_000_000

// An Edge is a flow between two nodes of an answer, in the direction of the data.
type Edge struct {
	From, To graph.ID
	Kinds    graph.Kinds
	Coarse   bool
	// Via is set if all sources refer to a global table that one of the ends is a member of, instead of the end itself.
	Via     graph.ID
	Sources []EdgeSource
}

// An EdgeSource is a contribution that reports an edge.
type EdgeSource struct {
	Contribution graph.Key
	Kinds        graph.Kinds
	// Stored is set if the contribution reports the edge for fields of its ends, or for columns that contain them.
	Stored view.StoredEnds `json:",omitzero"`
}

// A handleEdge is an edge by handle.
type handleEdge struct {
	from, to view.Handle
	kinds    graph.Kinds
	coarse   bool
	removed  bool
	level    int32 // at which it was first found
	sources  int32 // index of the newest in edgeSet.sources, or -1
	count    int32 // number of sources
}

// A handleSource is one source of an edge. The sources of an edge are a linked list.
type handleSource struct {
	by    uint32
	kinds graph.Kinds
	next  int32
}

// An edgeSet has the edges of one answer.
type edgeSet struct {
	list    []handleEdge
	sources []handleSource
	index   map[uint64]int32 // index in list, by ends
	cut     bool             // set once there are more than max edges
	max     int
	// contributions caches the keys of the sources, by number.
	contributions map[uint32]graph.Key
}

// maxPooledEdges limits the sets that are used again, since clearing the index takes time in proportion to its size.
const maxPooledEdges = 4096

var edgeSets = sync.Pool{New: func() any {
	return &edgeSet{index: map[uint64]int32{}, contributions: map[uint32]graph.Key{}}
}}

// newEdgeSet returns an empty set, which the caller should release.
func newEdgeSet() *edgeSet {
	s := edgeSets.Get().(*edgeSet)
	clear(s.index)
	clear(s.contributions)
	s.list, s.sources, s.cut, s.max = s.list[:0], s.sources[:0], false, DefaultMaxEdges
	return s
}

// release makes the memory of a set available to the next walk. The set may be nil.
func (s *edgeSet) release() {
	if s != nil && len(s.list) <= maxPooledEdges && len(s.sources) <= 4*maxPooledEdges {
		edgeSets.Put(s)
	}
}

func edgeKey(from, to view.Handle) uint64 { return uint64(from)<<32 | uint64(to) }

// edge returns the edge between two nodes, creating it if necessary, or nil if there are too many.
func (s *edgeSet) edge(from, to view.Handle, level int32) *handleEdge {
	k := edgeKey(from, to)
	if i, ok := s.index[k]; ok {
		e := &s.list[i]
		e.level = min(e.level, level)
		return e
	}
	if len(s.index) >= s.max {
		s.cut = true
		return nil
	}
	s.index[k] = int32(len(s.list))
	s.list = append(s.list, handleEdge{from: from, to: to, coarse: true, level: level, sources: -1})
	return &s.list[len(s.list)-1]
}

// add adds what a contribution reports about an edge.
func (s *edgeSet) add(from, to view.Handle, kinds graph.Kinds, coarse bool, level int32, by uint32) {
	e := s.edge(from, to, level)
	if e == nil {
		return
	}
	e.kinds |= kinds
	e.coarse = e.coarse && coarse
	s.source(e, by, kinds)
}

// source adds a source to an edge.
func (s *edgeSet) source(e *handleEdge, by uint32, kinds graph.Kinds) {
	for i := e.sources; i >= 0; i = s.sources[i].next {
		if s.sources[i].by == by {
			s.sources[i].kinds |= kinds
			return
		}
	}
	s.sources = append(s.sources, handleSource{by: by, kinds: kinds, next: e.sources})
	e.sources = int32(len(s.sources) - 1)
	e.count++
}

func (s *edgeSet) remove(from, to view.Handle) {
	k := edgeKey(from, to)
	if i, ok := s.index[k]; ok {
		s.list[i].removed = true
		delete(s.index, k)
	}
}

// contract replaces hidden and deleted nodes by edges between their neighbours. What is known of a deleted data store only
// as a whole, or only by column, is joined too: such a staging table is often loaded in one way and read in the other. An
// answer without the nodes that a filter hides is to show the flows that are known by column.
func (s *edgeSet) contract(g view.HandleGraph, hidden map[view.Handle]bool, isDeleted func(view.Handle) bool) {
	n := neighbours{in: map[view.Handle]map[view.Handle]bool{}, out: map[view.Handle]map[view.Handle]bool{}}
	for i := range s.list {
		e := &s.list[i]
		for _, h := range [...]view.Handle{e.from, e.to} {
			if n.in[h] == nil && (hidden[h] || isDeleted(h)) {
				n.in[h], n.out[h] = map[view.Handle]bool{}, map[view.Handle]bool{}
			}
		}
		n.add(e.from, e.to)
	}
	if len(n.in) == 0 {
		return
	}
	// The order makes the result deterministic.
	removed := slices.SortedFunc(maps.Keys(n.in), func(a, b view.Handle) int { return g.ID(a).Compare(g.ID(b)) })
	s.joinColumns(g, n, slices.DeleteFunc(slices.Clone(removed), func(h view.Handle) bool { return !isDeleted(h) }))
	for _, h := range removed {
		for a := range n.in[h] {
			for b := range n.out[h] {
				if a != h && b != h && a != b {
					s.merge(a, b, s.list[s.index[edgeKey(a, h)]], s.list[s.index[edgeKey(h, b)]])
					n.add(a, b)
				}
			}
		}
		for a := range n.in[h] {
			s.remove(a, h)
			delete(n.out[a], h)
		}
		for b := range n.out[h] {
			s.remove(h, b)
			delete(n.in[b], h)
		}
	}
}

// neighbours has the edges of the nodes that contract removes, by either end.
type neighbours struct {
	in, out map[view.Handle]map[view.Handle]bool
}

func (n neighbours) add(from, to view.Handle) {
	if n.out[from] != nil {
		n.out[from][to] = true
	}
	if n.in[to] != nil {
		n.in[to][from] = true
	}
}

// joinColumns copies edges within deleted data stores: what enters one as a whole leaves by each of its columns, and what
// enters by a column leaves with the whole.
func (s *edgeSet) joinColumns(g view.HandleGraph, n neighbours, deleted []view.Handle) {
	var columns []view.Handle
	for _, h := range deleted {
		if whole := g.Base(h); whole != h && n.in[whole] != nil {
			columns = append(columns, h)
		}
	}
	// First all columns, so that what enters by one of them does not leave by another.
	for _, column := range columns {
		s.copyEdges(n, g.Base(column), column)
	}
	for _, column := range columns {
		s.copyEdges(n, column, g.Base(column))
	}
}

// copyEdges adds the edges into one node to those into another, if that has outgoing edges. They are coarse, since it is
// not known whether they concern the column.
func (s *edgeSet) copyEdges(n neighbours, into, to view.Handle) {
	if len(n.out[to]) == 0 {
		return
	}
	for from := range n.in[into] {
		e := s.list[s.index[edgeKey(from, into)]]
		e.coarse = true
		s.merge(from, to, e)
		n.add(from, to)
	}
}

// merge adds an edge with what is known of others.
func (s *edgeSet) merge(from, to view.Handle, others ...handleEdge) {
	level, coarse := int32(0), false
	for _, o := range others {
		level, coarse = max(level, o.level), coarse || o.coarse
	}
	e := s.edge(from, to, level)
	if e == nil {
		return
	}
	e.coarse = e.coarse && coarse
	for _, o := range others {
		e.kinds |= o.kinds
		for i := o.sources; i >= 0; i = s.sources[i].next {
			s.source(e, s.sources[i].by, s.sources[i].kinds)
		}
	}
}

// contribution returns g.Contribution(by), which resolves the name of a job. Doing that for each of the job's edges
// would take 4% of a query.
func (s *edgeSet) contribution(g view.HandleGraph, by uint32) graph.Key {
	key, ok := s.contributions[by]
	if !ok {
		key = g.Contribution(by)
		s.contributions[by] = key
	}
	return key
}

// sourcesOf appends the sources of an edge, sorted, to a slice that has room for them.
func (s *edgeSet) sourcesOf(e *handleEdge, g view.HandleGraph, into []EdgeSource) []EdgeSource {
	n := len(into)
	table, _ := g.(interface {
		Stored(by uint32) view.StoredEnds
	})
	for i := e.sources; i >= 0; i = s.sources[i].next {
		into = append(into, EdgeSource{Contribution: s.contribution(g, s.sources[i].by), Kinds: s.sources[i].kinds})
		if table != nil {
			into[len(into)-1].Stored = table.Stored(s.sources[i].by)
		}
	}
	own := into[n:len(into):len(into)]
	slices.SortFunc(own, func(a, b EdgeSource) int {
		return cmp.Or(a.Contribution.Compare(b.Contribution), cmp.Compare(a.Stored.From, b.Stored.From), cmp.Compare(a.Stored.To, b.Stored.To))
	})
	wanted := 0
	for i := range own { // a contribution may mention both an end and a global table that the end is a member of
		if wanted > 0 && own[wanted-1].Contribution == own[i].Contribution {
			own[wanted-1].Kinds |= own[i].Kinds
			continue
		}
		own[wanted] = own[i]
		wanted++
	}
	return into[:n+wanted]
}

// viaOf returns the global table that all sources of an edge refer to, or zero.
func (s *edgeSet) viaOf(e *handleEdge, via func(by uint32) graph.ID) (of graph.ID) {
	for i := e.sources; i >= 0; i = s.sources[i].next {
		id := via(s.sources[i].by)
		if id.IsZero() {
			return id
		}
		if of.IsZero() || id.Compare(of) < 0 {
			of = id
		}
	}
	return of
}
