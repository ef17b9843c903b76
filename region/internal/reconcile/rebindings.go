package reconcile

import (
	"context"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/internal/lifetime"
)

// A verdict has the bindings that the users of one table are to have for its names.
type verdict struct {
	item
	names []graph.ID
	users []boundUser
	// hasReports is set if the same conclusion has made reports that are not stored yet.
	hasReports bool
}

// A boundUser is a contribution with all its stored bindings, and those that a verdict wants for its names.
type boundUser struct {
	key            graph.Key
	subject        graph.Name
	stored, wanted []graph.Binding
}

func newVerdict(it item, h *view.NameHistory, c *lifetime.Conclusion, hasReports bool) verdict {
	v := verdict{item: it, names: h.IDs, hasReports: hasReports}
	for _, contribution := range h.Contributions {
		r := &contribution.Record
		key := r.Key()
		v.users = append(v.users, boundUser{key, r.Subject, r.Bindings, c.Bindings[key]})
	}
	return v
}

// rebindings returns the tasks that carry out some verdicts. New reports become a part of the history of the names that
// they mention, so these names are postponed until the reports have been applied.
func rebindings(verdicts []verdict, reports []graph.Delta) (tasks []graph.Delta, postponed []item) {
	mentioned, reported := map[graph.ID]bool{}, map[graph.Key]bool{}
	for i := range reports {
		d := &reports[i]
		reported[d.Key()] = true
		d.Content.EachName(d.Subject, func(name graph.Name, _ bool) { mentioned[name.ID().Base()] = true })
	}
	isMentioned := func(name graph.ID) bool { return mentioned[name] }
	isReported := func(u boundUser) bool { return reported[u.key] }

	// A contribution gets one task for the bindings of all its names.
	byKey := map[graph.Key]graph.Delta{}
	for _, v := range verdicts {
		if v.hasReports || slices.ContainsFunc(v.names, isMentioned) || slices.ContainsFunc(v.users, isReported) {
			postponed = append(postponed, v.item)
			continue
		}
		for _, u := range v.users {
			before := u.stored
			if d, ok := byKey[u.key]; ok {
				before = d.Bindings
			}
			if next := replaceBindings(before, v.names, u.wanted); !slices.Equal(next, before) {
				byKey[u.key] = graph.Delta{Task: graph.Rebind, Subject: u.subject, Origin: u.key.Origin, Bindings: next}
			}
		}
	}
	for _, key := range slices.SortedFunc(maps.Keys(byKey), graph.Key.Compare) {
		tasks = append(tasks, byKey[key])
	}
	return tasks, postponed
}

// replaceBindings returns sorted bindings in which the wanted ones replace those of some names.
func replaceBindings(before []graph.Binding, names []graph.ID, wanted []graph.Binding) []graph.Binding {
	for _, b := range before {
		if !slices.Contains(names, b.Name.ID().Base()) {
			wanted = append(wanted, b)
		}
	}
	slices.SortStableFunc(wanted, func(a, b graph.Binding) int { return a.Name.Compare(b.Name) })
	return wanted
}

// remarkedViews returns the jobs of the views for which some tasks change when a table behind them was replaced. The
// snapshots of these views depend on that.
func remarkedViews(verdicts []verdict, tasks []graph.Delta) (jobs []item) {
	marks := func(bindings []graph.Binding) []graph.Binding {
		return slices.DeleteFunc(slices.Clone(bindings), func(b graph.Binding) bool { return !b.MarksReplacement() })
	}
	wanted := map[graph.Key][]graph.Binding{}
	for i := range tasks {
		wanted[tasks[i].Key()] = tasks[i].Bindings
	}
	for _, v := range verdicts {
		for _, u := range v.users {
			if next, ok := wanted[u.key]; ok && !slices.Equal(marks(u.stored), marks(next)) {
				jobs = append(jobs, item{u.key.Subject, sameNames})
			}
		}
	}
	return jobs
}

// report adds some reports, except those that are stored or superseded.
func (x *examination) report(ctx context.Context, reports []graph.Delta) error {
	for _, d := range reports {
		known := false
		if err := view.StoredHeads(ctx, x.view, d.Subject.ID(), func(r *plan.Record) error {
			known = known || r.Origin == d.Origin && hasReport(r, &d)
			return nil
		}); err != nil {
			return err
		}
		if !known {
			x.reports = append(x.reports, d)
		}
	}
	return nil
}

// hasReport reports whether a record has a report of package lifetime, or one that supersedes it.
func hasReport(r *plan.Record, d *graph.Delta) bool {
	last, _ := r.LastEvents()
	if last == d.Time && d.Run != "" {
		return slices.ContainsFunc(r.Runs, func(run plan.Run) bool { return run.ID == d.Run })
	}
	return last >= d.Time || d.Origin == lifetime.Origin
}
