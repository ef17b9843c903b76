package task

import (
	"cmp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/derive"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
	"headwater/ingest/sql"
	"headwater/internal/budget"
	"headwater/internal/fieldpath"
	"headwater/internal/identity/dated"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// Content returns the flows of a task, given what its parser has found, all that was not understood, and the schemas
// on which those flows depend that the region will not derive again.
//
// A process has one script, whose lineage the region derives, and derives again when a schema changes. If a task runs SQL in
// several databases, the longest script is that one, and the others are analyzed here.
func (t *Task) Content(region string, p Parsed) (graph.Content, []ingest.Problem, Lookups) {
	b := contentBuilder{subject: t.process(region, Name{ID: t.ID}), problems: p.Problems, reads: index{}, writes: index{}}
	b.schemas, b.lookups = p.Schemas, slices.Clip(p.Lookups)
	if len(p.Tasks) > 0 {
		b.problem(problem.SeveralTasks.New())
	}
	if err := b.addTask(t, p); err != nil {
		return graph.Content{}, append(b.problems,
			ingest.Problem{Where: t.File, Unread: true}.Because(problem.TaskOverLimit.New(err))), nil
	}
	if b.unresolved != nil {
		tag := graph.Tag{Name: mention.UnresolvedTag, Value: mention.JoinUnresolved(b.unresolved)}
		b.content.Facts.Tags = append(b.content.Facts.Tags, tag)
	}
	return b.content, b.problems, b.lookups
}

// addTask adds all flows of a task. It returns an error if they exceed the limit.
func (b *contentBuilder) addTask(t *Task, p Parsed) (err error) {
	defer budget.Catch(&err)
	for _, s := range p.Steps {
		b.addTransfer(s.Inputs, s.Outputs)
	}
	scripts := Scripts(p.Steps)
	slices.SortStableFunc(scripts, func(x, y Step) int { return cmp.Compare(len(y.SQL), len(x.SQL)) })
	for i := range scripts {
		b.addScript(&scripts[i])
	}
	b.addDeclared(t)
	b.markBySQL()
	return nil
}

// markBySQL marks the outputs for which the lineage of the SQL counts too. If that writes tables, these are the only ones: the
// rows of a query at its end do not go to the output of another step.
func (b *contentBuilder) markBySQL() {
	c := &b.content
	hasOthers := false
	written := index{}
	for i, w := range b.written {
		written[naming.Typed(w.Name).ID()] = i
	}
	for _, w := range c.Writes {
		if w.Lineage != nil && c.SQL != "" {
			w.Lineage.BySQL = len(b.written) == 0 || written.of(w.Name) >= 0
			hasOthers = hasOthers || !w.Lineage.BySQL
		}
	}
	if !hasOthers {
		return
	}
	for _, w := range b.written { // nothing is derived unless an output asks for it
		c.Writes = b.writes.merged(c.Writes, graph.Dataset{Name: w.Name, Lineage: &graph.Lineage{Complete: true, BySQL: true}})
	}
}

// A contentBuilder collects the flows of the steps of a task.
type contentBuilder struct {
	subject  graph.Name
	content  graph.Content
	problems []ingest.Problem
	// written are the tables that the SQL of the content writes.
	written []graph.Dataset
	// reads and writes index the lists of the content.
	reads, writes index
	// flows counts the sources of outputs and of their columns.
	flows int
	// schemas may be nil. lookups has what it has answered, and unresolved the columns that it has left without a table.
	schemas    Schemas
	lookups    Lookups
	unresolved []string
}

func (b *contentBuilder) problem(reason problem.Value) {
	b.problems = append(b.problems, ingest.Problem{}.Because(reason))
}

// addScript adds a step with SQL.
func (b *contentBuilder) addScript(s *Step) {
	var deriver derive.Deriver
	script := s.Content()
	analysis, names := deriver.Analyze(b.subject, script, nil)
	b.problems = append(b.problems, s.SyntaxProblems(analysis)...)
	defer b.addLocations(analysis, names)
	c, derived := &b.content, cmp.Or(names.Content(analysis, script), &graph.Content{})
	derived.Writes = slices.DeleteFunc(derived.Writes, func(w graph.Dataset) bool { return w.Drops() })
	switch {
	case len(analysis.Outputs) == 0 && len(c.Writes) > 0: // the rows of a query would be taken for the output of another step
	case c.SQL == "":
		if c.SQL, c.Dialect, c.Database = script.SQL, script.Dialect, script.Database; c.Database.Namespace != "" {
			b.written = derived.Writes
		}
		return
	}
	if dependsOnSchemas(analysis) {
		derived = b.deriveWithSchemas(script)
	}
	for _, r := range derived.Reads {
		c.Reads = b.reads.merged(c.Reads, r)
	}
	for _, w := range derived.Writes {
		if w.Lineage != nil {
			w.Lineage.EachSource(func(*graph.Source) { b.flows++ })
			budget.TaskFlows.Enforce(b.flows)
		}
		c.Writes = b.writes.merged(c.Writes, graph.Dataset{Name: w.Name, Lineage: w.Lineage})
	}
}

// addLocations makes the folder that a script gives a table another name of that table.
func (b *contentBuilder) addLocations(a *sql.Analysis, names *derive.Names) {
	for _, o := range a.Outcomes() {
		table, ok := names.DataStore(o.Table)
		if folder := derive.Folder(table, o.Location); ok && folder != nil {
			b.content.Writes = b.writes.merged(b.content.Writes, graph.Dataset{Name: table, Lineage: &graph.Lineage{Complete: true}})
			b.content.Writes[b.writes.of(table)].Aliases = folder
		}
	}
}

// Content returns a content that has only the SQL of the step.
func (s *Step) Content() *graph.Content {
	return &graph.Content{SQL: s.SQL, Dialect: s.Dialect, Database: graph.Database(s.Database)}
}

// maxSyntaxProblems is how many problems are reported for one step.
const maxSyntaxProblems = 100

// isStaging reports whether a script creates a table and finally drops it, so that its name matters to no other job.
func isStaging(a *sql.Analysis, t *sql.Table) bool {
	var changes []sql.Change
	for _, c := range a.Changes {
		if c.Table == t || c.To == t {
			changes = append(changes, c)
		}
	}
	creates := func(c sql.Change) bool { return c.Verb == "CREATE" && c.Table == t }
	return slices.ContainsFunc(changes, creates) && changes[len(changes)-1].Verb == "DROP"
}

// SyntaxProblems returns the first problem of each statement that the analysis of the step's SQL could not parse completely or
// does not follow, and the names of tables that have a variable without a value, or depend on a setting that is not followed.
func (s *Step) SyntaxProblems(a *sql.Analysis) (problems []ingest.Problem) {
	variables := map[string]bool{}
	for _, statement := range a.Statements {
		if len(problems) >= maxSyntaxProblems {
			break
		}
		if len(statement.Warnings) > 0 {
			w := statement.Warnings[0]
			broken := statement.Confidence == 0 && strings.HasPrefix(statement.Verb, "CREATE") // its table has not vanished
			problems = append(problems,
				ingest.Problem{Where: s.File, Line: s.Line(int(w.Start)), Unread: broken}.Because(w.Why()))
		}
	}
	for _, t := range a.Tables {
		v := mention.Variable.FindString(dated.OfRuns(t.String()))
		if v != "" && !variables[v] && len(problems) < maxSyntaxProblems {
			if isStaging(a, t) {
				continue
			}
			variables[v] = true
			at := strings.Index(strings.ToLower(s.SQL), strings.ToLower(v))
			reason := problem.VariableInName.New(v, t)
			problems = append(problems, ingest.Problem{Where: s.File, Line: s.Line(max(0, at))}.Because(reason))
		}
	}
	for _, u := range a.Unresolved {
		if u.IsUnfollowed() && len(problems) < maxSyntaxProblems {
			problems = append(problems, ingest.Problem{Where: s.File, Line: s.Line(int(u.Start))}.Because(u.Why()))
		}
		// What a catalog may settle is left to the region, which has all schemas.
		if u.IsGuessedTable() && u.Table == nil && len(problems) < maxSyntaxProblems {
			reason := problem.About.New(u.Name, u.Why())
			problems = append(problems, ingest.Problem{Where: s.File, Line: s.Line(int(u.Start))}.Because(reason))
		}
	}
	// A limit of the analysis has no name. Only the first is reported.
	if i := slices.IndexFunc(a.Unresolved, func(u sql.Unresolved) bool { return u.Name == "…" }); i >= 0 {
		u := a.Unresolved[i]
		if !slices.ContainsFunc(problems, func(p ingest.Problem) bool { return p.Reason == u.Reason }) {
			problems = append(problems,
				ingest.Problem{Where: s.File, Line: s.Line(int(u.Start))}.Because(problem.LineageCut.New(u.Why())))
		}
	}
	return problems
}

// addDeclared adds the inputs and outputs that a task declares, where its text says nothing or may say too little.
func (b *contentBuilder) addDeclared(t *Task) {
	c := &b.content
	if c.SQL != "" && c.Database.Namespace == "" && len(t.Inputs)+len(t.Outputs) == 0 {
		b.problem(problem.TaskDatabaseUnset.New())
	}
	doubtful := len(b.problems) > 0
	inputsAdded := false
	transfer := func(out *Dataset) {
		if !inputsAdded {
			b.addTransfer(t.Inputs, nil)
		}
		inputsAdded = true
		b.addTransfer(nil, []Dataset{out.Sourced(t.Inputs)})
	}
	for _, out := range t.Outputs {
		switch {
		case out.hasSources() || doubtful && len(t.Inputs) > 0:
			transfer(&out)
		case c.SQL != "": // the region finds out whether the SQL writes it
			c.Writes = b.writes.merged(c.Writes, b.dataset(&out))
		case b.writes.of(out.In(b.subject.Region)) < 0:
			transfer(&out)
		}
	}
	b.addTransfer(t.Inputs, nil)
}

func (d *Dataset) hasSources() bool {
	return d.From != nil || slices.ContainsFunc(d.Columns, func(c Column) bool { return len(c.From) > 0 })
}

// Sourced returns the output with inputs as its sources, unless it has some.
func (d *Dataset) Sourced(inputs []Dataset) Dataset {
	out := *d
	if !d.hasSources() {
		out.From = []Source{}
		for _, in := range inputs {
			out.From = append(out.From, Source{Ref: in.Ref})
		}
	}
	return out
}

// IsSchemaless reports whether the columns of a data store are whatever is written to it.
func (d *Dataset) IsSchemaless() bool {
	kind := strings.ToUpper(cmp.Or(d.Kind, naming.PlatformOf(d.Namespace).Kind))
	return naming.IsStorage(d.Namespace) || kind == "TOPIC" || kind == EventKind
}

// addTransfer adds flows from inputs to outputs.
func (b *contentBuilder) addTransfer(inputs, outputs []Dataset) {
	c := &b.content
	for i := range inputs {
		c.Reads = b.reads.merged(c.Reads, b.dataset(&inputs[i]))
	}
	for i := range outputs {
		out := outputs[i].Sourced(inputs)
		w := b.dataset(&out)
		w.Lineage = &graph.Lineage{Complete: true, Inputs: b.sources(out.From, 0)}
		for _, column := range out.Columns {
			sources := b.sources(column.From, graph.Identity)
			w.Lineage.Columns = append(w.Lineage.Columns, graph.ColumnLineage{Column: column.Name, Inputs: sources})
		}
		c.Writes = b.writes.merged(c.Writes, w)
	}
}

func (b *contentBuilder) dataset(d *Dataset) graph.Dataset {
	result := graph.Dataset{Name: naming.Typed(d.In(b.subject.Region)), Facts: graph.Facts{Kind: strings.ToUpper(d.Kind)}}
	result.SQLName, result.Facts.Description = d.SQLName, d.Description
	if d.IsSchemaless() {
		for i, c := range d.Columns {
			result.Facts.Columns = append(result.Facts.Columns, graph.Field{Path: c.Name, Type: c.Type, Description: c.Description, Ordinal: i + 1})
			result.Facts.Tags = append(result.Facts.Tags, metadata.Tags(c.Tags, c.Name)...)
		}
	}
	return result
}

// sources converts sources. Columns without kinds and without an expression get the kind usual.
func (b *contentBuilder) sources(from []Source, usual graph.Kinds) (sources []graph.Source) {
	b.flows += len(from)
	budget.TaskFlows.Enforce(b.flows)
	for _, f := range from {
		s := graph.Source{Name: f.In(b.subject.Region), Expression: f.Expression, Masking: f.Masking}
		s.Name.Column, s.ImpliesColumn = f.Column, fieldpath.IsKeyIn(f.Column, f.Expression)
		for _, name := range f.Kinds {
			kind := graph.ParseKind(name)
			if s.Kinds |= kind; kind == graph.Other {
				s.Detail = name
			}
		}
		switch {
		case s.Kinds != 0 || f.Column == "":
		case f.Expression != "":
			s.Kinds = graph.Transformation
		default:
			s.Kinds = usual
		}
		s.KeepsFields = f.Column == "" && s.Kinds&graph.Identity != 0 && !s.Masking // as in the lineage of a SELECT *
		sources = append(sources, s)
	}
	return sources
}

// An index has the positions of the datasets in a list.
type index map[graph.ID]int

// of returns the position of a name, or -1.
func (x index) of(n graph.Name) int {
	if i, ok := x[naming.Typed(n).ID()]; ok {
		return i
	}
	return -1
}

// merged adds a dataset to the list, or its lineage to the element with the same name.
func (x index) merged(list []graph.Dataset, d graph.Dataset) []graph.Dataset {
	i := x.of(d.Name)
	switch {
	case i < 0:
		x[naming.Typed(d.Name).ID()] = len(list)
		return append(list, d)
	case list[i].Lineage == nil:
		list[i].Lineage = d.Lineage
	case d.Lineage != nil:
		l := list[i].Lineage
		l.Columns, l.Inputs = append(l.Columns, d.Lineage.Columns...), append(l.Inputs, d.Lineage.Inputs...)
	}
	return list
}
