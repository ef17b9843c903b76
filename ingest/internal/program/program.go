// Package program finds what a program in Python, Java or Scala, or a notebook, does with data, without running it.
//
// Package eval computes its constants. A [library] gives meaning to some of its calls, and each is a file here. What they find is
// SQL wherever that can say it (scripts.go), and otherwise rows that go from some data stores to another (rows.go). What can't be
// followed is a problem with its line.
package program

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"headwater/ingest"
	"headwater/ingest/internal/address"
	"headwater/ingest/internal/jinja"
	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/rules"
	"headwater/ingest/internal/vars"
	"headwater/ingest/task"
	"headwater/ingest/task/shell"
	"headwater/internal/problem"
)

// An Env is what is known around a program.
type Env interface {
	// Open returns the path and the text of the file that another one means by a name.
	Open(from, name string) (path, text string, ok bool)
	// Glob returns the paths of the files that another one means by a pattern.
	Glob(from, pattern string) []string
	// Addresses completes the addresses of databases. Its own one is where SQL runs whose connection is not known.
	Addresses() address.Book
	// Analyze returns what some SQL reads and writes. The columns of its last query are found only with schemas.
	Analyze(sql task.Step, schemas bool) Analysis
}

// An Analysis is what some SQL does. Columns are nil unless all are known.
type Analysis struct {
	Reads, Writes []task.Ref
	Columns       []string
}

// A Program is a file with what it is started with.
type Program struct {
	Path, Text string
	// Variables are the values of settings. Arguments are those of the command line, or nil if they are not known.
	Variables map[string]string
	Arguments []string
	// IsCalled is set if another file starts it.
	IsCalled bool
	// Rules are those of the user, or nil.
	Rules *rules.Set

	// apply, unless nil, is what happens in place of the text: a rule is applied to something that is no program.
	apply func(r *reader)
}

// A Result is what a program does, and the tasks that it defines.
type Result struct {
	Work
	Tasks []*Task
}

// A Task is one that a program defines for a scheduler.
type Task struct {
	task.Task
	Work
	Line int
}

// A Work is what a program or a task does.
type Work struct {
	// Scripts have SQL. Their File is that of the program, or a file of SQL that it runs.
	Scripts   []task.Step
	Transfers []Transfer
	Commands  []Command
	// Files are those of SQL that it has read and run.
	Files    []string
	Problems []ingest.Problem
	// Unexplained are the calls that may do more than is known.
	Unexplained []rules.Call
	// Unset are the variables of templates that have no value, as they are spelled in SQL.
	Unset []string

	// statements are those of the current path, and seen has all that the work has had.
	statements []statement
	seen       map[string]bool
	// hasUnnamedStore is set if a problem says that the name of a data store is unknown. That concerns all its tables.
	hasUnnamedStore bool
}

// A Command is a line for a shell, or another program that is started.
type Command struct {
	Line int
	// Text is that of the shell. If it is empty, File is the name of a program.
	Text, File string
	Arguments  []string
	Variables  map[string]string
}

// isNew reports whether the work has something for the first time.
func (w *Work) isNew(key ...any) bool {
	text := fmt.Sprint(key...)
	if w.seen == nil {
		w.seen = map[string]bool{}
	}
	defer func() { w.seen[text] = true }()
	return !w.seen[text]
}

// Read evaluates a program. It is safe for concurrent use.
func (repo *Repository) Read(env Env, p Program) *Result {
	if repo.IsCancelled != nil && repo.IsCancelled() {
		return &Result{}
	}
	r := &reader{Repository: repo, Env: env, program: p, result: &Result{}, tasks: map[string]*Task{}}
	r.work, r.analyses, r.mentioned = &r.result.Work, map[analysisKey]Analysis{}, map[string]bool{}
	r.documents, r.templates = map[string]jinja.Value{}, map[string]*jinja.Template{}
	r.lookedUp = map[string]eval.Value{}
	r.platforms = sync.OnceValue(func() []string { return Platforms(p.Text) })
	source, err := p.parse()
	line := 0
	if err == nil {
		r.secrets = map[string]bool{}
		var reached []eval.Position
		var whole bool
		reached, whole, err = r.runAll(source)
		line = r.m.Line()
		if err != nil {
			r.Unfinished = slices.AppendSeq(slices.Clone(r.Files), maps.Keys(r.m.Listed))
		}
		r.finishTasks()
		r.reportUnknownOrigins(&r.result.Work)
		r.noteCopies(&r.result.Work)
		for _, t := range r.result.Tasks {
			r.reportUnknownOrigins(&t.Work)
			r.noteCopies(&t.Work)
		}
		r.reportMistakes(source)
		repo.record(p.Path, reached, r.Traces)
		if !whole && len(r.result.Scripts)+len(r.result.Transfers)+len(r.result.Tasks) > 0 {
			r.result.Problems = append(r.result.Problems,
				ingest.Problem{Where: p.Path}.Because(problem.TooManyBranches.New()))
		}
	}
	if err != nil {
		r.result.Problems = append(r.result.Problems,
			ingest.Problem{Where: p.Path, Line: line, Unread: true}.Because(problem.ProgramOverLimit.New(err)))
	}
	return r.result
}

// reportMistakes reports the first statement of a file that was not understood. What a broken file had before has not vanished.
func (r *reader) reportMistakes(s *eval.Source) {
	if len(s.Bad) > 0 {
		p := ingest.Problem{Where: s.Path, Line: s.Bad[0].Line(), Unread: true}.
			Because(problem.ProgramSyntax.New(s.Bad[0].Reason))
		r.result.Problems = append(r.result.Problems, p)
	}
}

// A reader is the eval.Host of one program.
type reader struct {
	*Repository
	Env
	m       *eval.Machine
	program Program
	result  *Result
	// roles caches the results of roleOf.
	roles map[string]nameRole
	// secrets are the values of the variables that are named like one.
	secrets map[string]bool
	// work receives what the program does: it is that of the result, or of the task that is being followed.
	work  *Work
	tasks map[string]*Task
	Traces
	// documents caches the files that rules look up, and lookedUp the entries in them.
	documents map[string]jinja.Value
	lookedUp  map[string]eval.Value
	// templates caches the parsed ones by their texts.
	templates map[string]*jinja.Template
	// analyses caches those of SQL, and mentioned whether the program or a module that it has loaded has a word.
	analyses  map[analysisKey]Analysis
	mentioned map[string]bool
	// platforms are those of the drivers that the program's own file imports.
	platforms func() []string
	// item is the scope of the item of a rule that is being applied, or nil.
	item *itemScope
	// troubles counts the problems and the frames of unknown origin, including repeated ones.
	troubles int
	*pathState
}

// A pathState is what one path through the program has set up.
type pathState struct {
	// later are the functions to call once the top level has ended.
	later []func()
	// lastConnection is the newest one, and notebookDatabase that of %sql in Jupyter. Both may be nil.
	lastConnection, notebookDatabase *connection
	sessions                         map[target]*session
	spark                            sparkState
	airflow                          airflowState
	// flinkTables counts those that have been given a name.
	flinkTables int
	// copies counts the transfers from one data store to another, including repeated ones.
	copies int
}

// Begin implements eval.Host.
func (r *reader) Begin() {
	r.pathState = &pathState{sessions: map[target]*session{}}
	if apply := r.program.apply; apply != nil {
		r.later = append(r.later, func() { apply(r) })
	}
}

// Settle implements eval.Host.
func (r *reader) Settle() {
	for len(r.later) > 0 {
		next := r.later[0]
		r.later = r.later[1:]
		r.m.Try(next)
	}
	r.runTasks()
	r.readObserved()
}

// End implements eval.Host.
func (r *reader) End() {
	r.result.endPath(r.program.Path)
	for _, t := range r.result.Tasks {
		t.endPath(r.program.Path)
	}
}

// Source implements eval.Files.
func (r *reader) Source(path string) *eval.Source {
	s := r.source(path)
	if s != nil && !slices.Contains(r.Files, path) {
		r.Files = append(r.Files, path)
		for word, found := range r.mentioned {
			r.mentioned[word] = found || strings.Contains(s.Text, word)
		}
	}
	return s
}

// mentions reports whether the program has a word, or a module that it has loaded since this was first asked.
func (r *reader) mentions(word string) bool {
	found, ok := r.mentioned[word]
	if !ok {
		found = strings.Contains(r.program.Text, word)
		r.mentioned[word] = found
	}
	return found
}

// Mark implements eval.Host. A task keeps all that it does, and so does a program whose tables of Flink the call declares.
func (r *reader) Mark() (undo func() bool) {
	w, before, observed := r.work, *r.work, len(r.spark.observed)
	handoffs := r.spark.handoffs
	return func() bool {
		isIdle := len(w.statements)+len(w.Transfers)+len(w.Commands) == len(before.statements)+len(before.Transfers)+len(before.Commands)
		if isIdle || w != &r.result.Work || slices.ContainsFunc(w.statements[len(before.statements):], statement.declaresTable) {
			return false
		}
		before.seen, r.spark.handoffs = w.seen, handoffs
		*w, r.spark.observed = before, r.spark.observed[:min(observed, len(r.spark.observed))]
		return true
	}
}

// Open implements eval.Files.
func (r *reader) Open(from, name string) (path, text string, ok bool) {
	path, text, ok = r.Env.Open(from, name)
	if ok {
		note(&r.Files, path)
	}
	return path, text, ok
}

// note adds a text to a list that does not have it.
func note(list *[]string, text string) {
	if !slices.Contains(*list, text) {
		*list = append(*list, text)
	}
}

// Variable implements eval.Host. Secrets have no value, so that they can't get into SQL.
func (r *reader) Variable(name string) (string, bool) {
	if value, ok := vars.Find(r.program.Variables, name); ok && !shell.IsSecret(name) {
		return r.m.Placeholders(value), true
	}
	return "", false
}

// problem reports what was not followed at the current line.
func (r *reader) problem(why problem.Value) {
	r.problemAt(r.m.Line(), why)
}

func (r *reader) problemAt(line int, reason problem.Value) {
	if p := r.addProblem(line, reason); r.item != nil {
		r.item.problems = append(r.item.problems, p)
	}
}

// addProblem adds one to the current work, unless that has it, and returns it.
func (r *reader) addProblem(line int, reason problem.Value) ingest.Problem {
	r.noteTrouble()
	p := ingest.Problem{Where: r.program.Path, Line: line}.Because(reason.Edit(eval.Spell))
	if !r.m.Importing() && r.work.isNew(p) {
		r.work.Problems = append(r.work.Problems, p)
	}
	return p
}

// text returns a value as a string with ${name} for what is not known. It is empty for nil.
func (r *reader) text(v eval.Value) string {
	if v == nil {
		return ""
	}
	return r.spelled(r.m.WithoutEmptyAffixes(r.m.Text(v)))
}

// spelled returns a text with ${name} for what is not known, and records the settings that it lacks.
func (r *reader) spelled(text string) string {
	text = r.m.WithVariables(text)
	for _, name := range eval.SettingsIn(text) {
		note(&r.Lacking, name)
	}
	return eval.Spell(text)
}

// texts returns the items of a list, or one value, as text does.
func (r *reader) texts(v eval.Value) (list []string) {
	for _, item := range r.flat(v) {
		list = append(list, r.text(item))
	}
	return list
}

// flat returns values with the items of lists in place of these, and without nil.
func (r *reader) flat(values ...eval.Value) (all []eval.Value) {
	for _, v := range values {
		if list, ok := v.(*eval.List); ok {
			items, _ := r.m.Items(list)
			all = append(all, items...)
		} else if v != nil {
			all = append(all, v)
		}
	}
	return all
}

// command adds one that the program starts.
func (r *reader) command(c Command) {
	c.Line = cmp.Or(c.Line, r.m.Line())
	r.m.Effect()
	if !r.m.Importing() && r.work.isNew(c) {
		r.work.Commands = append(r.work.Commands, c)
	}
}

func isUnknown(text string) bool { return strings.Contains(text, "${") }
