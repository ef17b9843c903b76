package main

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"headwater/demo"
	"headwater/server"
)

type jsonObject = map[string]any

// A runOf describes one run, from which events makes OpenLineage events.
type runOf struct {
	namespace, job string
	start          time.Time
	took           time.Duration
	// last is the type of its second event, or empty if it still runs.
	last            string
	inputs, outputs []jsonObject
	ofJob, ofRun    jsonObject
}

func (r runOf) runID() string { return fmt.Sprint(r.job, r.start.UnixNano()) }

func (r runOf) events() (all []string) {
	for i, typ := range []string{"START", r.last} {
		if typ == "" {
			break
		}
		b, _ := json.Marshal(jsonObject{
			"eventType": typ, "eventTime": r.start.Add(time.Duration(i) * r.took), "inputs": r.inputs, "outputs": r.outputs,
			"run": jsonObject{"runId": r.runID(), "facets": r.ofRun},
			"job": jsonObject{"namespace": r.namespace, "name": r.job, "facets": r.ofJob},
		})
		all = append(all, string(b))
	}
	return all
}

func postAll(t testing.TB, url string, events []string) {
	t.Helper()
	for chunk := range slices.Chunk(events, 5000) {
		post(t, url, "["+strings.Join(chunk, ",")+"]")
	}
}

// twoRegionsForTest starts the regions eu and us behind gateways. stop stops the second.
func twoRegionsForTest(t *testing.T, owners map[string]string) (regions [2]string, gateway string, stop func() error) {
	t.Helper()
	urls, gateway, stop := regionsForTest(t, owners, "eu", "us")
	return [2]string(urls), gateway, stop
}

// regionsForTest starts regions behind gateways. stop stops the last.
func regionsForTest(t *testing.T, owners map[string]string, names ...string) (regions []string, gateway string, stop func() error) {
	t.Helper()
	regions, addresses := make([]string, len(names)), map[string]string{}
	for i, name := range names {
		c := server.DefaultRegionConfig()
		c.Listen, c.Data, c.MinFree, c.Cache, c.Region, c.ServeGateways = "127.0.0.1:0", t.TempDir(), -1, 8<<20, name, true
		s, err := server.OpenRegion(t.Context(), c, slog.New(slog.DiscardHandler))
		if err == nil {
			regions[i], stop, err = started(s.Run)
		}
		if err != nil {
			t.Fatal(err)
		}
		stop, addresses[name] = sync.OnceValue(stop), s.Address()
		stop := stop
		t.Cleanup(func() { _ = stop() })
	}
	p, err := demo.OpenGateways(t.Context(), demo.GatewayOptions{Dir: t.TempDir(), Regions: addresses, Owners: owners})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = p.Close() })
	return regions, p.Gateways[0].URL(), stop
}

// The faults that a platform can have in its last night.
const (
	faultFails    = "FAILED_RUN"
	faultMissing  = "MISSING_RUN"
	faultHangs    = "MISSING_RUN, still running"
	faultLate     = "LATE_PARTITION"
	faultBadData  = "FAILED_TEST"
	faultFewRows  = "ROW_DROP"
	faultSQL      = "CHANGED_SQL"
	faultSchema   = "CHANGED_SCHEMA"
	platformJobs  = 20
	platformNight = 6 // the index of the last
)

var faults = []string{faultFails, faultMissing, faultHangs, faultLate, faultBadData, faultFewRows, faultSQL, faultSchema}

// A nightPlatform is a generated platform with a week of nights. Job i writes table i. The first tables are sources, whose writers
// report no runs. The last night has one fault upstream of the last table, and troubles that have nothing to do with it.
type nightPlatform struct {
	random *rand.Rand
	name   string
	inputs [][]int
	// waits says whether a job waits for its inputs. Otherwise it starts at its time, whatever has happened.
	waits, tested []bool
	minutes       []int
	fault         string
	faulty        int
	// troubles are by job.
	troubles map[int]string
	// events are by the parity of the job, which is its region.
	events [2][]string
	// delivered is set if the last table was written in the last night.
	delivered bool
}

const platformSources = 4

func newNightPlatform(seed uint64, lastNight time.Time) *nightPlatform {
	random := rand.New(rand.NewPCG(seed, 29))
	p := &nightPlatform{random: random, name: fmt.Sprint("p", seed), fault: faults[int(seed)%len(faults)], troubles: map[int]string{}}
	for i := range platformJobs {
		var inputs []int
		for n := 1 + random.IntN(3); i >= platformSources && n > 0; n-- {
			inputs = append(inputs, random.IntN(i))
		}
		if i == platformJobs-1 {
			inputs = append(inputs, i-1, i-2)
		}
		slices.Sort(inputs)
		p.inputs, p.minutes = append(p.inputs, slices.Compact(inputs)), append(p.minutes, 5+random.IntN(20))
		p.waits, p.tested = append(p.waits, random.IntN(4) > 0), append(p.tested, random.IntN(3) == 0)
	}
	upstream := map[int]bool{platformJobs - 1: true}
	for i := platformJobs - 1; i >= 0; i-- {
		for _, input := range p.inputs[i] {
			upstream[input] = upstream[input] || upstream[i]
		}
	}
	for p.faulty = random.IntN(platformJobs); !upstream[p.faulty] || (p.faulty < platformSources) != (p.fault == faultLate || p.fault == faultSchema); {
		p.faulty = random.IntN(platformJobs)
	}
	p.tested[p.faulty] = p.tested[p.faulty] || p.fault == faultBadData
	for i := platformSources; i < platformJobs; i++ {
		switch {
		case i == p.faulty:
		case !upstream[i] && random.IntN(2) == 0:
			p.troubles[i] = "fails"
		case random.IntN(2) == 0:
			harmless := []string{"is retried", "failed yesterday", "always fails a test", "warns", "changes another column", "is reformatted", "fails another test"}
			p.troubles[i] = harmless[random.IntN(len(harmless))]
		}
	}
	for night := range platformNight + 1 {
		p.runNight(night, lastNight.AddDate(0, 0, night-platformNight))
	}
	return p
}

func (p *nightPlatform) table(i int) string { return fmt.Sprintf("%s.t%d", p.name, i) }
func (p *nightPlatform) job(i int) string   { return fmt.Sprintf("%s_job_%c", p.name, 'a'+i) }

// cause returns the name of the node with the fault, and the kind of the finding.
func (p *nightPlatform) cause() (node, kind string) {
	kind, _, _ = strings.Cut(p.fault, ",")
	if kind == faultFails || kind == faultMissing || kind == faultSQL {
		return p.job(p.faulty), kind
	}
	return p.table(p.faulty), kind
}

// A tableState is what a table has got in one night.
type tableState struct {
	ready, usual        time.Time
	missing, wrong, few bool
}

func (p *nightPlatform) runNight(night int, begin time.Time) {
	tables := make([]tableState, platformJobs)
	for i := range tables {
		fault := ""
		if night == platformNight && i == p.faulty {
			fault = p.fault
		}
		if i < platformSources {
			tables[i] = p.list(i, begin, fault)
		} else {
			tables[i] = p.run(i, night, begin, fault, tables)
		}
	}
	p.delivered = !tables[platformJobs-1].missing
}

// list reports the partition of a source.
func (p *nightPlatform) list(i int, begin time.Time, fault string) tableState {
	s := tableState{ready: begin.Add(time.Duration(p.random.IntN(600)) * time.Second), usual: begin.Add(10 * time.Minute), missing: fault == faultLate}
	value := "v"
	if fault == faultSchema {
		value = "value"
	}
	if !s.missing {
		p.events[0] = append(p.events[0], fmt.Sprintf(`{"eventTime": %q, "job": {"namespace": "catalog", "name": "%s_%c"}, "outputs": [{
			"namespace": "hive://m", "name": %q, "facets": {"schema": {"fields": [{"name": "id"}, {"name": %q}, {"name": "w"}]}},
			"outputFacets": {"subset": {"outputCondition": {"partitions": [{"dimensions": {"dt": %q}}]}}}}]}`,
			s.ready.Format(time.RFC3339), p.name, 'a'+i, p.table(i), value, begin.Format(time.DateOnly)))
	}
	return s
}

func (p *nightPlatform) run(i, night int, begin time.Time, fault string, tables []tableState) (s tableState) {
	last, trouble := night == platformNight, p.troubles[i]
	r := runOf{namespace: "etl", job: p.job(i), last: "COMPLETE", took: time.Duration(p.minutes[i]*(54+p.random.IntN(12))) * time.Second}
	sum, from, broken := "0", "", false
	for _, in := range p.inputs[i] {
		t := tables[in]
		s.usual = slices.MaxFunc([]time.Time{s.usual, t.usual}, time.Time.Compare)
		r.start = slices.MaxFunc([]time.Time{r.start, t.ready}, time.Time.Compare)
		s.missing, s.wrong, s.few = s.missing || t.missing && p.waits[i], s.wrong || t.wrong, s.few || t.few || t.missing
		broken = broken || last && p.fault == faultSchema && in == p.faulty
		r.inputs = append(r.inputs, jsonObject{"namespace": "hive://m", "name": p.table(in)})
		if sum += fmt.Sprintf(" + a%d.v", in); from == "" {
			from = fmt.Sprintf("%s a%d", p.table(in), in)
		} else {
			from += fmt.Sprintf(" join %s a%d on a%[2]d.id = a%d.id", p.table(in), in, p.inputs[i][0])
		}
	}
	if !p.waits[i] {
		r.start = s.usual
	}
	// A job that starts by the clock leaves room for a retry of each job before it.
	r.start, s.usual = r.start.Add(5*time.Second), s.usual.Add(time.Duration(p.minutes[i]*66)*time.Second+3*time.Minute)
	other, keyword := fmt.Sprintf("a%d.w", p.inputs[i][0]), "select"
	switch {
	case fault == faultSQL:
		sum, s.wrong = sum+" * 2", true
	case last && trouble == "changes another column":
		other += " + 1"
	case last && trouble == "is reformatted":
		keyword = "\n  SELECT"
	}
	r.ofJob = jsonObject{"sql": jsonObject{"dialect": "hive", "query": fmt.Sprintf(
		"insert overwrite table %s %s a%d.id, %s as v, %s as w from %s where a%[3]d.id > %[7]s",
		p.table(i), keyword, p.inputs[i][0], sum, other, from, begin.Format("20060102"))}}
	r.outputs = []jsonObject{{"namespace": "hive://m", "name": p.table(i)}}
	if s.missing = s.missing || fault == faultMissing; s.missing {
		return s
	}
	if last && trouble == "is retried" || night == platformNight-1 && trouble == "failed yesterday" {
		first := r
		first.took, first.last = time.Minute, "FAIL"
		p.events[i%2], r.start = append(p.events[i%2], first.events()...), r.start.Add(2*time.Minute)
	}
	s.ready, s.wrong, s.few = r.start.Add(r.took), s.wrong || fault == faultBadData, s.few || fault == faultFewRows
	switch rows := 9000 + p.random.IntN(2000); {
	case fault == faultFails || broken || last && trouble == "fails":
		r.last, r.took, s.missing = "FAIL", r.took/3, true
	case fault == faultHangs:
		r.last, s.missing = "", true
	default:
		if s.few {
			rows /= 10
		}
		r.outputs[0]["outputFacets"] = jsonObject{"outputStatistics": jsonObject{"rowCount": rows}}
		p.test(i, s.ready, []jsonObject{
			{"assertion": "in_range", "column": "v", "success": !s.wrong || !p.tested[i]},
			{"assertion": "documented", "success": trouble != "always fails a test"},
			{"assertion": "usual_mean", "severity": "warn", "success": !last || trouble != "warns"},
			{"assertion": "not_null", "column": "w", "success": !last || trouble != "fails another test"},
		})
	}
	p.events[i%2] = append(p.events[i%2], r.events()...)
	return s
}

func (p *nightPlatform) test(i int, at time.Time, assertions []jsonObject) {
	r := runOf{namespace: "tests", job: p.job(i), start: at, took: time.Second, last: "COMPLETE", inputs: []jsonObject{
		{"namespace": "hive://m", "name": p.table(i), "inputFacets": jsonObject{"dataQualityAssertions": jsonObject{"assertions": assertions}}},
	}}
	p.events[i%2] = append(p.events[i%2], r.events()[1])
}
