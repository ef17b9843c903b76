// Package inventory lists the names of all data stores or processes, for browsing and for checks of the whole graph.
//
// Each region keeps its own names in memory once somebody has asked for them (region.go). A gateway keeps none. It asks
// the regions for each listing (gateway.go), and merges the nodes that several of them know (merge.go).
package inventory

import (
	"context"
	"encoding/binary"
	"sync"
	"time"

	"headwater/gateway/feed"
	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
	"headwater/internal/keysort"
)

// A Node is a data store or process.
type Node struct {
	ID   graph.ID
	Name graph.Name
	// Aliases are only listed for a query with Flat.
	Aliases []graph.Name
	deleted bool
}

// A Query selects nodes that are not deleted.
type Query struct {
	Kind graph.Kind
	// Folder is empty for the root, or a namespace followed by a path as PlaceOf returns it.
	Folder []string
	// Flat lists all nodes below the folder. Otherwise those in its subfolders are only counted.
	Flat bool
	// Limit, unless 0, selects the nodes with the lowest IDs. It needs Flat.
	Limit int
}

// A Filter removes the nodes that a client may not see from a list. It is not called concurrently.
type Filter func([]Node) ([]Node, error)

// A Listing is the answer to a query.
type Listing struct {
	// Nodes are sorted by ID. Folders has the number of nodes below each subfolder.
	Nodes   []Node
	Folders map[string]int
	Gaps    []view.Gap
	// Pending is set, and the listing empty, while a region reads its names for the first time.
	Pending bool
	// Age is 0 unless the listing may lack the changes of that much time.
	Age time.Duration
}

// A Service lists the nodes of a graph. It is safe for concurrent use.
type Service struct {
	graph func() (*feed.Graph, error)
	// own has the names of a region by their kind. It is nil at a gateway.
	own map[graph.Kind]*ownNames
}

// ForGateway returns a service that asks the regions of a graph.
func ForGateway(g func() (*feed.Graph, error)) *Service { return &Service{graph: g} }

// List answers a query. It waits for current names until a time. visible may be nil. The error is call.ErrUnknown if a
// region runs a release that cannot list its names, or if s is nil.
func (s *Service) List(ctx context.Context, q Query, visible Filter, until time.Time) (*Listing, error) {
	if s == nil {
		return nil, call.ErrUnknown
	}
	if s.own != nil {
		return s.listOwn(ctx, q, visible, until)
	}
	g, err := s.graph()
	if err != nil {
		return nil, err
	}
	return listRegions(ctx, g, newCollector(q, visible), until)
}

// Of answers a query from a snapshot.
func Of(s *snapshot.Snapshot, q Query, visible Filter) (*Listing, error) {
	c := newCollector(q, visible)
	c.Gaps = s.Gaps
	err := c.addPages(func(r request) (*page, error) { return r.page(s), nil })
	return c.finish(), err
}

// A collector adds up pages.
type collector struct {
	query   Query
	visible Filter

	mu sync.Mutex // guards Listing, and the calls of visible
	Listing
}

func newCollector(q Query, visible Filter) *collector {
	return &collector{query: q, visible: visible, Listing: Listing{Folders: map[string]int{}}}
}

// addPages adds the pages of one region until it has enough. It stops if next returns nil.
func (c *collector) addPages(next func(request) (*page, error)) error {
	r := request{Query: c.query}
	if c.visible != nil { // hidden nodes must not count
		r.Flat, r.Limit = true, 0
	}
	for found := 0; ; {
		p, err := next(r)
		if p == nil || err != nil {
			return err
		}
		added, err := c.add(p)
		found += added
		if err != nil || p.Next.IsZero() || c.query.Limit > 0 && found >= c.query.Limit {
			return err
		}
		r.From = p.Next
	}
}

// add adds a page, and returns by how many nodes the listing has grown.
func (c *collector) add(p *page) (added int, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	nodes := []Node(p.Nodes)
	if c.visible != nil {
		if nodes, err = c.visible(nodes); err != nil {
			return 0, err
		}
	}
	for _, n := range nodes {
		if !c.query.Flat {
			n.Aliases = nil
		}
		if c.query.Lists(n.Name, "", c.Folders) {
			c.Nodes, added = append(c.Nodes, n), added+1
		}
	}
	for folder, count := range p.Folders {
		c.Folders[folder] += count
	}
	return added, nil
}

func (c *collector) finish() *Listing {
	keysort.Sort(c.Nodes, func(n Node) (uint64, uint32) { return n.ID.Prefix(), binary.BigEndian.Uint32(n.ID[8:]) })
	if limit := c.query.Limit; limit > 0 {
		c.Nodes = c.Nodes[:min(limit, len(c.Nodes))]
	}
	return &c.Listing
}
