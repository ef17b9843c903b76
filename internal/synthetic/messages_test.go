package synthetic

import (
	"encoding/json"
	"slices"
	"testing"

	"headwater/ingest/sql"
)

func TestSQLHasTheLineageOfItsTask(t *testing.T) {
	p, counts := Platform{Tasks: 200, Seed: 1, Changing: 300}, map[int]bool{}
	for i := range p.Tasks {
		task := p.Task(i, 1)
		var got, want []string
		for _, c := range task.Columns {
			for _, s := range c.Sources {
				want = append(want, task.Inputs[s.Input].Name+"."+s.Column+">"+c.Name)
			}
		}
		for _, flow := range sql.Analyze(task.SQL(), sql.Options{Dialect: "hive"}).Flows {
			for _, out := range flow.Outputs {
				for _, s := range out.Sources {
					got = append(got, s.Table.String()+"."+s.Column+">"+out.Name)
				}
			}
		}
		slices.Sort(got)
		if slices.Sort(want); !slices.Equal(got, want) {
			t.Fatalf("%s\n got %v\nwant %v", task.SQL(), got, want)
		}
		messages := Messages(task)
		counts[len(messages)] = true
		if slices.ContainsFunc(messages, func(m []byte) bool { return !json.Valid(m) }) {
			t.Fatalf("invalid JSON in %s", messages)
		}
	}
	if !counts[1] || !counts[3] || !counts[2+earlierRuns] {
		t.Errorf("no task has three sources or earlier runs: the numbers of messages are %v", counts)
	}
}
