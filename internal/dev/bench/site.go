package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"headwater/demo"
	"headwater/internal/synthetic"
)

// A site is a gateway and its regions as processes of any release, with the split platform. It uses only their commands
// and HTTP.
type site struct {
	*suite
	binary, dir string
	// processes has the regions, and then the gateway.
	processes     []*process
	intake        map[string]*client // by region
	admin, reader *client
	gatewayFlags  []string
	// sent counts the events after the first run of all tasks.
	sent int
	// rested is when the gateway is willing to compute all reports again.
	rested time.Time
}

type siteStep = func(*site, context.Context) error

// withSite starts a site with default settings, fills it with plain events, and calls f.
func (r *suite) withSite(ctx context.Context, binary string, f func(*site) error) error {
	dir, err := os.MkdirTemp(r.Dir, "site-")
	if err != nil {
		return err
	}
	load := func(s *site, ctx context.Context) error {
		return s.sendRuns(ctx, 0, 1, func(t synthetic.Task) [][]byte { return [][]byte{synthetic.AppendEvent(nil, t)} })
	}
	index := func(s *site, ctx context.Context) error { return awaitWords(ctx, s.admin) }
	use := func(s *site, _ context.Context) error { return f(s) }
	s := &site{suite: r, binary: binary, dir: dir}
	err = s.run(ctx, load, (*site).connect, (*site).restrict, index, (*site).awaitIdle, use)
	return errors.Join(err, os.RemoveAll(dir))
}

// withKeptSite takes some steps at a new gateway without an answer cache. Its regions are loaded only once a day.
func (r *suite) withKeptSite(ctx context.Context, steps ...siteStep) error {
	binary, err := r.program(ctx)
	if err != nil {
		return err
	}
	dir, err := r.loadedCopy(fmt.Sprintf("site-%d-%d", r.Tasks, r.Regions), func(dir string) error {
		load := func(s *site, ctx context.Context) error { return s.sendRuns(ctx, 0, 1, r.messagesOf) }
		return (&site{suite: r, binary: binary, dir: dir}).run(ctx, load, (*site).awaitIdle)
	})
	if err != nil {
		return err
	}
	s := &site{suite: r, binary: binary, dir: dir, gatewayFlags: []string{"--answers", "0"}}
	return errors.Join(s.run(ctx, slices.Insert(steps, 0, (*site).connect)...), os.RemoveAll(dir))
}

// run starts the regions, takes some steps, and stops all servers.
func (s *site) run(ctx context.Context, steps ...siteStep) error {
	err := s.startRegions(ctx)
	for i := 0; i < len(steps) && err == nil; i++ {
		err = steps[i](s, ctx)
	}
	for _, p := range slices.Backward(s.processes) {
		err = errors.Join(err, p.stop())
	}
	return err
}

// start starts a server, and returns once it is ready.
func (s *site) start(ctx context.Context, address string, args ...string) (*client, error) {
	data := filepath.Join(s.dir, strconv.Itoa(len(s.processes)))
	p, err := s.startProcess(ctx, s.binary, address, append(args, "--data", data, "--log-level=error")...)
	if err != nil {
		return nil, err
	}
	s.processes = append(s.processes, p)
	return p.client, nil
}

func (s *site) startRegions(ctx context.Context) error {
	s.intake = map[string]*client{}
	free, err := demo.FreeAddresses(s.Regions)
	for i := 0; i < len(free) && err == nil; i++ {
		name := "r" + strconv.Itoa(i)
		s.intake[name], err = s.start(ctx, free[i], "region", "--region", name)
	}
	return err
}

func (s *site) startGateway(ctx context.Context) error {
	address := strings.TrimPrefix(s.admin.url, "http://")
	c, err := s.start(ctx, address, append([]string{"gateway"}, s.gatewayFlags...)...)
	if err == nil {
		c.token = s.admin.token
	}
	return err
}

// connect starts the gateway for the first time, tells it the regions and their namespaces, and lets it settle.
func (s *site) connect(ctx context.Context) error {
	free, err := demo.FreeAddresses(2)
	if err != nil {
		return err
	}
	tokens, url := filepath.Join(s.dir, "tokens"), "http://"+free[0]
	s.admin, s.reader = newClient(url), newClient(url)
	if s.admin.token, s.reader.token, err = writeTokens(tokens); err != nil {
		return err
	}
	s.gatewayFlags = append(s.gatewayFlags,
		"--name", "g", "--serves", url, "--raft", free[1], "--first", "g="+free[1]+"="+url, "--tokens", tokens)
	if err := s.startGateway(ctx); err != nil {
		return err
	}
	for name, region := range s.intake {
		err = s.mutate(ctx, `setRegion(name: %q, addresses: [%q])`, name, strings.TrimPrefix(region.url, "http://"))
		for _, namespace := range synthetic.PlatformNamespaces() {
			namespace += "-" + name
			err = errors.Join(err, s.mutate(ctx, `setNamespaceRule(namespace: %q, region: %q)`, namespace, name))
		}
		if err != nil {
			return err
		}
	}
	return s.awaitIdle(ctx)
}

// sendRuns sends a run of every stride-th task. Run 0 was yesterday, and run 1 is today with other inputs.
func (s *site) sendRuns(ctx context.Context, run, stride int, messagesOf func(synthetic.Task) [][]byte) error {
	g, ctx := errgroup.WithContext(ctx)
	for name, c := range s.intake {
		p := s.platform(s.Tasks)
		p.Changing = 1000 * run
		bodies := batches(s.Tasks, func(i int) [][]byte {
			if i%stride != 0 || s.regionOfTask(i) != name {
				return nil
			}
			t := p.Task(i, run)
			s.runInRegion(&t, name)
			t.Start = t.Start.AddDate(0, 0, run-1)
			return messagesOf(t)
		})
		g.Go(func() error { return c.sendBatches(ctx, "?wait=applied", bodies, 1) })
	}
	return g.Wait()
}

// restrict hides a column, and all that it reaches, from the reader.
func (s *site) restrict(ctx context.Context) error {
	ref, t := s.table(s.Tasks / 2)
	if err := errors.Join(s.mutate(ctx, `defineTag(name: "pii")`),
		s.mutate(ctx, `declare(changes: {kind: TAG, of: {%s, column: %q}, value: "pii"})`, ref, t.Columns[0]),
		s.mutate(ctx, `setPolicy(tag: "pii", groups: ["privacy"])`)); err != nil {
		return err
	}
	return s.awaitReader(ctx)
}

func (s *site) awaitIdle(ctx context.Context) error {
	_, err := settle(ctx, s.processes...)
	return err
}

// During a measurement each task runs once in runInterval, which at 100,000 tasks is 200 events a second. Of 1,000
// runs, changesPerMille change their task.
const runInterval, changesPerMille = 500 * time.Second, 10

// sendEvents sends further runs at a steady rate until a time.
func (s *site) sendEvents(ctx context.Context, end time.Time) error {
	const stride, senders = 7919, 32 // a prime spreads the runs over the platform
	p := s.platform(s.Tasks)
	p.Changing = changesPerMille
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(senders)
	pause := runInterval / time.Duration(s.Tasks)
	for due := time.Now(); time.Now().Before(end) && ctx.Err() == nil; due = due.Add(pause) {
		time.Sleep(time.Until(due))
		t := p.Task(s.sent*stride%s.Tasks, 1+s.sent/s.Tasks)
		s.sent++
		name := s.regionOfTask(t.Index)
		s.runInRegion(&t, name)
		g.Go(func() error {
			return s.intake[name].post(ctx, "/api/v1/lineage", synthetic.AppendEvent(nil, t), new(bytes.Buffer))
		})
	}
	return g.Wait()
}
