package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"time"

	"headwater/server"
)

// The shape of the platform: each run fills a table from two of the layer below. With temporary tables it takes three steps.
const (
	temporaryDays, temporaryLayers = 7, 10
	temporaryBatch, temporaryRoots = 250, 500
)

var temporaryColumns = []string{"id", "name", "amount"}

// temporary compares a week of a platform whose runs each make two temporary tables with the same platform without them.
func (r *suite) temporary(ctx context.Context) (err error) {
	w := hiveWeek{runs: r.Tasks * 3 / 2, start: time.Now().AddDate(0, 0, -temporaryDays)}
	c := server.DefaultRegionConfig()
	c.Answers, c.Temporary = 0, server.TemporaryRules{{Name: "tmp.*"}}
	with, err := start(c, r.path("temporary"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, with.Stop()) }()
	var heaps []float64
	for day := range temporaryDays {
		began := time.Now()
		if err := w.send(ctx, with, day, true); err != nil {
			return err
		}
		runtime.GC()
		runtime.GC() // the first only empties pools
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		heaps = append(heaps, float64(m.HeapAlloc)/(1<<20))
		r.report("day %d: %d runs and %d processes of temporary tables in %.0f s; heap %.0f MiB", day+1, w.runs, 2*w.runs, time.Since(began).Seconds(), heaps[day])
	}
	growth := percentile(heaps[1:], 1) / heaps[1]
	r.check(growth <= 1.1, "at most 1.1", "the largest heap is %.2f times that of the second day", growth)

	without, err := start(c, r.path("permanent"))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, without.Stop()) }()
	if err := w.send(ctx, without, 0, false); err != nil {
		return err
	}
	for _, granularity := range []string{"DATASTORE", "COLUMN"} {
		if err := r.compareAnswers(ctx, w.queries(granularity), granularity, newClient(with.URL), newClient(without.URL)); err != nil {
			return err
		}
	}
	return nil
}

func (r *suite) compareAnswers(ctx context.Context, queries [][]byte, name string, with, without *client) error {
	defer with.close()
	defer without.close()
	var got, want bytes.Buffer
	different := 0
	for _, q := range queries {
		if err := errors.Join(with.post(ctx, "/graphql", q, &got), without.post(ctx, "/graphql", q, &want), checkAnswer(want.Bytes())); err != nil {
			return err
		}
		if !bytes.Equal(got.Bytes(), want.Bytes()) {
			if different++; different == 1 {
				r.log("%s\ngot  %.1000s\nwant %.1000s", q, &got, &want)
			}
		}
	}
	r.check(different == 0, "none", "%s: %d of %d answers differ from those without temporary tables", name, different, len(queries))
	var times [2][]float64
	for range r.Runs {
		for i, c := range []*client{with, without} {
			took, _, err := c.measure(ctx, queries, 1, time.Duration(r.Seconds)*time.Second)
			if err != nil {
				return err
			}
			times[i] = append(times[i], float64(median(took).Microseconds()))
		}
	}
	factor := median(times[0]) / median(times[1])
	r.check(factor <= 1.5, "at most 1.5", "%s, 3 hops: %s µs, and %s µs without them: %.2f times", name, spread(times[0], "%.0f"), spread(times[1], "%.0f"), factor)
	return nil
}

// A hiveWeek generates the messages of Hive's hook.
type hiveWeek struct {
	runs  int
	start time.Time
}

func (w *hiveWeek) queries(granularity string) (bodies [][]byte) {
	column := map[string]string{"COLUMN": `, column: "amount"`}[granularity]
	for i := range temporaryRoots {
		body, _ := requestBody(fmt.Sprintf(`{ lineage(of: {namespace: "hive://c", name: "dw.t%d"%s}, direction: BOTH, granularity: %s, depth: 3) {
			nodes { distance node { id name } } edges { from to } complete } }`, w.runs/temporaryLayers+i*7919%w.runs, column, granularity), nil)
		bodies = append(bodies, body)
	}
	return bodies
}

// send sends the runs of a day, and waits until they are applied.
func (w *hiveWeek) send(ctx context.Context, s *benchServer, day int, temporaries bool) error {
	c := newClient(s.URL)
	defer c.close()
	var answer bytes.Buffer
	width := w.runs / temporaryLayers
	for first := 0; first < w.runs; first += temporaryBatch {
		var messages []string
		for i := first; i < min(first+temporaryBatch, w.runs); i++ {
			at := w.start.AddDate(0, 0, day).Add(time.Duration(i) * 20 * time.Hour / time.Duration(w.runs)).UnixMilli()
			left, right, out := fmt.Sprint("dw.t", i), fmt.Sprint("dw.t", i/width*width+i*7919%width), fmt.Sprint("dw.t", i+width)
			if !temporaries {
				messages = append(messages, hiveQuery(at, false, out, left, right))
				continue
			}
			one, two := fmt.Sprintf("tmp.a_%x", at), fmt.Sprintf("tmp.b_%x", at)
			messages = append(messages, hiveQuery(at, true, one, left), hiveQuery(at+1, true, two, one, right), hiveQuery(at+2, false, out, two),
				fmt.Sprintf(`{"msgCreationTime": %d, "message": {"type": "ENTITY_DELETE_V2", "entities": [%s, %s]}}`, at+3, hiveRef("table", one), hiveRef("table", two)))
		}
		path := "/api/v1/lineage/batch"
		if first+temporaryBatch >= w.runs || s.Pending() > 20*temporaryBatch {
			path += "?wait=applied"
		}
		if err := c.post(ctx, path, []byte("["+strings.Join(messages, ",")+"]"), &answer); err != nil {
			return err
		}
		if !bytes.Contains(answer.Bytes(), []byte(`"success"`)) {
			return fmt.Errorf("not all messages were accepted: %.300s", answer.Bytes())
		}
	}
	return nil
}

func hiveRef(kind, name string) string {
	return fmt.Sprintf(`{"typeName":"hive_%s","uniqueAttributes":{"qualifiedName":"%s@c"}}`, kind, name)
}

// hiveQuery returns the message about a query, with the table that it creates if it does.
func hiveQuery(at int64, creates bool, out string, inputs ...string) string {
	var tables, created, entities []string
	for _, in := range inputs {
		tables = append(tables, hiveRef("table", in))
	}
	process, operation := fmt.Sprintf("QUERY:%s@c:1->:INSERT:%s@c:1", strings.Join(inputs, "@c:1:"), out), "QUERY"
	if creates {
		process, operation = fmt.Sprintf("%s@c:%d", out, at), "CREATETABLE_AS_SELECT"
	}
	for _, column := range temporaryColumns {
		var sources []string
		for _, in := range inputs {
			sources = append(sources, hiveRef("column", in+"."+column))
		}
		created = append(created, fmt.Sprintf(`{"typeName":"hive_column","attributes":{"qualifiedName":"%s.%s@c","name":%[2]q,"type":"string"}}`, out, column))
		entities = append(entities, fmt.Sprintf(`{"typeName":"hive_column_lineage","attributes":{"qualifiedName":"%s:%s","depenendencyType":"SIMPLE",`+
			`"query":{"guid":"-1"},"inputs":[%s],"outputs":[%s]}}`, process, column, strings.Join(sources, ","), hiveRef("column", out+"."+column)))
	}
	if creates {
		entities = append(entities, fmt.Sprintf(`{"typeName":"hive_table","attributes":{"qualifiedName":"%s@c","columns":[%s]}}`, out, strings.Join(created, ",")))
	}
	return fmt.Sprintf(`{"msgCreationTime":%d,"message":{"type":"ENTITY_CREATE_V2","entities":{"entities":[{"typeName":"hive_process","guid":"-1","attributes":{`+
		`"qualifiedName":%q,"operationType":%q,"queryId":"hive_%[1]d","queryText":"%[4]s %s select * from %s","inputs":[%s],"outputs":[%s]}},%s]}}}`,
		at, process, operation, map[bool]string{true: "create table", false: "insert into"}[creates], out+map[bool]string{true: " as"}[creates],
		strings.Join(inputs, " union all select * from "), strings.Join(tables, ","), hiveRef("table", out), strings.Join(entities, ","))
}
