package derive

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/sql"
	"headwater/internal/fieldpath"
)

// The kinds of processes, by where their events take lineage from. What an engine reports comes from its plan, so it
// knows more than the text of the SQL: which tables a view stands on, for instance. What an orchestrator reports of columns
// comes from a parser that only saw the text, and that takes the names of subqueries for tables.
var (
	engines       = []string{"SPARK", "FLINK", "HIVE", "TRINO", "PRESTO", "DORIS", "STARROCKS", "IMPALA", "BIGQUERY", "SNOWFLAKE", "DATABRICKS"}
	orchestrators = []string{"AIRFLOW", "DBT", "DAGSTER", "PREFECT"}
	// definedKinds are those of files, whose tables a scan describes.
	definedKinds = []string{"DBT", "SQLMESH", "DATAFORM", "SQL", "SHELL", "PYTHON", "JAVA", "SCALA", "NOTEBOOK", "AIRFLOW"}
)

// IsEngine reports whether a process of this kind reports all tables that it reads and writes, under their own names.
func IsEngine(kind string) bool { return slices.Contains(engines, kind) }

// parsesText reports whether a process of this kind takes the lineage of columns from the text of its SQL.
func parsesText(kind string) bool { return slices.Contains(orchestrators, kind) }

// reconcile removes what the process itself reports better from what was derived, and adds what it reports where the SQL
// alone tells too little.
func (m *contentBuilder) reconcile() {
	for i := range m.result.Writes {
		w := &m.result.Writes[i]
		for j := range m.reported.Writes {
			r := &m.reported.Writes[j]
			if !isAnyOf(r, []graph.Name{w.Name}) {
				continue
			}
			if m.names.kind == "DBT" && len(r.Facts.Columns) < len(w.Facts.Columns) {
				addDocumented(w.Facts.Columns, r.Facts.Columns)
			} else if len(r.Facts.Columns) > 0 {
				w.Facts.Columns = nil // what the process reports has types
			}
			switch l := r.Lineage; {
			case l == nil:
			case !l.BySQL:
				w.Lineage, w.Facts = &graph.Lineage{Complete: true}, graph.Facts{}
			case len(l.Columns) > 0:
				w.Lineage.Columns = slices.DeleteFunc(w.Lineage.Columns, func(c graph.ColumnLineage) bool {
					column := graph.OutermostColumn(c.Column)
					return hasSources(r, c.Column) || column != c.Column && hasSources(r, column)
				})
				if len(l.Inputs) > 0 {
					w.Lineage.Inputs = nil
				}
				if m.stars[w.Name] { // the process knows the columns of the star
					w.Lineage.Inputs = slices.DeleteFunc(w.Lineage.Inputs, func(s graph.Source) bool { return s.Name.Column == "" && mentions(l, s.Name) })
				}
			}
			if r.Overruled != nil && m.stars[w.Name] {
				m.addReported(w, r.Overruled)
			}
		}
	}
}

// addDocumented adds types and descriptions to the columns of a model. Without its catalog, dbt reports only those that are documented.
func addDocumented(columns, documented []graph.Field) {
	for i := range columns {
		if j := slices.IndexFunc(documented, func(f graph.Field) bool { return strings.EqualFold(f.Path, columns[i].Path) }); j >= 0 {
			columns[i].Type, columns[i].Description = documented[j].Type, documented[j].Description
		}
	}
}

// addReported adds the columns that only the process reports, as far as their sources are tables that the SQL reads. It is
// for a star over tables whose columns are not known.
func (m *contentBuilder) addReported(w *graph.Dataset, l *graph.Lineage) {
	for _, c := range l.Columns {
		if columnOf(w.Lineage, c.Column) != nil {
			continue
		}
		c.Inputs = slices.DeleteFunc(slices.Clone(c.Inputs), func(s graph.Source) bool {
			return !slices.ContainsFunc(m.result.Reads, func(r graph.Dataset) bool { return same(r.Name, s.Name.DataStore()) })
		})
		if len(c.Inputs) > 0 {
			w.Lineage.Columns = append(w.Lineage.Columns, c)
		}
	}
}

func columnOf(l *graph.Lineage, name string) *graph.ColumnLineage {
	for i := range l.Columns {
		if strings.EqualFold(l.Columns[i].Column, name) {
			return &l.Columns[i]
		}
	}
	return nil
}

// throughView returns the column that the SQL of an engine reads through a view. The engine reports which tables the view
// stands on, but not the view: if exactly one table that the SQL does not name has such a column, it is taken to be that.
func (m *contentBuilder) throughView(t *sql.Table, column string) (graph.Source, bool) {
	if t == nil || t.Temporary || t.Kind != sql.BaseTable || column == "*" || !IsEngine(m.names.kind) || m.reported == nil {
		return graph.Source{}, false
	}
	named := m.names.tables(slices.Concat(m.analysis.Inputs, m.analysis.Outputs))
	var found []graph.Name
	for i := range m.reported.Reads {
		r := &m.reported.Reads[i]
		has := slices.ContainsFunc(r.Facts.Columns, func(f graph.Field) bool { return fieldpath.Within(column, f.Path) })
		if has && !isAnyOf(r, named) {
			found = append(found, r.Name.Of(column))
		}
	}
	if len(found) != 1 {
		return graph.Source{}, false
	}
	return graph.Source{Name: found[0], Kinds: graph.Other, Detail: "view " + t.String()}, true
}

// hasReportedLineage reports whether the process itself reports the sources of a table's columns.
func (m *contentBuilder) hasReportedLineage(n graph.Name) bool {
	for i := 0; m.reported != nil && i < len(m.reported.Writes); i++ {
		r := &m.reported.Writes[i]
		if l := r.Lineage; l != nil && (!l.BySQL || len(l.Columns) > 0) && isAnyOf(r, []graph.Name{n}) {
			return true
		}
	}
	return false
}
