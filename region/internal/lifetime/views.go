package lifetime

// A view has no values of its own. In most databases it reads whichever tables have the names in its query, so it
// begins a new version when one of these is replaced. In the others, it follows its tables through their renames.

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/sql"
)

const viewKind = "VIEW"

// BindsViews reports whether the views in the database of a data store stay with their tables and columns.
func BindsViews(store graph.Name) bool {
	scheme, _, _ := strings.Cut(store.Namespace, ":")
	return sql.BindsViews(scheme)
}

func (t *timeline) bindsViews() bool { return BindsViews(t.name) }

// isBoundView reports whether a user defines a view that stays with its tables and columns.
func (t *timeline) isBoundView(u *user) bool { return u.view && !u.declared && t.bindsViews() }

// viewedAt returns the names under which a view has read the table or has followed it here, each with the time.
func (t *timeline) viewedAt(u *user) (uses []graph.Binding) {
	if u.current && len(u.writes) == 0 && len(u.reads) > 0 {
		for _, name := range u.names {
			uses = append(uses, graph.Binding{To: name, Since: u.last.readAt})
		}
	}
	for _, b := range u.record().Bindings {
		if t.is(b.To) && b.Name.Column == "" {
			uses = append(uses, b)
		}
	}
	return uses
}

// follow moves a view with the renames of the table and of its columns. It reports whether the view's own query now
// means another table.
func (c *Conclusion) follow(t *timeline, u *user) (isMoved bool) {
	if !u.view || !t.bindsViews() {
		return false
	}
	for _, viewed := range t.viewedAt(u) {
		name, lifetime := viewed.To, t.at(viewed.Since)
		for _, f := range t.freed {
			if u.declared && !f.isDefined { // a definition will run again after any statement that has really run
				continue
			}
			if f.renamedTo != "" && viewed.Since <= f.at && t.at(f.at) == lifetime {
				c.add(u, graph.Binding{Name: name.Of(f.path), To: name.Of(f.renamedTo), Since: f.at})
			}
		}
		if end := t.endOf(lifetime); end.renamed() && lifetime < t.present && !u.declared {
			c.add(u, graph.Binding{Name: name, To: end.to, Since: end.at})
			isMoved = isMoved || viewed.Name.IsZero()
		}
	}
	return isMoved
}

// replacements returns the times at which the name, or that of a column, has stopped meaning what snapshots have read.
func (t *timeline) replacements() (times []int64) {
	filled := t.filled()
	if t.present > t.lastFilled {
		filled = append(filled, t.present)
	}
	for i := 1; i < len(filled); i++ {
		before, next := filled[i-1], filled[i]
		if t.versions.find(before) != t.versions.find(next) && t.versionAt(t.ends[before].at-1) != nil {
			end := t.ends[next-1]
			times = append(times, max(end.at, end.finished))
		}
	}
	for _, c := range t.retaken {
		if !t.bindsViews() {
			times = append(times, c.at+1)
		}
	}
	for _, e := range t.elsewhere.Earlier {
		if !t.bindsViews() {
			times = append(times, e.Until)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(times)))
}

// markReplacements tells a view over the name about the replacements since it was first defined.
func (c *Conclusion) markReplacements(u *user, times []int64) {
	if !u.view || u.declared || len(u.reads) == 0 {
		return
	}
	for _, at := range times {
		if at > u.reads[0].readAt {
			c.add(u, graph.Binding{Name: u.names[0], Since: at})
		}
	}
}

// splitViews treats each replacement behind the view that has the name as if the view had been defined again. It
// reports whether a view has had one after it was renamed.
func (t *timeline) splitViews() (isRenamed bool) {
	var splits []end
	for _, u := range t.users {
		if !u.view || len(u.writes) == 0 {
			continue
		}
		var marks []int64
		for _, b := range u.record().Bindings {
			if b.MarksReplacement() {
				marks = append(marks, b.Since)
			}
		}
		marks = slices.Compact(slices.Sorted(slices.Values(marks)))

		var writes []use
		for i, w := range u.writes {
			w.replacements, _ = slices.BinarySearch(marks, w.end)
			writes = append(writes, w)
			own := t.endOf(t.at(w.end))
			for _, at := range marks[w.replacements:] {
				if i+1 < len(u.writes) && at >= u.writes[i+1].start || t.isTakenBetween(w.end, at, u) {
					break
				}
				if own.renamed() && own.at <= at {
					isRenamed = true
					break
				}
				w.start, w.end, w.replacements = at, at, w.replacements+1
				writes, splits = append(writes, w), append(splits, end{at: at, by: u})
				if own.dropped && own.at <= at { // it stays dropped
					splits = append(splits, end{at: at + 1, dropped: true, by: u})
				}
			}
		}
		u.writes = writes
	}
	t.ends = append(t.ends, splits...)
	t.sortEnds()
	return isRenamed
}

// isTakenBetween reports whether anybody but a user has given the name to another table in a period.
func (t *timeline) isTakenBetween(from, to int64, u *user) bool {
	isIn := func(at int64) bool { return t.at(at) > t.at(from) && at <= to }
	return slices.ContainsFunc(t.created, isIn) || slices.ContainsFunc(t.users, func(o *user) bool {
		return o != u && slices.ContainsFunc(o.writes, func(w use) bool { return isIn(w.end) })
	})
}
