package plan

import "headwater/graph"

// planMemory is what planning reuses between deltas: cached IDs, and the buffers of derive and Change.indexAll. It is
// not safe for concurrent use.
type planMemory struct {
	graph.IDCache
	ends  []flowEnd
	names nameSet
	shape []byte
}
