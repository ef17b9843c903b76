package pebble

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"maps"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/plan"
)

// A Dump is one state of a store, without what can be derived from the rest. It is the same whether or not the store has a
// remote store, and [Store.Import] makes an equal graph of it. A Dump must be closed; until then the store keeps all rows of
// this state.
//
// Its rows have the keys and values of a store without a remote store, and these spaces: parts and records, names, observed
// facets, partitions, deletions, the change log, and the newest entries of the change stream with their edits.
type Dump struct{ state *state }

// Dump returns the newest state. Writers are not blocked.
func (s *Store) Dump() (*Dump, error) {
	st, err := s.acquire()
	if err != nil {
		return nil, err
	}
	return &Dump{st}, nil
}

// Mark returns the mark of the state.
func (d *Dump) Mark() graph.Mark { return d.state.mark }

// Close releases the state.
func (d *Dump) Close() error { return d.state.release() }

// Chunks yields the rows in chunks of about a megabyte. The same state always gives the same chunks.
func (d *Dump) Chunks(ctx context.Context) iter.Seq2[[]byte, error] {
	r := &d.state.rows
	return chunksOf(func(c *chunker) error {
		if err := r.dumpContributions(ctx, c); err != nil {
			return err
		}
		spaces := []byte{spaceDeletions, spaceChange}
		if r.remote == nil {
			spaces = append(spaces, spaceName, spaceObserved, spacePartition)
		} else if err := r.dumpRemoteNames(ctx, c); err != nil {
			return err
		}
		for _, space := range spaces {
			if err := r.scan(inSpace(space), func(rest, v []byte) (bool, error) {
				if id, _ := cutID(rest); space != spaceName || id.Kind() != 0 { // the paths of columns are derived
					c.set(append(inSpace(space), rest...), v)
				}
				return true, cmp.Or(ctx.Err(), c.endGroup())
			}); err != nil {
				return err
			}
		}
		return r.dumpStream(c)
	})
}

// dumpedEntries is how many entries of the change stream a dump has. The report on quality takes its delays from as many.
const dumpedEntries = 10_000

// dumpStream writes the newest entries of the change stream, and their edits.
func (r *rows) dumpStream(c *chunker) error {
	var last uint64
	if err := r.iterate(inSpace(spaceStream), (*pebble.Iterator).Last, func(it *pebble.Iterator) (bool, error) {
		last = sequenceOf(it)
		return false, nil
	}); err != nil {
		return err
	}
	first := key(nil).u64(last - min(last, dumpedEntries) + 1)
	for _, space := range [...]byte{spaceStream, spaceEdits} {
		if err := scanFrom(r.snap, inSpace(space), first, func(rest, v []byte) (bool, error) {
			c.set(append(inSpace(space), rest...), v)
			return true, c.endGroup()
		}); err != nil {
			return err
		}
	}
	return nil
}

// eachKeys calls f with the keys of a space, without its byte, contributionsPerRead at a time.
func (r *rows) eachKeys(space byte, f func(keys [][]byte) error) error {
	var keys [][]byte
	err := r.scan(inSpace(space), func(rest, _ []byte) (bool, error) {
		if keys = append(keys, slices.Clone(rest)); len(keys) < contributionsPerRead {
			return true, nil
		}
		err := f(keys)
		keys = keys[:0]
		return true, err
	})
	if err != nil || len(keys) == 0 {
		return err
	}
	return f(keys)
}

// dumpContributions writes each contribution as its parts, followed by its record.
func (r *rows) dumpContributions(ctx context.Context, c *chunker) error {
	return r.eachKeys(spaceRecord, func(stored [][]byte) error {
		keys := make([]graph.Key, len(stored))
		for i, k := range stored {
			keys[i] = cutContribution(k)
		}
		return r.Contributions(ctx, keys, func(one *plan.Contribution) error {
			k, parts := one.Record.Key(), one.StoredParts()
			for _, hash := range allParts(&one.Record).hashes {
				if parts[hash] == nil {
					return &plan.MissingPartError{Key: k, Hash: hash}
				}
				c.set(partPrefix(k).u64(hash), parts[hash])
			}
			c.set(recordKey(k), plan.AppendRecord(nil, &one.Record))
			return c.endGroup()
		})
	})
}

// An Observation is a facet that a run has reported about a node, or one of the node's partitions.
type Observation struct {
	Node graph.ID
	Name string
	Time int64
	// Facet is the JSON of a facet, and nil for a partition.
	Facet []byte
}

// An ObservationReader is a RemoteSnapshot that can be dumped.
type ObservationReader interface {
	// Observations emits the observed facets and the partitions of nodes, in any order.
	Observations(ctx context.Context, nodes []graph.ID, emit func(Observation) error) error
}

// row returns the observation as a store without a remote store has it.
func (o *Observation) row() (k, v []byte) {
	space := byte(spaceObserved)
	if o.Facet == nil {
		space = spacePartition
	}
	return append(inSpace(space).id(o.Node), o.Name...), append(key(nil).u64(uint64(o.Time)), o.Facet...)
}

// dumpRemoteNames writes the names that a remote store has, and its observations.
func (r *rows) dumpRemoteNames(ctx context.Context, c *chunker) error {
	observations, ok := r.remote.(ObservationReader)
	if !ok {
		return errors.New("the remote store cannot be dumped")
	}
	dump := func(keys [][]byte) error {
		var ids []graph.ID
		for _, k := range keys {
			if id, _ := cutID(k); id.Kind() != 0 {
				ids = append(ids, id)
			}
		}
		found := map[string][]byte{}
		if err := r.remote.Names(ctx, ids, func(id graph.ID, n graph.Name) error {
			found[string(inSpace(spaceName).id(id))] = graph.AppendName(nil, &n)
			return nil
		}); err != nil {
			return err
		}
		if err := observations.Observations(ctx, ids, func(o Observation) error {
			k, v := o.row()
			found[string(k)] = v
			return nil
		}); err != nil {
			return err
		}
		for _, k := range slices.Sorted(maps.Keys(found)) {
			c.set([]byte(k), found[k])
			if err := c.endGroup(); err != nil {
				return err
			}
		}
		return nil
	}
	if err := r.eachKeys(spaceName, dump); err != nil {
		return err
	}
	return r.eachKeys(spaceUnnamed, dump)
}
