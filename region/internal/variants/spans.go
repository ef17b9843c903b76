package variants

import (
	"cmp"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
)

// An interval is the time [from, to).
type interval struct{ from, to int64 }

// union returns sorted intervals that cover the same time, and do not touch. It reuses the list.
func union(list []interval) []interval {
	slices.SortFunc(list, func(a, b interval) int { return cmp.Compare(a.from, b.from) })
	joined := list[:0]
	for _, i := range list {
		if n := len(joined) - 1; n >= 0 && i.from <= joined[n].to {
			joined[n].to = max(joined[n].to, i.to)
		} else if i.from < i.to {
			joined = append(joined, i)
		}
	}
	return joined
}

// covers reports whether the result of union has a time.
func covers(list []interval, at int64) bool {
	i, _ := slices.BinarySearchFunc(list, at+1, func(i interval, t int64) int { return cmp.Compare(i.to, t) })
	return i < len(list) && list[i].from <= at
}

// A need says when the latest run of a shape counts.
type need struct {
	// outputs has the times for each output.
	outputs map[graph.ID][]interval
	// beyond are the starts of the runs that count for longer than their own turns.
	beyond []int64
}

// needs returns those of all shapes, and when each input feature lives.
func (h *history) needs() (map[uint64]*need, map[featureKey][]interval) {
	needs, lives := map[uint64]*need{}, map[featureKey][]interval{}
	for _, f := range h.features {
		for i, s := range f.sightings {
			n := needs[s.run.Shape]
			if n == nil {
				n = &need{outputs: map[graph.ID][]interval{}}
				needs[s.run.Shape] = n
			}
			life := interval{s.run.Start, s.until}
			n.outputs[f.output] = append(n.outputs[f.output], life)
			if f.kind == inputFeature {
				lives[f.featureKey] = append(lives[f.featureKey], life)
			}

			// A feature that has returned will outlive the newest turn too. Its span begins now, so that it is
			// not missing between the next run and the next conclusion.
			isNewest := s.turn == len(h.turns)-1
			if isNewest && i > 0 && f.period > 0 || !isNewest && s.until > h.turns[s.turn+1].at {
				n.beyond = append(n.beyond, s.run.Start)
			}
		}
	}
	for key, list := range lives {
		lives[key] = union(list)
	}
	return needs, lives
}

// spans returns those of the history, within the limits.
func (h *history) spans() (spans []graph.VariantSpan) {
	needs, lives := h.needs()
	for hash, n := range needs {
		if len(n.beyond) > 0 {
			spans = append(spans, h.spansOf(hash, n, lives)...)
		}
	}

	// A sum with a very wide run would have too many flows.
	if slices.ContainsFunc(slices.Collect(maps.Values(h.Shapes)), (*Shape).isTooWide) {
		h.cut = slices.ContainsFunc(spans, func(s graph.VariantSpan) bool { return s.To == plan.Forever })
		return nil
	}
	spans = joinSpans(spans)
	h.limit(spans)
	return joinSpans(spans)
}

// spansOf returns the spans of one shape.
func (h *history) spansOf(hash uint64, n *need, lives map[featureKey][]interval) (spans []graph.VariantSpan) {
	shape := h.Shapes[hash]
	lifeOf := func(in Store, out graph.ID) []interval {
		return lives[featureKey{kind: inputFeature, output: out, input: in.Node}]
	}

	// What counts of the run can change wherever one of its outputs or inputs begins or ends.
	var whole []interval
	var edges []int64
	for out, list := range n.outputs {
		n.outputs[out] = union(list)
		whole = append(whole, n.outputs[out]...)
		for _, in := range shape.Reads {
			for _, i := range lifeOf(in, out) {
				edges = append(edges, i.from, i.to)
			}
		}
	}
	for _, i := range whole {
		edges = append(edges, i.from, i.to)
	}
	slices.Sort(edges)
	edges = slices.Compact(edges)

	// A run needs no span while it only counts as the latest one.
	whole = slices.DeleteFunc(union(whole), func(i interval) bool {
		return !slices.ContainsFunc(n.beyond, func(at int64) bool { return i.from <= at && at < i.to })
	})
	for i, at := range edges {
		if at == plan.Forever || !covers(whole, at) {
			continue
		}
		var without graph.Stores
		counts := func(out Store) bool { return covers(n.outputs[out.Node], at) }
		for _, out := range shape.Writes {
			if !counts(out) {
				without.Writes = append(without.Writes, out.Name.ID())
			}
		}
		for _, in := range shape.Reads {
			feeds := func(out Store) bool { return counts(out) && covers(lifeOf(in, out.Node), at) }
			if !slices.ContainsFunc(shape.outputs(), feeds) {
				without.Reads = append(without.Reads, in.Name.ID())
			}
		}
		without = graph.Stores{Reads: graph.SortedSet(without.Reads), Writes: graph.SortedSet(without.Writes)}
		spans = append(spans, graph.VariantSpan{Shape: hash, From: at, To: edges[i+1], Without: without})
	}
	return spans
}

// limit ends the oldest spans wherever there are too many at a time.
func (h *history) limit(spans []graph.VariantSpan) {
	runs := map[uint64]int{}
	for _, turn := range h.turns {
		for _, run := range turn.runs {
			runs[run.Shape]++
		}
	}
	slices.SortStableFunc(spans, func(a, b graph.VariantSpan) int { return cmp.Compare(a.From, b.From) })
	var open []*graph.VariantSpan
	isOnce := func(s *graph.VariantSpan) bool { return runs[s.Shape] == 1 }
	for i := 0; i < len(spans) && len(spans) > MaxSeenOnce; i++ {
		now := spans[i].From
		open = append(slices.DeleteFunc(open, func(s *graph.VariantSpan) bool { return s.To <= now }), &spans[i])
		once := 0
		for _, s := range open {
			if isOnce(s) {
				once++
			}
		}
		if once > MaxSeenOnce || len(open) > MaxVariants {
			oldest := open[max(slices.IndexFunc(open, isOnce), 0)]
			h.cut = h.cut || oldest.To == plan.Forever
			oldest.To = now
		}
	}
}

// joinSpans sorts spans, drops the empty ones, and joins those that continue each other. It reuses the list.
func joinSpans(spans []graph.VariantSpan) []graph.VariantSpan {
	slices.SortFunc(spans, func(a, b graph.VariantSpan) int {
		return cmp.Or(cmp.Compare(a.Shape, b.Shape), cmp.Compare(a.From, b.From))
	})
	joined := spans[:0]
	for _, s := range spans {
		n := len(joined) - 1
		switch {
		case s.From >= s.To:
		case n >= 0 && joined[n].Shape == s.Shape && joined[n].To == s.From && joined[n].Without.Equal(s.Without):
			joined[n].To = s.To
		default:
			joined = append(joined, s)
		}
	}
	if len(joined) == 0 {
		return nil
	}
	return joined
}

// clip returns copies of spans, cut to a period. Those outside it become empty.
func clip(spans []graph.VariantSpan, from, to int64) []graph.VariantSpan {
	spans = slices.Clone(spans)
	for i := range spans {
		spans[i].From, spans[i].To = max(spans[i].From, from), min(spans[i].To, to)
	}
	return spans
}

// FirstDifference returns the earliest time at which the spans of two variations differ, or 0. Either may be nil.
func FirstDifference(a, b *graph.Variation) int64 {
	type key struct {
		shape uint64
		from  int64
	}
	first, unmatched := int64(plan.Forever), map[key]graph.VariantSpan{}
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
	if first == plan.Forever {
		return 0
	}
	return first
}

// variants describes the shapes that count now, if there are several.
func (h *history) variants(spans []graph.VariantSpan) (list []graph.Variant) {
	current := map[uint64]graph.Stores{}
	for _, s := range spans {
		if s.To == plan.Forever {
			current[s.Shape] = s.Without
		}
	}
	for _, run := range h.turns[len(h.turns)-1].runs {
		if len(spans) > 0 {
			current[run.Shape] = graph.Stores{}
		}
	}

	// A variant is a one-off if all that it writes was only written on one occasion, over a month ago.
	first := h.firstRuns()
	for hash, without := range current {
		v, shape := graph.Variant{Shape: hash, First: first[hash], Activity: graph.OneOff}, h.Shapes[hash]
		v.Reads, v.Writes = remaining(shape.Reads, without.Reads), remaining(shape.Writes, without.Writes)
		for _, out := range shape.outputs() {
			f := h.features[featureKey{output: out.Node}]
			isOver := f.isBrief && h.now()-h.lastSeen(f) > month
			if !isOver && !slices.Contains(without.Writes, out.Name.ID()) {
				v.Activity = graph.Active
			}
		}
		if !v.IsZero() {
			list = append(list, v)
		}
	}
	if len(list) < 2 {
		return nil
	}
	slices.SortFunc(list, func(a, b graph.Variant) int {
		return cmp.Or(cmp.Compare(a.First, b.First), cmp.Compare(a.Shape, b.Shape))
	})
	return list
}

// firstRuns returns when each shape was first seen.
func (h *history) firstRuns() map[uint64]int64 {
	first := map[uint64]int64{}
	for _, run := range slices.Backward(h.Runs) {
		first[run.Shape] = run.Start
	}
	if h.hasExpired() {
		for _, v := range h.Stored.Variants {
			first[v.Shape] = min(first[v.Shape], v.First)
		}
	}
	return first
}

func remaining(stores []Store, gone []graph.ID) (ids []graph.ID) {
	for _, s := range stores {
		if id := s.Name.ID(); !slices.Contains(gone, id) {
			ids = append(ids, id)
		}
	}
	return graph.SortedSet(ids)
}
