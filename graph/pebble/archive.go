package pebble

import (
	"errors"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/plan"
)

// archiveReader implements plan.ArchiveReader.
type archiveReader struct{ db pebble.Reader }

func (r archiveReader) ArchiveRow(k graph.Key, row uint64) ([]byte, error) {
	return r.get(inSpace(spaceArchive).id(k.Subject).text(k.Origin).u64(row))
}

func (r archiveReader) Part(k graph.Key, hash uint64) ([]byte, error) {
	return r.get(partPrefix(k).u64(hash))
}

func (r archiveReader) get(k key) ([]byte, error) {
	b, err := get(r.db, k)
	if err != nil {
		return nil, &plan.ReadError{Err: err}
	}
	return b, nil
}

// decodeWhole decodes a record, and adds its archived runs from the snapshot that it was read from.
func decodeWhole(snap pebble.Reader, stored []byte) (plan.Record, error) {
	r, err := plan.DecodeRecord(stored)
	if err != nil || !r.IsHead() {
		return r, err
	}
	return withArchive(snap, r)
}

func withArchive(snap pebble.Reader, r plan.Record) (plan.Record, error) {
	k := r.Key()
	return r.Whole(func(row uint64) ([]byte, error) { return archiveReader{snap}.ArchiveRow(k, row) })
}

// readWhole returns the latest state of a record with its archived runs, or nil if there is none.
func (s *Store) readWhole(k graph.Key) (_ *plan.Record, err error) {
	snap := s.db.NewSnapshot()
	defer func() { err = errors.Join(err, snap.Close()) }()
	stored, err := get(snap, recordKey(k))
	if err != nil || stored == nil {
		return nil, err
	}
	r, err := decodeWhole(snap, stored)
	return &r, err
}

// archives writes the changes of archives.
func (a *applier) archives(edits []plan.ArchiveEdit) {
	for _, e := range edits {
		k := a.newKey(spaceArchive).id(e.Key.Subject).text(e.Key.Origin).u64(e.Row)
		if e.Value == nil {
			a.delete(k)
		} else {
			a.set(k, e.Value...)
		}
	}
}
