package derive

import (
	"regexp"
	"slices"

	"headwater/graph"
	"headwater/ingest/sql"
)

var ifNotExists = regexp.MustCompile(`(?i)\bIF\s+NOT\s+EXISTS\b`)

// Replaces returns the data stores that the SQL of a content certainly creates: nothing that had their name before is left.
func (d *Deriver) Replaces(subject graph.Name, c *graph.Content) (replaced []graph.Name) {
	a, names := d.Analyze(subject, c, nil)
	for i := range a.Changes {
		x := &a.Changes[i]
		if x.Verb == "DROP" && writtenAfter(a, x) || x.Verb == "CREATE" && !ifNotExists.MatchString(x.Statement.In(a.Text)) {
			if n, ok := names.dataStore(x.Table); ok {
				replaced = append(replaced, n)
			}
		}
	}
	return replaced
}

// isRename reports whether a change gives a table another name.
func isRename(c *sql.Change) bool { return c.Verb == "RENAME" || c.Verb == "SWAP" }

// nameAtEnd returns the name that the script leaves to the table which has the name t at an offset of its text. taken
// reports whether another table has got the name t since.
func nameAtEnd(a *sql.Analysis, t *sql.Table, offset int) (last *sql.Table, taken bool) {
	last = t
	for i := range a.Changes {
		c := &a.Changes[i]
		if int(c.Statement.Start) < offset {
			continue
		}
		switch moves := isRename(c); {
		case moves && c.Table == last:
			last, taken = c.To, taken || c.Verb == "SWAP" && last == t
		case c.Verb == "SWAP" && c.To == last:
			last, taken = c.Table, taken || last == t
		case last != t && (moves && c.To == t || c.Verb == "CREATE" && c.Table == t):
			taken = true
		}
	}
	return last, taken && last != t
}

// renamedTarget returns the data store in which the rows of a flow are when the script ends. That is n, which becomes an
// alias if the table is renamed, unless the script gives the name to another table.
func (m *contentBuilder) renamedTarget(f *sql.Target, n graph.Name) graph.Name {
	if last, taken := nameAtEnd(m.analysis, f.Table, int(f.Statement.Start)); taken {
		if to, ok := m.names.dataStore(last); ok {
			return to
		}
	}
	return n
}

// applyRenames adds what the renames and swaps of a script amount to: a table that passes through a spare name is renamed once.
func (m *contentBuilder) applyRenames() {
	var seen []*sql.Table
	for _, c := range m.analysis.Changes {
		if !isRename(&c) {
			continue
		}
		for i, t := range []*sql.Table{c.Table, c.To} {
			if slices.Contains(seen, t) {
				continue
			}
			if seen = append(seen, t); i == 0 || c.Verb == "SWAP" {
				m.rename(t, int(c.Statement.Start))
			}
		}
	}
}

func (m *contentBuilder) rename(t *sql.Table, offset int) {
	last, taken := nameAtEnd(m.analysis, t, offset)
	from, known := m.names.dataStore(t)
	to, ok := m.names.dataStore(last)
	if !known || !ok || last == t {
		return
	}
	from.Namespace = to.Namespace // a table of the same name on another server is not the one
	w := m.write(to)
	w.Lifecycle, w.RenamedFrom = graph.LifecycleRename, from
	for _, c := range m.analysis.Changes { // whichever comes last counts
		if c.Verb == "DROP" && c.Table == last {
			w.Lifecycle = graph.LifecycleDrop
		} else if c.To == last {
			w.Lifecycle = graph.LifecycleRename
		}
	}
	if taken {
		if w := m.write(from); w.RenamedFrom.IsZero() && w.Lifecycle != graph.LifecycleDrop {
			w.Lifecycle = graph.LifecycleRecreate
		}
	}
}
