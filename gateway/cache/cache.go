// Package cache keeps encoded responses of the GraphQL API and serves them again while the data that was read for them
// is unchanged.
//
// Each Response carries the set of everything that was read to compute it. Get compares that set with the current state
// of the graph, so a change to a node invalidates only the responses that read the node, and a run that changes nothing
// invalidates none.
package cache

import (
	"bytes"
	"context"
	"hash/maphash"
	"sync"
	"sync/atomic"
	"unsafe"

	"github.com/dgraph-io/ristretto/v2"

	"headwater/graph"
	"headwater/graph/view"
)

// A Cache maps requests to responses, up to a total size in bytes. It is safe for concurrent use.
type Cache struct {
	responses *ristretto.Cache[uint64, *Response]
	seed      maphash.Seed
	// Hits, Stale and Misses count the results of Get: a valid response, one that is no longer valid, and none.
	Hits, Stale, Misses atomic.Uint64
	// Rechecked is for the caller of Find, to count the hits for which it has read something again.
	Rechecked atomic.Uint64
	// inFlight has a channel for each request that is being answered, by key. It is closed when the response is ready.
	inFlight sync.Map
	// putting keeps another Put from coming between the two steps of one.
	putting sync.Mutex
}

// A Response is the response to one request. It must not be modified after Put.
type Response struct {
	// Request is the body of the request, byte for byte.
	Request []byte
	// Body is the body of the response, and MediaType its Content-Type.
	Body      []byte
	MediaType string
	// Reads is everything that was read from the graph to compute the response.
	Reads view.ReadSet
	// Extra is what else the caller of Find needs to validate and to send the response, and ExtraSize its size in bytes.
	Extra     any
	ExtraSize int
}

// New returns a cache that holds at most size bytes. If size is 0 or less it returns nil, which callers must check for;
// only Close accepts a nil Cache.
func New(size int64) (*Cache, error) {
	if size <= 0 {
		return nil, nil
	}
	responses, err := ristretto.NewCache(&ristretto.Config[uint64, *Response]{
		NumCounters: max(1000, 10*size/4096), MaxCost: size, BufferItems: 64, IgnoreInternalCost: true,
	})
	if err != nil {
		return nil, err
	}
	return &Cache{responses: responses, seed: maphash.MakeSeed()}, nil
}

// Close releases the cache's memory and goroutines.
func (c *Cache) Close() {
	if c != nil {
		c.responses.Close()
	}
}

func (c *Cache) key(request []byte, mediaType string) uint64 {
	var h maphash.Hash
	h.SetSeed(c.seed)
	_, _ = h.Write(request)
	_, _ = h.WriteString(mediaType)
	return h.Sum64()
}

// A Validator is a state of the graph that can tell whether earlier reads would give the same result now.
// view.Validator and view.TrackingView implement it.
type Validator interface {
	StillValid(reads *view.ReadSet) bool
}

// Get returns the response to an equal request if it is still valid in the current state of the graph, and nil
// otherwise.
func (c *Cache) Get(request []byte, mediaType string, current Validator) *Response {
	return c.Find(request, mediaType, func(r *Response) bool { return current.StillValid(&r.Reads) })
}

// Find is like Get, but a function decides whether the response is still valid.
func (c *Cache) Find(request []byte, mediaType string, isValid func(*Response) bool) *Response {
	r, ok := c.responses.Get(c.key(request, mediaType))
	switch {
	case !ok || r.MediaType != mediaType || !bytes.Equal(r.Request, request):
		c.Misses.Add(1)
		return nil
	case !isValid(r):
		c.Stale.Add(1)
		return nil
	}
	c.Hits.Add(1)
	return r
}

// Coalesce deduplicates identical concurrent requests. If an equal request is in flight it blocks until that one is
// done and its Put has taken effect, or until ctx is done, and returns true: the caller should then try Get again, and
// compute the response itself if there still is none. The caller must call done after Put, before it sends the response,
// or as soon as it knows that there will be no Put; calling it again has no effect.
func (c *Cache) Coalesce(ctx context.Context, request []byte, mediaType string) (waited bool, done func()) {
	key, own := c.key(request, mediaType), make(chan struct{})
	other, found := c.inFlight.LoadOrStore(key, own)
	if !found {
		return false, sync.OnceFunc(func() {
			c.inFlight.Delete(key)
			close(own)
		})
	}
	select {
	case <-other.(chan struct{}):
		c.Wait() // for its Put; here and not in done, so that a request without waiters pays nothing
	case <-ctx.Done():
	}
	return true, func() {}
}

// Put adds a response. It takes effect asynchronously, and the cache may drop the response if it is full.
func (c *Cache) Put(r *Response) {
	reads := &r.Reads
	size := len(r.Request) + len(r.Body) + len(reads.Lists)*int(unsafe.Sizeof(view.ListRead{})) +
		(len(reads.IDs)+len(reads.Absent))*len(graph.ID{}) + 8*len(reads.Nodes) + r.ExtraSize + 256
	key := c.key(r.Request, r.MediaType)

	// ristretto enforces its size only for new keys, so a stale response is removed and not replaced.
	c.putting.Lock()
	defer c.putting.Unlock()
	c.responses.Del(key)
	c.responses.Set(key, r, int64(size))
}

// Wait blocks until all previous calls of Put have taken effect.
func (c *Cache) Wait() { c.responses.Wait() }
