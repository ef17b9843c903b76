package parser

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"headwater/ingest/internal/address"
	"headwater/ingest/internal/program"
	"headwater/ingest/sql"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

func init() {
	for _, kind := range []string{"python", "java", "scala", "notebook"} {
		register(taskType{name: kind, parse: func(r *reader, text string) { r.parseProgram(kind, text, nil) }})
	}
	commands := map[string]func(*reader, command){"java": readJava, "flink": readJava, "papermill": readPapermill}
	for _, name := range []string{"spark-submit", "spark2-submit", "spark3-submit"} {
		commands[name] = readSparkSubmit
	}
	register(taskType{name: "programs", commands: commands})
}

// A programEnv is an Env that has the other programs of a repository.
type programEnv interface {
	// Programs returns them, and the scheme of the platform that most SQL there is for.
	Programs() (repository *program.Repository, scheme string)
}

func (r *reader) programs() (*program.Repository, string) {
	if env, ok := r.Env.(programEnv); ok {
		return env.Programs()
	}
	return program.NewRepository(nil, nil), "sql"
}

// parseProgram reads a program with the arguments of its command line, which are nil if they are not known.
func (r *reader) parseProgram(kind, text string, arguments []string) {
	repository, scheme := r.programs()
	p := program.Program{Path: r.file, Text: text, Variables: r.variables, Arguments: arguments, IsCalled: len(r.callers) > 0}
	p.Rules = r.rules()
	if program.Kind(p.Path, text) != kind { // a task that comes on its own
		p.Path += map[string]string{"python": ".py", "notebook": ".ipynb", "java": ".java", "scala": ".scala"}[kind]
	}
	result := repository.Read(programHost{r, scheme}, p)
	r.addWork(p.Path, &result.Work)

	// What a task does is found here too, since it is in functions that the program has around its definition.
	for _, t := range result.Tasks {
		outer := r.result.Parsed
		r.result.Parsed, r.result.seen = task.Parsed{}, map[any]bool{}
		r.addWork(p.Path, &t.Work)
		if outer.Definitions == nil {
			outer.Definitions = map[string]task.Definition{}
		}
		outer.Definitions[t.ID] = task.Definition{Line: t.Line, Parsed: r.result.Parsed}
		if t.File == p.Path {
			t.File = r.file
		}
		outer.Tasks = append(outer.Tasks, t.Task)
		r.result.Parsed = outer
	}
}

// addWork adds what a program does, which is known to package program by some path.
func (r *reader) addWork(own string, w *program.Work) {
	for _, p := range w.Problems {
		r.report(p)
	}
	for _, c := range w.Unexplained {
		c.File = r.file
		r.noteUnexplained(c)
	}
	for _, file := range w.Files {
		r.called(r.file, file)
	}
	for _, step := range w.Scripts {
		at := *r
		at.keepsNames, at.unset = true, w.Unset
		if step.File != own {
			at.file, at.kind = step.File, sqlType
		}
		at.addSQL(step)
	}
	for _, t := range w.Transfers {
		r.addTransfer(t)
	}
	r.reportLostRows(w.Transfers)
	for _, c := range w.Commands {
		at := *r
		at.line, at.variables = c.Line, overlay(r.variables, c.Variables)
		if c.Text == "" {
			at.runProgram("/"+c.File, c.Arguments)
		} else if len(r.callers) < maxNesting {
			at.lines, at.callers = slices.Repeat([]int{c.Line}, strings.Count(c.Text, "\n")+1), append(slices.Clip(r.callers), r.file)
			at.parse(shellType, c.Text)
		}
	}
}

// reportLostRows reports what a program fills from nowhere, if it also reads rows that go nowhere. The evaluation may have lost them.
func (r *reader) reportLostRows(transfers []program.Transfer) {
	isUsed, isFilled := map[task.Ref]bool{}, map[task.Ref]bool{}
	for _, t := range transfers {
		for _, from := range t.From {
			isUsed[from.Table] = isUsed[from.Table] || t.To.Name != ""
			isFilled[t.To] = true
		}
	}
	var lost []string
	for from, used := range isUsed {
		if !used && from.Name != "" {
			lost = append(lost, from.Name)
		}
	}
	for _, t := range transfers {
		if lost != nil && t.To.Name != "" && !isFilled[t.To] {
			r.problem(t.Line, problem.DataOriginUncertain.New(t.To.Name, slices.Min(lost)))
		}
	}
}

// addTransfer adds rows that pass through a program: by column if it leaves them as they are and their columns are known, else by table.
func (r *reader) addTransfer(t program.Transfer) {
	var all rows
	var sources []rows
	for _, from := range t.From {
		one := rows{inputs: []task.Ref{from.Table}}
		if from.SQL != "" {
			one = r.rowsOfSource(from)
		} else if t.Unchanged && t.To.Name != "" {
			one = r.readAll(from.Table)
		}
		if t.IsCopy && (t.Columns != nil || one.columns == nil) {
			one = r.readColumns(t.Line, from.Table, orElse(t.Columns, r.Columns(t.To)))
		}
		sources = append(sources, one)
		all.inputs = append(all.inputs, one.inputs...)
		if t.Unchanged {
			all = one
		}
	}
	if !t.Unchanged {
		if bound := r.boundRows(t, sources); bound.columns != nil {
			all, t.ByName = bound, true
		}
	}
	all.inputs = slices.DeleteFunc(all.inputs, func(in task.Ref) bool { return in.Name == "" })
	switch {
	case t.To.Name == "":
		r.discard(all)
	case t.ByName || all.columns == nil:
		r.writeByName(t.Line, all, t.To)
	default:
		r.write(t.Line, all, t.To, t.Columns)
	}
}

func orElse(names, others []string) []string {
	if names == nil {
		return others
	}
	return names
}

// rowsOfSource returns those of a program's query. Its problems are reported with its script.
func (r *reader) rowsOfSource(s program.Source) rows {
	a, names := r.analyze(&task.Step{SQL: s.SQL, Dialect: s.Dialect, Database: s.Database}, true)
	query := lastQuery(a)
	if query == nil {
		return rows{}
	}
	result := rowsOf(a, query, func(t *sql.Table) rows {
		if ref, ok := namedStore(names, t); ok {
			return rows{inputs: []task.Ref{r.atServer(ref, t)}}
		}
		return rows{}
	})
	for i := range result.columns {
		if slices.ContainsFunc(query.Outputs[i].Sources, func(s sql.Source) bool { return s.Table == nil }) {
			result.columns[i].From = append(result.columns[i].From, result.tables()...)
		}
	}
	return result
}

// atServer gives a table of a connector without a host the server that the task has for its platform.
func (r *reader) atServer(ref task.Ref, t *sql.Table) task.Ref {
	if t.Server != "" && !strings.Contains(t.Server, ":") {
		ref.Namespace = r.server(t.Server)
	}
	return ref
}

// A programHost is the program.Env of a reader.
type programHost struct {
	*reader
	scheme string
}

func (h programHost) Addresses() address.Book {
	book := h.addresses()
	if book.Own.Namespace == "" {
		book.Own.Namespace = h.server(h.scheme)
	}
	return book
}

func (h programHost) Analyze(step task.Step, schemas bool) (result program.Analysis) {
	a, names := h.analyze(&step, schemas)
	refs := func(tables []*sql.Table) (list []task.Ref) {
		for _, t := range tables {
			if ref, ok := namedStore(names, t); ok {
				list = append(list, h.atServer(ref, t))
			}
		}
		return list
	}
	result.Reads, result.Writes = refs(a.Inputs), refs(a.Outputs)
	if query := lastQuery(a); query != nil && !slices.ContainsFunc(query.Outputs, func(o sql.Output) bool { return o.Star }) {
		for _, out := range query.Outputs {
			result.Columns = append(result.Columns, out.Name)
		}
	}
	return result
}

// runProgram reads a program that r's text starts.
func (r *reader) runProgram(name string, arguments []string) {
	file, text, ok := r.Open(r.file, name)
	kind := cmp.Or(program.Kind(file, text), sqlType)
	if repository, _ := r.programs(); ok && kind != sqlType && !repository.MayMoveData(file, text) {
		return
	}
	if inner, text := r.open(kind, name, nil); inner != nil && kind == sqlType {
		if program.IsNotebookOfSQL(file, text) { // it runs in Spark, whatever its caller connects to
			own := *r.task
			own.Dialect, own.Database = "spark", task.Database{Namespace: r.server("hive")}
			inner.task = &own
		}
		inner.parse(kind, text)
	} else if inner != nil {
		inner.shell = nil
		inner.parseProgram(kind, text, arguments)
	}
}

// argumentsAfter returns those of a program, or nil if the script passes its own on.
func argumentsAfter(args []string, at int) []string {
	rest := append([]string{}, args[at+1:]...)
	if slices.ContainsFunc(rest, func(arg string) bool { return arg == "${@}" || arg == "${*}" }) {
		return nil
	}
	return rest
}

// runPython follows a command if its program is one of the repository, and reports whether it is. Others are tools that are installed.
func (r *reader) runPython(c command) bool {
	if path.Ext(c.Path) != ".py" {
		return false
	}
	_, _, ok := r.Open(r.file, c.Path)
	if ok {
		r.runProgram(c.Path, argumentsAfter(c.args, -1))
	}
	return ok
}

func readSparkSubmit(r *reader, c command) {
	isApplication := func(i int) bool {
		return !strings.HasPrefix(c.args[i], "-") && !strings.HasPrefix(element(c.args, i-1), "--") && element(c.args, i-1) != "-c" ||
			strings.Contains(element(c.args, i-1), "=") && !strings.HasPrefix(c.args[i], "-") || element(c.args, i-1) == "--verbose"
	}
	for i, arg := range c.args {
		if !isApplication(i) {
			continue
		}
		if _, _, ok := r.Open(r.file, arg); ok && path.Ext(arg) == ".py" {
			r.runProgram(arg, argumentsAfter(c.args, i))
			return
		}
		break
	}
	if !r.runClass(parseOptions(c.args, "--class").get("--class")) {
		r.problem(0, problem.ProgramSkipped.New(c.Program))
		r.noteUnknownCommand(c)
	}
}

// readJava follows the class that java or flink run starts.
func readJava(r *reader, c command) {
	if !slices.ContainsFunc(c.args, r.runClass) {
		r.noteUnknownCommand(c)
	}
}

// runClass reads the program with a class, and reports whether the repository has that.
func (r *reader) runClass(name string) bool {
	repository, _ := r.programs()
	dot := strings.LastIndexByte(name, '.')
	if dot < 0 {
		return false
	}
	file := repository.Class(r.file, name[:dot], name[dot+1:])
	if file != "" {
		r.runProgram("/"+file, nil)
	}
	return file != ""
}

func readPapermill(r *reader, c command) {
	if at := slices.IndexFunc(c.args, func(arg string) bool { return path.Ext(arg) == ".ipynb" }); at >= 0 {
		r.runProgram(c.args[at], nil)
	}
}
