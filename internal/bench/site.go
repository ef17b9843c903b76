package main

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"golang.org/x/sync/errgroup"

	"headwater/demo"
	"headwater/internal/synthetic"
)

// A site is a gateway and its regions as processes of any release, with the split platform. It uses only their commands
// and HTTP.
type site struct {
	*gatewayRun
	program, dir string
	processes    []*process
	intake       map[string]*client // by region
	// sent counts the events after the first run of all tasks.
	sent int
}

// withSite starts a site with default settings, fills it, and calls f.
func (r *suite) withSite(ctx context.Context, program string, f func(*site) error) (err error) {
	s := &site{gatewayRun: &gatewayRun{suite: r}, program: program, intake: map[string]*client{}}
	if s.dir, err = os.MkdirTemp(r.Dir, "site-"); err != nil {
		return err
	}
	defer func() {
		for _, p := range s.processes {
			_, _ = p.cmd.Process.Kill(), p.cmd.Wait() // its data are not needed
		}
		err = errors.Join(err, os.RemoveAll(s.dir))
	}()
	for _, step := range []func(context.Context) error{s.startAll, s.load, s.awaitIdle, s.restrict, s.awaitIdle} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return f(s)
}

// startProcess starts a server, and returns once it is ready.
func (s *site) startProcess(ctx context.Context, address string, args ...string) (*client, error) {
	data := filepath.Join(s.dir, strconv.Itoa(len(s.processes)))
	p, err := s.suite.startProcess(ctx, s.program, address, append(args, "--data", data, "--log-level=error")...)
	if err != nil {
		return nil, err
	}
	s.processes = append(s.processes, p)
	return p.client, nil
}

func (s *site) startAll(ctx context.Context) error {
	free, err := demo.FreeAddresses(2 + s.Regions)
	if err != nil {
		return err
	}
	tokens, url := filepath.Join(s.dir, "tokens"), "http://"+free[0]
	s.admin, s.reader = newClient(url), newClient(url)
	if s.admin.token, s.reader.token, err = writeTokens(tokens); err != nil {
		return err
	}
	if _, err := s.startProcess(ctx, free[0], "gateway", "--name", "g", "--serves", url, "--raft", free[1],
		"--first", "g="+free[1]+"="+url, "--tokens", tokens); err != nil {
		return err
	}
	s.processes[0].token = s.admin.token
	for i, address := range free[2:] {
		name := "r" + strconv.Itoa(i)
		if s.intake[name], err = s.startProcess(ctx, address, "region", "--region", name); err != nil {
			return err
		}
		err = s.mutate(ctx, `setRegion(name: %q, addresses: [%q])`, name, address)
		for _, namespace := range synthetic.PlatformNamespaces() {
			namespace += "-" + name
			err = errors.Join(err, s.mutate(ctx, `setNamespaceRule(namespace: %q, region: %q)`, namespace, name))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// load sends yesterday's run of each task.
func (s *site) load(ctx context.Context) error {
	const batchSize = 200
	s.log("%s: sending %d tasks", s.program, s.Tasks)
	g, ctx := errgroup.WithContext(ctx)
	for name, c := range s.intake {
		g.Go(func() error {
			var batch []byte
			for i, p := 0, s.platform(s.Tasks); i < s.Tasks; i++ {
				if s.regionOfTask(i) == name {
					t := p.Task(i, 0)
					s.runInRegion(&t, name)
					t.Start = t.Start.AddDate(0, 0, -1)
					batch = synthetic.AppendEvent(append(batch, ','), t)
				}
				if len(batch) > 0 && (i%batchSize == 0 || i == s.Tasks-1) {
					batch[0] = '['
					batch = append(batch, ']')
					if err := c.post(ctx, "/api/v1/lineage/batch?wait=applied", batch, new(bytes.Buffer)); err != nil {
						return err
					}
					batch = nil
				}
			}
			return nil
		})
	}
	return g.Wait()
}

// restrict hides a column, and all that it reaches, from the reader. It also has the indexes of searches built.
func (s *site) restrict(ctx context.Context) error {
	ref, t := s.table(s.Tasks / 2)
	if err := errors.Join(s.mutate(ctx, `defineTag(name: "pii")`),
		s.mutate(ctx, `declare(changes: {kind: TAG, of: {%s, column: %q}, value: "pii"})`, ref, t.Columns[0]),
		s.mutate(ctx, `setPolicy(tag: "pii", groups: ["privacy"])`)); err != nil {
		return err
	}
	return errors.Join(s.awaitReader(ctx), awaitWords(ctx, s.admin))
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
