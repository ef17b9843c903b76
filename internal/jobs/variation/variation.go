// Package variation splits a [graph.Variation] at a time, and joins it again.
//
// A job has variants if its runs differ, such as a nightly run and a Sunday run with one more input. Runs that read and
// write the same have one shape. A span is a period in which a shape counts for the job's lineage, and a variation has
// all spans of a job. A long history stores the ended ones apart, so that a new run neither reads nor writes them.
//
// All functions accept a nil variation, and leave their arguments as they are.
package variation

import (
	"cmp"
	"math"
	"slices"

	"headwater/graph"
)

// Compare orders spans as a variation has them.
func Compare(a, b graph.VariantSpan) int {
	return cmp.Or(cmp.Compare(a.Shape, b.Shape), cmp.Compare(a.From, b.From))
}

// Split returns the spans that have ended by a time, and the variation without them.
func Split(v *graph.Variation, at int64) (ended []graph.VariantSpan, rest *graph.Variation) {
	if v == nil {
		return nil, nil
	}
	rest = new(*v)
	rest.Spans = nil
	for _, s := range v.Spans {
		if s.To <= at {
			ended = append(ended, s)
		} else {
			rest.Spans = append(rest.Spans, s)
		}
	}
	return ended, rest
}

// Join is the inverse of Split.
func Join(ended []graph.VariantSpan, rest *graph.Variation) *graph.Variation {
	if len(ended) == 0 {
		return rest
	}
	v := *cmp.Or(rest, &graph.Variation{})
	v.Spans = slices.Concat(ended, v.Spans)
	slices.SortFunc(v.Spans, Compare)
	return &v
}

// FirstDifference returns the earliest time at which the spans of two variations differ, or 0.
func FirstDifference(a, b *graph.Variation) int64 {
	type key struct {
		shape uint64
		from  int64
	}
	first, unmatched := int64(math.MaxInt64), map[key]graph.VariantSpan{}
	for _, s := range cmp.Or(a, &graph.Variation{}).Spans {
		unmatched[key{s.Shape, s.From}] = s
	}
	for _, s := range cmp.Or(b, &graph.Variation{}).Spans {
		other, ok := unmatched[key{s.Shape, s.From}]
		delete(unmatched, key{s.Shape, s.From})
		if !ok || !other.Without.Equal(s.Without) {
			first = min(first, s.From)
		} else if other.To != s.To {
			first = min(first, s.To, other.To)
		}
	}
	for k := range unmatched {
		first = min(first, k.from)
	}
	if first == math.MaxInt64 {
		return 0
	}
	return first
}
