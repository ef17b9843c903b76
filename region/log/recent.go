package log

import "cmp"

// recentEntries holds the newest entries in memory.
type recentEntries struct {
	entries []Entry // with consecutive offsets
	sizes   []int   // of their binary form
	bytes   int
	limit   int // of bytes; 0 means maxRecentBytes
}

// maxRecentBytes is the default limit on the size of the entries in memory, counted in binary form.
const maxRecentBytes = 32 << 20

// add adds the next entry, and drops the oldest if there are too many.
func (r *recentEntries) add(e Entry, size int) {
	if n := len(r.entries); n > 0 && r.entries[n-1].Offset+1 != e.Offset {
		r.drop(n)
	}
	r.entries, r.sizes, r.bytes = append(r.entries, e), append(r.sizes, size), r.bytes+size
	for r.bytes > cmp.Or(r.limit, maxRecentBytes) {
		// Drop a quarter at a time, since the rest is copied when the slice grows.
		r.drop(1 + len(r.entries)/4)
	}
}

func (r *recentEntries) drop(n int) {
	clear(r.entries[:n])
	for _, size := range r.sizes[:n] {
		r.bytes -= size
	}
	r.entries, r.sizes = r.entries[n:], r.sizes[n:]
}

// read returns entries from an offset on, as Log.Read does, and drops earlier ones. It returns nil if the offset is not
// in memory.
func (r *recentEntries) read(from uint64, max, maxBytes int) []Entry {
	if len(r.entries) == 0 || from < r.entries[0].Offset || from-r.entries[0].Offset > uint64(len(r.entries)) {
		return nil
	}
	r.drop(int(from - r.entries[0].Offset))
	if len(r.entries) == 0 {
		return nil
	}
	n := 0
	for n < len(r.entries) && (n == 0 || n < max && maxBytes > 0) {
		maxBytes -= r.sizes[n]
		n++
	}
	return append([]Entry(nil), r.entries[:n]...)
}
