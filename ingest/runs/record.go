package runs

import (
	"encoding/binary"
	"encoding/json"
	"hash/crc32"
	"slices"
	"strconv"
	"time"

	"headwater/graph"
	"headwater/graph/codec"
	"headwater/ingest"
	skips "headwater/internal/jobs/skipped"
)

const (
	weekPrefix     = "run/week/"
	planPrefix     = "run/plan/"
	deadlinePrefix = "run/deadline/"
	lastPrefix     = "run/last/"
	trimPrefix     = "run/trim/"

	week = int64(7 * 24 * time.Hour)
	// idBytes is the length of an ID without a column.
	idBytes = 16
	// firstWeekNumber is that of the first week of 1970. The numbers have five digits until the year 3000.
	firstWeekNumber = 10000
)

// weekKey returns the prefix of the keys of the week of a time.
func weekKey(t int64) string {
	return weekPrefix + strconv.FormatInt(firstWeekNumber+max(t, 0)/week, 10) + "/"
}

// eventKey returns the first key of the events of a name at a time. Earlier ones of that week follow.
func eventKey(id graph.ID, t int64) []byte {
	key := append(append(make([]byte, 0, 48), weekKey(t)...), id[:idBytes]...)
	return binary.BigEndian.AppendUint64(key, ^uint64(t))
}

// A Recorder adds deltas to the history.
type Recorder struct {
	State ingest.State
	// Oldest is when the retention begins. Of earlier events, only the last ones of each name will be kept.
	Oldest time.Time
	// Changed has the names whose histories have changed.
	Changed []graph.ID
}

// Record records what a delta reports about a run, about writes and tests, or about the plan of a task.
func (r *Recorder) Record(d *graph.Delta) {
	if d.Task != graph.Report || d.Run == "" && len(d.Observed) == 0 && d.State != graph.Deleting {
		return
	}
	subject := d.Subject.ID()
	if d.State == graph.Deleting {
		if stored, ok := readPlan(r.State, subject); ok && stored.Time <= d.Time && (d.Origin == "" || d.Origin == stored.Origin) {
			r.setPlan(d, subject, nil)
		}
		return
	}
	run := event{time: d.Time, state: d.State, run: d.Run, rows: NoRows, streaming: d.Content.Streaming, byDbt: d.Content.Facts.Kind == "DBT"}
	var partitions []usedPartitions
	for i := range d.Observed {
		seen := &d.Observed[i]
		switch {
		case seen.Name.Kind == graph.DataStoreKind:
			if read := r.recordDataStore(seen, subject, &run); len(read)+len(seen.Partitions) > 0 {
				partitions = append(partitions, usedPartitions{seen.Name.DataStore().ID(), allOrNone(read), allOrNone(seen.Partitions)})
			}
		case seen.Name == d.Subject:
			_ = graph.EachFacet(seen.Facets, func(name string, facet []byte) { // malformed ones become dead letters
				if name == "task" && d.Run == "" {
					r.recordPlan(d, subject, facet)
				} else {
					run.addRunFacet(name, facet)
				}
			})
		default:
			if f, ok := skips.In(seen); ok && f.OnPurpose {
				r.add(seen.Name.ID(), &event{time: d.Time, state: skipped, rows: NoRows})
			}
		}
	}
	if run.skippedTests && run.state == graph.Failed && !slices.ContainsFunc(run.tests, func(t Test) bool { return !t.Passed }) {
		run.state = graph.Completed
		if len(run.tests) == 0 {
			run.state = skipped
		}
	}
	if run.ownTests && len(d.Content.Writes) == 0 {
		r.recordTestsOfInputs(d, &run)
	}
	// Some producers send a great many events while they run.
	if d.Subject.Kind == graph.ProcessKind && d.Run != "" && (d.State != graph.Running || run.hasResults()) {
		r.add(subject, &run)
	}
	if d.Subject.Kind == graph.ProcessKind && d.Run != "" {
		r.recordLineage(d, subject, partitions)
	}
}

// recordTestsOfInputs records the tests of a run that writes nothing, such as a singular test of dbt, for what it reads.
// Nothing is downstream of such a job, so no search for a cause would find them there.
func (r *Recorder) recordTestsOfInputs(d *graph.Delta, run *event) {
	e := event{time: run.time, state: run.state, run: run.run, rows: NoRows, by: d.Subject.ID(), tests: run.tests}
	for i := range d.Content.Reads {
		r.add(d.Content.Reads[i].Name.ID(), &e)
		run.ownTests = false
	}
}

// allOrNone returns nil for too many partitions. They are then unknown, whereas a part of them would hide consumers.
func allOrNone(partitions []string) []string {
	if len(partitions) > maxPartitions {
		return nil
	}
	return partitions
}

// recordDataStore records what is reported about a data store, and adds it to the event of the run. It returns the
// partitions that the run has read.
func (r *Recorder) recordDataStore(seen *graph.Observation, subject graph.ID, run *event) (read []string) {
	e := event{time: run.time, state: run.state, run: run.run, rows: NoRows, by: subject, byDbt: run.byDbt}
	e.partitions = seen.Partitions[max(len(seen.Partitions)-maxPartitions, 0):]
	_ = graph.EachFacet(seen.Facets, e.addDatasetFacet)
	run.skippedTests = run.skippedTests || e.skippedTests
	if !e.hasResults() {
		return e.read
	}
	r.add(seen.Name.DataStore().ID(), &e)
	if e.rows != NoRows {
		run.rows = max(run.rows, 0) + e.rows
	}
	for _, t := range e.tests {
		run.addTest(t)
		run.ownTests = false
	}
	return e.read
}

func (r *Recorder) add(id graph.ID, e *event) {
	if e.time <= 0 {
		return
	}
	c := codec.Encoder(make([]byte, 0, 48))
	e.code(&c, id.Kind())
	key := string(binary.BigEndian.AppendUint32(eventKey(id, e.time), crc32.ChecksumIEEE(c.Buffer())))
	if e.time < r.Oldest.UnixNano() {
		key = lastPrefix + key[len(weekKey(0)):]
		r.State.Set(trimPrefix+string(id[:idBytes]), []byte("1"))
	}
	r.State.Set(key, c.Buffer())
	r.Changed = append(r.Changed, id)
}

// A storedPlan is the plan in the definition of a task.
type storedPlan struct {
	Plan
	// Cost is that of each run that reports none.
	Cost float64 `json:",omitempty"`
	// Origin and Time are those of the definition.
	Origin string `json:",omitempty"`
	Time   int64
	// Former has the plans that others have replaced within the retention, the oldest first.
	Former []formerPlan `json:",omitempty"`
}

type formerPlan struct {
	Plan
	Until int64
}

// at returns the plan of a time, and when it replaced another, or 0. The first also holds before it was reported.
func (p *storedPlan) at(t int64) (_ Plan, since int64) {
	for _, former := range p.Former {
		if t < former.Until {
			return former.Plan, since
		}
		since = former.Until
	}
	return p.Plan, since
}

func readPlan(s ingest.StateReader, id graph.ID) (p storedPlan, ok bool) {
	value := s.Get(planPrefix + string(id[:idBytes]))
	return p, value != nil && json.Unmarshal(value, &p) == nil
}

// recordPlan records the facet that the definition of a task has, unless a newer one is known.
func (r *Recorder) recordPlan(d *graph.Delta, id graph.ID, facet []byte) {
	next := decode[storedPlan](facet)
	stored, known := readPlan(r.State, id)
	if known && stored.Time > d.Time || !known && next.Plan == (Plan{}) && next.Cost == 0 {
		return
	}
	next.Origin, next.Time, next.Changed = d.Origin, d.Time, stored.Changed
	if known && (stored.Schedule != next.Schedule || stored.TimeZone != next.TimeZone) {
		next.Changed = d.Time
	}
	next.Former = slices.DeleteFunc(stored.Former, func(p formerPlan) bool { return p.Until < r.Oldest.UnixNano() })
	if known && stored.Plan != next.Plan {
		next.Former = append(next.Former, formerPlan{stored.Plan, d.Time})
	}
	r.setPlan(d, id, &next)
}

// setPlan stores a plan, or removes it if p is nil.
func (r *Recorder) setPlan(d *graph.Delta, id graph.ID, p *storedPlan) {
	var plan, name []byte
	if p != nil {
		if plan, _ = json.Marshal(p); p.Deadline != "" { // neither has a value that JSON lacks
			name, _ = json.Marshal(d.Subject)
		}
	}
	r.State.Set(planPrefix+string(id[:idBytes]), plan)
	if key := deadlinePrefix + string(id[:idBytes]); name != nil || r.State.Get(key) != nil {
		r.State.Set(key, name)
	}
	r.Changed = append(r.Changed, id)
}
