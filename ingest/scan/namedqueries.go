package scan

// Libraries such as Yesql, aiosql and dotsql load queries from a file in which a comment names each. These need no
// semicolons, and a program may join several of them.

import (
	"regexp"
	"strings"

	"headwater/ingest/sql/syntax"
)

// queryName matches the comment before a query. That of sqlc, which needs semicolons, has a command too.
var queryName = regexp.MustCompile(`(?m)^--[ \t]*(name:[ \t]*[^\s:]+[ \t]*\r?$|:name[ \t])`)

// fragmentPlaces have the text before and after each kind of part that is no statement: expressions, clauses and
// further conditions.
var fragmentPlaces = [][2]string{
	{"SELECT ", "\nFROM " + hole},
	{"SELECT 1 FROM " + hole + " t ", ""},
	{"SELECT 1 FROM " + hole + " WHERE 1 = 1 ", ""},
}

// splitNamedQueries makes a file of named queries an ordinary script with the same lines. It takes out the parts that
// are no statements, and returns a check for each.
func (s *Script) splitNamedQueries() (fragments []Script) {
	names := queryName.FindAllStringIndex(s.SQL, -1)
	if len(names) == 0 {
		return nil
	}
	d := syntax.Lookup(s.Dialect)
	var b strings.Builder
	b.WriteString(s.SQL[:names[0][0]])
	line := strings.Count(b.String(), "\n")
	for i, name := range names {
		end := len(s.SQL)
		if i+1 < len(names) {
			end = names[i+1][0]
		}
		text := s.SQL[name[0]:end]
		text = withHoles(text, syntax.OnlyCode(text, d))
		text = strings.ReplaceAll(text, " ?? ", " ? ") // JDBC's way to write the operator
		breaks := strings.Count(text, "\n")
		if whole, ok := filled(text, d); ok {
			text = whole
		} else if query, ok := queryAround(text, d); ok {
			fragments = append(fragments, Script{
				Path: s.Path, SQL: query, Dialect: s.Dialect, Lines: s.linesFrom(line, breaks+2),
				Table: "SQL in " + s.Path, Check: true, IsFragment: true,
			})
			text = strings.Repeat("\n", breaks)
		}
		b.WriteString(";" + text)
		line += breaks
	}
	s.SQL = b.String()
	return fragments
}

// queryAround returns a query that a text is a part of, or false.
func queryAround(text string, d *syntax.Dialect) (string, bool) {
	for _, place := range fragmentPlaces {
		if query, ok := filled(place[0]+text+place[1], d); ok {
			return query, true
		}
	}
	return "", false
}

// linesFrom returns the lines of the file for n lines of the SQL, from an index on.
func (s *Script) linesFrom(first, n int) (lines []int) {
	for i := first; i < first+n; i++ {
		if i < len(s.Lines) {
			lines = append(lines, s.Lines[i])
		} else {
			lines = append(lines, i+1)
		}
	}
	return lines
}
