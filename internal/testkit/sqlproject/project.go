// Package sqlproject generates projects of SQL models with data, and runs them in DuckDB. Tests use the database as the judge
// of what headwater concludes from the SQL alone.
package sqlproject

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"headwater/ingest/metadata"
	"headwater/ingest/task"
)

// Namespace is that of the tables, whose names in the graph are Schema, a dot and their name. Jobs is that of the tasks.
const (
	Namespace = "duckdb://warehouse"
	Schema    = "dw.main"
	Jobs      = "models"
)

// RunDate is replaced by the day in the SQL of a Daily model.
const RunDate = "${ds}"

// Days returns the days for which the sources have rows, in order.
func Days() (days []string) {
	for d := range 8 {
		days = append(days, time.Date(2026, 3, 1+d, 0, 0, 0, 0, time.UTC).Format(time.DateOnly))
	}
	return days
}

// A Kind is how a model is stored.
type Kind int

// The kinds of models.
const (
	Source Kind = iota // a table with given rows
	View               // CREATE OR REPLACE VIEW
	Table              // CREATE OR REPLACE TABLE … AS
	Insert             // a table with fixed columns, which its task empties and fills
	Daily              // a table with fixed columns, of which each run replaces the rows of one day
)

// A Column is a column with its type in DuckDB.
type Column struct{ Name, Type string }

// A Model is a table or view, with the task of the same name that writes it. Every model has the columns id, country and dt.
type Model struct {
	Name    string
	Kind    Kind
	Columns []Column
	// Inputs are the names of the models that it reads.
	Inputs []string
	// SQL is the script of its task. For a Source it is the statement that creates the table with its rows.
	SQL string
}

// A Project has sources, and models that follow their inputs.
type Project struct{ Sources, Models []Model }

// Generate returns a project with a number of models. It depends on nothing but its arguments.
func Generate(seed uint64, models int) *Project {
	g := generator{random: rand.New(rand.NewPCG(seed, 1))}
	p := &Project{Sources: []Model{
		source("orders", 1, "amount", "quantity", "status"),
		source("visits", 2, "seconds", "clicks", "channel"),
		source("refunds", 3, "refunded", "fee", "cause"),
	}}
	all := slices.Clone(p.Sources)
	for i := range models {
		// A third of the models read a source, so that the project is wide as well as deep.
		from := all
		if i%3 == 0 {
			from = p.Sources
		}
		m := g.model(fmt.Sprintf("m%02d", i), i, from[g.random.IntN(len(from))], all[g.random.IntN(len(all))])
		all, p.Models = append(all, m), append(p.Models, m)
	}
	return p
}

// source returns a source with two columns of numbers and one of text.
func source(name string, salt int, first, second, text string) Model {
	m := Model{Name: name, Columns: append(keys(), Column{first, "BIGINT"}, Column{second, "BIGINT"}, Column{text, "VARCHAR"})}
	m.SQL = fmt.Sprintf(`CREATE TABLE %s AS SELECT i AS id, ['JP', 'US', 'DE'][1 + i %% 3] AS country,
  DATE '%s' + (i %% %d)::INTEGER AS dt, (i * 37 + %d) %% 101 AS %s, (i * 11 + %[4]d) %% 17 AS %[6]s,
  ['a', 'b', 'c', 'd', 'e'][1 + (i + %[4]d) %% 5] AS %[7]s FROM range(96) r(i)`,
		name, Days()[0], len(Days()), salt, first, second, text)
	return m
}

func keys() []Column { return []Column{{"id", "BIGINT"}, {"country", "VARCHAR"}, {"dt", "DATE"}} }

// Messages returns what tells a server about the project: the schemas of tables that no task creates, and the tasks.
func (p *Project) Messages() (messages [][]byte) {
	for _, m := range slices.Concat(p.Sources, p.Models) {
		messages = append(messages, m.Messages()...)
	}
	return messages
}

// Messages returns what tells a server about one model.
func (m *Model) Messages() (messages [][]byte) {
	if m.Kind != View && m.Kind != Table {
		store := metadata.DataStore{Ref: metadata.Ref{Namespace: Namespace, Name: Schema + "." + m.Name}}
		for _, c := range m.Columns {
			store.Columns = append(store.Columns, metadata.Column{Name: c.Name, Type: c.Type})
		}
		messages = append(messages, store.Message())
	}
	if m.Kind != Source {
		t := task.Task{Namespace: Jobs, ID: m.Name, SQL: m.SQL, Dialect: "duckdb", Owner: "team-" + m.Name[len(m.Name)-1:],
			Database: task.Database{Namespace: Namespace, Schema: Schema}}
		messages = append(messages, t.Message())
	}
	return messages
}

// Script returns the SQL that runs the task of a model. A Daily one runs for each of the days.
func (m *Model) Script(days []string) string {
	if m.Kind != Daily {
		return m.SQL
	}
	runs := make([]string, len(days))
	for i, day := range days {
		runs[i] = strings.ReplaceAll(m.SQL, RunDate, day)
	}
	return strings.Join(runs, ";\n")
}
