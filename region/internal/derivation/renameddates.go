package derivation

// Lineage is kept for a series, and not for each of its dates. A table that is renamed from one date leaves the series,
// so it gets its lineage from the statements that have written that date.

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/derive"
	"headwater/ingest/naming"
	"headwater/internal/identity/dated"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// An analyzeFunc returns what follows from the SQL of a job, with its dated names, or nil.
type analyzeFunc func(subject graph.Name, c *graph.Content) *graph.Content

// followRenamedDates changes what is derived from a content, so that the tables which it renames from one date of a
// series have the sources of that date. If these are not known, they keep those of all dates, if need be with a doubt.
func (x *Engine) followRenamedDates(
	ctx context.Context, d *graph.Delta, c, derived *graph.Content, m *moment, analyze analyzeFunc,
) error {
	own, ok := x.Deriver.(*derive.Deriver)
	for i := 0; ok && i < len(derived.Writes); i++ {
		w := &derived.Writes[i]
		series := x.Names.SeriesOf(w.RenamedFrom)
		if !dated.IsPattern(series) || w.Lifecycle == graph.LifecycleDrop || dated.IsPattern(x.Names.SeriesOf(w.Name)) {
			continue
		}
		date, isCreated := own.RenamedDate(d.Subject, c, w)
		if !isCreated && (date.IsZero() || m.turn.recurs) { // its next run will rename another date
			continue
		}

		x.lookAgain(d, m, series.ID())
		var past datePast
		var err error
		if !isCreated {
			past, err = x.pastOfDate(ctx, date, series, m.turn, analyze)
		}
		switch {
		case err != nil:
			return err
		case isCreated, len(past.fills) > 0 && !past.hasUnknownWriter:
			takeOver(derived, w, date, past.fills)
			if err := x.keepTags(ctx, w, series); err != nil {
				return err
			}
		case len(past.sourceSets) > 1:
			why := problem.StatementNotFollowed.New("RENAME " + date.Name)
			derived.Facts.Tags = append(derived.Facts.Tags, graph.Tag{Name: mention.IncompleteTag, Value: why.Key()})
		}
	}
	return nil
}

// takeOver gives an output the lineage of the fills of its former name.
func takeOver(derived *graph.Content, w *graph.Dataset, former graph.Name, fills []dateFill) {
	w.Lifecycle, w.RenamedFrom = "", graph.Name{}
	parts := []*graph.Content{{Writes: []graph.Dataset{*w}}}
	rename := graph.Rewriter{Name: func(n graph.Name) graph.Name {
		if n.DataStore().ID() == former.ID() {
			return w.Name.Of(n.Column)
		}
		return n
	}}
	for _, f := range fills {
		output := graph.Dataset{Name: w.Name, Lineage: f.Lineage}
		if len(w.Facts.Columns) == 0 {
			output.Facts.Columns = f.Facts.Columns
		}
		parts = append(parts, graph.Fold(rename.Content(&graph.Content{Writes: []graph.Dataset{output}})))
	}
	*w = graph.Sum(parts...).Writes[0]
	w.Lineage.EachSource(func(s *graph.Source) {
		source := s.Name.DataStore()
		if !slices.ContainsFunc(derived.Reads, func(read graph.Dataset) bool { return read.Name == source }) {
			derived.Reads = append(derived.Reads, graph.Dataset{Name: source})
		}
	})
}

// keepTags gives an output the tags of the series that it has left. No flow brings them there, and a policy must keep
// hiding its values.
func (x *Engine) keepTags(ctx context.Context, w *graph.Dataset, series graph.Name) error {
	if err := x.openView(ctx); err != nil {
		return err
	}
	_, err := x.view.Nodes(ctx, []graph.ID{series.ID()}, view.WantUncached, func(n view.Node) error {
		w.Facts.Tags = slices.Concat(w.Facts.Tags, n.Facts.Tags)
		return nil
	})
	return err
}

// A dateFill is the output of a statement that has written one date.
type dateFill struct {
	graph.Dataset
	at int64
}

// A datePast is what other jobs have done with one date of a series before a turn.
type datePast struct {
	// fills are those since it was last created, in order.
	fills []dateFill
	// hasUnknownWriter is set if it may have rows whose lineage no SQL shows.
	hasUnknownWriter bool
	// sourceSets has the different sets of sources from which any date has been written.
	sourceSets map[string]bool
}

// pastOfDate reads the reports of the writers of a series.
func (x *Engine) pastOfDate(
	ctx context.Context, date, series graph.Name, t *turn, analyze analyzeFunc,
) (p datePast, _ error) {
	state, ids := plan.NewState(), []graph.ID{series.ID(), date.ID()}
	if err := x.openView(ctx); err != nil {
		return p, err
	}
	if err := x.Store.Load(ctx, plan.Need{Writers: ids}, state); err != nil {
		return p, err
	}

	// The SQL is in the contribution that a writer has been derived from.
	keys := slices.AppendSeq(slices.Collect(state.Writers(ids[0])), state.Writers(ids[1]))
	for _, k := range keys {
		if origin, isDerived := graph.SourceOrigin(k.Origin); isDerived {
			keys = append(keys, graph.Key{Subject: k.Subject, Origin: origin})
		}
	}
	slices.SortFunc(keys, graph.Key.Compare)
	p.sourceSets = map[string]bool{}
	for _, k := range slices.Compact(keys) {
		if k.Subject == t.key.Subject {
			continue
		}
		if err := plan.LoadContribution(ctx, x.Store, state, k); err != nil {
			return p, err
		}
		if c := state.Contribution(k); c != nil {
			if err := p.add(c, date, series, t, analyze); err != nil {
				return p, err
			}
		}
	}

	slices.SortStableFunc(p.fills, func(a, b dateFill) int { return cmp.Compare(a.at, b.at) })
	for i, f := range slices.Backward(p.fills) {
		p.hasUnknownWriter = p.hasUnknownWriter || !f.RenamedFrom.IsZero()
		if f.Lifecycle == "CREATE" {
			p.fills = p.fills[i:]
			break
		}
	}
	return p, nil
}

// add adds what the runs of a contribution have written.
func (p *datePast) add(c *plan.Contribution, date, series graph.Name, t *turn, analyze analyzeFunc) error {
	reports, err := c.Reports()
	_, isDerived := graph.SourceOrigin(c.Record.Origin)
	parts := naming.Parts(date.Name)
	short := strings.ToLower(parts[len(parts)-1])
	for _, r := range reports {
		if r.Run.Start > t.end && !t.isDefinition {
			break
		}
		for i := range r.Content.Writes {
			w := &r.Content.Writes[i]
			if id := w.Name.ID(); id != series.ID() && id != date.ID() {
				continue
			}
			if sources := sourceSetOf(r.Content.InputsOf(w)); sources != "" && r.Content.SQL == "" {
				p.sourceSets[sources], p.hasUnknownWriter = true, p.hasUnknownWriter || !isDerived
			}
		}
		if !strings.Contains(strings.ToLower(r.Content.SQL), short) {
			continue
		}

		derived := analyze(c.Record.Subject, asOfDate(r.Content, date, series))
		for _, w := range cmp.Or(derived, &graph.Content{}).Writes {
			if w.Name.ID() == date.ID() && w.Lifecycle != graph.LifecycleDrop {
				p.fills = append(p.fills, dateFill{w, r.Run.End})
			}
		}
	}
	return err
}

// asOfDate returns a report that lists a date in place of its series, and leaves all lineage to its SQL.
func asOfDate(c *graph.Content, date, series graph.Name) *graph.Content {
	unfolded := *c
	unfolded.Reads, unfolded.Writes = slices.Clone(c.Reads), slices.Clone(c.Writes)
	for _, list := range [...][]graph.Dataset{unfolded.Reads, unfolded.Writes} {
		for i := range list {
			list[i].Lineage = nil
			if list[i].Name.ID() == series.ID() {
				list[i].Name = date
			}
		}
	}
	return &unfolded
}

// sourceSetOf returns a text that is the same for lineages with the same sources, and empty if there are none.
func sourceSetOf(l *graph.Lineage) string {
	var sources []string
	l.EachSource(func(s *graph.Source) { sources = append(sources, s.Name.ID().String()) })
	slices.Sort(sources)
	return strings.Join(slices.Compact(sources), " ")
}
