package synthetic

import (
	"strconv"
	"time"

	"headwater/graph"
)

const (
	producer = `"_producer":"https://headwater.invalid","_schemaURL":"https://openlineage.io/spec/facets/`
	envelope = `"producer":"https://headwater.invalid","schemaURL":"https://openlineage.io/spec/2-0-2/OpenLineage.json#/$defs/RunEvent"`
)

// AppendEvent appends the OpenLineage event of a task's run to b. It does not use encoding/json, since benchmarks need
// millions of events.
func AppendEvent(b []byte, t Task) []byte { return appendEvent(b, t, "") }

// AppendSQLEvent is like AppendEvent, but adds the task's SQL and descriptions. As on real platforms, only Spark tasks
// report their column lineage too.
func AppendSQLEvent(b []byte, t Task) []byte { return appendEvent(b, t, t.SQL()) }

func appendEvent(b []byte, t Task, sql string) []byte {
	w := eventWriter{b}
	w.raw(`{"eventType":"COMPLETE","eventTime":`)
	w.text(t.Start.Format(time.RFC3339Nano))
	w.raw(`,` + envelope + `,"run":{"runId":`)
	w.text(t.Run)
	w.raw(`},"job":{"namespace":"scheduler","name":`)
	w.text(t.Name)
	w.raw(`,"facets":{"jobType":{` + producer + `2-0-3/JobTypeJobFacet.json","processingType":"BATCH","integration":`)
	w.text(t.Kind)
	if sql != "" {
		w.raw(`},"sql":{` + producer + `1-1-0/SQLJobFacet.json","dialect":"hive","query":`)
		w.text(sql)
	}
	w.raw(`}}},"inputs":[`)
	for i := range t.Inputs {
		w.comma(i)
		w.raw(`{`)
		w.table(&t.Inputs[i])
		w.raw(`}`)
	}
	w.raw(`],"outputs":[{`)
	w.table(&t.Output)
	w.raw(`,"facets":{"schema":{` + producer + `1-2-0/SchemaDatasetFacet.json","fields":[`)
	for i, c := range t.Output.Columns {
		w.comma(i)
		w.raw(`{"name":`)
		w.text(c)
		if sql != "" && i%4 == 1 {
			w.raw(`,"description":`)
			w.text("The " + c + " at the end of the day.")
		}
		w.raw(`,"type":"string"}`)
	}
	w.raw(`]}`)
	if sql != "" {
		w.raw(`,"documentation":{` + producer + `1-1-0/DocumentationDatasetFacet.json","description":`)
		w.text(t.description())
		w.raw(`}`)
	}
	if len(t.Columns) > 0 && (sql == "" || t.Kind == "SPARK") {
		w.raw(`,"columnLineage":{` + producer + `1-2-0/ColumnLineageDatasetFacet.json","fields":{`)
		for i, c := range t.Columns {
			w.comma(i)
			w.text(c.Name)
			w.raw(`:{"inputFields":`)
			w.sources(&t, c.Sources)
			w.raw(`}`)
		}
		w.raw(`},"dataset":`)
		w.sources(&t, t.Keys)
		w.raw(`}`)
	}
	w.raw(`}}]}`)
	return w.b
}

// An eventWriter appends JSON.
type eventWriter struct{ b []byte }

func (w *eventWriter) raw(s string) { w.b = append(w.b, s...) }

func (w *eventWriter) comma(i int) {
	if i > 0 {
		w.raw(`,`)
	}
}

// text appends a string. Names of a platform have no characters that Go and JSON quote differently.
func (w *eventWriter) text(s string) { w.b = strconv.AppendQuote(w.b, s) }

func (w *eventWriter) table(t *Table) {
	w.raw(`"namespace":`)
	w.text(t.Namespace)
	w.raw(`,"name":`)
	w.text(t.Name)
}

func (w *eventWriter) sources(t *Task, list []TaskSource) {
	w.raw(`[`)
	for i, s := range list {
		w.comma(i)
		w.raw(`{`)
		w.table(&t.Inputs[s.Input])
		w.raw(`,"field":`)
		w.text(s.Column)
		w.raw(`,"transformations":[`)
		for j, k := range s.Kinds.Names() {
			w.comma(j)
			w.raw(`{"type":"`)
			if graph.ParseKind(k)&graph.DirectKinds == 0 {
				w.raw(`IN`)
			}
			w.raw(`DIRECT","subtype":`)
			w.text(k)
			w.raw(`}`)
		}
		w.raw(`]}`)
	}
	w.raw(`]`)
}
