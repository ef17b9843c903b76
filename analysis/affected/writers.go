package affected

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

// A writer is a task with SQL that writes a data store.
type writer struct {
	task, store graph.ID
	code        *script.Script
}

// writers returns the tasks that write data stores, sorted. If there are keywords, it analyzes and returns only those whose SQL
// contains one.
func (s *search) writers(ctx context.Context, stores []graph.ID, keywords ...string) ([]writer, error) {
	links, err := s.links(ctx, stores, view.FlowQuery{Layer: graph.UseLayer, Dir: graph.Upstream})
	var tasks []graph.ID
	for _, l := range links {
		if l.bySQL {
			tasks = append(tasks, l.to)
		}
	}
	if err := cmp.Or(err, s.scripts.Load(ctx, tasks)); err != nil {
		return nil, err
	}
	var list []writer
	for _, l := range links {
		text := strings.ToLower(s.scripts.Text(l.to))
		if !l.bySQL || len(keywords) > 0 && !slices.ContainsFunc(keywords, func(k string) bool { return strings.Contains(text, k) }) {
			continue
		}
		code, err := s.scripts.Script(ctx, l.to)
		if err != nil {
			return nil, err
		}
		if code != nil {
			list = append(list, writer{l.to, l.from, code})
		}
	}
	return slices.Compact(list), nil
}

// breakTableWriters adds the tasks that fill or change a data store which is retired or renamed, unless they create it first.
// Whoever changes the table is expected to change them too, so their failure is not followed.
func (s *search) breakTableWriters(ctx context.Context, at *step) error {
	writers, err := s.writers(ctx, []graph.ID{at.node.ID})
	for _, w := range writers {
		fills := len(w.code.Writes(w.store)) > 0 || w.code.Has("TRUNCATE", w.store)
		if fills && !w.code.Rebuilds(w.store) && !w.code.Has("CREATE", w.store) {
			s.failed = append(s.failed, &step{prev: at, task: w.task, cause: InputGone, reason: "writes %t, which is gone"})
		}
	}
	return err
}

// breakWriters adds the tasks that write a table with an altered column, and fail for that. Their failure is not followed.
func (s *search) breakWriters(ctx context.Context, root *view.Node, altered map[graph.ID][]alteration) error {
	writers, err := s.writers(ctx, slices.SortedFunc(maps.Keys(altered), graph.ID.Compare))
	for _, w := range writers {
		if w.code.Rebuilds(w.store) {
			continue
		}
		if f := s.inspectWriter(ctx, root, w, altered[w.store]); f.fails {
			f.step.task = w.task
			s.failed = append(s.failed, &f.step)
		}
	}
	return cmp.Or(err, ctx.Err())
}

func (s *search) inspectWriter(ctx context.Context, root *view.Node, w writer, altered []alteration) finding {
	if s.Change == Retype {
		return inspectTypes(w.code, altered, root.Column, s.To)
	}
	for _, a := range altered {
		for _, t := range w.code.Writes(w.store) {
			switch {
			case !slices.ContainsFunc(t.Outputs, func(out sql.Output) bool { return strings.EqualFold(out.Name, a.column) }):
			case !fillsByPosition(t):
				return fails(a, NamesColumn, "writes %t#"+a.column, "")
			case s.Change == Drop:
				return fails(a, ColumnCount, "writes %t#"+a.column, "")
			}
			if script.InPlace(t) && (&catalog{code: w.code}).has(t.Dependencies, w.store, a.column) {
				return fails(a, NamesColumn, "selects the rows that it changes by %t#"+a.column, "")
			}
		}
	}
	return finding{}
}

func fillsByPosition(t *sql.Target) bool {
	insert, ok := t.Statement.Tree.Body.(*syntax.Insert)
	return ok && len(insert.Columns) == 0 && len(insert.Set) == 0 && !insert.ByName
}

// listFailedTasks makes an entry of each broken task that no other entry names. An entry has one task, and a table can have
// several that write it.
func (s *search) listFailedTasks() {
	if len(s.failed) == 0 {
		return
	}
	var named map[graph.ID]bool
	for _, at := range s.failed {
		if n := at.node; n != nil && n.step.task == at.task && !n.root {
			continue
		}
		if named == nil {
			named = map[graph.ID]bool{}
			for _, n := range s.reached {
				if n.Effect == Breaks && n.ID != n.step.task {
					named[n.step.task] = true
				}
			}
		}
		if !named[at.task] {
			s.reach(at.task, Breaks, *at)
		}
	}
}

// followEdits follows changed columns into the UPDATE and DELETE statements that select rows of the same table by them. The graph
// has no flows for those that read no other table.
func (s *search) followEdits(ctx context.Context, marks []mark) error {
	if s.Kinds != 0 && s.Kinds&graph.Filter == 0 {
		return nil
	}
	var stores []graph.ID
	byStore := map[graph.ID][]mark{}
	for _, m := range marks {
		if n := m.step.node; n.bySQL || n.root {
			stores, byStore[n.ID] = append(stores, n.ID), append(byStore[n.ID], m)
		}
	}
	writers, err := s.writers(ctx, graph.SortedSet(stores), "update", "delete")
	for _, w := range writers {
		for _, t := range w.code.Writes(w.store) {
			for _, m := range byStore[w.store] {
				if !t.NoFlow || !slices.ContainsFunc(t.Dependencies, func(x sql.Source) bool { return w.store.Column(x.Column) == m.id }) {
					continue
				}
				at := s.reach(w.store, Changes, step{prev: m.step, task: w.task, cause: Rows})
				if t.Mode == "DELETE" {
					s.mark(w.store, changed, at)
				}
				for _, out := range t.Outputs {
					s.mark(w.store.Column(out.Name), changed, at)
				}
			}
		}
	}
	return err
}

// dropUpdated removes the conditions on columns that a task updates in a data store: that moves rows out of the scope.
func (s *search) dropUpdated(ctx context.Context, store graph.ID, conditions []Condition) ([]Condition, error) {
	if len(conditions) == 0 {
		return nil, nil
	}
	writers, err := s.writers(ctx, []graph.ID{store}, "update")
	return slices.DeleteFunc(conditions, func(c Condition) bool {
		return slices.ContainsFunc(writers, func(w writer) bool { return w.code.Updates(store, c.Column) })
	}), err
}
