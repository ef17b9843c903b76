package dbt

import (
	"slices"
	"strings"

	"headwater/ingest/internal/models"
	"headwater/ingest/sql"
)

// includeTemporaries puts the statements that fill a model's temporary tables before its query. dbt runs them in the
// same session, from run_query or a pre_hook. A hook that does nothing else is no job of its own.
func includeTemporaries(m *models.Model, dialect string) {
	query := models.Model{SQL: m.SQL}
	var before strings.Builder
	m.Hooks = slices.DeleteFunc(slices.Clone(m.Hooks), func(h models.Hook) bool {
		if h.Name == "post_hook" {
			return false
		}
		var statements []string
		isRead := false
		for _, t := range sql.Analyze(h.SQL, sql.Options{Dialect: dialect}).Targets {
			if parts := t.Table.Parts; t.Table.Temporary && len(parts) > 0 {
				statements = append(statements, t.Statement.In(h.SQL)+"\n;\n")
				isRead = isRead || query.MayRead(parts[len(parts)-1])
			}
		}
		if isRead {
			before.WriteString(strings.Join(slices.Compact(statements), ""))
		}
		return isRead && h.Problem.IsZero() && !models.MovesData(h.SQL, dialect)
	})

	m.SQL = before.String() + m.SQL
	if added := strings.Count(before.String(), "\n"); added > 0 && m.Lines != nil {
		m.Lines = append(slices.Repeat([]int{1}, added), m.Lines...)
	}
}
