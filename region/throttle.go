package region

import (
	"runtime"
	"time"
)

// While queries arrive on a machine with few cores, batches are small, planned and written in turn, and followed by a
// rest of the same length, so that queries find a free core. This ends if entries have waited too long.
const (
	fewCores         = 3
	throttledEntries = 64
	recentQuery      = 200 * time.Millisecond
	maxThrottledLag  = 30 * time.Second
)

// hasFewCores reports whether the process has few cores. In a container that is its quota, whatever the host has.
func hasFewCores() bool { return runtime.GOMAXPROCS(0) <= fewCores }

// isQueried reports whether a query has just arrived.
func (n *Node) isQueried() bool { return time.Since(time.Unix(0, n.lastQuery.Load())) <= recentQuery }

// throttled reports whether applying should leave room for queries.
func (n *Node) throttled() bool {
	if !hasFewCores() || !n.isQueried() {
		return false
	}
	_, last := n.log.Bounds()
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.lag(last) < maxThrottledLag
}
