package nebula

import (
	"context"
	"sync/atomic"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/internal/memory"
)

// A cache holds the blobs of packed rows. The ID of a blob depends on its content, so no entry is ever stale.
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

// CachedParts is Parts for the packed rows that queries read.
func (r *snapshot) CachedParts(ctx context.Context, refs []pebble.PartRef) ([][]byte, error) {
	c := r.e.cache
	if c == nil {
		return r.Parts(ctx, refs)
	}
	contents := make([][]byte, len(refs))
	var missing []graph.ID
	var places []int
	for i, ref := range refs {
		id := partID(ref.Key, ref.Hash)
		if contents[i], _ = c.blobs.Get(id); contents[i] == nil {
			missing, places = append(missing, id), append(places, i)
		}
	}
	c.hits.Add(uint64(len(refs) - len(missing)))
	c.misses.Add(uint64(len(missing)))

	read, err := r.e.blobs(ctx, missing)
	for i, content := range read {
		if contents[places[i]] = content; content != nil {
			c.blobs.Put(c.bytes, missing[i], content, len(content))
		}
	}
	return contents, err
}
