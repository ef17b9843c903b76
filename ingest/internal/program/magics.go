package program

import (
	"path"
	"regexp"
	"strings"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/rules"
	"headwater/ingest/internal/sqlsearch"
	"headwater/internal/problem"
)

// magicFunction is what a notebook calls for a cell or a line that is not in its language.
const magicFunction = "__magic__"

func init() {
	register(library{
		calls: map[string]func(*reader, eval.Args) eval.Value{
			magicFunction: runMagic,
			"getArgument": func(r *reader, a eval.Args) eval.Value { return r.m.Setting(r.text(a.Get(0)), a.Get(1)) },
			"display": func(r *reader, a eval.Args) eval.Value {
				if df, ok := a.Get(0).(dataFrame); ok {
					r.observe(df.Frame)
				}
				return nil
			},
			"dbutils.widgets.text dbutils.widgets.dropdown dbutils.widgets.combobox": func(r *reader, a eval.Args) eval.Value {
				r.m.Setting(r.text(a.Get(0, "name")), a.Get(1, "defaultValue"))
				return nil
			},
			"dbutils.secrets.get":   func(r *reader, a eval.Args) eval.Value { return &eval.Unknown{} },
			"dbutils.notebook.exit": func(r *reader, _ eval.Args) eval.Value { return r.m.Raise() },
			"dbutils.notebook.run": func(r *reader, a eval.Args) eval.Value {
				r.start(r.text(a.Get(0, "path")), nil, a.Get(2, "arguments"))
				return r.m.Derived()
			},
		},
	})
}

var (
	widgetStatement = sqlsearch.MustCompile("create", `create\s+widget\s+\w+\s+(\w+)\s+default\s+["']([^"']*)["']`)
	// widgetUse matches a widget or a variable in SQL. A dollar without braces is one only at the start of a name.
	widgetUse = regexp.MustCompile(`\$\{([\w.]+)\}|\B\$([A-Za-z_]\w*)|\{\{\s*(\w+)\s*\}\}`)
	// shellUse matches a variable of Python in a command, and runArgument a widget that %run sets.
	shellUse    = regexp.MustCompile(`\$?\{(\w+)\}|\$(\w+)`)
	runArgument = regexp.MustCompile(`\$(\w+)\s*=\s*"([^"]*)"`)
)

// Widgets returns the default values of the widgets that some SQL of Databricks creates, by name.
func Widgets(sql string) map[string]string {
	defaults := map[string]string{}
	for widget := range widgetStatement.All(sql) {
		defaults[widget[1]] = widget[2]
	}
	return defaults
}

// runMagic evaluates one with its text, and the rest of its line if it is one for a cell.
func runMagic(r *reader, a eval.Args) eval.Value {
	m := r.m
	magic, text, arguments := r.text(a.Get(0)), m.Text(a.Get(1)), r.text(a.Get(2))
	switch magic {
	case "sql", "sparksql", "bigquery":
		for name, value := range Widgets(text) {
			m.Setting(name, value)
		}
		return r.magicSQL(magic, arguments, m.Substitute(text, widgetUse, func(groups []string) string {
			name := groups[1] + groups[2] + groups[3]
			if v := m.Variable(name); v != nil && !r.settings().isDatabricks {
				return m.Text(v)
			}
			return m.Text(m.Setting(name, nil))
		}))
	case "run":
		for _, widget := range runArgument.FindAllStringSubmatch(text, -1) {
			m.Setting(widget[1], widget[2])
		}
		name := strings.Trim(strings.TrimSpace(runArgument.ReplaceAllString(strings.TrimPrefix(strings.TrimSpace(text), "-i "), "")), `"'`)
		if file := r.findProgram(name); file != "" && r.Source(file) != nil {
			m.Include(r.Source(file))
		} else {
			r.problem(problem.ScriptMissing.New(name))
		}
	case "sh", "bash":
		r.shell(m.Substitute(text, shellUse, func(groups []string) string {
			return m.Text(either(m.Variable(groups[1]+groups[2]), groups[0]))
		}), nil)
	case "scala", "r", "python", "py":
		if usesLibrary(text) {
			r.problem(problem.CellLanguage.New())
		}
	}
	return m.Derived()
}

// magicSQL runs a cell of SQL: in BigQuery, in the database of ipython-sql if that has been connected, and else in Spark.
func (r *reader) magicSQL(magic, arguments, text string) eval.Value {
	first, rest, _ := strings.Cut(strings.TrimSpace(text), " ")
	switch {
	case magic == "bigquery":
		rows := r.bigQuery(nil).execute(text, nil)
		if name, _, _ := strings.Cut(arguments, " "); name != "" && name[0] != '-' {
			r.m.Define(name, rows)
		}
		return rows
	case strings.Contains(arguments, "://"):
		r.notebookDatabase = r.connect("", eval.Positional(arguments))
	case strings.Contains(first, "://") || rest == "" && eval.IsVague(first):
		r.notebookDatabase, text = r.connect("", eval.Positional(first)), rest
	}
	if strings.TrimSpace(text) == "" {
		return nil
	}
	if r.notebookDatabase != nil {
		return r.notebookDatabase.execute(text, nil)
	}
	if magic == "sql" && r.mentions("load_ext sql") {
		return r.connectionAmong(nil).execute(text, nil)
	}
	rows := r.sparkSQL(eval.Positional(text))
	r.m.Define("_sqldf", rows)
	return rows
}

// findProgram returns the path of the program or the notebook that is meant by a name, which may lack its extension.
func (r *reader) findProgram(name string) string {
	for _, extension := range []string{"", ".py", ".ipynb", ".scala", ".sql"} {
		if file, text, ok := r.Env.Open(r.m.File(), name+extension); ok && (Kind(file, text) != "" || isSQLFile(file)) {
			return file
		}
	}
	return ""
}

// start adds the command that runs a program of the repository, with a list of arguments and a dictionary of settings. Both may be nil.
func (r *reader) start(name string, arguments, settings eval.Value) {
	if r.program.Rules.MayMatch(rules.Command, path.Base(name)) {
		r.shell(eval.ListOf(r.flat(path.Base(name), arguments)...), r.variablesIn(settings))
		return
	}
	c := Command{File: r.findProgram(name), Variables: r.variablesIn(settings)}
	if arguments != nil {
		c.Arguments = r.texts(arguments)
	}
	if c.File == "" {
		r.problem(problem.ScriptMissing.New(name))
		return
	}
	r.command(c)
}

// variablesIn returns the entries of a dictionary whose values are known.
func (r *reader) variablesIn(v eval.Value) map[string]string {
	variables := map[string]string{}
	d, _ := v.(*eval.Dict)
	for key, value := range d.All() {
		if text := r.text(value); !isUnknown(text) {
			variables[r.text(key)] = text
		}
	}
	return variables
}
