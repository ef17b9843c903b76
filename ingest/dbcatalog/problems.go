package dbcatalog

import (
	"iter"
	"slices"
	"strings"
	"unicode"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/derive"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

// schemas has the columns of the tables of a listing.
type schemas struct {
	columns map[graph.ID][]string
	// homonyms has the names of columns that share an ID, because they differ only in case.
	homonyms map[graph.ID][]string
	// hidden has the columns that exist although columns lacks them.
	hidden map[graph.ID]bool
}

func schemasOf(tables []*metadata.DataStore) schemas {
	s := schemas{columns: map[graph.ID][]string{}, homonyms: map[graph.ID][]string{}}
	for _, t := range tables {
		if len(t.Columns) == 0 {
			continue
		}
		id := naming.Respell(t.In("")).ID()
		names := slices.Grow(s.columns[id], len(t.Columns))
		for i := range t.Columns {
			names = append(names, t.Columns[i].Name)
		}
		s.columns[id] = names
		if !hasLetter(names, unicode.IsLower) || !hasLetter(names, unicode.IsUpper) {
			continue // as in most tables, no two names can differ in case
		}
		spellings := map[string][]string{}
		for _, c := range t.Columns {
			key := strings.ToLower(c.Name)
			if spellings[key] = append(spellings[key], c.Name); len(spellings[key]) > 1 {
				s.homonyms[id.Column(key)] = spellings[key]
			}
		}
	}
	return s
}

func hasLetter(names []string, is func(rune) bool) bool {
	return slices.ContainsFunc(names, func(name string) bool { return strings.ContainsFunc(name, is) })
}

func (s schemas) columnsOf(table graph.Name) ([]string, bool) {
	columns, ok := s.columns[table.ID()]
	return columns, ok
}

// sqlProblems returns why the lineage of a task's SQL is incomplete: a statement cannot be parsed, is built when it runs,
// queries another system, or uses a column that is missing or cannot be told from another.
func (s schemas) sqlProblems(step *task.Step, analysis *sql.Analysis, names *derive.Names) []ingest.Problem {
	problems := step.SyntaxProblems(analysis)
	for _, u := range analysis.Unresolved {
		table, isStored := names.DataStore(u.Table)
		switch line := step.Line(int(u.Start)); {
		case u.Name == "EXECUTE":
			problems = append(problems, ingest.Problem{Line: line}.Because(u.Why()))
		case isStored && s.hidden[table.ID().Column(lastPart(u.Name))]:
		case u.IsForeign(), u.IsMissing() && u.Table != nil: // a name without a table may be a variable of the server
			problems = append(problems, ingest.Problem{Line: line}.Because(problem.About.New(u.Name, u.Why())))
		}
	}
	for _, st := range analysis.Statements {
		if other, ok := st.Tree.Body.(*syntax.Other); ok && strings.HasPrefix(other.Verb, "PREPARE") { // from a variable
			problems = append(problems,
				ingest.Problem{Line: step.Line(int(st.Start))}.Because(problem.DynamicStatement.New()))
		}
	}
	problems = append(problems, s.homonymProblems(names.UsedColumns(analysis))...)
	for i := range problems {
		problems[i] = problems[i].Because(problems[i].Why().Edit(redact.Text))
	}
	return slices.Compact(problems)
}

// homonymProblems returns a problem for each column in use that the graph cannot tell from another of its table.
func (s schemas) homonymProblems(used iter.Seq2[graph.Name, string]) (problems []ingest.Problem) {
	if len(s.homonyms) == 0 {
		return nil
	}
	for table, column := range used {
		if same := s.homonyms[table.ID().Column(column)]; same != nil {
			p := ingest.Problem{}.Because(problem.ColumnsDifferInCase.New(strings.Join(same, " and "), table.Name))
			if !slices.Contains(problems, p) {
				problems = append(problems, p)
			}
		}
	}
	return problems
}
