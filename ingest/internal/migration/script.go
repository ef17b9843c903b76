package migration

import (
	"fmt"
	"slices"
	"strings"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/sql/syntax"
)

// A script collects the SQL of one step.
type script struct {
	dialect    *syntax.Dialect
	statements []statement
	// line is that of the operation which is being translated.
	line        int
	problem     string
	problemLine int
}

type statement struct {
	text string
	line int
	// isVerbatim is set if the file has the text with the same line breaks.
	isVerbatim bool
}

// A tableName has the parts of a name. Those that are empty are left out.
type tableName []string

// A column is the definition of one.
type column struct {
	name, typ           string
	notNull, hasDefault bool
}

// unknownType represents a type that a migration does not state.
const unknownType = "unknown"

// doubt records that something was not understood, unless there is a problem already.
func (s *script) doubt(format string, args ...any) {
	if s.problem == "" {
		s.problem, s.problemLine = eval.Spell(fmt.Sprintf(format, args...)), s.line
	}
}

// emit adds a statement, unless one of its names is missing or only known when the migration runs.
func (s *script) emit(format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	if eval.IsVague(text) || strings.Contains(text, " "+s.quote("")+" ") || strings.HasSuffix(text, " "+s.quote("")) {
		s.doubt("the name of a table or column is missing, or is only known when the migration runs")
		return
	}
	s.statements = append(s.statements, statement{text: text, line: s.line})
}

func (s *script) quote(name string) string {
	mark := `"`
	if s.dialect.DoubleQuotedStrings {
		mark = "`"
	}
	return mark + strings.ReplaceAll(name, mark, mark+mark) + mark
}

func (s *script) table(name tableName) string {
	var parts []string
	for i, part := range name {
		if part != "" || i == len(name)-1 {
			parts = append(parts, s.quote(part))
		}
	}
	if name[len(name)-1] == "" {
		return s.quote("")
	}
	return strings.Join(parts, ".")
}

// definition returns that of a column. The value of a default does not matter, only that there is one.
func (s *script) definition(c column) string {
	text := s.quote(c.name) + " " + c.typ
	if c.hasDefault {
		text += " DEFAULT 0"
	}
	if c.notNull {
		text += " NOT NULL"
	}
	return text
}

func (s *script) createTable(t tableName, columns []column, ifNotExists bool) {
	var definitions []string
	for _, c := range columns {
		definitions = append(definitions, s.definition(c))
	}
	guard := ""
	if ifNotExists {
		guard = "IF NOT EXISTS "
	}
	s.emit("CREATE TABLE %s%s ( %s )", guard, s.table(t), strings.Join(definitions, ", "))
}

func (s *script) dropTable(t tableName) { s.emit("DROP TABLE %s", s.table(t)) }

func (s *script) renameTable(t tableName, to string) {
	s.emit("ALTER TABLE %s RENAME TO %s", s.table(t), s.quote(to))
}

func (s *script) addColumn(t tableName, c column) {
	s.emit("ALTER TABLE %s ADD COLUMN %s", s.table(t), s.definition(c))
}

func (s *script) dropColumn(t tableName, name string) {
	s.emit("ALTER TABLE %s DROP COLUMN %s", s.table(t), s.quote(name))
}

func (s *script) renameColumn(t tableName, name, to string) {
	s.emit("ALTER TABLE %s RENAME COLUMN %s TO %s", s.table(t), s.quote(name), s.quote(to))
}

func (s *script) setType(t tableName, name, typ string) {
	s.emit("ALTER TABLE %s ALTER COLUMN %s TYPE %s", s.table(t), s.quote(name), typ)
}

func (s *script) setNotNull(t tableName, name string, notNull bool) {
	action := map[bool]string{true: "SET NOT NULL", false: "DROP NOT NULL"}[notNull]
	s.emit("ALTER TABLE %s ALTER COLUMN %s %s", s.table(t), s.quote(name), action)
}

func (s *script) setDefault(t tableName, name string, hasDefault bool) {
	action := map[bool]string{true: "SET DEFAULT 0", false: "DROP DEFAULT"}[hasDefault]
	s.emit("ALTER TABLE %s ALTER COLUMN %s %s", s.table(t), s.quote(name), action)
}

// addSQL adds the statements in a text of the migration. firstLine is the line of the file at which the text begins, or
// 0 if it is from elsewhere. The text may have placeholders of package eval.
func (s *script) addSQL(text string, firstLine int) {
	isVague := eval.IsVague(text)
	text = eval.Spell(text)
	line, counted := firstLine, int32(0)
	for _, one := range syntax.Parse(text, s.dialect).Statements {
		line, counted = line+strings.Count(text[counted:max(counted, one.Start)], "\n"), max(counted, one.Start)
		next := statement{text: strings.TrimSuffix(one.In(text), ";"), line: s.line}
		if firstLine > 0 {
			next.line, next.isVerbatim = line, true
		}
		normal := syntax.Normal(text, s.dialect, one.Span, func(int32) (string, int32) { return "", 0 })
		words := strings.Fields(normal)
		_, isQuery := one.Body.(*syntax.QueryStatement)
		switch {
		case len(words) == 0:
		case isQuery && slices.Contains(words, "from") && !slices.Contains(words, "into"): // others may call a routine
		case isAmong(words[0], "commit pragma show"):
		case !isVague || !strings.Contains(next.text, "${"):
			s.statements = append(s.statements, next)
		case !keepsColumns(words):
			s.doubt("a part of the SQL is only known when the migration runs: %s", shorten(next.text))
		}
	}
}

// keepsColumns reports whether a statement leaves all tables and columns as they are, whatever its unknown parts are.
func keepsColumns(words []string) bool {
	const objects = "constraint index key foreign unique check trigger function procedure sequence type extension"
	isObject := func(i int) bool { return i < len(words) && isAmong(words[i], objects) }
	const verbs = "select insert update delete with merge set lock analyze vacuum reindex comment grant revoke"
	if isAmong(words[0], verbs) {
		return true
	}
	if isAmong(words[0], "create drop alter") && isObject(1) {
		return !slices.Contains(words, "cascade")
	}
	if words[0] != "alter" {
		return false
	}

	// Each action of ALTER TABLE must be about another kind of object.
	actions := 0
	for i, word := range words[1:] {
		if isAmong(word, "add drop rename alter modify change validate enable disable") {
			if !isObject(i + 2) {
				return false
			}
			actions++
		}
	}
	return actions > 0
}

func shorten(text string) string {
	const longest = 80
	text = strings.Join(strings.Fields(text), " ")
	if len(text) > longest {
		return strings.ToValidUTF8(text[:longest], "") + " …"
	}
	return text
}

// merge adds what another path through the same code has found. Each new statement follows the one that preceded it
// there, so that the result has all that may happen.
func (s *script) merge(other *script) {
	if s.problem == "" {
		s.problem, s.problemLine = other.problem, other.problemLine
	}
	left := map[statement]int{}
	for _, one := range s.statements {
		left[one]++
	}
	var merged []statement
	rest := s.statements
	for _, one := range other.statements {
		if left[one] == 0 {
			merged = append(merged, one)
			continue
		}
		through := slices.Index(rest, one) + 1
		for _, passed := range rest[:through] {
			left[passed]--
		}
		merged, rest = append(merged, rest[:through]...), rest[through:]
	}
	s.statements = append(merged, rest...)
}
