package lifetime

// A snapshot holds the values that a table had when it ran, so it needs a finer distinction than a job that will run
// again. A version is a set of lifetimes that the same statements have filled. A snapshot of any version but the
// present one is moved to a node that has the lineage of that version.

import (
	"maps"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/identity/earlier"
)

// A fill is a run that has given the table rows or columns.
type fill struct {
	use
	by *user
}

// indexFills sorts the fills by their lifetimes. Of the runs of a statement in one lifetime, the last counts.
func (t *timeline) indexFills() {
	t.fills = make([][]fill, len(t.ends)+1)
	for _, u := range slices.Concat(t.users, t.retired) {
		for _, x := range slices.Concat(u.declarations, u.writes) {
			lifetime := t.at(x.end)

			// Another statement may have taken its place. The rows of one that has run only once remain all the same.
			wasReplaced := u.retiredAt != 0 && u.retiredAt < t.endOf(lifetime).at-1
			if wasReplaced && !(x.once && u.isLogged()) {
				continue
			}
			fills := t.fills[lifetime]
			if n := len(fills) - 1; n >= 0 && fills[n].by == u && fills[n].statement == x.statement {
				fills = fills[:n]
			}
			t.fills[lifetime] = append(fills, fill{x, u})
		}
	}
}

// fillsOf returns the fills whose values a table has in a lifetime.
func (t *timeline) fillsOf(lifetime int) []fill {
	fills := t.fills[lifetime]
	for before, ok := t.continues[lifetime]; ok; before, ok = t.continues[before] {
		fills = slices.Concat(t.fills[before], fills)
	}
	return fills
}

// predecessorOf returns the lifetime of an earlier table with the name from which a fill has taken values, or false.
func (t *timeline) predecessorOf(f fill) (lifetime int, ok bool) {
	lifetime = t.at(f.readAt)
	if !f.copiesItself || lifetime == t.at(f.end) {
		return 0, false
	}
	if !f.by.isCarried() {
		return lifetime, true
	}

	// A carried write also names its own table if it has taken one column from another. Otherwise, the original has
	// read this name while it wrote another.
	return lifetime, slices.ContainsFunc(slices.Concat(t.users, t.retired), func(o *user) bool {
		isOriginal := func(r use) bool { return r.readAt == f.readAt }
		return o.record().Subject == f.by.record().Subject && slices.ContainsFunc(o.reads, isOriginal)
	})
}

// readsPredecessor reports whether the name, as a source of a fill, means another version of the table.
func (t *timeline) readsPredecessor(f fill) bool {
	before, ok := t.predecessorOf(f)
	return ok && t.versions.find(before) != t.versions.find(t.at(f.end))
}

// joinRebuilt makes a table that is rebuilt from the last one with its name the same table. It is the same version
// too, unless that would mix up the lineage of their columns.
func (t *timeline) joinRebuilt() {
	for lifetime, fills := range t.fills {
		for _, f := range fills {
			before, ok := t.predecessorOf(f)
			if !ok || slices.ContainsFunc(t.fills[before], func(old fill) bool { return old.by.view }) {
				continue
			}
			t.tables.unite(before, lifetime)
			if !f.once || t.keepsColumnsInPlace(f, before) {
				t.versions.unite(before, lifetime)
				t.continues[lifetime] = before
			}
			isOldest := len(f.by.writes) > 0 && f.end == f.by.writes[0].end
			if isOldest && (!f.once || f.by.hasLostRuns) {
				t.joinForgotten(before, f.by)
			}
		}
	}
}

// joinForgotten goes back from the oldest rebuild that is known to the table that the first one has read. A job keeps
// only some of its runs, so the lifetimes in between seem to have no source.
func (t *timeline) joinForgotten(lifetime int, by *user) {
	hasSource := func(f fill) bool { return len(f.inputs) > 0 }
	for ; lifetime > 0; lifetime-- {
		isInGap := by.sparseFrom != 0 && t.at(by.sparseFrom) <= lifetime
		if !isInGap && slices.ContainsFunc(t.fills[lifetime], hasSource) {
			return
		}
		t.tables.unite(lifetime-1, lifetime)
		t.versions.unite(lifetime-1, lifetime)
		t.continues[lifetime] = lifetime - 1
	}
}

// keepsColumnsInPlace reports whether a fill moves no column of a lifetime, and keeps all that were filled.
func (t *timeline) keepsColumnsInPlace(f fill, before int) bool {
	inPlace := map[string]bool{}
	hasOtherSource := slices.ContainsFunc(t.fills[t.at(f.end)], func(o fill) bool {
		return o.by != f.by && o.once && len(o.inputs) > 0
	})
	for _, d := range f.datasets {
		if slices.ContainsFunc(d.Lineage.Inputs, func(s graph.Source) bool { return s.KeepsFields && t.is(s.Name) }) {
			return true
		}
		for _, c := range d.Lineage.Columns {
			for _, s := range c.Inputs {
				if t.is(s.Name) && !strings.EqualFold(s.Name.Column, c.Column) {
					return false
				}
				inPlace[strings.ToLower(c.Column)] = inPlace[strings.ToLower(c.Column)] || t.is(s.Name)
			}
		}
	}
	for _, old := range t.fillsOf(before) {
		if old.statement != old.by.last.statement { // its job shows another table now
			return false
		}
		for _, d := range old.datasets {
			isMoved := func(c graph.ColumnLineage) bool { return !inPlace[strings.ToLower(c.Column)] }
			if slices.ContainsFunc(d.Lineage.Columns, isMoved) {
				return false
			}
		}
	}
	return !hasOtherSource && !slices.ContainsFunc(t.freed, func(c freedColumn) bool { return t.at(c.at) == before })
}

// onlyAddsColumns reports whether a logged job has defined a table again with the same sources for all its columns.
func (t *timeline) onlyAddsColumns(u *user, before, next use) bool {
	lifetime := t.at(before.end)
	isRedefinition := before.defines && next.defines && before.statement != next.statement
	if !isRedefinition || t.at(next.end) != lifetime+1 || before.replacements != next.replacements {
		return false
	}
	if slices.ContainsFunc(t.fills[lifetime], func(f fill) bool { return f.by != u && f.once }) {
		return false
	}
	old, present := sourcesOf(before), sourcesOf(next)
	for column, sources := range old {
		if !maps.Equal(sources, present[column]) {
			return false
		}
	}
	return true
}

// sourcesOf returns the sources of each column that a run has written, and under "" the tables that it has read.
func sourcesOf(x use) map[string]map[graph.ID]bool {
	sources := map[string]map[graph.ID]bool{"": {}}
	for _, id := range x.inputs {
		sources[""][id] = true
	}
	for _, d := range x.datasets {
		for _, c := range d.Lineage.Columns {
			column := strings.ToLower(c.Column)
			sources[column] = map[graph.ID]bool{}
			for _, s := range c.Inputs {
				sources[column][s.Name.ID()] = true
			}
		}
	}
	return sources
}

// A version has what is known about one that is not the present one.
type version struct {
	// first is its first lifetime, and until the end of its last.
	first int
	until int64
	fills []fill
	// node is where its snapshots are moved. isRepeated is set if reports give that node its lineage.
	node       graph.Name
	since      int64
	isRepeated bool
	// isRead is set once a snapshot has been moved there that has read it.
	isRead bool
}

// versionAt returns the version at a time, or nil if the name still shows it or nothing is known about it.
func (t *timeline) versionAt(at int64) *version {
	first := t.versions.find(t.at(at))
	v, ok := t.former[first]
	if !ok {
		v = t.readVersion(first)
		t.former[first] = v
	}
	return v
}

func (t *timeline) readVersion(first int) *version {
	v := &version{first: first}
	wasCreated := slices.ContainsFunc(t.declaredAt, func(at int64) bool { return t.versions.find(t.at(at)) == first })
	for lifetime, fills := range t.fills {
		if t.versions.find(lifetime) == first {
			v.fills, v.until = append(v.fills, fills...), t.endOf(lifetime).at
		}
	}
	isDeclared := slices.ContainsFunc(v.fills, func(f fill) bool { return f.by.declared && len(f.by.writes) > 0 })
	hasRetired := slices.ContainsFunc(v.fills, func(f fill) bool { return f.by.retiredAt != 0 })
	isShown := first == t.versions.find(t.present) && !hasRetired
	isKnown := !isDeclared && (len(v.fills) > 0 || wasCreated)
	if isShown || !isKnown || v.until == plan.Forever {
		return nil
	}

	// The earlier table will do if its writers are exactly those of the version.
	if table := t.tables.find(first); t.isWrittenOnlyBy(table, v) {
		v.node, v.since = t.nameOf(table)
		return v
	}
	writer := t.name
	if len(v.fills) > 0 {
		writer = v.fills[0].by.record().Subject
	}
	v.node, v.since, v.isRepeated = t.name, v.until, true
	v.node.Name = earlier.Definition(t.name.Name, writer, time.Unix(0, v.until))
	return v
}

// isWrittenOnlyBy reports whether the writers that are moved to an earlier table show the lineage of a version.
func (t *timeline) isWrittenOnlyBy(table int, v *version) bool {
	hasWriter := false
	for _, u := range t.users {
		if moved, ok := t.earlierTable(u); !ok || moved != table || len(u.writes) == 0 {
			continue
		}
		if t.versions.find(t.at(u.lastWrite().end)) != v.first {
			return false
		}
		hasWriter = true
	}
	return hasWriter && !slices.ContainsFunc(v.fills, func(f fill) bool {
		return len(f.by.writes) > 0 && !t.isShownBy(f)
	})
}

// isShownBy reports whether a fill is still what its job reports. A view would show the present tables behind it.
func (t *timeline) isShownBy(f fill) bool {
	u := f.by
	isLast := u.current && u.last.statement == f.statement && len(u.writes) > 0
	if !isLast || u.retiredAt != 0 || u.view {
		return false
	}
	return t.versions.find(t.at(u.lastWrite().end)) == t.versions.find(t.at(f.end))
}

// bindPredecessor moves the sources of a snapshot that has replaced a table with a query on it.
func (c *Conclusion) bindPredecessor(t *timeline, u *user) {
	if len(u.writes) == 0 || !u.isSnapshot() || !u.current {
		return
	}
	f := fill{u.lastWrite(), u}
	if !t.readsPredecessor(f) {
		return
	}
	seen := map[graph.Name]bool{}
	for _, d := range f.datasets {
		d.Lineage.EachSource(func(s *graph.Source) {
			column := s.Name.Of(graph.OutermostColumn(s.Name.Column))
			if !t.is(column) || column.Column == "" || seen[column] {
				return
			}
			seen[column] = true
			if to := t.sourceAt(column, f.readAt); to != column {
				c.add(u, graph.Binding{Name: column, To: to, Since: t.endOf(t.at(f.readAt)).at})
			}
		})
	}
}

// sourceAt returns the table or column that a snapshot has read under the name at a time.
func (t *timeline) sourceAt(n graph.Name, at int64) graph.Name {
	v := t.versionAt(at)
	if v == nil {
		return n
	}
	v.isRead = true
	return v.node.Of(boundPath(t.columnBindings(n.DataStore(), at, t.retaken), n.Column))
}
