package parser

import (
	"fmt"
	"strings"
	"testing"

	"headwater/ingest/task"
	"headwater/internal/budget"
)

func TestTasksEndAtALimit(t *testing.T) {
	repeat := strings.Repeat
	config := func(kind, text string) task.Task { return task.Task{Type: kind, Config: task.Text(text)} }
	var product task.Task
	for i := range 1001 {
		d := task.Dataset{Ref: task.Ref{Namespace: "n", Name: fmt.Sprint(i)}}
		product.Inputs, product.Outputs = append(product.Inputs, d), append(product.Outputs, d)
	}
	stars := "create table t as with c0 as (select struct(1 a, 2 b) s)"
	for i := range 30 {
		stars += fmt.Sprintf(", c%d as (select * from c%d x, c%[2]d y)", i+1, i)
	}
	var read, written []string
	for i := range 1000 {
		read, written = append(read, fmt.Sprint("a", i)), append(written, fmt.Sprint("x as o", i))
	}
	all, each := "select concat("+strings.Join(read, ",")+") x from t", "select "+strings.Join(written, ",")+" from c"
	ranges := `{"job": {"content": [{"reader": {"name": "mysqlreader", "parameter": {"connection": [{"table": ["o_[0-2000000000]"]}]}}}]}}`
	for name, c := range map[string]struct {
		task task.Task
		want *budget.Limit
	}{
		"text":             {task.Task{SQL: repeat(" ", budget.TaskText.Max()+1)}, budget.TaskText},
		"variable_in_sql":  {task.Task{SQL: repeat("${v}", 100)}, budget.Task.Output},
		"variable_of_psql": {task.Task{Dialect: "postgres", SQL: "\\set a b\nselect " + repeat(":v,", 100)}, budget.Task.Output},
		"variable_in_job":  {config("seatunnel", `source { a = "`+repeat("${v}", 100)+`" }`), budget.Task.Output},
		"parameter":        {config("azkaban", "nodes: [{name: a, type: command, config: {command: '"+repeat("${v}", 100)+"'}}]"), budget.Task.Output},
		"deep_hocon":       {config("seatunnel", "a = "+repeat("[", 101)), budget.ConfigDepth},
		"alias_in_itself":  {config("flink-cdc", "source: &a [*a]"), budget.ConfigDepth},
		"deep_script":      {config("shell", repeat("$(", 20_000)), budget.ShellFrames},
		"long_script":      {config("shell", repeat("$a", 1_000_001)), budget.ShellTokens},
		"stars":            {task.Task{SQL: stars + " select * from c30"}, budget.SQLStars},
		"flows":            {task.Task{SQL: "create table z as with c as (" + all + ") " + each}, budget.SQLFlows},
		"temporary_flows":  {task.Task{SQL: "create temporary table c as " + all + "; create table z as " + each}, budget.SQLFlows},
		"columns":          {task.Task{SQL: "create table z as " + repeat("select "+strings.Join(read, ",")+" from t union all ", 501) + "select 1"}, budget.SQLColumns},
		"ranges":           {config("datax", ranges), budget.TaskRanges},
		"product":          {product, budget.TaskFlows},
	} {
		t.Run(name, func(t *testing.T) {
			c.task.Namespace, c.task.ID, c.task.Variables = "n", "t", map[string]task.Text{"v": task.Text(repeat("a", 500_000))}
			if _, problems, _ := c.task.Content("", Parse(&c.task)); !strings.Contains(fmt.Sprint(problems), c.want.String()) {
				t.Errorf("got %.300v, want the limit of %v", problems, c.want)
			}
		})
	}
}

func TestVariablesUseOthersWithinTheBudget(t *testing.T) {
	one := task.Task{Namespace: "n", ID: "t", SQL: "select ${self} from ${table}", Variables: map[string]task.Text{
		"table": "${db}.orders", "db": "${env}_dw", "env": "prod", "self": "a${self}",
	}}
	if c, _, _ := one.Content("", Parse(&one)); !strings.Contains(c.SQL, "select a${self} from prod_dw.orders") {
		t.Errorf("got %s", c.SQL)
	}
	one.SQL = "select ${v0}"
	for i := range 50 {
		one.Variables[fmt.Sprint("v", i)] = task.Text(fmt.Sprintf("${v%d}${v%[1]d}", i+1))
	}
	if _, problems, _ := one.Content("", Parse(&one)); !strings.Contains(fmt.Sprint(problems), budget.Task.Output.String()) {
		t.Errorf("got %.300v", problems)
	}
}
