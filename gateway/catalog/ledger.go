package catalog

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"iter"
)

// A Ledger is the replicated working state of the leader: which notifications
// it has claimed and sent, and the cluster's identity. It is an immutable map whose
// values commands do not interpret. It is a part of the State and of its snapshots, but a write
// makes no version, no audit entry and no receipt.
//
// Each write names the revision that it is based on. So a leader whose write
// succeeds knows that it has seen all writes of earlier leaders.
type Ledger struct {
	revision uint64
	entries  list[LedgerEntry]
}

// A LedgerEntry is a key of a Ledger with its value. In a LedgerWrite, an entry
// without a value deletes the key.
type LedgerEntry struct {
	Key   string          `json:"key"`
	Value json.RawMessage `json:"value,omitempty"`
}

// MaxLedger is the maximum size of a Ledger's keys and values in bytes.
const MaxLedger = 64 << 20

// Ledger returns the ledger.
func (s *State) Ledger() Ledger { return s.ledger }

// Revision returns the number of writes so far.
func (l Ledger) Revision() uint64 { return l.revision }

// Entries returns the entries whose keys begin with prefix, sorted by key.
func (l Ledger) Entries(prefix string) iter.Seq[LedgerEntry] {
	return rowsWithPrefix(l.entries, prefix)
}

// A LedgerWrite changes a Ledger atomically. It is refused unless the ledger's
// revision is Base. Of several entries with one key the last counts.
type LedgerWrite struct {
	Base    uint64        `json:"base"`
	Entries []LedgerEntry `json:"entries"`
}

func (LedgerWrite) kind() string { return "ledger.write" }

func (w LedgerWrite) apply(d *draft) error {
	if w.Base != d.ledger.revision {
		return refused("the write is based on revision %d of the ledger, which is at %d", w.Base, d.ledger.revision)
	}
	written := make(map[string]int, len(w.Entries))
	for i, e := range w.Entries {
		if err := checkText("key", e.Key, 200); err != nil {
			return err
		}
		written[e.Key] = i
	}
	var put list[LedgerEntry]
	for i, e := range w.Entries {
		if written[e.Key] == i && len(e.Value) > 0 {
			put = append(put, row[LedgerEntry]{e.Key, e})
		}
	}
	sortRows(put)
	kept := make(list[LedgerEntry], 0, len(d.ledger.entries))
	for _, r := range d.ledger.entries {
		if _, ok := written[r.key]; !ok {
			kept = append(kept, r)
		}
	}
	entries, size := mergeRows(kept, put), 0
	for _, r := range entries {
		size += len(r.key) + len(r.value.Value)
	}
	if size > MaxLedger {
		return refused("the ledger would have %d bytes, more than the maximum of %d", size, MaxLedger)
	}
	d.ledger = Ledger{w.Base + 1, entries}
	return nil
}

// command returns the write as a command.
func (w LedgerWrite) command() Command { return Command{ID: rand.Text(), Who: "leader", Change: w} }

// WriteLedger commits a write if this replica is the leader; it never forwards
// or retries. After an error other than ErrRefused the write may still be
// applied, which the revision then shows.
func (r *Replica) WriteLedger(ctx context.Context, w LedgerWrite) error {
	b, err := w.command().Encode()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, r.options.ChangeTimeout+transferTime(len(b)))
	defer cancel()
	if err := r.serveAsLeader(ctx, request{Format: requestFormat, Op: "change", Command: b}).err(); err != nil {
		return fmt.Errorf("write the ledger: %w", err)
	}
	return nil
}

// WriteLedger makes a write durable.
func (l *Local) WriteLedger(ctx context.Context, w LedgerWrite) error {
	_, err := l.Change(ctx, w.command())
	return err
}

// Leads returns true: a server that runs alone is its own leader.
func (l *Local) Leads() bool { return true }
