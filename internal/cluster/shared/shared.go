// Package shared has what regions learn from each other, through the gateways, about the data stores that several of them report.
//
// A region needs two things that it may not know: the columns of a table, to analyze the SQL that uses it, and whether the table
// exists. The gateway that leads reads both from all regions and tells them (gateway/internal/sharing/sharer.go). A region keeps what it has
// learned in its log (region/internal/learning/schemas.go), and never reports it back, so nothing sustains itself.
package shared

import (
	"headwater/graph"
	"headwater/internal/cluster/call"
	"headwater/internal/doubt"
)

// The methods of a region.
const (
	// Learn tells it schemas. It returns those of their names that it has itself seen dropped at any time.
	Learn call.Method[[]Schema, []graph.ID] = "learn"
	// Learned returns the names about which it has learned something from other regions.
	Learned call.Method[bool, []graph.ID] = "learned"
	// Lives returns what it has itself seen of some names, in their order.
	Lives call.Method[[]graph.ID, []Life] = "lives"
	// Settle tells it what all regions together have seen of some names.
	Settle call.Method[[]Life, bool] = "settle"
	// GetProgress returns how far it is. If the question is true, it first waits until all that it has acknowledged is settled.
	GetProgress call.Method[bool, Progress] = "progress"
	// Pending returns the nodes of an answer about which it has yet to draw conclusions.
	Pending call.Method[doubt.PendingQuery, doubt.PendingNodes] = "pending"
	// Restricted reports whether the region knows that policies restrict its data.
	Restricted call.Method[bool, bool] = "restricted"
)

// Progress is how far a region is.
type Progress struct {
	Revision uint64
	// Learned is the offset of the last entry that it had appended for other regions when it was asked, or 0 if there has been none
	// since its start.
	Learned uint64
	// Removal is the offset of the last entry that has removed names, or 0 if there has been none.
	Removal uint64
}

// A Schema has the columns of a data store as all regions together know them.
type Schema struct {
	// Name is the region's own name for it.
	Name graph.ID
	// Columns are as view.KnownColumns returns them. If there are none, the region's own count.
	Columns []string
	// Since is when they became so, in nanoseconds since 1970.
	Since int64
	// IsAltered is set if a statement has made them from the earlier ones.
	IsAltered bool `json:",omitempty"`
	// Same, unless zero, is another name that the region has for it. Only a second region may know that the two are one.
	Same graph.ID
}

// A Life says when a data store was last dropped and last written, in nanoseconds since 1970. 0 is never.
type Life struct {
	Name             graph.ID
	Dropped, Written int64
	// Home is set for the region whose name the node has. That must learn of a drop even if it has never seen the data store.
	Home graph.Name
}

// Exists reports whether the data store has not been dropped, or has been written since.
func (l Life) Exists() bool { return l.Dropped == 0 || l.Written > l.Dropped }
