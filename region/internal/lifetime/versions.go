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

// sourceAt returns the table or column that a snapshot has read under the name at a time.
func (t *timeline) sourceAt(n graph.Name, at int64) graph.Name {
	v := t.versionAt(at)
	if v == nil {
		return n
	}
	v.isRead = true
	return v.node.Of(boundPath(t.columnBindings(n.DataStore(), at, t.retaken), n.Column))
}
