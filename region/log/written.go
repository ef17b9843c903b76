package log

import (
	"sync"

	"github.com/cespare/xxhash/v2"
)

// maxWritten bounds the memory of a writtenKeys to about 10 MB.
const maxWritten = 400_000

// A writtenKeys has the hashes of keys that [Txn.MustSet] has asked for, once they are durable. It may forget any.
type writtenKeys struct {
	mu     sync.Mutex
	hashes map[uint64]struct{}
}

// MustSet reports whether a key may be missing, without reading the disk. If so, the caller must set it in this
// transaction. It is for keys that always get the same value, and are only deleted as a part of a range.
func (t *Txn) MustSet(key string) bool {
	w, hash := &t.log.written, xxhash.Sum64String(key)
	w.mu.Lock()
	defer w.mu.Unlock()
	if _, ok := w.hashes[hash]; ok && !t.inDeletedRange(key) || t.set[key] != nil {
		return false
	}
	t.promised = append(t.promised, hash)
	return true
}

// update follows a transaction that has been committed.
func (w *writtenKeys) update(t *Txn) {
	if len(t.deleted) > 0 {
		w.forget()
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.hashes == nil || len(w.hashes) > maxWritten {
		w.hashes = map[uint64]struct{}{}
	}
	for _, hash := range t.promised {
		w.hashes[hash] = struct{}{}
	}
}

func (w *writtenKeys) forget() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.hashes = nil
}
