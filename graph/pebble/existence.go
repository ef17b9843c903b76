package pebble

import (
	"encoding/binary"
	"errors"
	"iter"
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
	// isRemote is set if the rows of names only have their hashes.
	isRemote bool
	// isLoaded is not yet set while the store opens and reads its flows.
	isLoaded atomic.Bool

	mu sync.RWMutex // guards the fields below
	// names has the first 8 bytes of the IDs of all names, which include the subjects of all contributions. Each leads to
	// the hash of a name that is stored for certain, or to 0. deletions has those of data stores that were ever deleted.
	names     map[uint64]uint64
	deletions map[uint64]struct{}
	// completeFrom is the first position of the log whose snapshots have no other names.
	completeFrom uint64
}

// load reads all IDs from the store.
func (t *existenceFilter) load(db *pebble.DB) error {
	t.names, t.deletions = map[uint64]uint64{}, map[uint64]struct{}{}
	err := errors.Join(
		scan(db, inSpace(spaceName), func(id, row []byte) (bool, error) {
			t.names[binary.BigEndian.Uint64(id)] = t.hashOf(row)
			return true, nil
		}),
		scan(db, inSpace(spaceDeletions), func(id, _ []byte) (bool, error) {
			t.deletions[binary.BigEndian.Uint64(id)] = struct{}{}
			return true, nil
		}))
	t.isLoaded.Store(err == nil)
	return err
}

// hashOf returns the hash of the name in a row.
func (t *existenceFilter) hashOf(row []byte) uint64 {
	if t.isRemote && len(row) == 8 {
		return binary.BigEndian.Uint64(row)
	}
	return hash(row)
}

// reload is load for a filter that is in use, while no batch is written. It returns the number of names.
func (t *existenceFilter) reload(db *pebble.DB, at graph.Mark) (int, error) {
	loaded := existenceFilter{isRemote: t.isRemote}
	if err := loaded.load(db); err != nil {
		return 0, err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.names, t.deletions, t.completeFrom = loaded.names, loaded.deletions, at.Position+1
	return len(t.names), nil
}

// Lacks reports whether the store is certain to have nothing under the ID of a data store or process. It reads no rows.
func (s *Store) Lacks(id graph.ID) bool { return !s.exists.hasName(id) && !s.exists.hasDeletions(id) }

func idPrefix(id graph.ID) uint64 { return binary.BigEndian.Uint64(id[:8]) }

func (t *existenceFilter) hasName(id graph.ID) bool {
	_, ok := t.nameHash(id)
	return ok
}

func (t *existenceFilter) nameHash(id graph.ID) (sum uint64, ok bool) {
	t.mu.RLock()
	defer t.mu.RUnlock()
	sum, ok = t.names[idPrefix(id)]
	return sum, ok
}

// doubt notes that the store may lack some of the names that the filter has.
func (t *existenceFilter) doubt(ids iter.Seq[graph.ID]) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for id := range ids {
		if _, ok := t.names[idPrefix(id)]; ok {
			t.names[idPrefix(id)] = 0
		}
	}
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
func (t *existenceFilter) add(names map[graph.ID]uint64, deletions []graph.ID) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for id, sum := range names {
		t.names[idPrefix(id)] = sum
	}
	for i := range deletions {
		t.deletions[idPrefix(deletions[i])] = struct{}{}
	}
}
