package parser

import (
	"slices"
	"strings"

	"headwater/ingest/naming"
	"headwater/ingest/redact"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/ingest/task"
	"headwater/internal/budget"
	"headwater/internal/problem"
)

// query returns the rows of a query in a database.
func (r *reader) query(line int, db task.Database, text string) rows {
	if db.Namespace == "" {
		r.problem(line, problem.QueryServerUnknown.New())
		return rows{}
	}
	analysis, names := r.analyze(&task.Step{SQL: text, Dialect: dialectOf(db), Database: db}, true)
	tables := map[*sql.Table]rows{}
	for _, t := range analysis.Inputs {
		if name, ok := names.Table(t); isUnknown(t.String()) {
			r.unknown(line, "table", t.String())
		} else if ok && !strings.EqualFold(t.Name, "dual") {
			name = naming.Canonical(name)
			refs := []task.Ref{{Namespace: name.Namespace, Name: name.Name}}
			tables[t] = rows{inputs: refs, whole: refs}
		}
	}
	return r.resultOf(line, analysis, func(t *sql.Table) rows { return tables[t] })
}

// queryOver returns the rows of a query whose tables are other rows, by their names in lower case. Those with an empty name
// are the ones of any other table.
func (r *reader) queryOver(line int, dialect, text string, tables map[string]rows) rows {
	find := func(name string) rows {
		if found, ok := tables[strings.ToLower(name)]; ok {
			return found
		}
		return tables[""]
	}
	catalog := catalogFunc(func(table []string) []string { return find(element(table, len(table)-1)).names() })
	analysis := sql.Analyze(text, sql.Options{Dialect: dialect, Catalog: catalog})
	return r.resultOf(line, analysis, func(t *sql.Table) rows { return find(t.Name) })
}

type catalogFunc func(table []string) []string

func (f catalogFunc) Columns(table []string) ([]string, bool) {
	columns := f(table)
	return columns, columns != nil
}

// lastQuery returns that of an analysis, or nil.
func lastQuery(a *sql.Analysis) (query *sql.Target) {
	for _, flow := range a.Flows {
		if flow.Table.Kind == sql.QueryTable {
			query = flow
		}
	}
	return query
}

// resultOf returns the rows of the last query of an analysis.
func (r *reader) resultOf(line int, a *sql.Analysis, table func(*sql.Table) rows) rows {
	query := lastQuery(a)
	for _, statement := range a.Statements {
		if len(statement.Warnings) > 0 {
			r.problem(line, problem.QuerySyntax.New(statement.Warnings[0].Why()))
		}
	}
	for _, u := range a.Unresolved {
		if u.IsMissing() && !strings.HasPrefix(u.Name, "$") {
			r.problem(line, problem.QueryColumnUnknown.New(u.Name))
		}
	}
	if query == nil {
		r.problem(line, problem.QueryInvalid.New())
		return rows{}
	}
	return rowsOf(a, query, table)
}

// selectsStar reports whether a select list of a statement has a star.
func selectsStar(statement *syntax.Statement) (found bool) {
	isStar := func(item syntax.SelectItem) bool {
		_, is := item.Expr.(*syntax.Star)
		return is
	}
	syntax.Inspect(statement, func(n syntax.Node) bool {
		if s, ok := n.(*syntax.Select); ok && slices.ContainsFunc(s.Items, isStar) {
			found = true
		}
		return !found
	})
	return found
}

// rowsOf returns the rows of a query in an analysis.
func rowsOf(a *sql.Analysis, query *sql.Target, table func(*sql.Table) rows) (result rows) {
	isWhole := selectsStar(query.Statement.Tree)
	for _, t := range query.Inputs {
		in := table(t)
		result.inputs, result.from = append(result.inputs, in.inputs...), append(result.from, in.from...)
		if isWhole {
			result.whole = append(result.whole, in.whole...)
		}
	}
	flows := 0
	sources := func(list []sql.Source, expression string) (all []task.Source) {
		for _, s := range list {
			if s.Table == nil || s.Column == "*" {
				continue
			}
			for _, source := range table(s.Table).sourcesOf(s.Column) {
				if s.Kinds != sql.Identity {
					source.Kinds, source.Expression = s.Kinds.Names(), redact.SQL(expression)
				}
				source.Masking = source.Masking || s.Masked
				all = append(all, source)
				flows++
				budget.TaskFlows.Enforce(flows)
			}
		}
		return all
	}
	result.from = append(result.from, sources(query.Dependencies, "")...)
	for _, out := range query.Outputs {
		expression := a.Text[out.Expression.Start:out.Expression.End]
		if out.Star || unknownList(a, out) != "" {
			result.columns = nil
			result.changed = len(query.Outputs) > 1 || len(query.Inputs) != 1 || table(query.Inputs[0]).changed
			break
		}
		result.columns = append(result.columns, task.Column{Name: out.Name, From: sources(out.Sources, expression)})
	}
	return result
}
