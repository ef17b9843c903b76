package memory

import "sync"

// A Cache keeps the values that were used most recently. Unlike in a sampling cache, Put and Delete take effect at
// once. The zero value is empty, and it is safe for concurrent use.
//
// It has two generations. An entry moves to the recent one when it is used. When the recent generation fills half of
// the share, it replaces the older one.
type Cache[K comparable, V any] struct {
	mu            sync.Mutex // guards the fields below
	recent, older map[K]entry[V]
	bytes, limit  int // of recent
}

type entry[V any] struct {
	value V
	size  int
}

// entryOverhead is roughly what a map needs for an entry with a small key and value.
const entryOverhead = 80

// Get returns the value for a key, if the cache has one.
func (c *Cache[K, V]) Get(key K) (V, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	e, ok := c.recent[key]
	if !ok {
		if e, ok = c.older[key]; ok {
			c.put(key, e)
		}
	}
	return e.value, ok
}

// Put adds or replaces a value, keeping the cache within a share. size is the memory that the key and value refer to.
func (c *Cache[K, V]) Put(within Share, key K, value V, size int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.limit = int(within.Bytes() / 2)
	c.put(key, entry[V]{value, size + entryOverhead})
}

func (c *Cache[K, V]) put(key K, e entry[V]) {
	if c.remove(key); e.size > c.limit {
		return
	}
	if c.recent == nil || c.bytes+e.size > c.limit {
		c.recent, c.older, c.bytes = map[K]entry[V]{}, c.recent, 0
	}
	c.recent[key] = e
	c.bytes += e.size
}

// Delete removes the value for a key.
func (c *Cache[K, V]) Delete(key K) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.remove(key)
}

func (c *Cache[K, V]) remove(key K) {
	if e, ok := c.recent[key]; ok {
		c.bytes -= e.size
		delete(c.recent, key)
	} else {
		delete(c.older, key)
	}
}

// Clear removes all values.
func (c *Cache[K, V]) Clear() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.recent, c.older, c.bytes = nil, nil, 0
}
