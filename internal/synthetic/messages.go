package synthetic

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"headwater/graph"
)

// earlierRuns is the length of the run history that every tenth task has.
const earlierRuns = 4

// Messages returns everything that a platform's systems send about a task. The scheduler sends an event with SQL and
// descriptions. For some tasks it also sends earlier runs and the start of the last one. Half of the tasks that stay
// within Hive also appear in a repository and a query log.
func Messages(t Task) (all [][]byte) {
	for day := earlierRuns; day > 0 && t.Index%10 == 0; day-- {
		earlier := t
		earlier.Start, earlier.Run = t.Start.AddDate(0, 0, -day), fmt.Sprintf("f%x%s", day, t.Run[2:])
		all = append(all, AppendSQLEvent(nil, earlier))
	}
	if t.Index%10 == 0 {
		all = append(all, startEvent(t))
	}
	all = append(all, AppendSQLEvent(nil, t))

	namespace := t.Output.Namespace
	isElsewhere := func(in Table) bool { return in.Namespace != namespace }
	if t.Index%2 == 1 || len(t.Inputs) == 0 || !strings.HasPrefix(namespace, "hive:") ||
		slices.ContainsFunc(t.Inputs, isElsewhere) {
		return all
	}
	type object = map[string]any
	for _, message := range []object{
		{"task": object{
			"namespace": "repository", "id": "sql/" + t.Name + ".sql", "type": "sql", "sql": t.SQL(), "dialect": "hive",
			"owner": fmt.Sprint("team-", t.Index%40), "database": object{"namespace": namespace},
		}},
		{"query": object{
			"namespace": namespace, "user": "etl", "session": t.Run, "time": t.Start, "statement": t.SQL(),
		}},
	} {
		text, _ := json.Marshal(message) // it has only strings and a time
		all = append(all, text)
	}
	return all
}

// SQL returns a Hive statement with the task's column lineage. It is empty if the task has no inputs.
func (t Task) SQL() string {
	if len(t.Inputs) == 0 {
		return ""
	}
	column := func(s TaskSource) string { return fmt.Sprintf("t%d.`%s`", s.Input, s.Column) }
	var items []string
	for _, c := range t.Columns {
		var terms []string
		for _, s := range c.Sources {
			switch {
			case s.Kinds&graph.Aggregation != 0:
				terms = append(terms, "max("+column(s)+") over ()")
			case s.Kinds&graph.Transformation != 0:
				terms = append(terms, "trim("+column(s)+")")
			default:
				terms = append(terms, column(s))
			}
		}
		items = append(items, strings.Join(terms, " || ")+" as `"+c.Name+"`")
	}
	sql := fmt.Sprintf("insert overwrite table %s\nselect %s\nfrom %s t0",
		t.Output.Name, strings.Join(items, ",\n  "), t.Inputs[0].Name)
	filter := ""
	for _, key := range t.Keys {
		switch {
		case key.Kinds == graph.Filter:
			filter = "\nwhere " + column(key) + " is not null"
		case key.Input > 0:
			first := TaskSource{Column: t.Inputs[0].Columns[0]}
			sql += fmt.Sprintf("\njoin %s t%d on %s = %s",
				t.Inputs[key.Input].Name, key.Input, column(key), column(first))
		}
	}
	return sql + filter
}

// description returns a sentence about the task's output.
func (t Task) description() string {
	return fmt.Sprintf("One row for each %s and %s, with its %s. Rebuilt every night.", subjects[t.Index%len(subjects)],
		subjects[t.Index/len(subjects)%len(subjects)], measures[t.Index%len(measures)])
}

// startEvent returns the event that gives the run of a task a duration of up to half an hour.
func startEvent(t Task) []byte {
	const format = `{"eventType":"START","eventTime":%q,%s,"run":{"runId":%q},` +
		`"job":{"namespace":"scheduler","name":%q}}`
	began := t.Start.Add(-time.Duration(1+t.Index%1801) * time.Second)
	return fmt.Appendf(nil, format, began.Format(time.RFC3339Nano), envelope, t.Run, t.Name)
}
