package main

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"slices"
	"strings"
	"time"

	"headwater/graph/nebula"
	"headwater/internal/retry"
)

// load fills a new server with one event for each task. On Pebble, it also times the first searches.
func (r *suite) load(ctx context.Context) error {
	events := bodies(r.intakePlatform(0), 0, eventsPerBody, nil)
	if r.Store != "" {
		return errors.Join(r.loadSpace(ctx, events, false), r.loadSpace(ctx, events, true))
	}

	in, dir := intake{name: "new jobs"}, r.emptyDir()
	defer func() { _ = os.RemoveAll(dir) }()
	if err := r.serve(ctx, dir, func(p *process) error {
		if err := in.measure(ctx, r, p, r.Tasks, events); err != nil {
			return err
		}
		r.report("new jobs applied: %.0f/s", in.applied[0])
		in.report(r)
		return r.timeFirstSearch(ctx, p, "loading")
	}); err != nil {
		return err
	}
	r.report("disk per job: %d bytes", folderSize(dir)/int64(r.Tasks))

	began := time.Now()
	flags := []string{"--data", dir, "--answers", "0", "--log-level", "error"}
	return r.withProcess(ctx, flags, func(p *process) error {
		r.report("restart: %.1f s", time.Since(began).Seconds())
		return errors.Join(r.timeFirstSearch(ctx, p, "a restart"), r.reportSample(ctx, p, "after a restart"))
	})
}

func (r *suite) timeFirstSearch(ctx context.Context, p *process, after string) error {
	began := time.Now()
	err := awaitWords(ctx, p.client)
	r.report("first complete search after %s: %.0f ms", after, ms(time.Since(began)))
	return err
}

func (r *suite) reportSample(ctx context.Context, p *process, label string) error {
	answers, err := p.sampleLineage(ctx, r.intakePlatform(0))
	r.reportAnswers(label, answers)
	return err
}

// loadSpace measures how fast events reach a new space in NebulaGraph, with or without the nGQL view.
func (r *suite) loadSpace(ctx context.Context, events [][]byte, withView bool) (err error) {
	label, suffix := "without the nGQL view", "_plain"
	flags := []string{"--data", r.emptyDir(), "--answers", "0", "--log-level", "error", "--init"}
	if withView {
		label, suffix = "with the nGQL view", "_view"
	} else {
		flags = append(flags, "--store-no-tags")
	}

	// NebulaGraph takes a while to forget a dropped space, so the two have different names.
	base, options, hasOptions := strings.Cut(r.Store, "?")
	url := base + suffix
	if hasOptions {
		url += "?" + options
	}
	space, err := nebula.ParseURL(url)
	if err != nil {
		return err
	}
	space.Region, space.Log = "any", slog.New(slog.DiscardHandler)
	defer func() { err = errors.Join(err, nebula.Drop(ctx, space), os.RemoveAll(r.emptyDir())) }()

	return r.withProcess(ctx, append(flags, "--store", url), func(p *process) error {
		began := time.Now()
		rate := func() float64 { return float64(r.Tasks) / time.Since(began).Seconds() }
		used, err := r.usageOf(ctx, label, func() error {
			if err := p.sendBatches(ctx, "", slices.Values(events), eventSenders); err != nil {
				return err
			}
			err := p.awaitApplied(ctx)
			r.report("%s, jobs applied: %.0f/s", label, rate())
			return err
		}, p)
		if err != nil {
			return err
		}
		r.reportUsage(label, used, r.Tasks)
		if !withView {
			return nil
		}
		if err := p.awaitView(ctx); err != nil {
			return err
		}
		r.report("%s, jobs until it is complete: %.0f/s", label, rate())
		return r.reportSample(ctx, p, label)
	})
}

// awaitView waits until the nGQL view has all that the server has applied.
func (c *client) awaitView(ctx context.Context) error {
	for retry.Sleep(ctx, 50*time.Millisecond) {
		m, err := c.metrics(ctx, "headwater_")
		if err != nil || m["nebula_model_revision"] >= m["revision"] {
			return err
		}
	}
	return ctx.Err()
}
