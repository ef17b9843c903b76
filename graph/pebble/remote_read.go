package pebble

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
)

// newStoreID returns a random ID for a directory, 32 characters long.
func newStoreID() string {
	var b [24]byte
	_, _ = rand.Read(b[:]) // it never fails
	return base64.RawURLEncoding.EncodeToString(b[:])
}

// scanTries is the number of attempts at each part of a scan, in addition to the remote store's own retries. Progress
// is logged every scanLogInterval.
const (
	scanTries       = 10
	scanLogInterval = 10 * time.Second
)

// recordRefs returns references to the records of keys. A key without an origin means all contributions of its
// subject.
func (r *rows) recordRefs(keys []graph.Key) ([]RecordRef, error) {
	var refs []RecordRef
	for _, k := range keys {
		if k.Origin != "" {
			b, err := get(r.snap, recordKey(k))
			if err != nil {
				return nil, err
			}
			if b != nil {
				refs = append(refs, RecordRef{k, binary.BigEndian.Uint64(b)})
			}
			continue
		}
		err := r.scan(recordKey(k), func(rest, v []byte) (bool, error) {
			refs = append(refs, RecordRef{graph.Key{Subject: k.Subject, Origin: string(rest)},
				binary.BigEndian.Uint64(v)})
			return true, nil
		})
		if err != nil {
			return nil, err
		}
	}
	return refs, nil
}

// fetchRecords returns the records that refs identify, and an error if one is missing.
func (r *rows) fetchRecords(ctx context.Context, refs []RecordRef) ([]*plan.Record, error) {
	if len(refs) == 0 {
		return nil, nil
	}
	records, err := r.remote.Records(ctx, refs)
	if err != nil {
		return nil, err
	}
	for i, record := range records {
		if record == nil {
			return nil, fmt.Errorf("record of %s by %s is missing: the store is damaged", refs[i].Key.Subject,
				refs[i].Key.Origin)
		}
	}
	return records, nil
}

// A partsRequest says which parts of a contribution to read.
type partsRequest struct {
	key    graph.Key
	hashes []uint64
}

// allParts requests all parts that a record refers to.
func allParts(record *plan.Record) partsRequest {
	p := partsRequest{key: record.Key()}
	for i := range record.Runs {
		for _, part := range record.Runs[i].Parts {
			p.hashes = append(p.hashes, part.Hash)
		}
	}
	slices.Sort(p.hashes)
	p.hashes = slices.Compact(p.hashes)
	return p
}

// fetchParts returns, for each request, the encoded parts that exist, by hash.
func (r *rows) fetchParts(ctx context.Context, wanted []partsRequest) ([]map[uint64][]byte, error) {
	var refs []PartRef
	for _, w := range wanted {
		for _, h := range w.hashes {
			refs = append(refs, PartRef{w.key, h})
		}
	}
	var stored [][]byte
	if len(refs) > 0 {
		var err error
		if stored, err = r.remote.Parts(ctx, refs); err != nil {
			return nil, err
		}
	}
	all := make([]map[uint64][]byte, len(wanted))
	for i, w := range wanted {
		all[i] = map[uint64][]byte{}
		for j, h := range w.hashes {
			if stored[j] != nil {
				all[i][h] = stored[j]
			}
		}
		stored = stored[len(w.hashes):]
	}
	return all, nil
}

// contributionsPerRead is the number of contributions that are read together.
const contributionsPerRead = 500

// remoteContributions implements Contributions.
func (r *rows) remoteContributions(ctx context.Context, keys []graph.Key, emit func(*plan.Contribution) error) error {
	refs, err := r.recordRefs(keys)
	if err != nil {
		return err
	}
	return r.fetchContributions(ctx, refs, emit)
}

// fetchContributions calls emit with the contributions whose records refs identify.
func (r *rows) fetchContributions(ctx context.Context, refs []RecordRef, emit func(*plan.Contribution) error) error {
	for chunk := range slices.Chunk(refs, contributionsPerRead) {
		records, err := r.fetchRecords(ctx, chunk)
		if err != nil {
			return err
		}
		wanted := make([]partsRequest, len(records))
		for i, record := range records {
			wanted[i] = allParts(record)
		}
		parts, err := r.fetchParts(ctx, wanted)
		if err != nil {
			return err
		}
		for i, record := range records {
			if err := emit(plan.NewContribution(*record, parts[i])); err != nil {
				return err
			}
		}
	}
	return ctx.Err()
}

// remoteRecords implements Records, for many subjects.
func (r *rows) remoteRecords(ctx context.Context, keys []graph.Key, emit func(*plan.Record) error) error {
	refs, err := r.recordRefs(keys)
	if err != nil {
		return err
	}
	records, err := r.fetchRecords(ctx, refs)
	if err != nil {
		return err
	}
	for _, record := range records {
		if err := emit(record); err != nil {
			return err
		}
	}
	return nil
}

// loadRemote implements Load. It reads the newest published state; the effects of a batch that is being written are in
// st already.
func (s *Store) loadRemote(ctx context.Context, n plan.Need, st *plan.State) (err error) {
	now, err := s.acquire()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, now.release()) }()
	r := &now.rows
	isNew := func(k graph.Key) bool { return !s.exists.hasName(k.Subject) }
	refs, err := r.recordRefs(slices.DeleteFunc(slices.Clone(n.Contributions), isNew))
	if err != nil {
		return err
	}
	records, err := r.fetchRecords(ctx, refs)
	if err != nil {
		return fmt.Errorf("load contributions: %w", err)
	}
	for _, record := range records {
		st.PutRecord(record.Key(), record)
	}
	for _, k := range n.Contributions {
		st.PutRecord(k, nil) // keeps a record that was found
	}
	var wanted []partsRequest
	for _, k := range n.NewestParts {
		wanted = append(wanted, partsRequest{k, st.Contribution(k).Record.NewestParts()})
	}
	for _, k := range n.Parts {
		if c := st.Contribution(k); c != nil {
			w := allParts(&c.Record)
			w.key = k
			wanted = append(wanted, w)
		} else {
			wanted = append(wanted, partsRequest{key: k})
		}
	}
	parts, err := r.fetchParts(ctx, wanted)
	if err != nil {
		return fmt.Errorf("load parts of contributions: %w", err)
	}
	for i, k := range n.NewestParts {
		st.PutNewestParts(k, parts[i])
	}
	for i, k := range n.Parts {
		st.PutParts(k, parts[len(n.NewestParts)+i])
	}
	if err := s.loadDeletions(n.Deletions, st); err != nil {
		return err
	}
	return s.loadWriters(ctx, n.Writers, st)
}
