package dbcatalog

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/derive"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/ingest/task"
)

// schemas has the columns of the tables of a listing.
type schemas struct {
	tables map[graph.ID][]*metadata.DataStore
	// homonyms caches the results of homonymsIn.
	homonyms map[graph.Name]map[string][]string
	// hidden has the columns that exist although their tables lack them.
	hidden map[graph.ID]bool
}

func schemasOf(tables []*metadata.DataStore) schemas {
	s := schemas{tables: make(map[graph.ID][]*metadata.DataStore, len(tables))}
	s.homonyms = map[graph.Name]map[string][]string{}
	for _, t := range tables {
		id := naming.Respell(t.In("")).ID()
		s.tables[id] = append(s.tables[id], t)
	}
	return s
}

func (s schemas) columnsOf(table graph.Name) (columns []string, ok bool) {
	for _, t := range s.tables[table.ID()] {
		columns = slices.Grow(columns, len(t.Columns))
		for i := range t.Columns {
			columns = append(columns, t.Columns[i].Name)
		}
	}
	return columns, len(columns) > 0
}

// homonymsIn returns the columns of a table that differ only in case, by their name in lower case.
func (s schemas) homonymsIn(table graph.Name) map[string][]string {
	homonyms, ok := s.homonyms[table]
	if ok {
		return homonyms
	}
	homonyms = map[string][]string{}
	for _, t := range s.tables[table.ID()] {
		spellings := make(map[string][]string, len(t.Columns))
		for _, c := range t.Columns {
			key := strings.ToLower(c.Name)
			spellings[key] = append(spellings[key], c.Name)
			if len(spellings[key]) > 1 {
				homonyms[key] = spellings[key]
			}
		}
	}
	s.homonyms[table] = homonyms
	return homonyms
}

// sqlProblems returns why the lineage of a task's SQL is incomplete: a statement cannot be parsed, is built when it runs,
// queries another system, or uses a column that is missing or cannot be told from another.
func (s schemas) sqlProblems(step *task.Step, analysis *sql.Analysis, names *derive.Names) []ingest.Problem {
	problems := step.SyntaxProblems(analysis)
	for _, u := range analysis.Unresolved {
		table, isStored := names.DataStore(u.Table)
		switch line := step.Line(int(u.Start)); {
		case u.Name == "EXECUTE":
			problems = append(problems, ingest.Problem{Line: line, Reason: u.Reason})
		case isStored && s.hidden[table.ID().Column(lastPart(u.Name))]:
		case u.IsForeign(), u.IsMissing() && u.Table != nil: // a name without a table may be a variable of the server
			problems = append(problems, ingest.Problem{Line: line, Reason: u.Name + ": " + u.Reason})
		}
	}
	for _, st := range analysis.Statements {
		if other, ok := st.Tree.Body.(*syntax.Other); ok && strings.HasPrefix(other.Verb, "PREPARE") { // from a variable
			problems = append(problems, ingest.Problem{Line: step.Line(int(st.Start)), Reason: "the statement is only known when the script runs"})
		}
	}
	problems = append(problems, s.homonymProblems(names.UsedColumns(analysis))...)
	for i := range problems {
		problems[i].Reason = redact.Text(problems[i].Reason)
	}
	return slices.Compact(problems)
}

// homonymProblems returns a problem for each column in use that the graph cannot tell from another of its table.
func (s schemas) homonymProblems(used iter.Seq2[graph.Name, string]) (problems []ingest.Problem) {
	for table, column := range used {
		if same := s.homonymsIn(table)[strings.ToLower(column)]; same != nil {
			p := ingest.Problem{Reason: fmt.Sprintf("the columns %s of %s differ only in case, so they are shown as one",
				strings.Join(same, " and "), table.Name)}
			if !slices.Contains(problems, p) {
				problems = append(problems, p)
			}
		}
	}
	return problems
}
