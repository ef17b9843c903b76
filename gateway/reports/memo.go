package reports

import (
	"slices"

	"headwater/graph"
	"headwater/graph/snapshot"
)

// A memo has what the last computation of a report has read about some nodes. A value is valid until the change stream
// mentions its node. Service.turn guards it.
type memo[T any] map[nodeVersion]T

type nodeVersion struct {
	id      graph.ID
	version uint32
}

// load returns the values of some nodes, and forgets all others. It calls read with batches of the nodes that it lacks.
// read may leave out zero values.
func (m *memo[T]) load(
	in *Input, s *snapshot.Snapshot, nodes []snapshot.Node, read func([]snapshot.Node, map[snapshot.Node]T) error,
) (map[snapshot.Node]T, error) {
	key := func(n snapshot.Node) nodeVersion { return nodeVersion{s.ID(n), s.Version(n)} }
	values := make(map[snapshot.Node]T, len(nodes))
	var missing []snapshot.Node
	for _, n := range nodes {
		if value, ok := (*m)[key(n)]; ok {
			values[n] = value
		} else {
			missing = append(missing, n)
		}
	}
	slices.Sort(missing)
	for batch := range slices.Chunk(slices.Compact(missing), batchSize) {
		if err := read(batch, values); err != nil {
			return nil, err
		}
	}
	if len(in.gaps) == 0 {
		*m = make(memo[T], len(nodes))
		for _, n := range nodes {
			(*m)[key(n)] = values[n]
		}
	}
	return values, nil
}
