package log

import "headwater/internal/memory"

// A stateCache has the committed values of the keys that transactions have read lately, with nil for missing ones. It is used by
// one transaction at a time. Most lines of a query log read the same few thousand keys, which then cost no read of the database:
// that makes loading one about twice as fast.
type stateCache struct{ memory.Cache[string, []byte] }

func (c *stateCache) get(key string) ([]byte, bool) {
	if c == nil {
		return nil, false
	}
	return c.Get(key)
}

func (c *stateCache) put(key string, value []byte) {
	c.Put(memory.LogState, key, value, len(key)+cap(value))
}

// update adds the changes of a transaction, whose commit has ended with err.
func (c *stateCache) update(t *Txn, err error) {
	if err != nil || len(t.deleted) > 0 {
		c.Clear()
		return
	}
	for key, value := range t.set {
		if _, cached := c.get(key); cached {
			c.put(key, value)
		}
	}
}
