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
	timeline := newTimeline(a)
	adopting := map[*sql.Table]bool{} // tables that are declared over files, whose rows stay
	for _, x := range a.Changes {
		if x.Verb == "CREATE" && x.Location != "" && len(x.Columns) > 0 {
			adopting[x.Table] = true
		}
	}
	for i := range a.Changes {
		x := &a.Changes[i]
		if adopting[x.Table] {
			continue
		}
		if x.Verb == "DROP" && !x.Cleanup && timeline.writtenAfter(x) || x.Verb == "CREATE" && !ifNotExists.MatchString(x.Statement.In(a.Text)) {
			if n, ok := names.dataStore(x.Table); ok {
				replaced = append(replaced, n)
			}
		}
	}
	return replaced
}

// isRename reports whether a change gives a table another name.
func isRename(c *sql.Change) bool { return c.Verb == "RENAME" || c.Verb == "SWAP" }

// applyRenames adds what the renames and swaps of a script amount to: a table that passes through a spare name is renamed once.
func (m *contentBuilder) applyRenames() {
	seen := map[*sql.Table]bool{}
	for _, c := range m.analysis.Changes {
		if !isRename(&c) {
			continue
		}
		for i, t := range []*sql.Table{c.Table, c.To} {
			if seen[t] {
				continue
			}
			if seen[t] = true; i == 0 || c.Verb == "SWAP" {
				m.rename(t, c.Statement.Start)
			}
		}
	}
}

func (m *contentBuilder) rename(t *sql.Table, offset int32) {
	last, taken := m.timeline.nameAtEnd(t, offset)
	from, known := m.names.dataStore(t)
	to, ok := m.names.dataStore(last)
	if !known || !ok || last == t {
		return
	}
	from.Namespace = to.Namespace // a table of the same name on another server is not the one
	w := m.write(to)
	w.Lifecycle, w.RenamedFrom = graph.LifecycleRename, from
	for _, i := range m.timeline.changesOf[last] { // whichever comes last counts
		if c := &m.analysis.Changes[i]; c.Verb == "DROP" && c.Table == last {
			w.Lifecycle = graph.LifecycleDrop
		} else if c.To == last {
			w.Lifecycle = graph.LifecycleRename
		}
	}
	if !taken && m.creates(t, offset) && !m.isReported(from) { // it has had its first name only while the script ran
		if first := m.write(from); len(m.write(to).Facts.Columns) == 0 {
			m.write(to).Facts.Columns = first.Facts.Columns
		}
		m.spare = append(m.spare, from)
	}
	if taken {
		if w.Lifecycle == graph.LifecycleDrop { // it has only made room, so nothing needs to find it under its last name
			w.RenamedFrom = graph.Name{}
		}
		if w := m.write(from); w.RenamedFrom.IsZero() && w.Lifecycle != graph.LifecycleDrop {
			w.Lifecycle = graph.LifecycleRecreate
		}
	}
}

// creates reports whether the script creates a table before an offset, and writes none of its name after it.
func (m *contentBuilder) creates(t *sql.Table, offset int32) bool {
	return m.timeline.lastWrite[t] < offset && slices.ContainsFunc(m.timeline.changesOf[t], func(i int) bool {
		c := &m.analysis.Changes[i]
		return c.Table == t && c.Statement.Start < offset && (c.Verb == "CREATE" || c.Verb == "LIKE")
	})
}

// isReported reports whether the producer names a data store as an output.
func (m *contentBuilder) isReported(n graph.Name) bool {
	return m.reported != nil && slices.ContainsFunc(m.reported.Writes, func(w graph.Dataset) bool { return w.Name == n })
}

// removeSpare removes the writes of names that no table has when the script ends.
func (m *contentBuilder) removeSpare() {
	if len(m.spare) == 0 {
		return
	}
	spare := map[graph.Name]bool{}
	for _, n := range m.spare {
		spare[n] = true
	}
	m.result.Writes = slices.DeleteFunc(m.result.Writes, func(w graph.Dataset) bool { return spare[w.Name] })
	clear(m.writeIndex)
	for i := range m.result.Writes {
		m.writeIndex[m.result.Writes[i].Name] = i + 1
	}
}
