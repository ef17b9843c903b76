package derivation

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/ingest/redact"
	"headwater/internal/identity/dated"
	"headwater/region/internal/fault"
)

// A Deriver derives lineage from what a process reports, such as its SQL.
type Deriver interface {
	// Covers marks the outputs of a content for which Content returns more than the content itself reports, whatever
	// the schemas are (see graph.Lineage.BySQL).
	Covers(subject graph.Name, c *graph.Content)
	// Content returns what can be derived from a content, or nil, and the tables for which no data store was found. columns
	// returns the columns of a data store in order, or false if its schema is unknown. find returns the data store that a
	// table of the SQL is, or false if it is not known. Content does nothing but call them.
	Content(subject graph.Name, c *graph.Content, columns func(graph.Name) ([]string, bool),
		find func(table []string) (graph.Name, bool)) (derived *graph.Content, unresolved [][]string)
}

// MarkCovered marks what will be derived from the SQL of events. It is done before they are written to the log, because
// their content must not change afterwards.
func (x *Engine) MarkCovered(events [][]graph.Delta) {
	if x.Deriver == nil {
		return
	}
	for _, deltas := range events {
		for i := range deltas {
			if deltas[i].Content.SQL != "" {
				x.markOne(&deltas[i])
			}
		}
	}
}

func (x *Engine) markOne(d *graph.Delta) {
	defer func() {
		if r := recover(); r != nil {
			fault.LogPanic(x.Logger, "reading SQL", d, r)
		}
	}()
	x.Deriver.Covers(d.Subject, &d.Content)
}

// derive plans the lineage derived from a delta that has been planned as p, and calls planned with it.
func (x *Engine) derive(ctx context.Context, s *plan.State, d *graph.Delta, p plan.Planned, planned func(plan.Planned)) error {
	if x.Deriver == nil {
		return nil
	}
	x.scheduleFreezing(d, p)
	x.scheduleNextTurn(s, d)
	if p.Change == nil {
		return nil
	}
	if err := x.trackSchemas(ctx, s, d, p.Change); err != nil {
		return err
	}
	for _, b := range d.Bindings { // the name now has another schema for the users of this table
		if !b.MarksReplacement() && b.Name.Column == "" {
			x.schedule(graph.Delta{Task: graph.RederiveUsers, Node: cmp.Or(b.To, b.Name).ID()})
		}
	}
	if source, is := graph.SourceOrigin(d.Origin); is && d.Task == graph.Rebind { // it may have lost a binding
		x.schedule(graph.Delta{Task: graph.Rederive, Subject: d.Subject, Origin: source})
	}
	if _, is := graph.SourceOrigin(d.Origin); is || !p.Change.History || d.Task == graph.SetActivity {
		return nil
	}
	if d.Task == graph.SetVariants && d.Time != 0 {
		return x.deriveVariants(ctx, s, d, planned)
	}
	if d.Task == graph.Retire {
		if err := x.retireDerived(ctx, s, d, planned); err != nil {
			return err
		}
	}
	return x.deriveFrom(ctx, s, d, planned)
}

// retireDerived applies a task graph.Retire to the derived lineage too. If that were deleted instead, and derived again when the task
// is taken back, it would count as a new write, and bring back a table that has been dropped since.
func (x *Engine) retireDerived(ctx context.Context, s *plan.State, d *graph.Delta, planned func(plan.Planned)) error {
	next := graph.Delta{Task: graph.Retire, Subject: d.Subject, Origin: graph.DerivedOrigin(d.Origin), Time: d.Time}
	if err := x.loadWhole(ctx, s, next.Subject, next.Origin); err != nil {
		return err
	}
	c := s.Contribution(next.Key())
	if c == nil {
		return nil
	}
	for _, run := range c.Record.Runs {
		if next.Time != 0 && !run.Retires() {
			next.Time = max(next.Time, run.Start+1)
		}
	}
	return x.planDerived(ctx, s, &next, planned)
}

// planDerived plans a delta of derived lineage that has no new names.
func (x *Engine) planDerived(ctx context.Context, s *plan.State, d *graph.Delta, planned func(plan.Planned)) error {
	p, err := x.Plan(ctx, s, d)
	if err != nil {
		return err
	}
	if planned(p); p.Change == nil {
		return nil
	}
	return x.trackSchemas(ctx, s, d, p.Change)
}

// loadWhole loads a contribution with all its parts, so that its current content is known.
func (x *Engine) loadWhole(ctx context.Context, s *plan.State, subject graph.Name, origin string) error {
	return plan.LoadContribution(ctx, x.Store, s, graph.Key{Subject: subject.ID(), Origin: origin})
}

// loadSince loads enough of a delta's contribution to know what it has reported from a time on.
func (x *Engine) loadSince(ctx context.Context, s *plan.State, d *graph.Delta, at int64) error {
	return plan.LoadSince(ctx, x.Store, s, d.Key(), at)
}

// deriveContent calls the deriver with the schemas of a moment, and records which data stores the result depends on.
func (x *Engine) deriveContent(ctx context.Context, d *graph.Delta, content *graph.Content,
	m *moment) (derived *graph.Content, unresolved [][]string, err error) {
	var failed error
	fresh := !x.active // nothing was tracked before the first derivation
	var usesUnwritten, hasSought bool
	over := func(name graph.Name) (graph.ID, error) {
		id := x.ids.ID(name)
		node, err := x.resolve(ctx, id)
		x.sources[id], x.sources[node], m.tables = true, true, append(m.tables, node)
		fresh = fresh || x.changedSchemas[id] || x.changedSchemas[node]
		if err == nil && x.schemas.isAdded(node) {
			// Past schemas are read from the store.
			usesUnwritten, fresh = true, fresh || x.clock.mayHaveChanged(node, m.seenAt()) || x.clock.mayHaveChanged(id, m.seenAt())
		}
		return node, err
	}
	defer func() {
		if r := recover(); r != nil {
			fault.LogPanic(x.Logger, "deriving", d, r)
			derived, unresolved, err = nil, nil, nil
		}
	}()
	find := func(table []string) (graph.Name, bool) {
		hasSought = true
		if err := x.openView(ctx); err != nil {
			failed = errors.Join(failed, err)
			return graph.Name{}, false
		}
		name, ok, err := FindTable(ctx, x.view, d.Subject, content.Dialect, table)
		failed = errors.Join(failed, err)
		return name, ok
	}
	columnsAt := func(name graph.Name, at int64) (graph.ID, []string, error) {
		id, err := over(name)
		if err != nil {
			return id, nil, err
		}
		x.consulted[id] = true
		columns, until, err := x.columnsAt(ctx, name, id, at)
		if until > m.seenAt() {
			m.until = min(m.until, until)
		}
		return id, columns, err
	}
	columns := func(name graph.Name) ([]string, bool) {
		id, columns, err := x.columnsMeant(name, m, columnsAt)
		if err != nil {
			failed = errors.Join(failed, err)
			return nil, false
		}
		if found, ok := m.found[id]; ok {
			columns = found
		}
		return columns, len(columns) > 0
	}
	if early := x.ahead.take(d, content, columns); early != nil {
		derived, unresolved, hasSought = early.derived, early.unresolved, early.hasSought
	} else {
		deriver := x.deriverAt(ctx, d, content.Dialect, m, func(err error) { failed = errors.Join(failed, err) })
		derived, unresolved = x.deriveFolded(deriver, d.Subject, content, columns, find,
			func(derived *graph.Content, analyze analyzeFunc) {
				failed = errors.Join(failed, x.followRenamedDates(ctx, d, content, derived, m, analyze))
			})
		m.turn.withoutListedDrops(derived)
	}
	if failed != nil {
		return nil, nil, fmt.Errorf("read schemas: %w", failed)
	}
	derived = redact.Content(Confine(derived, content.Writable)) // the SQL may be that of an earlier version
	for _, table := range unresolved {
		if x.newNames[lastPart(table[len(table)-1])] {
			x.schedule(graph.Delta{Subject: d.Subject, Origin: d.Origin, Task: graph.Rederive, Time: m.from})
			break
		}
	}
	if derived != nil {
		if err := x.activateDerivations(); err != nil {
			return nil, nil, err
		}
		for _, list := range [...][]graph.Dataset{derived.Reads, derived.Writes} {
			for i := range list {
				node, err := over(list[i].Name)
				if err != nil {
					return nil, nil, err
				}
				if hasSought {
					x.consulted[node] = true
				}
			}
		}
	}
	if (fresh || usesUnwritten && hasSought) && derived != nil { // a search finds only what is written
		x.schedule(graph.Delta{Subject: d.Subject, Origin: d.Origin, Task: graph.Rederive, Time: m.from})
	}
	return derived, unresolved, nil
}

// RefusedTag marks a process whose SQL changes a data store that its producer may not change. Its value is one of them.
const RefusedTag = "sql-not-allowed"

// Confine removes what a derived content, which may be nil, does to data stores outside a set, unless that is empty.
func Confine(derived *graph.Content, writable graph.StoreSet) *graph.Content {
	if derived == nil || len(writable) == 0 {
		return derived
	}
	derived.Writes = slices.DeleteFunc(derived.Writes, func(w graph.Dataset) bool {
		name, outside := dated.Outside(writable, &w)
		if outside {
			derived.Facts.Tags = append(derived.Facts.Tags, graph.Tag{Name: RefusedTag, Value: name.Name})
		}
		return outside
	})
	return derived
}

// activateDerivations records durably that lineage has been derived. Until then there is no need to look for
// dependents.
func (x *Engine) activateDerivations() error {
	if x.active {
		return nil
	}
	x.active = true
	return x.Log.SetMeta(derivesKey, []byte{1})
}

const derivesKey = "derives"
