package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"headwater/internal/retry"
)

const (
	// maxGrowth is how many times the processor time ten times the size may cost.
	maxGrowth = 15
	// maxYearMiB is the memory for a year of one hourly job.
	maxYearMiB = 300
	// A measurement is abandoned beyond these, so that a bad result takes neither hours nor all memory.
	abandonAfter, abandonMiB = 30 * time.Second, 1024
	// growthRuns is the most times that a size is measured.
	growthRuns = 3
)

// A dimension is one way in which a platform grows.
type dimension struct {
	name string
	// size is the smaller of the two that are compared, and of says what it counts.
	size int
	of   string
	// prepare, unless nil, comes before the work that is measured.
	prepare, work growthStep
}

// A growthStep gives a server work of some size.
type growthStep func(ctx context.Context, c *client, size int) error

// yearDimension is only measured at one size, for its memory.
var yearDimension = dimension{name: "year", size: 365 * 24, work: inBatches(hourly(changingSQL))}

// dimensionNames returns the values that -dimensions accepts.
func dimensionNames() (names []string) {
	for _, d := range dimensions {
		names = append(names, d.name)
	}
	return append(names, yearDimension.name)
}

// growth compares what a new server spends on each dimension at two sizes.
func (r *suite) growth(ctx context.Context) error {
	for _, name := range r.Dimensions {
		if !slices.Contains(dimensionNames(), name) {
			return fmt.Errorf("unknown dimension %q; -h lists them", name)
		}
	}
	isChosen := func(d dimension) bool { return len(r.Dimensions) == 0 || slices.Contains(r.Dimensions, d.name) }
	for _, d := range dimensions {
		if !isChosen(d) {
			continue
		}
		small, err := r.medianCost(ctx, d, d.size)
		if err != nil {
			return err
		}
		large, err := r.medianCost(ctx, d, 10*d.size)
		if err != nil {
			return err
		}
		ratio := float64(large.processor) / float64(small.processor)
		r.check(ratio <= maxGrowth && !large.abandoned, fmt.Sprint("at most ", maxGrowth),
			"%s: %d %s: %s; %d: %s; %.1f times the CPU time", d.name, d.size, d.of, small, 10*d.size, large, ratio)
	}
	if !isChosen(yearDimension) {
		return nil
	}
	year, err := r.medianCost(ctx, yearDimension, yearDimension.size)
	if err == nil {
		r.check(year.peak <= maxYearMiB && !year.abandoned, fmt.Sprintf("at most %d MiB", maxYearMiB),
			"year: one hourly job whose SQL differs in every run: %s", year)
	}
	return err
}

// A growthCost is what a server has spent until it was settled, or until it was abandoned.
type growthCost struct {
	processor time.Duration
	peak      float64
	abandoned bool
}

func (c growthCost) String() string {
	text := fmt.Sprintf("%d ms, %.0f MiB", c.processor.Milliseconds(), c.peak)
	if c.abandoned {
		return "unfinished at " + text
	}
	return text
}

// medianCost measures one size several times, and returns the result with the median processor time.
func (r *suite) medianCost(ctx context.Context, d dimension, size int) (growthCost, error) {
	var all []growthCost
	for range min(r.Runs, growthRuns) {
		cost, err := r.costOf(ctx, d, size)
		if err != nil || cost.abandoned {
			return cost, err
		}
		all = append(all, cost)
	}
	slices.SortFunc(all, func(a, b growthCost) int { return int(a.processor - b.processor) })
	return all[len(all)/2], nil
}

// costOf measures one size on a new server.
func (r *suite) costOf(ctx context.Context, d dimension, size int) (cost growthCost, err error) {
	dir, label := r.path("growth"), fmt.Sprint(d.name, " ", size)
	flags := []string{"--data", dir, "--log-level", "error", "--timeout", "10m"}
	err = r.withProcess(ctx, flags, func(p *process) error {
		do := func(step growthStep) error {
			if err := step(ctx, p.client, size); err != nil {
				return err
			}
			return p.waitSettled(ctx)
		}
		if d.prepare != nil {
			if err := do(d.prepare); err != nil {
				return err
			}
		}
		measure := func() error { return cost.watch(p, func() error { return do(d.work) }) }
		if r.Profile == "" {
			return measure() // this needs no probe, so -program can be a released binary
		}
		_, err := r.usageOf(ctx, label, measure, p)
		return err
	})
	if cost.abandoned {
		err = nil // the server has been killed
	} else if err != nil {
		err = fmt.Errorf("%s: %w", label, err)
	}
	return cost, errors.Join(err, os.RemoveAll(dir))
}

// watch measures a server while work runs, and kills it if it takes too much.
func (c *growthCost) watch(p *process, work func() error) error {
	before, done := threadTimeOf(p), make(chan error)
	if before == 0 {
		return errors.New("this benchmark needs Linux to measure CPU time")
	}
	go func() { done <- work() }()
	for !c.abandoned {
		select {
		case err := <-done:
			c.processor, c.peak = threadTimeOf(p)-before, peakOf(p.cmd.Process)
			return err
		case <-time.After(100 * time.Millisecond):
			c.processor, c.peak = threadTimeOf(p)-before, peakOf(p.cmd.Process)
			c.abandoned = c.processor > abandonAfter || c.peak > abandonMiB
		}
	}
	return errors.Join(p.cmd.Process.Kill(), <-done)
}

// threadTimeOf is processorTimeOf with a finer resolution, if the kernel has one: small sizes take only a few ticks.
func threadTimeOf(p *process) (used time.Duration) {
	files, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/schedstat", p.cmd.Process.Pid))
	for _, file := range files {
		var running int64
		stat, _ := os.ReadFile(file) // the thread may have ended
		_, _ = fmt.Sscan(string(stat), &running)
		used += time.Duration(running)
	}
	return max(used, processorTimeOf(p))
}

// waitSettled returns once nothing more follows from what a server has received.
func (c *client) waitSettled(ctx context.Context) error {
	for {
		var answer bytes.Buffer
		err := c.post(ctx, "/graphql?wait=settled", []byte(`{"query":"{regions{name}}"}`), &answer)
		if !bytes.Contains(answer.Bytes(), []byte("UNAVAILABLE")) || !retry.Sleep(ctx, time.Second) {
			return err
		}
	}
}
