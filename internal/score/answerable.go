package score

import (
	"slices"
	"strings"

	"headwater/ingest/sql"
)

// isAnswerable reports whether a case contains enough information: every table and column that it
// expects as a source must occur in its script, views or schema. Some tools know views, stars or
// nested types that the case does not include. If tablesOnly is set, only the tables must occur.
func isAnswerable(c *Case, tablesOnly bool) bool {
	var b strings.Builder
	b.WriteString(c.SQL)
	for n, v := range c.Views {
		b.WriteString(" " + n + " " + v)
	}
	text := fold(b.String())
	for _, t := range c.ExpectedTables.In {
		t = fold(t)
		if !containsWord(text, t[strings.LastIndexByte(t, '.')+1:]) {
			return false
		}
	}
	if tablesOnly {
		return true
	}
	for t, columns := range c.Schema {
		b.WriteString(" " + t + " " + strings.Join(columns, " "))
	}
	for k, v := range c.Defaults {
		b.WriteString(" " + k + " " + v)
	}
	text = fold(b.String())
	for _, p := range c.ExpectedColumns {
		for _, part := range strings.Split(fold(p[0]), ".") {
			if part != "*" && part != "?" && part != "__count__" && !containsWord(text, part) {
				return false
			}
		}
	}
	return true
}

// readsMissingView reports whether a script reads a table that is neither in the schema of the case nor among the expected
// ones. It is a view, whose query is not known.
func readsMissingView(c *Case, a *sql.Analysis) bool {
	for _, t := range a.Inputs {
		name := fold(t.String())
		known := slices.Contains(foldAll(c.ExpectedTables.In), name)
		for s := range c.Schema {
			known = known || fold(s) == name
		}
		if !known && !t.Temporary {
			return true
		}
	}
	return false
}

// containsWord reports whether a text contains a word that is not part of a longer one.
func containsWord(text, word string) bool {
	part := func(c byte) bool {
		return c == '_' || '0' <= c && c <= '9' || 'a' <= c && c <= 'z' || c >= 0x80
	}
	for at := 0; ; {
		i := strings.Index(text[at:], word)
		if i < 0 {
			return false
		}
		i += at
		end := i + len(word)
		if (i == 0 || !part(text[i-1])) && (end == len(text) || !part(text[end])) {
			return true
		}
		at = i + 1
	}
}
