package region

import (
	"context"
	"encoding/binary"
	"fmt"
	"time"

	"headwater/region/bus"
)

// openStream finds the position at which the change stream continues.
func (n *Node) openStream() (err error) {
	store, ok := n.store.(bus.Store)
	if !ok {
		return nil
	}
	n.streamStore = store
	if n.cursor, err = bus.LastCursor(context.Background(), store); err != nil || n.cursor.Sequence > 0 {
		return err
	}
	// The log keeps the epoch until the graph has a durable entry.
	epoch, err := n.log.Meta(epochKey)
	if err == nil && epoch == nil {
		epoch = []byte(bus.NewEpoch())
		err = n.log.SetMeta(epochKey, epoch)
	}
	if err != nil {
		return err
	}
	n.cursor.Epoch = string(epoch)
	if n.applied.Revision > 0 {
		// The graph is older than its stream. Its content counts as the first entry, which is not kept, so new
		// followers start with a snapshot.
		n.cursor.Sequence = 1
	}
	return nil
}

// epochKey is the key of the stream's epoch in the log's store.
const epochKey = "epoch"

// removalKey is the key of Node.removal in the log's store. The stream only adds names, so gateways compare that offset
// to know when to list them again.
const removalKey = "name-removal"

// loadRemoval restores Node.removal.
func (n *Node) loadRemoval() error {
	stored, err := n.log.Meta(removalKey)
	n.removal, _ = binary.Uvarint(stored) // 0 if there is none
	return err
}

// Head returns the progress of the region, and a channel that is closed when it changes. It is never behind a view
// that was opened before, so whoever reads the change stream up to there has all changes of that view.
func (n *Node) Head() (bus.Head, <-chan struct{}) {
	n.awaitVisibleBatch()
	n.mu.Lock()
	defer n.mu.Unlock()
	return bus.Head{Cursor: n.cursor, Mark: n.applied, RecoveryEnd: n.startOffset}, n.moved
}

// awaitVisibleBatch waits for the end of a write whose batch the store already shows.
func (n *Node) awaitVisibleBatch() {
	n.mu.Lock()
	written, applied := n.written, n.applied
	n.mu.Unlock()
	if written == nil {
		return
	}
	if visible, err := n.store.Applied(context.Background()); err == nil && visible.Position > applied.Position {
		<-written
	}
}

// beginWrite notes that a batch is being written, until the returned function is called.
func (n *Node) beginWrite() (end func()) {
	set := func(written chan struct{}) {
		n.mu.Lock()
		defer n.mu.Unlock()
		n.written = written
	}
	written := make(chan struct{})
	set(written)
	return func() {
		set(nil)
		close(written)
	}
}

// trimBatch is how many entries trimStream reads at most.
const trimBatch = 50_000

// trimStream removes old entries from the change stream. It always keeps the newest one, which the next refers to.
func (n *Node) trimStream(now time.Time) error {
	if n.streamStore == nil {
		return nil
	}
	ctx := context.Background()
	first, last, err := n.streamStore.StreamBounds(ctx)
	if err != nil || first == last {
		return err
	}
	through := first - 1
	if most := n.options.StreamEntries; most > 0 && last-through > uint64(most) {
		through = last - uint64(most)
	}
	if n.options.StreamAge > 0 {
		oldest := now.Add(-n.options.StreamAge).UnixNano()
		for kept, err := range n.streamStore.Stream(ctx, through+1) {
			if err != nil {
				return err
			}
			e, err := bus.DecodeEntry(kept.Value)
			if err != nil {
				return fmt.Errorf("entry %d of the change stream: %w", kept.Sequence, err)
			}
			if e.At >= oldest || kept.Sequence == last || kept.Sequence-first > trimBatch {
				break
			}
			through = kept.Sequence
		}
	}
	if through < first {
		return nil
	}
	return n.streamStore.TrimStream(ctx, through)
}
