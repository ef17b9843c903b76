package plan

import (
	"fmt"
	"slices"

	"headwater/graph"
)

// planRebind plans a graph.Rebind, graph.SetRemovals or graph.Explain task, which changes the rows of a contribution but
// not what it has reported.
func (s *State) planRebind(old *Contribution, d *graph.Delta) (Planned, error) {
	if old == nil || len(old.Record.Runs) == 0 {
		return Planned{}, nil
	}
	next := *old
	switch d.Task {
	case graph.Rebind:
		next.Record.Bindings = d.Bindings
	case graph.SetRemovals:
		next.Record.Removals = d.Removals
	default:
		next.Record.Explanations = d.Explanations
	}
	if slices.Equal(old.Record.Bindings, next.Record.Bindings) && slices.Equal(old.Record.Removals, next.Record.Removals) &&
		slices.EqualFunc(old.Record.Explanations, next.Record.Explanations, graph.Explanation.Equal) {
		return Planned{}, nil
	}
	if old.loaded < allParts {
		return Planned{}, fmt.Errorf("rebind %s of origin %s: its parts have not been loaded", d.Subject, d.Origin)
	}
	segs, err := old.segments()
	if err != nil {
		return Planned{}, err
	}
	ch := &Change{Key: old.Record.Key()}
	if err := ch.diffRows(old, segs, &next, segs); err != nil {
		return Planned{}, err
	}
	p := Planned{Refresh: Refresh{Key: ch.Key, Record: &next.Record}}
	if ch.Visible() {
		p.Change = ch
	}
	s.commit(ch.Key, &next, p.Change)
	return p, nil
}

// indexBound adds the names that bindings lead to, with the columns that rows refer to.
func (c *Change) indexBound(bindings []graph.Binding, rows derivation) {
	add := func(n graph.Name) {
		if id := n.ID(); !slices.Contains(c.NameIDs, id) {
			c.Names, c.NameIDs = append(c.Names, n.Normalized()), append(c.NameIDs, id)
		}
	}
	for _, b := range bindings {
		if b.To.IsZero() {
			continue
		}
		table := b.To.DataStore()
		if edit := (IndexEdit{Node: table.ID(), Put: true}); b.Name.Column == "" || table != b.Name.DataStore() {
			if !slices.Contains(c.Index, edit) {
				c.Index = append(c.Index, edit)
				c.sortIndex()
			}
			add(table)
		}
		for _, r := range rows.columns {
			if r.Column.Base() == table.ID() {
				add(table.Of(r.Display))
			}
		}
	}
}

// removalsAt returns the removals that apply at a time.
func (r *Record) removalsAt(at int64) (removals []graph.Removal) {
	for _, x := range r.Removals {
		if x.Since <= at && (x.Until == 0 || at < x.Until) {
			removals = append(removals, x)
		}
	}
	return removals
}

// FactsFrom returns since when the facts about a node count in a view of the time at, if their content began at from.
func (r *Record) FactsFrom(node graph.ID, from, at int64) int64 {
	for _, b := range r.Bindings {
		if b.Written > from && b.Written <= at && b.Name.ID() == node {
			return b.Written
		}
	}
	return from
}

// A Report is what one run has reported, without bindings.
type Report struct {
	Run     Run
	Content *graph.Content
	// Sparse is set if the record may have dropped runs that followed this one.
	Sparse bool
}

// Reports returns those of the runs that are kept and have taken effect, oldest first. All parts must have been loaded.
func (c *Contribution) Reports() (reports []Report, err error) {
	for i, run := range c.Record.Runs {
		if !run.effective() {
			continue
		}
		content, err := c.fold(run.hashes(Forever))
		if err != nil {
			return nil, err
		}
		reports = append(reports, Report{Run: run, Content: content, Sparse: i < len(c.Record.Runs)-maxRuns})
	}
	return reports, nil
}
