package task

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestSchemaHasAllMembers(t *testing.T) {
	text, err := os.ReadFile("../../docs/task.schema.json")
	var schema struct {
		Defs map[string]struct{ Properties map[string]any } `json:"$defs"`
	}
	if err != nil || json.Unmarshal(text, &schema) != nil {
		t.Fatal("the schema can't be read", err)
	}
	for name, value := range map[string]any{"task": Task{}, "dataset": Dataset{}, "column": Column{}, "source": Source{}} {
		var want []string
		for _, f := range reflect.VisibleFields(reflect.TypeOf(value)) {
			if member, _, _ := strings.Cut(f.Tag.Get("json"), ","); member != "" {
				want = append(want, member)
			}
		}
		if slices.Sort(want); !slices.Equal(slices.Sorted(maps.Keys(schema.Defs[name].Properties)), want) {
			t.Errorf("the members of %s in the schema are not %v", name, want)
		}
	}
}

func TestDocumentedTasksAreValid(t *testing.T) {
	text, _ := os.ReadFile("../../docs/reference/task-definitions.md")
	examples := regexp.MustCompile("(?s)```json\n(.*?)```").FindAllSubmatch(text, -1)
	if len(examples) == 0 {
		t.Fatal("there are no examples")
	}
	for _, example := range examples {
		if task, rejected := Unmarshal(example[1]); task == nil || len(rejected) > 0 {
			t.Errorf("%s: %v", example[1], rejected)
		}
	}
}

func TestInvalidTasks(t *testing.T) {
	for members, want := range map[string]string{
		`"deadline": "6am"`:         "$.task.deadline: must be a time of day",
		`"timeZone": "Mars"`:        "$.task.timeZone",
		`"cost": "high"`:            "$.task.cost: must be a number",
		`"inputs": [{"name": "a"}]`: "$.task.inputs[0]: needs a namespace",
		`"upstream": "a"`:           "$.task.upstream: must be an array",
		`"updatedAt": "yesterday"`:  "$.task.updatedAt: must be a time like",
		`"shedule": "0 * * * *"`:    "$.task.shedule: is not a known member",
	} {
		if _, rejected := Unmarshal([]byte(`{"task": {"namespace": "n", "id": "t", ` + members + `}}`)); !strings.Contains(fmt.Sprint(rejected), want) {
			t.Errorf("%s: got %v, want %s", members, rejected, want)
		}
	}
}
