package pebble

import (
	"context"
	"iter"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// A RemoteStore keeps the large rows of a store outside of its directory: names, facts, records, parts, observed facets
// and partitions. All other rows stay local, together with an index of the remote ones:
//
//	F name side …       → a short packed row, or the hash of the part that has a long one
//	n id                → hash of the name
//	c subject origin    → hash of the record
//	h key               → the remote store's own entries (LocalEntry)
//	q name              → copy of the name and its facts (nameCopy)
//	j node                nodes that had no name when something was observed of them
//	r key               → private entries of a Journal
//	u key               → copy of a key of the region's log, if there is a Journal
//
// Flows, columns and contributors reach it as parts, so the changes that it gets have none of these. It is only asked
// for them while the rows of an earlier format are being converted, which a store with a method ReadOnly prevents.
//
// Batches have consecutive ordinals. For each batch the store calls Prepare, Write and, after the local commit,
// Committed, never concurrently. Rows that a batch writes are invisible until Committed; rows that it removes stay
// visible to snapshots that were taken before.
type RemoteStore interface {
	// Open is called once, before all other methods, with the ID of the directory, the ordinal of its last batch, and
	// all local entries.
	Open(ctx context.Context, storeID string, last uint64, entries iter.Seq2[LocalEntry, error]) error
	// Prepare plans batch n, and returns entries that must be durable before Write is called. If the previous attempt
	// at this ordinal failed, the batch may have other contents now.
	Prepare(ctx context.Context, n uint64, b *plan.Batch, info *BatchInfo) ([]LocalEntry, error)
	// Write writes the prepared batch, and returns entries that are committed together with the local batch.
	Write(ctx context.Context) ([]LocalEntry, error)
	// Committed reports that the local batch has been committed.
	Committed()
	// Snapshot returns the rows as of the last committed batch.
	Snapshot() RemoteSnapshot
	// Close closes the remote store. All snapshots have been closed before.
	Close() error
}

// A LocalEntry is data that a RemoteStore keeps in the local directory under a key. A nil value deletes it.
type LocalEntry struct{ Key, Value []byte }

// BatchInfo is what the local index knows about a batch.
type BatchInfo struct {
	// Names are new to the store. Columns are not included.
	Names   []graph.Name
	NameIDs []graph.ID
	Records []RecordEdit
	// Observations are imported, and count like those of the batch.
	Observations []Observation
	// Unobserved has nodes with observations in the batch that are known to have had none before.
	Unobserved map[graph.ID]bool
}

// A RecordEdit replaces the record of a contribution. OldHash and NewHash are hashes of its encoding, 0 for none.
type RecordEdit struct {
	Key              graph.Key
	OldHash, NewHash uint64
	Record           []byte
}

// A RecordRef identifies a record by its contribution and hash.
type RecordRef struct {
	Key  graph.Key
	Hash uint64
}

// A PartRef identifies a part of a contribution by its hash.
type PartRef struct {
	Key  graph.Key
	Hash uint64
}

// A RemoteSnapshot reads the remote rows of one state. It is safe for concurrent use. Methods that view.RowReader also
// has mean the same there. If it has a method CachedParts, queries read packed rows with that instead of Parts.
type RemoteSnapshot interface {
	// Names emits the names of ids, which must not be columns.
	Names(ctx context.Context, ids []graph.ID, emit func(graph.ID, graph.Name) error) error
	// Flows emits the flows of nodes, grouped by node.
	Flows(ctx context.Context, layer graph.Layer, dir graph.Direction, nodes []graph.ID,
		emit func(graph.ID, graph.Key, []graph.Target) error) error
	Facts(ctx context.Context, names []graph.ID, emit func(graph.ID, view.ReportedFacts) error) error
	Columns(ctx context.Context, bases []graph.ID, emit func(base graph.ID, row plan.ColumnRow) error) error
	Observed(ctx context.Context, names []graph.ID, emit func(name graph.ID, facet string, json []byte) error) error
	Partitions(ctx context.Context, names []graph.ID, emit func(graph.ID, view.Partition) error) error
	// Contributors emits the contributions that report or reported each name; with wrote set, those that wrote it.
	Contributors(ctx context.Context, names []graph.ID, wrote bool, emit func(graph.ID, graph.Key) error) error
	// Records and Parts return the rows that refs identify, nil for those that do not exist.
	Records(ctx context.Context, refs []RecordRef) ([]*plan.Record, error)
	Parts(ctx context.Context, refs []PartRef) ([][]byte, error)
	Close() error
}

// rowsPerRead is the number of rows that are requested from a remote store at once.
const rowsPerRead = 10_000
