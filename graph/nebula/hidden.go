package nebula

import (
	"math"
	"sync"
)

// hiddenRows records which stored rows are hidden from which snapshots. A row that a batch removes stays stored until
// no snapshot can see it. One writer changes the set while others read it.
type hiddenRows struct {
	mu   sync.RWMutex // guards the fields below
	rows map[rowKey]hiddenRow
	// views counts the snapshots in use by ordinal, the newest included.
	views map[uint64]int
}

// A hiddenRow is hidden from all snapshots whose ordinal is in one of its spans. Only the last span may be unlimited.
type hiddenRow struct {
	spans []span
	// deletedBy is the ordinal of the batch that deleted the row, 0 if it is still stored. The entry stays for rows
	// that were read before.
	deletedBy uint64
	// deletionSent is set if a deletion was sent that may still take effect.
	deletionSent bool
	// stray is set if no snapshot ever saw the row. It may not exist at all.
	stray bool
}

// A span is a range of ordinals: from ≤ ordinal < to.
type span struct{ from, to uint64 }

const forever = math.MaxUint64

func newHiddenRows() *hiddenRows {
	return &hiddenRows{rows: map[rowKey]hiddenRow{}, views: map[uint64]int{}}
}

// since returns the ordinal from which on the row is hidden for good. It returns false if that is not so, or if the row
// has been deleted.
func (h *hiddenRow) since() (uint64, bool) {
	if n := len(h.spans); n > 0 && h.spans[n-1].to == forever && h.deletedBy == 0 {
		return h.spans[n-1].from, true
	}
	return 0, false
}

// visible calls f with a function that reports whether snapshots of an ordinal see a row. That function is only valid
// during the call.
func (c *hiddenRows) visible(ordinal uint64, f func(seen func(k *rowKey, opened uint64) bool)) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	f(func(k *rowKey, opened uint64) bool {
		if opened > ordinal {
			return false
		}
		if len(c.rows) == 0 {
			return true
		}
		h, ok := c.rows[*k]
		if !ok {
			return true
		}
		for _, s := range h.spans {
			if s.from <= ordinal && ordinal < s.to {
				return false
			}
		}
		return true
	})
}

// acquire registers a snapshot.
func (c *hiddenRows) acquire(ordinal uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.views[ordinal]++
}

// release ends the use of a snapshot.
func (c *hiddenRows) release(ordinal uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.views[ordinal]--; c.views[ordinal] == 0 {
		delete(c.views, ordinal)
	}
}

// oldest returns the ordinal of the oldest snapshot in use. New snapshots are never older.
func (c *hiddenRows) oldest() uint64 {
	c.mu.RLock()
	defer c.mu.RUnlock()
	oldest := uint64(forever)
	for v := range c.views {
		oldest = min(oldest, v)
	}
	return oldest
}

// get returns the entry of a row. Only the writer may call it.
func (c *hiddenRows) get(k rowKey) (hiddenRow, bool) {
	h, ok := c.rows[k]
	return h, ok
}

// deletable returns rows that no snapshot sees, except those for which but returns true, up to a maximum number.
func (c *hiddenRows) deletable(oldest uint64, maxOrdinal int, but func(rowKey) bool) (keys []rowKey) {
	for k, h := range c.rows {
		if len(keys) == maxOrdinal {
			break
		}
		if from, ok := h.since(); ok && from <= oldest && !but(k) {
			keys = append(keys, k)
		}
	}
	return keys
}

// hasDeletable reports whether deletable would return a row. Unlike that, it may be called beside the writer.
func (c *hiddenRows) hasDeletable() bool {
	oldest := c.oldest()
	c.mu.RLock()
	defer c.mu.RUnlock()
	return len(c.deletable(oldest, 1, func(rowKey) bool { return false })) > 0
}

// commit applies the effects of a committed batch.
func (c *hiddenRows) commit(p *writePlan) {
	oldest := c.oldest()
	c.mu.Lock()
	defer c.mu.Unlock()
	for k, h := range c.rows {
		if last := h.spans[len(h.spans)-1]; last.to <= oldest || h.deletedBy > 0 && h.deletedBy <= oldest {
			delete(c.rows, k)
		}
	}
	for _, k := range p.deletes {
		h := c.rows[k]
		h.deletedBy = p.ordinal
		c.rows[k] = h
	}
	for _, k := range p.unhides {
		h, ok := c.rows[k]
		if !ok {
			continue // no snapshot sees the earlier row
		}
		spans := append([]span(nil), h.spans...) // readers may use the old slice
		spans[len(spans)-1].to = p.ordinal
		c.rows[k] = hiddenRow{spans: spans}
	}
	for _, k := range p.hides {
		c.hide(k, hiddenRow{}, p.ordinal)
	}
	for _, k := range p.strays {
		c.hide(k, hiddenRow{stray: true}, p.ordinal)
	}
}

// hide hides a row for good, from an ordinal on.
func (c *hiddenRows) hide(k rowKey, h hiddenRow, from uint64) {
	spans := c.rows[k].spans // readers may use this slice
	h.spans = append(spans[:len(spans):len(spans)], span{from, forever})
	c.rows[k] = h
}

// markDeleting records that deletions of rows are about to be sent.
func (c *hiddenRows) markDeleting(keys []rowKey) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, k := range keys {
		h := c.rows[k]
		h.deletionSent = true
		c.rows[k] = h
	}
}

// Kinds of local entries. A hidden entry has the key of a row and the ordinal from which on it is hidden for good. A
// pending entry has a number and the keys of rows that the batch in progress may have written. A pinned entry has the key
// and the value of one of pinnedRows.
const (
	entryHidden  = 'C'
	entryPending = 'P'
	entryPinned  = 'K'
)

func hiddenEntryKey(k rowKey) []byte { return k.append([]byte{entryHidden}) }
