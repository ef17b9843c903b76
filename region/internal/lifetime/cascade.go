package lifetime

// This file drops the views of PostgreSQL together with their tables.

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
)

// cascadeOrigin is that of the reports which drop a view together with its table.
const cascadeOrigin = Origin + "/cascade"

// cascade returns the reports that drop the views which were built on a dropped table. PostgreSQL refuses to drop a
// table in any other way. Redshift has views that outlive their tables.
func (t *timeline) cascade(o Options) (reports []graph.Delta, _ error) {
	if !strings.HasPrefix(t.name.Namespace, "postgres:") || o.HistoryOf == nil {
		return nil, nil
	}
	for _, u := range t.users {
		if !t.isBoundView(u) {
			continue
		}
		for _, viewed := range t.viewedAt(u) {
			drop := t.endOf(t.at(viewed.Since))
			if !drop.dropped || drop.by == u {
				continue
			}
			for _, name := range t.viewsOf(u, drop.at-1) {
				own, err := o.timelineOf(name.ID())
				if err != nil {
					return nil, err
				}
				if own.keepsView(u.last.end, drop.at) {
					reports = append(reports, cascadeReport(name, u.last.end, drop.at))
				}
			}
		}
	}
	return reports, nil
}

// keepsView reports whether the view that was defined at one time has had the name until a drop at another.
func (t *timeline) keepsView(definedAt, droppedAt int64) bool {
	return t.at(definedAt) == t.at(droppedAt-1)
}

// cascadeReport drops a view. Its run is named like a carried one, after the time at which the view was defined.
func cascadeReport(view graph.Name, definedAt, droppedAt int64) graph.Delta {
	return graph.Delta{
		Subject: view, Origin: cascadeOrigin, Time: droppedAt,
		Run: carriedRunID(definedAt, droppedAt), State: graph.Completed,
		Content: graph.Content{Writes: []graph.Dataset{{Name: view, Lifecycle: graph.LifecycleDrop}}},
	}
}

// retractCascades returns the tasks that take back the drops of a view which had lost its name by then, as late
// events have shown.
func retractCascades(h view.NameHistory, replaces Replaces) (tasks []graph.Delta, _ error) {
	for _, c := range h.Contributions {
		r := &c.Record
		if r.Origin != cascadeOrigin || !slices.Contains(h.IDs, r.Subject.ID()) {
			continue
		}
		own, err := readTimeline(h, replaces) // as cascade sees it
		if err != nil {
			return nil, err
		}

		// The runs that an older drop follows from may no longer be known.
		for i := max(0, len(r.Runs)-maxRecheckedDrops); i < len(r.Runs); i++ {
			if run := &r.Runs[i]; run.ID != "" && !own.keepsView(readAtOf(run), run.Start) {
				tasks = append(tasks, graph.Delta{
					Task: graph.Retract, Subject: r.Subject, Origin: r.Origin, Time: run.Start,
					Retraction: &graph.Retraction{Runs: []graph.RunKey{run.Key()}},
				})
			}
		}
	}
	return tasks, nil
}

// maxRecheckedDrops is how many of the last drops of a view can be taken back.
const maxRecheckedDrops = 4

// viewsOf returns the views that a user has built on the table which has had the name at a time.
func (t *timeline) viewsOf(u *user, at int64) (views []graph.Name) {
	for _, content := range u.contents {
		for _, w := range content.Bound(u.record().Bindings, at).Writes {
			isOnTable := false
			w.Lineage.EachSource(func(s *graph.Source) { isOnTable = isOnTable || t.is(s.Name) })
			if isOnTable && w.Facts.Kind == viewKind {
				views = append(views, w.Name)
			}
		}
	}
	return views
}
