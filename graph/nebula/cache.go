package nebula

import (
	"context"
	"sync/atomic"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/internal/memory"
)

// A cache holds the blobs of packed rows, and those of the records and parts that have been read ahead. The ID of a
// blob depends on its content, so no entry is ever stale.
type cache struct {
	blobs        memory.Cache[graph.ID, []byte]
	bytes        memory.Share
	hits, misses atomic.Uint64
}

// newCache returns nil unless the size is positive.
func newCache(bytes int64) *cache {
	if bytes <= 0 {
		return nil
	}
	return &cache{bytes: memory.Share(bytes)}
}

// Caching returns a snapshot of the same state that adds the records and parts that it reads to the cache. It is valid
// as long as r, and is not closed. The result is nil if there is no cache.
func (r *snapshot) Caching() pebble.RemoteSnapshot {
	if r.e.cache == nil {
		return nil
	}
	return &snapshot{e: r.e, ordinal: r.ordinal, caches: true}
}

// CachedParts is Parts for the packed rows that queries read.
func (r *snapshot) CachedParts(ctx context.Context, refs []pebble.PartRef) ([][]byte, error) {
	contents, misses, err := r.e.cachedBlobs(ctx, partIDs(refs), true)
	if c := r.e.cache; c != nil {
		c.hits.Add(uint64(len(refs) - misses))
		c.misses.Add(uint64(misses))
	}
	return contents, err
}

// cachedBlobs is like blobs, but reads only those that the cache lacks, and counts them. With keep it caches them.
func (e *engine) cachedBlobs(ctx context.Context, ids []graph.ID, keep bool) (_ [][]byte, misses int, _ error) {
	c := e.cache
	if c == nil {
		contents, err := e.blobs(ctx, ids)
		return contents, len(ids), err
	}
	contents := make([][]byte, len(ids))
	var missing []graph.ID
	var places []int
	for i, id := range ids {
		if contents[i], _ = c.blobs.Get(id); contents[i] == nil {
			missing, places = append(missing, id), append(places, i)
		}
	}

	read, err := e.blobs(ctx, missing)
	for i, content := range read {
		contents[places[i]] = content
		if keep && content != nil {
			c.blobs.Put(c.bytes, missing[i], content, len(content))
		}
	}
	return contents, len(missing), err
}
