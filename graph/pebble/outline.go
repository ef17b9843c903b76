package pebble

import (
	"context"
	"errors"

	"headwater/graph"
	"headwater/graph/codec"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// ColumnEndsOf is ColumnEnds for the columns that were reported under some names of data stores.
func (s *Snapshot) ColumnEndsOf(
	ctx context.Context, stores []graph.ID, emit func(column graph.ID, read, written bool) error,
) error {
	emit = s.withOuterColumns(emit)
	if s.rows.flows != nil {
		return s.rows.flows.ColumnEndsOf(stores, emit)
	}
	for _, dir := range [...]graph.Direction{graph.Downstream, graph.Upstream} {
		q := view.FlowQuery{Layer: graph.ColumnLayer, Dir: dir, IncludeColumns: true}
		var last graph.ID
		if err := s.rows.Flows(ctx, q, stores, func(end graph.ID, _ graph.Key, _ []graph.Target) error {
			if !end.IsColumn() || end == last {
				return nil
			}
			last = end
			return emit(end, dir == graph.Downstream, dir == graph.Upstream)
		}); err != nil {
			return err
		}
	}
	return nil
}

// CurrentSince calls emit with each contribution of some names that has a current content, and with the time since
// when it has. It seldom needs to read the contents, and is fastest if the names are sorted.
func (s *Snapshot) CurrentSince(ctx context.Context, names []graph.ID, emit func(graph.Key, int64)) (err error) {
	var undecided []graph.Key
	records := s.rows.Sweep()
	defer func() { err = errors.Join(err, records.Close()) }()
	for _, name := range names {
		if s.rows.remote != nil {
			undecided = append(undecided, graph.Key{Subject: name})
			continue
		}
		if err := records.Records(ctx, name, func(r *plan.Record) error {
			key, needsContents := graph.Key{Subject: name, Origin: r.Origin}, r.Variation != nil
			current := plan.Current(r.Segments(func(_, _ []uint64) bool {
				needsContents = true
				return false
			}))
			if needsContents {
				undecided = append(undecided, key)
			} else if current != nil && !current.Deletes {
				emit(key, current.From)
			}
			return nil
		}); err != nil {
			return err
		}
	}
	return s.rows.Contributions(ctx, undecided, func(c *plan.Contribution) error {
		version, err := c.At(plan.Forever)
		if version.Content != nil {
			emit(c.Record.Key(), version.From)
		}
		return err
	})
}

// Brief makes the sweep read only the facts that view.WantBrief asks for.
func (s *sweep) Brief() { s.brief = true }

func (r *rows) decodeFacts(b []byte) (graph.Facts, error) {
	if !r.brief {
		return graph.DecodeFacts(b)
	}
	return graph.Decode(b, "facts", func(c *codec.Coder, f *graph.Facts) {
		// These come first; see graph.CodeFacts.
		for _, s := range [...]*string{&f.Kind, &f.Platform, &f.URL, &f.Description, &f.Display} {
			c.String(s)
		}
		c.Take(uint64(len(c.Buffer())))
	})
}
