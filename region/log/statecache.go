package log

// A stateCache has the committed values of the keys that transactions have read lately, with nil for missing ones. It is used by
// one transaction at a time. Most lines of a query log read the same few thousand keys, which then cost no read of the database:
// that makes loading one about twice as fast.
type stateCache struct {
	// When recent is full it becomes older, and what was there is gone.
	recent, older map[string][]byte
	bytes         int
}

// maxCachedState is the size of the recent half of the cache. An entry takes about cacheOverhead bytes besides its key and value.
const maxCachedState, cacheOverhead = 16 << 20, 64

func (c *stateCache) get(key string) ([]byte, bool) {
	if c == nil {
		return nil, false
	}
	value, ok := c.recent[key]
	if !ok {
		if value, ok = c.older[key]; ok {
			c.put(key, value)
		}
	}
	return value, ok
}

func (c *stateCache) put(key string, value []byte) {
	old, ok := c.recent[key]
	if c.bytes += cap(value) - cap(old); !ok {
		c.bytes += len(key) + cacheOverhead
	}
	if c.recent == nil || c.bytes > maxCachedState {
		c.older, c.recent, c.bytes = c.recent, map[string][]byte{}, len(key)+cap(value)
	}
	c.recent[key] = value
}

// update adds the changes of a transaction, whose commit has ended with err.
func (c *stateCache) update(t *Txn, err error) {
	if err != nil || len(t.deleted) > 0 {
		*c = stateCache{}
		return
	}
	for key, value := range t.set {
		if _, cached := c.get(key); cached {
			c.put(key, value)
		}
	}
}
