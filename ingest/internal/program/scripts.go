package program

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/program/frame"
	"headwater/ingest/internal/sqlsearch"
	"headwater/ingest/task"
	"headwater/internal/problem"
	"headwater/internal/sqlshape"
)

// A target is where SQL runs.
type target struct {
	db      task.Database
	dialect string
}

func (t target) step(sql string) task.Step {
	return task.Step{SQL: sql, Dialect: t.dialect, Database: t.db}
}

// A session is what a program has set up in a database.
type session struct {
	// settings are the statements that choose a schema. definitions are those that make what ends with the session.
	settings, definitions []string
	// These are set if the current transaction has set the search path, with and without LOCAL.
	hasLocalPath, hasUncommittedPath bool
	// local has the rows of the program that SQL knows by a name, in lower case.
	local map[string][]eval.Rows
}

func (r *reader) session(t target) *session {
	if r.sessions[t] == nil {
		r.sessions[t] = &session{local: map[string][]eval.Rows{}}
	}
	return r.sessions[t]
}

// A statement is some SQL that a program runs, with the marks of [frame.Mark].
type statement struct {
	target
	// file has the lines in the marks. line is the one of the program that runs it.
	file string
	line int
	// before are the statements that it needs, unless they have just run.
	before []string
	text   string
}

// declaresTable reports whether the statement is one of Flink that later ones may need.
func (s statement) declaresTable() bool {
	return s.dialect == "flink" && definitionStart.MatchString(s.text)
}

const sqlLead = `(?is)^(?:\s|--[^\n]*\n|#[^\n]*\n|/\*.*?\*/|\(|\x04\d+\x05)*`

var (
	// statementStart matches a text that is SQL for sure.
	statementStart = regexp.MustCompile(sqlLead + `(select\s.*\bfrom\s|with\s+(recursive\s+)?\S+\s+as\s*\(|` +
		`insert\s+(ignore\s+|or\s+\w+\s+)?(into|overwrite)\s.*([($]|\b(select|values|set|format|from)\b)|` +
		`(merge|replace)\s+into\s|update\s+\S+(\s+\w+){0,2}\s+set\s|delete\s+from\s|truncate\s+(table\s+)?\S+\s*;?\s*$|load\s+data\s|` +
		`copy\s+(into\s|\S+\s*(\(|from\s|to\s)|\()|call\s+[\w.]+\s*\(|(create|drop|alter|refresh)\s+((or\s+replace|temp\w*|external|materialized|` +
		`transient|unlogged|global)\s+)*(table|view)\s+(if\s|\S+\s*(\(|;|$|` +
		`(as|like|using|add|rename|partition(ed)?|cluster|with|options|comment|stored|location|engine|to|on|cascade)\b))|(begin|use\s+\S+)\s*;)`)
	// writingQuery matches a statement that begins like a query.
	writingQuery = sqlsearch.MustCompile("insert merge", `insert\s+(into|overwrite)\b|merge\s+into\b`)
	// definitionStart matches one that defines something, with its name. temporary matches one of these that ends with the session.
	definitionStart = regexp.MustCompile(sqlLead + "(?:create|drop|alter)\\s+(?:\\w+\\s+){0,4}?(?:table|view|catalog)\\s+(?:if\\s+(?:not\\s+)?exists\\s+)?([\\w.`\"$#{}]+)")
	temporary       = sqlsearch.MustCompile("create into", `create\s+(\w+\s+){0,3}temp(orary)?\s|into\s+(#|temp)`)
	// idleStart matches one that does nothing with tables.
	idleStart = regexp.MustCompile(sqlLead + `((show|describe|desc|explain|pragma|vacuum|optimize|analyze|msck|refresh\s+table|grant|revoke|uncache|commit|` +
		`rollback|install|add\s+jar|(create|drop)\s+(database|schema|volume|widget))\b[^;]*|load\s+\w+|set\s[^;]*|begin|select\s+(1|version\(\)))?\s*;?\s*$`)
	// tableOfUnknownColumns matches a single statement that creates a table, in which a variable is in the place of a column.
	tableOfUnknownColumns = regexp.MustCompile(sqlLead + "create\\s+table\\s+(?:if\\s+not\\s+exists\\s+)?([^\\s(]+)\\s*\\((?:[^;]*,)?\\s*[\"`]?\\$\\{[^;]*;?\\s*$")
	sqlWord               = regexp.MustCompile(`[\pL_][\pL\w]*`)
)

// isStatement reports whether a value is a string that begins as SQL does.
func isStatement(v eval.Value) bool {
	const head = 4096
	text, ok := v.(string)
	if !ok || !strings.ContainsAny(text, " \n") {
		return false
	}
	text = strings.TrimLeft(text[:min(len(text), head)], " \t\r\n(")
	verb := strings.ToLower(text[:min(len(text), 2)])
	return strings.Contains(" -- /* se wi in me re up de tr lo co ca cr dr al be us ", " "+verb+" ") && statementStart.MatchString(eval.Spell(text))
}

// beginsAsQuery reports whether a statement does, also in the short forms of Spark and DuckDB.
func beginsAsQuery(sql string) bool {
	return sqlshape.IsQuery(eval.Spell(sql), "FROM", "TABLE", "VALUES")
}

func isSQLFile(name string) bool {
	name = strings.TrimSuffix(strings.TrimSuffix(strings.TrimSuffix(name, ".j2"), ".jinja2"), ".jinja")
	return slices.Contains([]string{".sql", ".hql", ".ddl", ".bql"}, strings.ToLower(path.Ext(name)))
}

// sqlOf returns the SQL in a value, or false after it has reported why there is none. If the SQL is a query whose
// rows go to some tables and nowhere else, that problem concerns only these.
func (r *reader) sqlOf(v eval.Value, targets ...task.Ref) (string, bool) {
	text, ok := eval.Known(v).(string)
	if !ok && v != nil {
		text = r.m.Text(v)
	}
	if spelled := r.text(text); beginsUnknown(spelled) {
		why := problem.DynamicSQL.New(variable.FindString(spelled))
		if slices.Contains(targets, task.Ref{}) {
			targets = nil
		}
		r.problemWithin(r.m.Line(), why, Reach{Confined: Confined{Writes: targets}})
		return "", false
	}
	return text, strings.TrimSpace(text) != ""
}

// beginsUnknown reports whether SQL begins with a variable, so that it may be any statement.
func beginsUnknown(sql string) bool { return strings.HasPrefix(strings.TrimSpace(sql), "${") }

var variable = regexp.MustCompile(`\$\{[^}]*\}`)

var (
	// loneVariable matches one that is a word of its own, and the word or the parenthesis before it.
	loneVariable = regexp.MustCompile(`(\w+\s|\))\s*(\$\{\w*\})(?:[\s;)]|$)`)
	// beforeValues are the words that a name or a value follows. Names that are missing are reported with their statements.
	beforeValues = strings.Fields("from join into table view update exists using select distinct limit offset top interval in between like " +
		"is as then else when values schema database catalog use to copy truncate overwrite iam_role credentials region location")
)

// unknownFragment returns a variable in SQL that may stand for a clause or a condition, or an empty string.
func unknownFragment(sql string) string {
	if !isUnknown(sql) {
		return ""
	}
	code := quotedOrEnd.ReplaceAllLiteralString(sql, ";")
	if !isUnknown(code) { // the variables are mostly in strings
		return ""
	}
	for _, m := range loneVariable.FindAllStringSubmatch(code, -1) {
		if !slices.Contains(beforeValues, strings.ToLower(strings.TrimSpace(m[1]))) && !strings.Contains(m[2], "date") {
			return m[2]
		}
	}
	return ""
}

// inFile returns " in" and the file that a text has been read from, or an empty string.
func (r *reader) inFile(text string) string {
	if origin := r.m.Origin(text); origin.IsRead {
		return " in " + origin.File
	}
	return ""
}

// marked returns SQL with its lines in a file, or with the current line if it is from another.
func (r *reader) marked(text, file string) string {
	origin := r.m.Origin(text)
	if origin.IsRead && isSQLFile(origin.File) && !r.m.Importing() {
		note(&r.work.Files, origin.File)
	}
	for _, lines := range []Lines{{origin.File, origin.Line, origin.Last}, {r.program.Path, r.m.Line(), r.m.Line()}} {
		if !slices.Contains(r.Followed, lines) {
			r.Followed = append(r.Followed, lines)
		}
	}
	if name := unknownFragment(r.text(text)); name != "" {
		r.problemInSQL(text, problem.DynamicSQLPart.New(r.inFile(text), name))
	}
	if origin.File != file {
		return frame.Mark(r.m.Line(), r.text(text))
	}
	lines := strings.Split(strings.TrimSpace(r.text(text)), "\n")
	for i := range lines {
		lines[i] = frame.Mark(min(origin.Line+i, origin.Last), lines[i])
	}
	return strings.Join(lines, "\n")
}

// runText adds SQL that the program has. If it has read that from a file of SQL, it belongs to this.
func (r *reader) runText(t target, text string, before ...string) {
	if m := tableOfUnknownColumns.FindStringSubmatch(r.text(text)); m != nil && t.dialect != "flink" {
		r.problem(problem.DynamicTableColumns.New(m[1], r.inFile(text))) // as a schema, the known ones would refuse the others
		return
	}
	s := statement{target: t, file: r.program.Path}
	if origin := r.m.Origin(text); origin.IsRead && isSQLFile(origin.File) {
		s.file = origin.File
		for i := range before {
			plain, _ := frame.Unmark(before[i])
			before[i] = frame.Mark(origin.Line, plain)
		}
	}
	s.text, s.before = r.marked(text, s.file), before
	if t.dialect != "flink" { // its options name data stores, and a password may be the name of one
		s.text = r.withoutSecrets(s.text)
	}
	r.add(s)
}

// add adds a statement to the current work. What sets up the session counts even if an imported module does it.
func (r *reader) add(s statement) {
	r.m.Effect()
	r.m.Budget.Write(len(s.text))
	session := r.session(s.target)
	switch {
	case session.noteSetting(s.dialect, s.text):
		r.m.ChangeSetting()
		return
	case idleStart.MatchString(s.text):
		return
	case definitionStart.MatchString(s.text) && (s.dialect == "flink" || temporary.MatchString(s.text)):
		session.definitions = append(session.definitions, s.text)
		note(&r.Views, strings.Trim(definitionStart.FindStringSubmatch(s.text)[1], "`\""))
	}
	if s.line = r.m.Line(); !r.m.Importing() {
		s.before = slices.Concat(session.settings, s.before)
		r.work.statements = append(r.work.statements, s)
	}
}

// standalone returns a query with all that it needs from its session.
func (r *reader) standalone(t target, query string) string {
	session := r.session(t)
	parts, words := []string{query}, wordsOf(query)
	for _, d := range slices.Backward(session.definitions) {
		name := strings.ToLower(strings.Trim(lastPart(definitionStart.FindStringSubmatch(d)[1]), "`\"#"))
		if words[name] {
			parts = append(parts, d)
			for word := range wordsOf(d) {
				words[word] = true
			}
		}
	}
	slices.Reverse(parts)
	text, _ := frame.Unmark(joinStatements(slices.Concat(session.settings, parts)))
	r.m.Budget.Write(len(text))
	return text
}

// wordsOf returns those in SQL, in lower case.
func wordsOf(sql string) map[string]bool {
	words := map[string]bool{}
	for _, word := range sqlWord.FindAllString(strings.ToLower(sql), -1) {
		words[word] = true
	}
	return words
}

func joinStatements(list []string) string {
	var b strings.Builder
	for _, text := range list {
		text = strings.TrimRight(text, " \t\r\n")
		b.WriteString(text)
		if strings.Contains(text[strings.LastIndexByte(text, '\n')+1:], "--") {
			b.WriteString("\n;")
		} else if !strings.HasSuffix(text, ";") {
			b.WriteString(";")
		}
		b.WriteString("\n")
	}
	return strings.TrimSuffix(b.String(), "\n")
}

// endPath makes scripts of the statements that a path has run, without those that an earlier path has.
func (w *Work) endPath(program string) {
	w.gatherSessions(program)
	type key struct {
		target
		file string
	}
	var order []key
	scripts := map[key][]statement{}
	for _, s := range w.statements {
		k := key{s.target, s.file}
		if scripts[k] == nil {
			order = append(order, k)
		}
		scripts[k] = append(scripts[k], s)
	}
	w.statements = nil
	earlier := w.Scripts
	for _, k := range order {
		if text := w.script(scripts[k]); text != "" {
			step := k.step("")
			step.File = k.file
			step.SQL, step.Lines = frame.Unmark(text)
			w.Scripts = append(w.Scripts, withOwnPath(step, earlier))
		}
	}
}

// script joins the statements that are new. If one of these makes a temporary table, the others may mean something new, too.
func (w *Work) script(all []statement) string {
	var fresh []statement
	for _, s := range all {
		if plain, _ := frame.Unmark(strings.Join(s.before, ";") + s.text); w.isNew(s.target, s.file, plain) {
			fresh = append(fresh, s)
		}
	}
	if len(fresh) > 0 && slices.ContainsFunc(all, func(s statement) bool { return s.dialect == "flink" || temporary.MatchString(s.text) }) {
		fresh = all
	}
	var parts []string
	current := map[string]string{} // the last definition of each name, and the last setting
	for _, s := range fresh {
		settings := ""
		for _, text := range s.before {
			if m := definitionStart.FindStringSubmatch(text); m == nil {
				settings = cmp.Or(settings, lineMark.FindString(s.text)) + joinStatements([]string{text}) + " "
			} else if plain, _ := frame.Unmark(text); current[m[1]] != plain {
				parts, current[m[1]] = append(parts, text), plain
			}
		}
		if plain, _ := frame.Unmark(settings); plain != current[""] {
			parts, current[""] = append(parts, settings), plain
		}
		parts = append(parts, s.text)
	}
	return joinStatements(parts)
}

var lineMark = regexp.MustCompile(`\x04\d+\x05`)

// splitStatements returns the parts of SQL between its semicolons, each with its origin.
func (r *reader) splitStatements(text string) (parts []string) {
	if !strings.Contains(strings.TrimRight(text, "; \t\r\n"), ";") {
		return []string{text}
	}
	start := 0
	for _, at := range quotedOrEnd.FindAllStringIndex(text+";", -1) {
		if at[1]-at[0] == 1 {
			parts, start = append(parts, text[start:at[0]]), at[1]
		}
	}
	if start < len(text) {
		parts = append(parts, text[start:])
	}
	r.m.Pieces(text, parts)
	return parts
}

var quotedOrEnd = regexp.MustCompile("'(?:[^'\\\\]|\\\\.)*'|\"[^\"]*\"|`[^`]*`|--.*|/\\*(?s:.*?)\\*/|;")
