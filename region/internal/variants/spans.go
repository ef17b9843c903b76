package variants

import (
	"cmp"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/jobs/variation"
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

// appendInterval adds an interval to a list, or extends the last one by it.
func appendInterval(list []interval, i interval) []interval {
	if n := len(list) - 1; n >= 0 && list[n].from <= i.from && i.from <= list[n].to {
		list[n].to = max(list[n].to, i.to)
		return list
	}
	return append(list, i)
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
	// beyond are the times of the runs that count for longer than their own turns.
	beyond []interval
}

// add adds the time for which a sighting of a feature needs its run.
func (n *need) add(f *feature, s *sighting, outlives bool) {
	if n.outputs == nil {
		n.outputs = map[graph.ID][]interval{}
	}
	n.outputs[f.output] = appendInterval(n.outputs[f.output], s.life())
	if outlives {
		n.beyond = appendInterval(n.beyond, interval{s.run.Start, max(s.until, s.run.Start+1)})
	}
}

// clone compacts a need, and returns a copy of it.
func (n *need) clone() *need {
	n.beyond = union(n.beyond)
	c := &need{outputs: make(map[graph.ID][]interval, len(n.outputs)), beyond: slices.Clone(n.beyond)}
	for out, list := range n.outputs {
		n.outputs[out] = union(list)
		c.outputs[out] = slices.Clone(n.outputs[out])
	}
	return c
}

func (s *sighting) life() interval { return interval{s.run.Start, s.until} }

// outlives reports whether a sighting counts for longer than its turn. A feature that has returned will outlive the
// newest turn too. Its span begins now, so that it is not missing between the next run and the next conclusion.
func (h *history) outlives(f *feature, s *sighting) bool {
	if s.turn == len(h.turns)-1 {
		return len(f.sightings) > 1 && f.period > 0
	}
	return s.until > h.turns[s.turn+1].at
}

// addFinal records a sighting that no later turn can change.
func (h *history) addFinal(f *feature, s *sighting) {
	t, outlives := h.traces[s.run.Shape], h.outlives(f, s)
	t.need.add(f, s, outlives)
	t.end = max(t.end, s.until)
	if outlives {
		h.lasting[s.run.Shape] = t
	}
	if f.kind == inputFeature {
		f.life = appendInterval(f.life, s.life())
	}
}

// needs returns those of the shapes whose runs have outlived their turns, with the sightings that are not final.
// It may leave out the shapes that no longer count after a time.
func (h *history) needs(after int64) map[uint64]*need {
	needs := map[uint64]*need{}
	for hash, t := range h.lasting {
		if t.end > after {
			needs[hash] = t.need.clone()
		}
	}
	for _, f := range h.open {
		hash := f.last().run.Shape
		if needs[hash] == nil && (h.lasting[hash] != nil || h.outlives(f, f.last())) {
			needs[hash] = h.traces[hash].need.clone()
		}
	}
	for _, f := range h.open {
		if n := needs[f.last().run.Shape]; n != nil {
			n.add(f, f.last(), h.outlives(f, f.last()))
		}
	}
	return needs
}

// spans returns those of the history, within the limits. It may leave out those that have ended by a time.
func (h *history) spans(after int64) (spans []graph.VariantSpan) {
	lives := map[*feature][]interval{}
	for hash, n := range h.needs(after) {
		spans = append(spans, h.spansOf(hash, n, lives)...)
	}

	// A sum with a very wide run would have too many flows.
	h.cut, h.isLimited = false, false
	if h.isTooWide {
		h.cut = slices.ContainsFunc(spans, func(s graph.VariantSpan) bool { return s.To == plan.Forever })
		return nil
	}
	spans = joinSpans(spans)
	h.limit(spans)
	return joinSpans(spans)
}

// spansOf returns the spans of one shape. lives caches when each input lives.
func (h *history) spansOf(hash uint64, n *need, lives map[*feature][]interval) (spans []graph.VariantSpan) {
	shape := h.Shapes[hash]
	lifeOf := func(in Store, out graph.ID) []interval {
		f := h.features[featureKey{kind: inputFeature, output: out, input: in.Node}]
		if f != nil && lives[f] == nil {
			lives[f] = union(append(slices.Clone(f.life), f.last().life()))
		}
		return lives[f]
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
		return !slices.ContainsFunc(n.beyond, func(b interval) bool { return b.from < i.to && i.from < b.to })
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
	slices.SortStableFunc(spans, func(a, b graph.VariantSpan) int { return cmp.Compare(a.From, b.From) })
	var open []*graph.VariantSpan
	isOnce := func(s *graph.VariantSpan) bool { return h.traces[s.Shape].runs == 1 }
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
			oldest.To, h.isLimited = now, true
		}
	}
}

// joinSpans sorts spans, drops the empty ones, and joins those that continue each other. It reuses the list.
func joinSpans(spans []graph.VariantSpan) []graph.VariantSpan {
	slices.SortFunc(spans, variation.Compare)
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

// variants describes the shapes that count now, if there are several.
func (h *history) variants(spans []graph.VariantSpan) (list []graph.Variant) {
	current := map[uint64]graph.Stores{}
	for _, s := range spans {
		if s.To == plan.Forever {
			current[s.Shape] = s.Without
		}
	}
	for _, run := range h.turns[len(h.turns)-1].runs {
		if len(spans)+len(h.lasting) > 0 && !h.isTooWide {
			current[run.Shape] = graph.Stores{}
		}
	}

	// A variant is a one-off if all that it writes was only written on one occasion, over a month ago.
	first := h.firstRuns(current)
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

// firstRuns returns when each of some shapes was first seen.
func (h *history) firstRuns(shapes map[uint64]graph.Stores) map[uint64]int64 {
	first := map[uint64]int64{}
	for hash := range shapes {
		first[hash] = cmp.Or(h.earlier[hash], h.traces[hash].first)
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
