package derive

import (
	"cmp"
	"slices"

	"headwater/ingest/sql"
)

// A timeline says what a script does to a table after an offset of its text, without reading the whole script for each question.
type timeline struct {
	// lastWrite has where the last statement starts that creates or writes a table, and lastCreate the last that creates it.
	lastWrite, lastCreate map[*sql.Table]int32
	// changes are in the order of the text, and changesOf has the indexes of those that name a table, also as their second one.
	changes   []sql.Change
	changesOf map[*sql.Table][]int
}

func newTimeline(a *sql.Analysis) timeline {
	if len(a.Changes) == 0 {
		return timeline{}
	}
	l := timeline{lastWrite: map[*sql.Table]int32{}, changes: a.Changes, changesOf: map[*sql.Table][]int{}}
	l.lastCreate = map[*sql.Table]int32{}
	write := func(t *sql.Table, at int32) { l.lastWrite[t] = max(l.lastWrite[t], at) }
	for _, t := range a.Targets {
		if t.Mode != "DELETE" {
			write(t.Table, t.Statement.Start)
		}
	}
	for i := range a.Changes {
		c := &a.Changes[i]
		l.changesOf[c.Table] = append(l.changesOf[c.Table], i)
		if c.To != nil && c.To != c.Table {
			l.changesOf[c.To] = append(l.changesOf[c.To], i)
		}
		switch c.Verb {
		case "CREATE":
			write(c.Table, c.Span.Start)
			l.lastCreate[c.Table] = c.Span.Start
		case "RENAME":
			write(c.To, c.Span.Start)
		}
	}
	return l
}

// writtenAfter reports whether a later statement creates or writes the changed table.
func (l timeline) writtenAfter(c *sql.Change) bool { return l.lastWrite[c.Table] > c.Span.Start }

// createdAfter reports whether a later statement creates the changed table.
func (l timeline) createdAfter(c *sql.Change) bool { return l.lastCreate[c.Table] > c.Span.Start }

// next returns the index of the first change of a table from an index on, or the number of changes.
func (l timeline) next(t *sql.Table, from int) int {
	indexes := l.changesOf[t]
	if i, _ := slices.BinarySearch(indexes, from); i < len(indexes) {
		return indexes[i]
	}
	return len(l.changes)
}

// nameAtEnd returns the name that the script leaves to the table which has the name t at an offset of its text. taken
// reports whether another table has got the name t since.
func (l timeline) nameAtEnd(t *sql.Table, offset int32) (last *sql.Table, taken bool) {
	i, _ := slices.BinarySearchFunc(l.changes, offset, func(c sql.Change, offset int32) int { return cmp.Compare(c.Statement.Start, offset) })
	for last = t; ; i++ {
		if i = min(l.next(t, i), l.next(last, i)); i == len(l.changes) {
			return last, taken && last != t
		}
		c := &l.changes[i]
		switch moves := isRename(c); {
		case moves && c.Table == last:
			last, taken = c.To, taken || c.Verb == "SWAP" && last == t
		case c.Verb == "SWAP" && c.To == last:
			last, taken = c.Table, taken || last == t
		case last != t && (moves && c.To == t || c.Verb == "CREATE" && c.Table == t):
			taken = true
		}
	}
}
