package derivation

// Separate jobs can be the statements of one script, each of which finds what the earlier ones have left. This file
// tells the analyzer which tables existed when a job ran. alterations.go does the same for their columns.

import (
	"context"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/derive"
	"headwater/internal/columntype"
	"headwater/region/internal/lifetime"
)

// A turn is the place of a job's last run among the statements of other jobs.
type turn struct {
	// key is that of the job's derived lineage.
	key        graph.Key
	start, end int64
	// isDefinition is set if the job reports no runs. It then counts as run when it was reported.
	isDefinition bool
	// recurs is set if it has run more than once, or still runs. Such a job follows the latest schemas.
	recurs bool
	// bindings are those of the job.
	bindings []graph.Binding

	// dependsOn has the tables and schemas whose state at this turn has made a difference.
	dependsOn []graph.ID
	// listed has the tables that were found in whole schemas.
	listed map[graph.Name]bool
}

func (x *Engine) turnOf(r *plan.Record, reported *plan.Period) *turn {
	t := &turn{key: graph.Key{Subject: x.ids.ID(r.Subject), Origin: graph.DerivedOrigin(r.Origin)}}
	t.bindings = r.Bindings
	switch run := r.LastRun(); {
	case run == nil:
		t.start, t.end, t.isDefinition = reported.Written, reported.Written, true
	case run.Streaming:
		t.start, t.end, t.recurs = run.Start, plan.Forever-2*Instant, true
	default:
		t.start, t.end, t.recurs = run.Start, run.End, lifetime.Recurs(r)
	}
	return t
}

// bound returns the table that the job means by a name.
func (t *turn) bound(name graph.Name) graph.Name {
	moves := func(b graph.Binding) bool { return b.Name == name && !b.To.IsZero() }
	if i := slices.IndexFunc(t.bindings, moves); i >= 0 {
		return t.bindings[i].To
	}
	return name
}

// meansEarlierTable reports whether the table that a job has used under a name has since left that name to another.
// A binding records that. For a job that has run only once, the drops of the name show it too, and sooner.
func (x *Engine) meansEarlierTable(name graph.Name, t *turn) (bool, error) {
	if t.bound(name) != name {
		return true, nil
	}
	id := x.ids.ID(name)
	if t.recurs || t.isDefinition || !x.clock.mayHaveChanged(id, t.start-1) {
		return false, nil
	}
	deletions, err := view.StoredDeletions(x.view, id)
	isSince := func(d plan.Deletion) bool { return d.Dropped >= t.end && d.Revived != 0 }
	return slices.ContainsFunc(deletions, isSince), err
}

// columnsMeant returns the node that a job means by a name at a moment, and its columns. columnsAt looks up both.
func (x *Engine) columnsMeant(
	name graph.Name, m *moment, columnsAt func(graph.Name, int64) (graph.ID, []string, error),
) (graph.ID, []string, error) {
	id, latest, err := columnsAt(m.turn.bound(name), m.seenAt())
	if err != nil || m.turn.recurs && latest != nil {
		return id, latest, err
	}
	if isEarlier, err := x.meansEarlierTable(name, m.turn); !isEarlier || err != nil {
		return id, latest, err
	}

	// The changes of an earlier table's columns, and the job that has created it empty, still have the name.
	_, then, err := columnsAt(name, min(m.turn.start-Instant, m.seenAt()))
	if then == nil && m.turn.bound(name) != name {
		return id, latest, err
	}
	return id, then, err
}

// lookAgain makes a job depend on the state of a table or a schema at its turn. What is planned but not yet written
// can't be seen, so a new report is derived again afterwards.
func (x *Engine) lookAgain(d *graph.Delta, m *moment, id graph.ID) {
	m.turn.dependsOn = append(m.turn.dependsOn, id)
	if d.Task == graph.Report {
		x.schedule(graph.Delta{Task: graph.RederiveUsers, Node: id, Time: m.from})
	}
}

// deriverAt returns the deriver for a moment of a job whose SQL has a dialect. It reports errors to fail.
func (x *Engine) deriverAt(ctx context.Context, d *graph.Delta, dialect string, m *moment, fail func(error)) Deriver {
	own, ok := x.Deriver.(*derive.Deriver)
	if !ok { // only this kind asks what other jobs have left
		return x.Deriver
	}

	list := func(prefix graph.Name, has tableFilter) []graph.Name {
		if prefix.Namespace == "" {
			if prefix = x.schemaOf(ctx, d, dialect, prefix, fail); prefix.IsZero() {
				return nil
			}
		}
		x.lookAgain(d, m, prefix.ID())
		tables, err := x.tablesAt(ctx, prefix, m.turn.start-Instant, has)
		fail(err)
		return tables
	}
	undatedIn := func(prefix graph.Name) []graph.Name { return list(prefix, m.turn.isUndated) }
	tablesIn := func(prefix graph.Name) []graph.Name {
		tables := list(prefix, m.turn.wasWritten)
		for _, n := range tables {
			if m.turn.listed == nil {
				m.turn.listed = map[graph.Name]bool{}
			}
			m.turn.listed[n] = true
		}
		return tables
	}
	created := func(table graph.Name) []string {
		if m.turn.recurs {
			return nil
		}
		id, err := x.resolve(ctx, table.ID())
		if err != nil {
			fail(err)
			return nil
		}
		columns, err := x.createdBefore(ctx, table, id, m)
		if fail(err); columns != nil || x.schemas.isAdded(id) || x.changedSchemas[id] {
			x.lookAgain(d, m, id)
		}
		return columns
	}
	hasRunOnce := func(table graph.Name) bool {
		if m.turn.recurs || m.turn.isDefinition {
			return false
		}
		m.turn.dependsOn = append(m.turn.dependsOn, table.ID()) // its next run has it derived again
		return true
	}
	return &derive.Deriver{
		Naming: own.Naming, Alters: true,
		TablesIn: tablesIn, UndatedIn: undatedIn, Created: created, HasRunOnce: hasRunOnce,
	}
}

// schemaOf returns the result of findSchema for a job, or the zero name.
func (x *Engine) schemaOf(
	ctx context.Context, d *graph.Delta, dialect string, end graph.Name, fail func(error),
) graph.Name {
	if err := x.openView(ctx); err != nil {
		fail(err)
		return graph.Name{}
	}
	prefix, ok, err := findSchema(ctx, x.view, d.Subject, dialect, end)
	if fail(err); ok {
		return prefix
	}
	if d.Task == graph.Report { // its tables may be among what is planned but not yet written
		x.schedule(graph.Delta{Task: graph.Rederive, Subject: d.Subject, Origin: d.Origin, Time: d.Time})
	}
	return graph.Name{}
}

// createdBefore returns the columns that a table had at a turn, if another job had created it by then.
// id is what its name resolves to.
func (x *Engine) createdBefore(ctx context.Context, table graph.Name, id graph.ID, m *moment) ([]string, error) {
	outputs, err := x.outputHistories(ctx, id)
	if err != nil || len(outputs) == 0 {
		return nil, err
	}
	t, at := m.turn, m.seenAt()
	if t.bound(table) != table { // its writers have left the name since
		at = min(at, t.start-Instant)
	}
	deletions, err := view.StoredDeletions(x.view, table.ID())
	if err != nil {
		return nil, err
	}
	renames, err := x.renamesOf(table.ID(), outputs)
	if err != nil {
		return nil, err
	}
	outputs = renames.sameTable(outputs, table.ID(), t.start)
	hasCreated := func(o *outputHistory) bool {
		f := o.at(at)
		_, isDerived := graph.SourceOrigin(o.writer.key.Origin)
		isOfSQL := isDerived || lifetime.IsCarried(o.writer.key.Origin)
		isEarlier := f != nil && len(f.Schema()) > 0 && f.written < t.start
		if !isEarlier || !isOfSQL || o.writer.key.Subject == t.key.Subject {
			return false
		}
		isSince := func(d plan.Deletion) bool { return f.written <= d.Dropped && d.Dropped <= t.end }
		return !slices.ContainsFunc(deletions, isSince)
	}
	earlier := slices.DeleteFunc(slices.Clone(outputs), func(o *outputHistory) bool { return !hasCreated(o) })
	columns, _ := writtenColumns(earlier, at)
	return columntype.Paths(columns), nil
}

// withoutListedDrops keeps a definition from dropping a whole schema. Nothing shows that it has run since the tables
// were made.
func (t *turn) withoutListedDrops(derived *graph.Content) {
	if t.isDefinition && derived != nil && t.listed != nil {
		derived.Writes = slices.DeleteFunc(derived.Writes, func(w graph.Dataset) bool {
			return w.Lifecycle == graph.LifecycleDrop && t.listed[w.Name]
		})
	}
}

// noteTurn records what the current lineage of a job depends on, beyond the latest schemas.
func (x *Engine) noteTurn(d *graph.Delta, dependsOn []graph.ID) {
	var ids []string
	for _, id := range graph.SortedSet(dependsOn) {
		ids = append(ids, id.String())
	}
	x.ordered.setNames(reportKey{d.Subject, d.Origin}, ids)
}

// scheduleNextTurn schedules a Rederive if a delta reports another run of a job whose turn has made a difference.
func (x *Engine) scheduleNextTurn(s *plan.State, d *graph.Delta) {
	if d.Task == graph.Report && d.State == graph.Completed && x.ordered.has(reportKey{d.Subject, d.Origin}) {
		from, _ := changedSince(s, d)
		x.schedule(graph.Delta{Task: graph.Rederive, Subject: d.Subject, Origin: d.Origin, Time: from})
	}
}

// scheduleListers schedules the jobs that have listed the schema or the database of a new table.
func (x *Engine) scheduleListers(table graph.Name, from int64) {
	if x.ordered.isEmpty() {
		return
	}
	for prefix, rest := table, table.Name; strings.Contains(rest, "."); {
		_, rest, _ = strings.Cut(rest, ".")
		prefix.Name = table.Name[:len(table.Name)-len(rest)]
		if id := prefix.ID(); len(x.ordered.dependents(id)) > 0 {
			x.schedule(graph.Delta{Task: graph.RederiveUsers, Node: id, Time: from})
		}
	}
}
