package pebble

import (
	"context"
	"errors"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/plan"
)

// Contributions implements view.RowReader.
func (r *rows) Contributions(ctx context.Context, keys []graph.Key, emit func(*plan.Contribution) error) error {
	if r.remote != nil {
		return r.remoteContributions(ctx, keys, emit)
	}
	return r.contributions(ctx, keys, func(head plan.Record) (*plan.Contribution, error) {
		record, err := withArchive(r.snap, head)
		if err != nil {
			return nil, err
		}
		return r.withParts(record.Key(), record)
	}, emit)
}

// Extents is Contributions for a reader that does not need all of a long record, or not all of its parts.
func (r *rows) Extents(
	ctx context.Context, keys []graph.Key, e plan.Extent, emit func(*plan.Contribution) error,
) error {
	if r.remote != nil {
		return r.remoteContributions(ctx, keys, emit)
	}
	return r.contributions(ctx, keys, func(head plan.Record) (*plan.Contribution, error) {
		return plan.ReadExtent(head, archiveReader{r.snap}, e)
	}, emit)
}

func (r *rows) withParts(k graph.Key, record plan.Record) (*plan.Contribution, error) {
	parts := map[uint64][]byte{}
	err := r.scan(partPrefix(k), collectParts(parts))
	return plan.NewContribution(record, parts), err
}

// contributions emits those with some keys. ofHead reads the ones that have an archive.
func (r *rows) contributions(ctx context.Context, keys []graph.Key,
	ofHead func(plan.Record) (*plan.Contribution, error), emit func(*plan.Contribution) error) error {
	for _, want := range keys {
		prefix := recordKey(want)
		err := r.seek(prefix, nil, func(it *pebble.Iterator) (bool, error) {
			rest := it.Key()[len(prefix):]
			v, err := it.ValueAndErr()
			if err != nil || want.Origin != "" && len(rest) > 0 {
				return false, err
			}
			var c *plan.Contribution
			record, err := plan.DecodeRecord(v)
			if err == nil && record.IsHead() {
				c, err = ofHead(record)
			} else if err == nil {
				c, err = r.withParts(graph.Key{Subject: want.Subject, Origin: want.Origin + string(rest)}, record)
			}
			if err != nil {
				return false, err
			}
			err = emit(c)
			return it.NextPrefix(), err
		})
		if err != nil {
			return err
		}
		if err := ctx.Err(); err != nil {
			return err
		}
	}
	return nil
}

// Records implements view.RowReader.
func (r *rows) Records(ctx context.Context, subject graph.ID, emit func(*plan.Record) error) error {
	return r.records(ctx, subject, func(v []byte) (plan.Record, error) { return decodeWhole(r.snap, v) }, emit)
}

// Heads is Records without the archived runs of long records.
func (r *rows) Heads(ctx context.Context, subject graph.ID, emit func(*plan.Record) error) error {
	return r.records(ctx, subject, plan.DecodeRecord, emit)
}

func (r *rows) records(ctx context.Context, subject graph.ID, decode func([]byte) (plan.Record, error),
	emit func(*plan.Record) error) error {
	if r.remote != nil {
		return r.remoteRecords(ctx, []graph.Key{{Subject: subject}}, emit)
	}
	return r.seek(inSpace(spaceRecord).id(subject), nil, func(it *pebble.Iterator) (bool, error) {
		v, err := it.ValueAndErr()
		if err != nil {
			return false, err
		}
		record, err := decode(v)
		if err != nil {
			return false, err
		}
		// Next would pass each version of the record that is still in memory.
		err = errors.Join(ctx.Err(), emit(&record))
		return it.NextPrefix(), err
	})
}
