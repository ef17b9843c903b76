package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"headwater/internal/synthetic"
)

// ingest sends batches of events with realistic sizes: most have few columns, some have many. A batch is acknowledged
// when it is durable.
func (r *suite) ingest(ctx context.Context) error {
	created, unchanged, withSQL := intake{name: "new events"}, intake{name: "unchanged events"}, intake{name: "new events with SQL"}
	var sizes []int
	var answers []any
	for n := range r.Runs {
		p := r.intakePlatform(n)
		err := created.serve(ctx, r, func(s *process) error {
			if err := created.measure(ctx, r, s, r.Tasks, bodies(p, 0, eventsPerBody, &sizes)); err != nil {
				return err
			}
			return unchanged.measure(ctx, r, s, r.Tasks, bodies(p, 1, eventsPerBody, nil))
		})
		if err != nil {
			return err
		}
		err = withSQL.serve(ctx, r, func(s *process) error {
			if err := withSQL.measure(ctx, r, s, r.Tasks, sqlBodies(p, 0)); err != nil {
				return err
			}
			sample, err := s.sampleLineage(ctx, p)
			answers = append(answers, sample...)
			return err
		})
		if err != nil {
			return err
		}
	}
	r.report("%d events per run in batches of %d from %d clients; event size p50 %d bytes, p99 %d bytes",
		r.Tasks, eventsPerBody, eventSenders, percentile(sizes, 0.5), percentile(sizes, 0.99))
	r.report("new events acknowledged: %s/s", spread(created.acknowledged, "%.0f"))
	r.report("new events applied: %s/s", spread(created.applied, "%.0f"))
	created.report(r)
	r.check(median(unchanged.applied) >= 2*median(created.applied), "twice the rate of new ones",
		"unchanged events applied: %s/s", spread(unchanged.applied, "%.0f"))
	unchanged.report(r)
	r.report("%s applied: %s/s", withSQL.name, spread(withSQL.applied, "%.0f"))
	withSQL.report(r)
	r.reportAnswers(withSQL.name, answers)
	return nil
}

// sampleLineage returns three hops upstream of a hundred tables of a platform.
func (c *client) sampleLineage(ctx context.Context, p *synthetic.Platform) (answers []any, err error) {
	query := strings.Replace(shapeQuery, "depth: 3", "depth: 3, direction: UPSTREAM", 1)
	for i := 0; i < p.Tasks && err == nil; i += p.Tasks / 100 {
		var answer any
		err = c.ask(ctx, query, nodeVariables(tableID(p.Table(i))), &answer)
		answers = append(answers, answer)
	}
	return answers, err
}

const eventsPerBody, eventSenders = 500, 4

// intakePlatform returns a different platform for each run of a benchmark.
func (r *suite) intakePlatform(run int) *synthetic.Platform {
	p := r.platform(r.Tasks)
	// Runs that are older than the retention would not be added to the history.
	p.Narrow, p.Seed, p.FirstDay = true, uint64(100+run), time.Now().AddDate(0, 0, -3)
	return p
}

// serveEmpty calls f with a server whose data is deleted afterwards.
func (r *suite) serveEmpty(ctx context.Context, f func(*process) error) error {
	return errors.Join(r.serve(ctx, r.emptyDir(), f), os.RemoveAll(r.emptyDir()))
}

func (r *suite) emptyDir() string { return r.path(fmt.Sprint("empty-", os.Getpid())) }

// An intake collects the results of sending one kind of events.
type intake struct {
	name string
	// The rates are in events per second, one for each run.
	acknowledged, applied, settled []float64
	// used is what the server consumed for all events until it had settled.
	used   usage
	events int
	// disk is the size of the stopped server's data per job, and graphDisk the part of the graph, one for each run.
	disk, graphDisk []float64
}

// serve is serveEmpty, and measures what the server leaves on disk.
func (in *intake) serve(ctx context.Context, r *suite, f func(*process) error) error {
	dir := r.emptyDir()
	err := r.serve(ctx, dir, f)
	in.disk = append(in.disk, float64(folderSize(dir))/float64(r.Tasks))
	in.graphDisk = append(in.graphDisk, float64(folderSize(filepath.Join(dir, "graph")))/float64(r.Tasks))
	return errors.Join(err, os.RemoveAll(dir))
}

// measure sends bodies with a number of events, and waits until the server has settled.
func (in *intake) measure(ctx context.Context, r *suite, p *process, events int, bodies [][]byte) error {
	runtime.GC() // don't measure the garbage of the generator
	used, err := r.usageOf(ctx, in.name, func() error {
		began := time.Now()
		rate := func(end time.Time) float64 { return float64(events) / end.Sub(began).Seconds() }
		if err := p.sendBatches(ctx, "", slices.Values(bodies), eventSenders); err != nil {
			return err
		}
		in.acknowledged = append(in.acknowledged, rate(time.Now()))
		if err := p.awaitApplied(ctx); err != nil {
			return err
		}
		in.applied = append(in.applied, rate(time.Now()))
		end, err := settle(ctx, p)
		in.settled = append(in.settled, rate(end))
		return err
	}, p)
	in.used.add(used)
	in.events += events
	if err == nil && r.Profile != "" {
		_, err = r.liveHeap(ctx, in.name, p)
	}
	return err
}

func (in *intake) report(r *suite) {
	r.report("%s settled: %s/s", in.name, spread(in.settled, "%.0f"))
	r.reportUsage(in.name, in.used, in.events)
	if len(in.disk) > 0 {
		r.report("%s, disk per job: %s bytes", in.name, spread(in.disk, "%.0f"))
		r.report("%s, disk of the graph per job: %s bytes", in.name, spread(in.graphDisk, "%.0f"))
	}
}

// awaitApplied waits until the server has applied everything in its log.
func (c *client) awaitApplied(ctx context.Context) error {
	for ; ; time.Sleep(50 * time.Millisecond) {
		m, err := c.metrics(ctx, "headwater_")
		if err != nil || m["applied_position"] >= m["log_position"] {
			return err
		}
	}
}

// sqlBodies is like bodies, for events with SQL.
func sqlBodies(p *synthetic.Platform, run int) [][]byte {
	return slices.Collect(batches(p.Tasks, func(i int) [][]byte {
		return [][]byte{synthetic.AppendSQLEvent(nil, p.Task(i, run))}
	}))
}

// bodies returns the events of a run in batches. It appends the size of each event to sizes, unless nil.
func bodies(p *synthetic.Platform, run, perBody int, sizes *[]int) [][]byte {
	var all [][]byte
	for from := 0; from < p.Tasks; from += perBody {
		body := []byte{'['}
		for i := from; i < min(p.Tasks, from+perBody); i++ {
			if len(body) > 1 {
				body = append(body, ',')
			}
			begin := len(body)
			body = synthetic.AppendEvent(body, p.Task(i, run))
			if sizes != nil {
				*sizes = append(*sizes, len(body)-begin)
			}
		}
		all = append(all, append(body, ']'))
	}
	return all
}

// sendAll posts bodies. It returns how long it took until all were acknowledged, and until all were applied.
func (r *suite) sendAll(ctx context.Context, s *benchServer, c *client, bodies [][]byte, senders int) (
	acked, applied time.Duration, err error,
) {
	runtime.GC() // don't measure the garbage of the generator
	began := time.Now()
	if err := c.sendBatches(ctx, "", slices.Values(bodies), senders); err != nil {
		return 0, 0, err
	}
	acked = time.Since(began)
	for s.Pending() > 0 {
		time.Sleep(time.Millisecond)
	}
	return acked, time.Since(began), nil
}
