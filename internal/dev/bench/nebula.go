package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"os"
	"regexp"
	"runtime"
	"runtime/metrics"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"headwater/backup"
	"headwater/graph/nebula"
	"headwater/internal/synthetic"
	"headwater/server"
)

// A move is a graph on its way from Pebble to NebulaGraph and back.
type move struct {
	*suite
	platform *synthetic.Platform
	// queries are for the copies, and want has the answers of the original. threeHops are those that are timed.
	queries, want, threeHops [][]byte
}

// nebula moves a platform from Pebble to NebulaGraph and back, and measures NebulaGraph on the way.
func (r *suite) nebula(ctx context.Context) (err error) {
	inPebble := server.DefaultRegionConfig()
	inPebble.Answers = 0
	inNebula := inPebble
	inNebula.Store, inNebula.Init = r.Store, true
	space, ok, err := inNebula.NebulaOptions()
	if !ok {
		return errors.Join(errors.New("-store must name a new space"), err)
	}
	m := &move{suite: r, platform: r.platform(r.Tasks)}
	m.platform.Narrow, m.platform.Changing = true, 100
	first, second := r.path("first.backup"), r.path("second.backup")
	for _, folder := range []string{"original", "nebula", "back"} { // -dir may have those of an earlier run
		if err := os.RemoveAll(r.path(folder)); err != nil {
			return err
		}
	}
	if err := using(inPebble, r.path("original"), func(s *benchServer, c *client) error { return m.original(ctx, s, c, first) }); err != nil {
		return err
	}
	if err := m.restore(ctx, first, inNebula, r.path("nebula")); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, nebula.Drop(ctx, space)) }()
	if err := using(inNebula, r.path("nebula"), func(_ *benchServer, c *client) error { return m.settle(ctx, c) }); err != nil {
		return err
	}
	if err := os.RemoveAll(r.path("nebula")); err != nil {
		return err
	}
	inNebula.TakeOver = true
	began := time.Now()
	var times [2]float64
	if err := using(inNebula, r.path("nebula"), func(s *benchServer, c *client) (err error) {
		r.report("rebuild of a lost folder: %s", m.rate(began))
		if times[0], err = m.compare(ctx, "NebulaGraph", c); err != nil {
			return err
		}
		if _, err := m.backup(ctx, s, second); err != nil {
			return err
		}
		return m.load(ctx, s, c)
	}); err != nil {
		return err
	}
	if err := m.restore(ctx, second, inPebble, r.path("back")); err != nil {
		return err
	}
	if err := using(inPebble, r.path("back"), func(_ *benchServer, c *client) (err error) {
		times[1], err = m.compare(ctx, "Pebble again", c)
		return err
	}); err != nil {
		return err
	}
	r.check(times[0] <= 2*times[1], "at most 2", "three hops, warm: %.2f times as long as with Pebble", times[0]/times[1])
	return nil
}

// using calls f with a server.
func using(config server.RegionConfig, dir string, f func(*benchServer, *client) error) error {
	s, err := start(config, dir)
	if err != nil {
		return err
	}
	return s.use(f)
}

func (m *move) rate(began time.Time) string {
	return fmt.Sprintf("%.0f s, %.0f tasks/s", time.Since(began).Seconds(), float64(m.Tasks)/time.Since(began).Seconds())
}

// original loads the platform, and backs it up while its tasks run again, in order, and some of them change.
func (m *move) original(ctx context.Context, s *benchServer, c *client, file string) error {
	if _, _, err := m.sendAll(ctx, s, c, bodies(m.platform, 0, 500, nil), 4); err != nil {
		return err
	}
	again := bodies(m.platform, 1, 100, nil)
	if _, _, err := m.sendAll(ctx, s, c, again[:len(again)/4], 1); err != nil {
		return err
	}
	var writing errgroup.Group
	writing.Go(func() error {
		_, _, err := m.sendAll(ctx, s, c, again[len(again)/4:], 1)
		return err
	})
	for began := time.Now(); s.Pending() == 0 && time.Since(began) < time.Second; {
		time.Sleep(time.Millisecond)
	}
	header, err := m.backup(ctx, s, file)
	if err = errors.Join(err, writing.Wait()); err != nil {
		return err
	}
	archived := int(header.Last) - m.Tasks
	m.report("the archive has %d of the second runs, %d of them not yet applied", archived, header.Last-header.Mark.Position)
	return m.askOriginal(ctx, c, archived)
}

const moveQuery = `query($of: NodeRef!, $direction: Direction!, $granularity: Granularity!, $depth: Int!, $asOf: DateTime) {
	lineage(of: $of, direction: $direction, granularity: $granularity, depth: $depth, asOf: $asOf, limit: 300) {
		nodes { distance node { region namespace name description owners updatedAt ... on Column { type ordinal } } }
		edges { kinds coarse sources { process { name } origin kinds } } truncated { reason } complete } }`

// askOriginal chooses the queries, given how many of the second runs the archive has. Half of them are about the past. The others
// are about the present of a copy, which is the time of its last event.
func (m *move) askOriginal(ctx context.Context, c *client, archived int) error {
	random := rand.New(rand.NewPCG(1, 2))
	for i := range 1000 {
		task := random.IntN(m.Tasks)
		table, at := tableID(m.platform.Table(task)), m.platform.Task(archived-1, 1).Start
		switch i % 4 {
		case 0:
			at = m.platform.Task(task+random.IntN(m.Tasks-task), 0).Start
		case 2:
			at = m.platform.Task(random.IntN(archived), 1).Start
		}
		variables := map[string]any{
			"of": map[string]string{"id": table.String()}, "depth": 1 + random.IntN(4), "asOf": at,
			"direction":   []string{"UPSTREAM", "DOWNSTREAM", "BOTH"}[random.IntN(3)],
			"granularity": []string{"DATASTORE", "COLUMN", "PROCESS"}[random.IntN(3)],
		}
		query, _ := requestBody(moveQuery, variables) // these variables can be encoded
		var answer bytes.Buffer
		if err := c.post(ctx, "/graphql", query, &answer); err != nil {
			return err
		}
		if !bytes.HasPrefix(answer.Bytes(), []byte(`{"data":{"lineage":{"nodes":[{`)) {
			return fmt.Errorf("no lineage: %.300s", &answer)
		}
		if i%2 == 1 {
			delete(variables, "asOf")
			query, _ = requestBody(moveQuery, variables)
		}
		m.queries, m.want = append(m.queries, query), append(m.want, answer.Bytes())
		if i < 200 {
			query, _ = requestBody(namesQuery, nodeVariables(table))
			m.threeHops = append(m.threeHops, query)
		}
	}
	return nil
}

var revisions = regexp.MustCompile(`(?m)^headwater_(?:nebula_model_)?revision (.*)$`)

// settle waits until the events in the archive's log are applied, and the tags and edges for users are written.
func (m *move) settle(ctx context.Context, c *client) error {
	began := time.Now()
	var answer bytes.Buffer
	if err := c.post(ctx, "/api/v1/lineage/batch?wait=applied", []byte("[]"), &answer); err != nil {
		return err
	}
	for ; ; time.Sleep(time.Second) {
		if err := c.post(ctx, "/metrics", nil, &answer); err != nil {
			return err
		}
		if both := revisions.FindAllSubmatch(answer.Bytes(), 2); bytes.Equal(both[0][1], both[1][1]) {
			m.report("tags and edges for users: %s", m.rate(began))
			return nil
		}
	}
}

// compare checks the answers of a copy, and returns its time for three hops in microseconds.
func (m *move) compare(ctx context.Context, name string, c *client) (float64, error) {
	var answer bytes.Buffer
	different := 0
	for i, query := range m.queries {
		if err := c.post(ctx, "/graphql", query, &answer); err != nil {
			return 0, err
		}
		if !bytes.Equal(answer.Bytes(), m.want[i]) {
			if different++; different == 1 {
				m.log("%s\ngot  %.1000s\nwant %.1000s", query, &answer, m.want[i])
			}
		}
	}
	m.check(different == 0, "none", "%s: %d of %d answers differ from the original's", name, different, len(m.queries))
	m.threeHops = slices.DeleteFunc(m.threeHops, func(query []byte) bool { // this warms the caches, too
		return c.post(ctx, "/graphql", query, &answer) != nil || checkAnswer(answer.Bytes()) != nil
	})
	var times []float64
	for range m.Runs {
		took, _, err := c.measure(ctx, m.threeHops, 1, time.Duration(m.Seconds)*time.Second)
		if err != nil {
			return 0, err
		}
		times = append(times, float64(median(took).Microseconds()))
	}
	m.report("%s: three hops by column take %s µs", name, spread(times, "%.0f"))
	return median(times), nil
}

// load sends a tenth as many tasks again, which are new.
func (m *move) load(ctx context.Context, s *benchServer, c *client) error {
	more := *m.platform
	more.Tasks += m.Tasks / 10
	events := bodies(&more, 0, m.Tasks/200, nil)[200:]
	_, applied, err := m.sendAll(ctx, s, c, events, 4)
	m.report("new tasks are applied in NebulaGraph at %.0f/s", float64(m.Tasks/10)/applied.Seconds())
	return err
}

func (m *move) backup(ctx context.Context, s *benchServer, name string) (h backup.Header, err error) {
	began, peak := time.Now(), watchHeap()
	defer peak()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, s.URL+server.BackupPath, nil)
	if err != nil {
		return h, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return h, err
	}
	defer func() { _ = response.Body.Close() }()
	file, err := os.Create(name)
	if err != nil {
		return h, err
	}
	h, _, err = backup.Verify(io.TeeReader(response.Body, file))
	size, _ := file.Seek(0, io.SeekCurrent) // it is only printed
	m.report("backup: %d MiB in %s; at most %d MiB more heap", size>>20, m.rate(began), peak())
	return h, errors.Join(err, file.Close())
}

func (m *move) restore(ctx context.Context, name string, c server.RegionConfig, dir string) error {
	began, peak := time.Now(), watchHeap()
	defer peak()
	file, err := os.Open(name)
	if err != nil {
		return err
	}
	c.Data = dir
	_, err = server.Restore(ctx, server.RestoreConfig{RegionConfig: c}, file, slog.New(slog.DiscardHandler))
	m.report("restore into %s: %s; at most %d MiB more heap", map[bool]string{true: "Pebble", false: "NebulaGraph"}[c.Store == ""],
		m.rate(began), peak())
	return errors.Join(err, file.Close())
}

// watchHeap returns a function that returns by how many MiB the live heap has at most exceeded its size now, until the first call.
func watchHeap() func() int64 {
	live := func() int64 {
		runtime.GC()
		sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
		metrics.Read(sample)
		return int64(sample[0].Value.Uint64() >> 20)
	}
	before, stop, result := live(), make(chan struct{}), make(chan int64)
	go func() {
		for most := before; ; most = max(most, live()) {
			select {
			case <-stop:
				result <- most - before
				return
			case <-time.After(time.Second):
			}
		}
	}()
	return sync.OnceValue(func() int64 { close(stop); return <-result })
}
