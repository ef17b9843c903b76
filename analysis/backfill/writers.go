package backfill

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"headwater/analysis/script"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
)

// A role is what a task does to the rows of a data store. Tasks that write the same one run in the order of their roles.
type role uint8

const (
	unknownRole role = iota // its SQL is not known
	replaces
	appends
	merges // it adds rows, but none twice
	edits  // it only updates or deletes
	defines
)

func roleOf(code *script.Script, store graph.ID) role {
	if code == nil {
		return unknownRole
	}
	modes := map[string]bool{}
	for _, write := range code.Writes(store) {
		if insert, ok := write.Statement.Tree.Body.(*syntax.Insert); ok && len(insert.Update) > 0 {
			modes["MERGE"] = true
		} else {
			modes[write.Mode] = true
		}
	}
	adds := modes["INSERT"] || modes["COPY"]
	switch {
	case code.Rebuilds(store), modes["OVERWRITE"], modes["CLONE"],
		adds && (modes["DELETE"] || code.Has("TRUNCATE", store) || code.Has("DROP", store) || code.Has("DROP PARTITION", store)):
		return replaces
	case adds:
		return appends
	case modes["MERGE"], modes["REPLACE"]:
		return merges
	case modes["UPDATE"], modes["DELETE"]:
		return edits
	}
	return defines
}

// A writer is a task that writes a data store of the plan.
type writer struct {
	task graph.ID
	name graph.Name
	code *script.Script
	role role
	// days are those that it writes because of the change, if planned is set.
	days    Range
	planned bool
}

// addWriters completes the plan for data stores that several tasks write: what a step overwrites must be added and edited again.
func (p *planner) addWriters(ctx context.Context) error {
	type output struct{ task, store graph.ID }
	written, stores := map[output]Range{}, map[graph.ID]bool{}
	for f, t := range p.transfers {
		if p.runs(f) && p.isLive(f) {
			key := output{f.Task, f.To}
			written[key], stores[f.To] = cmp.Or(written[key], t.written()).union(t.written()), true
		}
	}
	sorted := slices.SortedFunc(maps.Keys(stores), graph.ID.Compare)
	writers, err := p.writersOf(ctx, sorted)
	if err != nil {
		return err
	}
	for _, store := range sorted {
		for _, w := range writers[store] {
			w.days, w.planned = written[output{w.task, store}]
		}
		p.planWriters(store, writers[store])
	}
	return nil
}

// writersOf returns the tasks that write the rows of each of some data stores, sorted by role.
func (p *planner) writersOf(ctx context.Context, stores []graph.ID) (map[graph.ID][]*writer, error) {
	uses, gaps, err := view.Uses(ctx, p.view, stores, graph.Upstream)
	if p.gaps = append(p.gaps, gaps...); err != nil {
		return nil, err
	}
	tasks, names := slices.Concat(slices.Collect(maps.Values(uses))...), map[graph.ID]graph.Name{}
	gaps, err = p.view.Nodes(ctx, tasks, view.WantBrief, func(n view.Node) error {
		names[n.ID] = n.Name
		return nil
	})
	if p.gaps = append(p.gaps, gaps...); err != nil {
		return nil, err
	}
	if err := cmp.Or(p.scripts.Load(ctx, tasks), p.jobs.Load(ctx, tasks)); err != nil {
		return nil, err
	}
	writers := map[graph.ID][]*writer{}
	for _, store := range stores {
		for _, task := range uses[store] {
			w := &writer{task: task, name: names[task]}
			if w.code, err = p.scripts.Script(ctx, task); err != nil {
				return nil, err
			}
			if w.role = roleOf(w.code, store); w.role != defines {
				writers[store] = append(writers[store], w)
			}
		}
		slices.SortFunc(writers[store], func(a, b *writer) int {
			return cmp.Or(cmp.Compare(a.role, b.role), a.name.Compare(b.name))
		})
	}
	return writers, nil
}

// planWriters adds and orders the steps for the writers of a data store, which are sorted by role.
func (p *planner) planWriters(store graph.ID, writers []*writer) {
	for i, w := range writers {
		var cleared Range // the days from which earlier steps remove its rows
		for _, first := range writers[:i] {
			if !first.planned || w.role == unknownRole || apart(first, w, store) {
				continue
			}
			if first.role == replaces && w.role > replaces || first.role < edits && w.role == edits {
				if p.skipOverwritten(store, w, first) {
					continue
				}
				p.repeat(store, w, first)
				cleared = cmp.Or(cleared, first.days).union(first.days)
			}
		}
		if !w.planned {
			continue
		}
		step := p.steps[w.task]
		if w.code != nil {
			step.doubt(w.code.Opaque())
		}
		for _, other := range writers[:i] {
			if other.planned && (other.role < w.role || w.role == edits) {
				p.before = append(p.before, [2]graph.ID{other.task, w.task})
			}
			if other.planned && other.role == edits {
				step.doubt("Headwater cannot tell whether this job runs before or after " + other.name.Name)
			}
		}
		for _, other := range writers {
			if other != w && !other.planned && w.role <= replaces && !apart(w, other, store) && (other.role <= replaces || w.role == unknownRole && other.role != edits) {
				step.doubt(mayOverwrite(other, p.name(store)))
			}
		}
		switch {
		case cleared != Range{} && cleared.union(w.days) == cleared:
		case w.role == appends:
			step.doubt(appendsAgain(p.name(store)))
		case w.role == edits && slices.ContainsFunc(w.code.Writes(store), func(t *sql.Target) bool { return len(w.code.Scans(t, store)) > 0 }):
			step.doubt("this job may update rows of " + p.name(store) + " a second time")
		}
	}
}

func mayOverwrite(other *writer, store string) string {
	return "this job may overwrite what " + other.name.Name + " writes to " + store
}

func appendsAgain(store string) string {
	return "this job appends to " + store + ", so delete the rows from its earlier runs first"
}

// apart reports whether two tasks write partitions that differ in a constant other than the day, such as a country.
func apart(a, b *writer, store graph.ID) bool {
	if a.code == nil || b.code == nil {
		return false
	}
	for _, x := range a.code.Writes(store) {
		for _, y := range b.code.Writes(store) {
			if !slices.ContainsFunc(x.Partitions, func(p sql.Bound) bool {
				return isFixed(p) && slices.ContainsFunc(y.Partitions, func(q sql.Bound) bool {
					return isFixed(q) && strings.EqualFold(p.Column, q.Column) && !slices.Equal(p.Values, q.Values)
				})
			}) {
				return false
			}
		}
	}
	return true
}

func isFixed(b sql.Bound) bool {
	if !b.Constant || len(b.Values) != 1 {
		return false
	}
	_, isDay := ParseDay(strings.Trim(b.Values[0], `'"`))
	return !isDay && !strings.ContainsAny(b.Values[0], "${")
}

// repeat plans a writer for the days that another one has overwritten.
func (p *planner) repeat(store graph.ID, w, first *writer) {
	in := change{cmp.Or(p.changes[store].column, guessColumn(w.code, store)), first.days}
	step := p.steps[w.task]
	for _, write := range w.code.Writes(store) {
		t := repeatTransfer(w.code, write, in)
		if step == nil {
			step = &Step{Task: w.task, Partitions: t.days, Runs: t.runs, Once: true, Path: p.steps[first.task].Path}
			step.Reason = p.overwrittenBy(store, first)
			p.steps[w.task] = step
		}
		step.Partitions, step.Runs, step.Once = step.Partitions.union(t.days), step.Runs.union(t.runs), step.Once && t.once
		if t.unknown != "" {
			step.UnknownWindow = true
			step.doubt(t.unknown)
		} else if p.steps[first.task].UnknownWindow && !step.UnknownWindow && !t.once {
			step.UnknownWindow = true
			step.doubt("the dates to rerun depend on the unknown date range read by " + first.name.Name)
		}
		w.days, w.planned = cmp.Or(w.days, t.written()).union(t.written()), true
	}
	if !slices.Contains(step.Outputs, store) {
		step.Outputs = append(step.Outputs, store)
		p.before = append(p.before, [2]graph.ID{w.task, store})
	}
	if w.role == appends && slices.ContainsFunc(first.code.Writes(store), script.InPlace) {
		step.doubt("this job needs a rerun only if " + first.name.Name + " deletes its rows")
	}
}

// repeatTransfer returns the runs of a write that fill or edit some days of its table.
func repeatTransfer(code *script.Script, write *sql.Target, out change) transfer {
	if write.Mode == "UPDATE" || write.Mode == "DELETE" {
		return editTransfer(code, write, out)
	}
	_, written, dated := staticPartition(code, write)
	if !dated {
		_, written, dated = dateOutput(code, write)
	}
	if dated {
		t := transfer{change: out, runs: out.days}
		if written.base == clock {
			t.unknown = clockDay
		} else if written.base != "" {
			t.runs = Range{out.days.From.add(-written.offset), out.days.To.add(-written.offset)}
		}
		return t
	}
	for _, input := range write.Inputs {
		from := code.Node(input)
		if column := guessColumn(code, from); len(code.Copies(write, from, column)) > 0 {
			return copyTransfer(code, code.Scans(write, from)[0], change{column, out.days}, out.column, runsByDate(code, write, column))
		}
	}
	if runsByDate(code, write, out.column) {
		return unknownWindow(out, out.column, "Headwater cannot tell which runs write these days")
	}
	return transfer{change: change{days: AllDays}, runs: AllDays, once: true}
}

// editTransfer returns the runs of an UPDATE or a DELETE that edit some days of its table.
func editTransfer(code *script.Script, write *sql.Target, in change) transfer {
	scan := code.TargetScan(write, in.column)
	t := copyTransfer(code, scan, in, in.column, selectsByDate(code, []script.Scan{scan}, in.column) || runsByDate(code, write, in.column))
	t.inPlace = true
	return t
}

// editsRowByRow reports whether a write is an UPDATE that computes each row from itself, and leaves it its day.
func editsRowByRow(code *script.Script, write *sql.Target, store graph.ID, column string) bool {
	update, ok := write.Statement.Tree.Body.(*syntax.Update)
	if !ok || len(update.From) > 0 || code.Updates(store, column) {
		return false
	}
	syntax.Inspect(update, func(n syntax.Node) bool {
		switch n.(type) {
		case *syntax.Query, *syntax.Join:
			ok = false
		}
		return ok
	})
	return ok
}

// doubt adds a reason for doubt, unless it is empty or the step has it already.
func (s *Step) doubt(reason string) {
	if !strings.Contains(s.Doubt, reason) {
		s.Doubt = strings.TrimPrefix(s.Doubt+"; "+reason, "; ")
	}
}
