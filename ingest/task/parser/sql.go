package parser

import (
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/derive"
	"headwater/ingest/internal/address"
	"headwater/ingest/internal/namescope"
	"headwater/ingest/internal/program"
	"headwater/ingest/naming"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/ingest/task"
	"headwater/internal/identity/dated"
	"headwater/internal/problem"
)

const sqlType = "sql"

func init() { register(taskType{name: sqlType, parse: parseSQL}) }

// clientCommand matches the commands of clients that change what the SQL around them means.
var clientCommand = regexp.MustCompile(`(?im)\\g(?:exec|set)\b|^[ \t]*(\\(i|if|ir|include|include_relative|set|c|connect)\s|` +
	`source\s+\S+\.[sh]ql|set\s+hivevar:|create\s+widget\s|\\?copy\s[^;]*\s(from\s+p?stdin|to\s+p?stdout)\b)`)

// hasClientCommand reports whether clientCommand matches. Looking for its words first saves 0.1 s for each megabyte.
func hasClientCommand(text string) bool {
	lower := strings.ToLower(text)
	has := func(word string) bool { return strings.Contains(lower, word) }
	words := []string{`\`, ".sql", ".hql", "hivevar:", "widget", "stdin", "stdout"}
	return slices.ContainsFunc(words, has) && clientCommand.MatchString(text)
}

// assignment matches a statement that sets a variable or a setting.
var assignment = regexp.MustCompile(`(?im)^[ \t]*set\s+([\w.]+)\s*=`)

// usesOwnVariable reports whether a script sets a variable and uses it.
func usesOwnVariable(text string) bool {
	const most = 100 // scripts begin with them
	return strings.Contains(text, "${") && slices.ContainsFunc(assignment.FindAllStringSubmatch(text, most), func(m []string) bool {
		return strings.Contains(text, "{"+m[1]+"}") || strings.Contains(text, ":"+m[1]+"}")
	})
}

func parseSQL(r *reader, text string) {
	if d := syntax.Lookup(r.task.Dialect); d != nil && (d.Name == "spark" || d.Name == "ansi") {
		text = program.WithoutLiveSchema(program.WithParametersAsVariables(text))
	}
	if hasClientCommand(text) || usesOwnVariable(text) {
		newSession(r, r.task.Dialect, r.task.Database).run(r, text)
		return
	}
	r.add(task.Step{SQL: r.expand(text), Dialect: r.task.Dialect, Database: r.task.Database})
}

// analyze analyzes the SQL of a step. With schemas, it uses the columns that the Env knows.
func (r *reader) analyze(s *task.Step, schemas bool) (*sql.Analysis, *derive.Names) {
	var columns derive.Columns
	if schemas {
		columns = func(n graph.Name) ([]string, bool) {
			list := r.Columns(task.Ref{Namespace: n.Namespace, Name: n.Name})
			return list, list != nil
		}
	}
	var deriver derive.Deriver
	return deriver.Analyze(graph.Name{Kind: graph.ProcessKind, Namespace: r.task.Namespace, Name: r.task.ID}, s.Content(), columns)
}

// maxSettings is the length of the longest SQL that is examined by onlyChooses, without its leading comments.
const maxSettings = 4 << 10

// onlyChooses reports whether the SQL of a step does nothing but choose a schema or a search path.
func onlyChooses(s *task.Step) bool {
	text := strings.TrimSpace(s.SQL[len(leadingComments.FindString(s.SQL)):])
	doesMore := func(e namescope.Effect) bool {
		isUse := e.Chooses() && e.Choice.Form != syntax.ByCreation
		return !isUse && e.Sets != namescope.Path
	}
	return len(text) <= maxSettings && !slices.ContainsFunc(namescope.OfScript(s.Dialect, text), doesMore)
}

// addSQL adds a step without the statements whose tables depend on variables without a value.
func (r *reader) addSQL(s task.Step) {
	if !r.result.isNew([...]string{r.file, s.SQL, s.Database.Namespace, s.Database.Schema}) {
		return
	}
	r.result.budget.Retain(len(s.SQL))
	var written []task.Dataset
	if s.SQL, written = r.withoutUnknown(&s); !onlyChooses(&s) {
		if isUnknown(s.Database.Schema) {
			s.Database.Schema = ""
		}
		r.add(s)
	}
	for _, out := range written {
		step := task.Step{Outputs: []task.Dataset{out}}
		for _, from := range out.From {
			step.Inputs = append(step.Inputs, task.Dataset{Ref: from.Ref})
		}
		r.add(step)
	}
}

// datedValue matches a variable that is compared or assigned as a string, as in dt = '${day}'.
var datedValue = regexp.MustCompile(`[=<>]\s*'\$\{\w+\}'`)

// withoutUnknown returns the SQL of a step with blanks for the statements whose tables or columns depend on variables without
// a value, and reports these. written are the known tables that they write, of which the task is still a producer.
func (r *reader) withoutUnknown(s *task.Step) (known string, written []task.Dataset) {
	if !isUnknown(s.Database.Schema) && strings.Count(s.SQL, "${") == len(datedValue.FindAllStringIndex(s.SQL, -1)) {
		return s.SQL, nil
	}
	analysis, names := r.analyze(s, false)
	var unknown, unknownSources []syntax.Span
	inFile := *r
	inFile.lines = nil
	for _, statement := range analysis.Statements {
		what, name := r.unknownIn(analysis, statement)
		if name == "" {
			continue
		}
		inFile.omitted = omissionOf(analysis, names, statement)
		inFile.unknown(s.Line(int(statement.Start)), what, name)
		for _, t := range slices.Concat(statement.Outputs, statement.Inputs) { // all variables are asked for at once
			if r.unset != nil && t.String() != name && r.lacksName(t) {
				inFile.unknown(s.Line(int(statement.Start)), "table", t.String())
			}
		}

		// Without its definition, later statements would take a temporary table for a stored one.
		if fillsOnlyTemporary(statement) {
			if spans := r.unknownSources(analysis, statement); spans != nil || what != "table" && what != "path" {
				unknownSources = append(unknownSources, spans...)
				continue
			}
		}
		for _, target := range statement.Targets {
			ref, ok := storedTable(names, target.Table)
			if ok && (r.keepsNames || !slices.ContainsFunc(written, func(d task.Dataset) bool { return d.Ref == ref })) {
				out := task.Dataset{Ref: ref}
				for _, in := range storedInputs(analysis, target) { // programs often get their columns from a catalog
					if from, ok := storedTable(names, in); ok && r.keepsNames {
						out.From = append(out.From, task.Source{Ref: from})
					}
				}
				written = append(written, out)
			}
		}
		unknown = append(unknown, statement.Span)
	}
	return withUnknownRows(s.Without(unknown), unknownSources), written
}

// omissionOf returns the tables of a statement. It returns none if the rows may also go elsewhere: to the client, to a
// variable, or to a temporary table, which other steps of the session may read.
func omissionOf(a *sql.Analysis, names *derive.Names, s *sql.Statement) (o task.Omission) {
	switch s.Tree.Body.(type) {
	case *syntax.Block, *syntax.CreateFunction:
		return o
	}
	written := slices.Clone(s.Outputs)
	for _, t := range s.Targets {
		written = append(written, t.Table)
	}
	for _, change := range a.Changes {
		if change.Statement == s {
			written = append(written, change.Table, change.To)
		}
	}
	written = slices.DeleteFunc(written, func(t *sql.Table) bool { return t == nil })
	isTransient := func(t *sql.Table) bool { return t.Temporary || t.Kind == sql.QueryTable }
	if len(s.Warnings) > 0 || slices.ContainsFunc(written, isTransient) {
		return o
	}

	// A variable may have a qualified name, so the default schema does not apply to it.
	nameOf := func(t *sql.Table) string {
		if n, ok := names.DataStore(t); ok && !isUnknown(t.String()) {
			return n.Name
		}
		return t.String()
	}
	for _, t := range written {
		o.Writes = append(o.Writes, nameOf(t))
	}
	for _, t := range s.Inputs {
		o.Reads = append(o.Reads, nameOf(t))
	}
	return o
}

func fillsOnlyTemporary(s *sql.Statement) bool {
	isStored := func(t *sql.Target) bool { return !t.Table.Temporary }
	return len(s.Targets) > 0 && !slices.ContainsFunc(s.Targets, isStored)
}

// unknownSources returns the places where a statement reads from a name that depends on a variable without a value.
func (r *reader) unknownSources(a *sql.Analysis, s *sql.Statement) (spans []syntax.Span) {
	isUnknownInput := func(name syntax.Name) bool {
		text := strings.ToLower(name.In(a.Text))
		return slices.ContainsFunc(s.Inputs, func(t *sql.Table) bool {
			return !t.Temporary && r.lacksName(t) && strings.Contains(text, strings.ToLower(t.Name))
		})
	}
	syntax.Inspect(s.Tree, func(n syntax.Node) bool {
		if x, ok := n.(*syntax.Table); ok && isUnknown(x.Name.In(a.Text)) && isUnknownInput(x.Name) {
			spans = append(spans, x.Name.Span)
		}
		return true
	})
	return spans
}

// unknownRows is a subquery that has any column, and no source.
const unknownRows = "(SELECT computed.* FROM (SELECT program() AS computed))"

// withUnknownRows returns SQL with unknownRows in some places. It keeps the lines.
func withUnknownRows(text string, spans []syntax.Span) string {
	slices.SortFunc(spans, func(a, b syntax.Span) int { return int(a.Start - b.Start) })
	var b strings.Builder
	var done int32
	for _, span := range spans {
		if span.Start >= done {
			b.WriteString(text[done:span.Start] + unknownRows)
			b.WriteString(strings.Repeat("\n", strings.Count(span.In(text), "\n")))
			done = span.End
		}
	}
	return b.String() + text[done:]
}

// storedInputs returns the inputs of a target, followed by those of the temporary tables among them.
func storedInputs(a *sql.Analysis, target *sql.Target) []*sql.Table {
	inputs := slices.Clone(target.Inputs)
	for i := 0; i < len(inputs); i++ {
		if !inputs[i].Temporary {
			continue
		}
		for _, earlier := range a.Targets {
			if earlier == target {
				break
			}
			if earlier.Table != inputs[i] {
				continue
			}
			for _, in := range earlier.Inputs {
				if !slices.Contains(inputs, in) {
					inputs = append(inputs, in)
				}
			}
		}
	}
	return inputs
}

// storedTable returns the data store of a table in SQL. It returns false for files, queries, and temporary or unknown tables.
func storedTable(names *derive.Names, t *sql.Table) (task.Ref, bool) {
	if t == nil || t.Temporary || t.Kind == sql.QueryTable || t.Kind == sql.PathTable || isUnknown(dated.OfRuns(t.String())) {
		return task.Ref{}, false
	}
	name, ok := names.Table(t)
	name = naming.Canonical(name)
	return task.Ref{Namespace: name.Namespace, Name: name.Name}, ok
}

// lacksName reports whether too little of the name of a table is known.
func (r *reader) lacksName(t *sql.Table) bool {
	return isUnknown(dated.OfRuns(t.String())) && (!r.keepsNames || !program.IsNamed(t.String(), t.Kind == sql.PathTable))
}

// namedStore returns the data store of a table or a file in the SQL of a program. It returns false for temporary and unknown ones.
func namedStore(names *derive.Names, t *sql.Table) (task.Ref, bool) {
	name, ok := names.DataStore(t)
	name = naming.Canonical(name)
	return task.Ref{Namespace: name.Namespace, Name: name.Name}, ok && program.IsNamed(t.String(), t.Kind == sql.PathTable)
}

// unknownIn returns a name in a statement that depends on a variable without a value, and what it is the name of.
func (r *reader) unknownIn(a *sql.Analysis, s *sql.Statement) (what, name string) {
	for _, tables := range [][]*sql.Table{s.Outputs, s.Inputs} {
		for _, t := range tables {
			if t.Temporary || !r.lacksName(t) {
				continue
			} else if t.Kind != sql.PathTable {
				return "table", t.String()
			} else if _, ok := r.folder("", t.Name); !ok || r.keepsNames {
				return "path", t.Name
			}
		}
	}
	for _, change := range a.Changes {
		if change.Statement == s && change.Table != nil && !change.Table.Temporary && r.lacksName(change.Table) {
			return "table", change.Table.String()
		}
	}
	for _, target := range s.Targets {
		for _, out := range target.Outputs {
			if isUnknown(out.Name) && !strings.HasPrefix(out.Name, "'") { // MySQL names a column after its string
				return "column", out.Name
			}
			if list := unknownList(a, out); list != "" && len(target.Inputs) > 0 {
				return "list of columns", list
			}
		}
	}
	return "", ""
}

// unknownList returns the variable that an output consists of, if that may be any number of columns.
func unknownList(a *sql.Analysis, out sql.Output) string {
	span := out.Expression
	if item, ok := out.Item.(*syntax.SelectItem); ok {
		span = item.Span // with the alias
	}
	if text := a.Text[span.Start:span.End]; unknownCommand.FindString(text) == text && !runVariable.MatchString(text) {
		return text
	}
	return ""
}

// unknown reports a name that has a variable without a value.
func (r *reader) unknown(line int, what, name string) {
	isInName := func(variable string) bool { return strings.Contains(strings.ToLower(name), strings.ToLower(variable)) }
	if i := slices.IndexFunc(r.unset, isInName); i >= 0 && what == "table" {
		r.problem(line, problem.VariableInName.New(r.unset[i], name))
		return
	}
	r.unknownValue(line, name, problem.DynamicName.New(what, address.WithoutCredentials(name)))
}

// unknownValue reports why a value is not known. If a sourced file that was not found may set it, that is the reason
// instead, because the remedy is to add the file.
func (r *reader) unknownValue(line int, value string, why problem.Value) {
	if r.missing.MaySet(value) {
		r.reportMissing()
	} else {
		r.problem(line, why)
	}
}

// reportMissing reports that statements are lost for lack of a sourced file, if one is missing.
func (r *reader) reportMissing() {
	if r.missing == nil {
		return
	}
	at := *r
	at.file, at.line = r.missing.File, r.missing.Line
	at.unread(0, problem.SourcedFileMissing.New(r.missing.Name))
	if r.file != at.file {
		at.file, at.line = r.file, 0
		at.unread(0, problem.SourcedFileNeeded.New(r.missing.Name, r.missing.File))
	}
}
