package platformtest

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// runEvents makes the events of runs, from lines such as "JOB-N HOUR STATE INPUTS > OUTPUTS" or "JOB-N HOUR STATE SQL".
// A run takes half an hour. A data store is TABLE or TABLE@DAY, and a job with a dot is the task of a DAG.
func runEvents(begin time.Time, line string) []any {
	var id, state string
	var hour float64
	fields := strings.SplitN(line, " ", 4)
	if _, err := fmt.Sscan(line, &id, &hour, &state); err != nil {
		panic(err)
	}
	name, _, _ := strings.Cut(id, "-")
	event := func(state string, hour float64) object {
		run := object{"runId": id}
		if dag, _, ok := strings.Cut(name, "."); ok {
			parent := object{"run": object{"runId": "of-" + id}, "job": object{"namespace": "jobs", "name": dag}}
			run["facets"] = object{"parent": parent}
		}
		return object{
			"eventType": state, "eventTime": begin.Add(time.Duration(hour * float64(time.Hour))), "producer": "test",
			"run": run, "job": object{"namespace": "jobs", "name": name},
		}
	}
	datasets := func(side, names string) (list []object) {
		for name := range strings.FieldsSeq(names) {
			table, day, dated := strings.Cut(name, "@")
			d := object{"namespace": "hive://m:9083", "name": "dw." + table}
			if dated {
				partitions := []object{{"dimensions": object{"dt": "2026-03-" + day}}}
				d[side+"Facets"] = object{"subset": object{side + "Condition": object{"partitions": partitions}}}
			}
			list = append(list, d)
		}
		return list
	}
	start := event("START", hour)
	if inputs, outputs, ok := strings.Cut(fields[3], ">"); ok {
		start["inputs"], start["outputs"] = datasets("input", inputs), datasets("output", outputs)
	} else {
		start["job"].(object)["facets"] = object{"sql": object{"query": fields[3], "dialect": "spark"}}
	}
	if state == "START" {
		return []any{start}
	}
	return []any{event(state, hour+0.5), start}
}

func TestLineageOfRuns(t *testing.T) {
	t.Parallel()
	g, alone := newGateway(t), newSite(t)
	eu, us := g.addRegion("eu"), g.addRegion("us")
	mutate(t, g.url, `setNamespaceRule(namespace: "hive://m:9083", region: "eu")`)
	begin := time.Now().Add(-24 * time.Hour)
	send := func(to *site, lines ...string) {
		for _, line := range lines {
			to.send(batch(runEvents(begin, line)...))
			alone.send(batch(runEvents(begin, line)...))
		}
	}
	const weekly = "insert overwrite table dw.weeks partition (dt='2026-03-07') select n from dw.fees where dt between "
	send(eu,
		"load-1 1 COMPLETE raw fixes > fees@01", "load-2 2 COMPLETE raw > fees@02", "load-3 10 COMPLETE raw > fees@01",
		"seed-1 0 COMPLETE old > weeks letters",
		"week-1 5 COMPLETE "+weekly+"'2026-03-01' and '2026-03-07'",
		"week-2 6 COMPLETE "+weekly+"'2026-03-02' and '2026-03-08'",
		"dated-1 0.1 COMPLETE insert overwrite table dw.old partition (dt='${ds}') "+
			"select n from dw.fees where dt = '${ds}'",
		"try-1 7 FAIL insert into dw.letters select n from dw.fees",
		"sync-1 1 COMPLETE a > b", "sync-2 2 COMPLETE c > d", "dedupe-1 3 COMPLETE d > d")
	send(us,
		"daily.sum-1 3 COMPLETE fees@01 > sums@01", "daily.sum-2 4 COMPLETE fees@02 > sums@02",
		"daily.sum-3 11 COMPLETE fees@01 > sums@01", "mail-1 8 START sums > outbox",
		"copy-1 4 COMPLETE b > e", "copy-2 5 COMPLETE d > f", "other-1 4.1 COMPLETE g > e")

	for _, url := range []string{alone.url, g.url} {
		expect := func(id, selection, want string) {
			t.Helper()
			job, _, _ := strings.Cut(id, "-")
			awaitAnswer(t, url, want, `{ runLineage(of: %s, runId: %q) { %s } }`, refTo("jobs", job), id, selection)
		}
		expect("load-1", "run { inputs { name } }", "[map[name:dw.fixes] map[name:dw.raw]]")
		expect("load-2", "run { inputs { name } }", "[map[name:dw.raw]]")
		expect("load-9", "complete", "NOT_FOUND")
		expect("week-1", "run { inputs { basis partitions } }",
			"[map[basis:SQL partitions:[dt=2026-03-01..2026-03-07]]]")
		expect("week-1", "producers { w: writer { runId } }", "[map[w:map[runId:load-2]] map[w:map[runId:load-1]]]")
		expect("daily.sum-3", "producers { w: writer { runId } }", "[map[w:map[runId:load-3]]]")
		expect("sync-1", "consumers { r: reader { runId } }", "[map[r:map[runId:copy-1]]]")
		expect("load-1", "consumers { d: distance e: evidence r: reader { runId } }",
			"[map[d:1 e:PARTITION r:map[runId:daily.sum-1]] map[d:1 e:PARTITION r:map[runId:week-1]] "+
				"map[d:1 e:TIME r:map[runId:try-1]] map[d:2 e:TIME r:map[runId:mail-1]]]")

		awaitAnswer(t, url, "map[partitions:map[from:2026-03-01 to:2026-03-01] task:map[name:dated]]",
			`{ backfill(of: [{name: "load"}], runId: "load-1") { steps { partitions { from to } task { name } } } }`)
		awaitAnswer(t, url, "name:daily.sum",
			`{ backfill(of: [%s]) { steps { task { name } } } }`, refTo("jobs", "daily"))
		awaitAnswer(t, url, "name:try",
			`{ rootCause(of: {name: "dw.letters"}) { suspects { cause { node { name } } } } }`)
		const lineage = `{ lineage(of: %s, direction: UPSTREAM, granularity: %s) { nodes { node { name } } } }`
		awaitAnswer(t, url, "name:dw.c", lineage, refTo("jobs", "dedupe"), "DATASTORE")
		awaitAnswer(t, url, "name:load", lineage, refTo("jobs", "daily"), "PROCESS")
		awaitAnswer(t, url, "name:dw.raw", lineage, refTo("jobs", "daily"), "DATASTORE")
		awaitAnswer(t, url, "name:dw.sums", `{ impact(of: %s) { affected { node { name } } } }`, refTo("jobs", "daily"))
	}
}
