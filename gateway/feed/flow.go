package feed

import (
	"crypto/sha256"
	"encoding/base64"

	"headwater/gateway/border"
	"headwater/graph"
	"headwater/graph/plan"
)

// A flowConverter turns the flows of one batch into events.
type flowConverter struct {
	*resolver
	region string
	paths  map[uint64]string
	// ref returns a reference to a data store or process.
	ref func(name graph.ID) Ref
	// own is the memory of what ends returns, which is valid until its next call.
	own [2]border.Member
}

// append appends the events of a flow. There are several if an end is a global table: as in a walk, the flow then leaves
// each member that the region reads, or enters each that it writes.
func (c *flowConverter) append(events []Event, f *plan.EditedFlow, at int64) []Event {
	event := Event{Type: FlowSet, Region: c.region, Time: newTime(at)}
	if f.Removed {
		event.Type = FlowRemoved
	}
	flow := Flow{
		Layer: layerOf(f), Kinds: f.To.Kinds.Names(), Coarse: f.To.Coarse,
		By: c.ref(f.Contribution.Subject), Origin: f.Contribution.Origin,
	}
	var sources, targets []border.Member
	sources, targets, flow.Via = c.ends(f)
	for _, from := range sources {
		for _, to := range targets {
			flow.ID, flow.From, flow.To = flowID(f, from.ID, to.ID), c.end(from.ID, f.From), c.end(to.ID, f.To.ID)
			event.Flow = new(flow)
			events = append(events, event)
		}
	}
	return events
}

// ends returns the names that a flow leaves and enters, and the global table that was reported in place of some, if any.
func (c *flowConverter) ends(f *plan.EditedFlow) (sources, targets []border.Member, via string) {
	c.own = [2]border.Member{{ID: f.From.Base()}, {ID: f.To.ID.Base()}}
	sources, targets = c.own[:1], c.own[1:]
	if t := c.table(f.From.Base()); t != nil {
		sources, via = t.ReadBy(c.region), t.Name
	}
	if t := c.table(f.To.ID.Base()); t != nil {
		targets, via = t.WrittenBy(c.region), t.Name
	}
	return sources, targets, via
}

// end returns a reference to a name, or to the same column of it if reported is a column.
func (c *flowConverter) end(name, reported graph.ID) Ref {
	r := c.ref(name)
	if reported.IsColumn() {
		r.Column = c.paths[reported.ColumnHash()]
	}
	return r
}

var layerNames = map[graph.Layer]string{
	graph.TableLayer: TableLayer, graph.ColumnLayer: ColumnLayer, graph.UseLayer: UseLayer, graph.ControlLayer: ControlLayer,
}

func layerOf(f *plan.EditedFlow) string {
	switch {
	case f.To.ID.IsHub():
		return FanInLayer
	case f.From.IsHub():
		return FanOutLayer
	}
	return layerNames[f.Layer]
}

// flowID returns the ID of a flow between two names, which are its own ends or members of them. Consumers store it, so it
// must never change.
func flowID(f *plan.EditedFlow, from, to graph.ID) string {
	b := append(make([]byte, 0, 160), byte(f.Layer))
	for _, id := range [...]graph.ID{f.Contribution.Subject, f.From, f.To.ID, from, to} {
		b = append(b, id[:]...)
	}
	sum := sha256.Sum256(append(b, f.Contribution.Origin...))
	return base64.RawURLEncoding.EncodeToString(sum[:15])
}
