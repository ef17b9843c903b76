package api

import (
	"slices"
	"sync/atomic"
	"weak"

	"headwater/graph"
	"headwater/graph/walk"
	"headwater/internal/memory"
)

// contentDetails are the details of the flows in the content of a contribution that the topology of the graph does not
// have: expressions and custom kinds. They are immutable.
type contentDetails struct {
	all []flowDetail // in the order of the content
	// byEnds has the indexes in all by the ends of a flow, under the names that the content uses. A flow between
	// columns is also listed under their data stores.
	byEnds map[flowEnds][]int32
}

type flowDetail struct {
	expression string
	customKind string // the producer's own name for graph.Other
}

type flowEnds struct{ from, to graph.ID }

// newContentDetails returns the details in a content, or nil if it has none.
func newContentDetails(c *graph.Content) *contentDetails {
	var d *contentDetails
	for i := range c.Writes {
		w := &c.Writes[i]
		if w.Lineage == nil {
			continue
		}
		table := w.Name.ID()
		d = d.add(w.Lineage.Inputs, table)
		for j := range w.Lineage.Columns {
			if c := &w.Lineage.Columns[j]; slices.ContainsFunc(c.Inputs, hasDetail) {
				d = d.add(c.Inputs, table.Column(c.Column))
			}
		}
	}
	return d
}

func hasDetail(src graph.Source) bool {
	return src.Expression != "" || src.Detail != "" && src.Kinds&graph.Other != 0
}

// add adds the details of the flows from sources to an output. Like append, it returns the result, as d may be nil.
func (d *contentDetails) add(sources []graph.Source, to graph.ID) *contentDetails {
	for i := range sources {
		src := &sources[i]
		if !hasDetail(*src) {
			continue
		}
		detail := flowDetail{expression: src.Expression}
		if src.Kinds&graph.Other != 0 {
			detail.customKind = src.Detail
		}
		if d == nil {
			d = &contentDetails{byEnds: map[flowEnds][]int32{}}
		}
		n := int32(len(d.all))
		d.all = append(d.all, detail)
		ends := flowEnds{src.Name.ID(), to}
		d.byEnds[ends] = append(d.byEnds[ends], n)
		if tables := (flowEnds{ends.from.Base(), ends.to.Base()}); tables != ends {
			d.byEnds[tables] = append(d.byEnds[tables], n)
		}
	}
	return d
}

// find returns the indexes of the details of an edge under all names of its ends.
func (d *contentDetails) find(edge *walk.Edge, fromAliases, toAliases []graph.ID) []int32 {
	var found []int32
	eachAlias(edge, fromAliases, toAliases, func(ends flowEnds) bool {
		found = append(found, d.byEnds[ends]...)
		return true
	})
	slices.Sort(found)
	return slices.Compact(found)
}

// eachAlias calls f with each combination of names of the ends of an edge, the edge's own first, until f returns false.
func eachAlias(edge *walk.Edge, fromAliases, toAliases []graph.ID, f func(flowEnds) bool) {
	for i := range len(fromAliases) + 1 {
		from := edge.From
		if i > 0 {
			from = from.WithBase(fromAliases[i-1])
		}
		for j := range len(toAliases) + 1 {
			to := edge.To
			if j > 0 {
				to = to.WithBase(toAliases[j-1])
			}
			if !f(flowEnds{from, to}) {
				return
			}
		}
	}
}

// A detailsCache caches the details of edges and nodes that are expensive to compute.
type detailsCache struct {
	// The key of contents is an address, because views share the contents that did not change. The weak pointer neither
	// keeps a content in memory nor equals that of a later content at the same address.
	contents memory.Cache[weak.Pointer[graph.Content], *contentDetails]
	// The key of operators is contributor.scriptKey.
	operators memory.Cache[uint64, tracedFlows]
	// lastSchemasID is the last tracedFlows.schemasID that was given out.
	lastSchemasID atomic.Uint64
	contributors  memory.Cache[graph.Key, *knownContributor]
	columns       memory.Cache[columnKey, encodedColumn]
}

// get returns the details in a content, or nil if it has none.
func (c *detailsCache) get(content *graph.Content) *contentDetails {
	key := weak.Make(content)
	d, ok := c.contents.Get(key)
	if ok {
		return d
	}
	size := 0
	if d = newContentDetails(content); d != nil {
		for _, detail := range d.all {
			size += 150 + len(detail.expression)
		}
	}
	c.contents.Put(memory.Expressions, key, d, size)
	return d
}
