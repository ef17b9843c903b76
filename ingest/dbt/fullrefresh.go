package dbt

import (
	"slices"
	"strings"

	"headwater/ingest/internal/models"
	"headwater/ingest/sql"
)

// addFullRefresh gives an incremental model a second job for its first run, if that has sources which later runs lack.
// If its SQL is not fully known, these stay parents of the model, without columns.
func (p *project) addFullRefresh(n *node) {
	e := p.newEvaluation(n, true)
	e.fullRefresh = true
	first, _, err := e.renderSQL(n.template)
	if !e.problem(err).IsZero() || models.Extends(n.CompiledCode, first) {
		return
	}
	later := p.sourcesIn(n.CompiledCode)
	isNew := func(source string) bool {
		_, found := slices.BinarySearch(later, source)
		return !found
	}
	if !slices.ContainsFunc(p.sourcesIn(first), isNew) {
		return
	}

	statement := "CREATE OR REPLACE TABLE " + e.settle(p.relationOf(n).String()) + " AS\n" + first
	n.hooks = append(n.hooks, models.Hook{Name: "full_refresh", SQL: statement})
	p.sqlBytes += len(statement)
	for _, parent := range n.parents {
		name := e.settle(parent.project.relationOf(parent).String())
		if hasName(first, name) && !hasName(n.CompiledCode, name) {
			n.firstRunOnly = append(n.firstRunOnly, parent.Table())
		}
	}
}

// sourcesIn returns the tables that a query reads, and each pair of an output and one of its sources, sorted.
func (p *project) sourcesIn(query string) (all []string) {
	for _, f := range sql.Analyze(query, sql.Options{Dialect: p.dialect()}).Flows {
		for _, t := range f.Inputs {
			all = append(all, strings.ToLower(t.String()))
		}
		for _, out := range f.Outputs {
			for _, s := range out.Sources {
				if s.Table != nil && s.Kinds&sql.Direct != 0 {
					all = append(all, strings.ToLower(out.Name+" "+s.Table.String()+" "+s.Column))
				}
			}
		}
	}
	slices.Sort(all)
	return all
}

// hasName reports whether SQL has the whole name of a table outside of its comments.
func hasName(text, name string) bool {
	isSeparator := func(r rune) bool { return strings.ContainsRune(" \t\r\n(),;", r) }
	return slices.Contains(strings.FieldsFunc(sqlComment.ReplaceAllString(text, " "), isSeparator), name)
}
