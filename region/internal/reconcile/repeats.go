package reconcile

import (
	"encoding/json"
	"maps"
	"slices"

	"github.com/cespare/xxhash/v2"

	"headwater/graph"
)

// Which runs count depends on which names are one table, and that depends on the symlinks and renames in the runs that
// count. If these contradict each other there may be no stable result, and conclusions would undo each other for ever.

// maxRepeats is how often the same conclusion is drawn from one cause.
const maxRepeats = 2

// drawn counts the conclusions of each cause that is not settled yet, by their hashes. Only the loop uses it.
type drawn map[uint64]map[uint64]uint8

// forget drops the counts of the causes up to an offset.
func (d drawn) forget(settled uint64) {
	maps.DeleteFunc(d, func(cause uint64, _ map[uint64]uint8) bool { return cause <= settled })
}

// withoutRepeats removes the conclusions that have been drawn and undone too often. Their jobs stay as they are until
// something else makes them pending.
func (b *batch) withoutRepeats(deltas []graph.Delta) []graph.Delta {
	r := b.reconciler
	if r.drawn[b.cause] == nil && len(deltas) > 0 {
		r.drawn[b.cause] = map[uint64]uint8{}
	}
	counts := r.drawn[b.cause]
	return slices.DeleteFunc(deltas, func(d graph.Delta) bool {
		if d.Task != graph.Retire { // the others' times depend on what they replace
			d.Time = 0
		}
		encoded, _ := json.Marshal(d) // a delta has only texts and numbers
		hash := xxhash.Sum64(encoded)
		if counts[hash] == maxRepeats {
			r.options.Logger.Warn("symlinks or renames contradict each other, so a job has no stable lineage",
				"namespace", d.Subject.Namespace, "job", d.Subject.Name)
		}
		counts[hash] = min(counts[hash], maxRepeats) + 1
		return counts[hash] > maxRepeats
	})
}
