// Package noderows lets code that visits every row of a long report avoid looking up the subject of each.
package noderows

import "headwater/graph/snapshot"

// Rows is implemented by the report.Rows that are about the nodes of a snapshot.
type Rows interface {
	// Key returns the node of a row, which may be snapshot.None, and its kind.
	Key(row int) (snapshot.Node, string)
}

// Counted rows know how many of them have each kind, so that a page needs no pass over all.
type Counted interface {
	Count(kind string) int
}
