package inventory

import (
	"fmt"
	"sort"
	"time"

	"headwater/graph"
	"headwater/graph/codec"
	"headwater/graph/snapshot"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/idlist"
)

// The methods of a region, one for each round of listRegions.
const (
	prepareNames call.Method[preparation, state] = "prepare-names"
	listNames    call.Method[request, page]      = "list-names"
)

// A preparation asks a region to bring its names of one kind up to date, and to check some of them.
type preparation struct {
	Kind  graph.Kind
	Names idlist.List
	// Wait is how long the region may wait for the update.
	Wait time.Duration
}

// A state is the answer to a preparation. Pending and Age are as in a Listing.
type state struct {
	// Exceptions are the checked names that have no node, or one with aliases.
	Exceptions idlist.List
	// Revision is that of a state of the graph which has all the region's names.
	Revision uint64
	Pending  bool
	Age      time.Duration
}

// A page ends after this many nodes have been listed or examined, so that a region answers well within its time limit.
const maxListed, maxExamined = 50_000, 500_000

// A request selects a page.
type request struct {
	Query
	// From is the lowest ID of the page. It is zero for the first page.
	From graph.ID
	// The nodes with these names are neither listed nor counted.
	Shared, Skipped idlist.List
}

// A page is a part of a region's listing.
type page struct {
	Nodes   nodeList
	Folders map[string]int
	// Shared has all nodes with a shared name, even deleted ones. Only the first page has them.
	Shared nodeList
	// Next is where the next page begins, or zero.
	Next graph.ID
}

func (r *request) page(s *snapshot.Snapshot) *page {
	p := &page{Folders: map[string]int{}}
	node := func(n snapshot.Node) Node { return Node{s.ID(n), s.Name(n), s.Aliases(n), s.Deleted(n)} }
	isLeftOut := make([]bool, s.Len())
	for _, name := range r.Shared {
		if n := s.Find(name); n != snapshot.None && !isLeftOut[n] {
			isLeftOut[n] = true
			if r.From.IsZero() {
				p.Shared = append(p.Shared, node(n))
			}
		}
	}
	for _, name := range r.Skipped {
		if n := s.Find(name); n != snapshot.None {
			isLeftOut[n] = true
		}
	}

	isReached := func(n int) bool { return s.ID(snapshot.Node(n)).Compare(r.From) >= 0 }
	first := snapshot.Node(sort.Search(s.Len(), isReached))
	for n := first; int(n) < s.Len(); n++ {
		if n-first == maxExamined || len(p.Nodes) == maxListed || r.Limit > 0 && len(p.Nodes) == r.Limit {
			p.Next = s.ID(n)
			break
		}
		name := s.Name(n)
		if name.Kind == r.Kind && !isLeftOut[n] && !s.Deleted(n) && r.Lists(name, "", p.Folders) {
			p.Nodes = append(p.Nodes, node(n))
		}
	}
	return p
}

// A nodeList has a binary form that is much quicker than that of gob.
type nodeList []Node

func (l *nodeList) code(c *codec.Coder) {
	codec.List(c, (*[]Node)(l), len(graph.ID{}), func(c *codec.Coder, n *Node) {
		graph.CodeID(c, &n.ID)
		graph.CodeName(c, &n.Name)
		codec.List(c, &n.Aliases, 1, graph.CodeName)
		c.Bool(&n.deleted)
	})
}

func (l nodeList) MarshalBinary() ([]byte, error) {
	c := codec.Encoder(nil)
	l.code(&c)
	return c.Buffer(), nil
}

func (l *nodeList) UnmarshalBinary(b []byte) error {
	c := codec.Decoder(b)
	c.ShareStrings()
	l.code(&c)
	if !c.Done() {
		return fmt.Errorf("a list of nodes with %d bytes: %w", len(b), graph.ErrFormat)
	}
	return nil
}
