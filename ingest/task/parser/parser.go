// Package parser finds out what the text of a task does, without running it. Each type of task is a file that registers a
// taskType. Parsers do no I/O but through their [Env].
package parser

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"headwater/ingest"
	"headwater/ingest/internal/address"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
	"headwater/ingest/task"
	"headwater/ingest/task/shell"
	"headwater/internal/budget"
	"headwater/internal/problem"
)

// A taskType is an entry in the table of parsers.
type taskType struct {
	// name is the value of task.Task.Type, in lower case. aliases are other values.
	name    string
	aliases []string
	// recognize, unless nil, reports whether a file is of this type, even if it is broken. It sees every text file of a folder.
	recognize func(path, text string) bool
	// parse reads a text. Its variables have not been expanded. It is nil if there are only commands.
	parse func(r *reader, text string)
	// commands read the arguments of programs that shell scripts call, by the name of the program's file.
	commands map[string]func(r *reader, c command)
}

// types is the table of parsers, in the order of their files' names.
var types []taskType

func register(t taskType) { types = append(types, t) }

func lookUp(name string) *taskType {
	name = strings.ReplaceAll(strings.ToLower(name), "_", "-")
	for i := range types {
		if types[i].name == name || slices.Contains(types[i].aliases, name) {
			return &types[i]
		}
	}
	return nil
}

// Recognize returns the type of the task in a file, or an empty string.
func Recognize(path, text string) string {
	for _, t := range types {
		if t.recognize != nil && t.recognize(path, text) {
			return t.name
		}
	}
	return ""
}

// An Env is what is known around a task.
type Env interface {
	// Open returns the path and the text of the file that another one means by a name.
	Open(from, name string) (path, text string, ok bool)
	// Glob returns the paths of the files that another one means by a pattern.
	Glob(from, pattern string) []string
	Catalog
}

// A Catalog has the data stores that are known.
type Catalog interface {
	task.Schemas
	// Tables returns the names of the known data stores of a namespace, sorted.
	Tables(namespace string) []string
}

// A loneEnv is the Env of a task that comes on its own.
type loneEnv struct{ Catalog }

func (loneEnv) Open(_, _ string) (path, text string, ok bool) { return "", "", false }
func (loneEnv) Glob(_, _ string) []string                     { return nil }

// NoCatalog is a Catalog that knows nothing.
type NoCatalog struct{}

// Columns implements Catalog.
func (NoCatalog) Columns(task.Ref) []string { return nil }

// Tables implements Catalog.
func (NoCatalog) Tables(string) []string { return nil }

// Parse reads a task that comes on its own.
func Parse(t *task.Task) task.Parsed { return ParseWith(NoCatalog{}, t) }

// ParseWith is Parse with a catalog.
func ParseWith(known Catalog, t *task.Task) task.Parsed {
	parsed, r := ParseIn(loneEnv{known}, t), reader{task: t}
	parsed.Schemas = known
	for i := range parsed.Steps {
		if s := &parsed.Steps[i]; naming.PlatformOf(s.Database.Namespace).Scheme == "hive" {
			s.SQL = QualifyPaths(s.SQL, func(string) string { return r.server("hdfs") })
		}
	}
	return parsed
}

// ParseIn reads a task, and the files that it runs.
func ParseIn(env Env, t *task.Task) task.Parsed {
	r := reader{Env: env, task: t, file: t.File, kind: cmp.Or(t.Type, sqlType), variables: map[string]string{}}
	r.result = &result{seen: map[any]bool{}, budget: budget.Budget{Limits: &budget.Task}}
	for name, value := range t.Variables {
		r.variables[name] = string(value)
	}
	if err := r.parseTask(); err != nil {
		r.unread(0, problem.TaskCutAtLimit.New(err))
	}
	return r.result.Parsed
}

// parseTask reads the texts of the task. It returns an error if that exceeds a limit.
func (r *reader) parseTask() (err error) {
	defer budget.Catch(&err)
	t := r.task
	budget.TaskText.Enforce(max(len(t.SQL), len(t.Config)))
	if t.SQL != "" {
		parseSQL(r, t.SQL)
	}
	if t.Config != "" {
		r.parse(t.Type, string(t.Config))
	}
	return nil
}

// A reader is the state of parsing one text.
type reader struct {
	Env
	task   *task.Task
	result *result
	// file and kind are the path and the type of the text. callers are the files that run it, the outermost first.
	file, kind string
	callers    []string
	variables  map[string]string
	// lines has the line of the file for each line of a text that a script has built. It is nil for the text of a file.
	lines []int
	// shell is the command of a script that the text is read for, or nil. line is the line of the file to which problems
	// without one belong, or 0.
	shell *shell.Command
	line  int
	// missing is a file that the script has sourced before that command, and that was not found, or nil.
	missing *shell.MissingFile
	// defining is the task whose definition is being read, or nil. It gets the problems too.
	defining *task.Task
	// keepsNames is set if a table counts although a part of its name is not known, as in ${catalog}.mart.fees.
	keepsNames bool
	// omitted has the tables of the statement whose problems are being reported, if there is one.
	omitted task.Omission
	// unset are the variables of a program's templates that the settings could give a value.
	unset []string
}

// A result is what the readers of one task have found.
type result struct {
	task.Parsed
	// seen has the calls and the problems, and the steps as strings. Branches and loops of scripts repeat them.
	seen map[any]bool
	// opened counts files, scripts the steps with SQL, and ranged the tables in ranges.
	opened, scripts, ranged int
	budget                  budget.Budget
}

// isNew reports whether a key is seen for the first time.
func (r *result) isNew(key any) bool {
	seen := r.seen[key]
	r.seen[key] = true
	return !seen
}

// parse reads a text with the parser of a type.
func (r *reader) parse(kind, text string) {
	t := lookUp(kind)
	if t == nil || t.parse == nil {
		r.unread(0, problem.TaskTypeUnknown.New(kind))
		return
	}
	defer func() {
		switch fault := recover().(type) {
		case nil:
		case *budget.Error: // the budget is that of the whole task
			panic(fault)
		default: // one odd file must not end a scan, or a server that pulls it
			r.unread(0, problem.TaskParserFailed.New(t.name, fault))
		}
	}()
	t.parse(r, text)
}

// open returns a reader and the text of another file that r's text runs, or nil after it has reported why not.
func (r *reader) open(kind, name string, variables map[string]string) (inner *reader, text string) {
	r.result.opened++
	if err := budget.TaskFiles.Check(r.result.opened); err != nil { // a few scripts that call each other twice would take forever
		r.unread(0, problem.Of(err))
		return nil, ""
	}
	if r.shell != nil {
		if t, ok := r.shell.Open(name); ok {
			if inner, text = r.readerOf(kind, t); inner == nil {
				return nil, ""
			}
		}
	}
	if inner == nil {
		path, content, ok := r.Open(r.file, name)
		if base := name[strings.LastIndexByte(name, '/')+1:]; !ok && isUnknown(base) {
			r.unknownValue(0, base, problem.DynamicScriptName.New(address.WithoutCredentials(name)))
			return nil, ""
		} else if !ok {
			r.problem(0, problem.ScriptMissing.New(address.WithoutCredentials(name)))
			return nil, ""
		}
		if inner, text = r.enter(kind, path), content; inner == nil {
			return nil, ""
		}
	}
	r.result.budget.Retain(len(text))
	inner.variables = overlay(r.variables, variables)
	return inner, text
}

// maxNesting limits the texts that include each other.
const maxNesting = 30

// enter returns a reader for another file, or nil if that is being read already.
func (r *reader) enter(kind, path string) *reader {
	if path == r.file || slices.Contains(r.callers, path) || len(r.callers) > maxNesting {
		return nil
	}
	r.called(r.file, path)
	inner := *r
	inner.file, inner.kind, inner.callers, inner.line, inner.lines = path, kind, append(slices.Clip(r.callers), r.file), 0, nil
	return &inner
}

func (r *reader) called(caller, file string) {
	if call := (task.Call{Caller: caller, File: file}); r.result.isNew(call) {
		r.result.Calls = append(r.result.Calls, call)
	}
}

// fileLine returns the line of the file for a line of the text.
func (r *reader) fileLine(line int) int {
	if line == 0 || len(r.lines) == 0 {
		return line
	}
	return r.lines[min(line, len(r.lines))-1]
}

// run reads another file that r's text runs with some more variables.
func (r *reader) run(kind, name string, variables map[string]string) {
	if inner, text := r.open(kind, name, variables); inner != nil {
		inner.parse(kind, text)
	}
}

// add adds a step of r's text.
func (r *reader) add(s task.Step) {
	s.File, s.Type = r.file, r.kind
	key := fmt.Sprint(s.File, s.SQL, s.Database, s.Inputs, s.Outputs)
	if !r.result.isNew(key) {
		return
	}
	r.result.budget.Retain(len(key))
	if s.SQL != "" {
		r.result.scripts++
		budget.TaskScripts.Enforce(r.result.scripts)
	}
	r.result.Steps = append(r.result.Steps, s)
}

// define adds a task that r's text defines. Its ID must be unique in a repository.
func (r *reader) define(t task.Task) {
	t.Namespace, t.File = r.task.Namespace, r.file
	const perVariable = 64 // bytes in a map
	r.result.budget.Retain(len(t.ID) + len(t.SQL) + len(t.Config) + perVariable*len(t.Variables))
	r.result.Tasks = append(r.result.Tasks, t)
}

// problem reports a part of r's text that was not understood. A line of 0 is that of the current command, if any.
func (r *reader) problem(line int, why problem.Value) {
	r.report(ingest.Problem{Line: line}.Because(why))
}

// unread reports that r's text is broken, so that what it had before has not vanished.
func (r *reader) unread(line int, why problem.Value) {
	r.report(ingest.Problem{Line: line, Unread: true}.Because(why))
}

// maxReason limits the length of a problem, which may quote a name or a value.
const maxReason = 1000

func (r *reader) report(p ingest.Problem) {
	p.Where, p.Line = r.file, cmp.Or(r.fileLine(p.Line), r.line)
	p = p.Because(p.Why().Edit(redact.Text).Shortened(maxReason))
	if t := r.defining; t != nil && !slices.Contains(t.Problems, p.Reason) {
		t.Report(p.Why())
	}
	if r.result.isNew(p) {
		r.result.Problems = append(r.result.Problems, p)
	}
	if p.Detail.HasCode(problem.DynamicName, problem.VariableInName) {
		o := task.Omission{Problem: p, Reads: r.omitted.Reads, Writes: r.omitted.Writes}
		if r.result.isNew([...]any{p, strings.Join(o.Reads, " "), strings.Join(o.Writes, " ")}) {
			r.result.Omissions = append(r.result.Omissions, o)
		}
	}
}
