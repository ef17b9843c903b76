package parser

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/namescope"
	"headwater/ingest/internal/pgsession"
	"headwater/ingest/internal/program"
	"headwater/ingest/task"
	"headwater/ingest/task/shell"
	"headwater/internal/problem"
	"headwater/internal/sqlshape"
)

// A session is a connection of a client. It turns the texts that the client gets into steps: it carries out the client's own
// commands, and leaves out the statements whose tables are not known.
type session struct {
	result    *result
	dialect   string
	db        task.Database
	variables map[string]string
	// searchPath is the last statement that has set PostgreSQL's, if any.
	searchPath string
	// choices are the statements that have chosen a schema in a way that db does not show, and those after them.
	choices string
	// branches are those of psql's \if that are open. last is the latest statement, and hasQuit is set from \q to the
	// end of its file.
	branches []*conditional
	last     string
	hasQuit  bool
	// lead precedes the next query.
	lead string
	// client is nil unless the client has commands that take a line, other than those of psql.
	client *lineClient
	streams
}

func newSession(r *reader, dialect string, db task.Database) *session {
	return &session{result: r.result, dialect: dialect, db: db, variables: overlay(r.variables, nil)}
}

// include runs a file.
func (s *session) include(r *reader, name string) {
	if inner, text := r.open(sqlType, name, nil); inner != nil {
		s.run(inner, text)
	}
}

var (
	leadingComments = regexp.MustCompile(`^(\s+|--.*|/\*(?s:.*?)\*/)*`)
	lineComment     = regexp.MustCompile(`--.*`)
	sourceCommand   = regexp.MustCompile(`(?i)^(?:source|!run|\\\.)\s+([^\s;]+)[ \t\r]*(;|\n|$)`)
	setCommand      = regexp.MustCompile(`(?is)^set\s+(?:(?:hivevar|hiveconf|var):)?([\w.]+)\s*=(.*?);?$`)
	createWidget    = regexp.MustCompile(`(?i)^create\s+widget\s`)
	unknownCommand  = regexp.MustCompile(`^\$\{[^}]*\}`)
	psqlCommand     = regexp.MustCompile(`(?m)^\s*\\[a-z]|\\g(?:exec|set)\b`)
)

// A stepBuilder collects the statements of a step.
type stepBuilder struct {
	text  strings.Builder
	lines []int
	db    task.Database
	// line is that of the file with the first query, or 0 if there is none.
	line int
}

// run runs the text of a reader.
func (s *session) run(r *reader, text string) {
	psql := s.dialect == "postgres" || s.dialect == "redshift" || s.dialect == "" && psqlCommand.MatchString(text)
	values := reader{variables: s.variables, result: r.result}
	var b stepBuilder
	line := 1
	// keep adds the replacement of a text that begins at the current line.
	keep := func(statement, original string) {
		if b.text.Len() == 0 {
			b.db, b.lines = s.db, []int{r.fileLine(line)}
			b.text.WriteString(s.choices)
			if s.searchPath != "" {
				b.text.WriteString(s.searchPath + " ")
			}
		}
		b.text.WriteString(statement)
		last := line + strings.Count(original, "\n")
		for i := range strings.Count(statement, "\n") {
			b.lines = append(b.lines, r.fileLine(min(line+i+1, last)))
		}
		line = last
	}
	skip := func(original string) { keep(strings.Repeat("\n", strings.Count(original, "\n")), original) }
	flush := func() {
		r.addSQL(task.Step{SQL: b.text.String(), Dialect: s.dialect, Database: b.db, Lines: b.lines})
		s.print(r, &b)
		b = stepBuilder{}
	}
	// A conditional ends with its file.
	depth := len(s.branches)
	for text != "" && !s.hasQuit {
		space := leadingComments.FindString(text)
		keep(space, space)
		text = text[len(space):]
		at := *r
		at.line = r.fileLine(line)
		original := text[:statementEnd(text, s.dialect, psql)]
		if s.skips() {
			if words := psqlWords(s.psqlVariables(values.expand(original))); strings.HasPrefix(text, `\`) {
				s.branch(words[0], strings.Join(words[1:], " "))
			}
			skip(original)
		} else if command := s.client.command(text); command != "" {
			original = command
			s.client.run(s, &at, s.client.expand(s, values.expand(strings.TrimSpace(command))), flush)
			skip(original)
		} else if command := sourceCommand.FindStringSubmatch(text); command != nil {
			original = command[0]
			flush()
			s.include(&at, values.expand(command[1]))
			skip(original)
		} else if command := unknownCommand.FindString(text); command != "" && values.expand(command) == command {
			original = command
			r.unknownValue(line, command, problem.DynamicSQL.New(command))
			skip(original)
		} else if psql && strings.HasPrefix(text, `\`) && !strings.HasPrefix(strings.ToLower(original), `\copy`) {
			if !s.psqlCommand(&at, values.expand(original), flush) {
				keep(";", "")
			}
			skip(original)
		} else if set := setCommand.FindStringSubmatch(original); set != nil && shell.IsSecret(set[1]) {
			skip(original)
		} else {
			statement := s.client.expand(s, values.expand(original))
			if psql {
				statement = s.psqlVariables(statement)
			}
			if data, ok := s.loadInput(&at, statement, text[len(original):]); ok {
				original += data
				skip(original)
				text = text[len(original):]
				continue
			}
			statement = asQuery(statement)
			if s.lead != "" && sqlshape.IsQuery(statement) {
				statement, s.lead = s.lead+statement, ""
			}
			if sqlshape.IsQuery(statement) {
				b.line = cmp.Or(b.line, at.line)
			}
			if s.mayNotRun() && !namescope.EffectOf("postgres", statement).IsHarmless() {
				r.problem(line, problem.ConditionalSetting.New())
			}
			keep(statement, original)
			s.last = statement
			if s.note(statement); s.once {
				flush()
				s.output, s.once = "", false
			}
		}
		text = text[len(original):]
	}
	for s.hasQuit = false; len(s.branches) > depth; {
		s.branch(`\endif`, "")
	}
	flush()
}

// maxValue limits a variable that the SQL sets. A longer one is not known.
const maxValue = 64 << 10

// note records what a statement changes in the session.
func (s *session) note(statement string) {
	if len(statement) > maxValue {
		return
	}
	if match := temporaryTable.FindStringSubmatch(statement); match != nil {
		s.temporary = append(s.temporary, strings.ToLower(match[1]))
	}
	e := namescope.EffectOf(s.dialect, statement)
	isPlainUse := e.Chooses() && e.Use == "" && e.Choice.Object == ""
	if e.Use != "" || s.choices != "" && e.Sets != 0 {
		if e.Doubts != 0 || e.Use == "" {
			e.Use = strings.Join(strings.Fields(lineComment.ReplaceAllString(statement, "")), " ")
		}
		next := strings.TrimSuffix(e.Use, ";") + "; "
		s.choices = strings.Replace(s.choices, next, "", 1) + next
	}
	if c := pgsession.Parse(statement); c.Verb == pgsession.SetPath && !c.Local {
		s.searchPath = strings.TrimSuffix(strings.Join(strings.Fields(pgsession.AsSet(statement)), " "), ";") + ";"
	} else if isPlainUse && e.Doubts == 0 {
		if s.db.Schema = strings.Join(e.Chosen(), "."); s.dialect == "tsql" {
			s.db.Schema += ".dbo"
		}
	} else if s.client != nil || s.dialect == "postgres" || s.dialect == "mysql" {
		return // their SET defines no variable of the client
	} else if match := setCommand.FindStringSubmatch(statement); match != nil {
		s.variables[match[1]] = strings.TrimSpace(match[2])
	} else if createWidget.MatchString(statement) {
		for name, value := range program.Widgets(statement) {
			if _, isSet := s.variables[name]; !isSet && value != "" { // an empty default asks for a value
				s.variables[name] = value
			}
		}
	}
}

// psqlWord matches a command of psql or one of its arguments, which may have spaces within quotes.
var psqlWord = regexp.MustCompile(`(?:'[^']*'|"[^"]*"|\S)+`)

// psqlWords returns a command of psql and its arguments, without single quotes.
func psqlWords(command string) []string {
	words := psqlWord.FindAllString(strings.TrimRight(command, "; \t\r"), -1)
	for i, w := range words {
		words[i] = strings.ReplaceAll(strings.ReplaceAll(strings.ReplaceAll(w, "''", "\x00"), "'", ""), "\x00", "'")
	}
	return words
}

// psqlCommand carries out a command of psql, and returns false if it ends a statement instead. flush ends the current step.
func (s *session) psqlCommand(r *reader, command string, flush func()) bool {
	words := psqlWords(s.psqlVariables(command))
	if s.branch(words[0], strings.Join(words[1:], " ")) {
		return true
	}
	switch argument := element(words, 1); words[0] {
	case `\i`, `\include`:
		flush()
		s.include(r, argument)
	case `\ir`, `\include_relative`:
		flush()
		r.shell = nil
		s.include(r, argument)
	case `\c`, `\connect`:
		flush()
		if s.searchPath = ""; !strings.ContainsAny(argument, "$=:") && argument != "-" && argument != "" {
			s.db.Schema = strings.Trim(argument, `"`) + ".public"
		}
		if host := element(words, 3); strings.ContainsAny(argument, "$=:") || host != "" && host != "-" {
			r.problem(0, problem.ConnectTargetUnknown.New())
		}
	case `\q`, `\quit`:
		s.hasQuit = !s.mayNotRun()
	case `\unset`, `\getenv`:
		delete(s.variables, argument)
	case `\prompt`:
		delete(s.variables, words[len(words)-1])
	case `\set`:
		if value := strings.Join(words[min(2, len(words)):], " "); strings.Contains(value, "`") || len(value) > maxValue {
			delete(s.variables, argument)
		} else {
			s.variables[argument] = value
		}
	case `\o`, `\out`:
		flush()
		s.redirect(argument)
	case `\gexec`:
		r.problem(0, problem.Gexec.New())
		return false
	case `\gset`:
		s.forgetFetched(argument)
		return false
	case `\g`, `\gx`:
		return false
	}
	return true
}

// psqlVariable matches :name, :'name' and :"name", and the quotes, comments, casts, slices and URLs in which a colon is none of these.
var psqlVariable = regexp.MustCompile(`//[^\s/]*@|:'\w+'|:"\w+"|'[^']*'|"[^"]*"|--.*|::+|\[[\w ]*:|:[A-Za-z_]\w*`)

func (s *session) psqlVariables(statement string) string {
	if !strings.Contains(statement, ":") {
		return statement
	}
	return s.result.replace(psqlVariable, statement, func(use string) string {
		if use[0] != ':' || use[1] == ':' {
			return use
		}
		name := strings.Trim(use, `:'"`)
		value, ok := s.variables[name]
		if !ok || shell.IsSecret(name) {
			value = "${" + name + "}"
		}
		if quote := use[1:2]; quote == "'" || quote == `"` {
			return quote + strings.ReplaceAll(value, quote, quote+quote) + quote
		}
		return value
	})
}

var (
	dollarQuote = regexp.MustCompile(`^\$\w*\$`)
	slashLine   = regexp.MustCompile(`^/[ \t\r]*(\n|$)`)
)

// statementEnd returns the length of the first statement of a text, or of the first command of psql.
func statementEnd(text, dialect string, psql bool) int {
	escapes := !psql && !slices.Contains([]string{"trino", "tsql", "oracle", "sqlite", "duckdb"}, dialect)
	// after returns the index of the last byte of a delimiter.
	after := func(from int, delimiter string) int {
		if n := strings.Index(text[from:], delimiter); n >= 0 {
			return from + n + len(delimiter) - 1
		}
		return len(text)
	}
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == ';':
			return i + 1
		case c == '\n' && dialect == "tsql" && strings.HasPrefix(strings.TrimLeft(text[i+1:], " \t"), ":"): // a command of sqlcmd
			return i + 1
		case i == 0 && dialect == "oracle" && slashLine.MatchString(text):
			return 1
		case c == '\n' && dialect == "oracle" && slashLine.MatchString(text[i+1:]):
			return after(i+1, "/") + 1
		case c == '\\' && psql:
			return cmp.Or(i, after(0, "\n"))
		case c == '\'' || c == '"' || c == '`':
			for i++; i < len(text) && text[i] != c; i++ {
				if text[i] == '\\' && escapes {
					i++
				}
			}
		case strings.HasPrefix(text[i:], "--") || c == '#' && dialect == "mysql":
			i = after(i, "\n")
		case strings.HasPrefix(text[i:], "/*"):
			i = after(i+2, "*/")
		case c == '$' && (psql || dialect == "snowflake"):
			if tag := dollarQuote.FindString(text[i:]); tag != "" {
				i = after(i+len(tag), tag)
			}
		}
	}
	return len(text)
}
