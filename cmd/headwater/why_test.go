package main

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/internal/apiclient"
	"headwater/internal/testkit/longtest"
	"headwater/server"
)

// lastNight returns when the last night of generated platforms begins: long enough ago for all their runs to be due.
func lastNight() time.Time { return time.Now().Add(-12 * time.Hour).Truncate(time.Hour).UTC() }

const suspectsQuery = `query ($name: String!, $column: String, $symptom: Symptom) {
  rootCause(of: {namespace: "hive://m", name: $name, column: $column}, symptom: $symptom) {
    complete examined suspects { cause { node { name } kind since evidence } score why hops consequences { node { name } kind } }
  }
}`

type suspectsAnswer struct {
	RootCause struct {
		Complete bool
		Examined int
		Suspects []struct {
			Cause        apiclient.Finding
			Score        float64
			Why          []string
			Hops         int
			Consequences []apiclient.Finding
		}
	}
}

// suspects asks as the owner of the last table would: why it is late, or why its column v is wrong.
func (p *nightPlatform) suspects(t *testing.T, url string) (a suspectsAnswer) {
	t.Helper()
	v := map[string]any{"name": p.table(platformJobs - 1), "symptom": "LATE"}
	if p.delivered {
		v["column"], v["symptom"] = "v", "WRONG"
	}
	if code := ask(t, url, suspectsQuery, v, &a); code != "" {
		t.Fatalf("%s: %s", p.name, code)
	}
	return a
}

func TestRootCauseOfSeededIncidents(t *testing.T) {
	longtest.SkipShortRace(t)
	t.Parallel()
	incidents := longtest.Size(200, 2*len(faults))
	url, night := serveForTest(t), lastNight()
	first, alone := 0, 0
	for seed := range uint64(incidents) {
		p := newNightPlatform(seed, night)
		postAll(t, url, slices.Concat(p.events[:]...))
		suspects := p.suspects(t, url).RootCause.Suspects
		if len(suspects) == 1 {
			alone++
		}
		if node, kind := p.cause(); len(suspects) > 0 && suspects[0].Cause.Node.Name == node && suspects[0].Cause.Kind == kind {
			first++
		} else {
			t.Logf("seed %d: want %s of %s, got %v", seed, kind, node, suspects[:min(len(suspects), 2)])
		}
	}
	t.Logf("the injected cause is first in %d of %d incidents; %d have a single suspect", first, incidents, alone)
	if first*10 < incidents*9 {
		t.Error("want at least 90%")
	}
}

func TestRootCauseOverRegions(t *testing.T) {
	t.Parallel()
	one, night := serveForTest(t), lastNight()
	regions, gateway, stopUS := twoRegionsForTest(t, map[string]string{"hive://m": "eu"})
	var p *nightPlatform
	for seed := range uint64(len(faults)) {
		p = newNightPlatform(seed, night)
		postAll(t, one, slices.Concat(p.events[:]...))
		postAll(t, regions[0], p.events[0])
		postAll(t, regions[1], p.events[1])
		want, got := fmt.Sprintf("%+v", p.suspects(t, one)), ""
		t.Cleanup(func() {
			if got != want {
				t.Errorf("seed %d:\n got %s\nwant %s", seed, got, want)
			}
		})
		eventually(t, "the same suspects at the gateway", func() bool {
			var a suspectsAnswer
			if ask(t, gateway, `query ($name: String!) { node(of: {namespace: "hive://m", name: $name}) { id } }`, map[string]any{"name": p.table(0)}, &a) == "" {
				got = fmt.Sprintf("%+v", p.suspects(t, gateway))
			}
			return got == want
		})
	}
	if err := stopUS(); err != nil {
		t.Fatal(err)
	}
	// Table 18 is written in eu, from tables that us writes.
	out := output(t, gateway, "why hive://m "+p.table(18))
	if !strings.Contains(out, "incomplete: region us") || strings.Contains(out, "LATE_PARTITION") {
		t.Errorf("with a gap:\n%s", out)
	}
}

func TestWhyAndRunsCommands(t *testing.T) {
	t.Parallel()
	url, night := serveForTest(t), lastNight()
	var events []string
	for ago := 4; ago >= 0; ago-- {
		day := night.AddDate(0, 0, -ago)
		r := runOf{namespace: "etl", job: "load", start: day, took: time.Minute, last: "COMPLETE",
			ofJob:  jsonObject{"sql": jsonObject{"dialect": "hive", "query": "insert overwrite table db.b partition (dt = '" + day.Format(time.DateOnly) + "') select x from db.a"}},
			ofRun:  jsonObject{"cost": jsonObject{"amount": 2.5}},
			inputs: []jsonObject{{"namespace": "hive://m", "name": "db.a"}}, outputs: []jsonObject{{"namespace": "hive://m", "name": "db.b"}}}
		if ago == 0 {
			r.last, r.ofRun = "FAIL", jsonObject{"errorMessage": jsonObject{"message": "\x1b[2Jno route to postgres://app:hunter2@db/shop"}}
		}
		events = append(events, r.events()...)
	}
	postAll(t, url, events)
	yesterday := "dt=" + night.AddDate(0, 0, -1).Format(time.DateOnly)
	for args, parts := range map[string][]string{
		"why hive://m db.b": {"db.b: 1 possible cause found in 3 upstream nodes", "1. load: failed at", "path: load → db.b",
			"so db.b is late: the next partition after " + yesterday},
		"why hive://m db.b --at 20h":  {"db.b: found no failed or missing run"},
		"why hive://m db.b --limit 1": {"incomplete"},
		"why hive://m db.b --json":    {`"kind": "FAILED_RUN"`},
		"runs etl load --first 2": {"load is due at", "based on the last 4 updates", "FAILED_RUN: failed at",
			"COMPLETE", "2.5", "to see older entries, use --at"},
		"runs etl load --ids":  {"RUN  "},
		"run-lineage etl load": {"load, run ", ": FAIL", "Outputs:\n  db.b"},
		"runs hive://m db.b":   {"LATE_PARTITION", yesterday},
	} {
		out := output(t, url, args)
		for _, part := range parts {
			if !strings.Contains(out, part) || strings.Contains(out, "\x1b") || strings.Contains(out, "hunter2") {
				t.Errorf("%s: want %q, and no escape or password, in\n%s", args, part, out)
			}
		}
	}
	got := postQuery(t, url, `{ node(of: {namespace: "hive://m", name: "db.b"}) { ... on DataStore {
		partitions(first: 1) { nodes { name writtenAt expectedBy expectedBasis } } } } }`)
	written := night.AddDate(0, 0, -1).Add(time.Minute)
	want := fmt.Sprintf(`{"name":%q,"writtenAt":%q,"expectedBy":%q,"expectedBasis":"LEARNT"}`,
		yesterday, written.Format(time.RFC3339), written.Add(2*time.Hour).Format(time.RFC3339))
	if !strings.Contains(got, want) {
		t.Errorf("got %s, want %s", got, want)
	}
	id := graph.Name{Kind: graph.DataStoreKind, Region: server.DefaultRegionConfig().Region, Namespace: "hive://m", Name: "db.b"}.ID()
	got = postQuery(t, url, `{ health(of: ["`+id.String()+`"]) { unhealthy { problems { kind node { name } } } } }`)
	if want := `[{"kind":"FAILED_RUN","node":{"name":"load"}},{"kind":"LATE_PARTITION","node":{"name":"db.b"}}]`; !strings.Contains(got, want) {
		t.Errorf("got %s, want %s", got, want)
	}
	fails(t, `no run "x" of load`, "backfill", "--server", url, "--run", "x", "etl", "load")
	fails(t, "since: must be before", "why", "--server", url, "--at", "2h", "--since", "1h", "hive://m", "db.b")
}
