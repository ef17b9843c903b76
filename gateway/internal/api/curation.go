package api

import (
	"fmt"
	"hash/fnv"
	"slices"
	"sync/atomic"
	"time"

	"headwater/gateway/catalog"
	"headwater/gateway/internal/pattern"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// A curation has the filters and notices of the catalog that apply to one request. It is immutable.
type curation struct {
	filters []catalogFilter
	notices []catalog.Notice // those that have not expired
	// filterSet and noticeSet have their patterns, in the same order.
	filterSet, noticeSet *pattern.Set
	// filterVersion is a hash of the patterns of the filters, and filtersByTag is set if one of them has a tag.
	filterVersion uint64
	filtersByTag  bool
	// version differs whenever the rest does.
	version uint64
}

// A curationCache has the curation of the newest state of the catalog, so that patterns are not prepared for each request.
type curationCache struct {
	last atomic.Pointer[cachedCuration]
}

type cachedCuration struct {
	curation
	state *catalog.State
}

// get returns the curation of a catalog, which may be nil.
func (cache *curationCache) get(from Catalog, now time.Time) *curation {
	if from == nil {
		return &curation{}
	}
	state, _ := from.Now()
	expired := func(n catalog.Notice) bool { return n.Until != 0 && now.UnixNano() >= n.Until }
	c := cache.last.Load()
	if c == nil || c.state != state || slices.ContainsFunc(c.notices, expired) {
		c = &cachedCuration{newCuration(state, expired), state}
		cache.last.Store(c)
	}
	return &c.curation
}

func newCuration(state *catalog.State, expired func(catalog.Notice) bool) (c curation) {
	c.filters = filtersOf(state)
	var filters, notices []pattern.Pattern
	version := fnv.New64a()
	for _, f := range c.filters {
		filters = append(filters, pattern.Pattern(f.Filter.Match))
		fmt.Fprintf(version, "%q", *f.Match())
		c.filtersByTag = c.filtersByTag || f.Match().Tag != ""
	}
	c.filterVersion = version.Sum64()
	for n := range state.Notices() {
		if !expired(n) {
			c.notices, notices = append(c.notices, n), append(notices, pattern.Pattern(n.Match))
		}
	}
	if !c.isEmpty() {
		c.filterSet, c.noticeSet = pattern.NewSet(filters...), pattern.NewSet(notices...)
		c.version = hashOf(slices.Collect(state.Filters()), c.notices)
	}
	return c
}

// isEmpty reports whether there are neither filters nor notices.
func (c *curation) isEmpty() bool { return len(c.filters)+len(c.notices) == 0 }

// hiding returns what the filters leave out of a lineage, or nil.
func (c *curation) hiding() *walk.Hiding {
	if len(c.filters) == 0 {
		return nil
	}
	h := &walk.Hiding{Want: view.WantBrief, Version: c.filterVersion, Hides: func(n *view.Node) bool { return c.hiddenBy(n) != nil }}
	if c.filtersByTag {
		h.Want = 0
	}
	return h
}

// hiddenBy returns the first filter that matches a data store or a process, or nil.
func (c *curation) hiddenBy(n *view.Node) *catalogFilter {
	if found := c.filterSet.OfNode(n, tagNames(n)); len(found) > 0 {
		return &c.filters[found[0]]
	}
	return nil
}

// noticesOf returns the notices that match a node with tags.
func (c *curation) noticesOf(n *view.Node, tags []string) []*catalogNotice {
	var found []*catalogNotice
	for _, i := range c.noticeSet.OfNode(n, tags) {
		found = append(found, &catalogNotice{c.notices[i]})
	}
	return found
}

// tagNames returns the names of a node's own tags, without those of its columns.
func tagNames(n *view.Node) []string {
	var names []string
	for _, t := range n.Facts.Tags {
		if t.Column == "" || n.Column != nil {
			names = append(names, t.Name)
		}
	}
	return names
}

// dataStoresOf returns the data stores of the columns among ids. Columns have their filters and notices.
func dataStoresOf(ids []graph.ID) []graph.ID {
	var stores []graph.ID
	for _, id := range ids {
		if id.IsColumn() {
			stores = append(stores, id.Base())
		}
	}
	return graph.SortedSet(stores)
}

// Notices implements the GraphQL field Node.notices.
func (n listedNode) Notices() []*catalogNotice {
	base := n.list.nodes.get(n.Node.ID.Base())
	if base == nil {
		return nil // there are no notices, or the node's region is a gap
	}
	return n.list.curated.noticesOf(base, append(tagNames(base), tagNames(n.Node)...))
}

// HiddenBy implements the GraphQL field Node.hiddenBy.
func (n listedNode) HiddenBy() *catalogFilter {
	base := n.list.nodes.get(n.Node.ID.Base())
	if base == nil {
		return nil
	}
	return n.list.curated.hiddenBy(base)
}
