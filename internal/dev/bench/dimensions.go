package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"headwater/internal/retry"
)

// dimensions are those of the benchmark growth.
var dimensions = []dimension{
	{"runs", 200, "runs with the same SQL", nil, inBatches(hourly(sameSQL))},
	{"sql", 200, "runs with a time in their SQL", nil, inBatches(hourly(changingSQL))},
	{"sql-singly", 200, "such runs, each event settled", nil, singly(hourly(changingSQL))},
	{"sql-repeated", 200, "such runs, sent again", inBatches(hourly(changingSQL)), inBatches(hourly(changingSQL))},
	{"sql-reversed", 200, "such runs, the newest first", nil, inBatches(reversed(hourly(changingSQL)))},
	{"dated", 200, "runs with a date in an input's name", nil, inBatches(hourly(datedInput))},
	{"dated-singly", 200, "such runs, each event settled", nil, singly(hourly(datedInput))},
	{"dated-tagged", 200, "such runs with a tagged input, each settled", nil, withTags(singly(hourly(taggedJoin)))},
	{"names", 200, "runs with another input each", nil, inBatches(hourly(newInput))},
	{"names-singly", 200, "such runs, each event settled", nil, singly(hourly(newInput))},
	{"words-singly", 200, "runs with another alias in their SQL, each settled", nil, singly(hourly(newAlias))},
	{"links-singly", 200, "runs with a new symlink to their input, each settled", nil, singly(hourly(newSymlink))},
	{"turns-singly", 200, "runs of three variants with a time, each settled", nil, singly(hourly(inTurns))},
	{"rotation-singly", 200, "runs with new inputs and three outputs, each settled", nil, singly(hourly(rotation))},
	{"writers-singly", 200, "runs of two writers with a time, each settled", nil, singly(hourly(twoWriters))},
	{"variants", 40, "variants on three days", nil, inBatches(variantRuns(false))},
	{"variants-sql", 40, "variants with SQL on three days", nil, inBatches(variantRuns(true))},
	{"variants-tagged", 40, "such variants, until tags are current", nil, withTags(inBatches(variantRuns(true)))},
	{"inputs", 500, "inputs of a job", nil, inBatches(wideRuns)},
	{"readers", 300, "readers of a table", nil, inBatches(readerRuns)},
	{"partitions", 500, "partitions of a table", nil, inBatches(hourly(newPartition))},
	{"endpoints", 300, "traced endpoints", nil, traceEndpoints},
	{"symlinks", 300, "aliases in events", nil, inBatches(symlinkRuns)},
	{"aliases", 300, "aliases in a catalog file, checked", nil, catalogFile(checkFile, "aliases", aliasEntry)},
	{"naming-rules", 50, "naming rules, checked", nil, catalogFile(checkFile, "naming", namingEntry)},
	{"tag-rules", 20, "tag rules, applied", tablesToTag, catalogFile(applyFile, "tagRules", tagRuleEntry)},
	{"retracted-jobs", 200, "retracted jobs", inBatches(readerRuns), retractAll},
	{"retracted-runs", 200, "retracted runs of a job", inBatches(hourly(changingSQL)), retractAll},
	{"retracted-last", 200, "runs with another input each, before a retracted one", inBatches(hourly(newInput)),
		retractNextRun},
}

const growthNamespace = "hive://metastore:9083"

// growthStart is the time before which all runs have ended.
var growthStart = time.Now().UTC().Truncate(time.Hour)

// fields is a JSON object.
type fields = map[string]any

// A growthRun is a run of a job, which takes a minute.
type growthRun struct {
	job, sql        string
	start           time.Time
	inputs, outputs []fields
}

// events returns the start and the end of the run.
func (r *growthRun) events(number int) (events [][]byte) {
	facets := fields{}
	if r.sql != "" {
		facets["sql"] = fields{"query": r.sql, "dialect": "spark"}
	}
	for i, state := range []string{"START", "COMPLETE"} {
		event, _ := json.Marshal(fields{ // it has only texts and a time
			"eventType": state, "eventTime": r.start.Add(time.Duration(i) * time.Minute),
			"producer": "https://example.com", "inputs": r.inputs, "outputs": r.outputs,
			"run": fields{"runId": fmt.Sprintf("00000000-0000-4000-8000-%012x", number)},
			"job": fields{"namespace": "etl", "name": r.job, "facets": facets},
		})
		events = append(events, event)
	}
	return events
}

// dataset returns a list with one table.
func dataset(name string, columns ...string) []fields {
	var schema []fields
	facets := fields{}
	for _, c := range columns {
		schema = append(schema, fields{"name": c, "type": "string"})
		facets["schema"] = fields{"fields": schema}
	}
	return []fields{{"namespace": growthNamespace, "name": name, "facets": facets}}
}

func inBatches(runs func(size int) []growthRun) growthStep {
	return func(ctx context.Context, c *client, size int) error {
		all := runs(size)
		return c.sendBatches(ctx, "", batches(len(all), func(i int) [][]byte { return all[i].events(i) }), 1)
	}
}

// singly lets the server finish with each event before the next, as it does when a job runs once an hour.
func singly(runs func(size int) []growthRun) growthStep {
	return func(ctx context.Context, c *client, size int) error {
		for i, run := range runs(size) {
			for _, event := range run.events(i) {
				if err := c.post(ctx, "/api/v1/lineage?wait=settled", event, new(bytes.Buffer)); err != nil {
					return err
				}
			}
		}
		return nil
	}
}

func reversed(runs func(int) []growthRun) func(int) []growthRun {
	return func(size int) []growthRun {
		all := runs(size)
		slices.Reverse(all)
		return all
	}
}

// hourly returns the runs of one job, each as vary has changed it.
func hourly(vary func(r *growthRun, number int)) func(int) []growthRun {
	return func(size int) []growthRun {
		all := make([]growthRun, size)
		for i := range all {
			all[i] = growthRun{
				job: "load", start: growthStart.Add(time.Duration(i-size) * time.Hour),
				inputs: dataset("raw.orders", "id", "ts"), outputs: dataset("dw.orders", "id"),
			}
			vary(&all[i], i)
		}
		return all
	}
}

func sameSQL(r *growthRun, _ int) { r.sql = "insert into dw.orders select id from raw.orders" }

func changingSQL(r *growthRun, _ int) {
	r.sql = "insert into dw.orders select id from raw.orders where ts > '" + r.start.Format(time.DateTime) + "'"
}

func (r *growthRun) read(table string) {
	r.inputs, r.sql = dataset(table, "id"), "insert into dw.orders select id from "+table
}

func datedInput(r *growthRun, _ int) { r.read("raw.orders_" + r.start.Format("2006010215")) }

// taggedJoin also reads a column that withTags marks, and has a time in its SQL.
func taggedJoin(r *growthRun, number int) {
	datedInput(r, number)
	r.sql += " union all select a from raw.users where ts > '" + r.start.Format(time.DateTime) + "'"
	r.inputs = append(r.inputs, dataset("raw.users", "a", "ts")...)
}

func newInput(r *growthRun, number int) { r.read(fmt.Sprintf("raw.upload%dx", number)) }

func newAlias(r *growthRun, number int) {
	r.sql = fmt.Sprintf("insert into dw.orders select id from raw.orders t%dx", number)
}

func newSymlink(r *growthRun, number int) {
	r.inputs = locationOf(r.inputs, fmt.Sprintf("uploads/%dx", number))
}

// locationOf returns a list with a path that has a symlink to the table in another list.
func locationOf(tables []fields, path string) []fields {
	table := fields{"namespace": growthNamespace, "name": tables[0]["name"], "type": "TABLE"}
	facets := fields{"symlinks": fields{"identifiers": []fields{table}}}
	return []fields{{"namespace": "s3://lake", "name": path, "facets": facets}}
}

func inTurns(r *growthRun, number int) {
	r.read(fmt.Sprintf("raw.shop%dx", number%3))
	r.sql += " where id > '" + r.start.Format(time.DateTime) + "'"
}

func rotation(r *growthRun, number int) {
	input, output := fmt.Sprintf("raw.upload%dx", number), fmt.Sprintf("dw.shop%dx", number%3)
	r.inputs, r.outputs = dataset(input, "id"), dataset(output, "id")
	r.sql = "insert into " + output + " select id from " + input
}

func twoWriters(r *growthRun, number int) {
	changingSQL(r, number)
	r.job += fmt.Sprintf("%dx", number%2)
}

func newPartition(r *growthRun, _ int) {
	partitions := []fields{{"dimensions": fields{"hour": r.start.Format("2006-01-02T15")}}}
	r.outputs[0]["outputFacets"] = fields{"subset": fields{"outputCondition": fields{"partitions": partitions}}}
}

// variantRuns returns those of a job that copies each of its tables once a day.
func variantRuns(withSQL bool) func(int) []growthRun {
	return func(size int) (all []growthRun) {
		const days = 3
		for i := range days * size {
			from, to := fmt.Sprintf("raw.t%dx", i%size), fmt.Sprintf("dw.t%dx", i%size)
			start := growthStart.Add(24 * time.Hour / time.Duration(size) * time.Duration(i-days*size))
			run := growthRun{job: "copy", start: start, inputs: dataset(from), outputs: dataset(to)}
			if withSQL {
				columns := strings.Fields("a b c d e f g h i j")
				run.inputs, run.outputs = dataset(from, columns...), dataset(to, columns...)
				run.sql = "insert into " + to + " select * from " + from
			}
			all = append(all, run)
		}
		return all
	}
}

func wideRuns(size int) []growthRun {
	return hourly(func(r *growthRun, _ int) {
		for i := range size - 1 {
			r.inputs = append(r.inputs, dataset(fmt.Sprintf("raw.t%dx", i), "id")...)
		}
	})(3)
}

func readerRuns(size int) (all []growthRun) {
	for i := range size {
		to := fmt.Sprintf("dw.t%dx", i)
		all = append(all, growthRun{
			job: fmt.Sprintf("fill%dx", i), start: growthStart.Add(-time.Hour),
			sql:    "insert into " + to + " select id from raw.hub",
			inputs: dataset("raw.hub", "id"), outputs: dataset(to, "id"),
		})
	}
	return all
}

func symlinkRuns(size int) []growthRun {
	all := readerRuns(size)
	for i := range all {
		all[i].outputs = locationOf(all[i].outputs, fmt.Sprintf("dw/t%dx", i))
	}
	return all
}

// endpointSpans has a request that reads a table. Its arguments are the numbers of the service and the endpoint, and a
// time.
const endpointSpans = `{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"shop%[1]dx"}}]},
"scopeSpans":[{"spans":[{"traceId":"%032[2]x","spanId":"1%015[2]x","name":"GET","kind":2,
"startTimeUnixNano":"%[3]d","endTimeUnixNano":"%[3]d","attributes":[
	{"key":"http.request.method","value":{"stringValue":"GET"}},
	{"key":"http.route","value":{"stringValue":"/page%[2]dx"}}]},
{"traceId":"%032[2]x","spanId":"2%015[2]x","parentSpanId":"1%015[2]x","name":"SELECT","kind":3,
"startTimeUnixNano":"%[3]d","endTimeUnixNano":"%[3]d","attributes":[
	{"key":"db.system.name","value":{"stringValue":"postgresql"}},
	{"key":"server.address","value":{"stringValue":"db"}},{"key":"db.namespace","value":{"stringValue":"shop"}},
	{"key":"db.query.text","value":{"stringValue":"select price from public.items"}}]}]}]}`

// traceEndpoints sends a trace for each endpoint of ten services, and waits until the graph has them all.
func traceEndpoints(ctx context.Context, c *client, size int) error {
	var spans []string
	for i := range size {
		spans = append(spans, fmt.Sprintf(endpointSpans, i%10, i+1, time.Now().UnixNano()))
	}
	for some := range slices.Chunk(spans, 500) {
		body := `{"resourceSpans":[` + strings.Join(some, ",") + "]}"
		if err := c.post(ctx, "/v1/traces", []byte(body), new(bytes.Buffer)); err != nil {
			return err
		}
	}

	const readers = `{lineage(of: {name: "shop.public.items"}, direction: DOWNSTREAM, limit: 10000) {nodes {distance}}}`
	var err error
	for began := time.Now(); time.Since(began) < 2*time.Minute && retry.Sleep(ctx, time.Second); {
		var answer struct{ Lineage struct{ Nodes []struct{} } }
		if err = c.ask(ctx, readers, nil, &answer); err == nil && len(answer.Lineage.Nodes) > size {
			return nil
		}
	}
	return errors.Join(errors.New("not all endpoints are in the graph"), err)
}

// The operations on catalog files, and their entries, which take a number and a namespace.
const (
	checkFile = `query($file: String!) {compareCatalogFile(file: $file) {name}}`
	applyFile = `mutation($file: String!) {applyCatalogFile(file: $file) {finished}}`

	aliasEntry = `{from: {region: local, namespace: %[2]q, name: old.t%[1]dx}, ` +
		`to: {region: local, namespace: %[2]q, name: dw.t%[1]dx}}`
	namingEntry  = `{namespace: "trino://trino:8080", prefix: catalog%[1]dx., toNamespace: %[2]q}`
	tagRuleEntry = `{name: rule%[1]d, tag: pii, match: {namespace: %[2]q}, column: "id|secret%[1]d"}`
)

func catalogFile(operation, section, entry string) growthStep {
	return func(ctx context.Context, c *client, size int) error {
		file := []byte("tags: [{name: pii}]\n" + section + ":\n")
		for i := range size {
			file = fmt.Appendf(file, "  - "+entry+"\n", i, growthNamespace)
		}
		return c.ask(ctx, operation, fields{"file": string(file)}, new(any))
	}
}

// tablesToTag loads the same tables for any number of rules.
func tablesToTag(ctx context.Context, c *client, _ int) error {
	return inBatches(readerRuns)(ctx, c, 200)
}

// withTags has tags propagated during a step.
func withTags(step growthStep) growthStep {
	return func(ctx context.Context, c *client, size int) error {
		const file = `{tags: [{name: pii}], tagRules: [{name: first, tag: pii, match: {name: "raw.*"}, column: "^a$"}]}`
		await := func() error { return c.ask(ctx, `{tagged(tag: "pii") {__typename}}`, nil, new(any)) }
		return errors.Join(c.ask(ctx, applyFile, fields{"file": file}, new(any)), await(),
			step(ctx, c, size), c.waitSettled(ctx), await())
	}
}

func retractNextRun(ctx context.Context, c *client, size int) error {
	run, since := growthRun{job: "load", start: growthStart, outputs: dataset("dw.orders", "id")}, time.Now()
	newInput(&run, size)
	err := c.post(ctx, "/api/v1/lineage?wait=settled", run.events(size)[1], new(bytes.Buffer))
	return errors.Join(err, retractSince(ctx, c, since, 1))
}

func retractAll(ctx context.Context, c *client, size int) error {
	return retractSince(ctx, c, growthStart, size)
}

// retractSince retracts what has arrived since a time, which must be at least size reports.
func retractSince(ctx context.Context, c *client, since time.Time, size int) error {
	const retract = `mutation($since: DateTime!) {retract(since: $since, namespace: "etl", apply: true) {reports}}`
	var answer struct{ Retract struct{ Reports int } }
	err := c.ask(ctx, retract, fields{"since": since}, &answer)
	if err == nil && answer.Retract.Reports < size {
		return fmt.Errorf("only %d reports were retracted", answer.Retract.Reports)
	}
	return err
}
