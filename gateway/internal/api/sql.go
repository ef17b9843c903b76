package api

import (
	"context"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/derive"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/internal/columntype"
)

// maxScripts is how often a query can have the field analyzeSql.
const maxScripts = 10

// AnalyzeSQL implements the GraphQL field Query.analyzeSql.
func (q *query) AnalyzeSQL(ctx context.Context, text, dialect string,
	namespace, catalog, database *string) (*SQLAnalysis, error) {
	if len(text) > maxBody {
		return nil, badInput("sql: has %d bytes; the maximum is %d", len(text), maxBody)
	}
	if dialect == "auto" {
		dialect = ""
	} else if syntax.Lookup(dialect) == nil {
		return nil, badInput("dialect: unknown dialect %q; use auto to detect it", dialect)
	}
	s := sessionOf(ctx)
	if s.scripts.Add(1) > maxScripts {
		return nil, badInput("sql: a query can analyse %d scripts", maxScripts)
	}
	v, err := s.view(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	readCtx, cancel := s.readContext(ctx)
	defer cancel()
	var naming derive.Naming
	if q.options.SQL != nil {
		naming = q.options.SQL.Naming
	}
	d := derive.Deriver{Naming: naming.Within(deref(namespace), catalog, database)}
	schemas := schemaReader{ctx: readCtx, view: v}
	// Names in SQL do not include a region. If there is only one, the tables are in it.
	subject := graph.Name{Kind: graph.ProcessKind, Namespace: deref(namespace), Region: onlyRegion(v.Marks())}
	columns, locator := schemas.columns, tableLocator{&schemas, map[graph.Name]*view.Node{}}
	severalRegions := len(v.Marks()) > 1
	if severalRegions {
		columns = locator.columns
	}
	var trace *derive.Trace
	s.scriptBudget.spend(readCtx, columns, func(ctx context.Context, columns derive.Columns) {
		trace = d.TraceContext(ctx, subject, &graph.Content{SQL: text, Dialect: dialect}, nil, columns)
		if ctx.Err() != nil {
			s.preventCaching(missSlow)
		}
	})
	var flows []*sql.Target
	if selected(ctx).has("targets") {
		flows = trace.Analysis().Flows
	}
	if err := s.scriptBudget.list(flows); err != nil {
		return nil, err
	}
	analysis := DescribeSQL(trace, flows)
	if severalRegions {
		locator.setNodes(analysis, trace)
	}
	if schemas.err != nil {
		return nil, schemas.err
	}
	reportGaps(ctx, schemas.gaps)
	return analysis, nil
}

// onlyRegion returns the only region in marks, or "" if there are several.
func onlyRegion(marks map[string]graph.Mark) string {
	for region := range marks {
		if len(marks) == 1 {
			return region
		}
	}
	return ""
}

// analyze analyses a script. It returns nil if x has no SQL that the client may see, or if Options.SQL is nil.
func (s *session) analyze(ctx context.Context, v view.View, x script) (*derive.Trace, []view.Gap, error) {
	if s.options.SQL == nil || !x.hasSQL() {
		return nil, nil, nil
	}
	derived := new(graph.Content) // nothing is derived from SQL that has no tables, or only unknown ones
	gaps, err := v.Contributions(ctx, []graph.ID{x.subject.ID()}, func(v plan.Version) error {
		if v.Record.Origin == graph.DerivedOrigin(x.origin) && v.Content != nil {
			derived = v.Content
		}
		return nil
	})
	if err != nil {
		return nil, nil, err
	}
	schemas := schemaReader{ctx: ctx, view: v, gaps: gaps}
	trace, err := s.trace(ctx, x, derived, schemas.columns)
	if err != nil {
		return nil, nil, err
	}
	return trace, schemas.gaps, schemas.err
}

func (x script) hasSQL() bool {
	return x.content != nil && x.content.SQL != "" && x.content.SQL != graph.Withheld
}

// trace analyzes a script, given what was derived from it.
func (s *session) trace(ctx context.Context, x script, derived *graph.Content, columns derive.Columns) (*derive.Trace, error) {
	trace := s.options.SQL.TraceContext(ctx, x.subject, x.content, derived, columns)
	if trace.Analysis().TimedOut {
		return nil, &clientError{code: codeTimeout, message: "the analysis of the SQL of " + truncate(x.subject.Name) +
			" ran out of time, or exceeds a limit on its columns or flows"}
	}
	return trace, nil
}

// A schemaReader reads the schemas of tables from a view. It collects gaps and keeps the first error.
type schemaReader struct {
	ctx  context.Context
	view view.View
	gaps []view.Gap
	err  error
}

// columns returns the columns of a table, and false if they are unknown.
func (s *schemaReader) columns(n graph.Name) (columns []string, known bool) {
	if s.err != nil {
		return nil, false
	}
	found, gaps, err := resolveNodes(s.ctx, s.view, []graph.ID{n.ID()}, 0)
	if len(found) > 0 {
		columns = columntype.Paths(found[0].Facts.Columns)
	}
	s.gaps, s.err = append(s.gaps, gaps...), err
	return columns, len(columns) > 0
}

// DescribeSQL converts the analysis of a script to its GraphQL type. flows become the field targets. Lists in the
// result are empty, not nil, so that callers that encode it as JSON themselves get [] instead of null.
func DescribeSQL(t *derive.Trace, flows []*sql.Target) *SQLAnalysis {
	a := t.Analysis()
	analysis := &SQLAnalysis{
		Dialect: a.Dialect, Why: a.DialectReason, Confidence: a.Confidence, TimedOut: a.TimedOut,
		Statements: []*SQLStatement{}, Targets: []*SQLTarget{}, Changes: []*SQLChange{},
		Unresolved: []*SQLProblem{},
	}
	for _, s := range a.Statements {
		statement := &SQLStatement{
			Verb: s.Verb, Start: int(s.Start), End: int(s.End), Reads: newSQLTables(t, s.Inputs),
			Writes:     newSQLTables(t, s.Outputs),
			Confidence: s.Confidence, Warnings: []*SQLProblem{},
		}
		for _, w := range s.Warnings {
			statement.Warnings = append(statement.Warnings,
				&SQLProblem{Start: int(w.Start), End: int(w.End), Text: w.In(a.Text), Reason: w.Reason})
		}
		analysis.Statements = append(analysis.Statements, statement)
	}
	for _, u := range a.Unresolved {
		problem := &SQLProblem{Start: int(u.Start), End: int(u.End), Text: u.Name, Reason: u.Reason}
		if u.Table != nil {
			problem.Table = optional(u.Table.String())
		}
		analysis.Unresolved = append(analysis.Unresolved, problem)
	}
	for _, c := range a.Changes {
		change := &SQLChange{Verb: c.Verb, Table: newSQLTable(t, c.Table)}
		if c.To != nil {
			change.To = newSQLTable(t, c.To)
		}
		analysis.Changes = append(analysis.Changes, change)
	}
	for _, f := range flows {
		analysis.Targets = append(analysis.Targets, newSQLTarget(t, f))
	}
	return analysis
}

func newSQLTable(t *derive.Trace, table *sql.Table) *SQLTable {
	result := &SQLTable{Name: table.String(), Kind: string(table.Kind), Temporary: table.Temporary}
	if n, ok := t.Name(table); ok {
		result.Node = optional(n.ID().String())
	}
	return result
}

func newSQLTables(t *derive.Trace, tables []*sql.Table) []*SQLTable {
	list := []*SQLTable{}
	for _, table := range tables {
		list = append(list, newSQLTable(t, table))
	}
	return list
}

func newSQLTarget(t *derive.Trace, f *sql.Target) *SQLTarget {
	text := t.Analysis().Text
	target := &SQLTarget{
		Table: newSQLTable(t, f.Table), Mode: f.Mode, Columns: []*SQLColumn{},
		Dependencies: newSQLSources(f.Dependencies),
		Reads:        []*SQLRead{}, Partitions: newSQLBounds(f.Partitions), Via: []string{}, Plan: []*PlanNode{},
	}
	for i := range f.Outputs {
		out := &f.Outputs[i]
		column := &SQLColumn{Name: out.Name, Sources: newSQLSources(out.Sources), Masked: optional(out.MaskedBy)}
		if !out.Star {
			column.Expression = optional(out.Expression.In(text))
		}
		target.Columns = append(target.Columns, column)
	}
	for _, r := range f.Reads {
		read := &SQLRead{Table: newSQLTable(t, r.Table), Predicates: []string{}, Bounds: newSQLBounds(r.Bounds)}
		for _, p := range r.Predicates {
			read.Predicates = append(read.Predicates, p.Text)
		}
		target.Reads = append(target.Reads, read)
	}
	for _, v := range f.Via {
		target.Via = append(target.Via, v.String())
	}
	for _, o := range t.Operators(f.Plan) {
		target.Plan = append(target.Plan, newPlanNode(o))
	}
	return target
}

func newPlanNode(o derive.Operator) *PlanNode {
	inputs := o.Inputs
	if inputs == nil {
		inputs = []int{}
	}
	return &PlanNode{Number: o.ID, ID: o.ID, Operator: o.Kind, Inputs: inputs, Snippet: optional(o.Snippet)}
}

func newSQLSources(sources []sql.Source) []*SQLSource {
	list := []*SQLSource{}
	for i := range sources {
		source := &SQLSource{Column: sources[i].Column, Kinds: kindSetOf(derive.Kinds(sources[i].Kinds)).kinds}
		if sources[i].Table != nil {
			source.Table = optional(sources[i].Table.String())
		}
		list = append(list, source)
	}
	return list
}

func newSQLBounds(bounds []sql.Bound) []*SQLBound {
	list := []*SQLBound{}
	for _, b := range bounds {
		list = append(list, &SQLBound{
			Column: b.Column, Operator: b.Op, Values: append([]string{}, b.Values...), Constant: b.Constant,
			Variables: append([]string{}, b.Variables...), Partition: b.Partition,
		})
	}
	return list
}
