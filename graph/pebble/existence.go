package pebble

import (
	"encoding/binary"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/internal/fieldpath"
)

// An existenceFilter tells in memory whether the store may have a name or deletions, since most lookups for new data
// are for IDs that it does not have. It can be wrong in one direction only: it may have IDs that the store does not
// have, because a batch failed or because two IDs begin alike.
type existenceFilter struct {
	// nested has the nested paths of columns. It only grows.
	nested fieldpath.Filter
	// isLoaded is not yet set while the store opens and reads its flows.
	isLoaded atomic.Bool

	mu sync.RWMutex // guards the fields below
	// names has the first 8 bytes of the IDs of all names, which include the subjects of all contributions. deletions
	// has those of data stores that were ever deleted.
	names, deletions map[uint64]struct{}
	// completeFrom is the first position of the log whose snapshots have no other names.
	completeFrom uint64
}

// load reads all IDs from the store.
func (t *existenceFilter) load(db *pebble.DB) error {
	t.names, t.deletions = map[uint64]struct{}{}, map[uint64]struct{}{}
	for begin, set := range map[byte]map[uint64]struct{}{spaceName: t.names, spaceDeletions: t.deletions} {
		err := scan(db, inSpace(begin), func(rest, _ []byte) (bool, error) {
			id, _ := cutID(rest)
			set[idPrefix(id)] = struct{}{}
			return true, nil
		})
		if err != nil {
			return err
		}
	}
	t.isLoaded.Store(true)
	return nil
}

// reload is load for a filter that is in use, while no batch is written. It returns the number of names.
func (t *existenceFilter) reload(db *pebble.DB, at graph.Mark) (int, error) {
	var loaded existenceFilter
	if err := loaded.load(db); err != nil {
		return 0, err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.names, t.deletions, t.completeFrom = loaded.names, loaded.deletions, at.Position+1
	return len(t.names), nil
}

func idPrefix(id graph.ID) uint64 { return binary.BigEndian.Uint64(id[:8]) }

func (t *existenceFilter) hasName(id graph.ID) bool {
	t.mu.RLock()
	defer t.mu.RUnlock()
	_, ok := t.names[idPrefix(id)]
	return ok
}

// lacksName reports whether the snapshot at a mark is known not to have a name.
func (t *existenceFilter) lacksName(id graph.ID, at graph.Mark) bool {
	t.mu.RLock()
	defer t.mu.RUnlock()
	_, ok := t.names[idPrefix(id)]
	return !ok && at.Position >= t.completeFrom
}

// lacksDeletions reports whether the snapshot at a mark is known not to have deletions of a data store.
func (t *existenceFilter) lacksDeletions(id graph.ID, at graph.Mark) bool {
	if !t.isLoaded.Load() {
		return false
	}
	t.mu.RLock()
	defer t.mu.RUnlock()
	_, ok := t.deletions[idPrefix(id)]
	return !ok && at.Position >= t.completeFrom
}

func (t *existenceFilter) hasDeletions(id graph.ID) bool {
	t.mu.RLock()
	defer t.mu.RUnlock()
	_, ok := t.deletions[idPrefix(id)]
	return ok
}

// add adds the IDs of a batch in one step, since planning of the next batch reads the filter all the time.
func (t *existenceFilter) add(names, deletions []graph.ID) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for i := range names {
		t.names[idPrefix(names[i])] = struct{}{}
	}
	for i := range deletions {
		t.deletions[idPrefix(deletions[i])] = struct{}{}
	}
}
