package main

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"headwater/ingest/task"
	"headwater/internal/apiclient"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/sqlproject"
)

func TestNestedLineageAgreesWithDuckDB(t *testing.T) {
	longtest.SkipShortRace(t)
	sqlproject.Require(t)
	judgePipelines(t, "duckdb", longtest.Sizes(200, 10, 3), func(steps []sqlproject.Step) map[string]string {
		result := sqlproject.Run(t, steps)
		for _, step := range steps {
			if message := result.Errors[step.Name]; message != "" {
				t.Fatalf("%s\n%s", step.SQL, message)
			}
		}
		return result.Output
	})
}

// sparkRunner runs the steps on its input, and prints the first column of the last result of each.
const sparkRunner = `
import json, sys
from pyspark.sql import SparkSession
spark = SparkSession.builder.master("local[1]").config(map={
    "spark.ui.enabled": "false", "spark.driver.host": "127.0.0.1", "spark.sql.shuffle.partitions": "1",
    "spark.sql.legacy.createHiveTableByDefault": "false"}).getOrCreate()
output = {}
for step in json.load(sys.stdin):
    for statement in step["SQL"].split(";"):
        output[step["Name"]] = "\n".join(row[0] for row in spark.sql(statement).collect())
json.dump(output, sys.stdout)
spark.stop()
`

func TestNestedLineageAgreesWithSpark(t *testing.T) {
	python := os.Getenv("HEADWATER_PYSPARK")
	if python == "" {
		t.Skip("HEADWATER_PYSPARK is not set to a Python that has pyspark")
	}
	judgePipelines(t, "spark", 20, func(steps []sqlproject.Step) (output map[string]string) {
		input, _ := json.Marshal(steps)
		var log bytes.Buffer
		cmd := exec.CommandContext(t.Context(), python, "-c", sparkRunner)
		cmd.Dir, cmd.Stdin, cmd.Stderr = t.TempDir(), bytes.NewReader(input), &log
		cmd.Env = append(cmd.Environ(), "SPARK_LOCAL_IP=127.0.0.1")
		printed, err := cmd.Output()
		if err != nil || json.Unmarshal(printed, &output) != nil {
			t.Fatalf("running Spark: %v\n%s\n%s", err, printed, &log)
		}
		return output
	})
}

// judgePipelines compares the lineage of n pipelines with what changes when an engine runs them.
func judgePipelines(t *testing.T, dialect string, n int, engine func([]sqlproject.Step) map[string]string) {
	var pipelines []sqlproject.Pipeline
	var steps []sqlproject.Step
	row := map[string]string{"duckdb": "to_json(t)::STRING", "spark": "to_json(struct(*))"}[dialect]
	for seed := range n {
		p := sqlproject.GeneratePipeline(seed, dialect)
		pipelines = append(pipelines, p)
		steps = append(steps, p.Source, sqlproject.Step{Name: "rows", SQL: p.Rows})
		for _, job := range p.Jobs {
			job.SQL += fmt.Sprintf(";\nSELECT hex(%s) FROM %s AS t", row, job.Name)
			steps = append(steps, job)
		}
	}
	output := engine(steps)

	j := judge{url: serveForTest(t)}
	var down, up agreement
	for _, p := range pipelines {
		values := leafValues{}
		for _, job := range append([]sqlproject.Step{p.Source, p.Reader}, p.Jobs...) {
			definition := task.Task{Namespace: sqlproject.Jobs, ID: job.Name, SQL: job.SQL, Dialect: dialect,
				Database: task.Database{Namespace: sqlproject.Namespace, Schema: sqlproject.Schema}}
			post(t, j.url, "["+string(definition.Message())+"]")
			values.addRows(t, job.Name, output[job.Name])
		}

		// Walk down from each field of the source, and up from each column of the last table.
		sources := map[string][]string{}
		for leaf := range values {
			if strings.HasPrefix(leaf, p.Jobs[len(p.Jobs)-1].Name+"#") {
				sources[leaf] = j.reached(t, leaf, "--up")
			}
		}
		for i, field := range p.Fields {
			field = p.Source.Name + "#" + field
			reached := j.reached(t, field, "--down")
			for leaf, byID := range values {
				changes := !slices.Equal(byID[0], byID[i+1])
				down.add(t, changes, reached, field, leaf)
				if list, ok := sources[leaf]; ok {
					up.add(t, changes, list, leaf, field)
				}
			}
		}
		if t.Failed() {
			t.Fatal(p.Source, p.Jobs)
		}
	}
	for direction, a := range map[string]agreement{"downstream": down, "upstream": up} {
		t.Logf("%d pipelines, %s: %d pairs, %d named, %d change", n, direction, a.pairs, a.named, a.changed)
		if a.changed == 0 || a.changed*100 < a.named*95 {
			t.Errorf("%s: less than 95%% of the named outputs change", direction)
		}
	}
}

// reached returns the columns and fields that have the values of another, or give them to it, as table#path.
func (j judge) reached(t *testing.T, from, direction string) (names []string) {
	var answer struct {
		Lineage struct {
			Nodes []struct{ Node apiclient.Node }
		}
	}
	j.command(t, &answer, "lineage", from, direction, "--values-only", "--depth", "20")
	for _, n := range answer.Lineage.Nodes {
		names = append(names, modelOf(n.Node)+"#"+n.Node.Path)
	}
	return names
}

// An agreement counts pairs of a field of the source and an innermost field of an output.
type agreement struct{ pairs, named, changed int }

// add counts a pair. A walk that reaches a struct names all of its fields.
func (a *agreement) add(t *testing.T, changes bool, reached []string, from, to string) {
	isNamed := slices.ContainsFunc(reached, func(name string) bool { return strings.HasPrefix(to+".", name+".") })
	a.pairs++
	if isNamed {
		a.named++
	}
	if changes {
		a.changed++
	}
	if changes && !isNamed {
		t.Errorf("the walk from %s lacks %s; it has %v", from, to, reached)
	}
}

// leafValues has the sorted values of each innermost field, by table#path and by the ID of the row.
type leafValues map[string]map[int][]string

// addRows adds the rows of a table, each of which is a line with JSON in hexadecimal.
func (l leafValues) addRows(t *testing.T, table, lines string) {
	for line := range strings.FieldsSeq(lines) {
		var row map[string]any
		text, err := hex.DecodeString(line)
		if err != nil || json.Unmarshal(text, &row) != nil {
			t.Fatalf("%s has the row %s", table, line)
		}
		for column, v := range row {
			l.add(table+"#"+column, int(row["id"].(float64)), v)
		}
	}
}

func (l leafValues) add(path string, id int, value any) {
	switch v := value.(type) {
	case map[string]any:
		for key, field := range v {
			l.add(path+"."+key, id, field)
		}
	case []any:
		for _, element := range v {
			l.add(path, id, element)
		}
	case string:
		var object map[string]any
		if json.Unmarshal([]byte(v), &object) == nil {
			l.add(path, id, object)
			return
		}
		if l[path] == nil {
			l[path] = map[int][]string{}
		}
		l[path][id] = append(l[path][id], v)
		slices.Sort(l[path][id])
	}
}
