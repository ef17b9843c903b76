package jobs

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/sql/syntax"
)

// A script is SQL as a list of statements, without what differs between a file, a run and a log: comments, values, variables, case,
// quotes, brackets, and the schemas and aliases in front of names. Each word has a space before it, and the last one after it.
type script []string

var variable = regexp.MustCompile(`\{\{.*?\}\}|\$\{[^}]*\}|%\(\w+\)s|\$\d+`)

func newScript(sql, dialect string) (s script) {
	if strings.ContainsAny(sql, "{$%") {
		sql = variable.ReplaceAllString(sql, "0")
	}
	text := strings.ToLower(syntax.FoldLiterals(sql, cmp.Or(syntax.Lookup(dialect), syntax.Lookup("ansi"))))
	var statement []byte
	lastWord := 0 // where it begins in statement
	for i := 0; i <= len(text); i++ {
		switch {
		case i == len(text) || text[i] == ';':
			if len(statement) > 0 {
				s = append(s, string(statement)+" ")
			}
			statement, lastWord = statement[:0], 0
		case text[i] == '.':
			statement = statement[:lastWord]
		case isWordByte(text[i]):
			start := i
			for i+1 < len(text) && isWordByte(text[i+1]) {
				i++
			}
			if lastWord = len(statement); text[start:i+1] != "as" && text[start:i+1] != "0" {
				statement = append(append(statement, ' '), text[start:i+1]...)
			}
		case strings.IndexByte("*/+-<>=|", text[i]) >= 0:
			statement = append(statement, ' ', text[i])
			lastWord = len(statement)
		}
	}
	return s
}

func isWordByte(c byte) bool {
	return c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c == '_' || c >= 0x80
}

// sameStatement reports whether two lists of scripts fill a table in the same way: they share a statement that names the table and
// selects rows, or one is a query with which a statement of the other ends.
func sameStatement(a, b []script, table string) bool {
	matches := func(x, y string) bool {
		isQuery := strings.HasPrefix(x, " select ") || strings.HasPrefix(x, " with ")
		if isQuery && len(x) < len(y) {
			return strings.HasSuffix(y, x)
		}
		return x == y && (isQuery || strings.Contains(x, " "+table+" ") && selectsRows(x))
	}
	for _, x := range slices.Concat(a...) {
		for _, y := range slices.Concat(b...) {
			if matches(x, y) || matches(y, x) {
				return true
			}
		}
	}
	return false
}

// selectsRows is false for statements such as TRUNCATE, which any writer of a table may have.
func selectsRows(statement string) bool {
	return strings.Contains(statement, " select ") || strings.Contains(statement, " using ") || strings.Contains(statement, " set ")
}

// A history says how the text of a report has changed.
type history struct {
	// scripts are the current ones, and earlier those that they have replaced.
	scripts, earlier []script
	// changed is the start of the first run that has done what the last one has, or 0 if that is the first that is known.
	changed int64
}

// readHistory compares versions by their statements, and by the tables that they read.
func readHistory(versions []version) (h history) {
	scripts := map[string]script{}
	var previous []string
	for i, v := range versions {
		var current []script
		var meaning []string
		for _, c := range v.contents {
			if c.SQL != "" {
				if scripts[c.SQL] == nil {
					scripts[c.SQL] = newScript(c.SQL, c.Dialect)
				}
				current, meaning = append(current, scripts[c.SQL]), append(meaning, scripts[c.SQL]...)
				continue
			}
			for _, d := range c.Reads {
				meaning = append(meaning, d.Name.Name)
			}
			for _, w := range c.Writes {
				w.Lineage.EachSource(func(s *graph.Source) { meaning = append(meaning, s.Name.Name+"#"+s.Name.Column) })
			}
		}
		slices.Sort(meaning)
		meaning = slices.Compact(meaning)
		if i > 0 && !slices.Equal(meaning, previous) {
			h.earlier, h.changed = append(h.earlier, h.scripts...), v.start
		}
		h.scripts, previous = current, meaning
	}
	return h
}
