package pebble

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/plan"
)

// Load implements view.Store.
func (s *Store) Load(ctx context.Context, n plan.Need, st *plan.State) error {
	if s.opts.Remote != nil {
		return s.loadRemote(ctx, n, st)
	}
	takesHeads := st.UseArchives(archiveReader{s.db})
	for _, k := range n.Contributions {
		if !s.exists.hasName(k.Subject) {
			st.PutRecord(k, nil)
			continue
		}
		r, err := readRecord(s.db, k)
		if err == nil && r != nil && r.IsHead() && !takesHeads {
			r, err = s.readWhole(k)
		}
		if err != nil {
			return fmt.Errorf("load contribution %s of %s: %w", k.Subject, k.Origin, err)
		}
		st.PutRecord(k, r)
	}
	for _, k := range n.NewestParts {
		parts := map[uint64][]byte{}
		for _, h := range st.Contribution(k).Record.NewestParts() {
			b, err := get(s.db, partPrefix(k).u64(h))
			if err != nil {
				return fmt.Errorf("load the newest parts of contribution %s of %s: %w", k.Subject, k.Origin, err)
			}
			if b != nil {
				parts[h] = b
			}
		}
		st.PutNewestParts(k, parts)
	}
	for _, k := range n.Parts {
		parts, err := readParts(s.db, k)
		if err != nil {
			return fmt.Errorf("load the parts of contribution %s of %s: %w", k.Subject, k.Origin, err)
		}
		st.PutParts(k, parts)
	}
	if err := s.loadDeletions(n.Deletions, st); err != nil {
		return err
	}
	return cmp.Or(s.loadWriters(ctx, n.Writers, st), ctx.Err())
}

// loadWriters reads the newest published state; the effects of a batch that is being written are in st already.
func (s *Store) loadWriters(ctx context.Context, ids []graph.ID, st *plan.State) (err error) {
	if len(ids) == 0 {
		return nil
	}
	now, err := s.acquire()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, now.release()) }()
	writers := make(map[graph.ID][]graph.Key, len(ids))
	if err := now.writers(ctx, ids, func(id graph.ID, k graph.Key) error {
		writers[id] = append(writers[id], k)
		return nil
	}); err != nil {
		return fmt.Errorf("load writers: %w", err)
	}
	for _, id := range ids {
		st.PutWriters(id, writers[id])
	}
	return nil
}

func (s *Store) loadDeletions(ids []graph.ID, st *plan.State) error {
	for _, id := range ids {
		if !s.exists.hasDeletions(id) {
			st.PutDeletions(id, nil)
			continue
		}
		deletions, err := readDeletions(s.db, id)
		if err != nil {
			return fmt.Errorf("load deletions of %s: %w", id, err)
		}
		st.PutDeletions(id, deletions)
	}
	return nil
}

func readRecord(r pebble.Reader, k graph.Key) (*plan.Record, error) {
	b, err := get(r, recordKey(k))
	if err != nil || b == nil {
		return nil, err
	}
	record, err := plan.DecodeRecord(b)
	return &record, err
}

// readParts returns the encoded parts of a contribution, by hash.
func readParts(r pebble.Reader, k graph.Key) (map[uint64][]byte, error) {
	parts := map[uint64][]byte{}
	return parts, scan(r, partPrefix(k), collectParts(parts))
}

// collectParts returns a function that adds the rows of a scan of parts to a map.
func collectParts(parts map[uint64][]byte) func(rest, v []byte) (bool, error) {
	return func(rest, v []byte) (bool, error) {
		if len(rest) == 8 {
			parts[binary.BigEndian.Uint64(rest)] = append([]byte(nil), v...)
		}
		return true, nil
	}
}

func readDeletions(r pebble.Reader, id graph.ID) (plan.Deletions, error) {
	b, err := get(r, inSpace(spaceDeletions).id(id))
	if err != nil || b == nil {
		return nil, err
	}
	return plan.DecodeDeletions(b)
}
