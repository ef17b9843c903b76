package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"headwater/graph"
	"headwater/graph/nebula"
	"headwater/internal/retry"
	"headwater/server"
)

// clusterFaults are what faults does, one after the other. The verb and the daemon are arguments of Options.Control.
var clusterFaults = []struct{ verb, daemon string }{
	{"kill", "storaged1"}, {"kill", "graphd1"}, {"balance", ""}, {"kill", "storaged2"}, {"kill", "graphd2"}, {"kill", "storaged3"},
	{"balance", ""}, {"freeze", "graphd1"}, {"kill", "metad"}, {"kill", "storaged1"}, {"balance", ""}, {"freeze", "storaged2"},
}

const (
	// A fault lasts for faultTime, which is longer than applying may stand still. The cluster then gets restTime.
	maxStandstill, faultTime, restTime = 15 * time.Second, 20 * time.Second, 8 * time.Second
	// In each tick a new job begins to read one of the hubs, and the first three jobs may switch to a new input. An input
	// that came back would make a variant, and stay in the lineage.
	tickTime            = 100 * time.Millisecond
	hubs, switchingJobs = 16, 3
)

// A faultRun is a region under load.
type faultRun struct {
	*suite
	server *benchServer
	client *client
	// acknowledged and applied count ticks. standstill is the longest since it was reset, in nanoseconds.
	acknowledged, applied, standstill atomic.Int64
	// These count the answers of the reader.
	whole, refused, wrong int
}

// faults disturbs a cluster with three storageds and two graphds, while a region there takes events and answers from the space.
func (r *suite) faults(ctx context.Context) (err error) {
	inPebble := server.DefaultRegionConfig()
	inPebble.Answers = 0
	inNebula := inPebble
	inNebula.Store, inNebula.Init, inNebula.FlowMemory, inNebula.StoreCopies = r.Store, true, 1<<10, 1<<10
	space, ok, err := inNebula.NebulaOptions()
	if !ok || r.Control == "" {
		return errors.Join(errors.New("-store must name a new space with three replicas, and -control a program"), err)
	}
	defer func() { err = errors.Join(err, nebula.Drop(ctx, space)) }()
	f := &faultRun{suite: r}
	if err := using(inNebula, r.path("disturbed"), func(s *benchServer, c *client) error {
		f.server, f.client = s, c
		return f.run(ctx, space.Space)
	}); err != nil {
		return err
	}
	r.check(f.wrong == 0 && f.whole > 0, "none", "%d answers were wrong and called complete; %d were right, %d refused", f.wrong, f.whole, f.refused)

	// The space alone must have all that was acknowledged.
	ticks := int(f.acknowledged.Load())
	var got, want [][]byte
	inNebula.TakeOver = true
	err = using(inNebula, r.path("rebuilt"), func(_ *benchServer, c *client) (err error) {
		got, err = askJobs(ctx, c, ticks)
		return err
	})
	if err != nil {
		return err
	}
	err = using(inPebble, r.path("undisturbed"), func(s *benchServer, c *client) (err error) {
		var all [][]byte
		for tick := range ticks {
			all = append(all, tickEvents(tick))
		}
		if _, _, err = r.sendAll(ctx, s, c, all, 1); err == nil {
			want, err = askJobs(ctx, c, ticks)
		}
		return err
	})
	if err != nil {
		return err
	}
	r.report("%d events were acknowledged, and the folder was rebuilt from the space", ticks*(1+switchingJobs))
	r.compareWithPebble(got, want)
	return errors.Join(os.RemoveAll(r.path("disturbed")), os.RemoveAll(r.path("rebuilt")), os.RemoveAll(r.path("undisturbed")))
}

// run causes the faults while events are sent and queries asked, and then waits until all events are applied.
func (f *faultRun) run(ctx context.Context, space string) error {
	group, failed := errgroup.WithContext(ctx)
	loading, stop := context.WithCancel(failed)
	group.Go(func() error { return f.produce(ctx, loading) })
	group.Go(func() error { return f.watch(loading) })
	group.Go(func() error { return f.read(loading) })
	group.Go(func() error {
		defer stop()
		for _, fault := range clusterFaults {
			if !retry.Sleep(failed, restTime) {
				return failed.Err()
			}
			f.standstill.Store(0)
			if err := f.cause(ctx, space, fault.verb, fault.daemon); err != nil {
				return err
			}
			took := time.Duration(f.standstill.Load())
			f.check(took <= maxStandstill, "at most 15 s", "%s %s: applying stood still for %.1f s", fault.verb, fault.daemon, took.Seconds())
		}
		return nil
	})
	if err := group.Wait(); err != nil {
		return err
	}
	f.server.Settle()
	return nil
}

// cause causes a fault, ends it, and waits for what the return of the daemon may cause.
func (f *faultRun) cause(ctx context.Context, space, verb, daemon string) error {
	control := func(pause time.Duration, args ...string) error {
		if out, err := exec.CommandContext(ctx, f.Control, args...).CombinedOutput(); err != nil {
			return fmt.Errorf("%s %s: %w: %s", f.Control, strings.Join(args, " "), err, out)
		}
		retry.Sleep(ctx, pause)
		return ctx.Err()
	}
	if verb == "balance" {
		return control(restTime, "ngql", "USE "+space+"; SUBMIT JOB BALANCE LEADER")
	}
	if err := control(faultTime, verb, daemon); err != nil {
		return err
	}
	return control(restTime/2, map[string]string{"kill": "start", "freeze": "thaw"}[verb], daemon)
}

// faultTable returns the ID of a table of tickEvents.
func faultTable(format string, n int) string {
	return graph.Name{Kind: graph.DataStoreKind, Region: "local", Namespace: "faults", Name: fmt.Sprintf(format, n)}.ID().String()
}

// tickEvents returns the events of a tick. Job n reads a hub and a table of its own, and writes out_n.
func tickEvents(tick int) []byte {
	at := time.Date(2026, 1, 1, 0, 0, tick, 0, time.UTC).Format(time.RFC3339)
	var events []string
	for i := range 1 + switchingJobs {
		job := i
		if i == switchingJobs {
			job += tick
		}
		events = append(events, fmt.Sprintf(`{"eventType":"COMPLETE","eventTime":%q,"producer":"bench",`+
			`"run":{"runId":"00000000-0000-4000-8000-%06d%06d"},"job":{"namespace":"faults","name":"job_%d"},`+
			`"inputs":[{"namespace":"faults","name":"hub_%d"},{"namespace":"faults","name":"in_%[4]d_%[6]d"}],`+
			`"outputs":[{"namespace":"faults","name":"out_%[4]d"}]}`, at, tick, i, job, job%hubs, tick/3))
	}
	return []byte("[" + strings.Join(events, ",") + "]")
}

// produce sends events until loading ends.
func (f *faultRun) produce(ctx, loading context.Context) error {
	var answer bytes.Buffer
	for tick := 0; retry.Sleep(loading, tickTime); tick++ {
		if err := f.client.post(ctx, "/api/v1/lineage/batch", tickEvents(tick), &answer); err != nil {
			return err
		}
		if !bytes.Contains(answer.Bytes(), []byte(`"status":"success"`)) {
			return fmt.Errorf("not all events were accepted: %.300s", &answer)
		}
		f.acknowledged.Add(1)
	}
	return nil
}

// watch keeps applied and standstill current.
func (f *faultRun) watch(ctx context.Context) error {
	var position, awaited uint64
	var ticks int64 // those that are applied once awaited is
	for moved := time.Now(); retry.Sleep(ctx, 10*time.Millisecond); {
		mark, err := f.server.Store.Applied(ctx)
		if err != nil {
			return err
		}
		f.standstill.Store(max(f.standstill.Load(), int64(time.Since(moved))))
		if mark.Position > position {
			position, moved = mark.Position, time.Now()
		}
		if position >= awaited {
			f.applied.Store(ticks)
			ticks = f.acknowledged.Load()
			_, awaited = f.server.Log.Bounds()
		}
	}
	return nil
}

// read asks in turn for what a hub feeds, which must have all jobs that are applied, and for the inputs of a job that switches.
func (f *faultRun) read(ctx context.Context) error {
	const query = `query($of: NodeRef!, $direction: Direction!) {
		lineage(of: $of, direction: $direction, granularity: DATASTORE, depth: 1, limit: 1000) { nodes { distance } complete } }`
	for i := 0; retry.Sleep(ctx, tickTime/2); i++ {
		applied := int(f.applied.Load())
		if applied < hubs {
			continue
		}
		id, direction, least, most := faultTable("out_%d", i%switchingJobs), "UPSTREAM", 3, 3
		if i%2 == 0 {
			hub := i / 2 % hubs
			id, direction, least, most = faultTable("hub_%d", hub), "DOWNSTREAM", 1+(switchingJobs+applied-hub+hubs-1)/hubs, 1000
		}
		var data struct {
			Lineage struct {
				Nodes    []struct{}
				Complete bool
			}
		}
		err := f.client.ask(ctx, query, map[string]any{"of": map[string]string{"id": id}, "direction": direction}, &data)
		switch n := len(data.Lineage.Nodes); {
		case err != nil || !data.Lineage.Complete:
			f.refused++
		case n < least || n > most:
			f.wrong++
			f.log("%s of %s: %d nodes, want %d to %d", direction, id, n, least, most)
		default:
			f.whole++
		}
	}
	return nil
}

// askJobs returns the lineage of the output of each job.
func askJobs(ctx context.Context, c *client, ticks int) (answers [][]byte, err error) {
	for job := range switchingJobs + ticks {
		answer, err := askLineage(ctx, c, map[string]any{"of": map[string]string{"id": faultTable("out_%d", job)},
			"direction": "UPSTREAM", "granularity": "DATASTORE", "depth": 1})
		if err != nil {
			return nil, err
		}
		answers = append(answers, answer)
	}
	return answers, nil
}
