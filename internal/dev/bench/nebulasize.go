package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"time"

	"headwater/graph/nebula"
	"headwater/internal/synthetic"
	"headwater/internal/testkit/nebulatest"
	"headwater/server"
)

// recordDelay is how long a simulated storaged takes for a vertex or one end of an edge. That is about twenty times as long as a
// real one, so that the storageds are the limit, and not the processors that the simulation shares with the region.
const recordDelay = 200 * time.Microsecond

// storageds measures how the rate of new tasks grows with the storageds, in the tests' NebulaGraph.
func (r *suite) storageds(ctx context.Context) error {
	const tasks = 3000
	var rates []float64
	for _, n := range []int{1, 4} {
		rate, err := r.simulatedRate(ctx, n, tasks)
		if err != nil {
			return err
		}
		r.report("%d storaged: %.0f tasks/s", n, rate)
		rates = append(rates, rate)
	}
	r.check(rates[1] >= 3*rates[0], "at least 3", "four take %.1f times the writes of one", rates[1]/rates[0])
	return nil
}

func (r *suite) simulatedRate(ctx context.Context, storageds, tasks int) (rate float64, err error) {
	first, err := nebulatest.Start(nebulatest.Options{Storageds: storageds, RecordDelay: recordDelay})
	if err != nil {
		return 0, err
	}
	defer first.Close()
	second, err := nebulatest.Start(nebulatest.Options{SharedWith: first})
	if err != nil {
		return 0, err
	}
	defer second.Close()
	config, dir := server.DefaultRegionConfig(), r.path("simulated")
	config.Store, config.Init, config.StoreNoTags = nebula.Scheme+first.Addr()+","+second.Addr()+"/bench?partitions=12", true, true
	err = using(config, dir, func(s *benchServer, c *client) error {
		_, applied, err := r.sendAll(ctx, s, c, bodies(r.platform(tasks), 0, 500, nil), 1)
		rate = float64(tasks) / applied.Seconds()
		return err
	})
	return rate, errors.Join(err, os.RemoveAll(dir))
}

// smallSettings are those that docs/operations/nebulagraph.md gives for a small region.
var smallSettings = []string{"--cache", "48MiB", "--flow-memory", "1MiB", "--store-copies", "32MiB", "--store-redo", "16MiB", "--store-no-tags"}

// A footprint is what a region has needed, in MiB, and what it has answered.
type footprint struct {
	loading, answering, disk float64
	answers                  [][]byte
}

// footprint loads a platform into a region on Pebble and into a small one on NebulaGraph, each in a process of its own.
func (r *suite) footprint(ctx context.Context) (err error) {
	space, err := nebula.ParseURL(r.Store)
	if err != nil {
		return fmt.Errorf("-store must name a new space: %w", err)
	}
	space.Region = "local"
	whole, err := r.measureFootprint(ctx, "Pebble", nil)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, nebula.Drop(ctx, space)) }()
	small, err := r.measureFootprint(ctx, "NebulaGraph", append([]string{"--init", "--store", r.Store}, smallSettings...))
	if err != nil {
		return err
	}
	half := func(what string, part, of float64) {
		r.check(part > 0 && part <= of/2, "at most 50%", "%s: %.0f%% of Pebble's", what, 100*part/of)
	}
	half("peak memory while loading", small.loading, whole.loading)
	half("peak memory while answering", small.answering, whole.answering)
	half("disk", small.disk, whole.disk)
	r.compareWithPebble(small.answers, whole.answers)
	return nil
}

// compareWithPebble checks that a region has answered as one on Pebble.
func (r *suite) compareWithPebble(got, want [][]byte) {
	different := 0
	for i := range want {
		if bytes.Equal(got[i], want[i]) {
			continue
		}
		different++
		if different == 1 {
			r.log("got  %.1000s\nwant %.1000s", got[i], want[i])
		}
	}
	r.check(different == 0, "none", "%d of %d answers differ from Pebble's", different, len(want))
}

// measureFootprint loads a region, restarts it, and queries it.
func (r *suite) measureFootprint(ctx context.Context, name string, flags []string) (f footprint, err error) {
	platform, dir := r.platform(r.Tasks), r.path("footprint")
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	flags = slices.Concat(flags, []string{"--data", dir, "--answers", "0", "--timeout", "10m", "--log-level", "warn"})
	var loaded, answered time.Duration
	f.loading, loaded, err = r.serving(ctx, flags, func(c *client) error { return r.loadPaced(ctx, c, platform) })
	if err != nil {
		return f, err
	}
	f.answering, answered, err = r.serving(ctx, flags, func(c *client) error {
		random := rand.New(rand.NewPCG(1, 2))
		for range 1000 {
			answer, err := askLineage(ctx, c, map[string]any{
				"of": map[string]string{"id": tableID(platform.Table(random.IntN(r.Tasks))).String()}, "depth": 1 + random.IntN(4),
				"direction":   []string{"UPSTREAM", "DOWNSTREAM", "BOTH"}[random.IntN(3)],
				"granularity": []string{"DATASTORE", "COLUMN", "PROCESS"}[random.IntN(3)],
			})
			if err != nil {
				return err
			}
			f.answers = append(f.answers, answer)
		}
		return nil
	})
	if err != nil {
		return f, err
	}
	err = filepath.WalkDir(dir, func(_ string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := entry.Info()
		if err == nil {
			f.disk += float64(info.Size()) / (1 << 20)
		}
		return err
	})
	r.report("%s: loading %.0f tasks/s in %.0f MiB; %.1f ms for an answer in %.0f MiB; disk %.0f MiB", name,
		float64(r.Tasks)/loaded.Seconds(), f.loading, answered.Seconds()*1000/float64(len(f.answers)), f.answering, f.disk)
	return f, err
}

// askLineage returns the answer to moveQuery, which must have nodes.
func askLineage(ctx context.Context, c *client, variables map[string]any) ([]byte, error) {
	query, err := requestBody(moveQuery, variables)
	if err != nil {
		return nil, err
	}
	var answer bytes.Buffer
	err = c.post(ctx, "/graphql", query, &answer)
	if err == nil && !bytes.HasPrefix(answer.Bytes(), []byte(`{"data":{"lineage":{"nodes":[{`)) {
		err = fmt.Errorf("no lineage: %.300s", &answer)
	}
	return answer.Bytes(), err
}

// loadPaced sends the tasks of a platform, and lets no more than 5,000 wait in the log.
func (r *suite) loadPaced(ctx context.Context, c *client, p *synthetic.Platform) error {
	const perBody, perWait = 500, 5000
	var body []byte
	var answer bytes.Buffer
	for from := 0; from < p.Tasks; from += perBody {
		to, path := min(from+perBody, p.Tasks), "/api/v1/lineage/batch"
		body = append(body[:0], '[')
		for i := from; i < to; i++ {
			body = append(synthetic.AppendEvent(body, p.Task(i, 0)), ',')
		}
		body[len(body)-1] = ']'
		if to%perWait == 0 || to == p.Tasks {
			path += "?wait=applied"
		}
		err := c.post(ctx, path, body, &answer)
		for tries := 0; err != nil && bytes.Contains(answer.Bytes(), []byte("has not been applied yet")) && tries < 20; tries++ {
			err = c.post(ctx, path, []byte("[]"), &answer) // the events are in the log, so this only waits
		}
		if err != nil {
			return err
		}
		if to%(10*perWait) == 0 {
			r.log("%d tasks are applied", to)
		}
	}
	return nil
}
