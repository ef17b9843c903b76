package derivation

import (
	"cmp"
	"slices"
	"sort"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// A writerHistory has what a contribution has reported about its outputs over time. It is read once for all of them.
type writerHistory struct {
	key graph.Key
	// bound has only the bindings of the record.
	bound   plan.Record
	periods []writerPeriod
	outputs map[graph.ID]*outputHistory
}

// A writerPeriod lasts from the end of the one before it. Its content counts as reported at from.
type writerPeriod struct{ from, until int64 }

// An outputHistory has the facts that one writer has reported about one name, oldest first.
type outputHistory struct {
	writer *writerHistory
	name   graph.ID
	facts  []timedFacts
}

// timedFacts were reported during [from, until).
type timedFacts struct {
	from, until int64
	*graph.Facts
	// written is when they were first reported, which is before from if they are a revision.
	written int64
}

// at returns the facts at a time, or nil.
func (o *outputHistory) at(time int64) *timedFacts {
	i := sort.Search(len(o.facts), func(i int) bool { return time < o.facts[i].until })
	if i == len(o.facts) || time < o.facts[i].from {
		return nil
	}
	return &o.facts[i]
}

func (h *writerHistory) periodAt(at int64) writerPeriod {
	return h.periods[sort.Search(len(h.periods), func(i int) bool { return at < h.periods[i].until })]
}

// piece returns facts with the precedence that they had at a time.
func (o *outputHistory) piece(f *timedFacts, at int64) view.ReportedFacts {
	w := o.writer
	piece := view.ReportedFacts{
		Rank: plan.RankWriter, From: w.bound.FactsFrom(o.name, w.periodAt(at).from, at),
		Contribution: w.key, Facts: *f.Facts,
	}
	if o.name == w.key.Subject {
		piece.Rank = plan.RankSelf
	}
	return piece
}

// historyOfWriter returns the history of a contribution, which may be nil. It is empty if no output has had a schema.
func historyOfWriter(c *plan.Contribution, ids *graph.IDCache) (*writerHistory, error) {
	h := &writerHistory{outputs: map[graph.ID]*outputHistory{}}
	if c == nil {
		return h, nil
	}
	hasSchema := false
	err := c.EachContent(func(content *graph.Content) {
		hasColumns := func(w graph.Dataset) bool { return len(w.Facts.Columns) > 0 }
		hasSchema = hasSchema || content.Streaming || slices.ContainsFunc(content.Writes, hasColumns)
	})
	if !hasSchema || err != nil {
		return h, err
	}

	h.key, h.bound.Bindings = c.Record.Key(), c.Record.Bindings
	outputs := map[graph.ID]*graph.Dataset{}
	for at := int64(0); at != plan.Forever; {
		period, err := c.OutlineAt(at)
		if err == nil && (len(h.bound.Bindings) > 0 || !listOutputs(outputs, &period, ids)) {
			var whole plan.Version
			whole, err = c.At(at)
			listOutputs(outputs, &plan.Period{Runs: []*graph.Content{cmp.Or(whole.Content, &graph.Content{})}}, ids)
		}
		if err != nil {
			return nil, err
		}
		for _, b := range h.bound.Bindings { // its outputs have other names from then on
			if b.Since > at {
				period.To = min(period.To, b.Since)
			}
		}
		for name, w := range outputs {
			if w.Lifecycle != graph.LifecycleDrop {
				h.add(name, timedFacts{at, period.To, &w.Facts, period.Written})
			}
		}
		h.periods, at = append(h.periods, writerPeriod{period.Written, period.To}), period.To
	}
	return h, nil
}

// listOutputs replaces outputs with those in the outline of a period. It returns false if several runs have the same
// output, and so must be added up.
func listOutputs(outputs map[graph.ID]*graph.Dataset, p *plan.Period, ids *graph.IDCache) (distinct bool) {
	clear(outputs)
	count := 0
	for n, c := range append(piecesBeyond(p.Pieces, nil), p.Runs...) {
		for i := range c.Writes {
			if id := ids.ID(c.Writes[i].Name); p.Without == nil || !slices.Contains(p.Without[n].Writes, id) {
				outputs[id], count = &c.Writes[i], count+1
			}
		}
	}
	return count == len(outputs)
}

func (h *writerHistory) add(name graph.ID, f timedFacts) {
	o := h.outputs[name]
	if o == nil {
		o = &outputHistory{writer: h, name: name}
		h.outputs[name] = o
	}
	n := len(o.facts) - 1
	if n >= 0 && o.facts[n].until == f.from && (o.facts[n].Facts == f.Facts || o.facts[n].Equal(f.Facts)) {
		o.facts[n].until = f.until
	} else {
		o.facts = append(o.facts, f)
	}
}

// writtenColumns merges the columns that writers reported at a time. until is when the result may next change.
func writtenColumns(outputs []*outputHistory, at int64) (columns []graph.Field, until int64) {
	until = plan.Forever
	reranked := int64(plan.Forever)
	var pieces []view.ReportedFacts
	for _, o := range outputs {
		i := sort.Search(len(o.facts), func(i int) bool { return at < o.facts[i].until })
		if i == len(o.facts) {
			continue
		}
		f, w := &o.facts[i], o.writer
		if at < f.from {
			until = min(until, f.from)
			continue
		}
		pieces = append(pieces, o.piece(f, at))
		until, reranked = min(until, f.until), min(reranked, w.periodAt(at).until)
	}

	// Where writers disagree, it also matters which of them has reported last.
	if slices.ContainsFunc(pieces, func(p view.ReportedFacts) bool { return !p.Facts.Equal(&pieces[0].Facts) }) {
		until = min(until, reranked)
	}
	facts, _ := view.MergeFacts(pieces)
	return facts.Columns, until
}
