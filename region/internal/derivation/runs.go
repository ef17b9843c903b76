package derivation

import (
	"context"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/internal/fault"
)

// deriveRuns returns what is derived at a moment from the SQL of each run that adds up to a period of d's subject.
// The contents must not be modified.
func (x *Engine) deriveRuns(
	ctx context.Context, s *plan.State, d *graph.Delta, reported *plan.Period, m *moment,
) ([]*graph.Content, error) {
	runs, newest, varies := reported.Runs, reported.Newest, reported.Without != nil
	m.turn = x.turnOf(&s.Contribution(d.Key()).Record, reported)
	var all []*graph.Content
	var unresolved [][]string
	var dependsOn []graph.ID
	seen := map[string]bool{graph.WithoutLiterals(runs[newest].SQL): true}
	if varies && (m.analyses == nil || len(m.analyses) > 2*len(runs)) {
		m.analyses = make(map[*graph.Content]*analysis, len(runs))
	}
	for i, content := range runs {
		if i != newest && !varies {
			statement := graph.WithoutLiterals(content.SQL)
			isQuery := len(content.Writes) == 0 && len(statement) > 6 && strings.EqualFold(statement[:6], "SELECT")
			if seen[statement] || isQuery {
				continue // nothing else is derived from it
			}
			seen[statement] = true
		}
		a := m.analyses[content]
		if a == nil || m.seenAt() >= a.until {
			var err error
			if a, err = x.analyze(ctx, &s.Contribution(d.Key()).Record, d, content, m); err != nil {
				return nil, err
			}
			if varies {
				m.analyses[content] = a
			}
		}
		derived := a.derived
		dependsOn = append(dependsOn, a.dependsOn...)
		m.until, unresolved = min(m.until, a.until), append(unresolved, a.unresolved...)

		// What an earlier run has dropped was recorded when it was the newest, and may exist again.
		switch {
		case derived == nil:
			continue
		case varies && (i != newest || reported.NoRun):
			derived = a.keptWithout(reported.Without[i])
		case i != newest:
			derived = a.copy()
			derived.Writes = slices.DeleteFunc(derived.Writes, func(w graph.Dataset) bool { return w.Drops() })
		}
		all = append(all, derived)
	}
	if reported.To == plan.Forever {
		x.setUnknown(d, unresolved)
		x.noteTurn(d, dependsOn)
	}
	return all, nil
}

// sumOf adds up the results of deriveRuns. It returns nil if there are none.
func sumOf(all []*graph.Content) *graph.Content {
	if len(all) == 0 {
		return nil
	}
	if len(all) == 1 {
		return new(*all[0])
	}
	return graph.Sum(all...)
}

// asKept changes what is derived from an earlier run, so that it keeps its lineage but does nothing to any table.
func asKept(c *graph.Content) *graph.Content {
	c.Writes = slices.DeleteFunc(c.Writes, func(w graph.Dataset) bool { return w.Lifecycle == graph.LifecycleDrop })
	for i := range c.Writes {
		if c.Writes[i].Facts.IsAltered() {
			c.Writes[i].Facts.Columns, c.Writes[i].Facts.Deleted = nil, nil
		}
		c.Writes[i].Lifecycle, c.Writes[i].RenamedFrom = graph.LifecycleKept, graph.Name{}
	}
	return c
}

// sameDerived reports whether what has been derived is stored already. It does not matter which variant ran last.
func sameDerived(derived, stored *graph.Content) bool {
	derived = graph.Fold(derived)
	for i := range min(len(derived.Writes), len(stored.Writes)) {
		w, was := &derived.Writes[i], &stored.Writes[i]
		if (w.Lifecycle == graph.LifecycleKept || was.Lifecycle == graph.LifecycleKept) && !w.Drops() && !was.Drops() {
			w.Lifecycle = was.Lifecycle
		}
	}
	return derived.Equal(stored)
}

// TablesOfSQL implements reconcile.Options.Tables.
func (x *Engine) TablesOfSQL(ctx context.Context, v view.View, subject graph.Name, c *graph.Content) *graph.Content {
	if x.Deriver == nil {
		return nil
	}
	defer func() {
		if r := recover(); r != nil {
			fault.LogPanic(x.Logger, "reading SQL", &graph.Delta{Subject: subject}, r)
		}
	}()
	noSchema := func(graph.Name) ([]string, bool) { return nil, false }
	derived, _ := x.deriveFolded(x.Deriver, subject, c, noSchema, func(table []string) (graph.Name, bool) {
		name, found, err := FindTable(ctx, v, subject, c.Dialect, table)
		return name, found && err == nil
	}, nil)
	return Confine(derived, c.Writable)
}

// Replaces implements lifetime.Replaces with the deriver, if that can tell.
func (x *Engine) Replaces(subject graph.Name, c *graph.Content) []graph.Name {
	defer func() {
		if r := recover(); r != nil {
			fault.LogPanic(x.Logger, "reading SQL", &graph.Delta{Subject: subject}, r)
		}
	}()
	if d, ok := x.Deriver.(interface {
		Replaces(graph.Name, *graph.Content) []graph.Name
	}); ok {
		return d.Replaces(subject, c)
	}
	return nil
}

// NamedTables returns what the SQL of a report reads and writes without looking at the graph, or nil.
func (x *Engine) NamedTables(d *graph.Delta) *graph.Content {
	if x.Deriver == nil {
		return nil
	}
	defer func() {
		if r := recover(); r != nil {
			fault.LogPanic(x.Logger, "reading SQL", d, r)
		}
	}()
	derived, _ := x.Deriver.Content(d.Subject, &d.Content,
		func(graph.Name) ([]string, bool) { return nil, false },
		func([]string) (graph.Name, bool) { return graph.Name{}, false })
	return Confine(derived, d.Content.Writable)
}
