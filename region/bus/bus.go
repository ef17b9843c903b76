// Package bus defines the change stream of a region, which gateways follow to know which names the region reports,
// which nodes may have changed, and how far the region has applied its log.
//
// The stream consists of Entries. Stream is the interface to follow it, with a Cursor for the position and a Filter for
// the names of interest; Check tells a follower what to do with an entry that it receives. The region stores the
// entries in a Store, from which ReadAfter reads them.
//
// Package embedded serves the stream from the region's own store, in process and over HTTP. Package kafka carries it
// over a topic. Package internal/testkit/bustest has the tests that both must pass.
package bus

import (
	"context"
	"errors"
	"fmt"

	"headwater/graph"
)

// A Stream is the change stream of one region. It is safe for concurrent use. Followers can rely on these invariants:
//
//  1. Each entry of the region's log that changes anything readers can see has exactly one entry in the stream, in the
//     order of the log. It does not depend on how the region batches its writes.
//  2. Sequences are consecutive and begin at 1.
//  3. The hash of an entry covers the entry and the hash of the one before it. Two streams that have the same hash at
//     the same sequence are therefore equal up to there.
//  4. A Cursor identifies an entry and, by its hash, everything before it. A follower that resumes from the cursor of
//     the last entry that it has applied misses nothing, but may receive entries again.
//  5. Entries are published before they are durable. After a crash the region reproduces lost entries from its log,
//     with the same sequences and hashes. Until it has done so (Head.RecoveryEnd) a cursor may be ahead of the region,
//     and its follower waits.
//  6. A follower must take a Snapshot when it starts, when its cursor has expired (ErrExpired: entries after it are no
//     longer retained), when its cursor has diverged (ErrDiverged: the region's data were replaced or restored from a
//     backup), and when its filter matches more names than before.
//  7. Heartbeats are not part of the stream. They are neither stored nor hashed, and carry the cursor of the entry
//     before them. They report a new mark of the region if no entry does, and that the follower is up to date: it has
//     received all entries that the region had a moment ago. Entries alone do not say that, as they may be old.
type Stream interface {
	// Follow calls emit with the entries after the cursor, in order, and then with new ones, until ctx is done or emit
	// returns an error, which Follow returns. The zero cursor starts at the first entry. If the stream cannot continue
	// from the cursor, the error is a CursorError, possibly only after some time. The slice that emit receives is
	// reused after emit returns; the entries in it are not.
	Follow(ctx context.Context, c Cursor, f Filter, emit func([]Entry) error) error
	// Snapshot calls emit with all names that the region has ever reported and that match the filter, in no particular
	// order and possibly more than once. Follow, from the cursor that it returns, reports all later names.
	Snapshot(ctx context.Context, f Filter, emit func([]graph.Name) error) (Cursor, error)
}

// A Cursor is a position in a stream: after the entry with this sequence and hash. See Stream for its guarantees.
type Cursor struct {
	// Epoch identifies the region's data. A backup has the same epoch as the original.
	Epoch string `json:"epoch"`
	// Sequence is 0 before the first entry.
	Sequence uint64 `json:"sequence"`
	Hash     uint64 `json:"hash"`
}

func (c Cursor) String() string {
	if c.Sequence == 0 {
		return "the start"
	}
	return fmt.Sprintf("%s/%d#%016x", c.Epoch, c.Sequence, c.Hash)
}

// A Head is the progress of a region.
type Head struct {
	// Cursor is that of the newest entry. Mark is what the region has applied, which may be later than the entry.
	Cursor Cursor
	Mark   graph.Mark
	// RecoveryEnd is the end of the log at the time when the region started. Until Mark has reached it, the region may
	// be reproducing entries that it published before a crash.
	RecoveryEnd uint64
}

var (
	// ErrExpired means that entries after the cursor are no longer retained.
	ErrExpired = errors.New("cursor is older than the oldest retained entry")
	// ErrDiverged means that the cursor belongs to another history: the region's data were replaced, or restored from a
	// backup and changed since.
	ErrDiverged = errors.New("cursor is not part of the stream")
	// ErrSilent means that neither an entry nor a heartbeat arrived for too long, so the connection or the publisher is
	// dead. The follower should reconnect with its cursor.
	ErrSilent = errors.New("no entry or heartbeat received")
)

// A CursorError is returned if a stream cannot continue from a cursor. The follower must take a snapshot.
type CursorError struct {
	// Reason is ErrExpired or ErrDiverged.
	Reason error
	Cursor Cursor
	// Oldest is the sequence of the oldest retained entry, 0 if there is none or it is unknown. Newest is the cursor of
	// the newest entry.
	Oldest uint64
	Newest Cursor
}

func (e *CursorError) Error() string {
	switch next := e.Cursor.Sequence + 1; {
	case e.Reason == ErrDiverged:
		return fmt.Sprintf("cursor %s is not part of the stream, which is at %s: take a snapshot", e.Cursor, e.Newest)
	case e.Oldest <= next:
		return fmt.Sprintf("requested entry %d is no longer retained: take a snapshot", next)
	default:
		return fmt.Sprintf("requested entry %d is older than the oldest retained one (%d): take a snapshot",
			next, e.Oldest)
	}
}

// Unwrap returns the reason.
func (e *CursorError) Unwrap() error { return e.Reason }
