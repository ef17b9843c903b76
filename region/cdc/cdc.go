// Package cdc is the change data capture of one region: a scan of one state of its graph, and the edits that follow that
// state. Package gateway/feed turns those of all regions into exports and the change feed.
//
// A [Region] reads them from the region's store, [Handler] serves them to gateways, and a [Client] reads a Handler. Names
// are as the region's producers reported them; resolving them is left to the caller, who knows the other regions.
package cdc

import (
	"context"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/region/bus"
)

// A Source is the change data capture of a region. It is safe for concurrent use.
//
//  1. A scan reads one state, and has the cursor of exactly that state.
//  2. Applying the flows of all entries after that cursor, in order, gives the flows of any later state.
//  3. If a node differs between two states, an entry between them lists one of its names.
type Source interface {
	// Scan calls emit with a batch that has only the cursor, then with batches of all names, then with batches of all
	// flows of the layers. Each batch has one entry, which emit may keep.
	Scan(ctx context.Context, layers []graph.Layer, emit func(*Batch) error) error
	// Outline is like a Scan of all layers, but in place of the flows between columns it ends with batches of Columns.
	Outline(ctx context.Context, emit func(*Batch) error) error
	// Read returns entries after a cursor. If there are none it waits for them, and returns a batch without entries after
	// wait. The error matches bus.ErrExpired or bus.ErrDiverged if the entries can't continue from the cursor.
	Read(ctx context.Context, after bus.Cursor, wait time.Duration) (*Batch, error)
	// Head returns the cursor of the newest entry.
	Head(ctx context.Context) (bus.Cursor, error)
	// Arrivals returns the latest changes of those processes that the newest entries have changed.
	Arrivals(ctx context.Context) ([]Arrival, error)
}

// A Batch is a part of a scan, or consecutive entries of the change stream.
type Batch struct {
	// Cursor is the position after the batch, and Head that of the newest entry when the batch was read.
	Cursor, Head bus.Cursor
	// Revision is that of a state which includes the batch.
	Revision uint64
	Entries  []Entry
	// Paths has the paths of the columns in flows, in lower case, by graph.ID.ColumnHash.
	Paths map[uint64]string
	// Columns are a part of an outline. A column may be listed several times.
	Columns []ColumnEnd
	// Arrivals carries the result of Source.Arrivals over HTTP.
	Arrivals []Arrival
}

// A ColumnEnd is a column that flows leave (Read) or lead to (Written).
type ColumnEnd struct {
	Column        graph.ID
	Read, Written bool
}

// An Entry is what one event has changed.
type Entry struct {
	// At is when the region acknowledged the event, in nanoseconds since 1970. It is 0 in a scan.
	At int64
	// Edits.Aliases include all aliases that lead to those which were edited, since they may resolve differently, too.
	Edits   plan.Edits
	Schemas []SchemaChange
}

// A SchemaChange is the difference between the schema of a data store just before a time and at that time.
type SchemaChange struct {
	Node graph.ID
	// From is the time, in nanoseconds since 1970.
	From           int64
	Added, Removed []graph.Field
	Retyped        []RetypedColumn
}

// A RetypedColumn is a column whose type has changed.
type RetypedColumn struct{ Path, Type, OldType string }
