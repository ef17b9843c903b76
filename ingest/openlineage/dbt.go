package openlineage

import (
	"regexp"
	"strings"

	"headwater/graph"
)

// dbtCreate matches a statement as dbt writes it to build a model. The groups are the name of the table and the query.
var dbtCreate = regexp.MustCompile(`(?is)\bcreate\s+(?:\w+\s+){0,4}?(?:table|view)\s+([^\s(]+)[^;]*?\bas\s*(\(.*\))[\s;]*$`)

// dbtModelQuery returns the query of a dbt model as a part of the model's run, if the event is about the statement that
// builds the model. With --consume-structured-logs, the events of a model have its tables but no SQL. Each statement is a job
// below it, which has SQL but no tables, and writes under a temporary name. Columns have lineage only with both.
func (e *event) dbtModelQuery() (graph.Delta, bool) {
	model := e.run.parent
	if e.job.content.Facts.Kind != "DBT" || e.job.kind.job != "SQL" || model.run == "" ||
		!strings.HasPrefix(model.job.Name, "model.") || len(e.inputs.list)+len(e.outputs.list) > 0 {
		return graph.Delta{}, false
	}
	match := dbtCreate.FindStringSubmatch(e.job.content.SQL)
	if match == nil {
		return graph.Delta{}, false
	}
	last := func(name string) string { return strings.Trim(name[strings.LastIndexByte(name, '.')+1:], "\"`[]") }
	if table := last(match[1]); !strings.Contains(table, "__dbt_tmp") && !strings.EqualFold(table, last(model.job.Name)) {
		return graph.Delta{}, false // a hook creates another table
	}
	content := graph.Content{SQL: match[2], Dialect: e.job.content.Dialect}
	return graph.Delta{Subject: model.job, Run: model.run, State: graph.Running, Content: content}, true
}
