// Package sqlshape compares SQL as a file, a run and a log have it. It only looks at words, so it also works for what is not parsed.
package sqlshape

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A Script is SQL as a list of statements, without what differs between sources: comments, values, variables, case, quotes, brackets,
// and the schemas and aliases in front of names. Each word has a space before it, and the last one after it.
type Script []string

var variable = regexp.MustCompile(`\{\{.*?\}\}|\$\{[^}]*\}|%\(\w+\)s|\$\d+`)

// Of returns the shape of SQL.
func Of(sql, dialect string) (s Script) {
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
			lastWord = len(statement)
			if word := text[start : i+1]; word != "as" && word != "0" {
				statement = append(append(statement, ' '), word...)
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

// ShareStatement reports whether two lists of scripts fill a table in the same way: they share a statement that names the table and
// selects rows, or one has a query with which a statement of the other ends. names are the last parts of those under which it is filled, in lower case.
func ShareStatement(a, b []Script, names ...string) bool {
	matches := func(x, y string) bool {
		isQuery := strings.HasPrefix(x, " select ") || strings.HasPrefix(x, " with ")
		if isQuery && len(x) < len(y) {
			return strings.HasSuffix(y, x)
		}
		return x == y && (isQuery || selectsRows(x) && slices.ContainsFunc(names, func(name string) bool { return strings.Contains(x, " "+name+" ") }))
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
	return strings.HasPrefix(statement, " refresh ") || strings.Contains(statement, " select ") || strings.Contains(statement, " using ") || strings.Contains(statement, " set ")
}

var (
	// valueOrComment also matches quoted names, so that what is in them is passed over.
	valueOrComment = regexp.MustCompile(`--.*|(?s:/\*.*?\*/)|"[^"]*"|'(?:[^']|'')*'|\b\d+(?:\.\d+)?\b`)
	day            = regexp.MustCompile(`(?:19|20)\d\d-?[01]\d-?[0-3]\d`)
)

// DifferInValues reports whether two texts of one shape have other numbers or strings. Dates and variables may differ from run to run.
func DifferInValues(a, b string) bool {
	values := func(sql string) (list []string) {
		for _, v := range valueOrComment.FindAllString(sql, -1) {
			if v[0] == '\'' || isWordByte(v[0]) {
				list = append(list, v)
			}
		}
		return list
	}
	if variable.MatchString(a) || variable.MatchString(b) {
		return false
	}
	return !slices.EqualFunc(values(a), values(b), func(x, y string) bool { return x == y || day.MatchString(x) || day.MatchString(y) })
}
