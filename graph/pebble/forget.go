package pebble

import (
	"context"
	"encoding/binary"
	"errors"
	"maps"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// forget removes the rows that have expired, and the index entries that only these needed. The batch adds no name.
func (a *applier) forget(x *plan.Expired) error {
	for i := 0; i < len(x.Observed) && a.remote == nil; i++ {
		k, _ := (*Observation)(&x.Observed[i]).row()
		a.delete(append(a.newKey(k[0]), k[1:]...))
	}
	for i := 0; i < len(x.IDs) && a.remote != nil; i++ {
		a.delete(a.newKey(spaceUnnamed).id(x.IDs[i]))
	}
	if len(x.Names) == 0 {
		return nil
	}
	a.forgetKnown()

	gone := map[graph.ID]graph.Name{}
	for _, name := range x.Names {
		id := name.ID()
		gone[id] = name
		a.delete(a.newKey(spaceColumnCounts).base(id))
		if a.remote != nil {
			a.dropCopy(id)
		}
	}
	a.exists.doubt(maps.Keys(gone))
	if err := a.forgetColumns(gone); err != nil {
		return err
	}
	if x.KeepPaths {
		maps.DeleteFunc(gone, func(id graph.ID, _ graph.Name) bool { return id == pathID(id) })
	}
	return a.forgetNames(gone)
}

// forgetColumns removes the columns of the names that are gone, and adds to these the paths that no other column has.
// It reads the whole index of columns, which is ordered by path.
func (a *applier) forgetColumns(gone map[graph.ID]graph.Name) error {
	var unused []graph.ID
	var path graph.ID
	isUsed := false
	if err := scan(a.db, inSpace(spaceColumn), func(rest, _ []byte) (bool, error) {
		column, _ := cutID(rest[len(rest)-idLen:])
		if pathID(column) != path {
			path, isUsed = pathID(column), false
			unused = append(unused, path)
		}
		if _, isGone := gone[column.Base()]; isGone {
			a.delete(append(a.newKey(spaceColumn), rest...))
		} else if !isUsed {
			unused, isUsed = unused[:len(unused)-1], true
		}
		return true, nil
	}); err != nil {
		return err
	}

	for _, path := range unused {
		b, err := get(a.db, inSpace(spaceName).id(path))
		if b != nil {
			gone[path], err = graph.DecodeName(b)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// forgetNames removes names, and undoes indexText for them.
func (a *applier) forgetNames(gone map[graph.ID]graph.Name) error {
	words := map[string]bool{}
	for id, name := range gone {
		text := view.SearchText(name)
		a.delete(a.newKey(spaceName).id(id))
		a.delete(a.newKey(spaceText).text(text).id(id))
		starts := view.WordStarts(text)
		for _, at := range starts[:min(len(starts), maxTokens)] {
			words[view.FirstWord(text[at:])] = true
			if at > 0 {
				a.delete(a.newKey(spaceSuffix).text(text[at:]).id(id))
			}
		}
	}

	for word := range words {
		isUsed := false
		for _, space := range [...]byte{spaceText, spaceSuffix} {
			if err := scan(a.db, append(inSpace(space), word...), func(rest, _ []byte) (bool, error) {
				after, rest := cutText(rest)
				id, _ := cutID(rest)
				_, isGone := gone[id]
				isUsed = isUsed || !isGone && view.FirstWord(word+after) == word
				return !isUsed, nil
			}); err != nil {
				return err
			}
		}
		for i := 1; i < len(word) && i < maxWord && !isUsed; i++ {
			a.delete(append(a.newKey(spaceWord).text(word[i:]), word[:i]...))
		}
	}
	return nil
}

// forgottenShare is the inverse of the share of forgotten nodes at which the topology is rebuilt.
const forgottenShare = 8

// releaseNames frees the memory of the names that the last batch has removed. The caller must hold Store.mu.
func (s *Store) releaseNames(ctx context.Context) error {
	names, err := s.exists.reload(s.db, s.mark)
	if err != nil || s.topology == nil {
		return err
	}

	// A topology never reuses a handle, so only a new one is smaller.
	stats := s.topology.Stats()
	if stats.DataStores+stats.Processes <= names+names/forgottenShare {
		return nil
	}
	rebuilt, err := s.buildTopology(ctx)
	if err != nil {
		return err
	}
	s.topology, s.checkpointed = rebuilt, graph.Mark{}
	s.rebuilds++
	return s.publish()
}

// metaRevisionAt, followed by a time, has the revision at that time. The change log itself has no times.
const metaRevisionAt = "revision-at/"

// minChanges is how many revisions TrimChanges leaves, so that a quiet graph still lists its last changes.
const minChanges = 1000

// TrimChanges removes the entries of the change log that were there when it was called at or before a horizon.
// Some may reappear after a crash.
func (s *Store) TrimChanges(ctx context.Context, now, horizon time.Time) error {
	mark, err := s.Applied(ctx)
	if err != nil {
		return err
	}
	prefix := append(inSpace(spaceMeta), metaRevisionAt...)
	b := s.db.NewBatch()
	set(b, prefix.u64(uint64(now.UnixNano())), key(nil).u64(mark.Revision))

	var through uint64
	if err := scan(s.db, prefix, func(at, revision []byte) (bool, error) {
		if int64(binary.BigEndian.Uint64(at)) > horizon.UnixNano() {
			return false, nil
		}
		through = min(binary.BigEndian.Uint64(revision), max(mark.Revision, minChanges)-minChanges)
		return true, b.Delete(append(prefix, at...), nil)
	}); err != nil {
		return errors.Join(err, b.Close())
	}
	if through > 0 {
		_ = b.DeleteRange(inSpace(spaceChange), inSpace(spaceChange).u64(through+1), nil) // Commit reports an error
	}
	return b.Commit(pebble.NoSync)
}
