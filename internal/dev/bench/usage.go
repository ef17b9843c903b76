package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"regexp"
	"strconv"
	"strings"
	"time"

	"headwater/internal/dev/bench/probe"
	"headwater/internal/retry"
)

// A usage is what server processes have consumed. It varies less than a rate when other programs share the machine.
type usage struct {
	processor          time.Duration
	allocations, bytes uint64
}

// usageOf runs f and returns what the processes consumed meanwhile. With -cpuprofile, it also saves their profiles.
func (r *suite) usageOf(ctx context.Context, label string, f func() error, of ...*process) (_ usage, err error) {
	for i := 0; i < len(of) && r.Profile != ""; i++ {
		save, startErr := of[i].startProfile(ctx, r.profileName(label, i))
		if startErr != nil {
			return usage{}, startErr
		}
		defer func() { err = errors.Join(err, save()) }()
	}
	before, err := usedSoFar(ctx, of)
	if err == nil {
		err = f()
	}
	if err != nil {
		return usage{}, fmt.Errorf("%s: %w", label, err)
	}
	u, err := usedSoFar(ctx, of)
	return usage{u.processor - before.processor, u.allocations - before.allocations, u.bytes - before.bytes}, err
}

func (u *usage) add(more usage) {
	*u = usage{u.processor + more.processor, u.allocations + more.allocations, u.bytes + more.bytes}
}

// reportUsage prints the average usage of one operation.
func (r *suite) reportUsage(label string, u usage, operations int) {
	n := float64(max(1, operations))
	r.report("%s, per operation: CPU %.0f µs, %.0f allocations, %.1f KB",
		label, float64(u.processor.Microseconds())/n, float64(u.allocations)/n, float64(u.bytes)/n/1024)
}

func usedSoFar(ctx context.Context, of []*process) (sum usage, err error) {
	for _, p := range of {
		m, err := p.memory(ctx)
		if err != nil {
			return sum, err
		}
		sum.add(usage{processorTimeOf(p), m.Allocations, m.AllocatedBytes})
	}
	return sum, nil
}

func (p *process) memory(ctx context.Context) (m probe.ProbeReading, err error) {
	var raw bytes.Buffer
	if err := p.probe.send(ctx, http.MethodGet, "/memory", nil, &raw); err != nil {
		return m, fmt.Errorf("this benchmark needs a binary that bench has built, such as DIR/headwater: %w", err)
	}
	return m, json.Unmarshal(raw.Bytes(), &m)
}

// liveHeap returns the size of a process's live heap in MiB. With -cpuprofile, it also saves a heap profile.
func (r *suite) liveHeap(ctx context.Context, label string, p *process) (float64, error) {
	var profile bytes.Buffer
	err := p.probe.send(ctx, http.MethodGet, "/heap", nil, &profile)
	if err == nil && r.Profile != "" {
		err = os.WriteFile(r.profileName(label, 0)+".heap", profile.Bytes(), 0o600)
	}
	m, readErr := p.memory(ctx)
	return float64(m.LiveBytes) / (1 << 20), errors.Join(readErr, err)
}

var notInFileName = regexp.MustCompile(`\W+`)

func (r *suite) profileName(label string, process int) string {
	return fmt.Sprintf("%s.%s.%d", r.Profile, notInFileName.ReplaceAllString(label, "-"), process)
}

// startProfile starts a CPU profile, and returns a function that ends it and saves it to a file.
func (p *process) startProfile(ctx context.Context, file string) (save func() error, err error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, p.probe.url+"/cpu", nil)
	if err != nil {
		return nil, err
	}
	response, err := p.probe.http.Do(request)
	if err != nil {
		return nil, err
	}
	return func() error {
		defer response.Body.Close()
		if err := p.probe.send(ctx, http.MethodGet, "/stop", nil, new(bytes.Buffer)); err != nil {
			return err
		}
		profile, err := io.ReadAll(response.Body)
		return errors.Join(err, os.WriteFile(file, profile, 0o600))
	}, nil
}

// processorTimeOf returns how much the processes have used in all. It is 0 on systems other than Linux.
func processorTimeOf(all ...*process) (used time.Duration) {
	const userField, tick = 11, 10 * time.Millisecond // the system time follows the user time
	for _, p := range all {
		stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", p.cmd.Process.Pid))
		fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
		for i := userField; i < min(userField+2, len(fields)); i++ {
			ticks, _ := strconv.Atoi(fields[i])
			used += time.Duration(ticks) * tick
		}
	}
	return used
}

// settle waits until the processes have finished their background work, and returns when they were last busy.
// Old releases cannot say whether they have settled, so every revision must also stay idle for a while.
func settle(ctx context.Context, all ...*process) (busy time.Time, err error) {
	const step, patience = 200 * time.Millisecond, 2 * time.Hour
	rest := 2 * time.Second
	ctx, cancel := context.WithTimeoutCause(ctx, patience, errors.New("the servers do not settle"))
	defer cancel()
	for busy = time.Now(); time.Since(busy) < rest; {
		before := processorTimeOf(all...)
		if !retry.Sleep(ctx, step) {
			return busy, context.Cause(ctx)
		}
		isBusy := processorTimeOf(all...)-before > step/5
		for i := 0; i < len(all) && !isBusy; i++ {
			metrics, err := all[i].metrics(ctx, "headwater_log_")
			if err != nil {
				return busy, err
			}
			unsettled, canTell := metrics["unsettled_entries"]
			if len(metrics) > 0 && !canTell { // an old release, which pauses for seconds before it joins jobs
				rest = 12 * time.Second
			}
			isBusy = unsettled > 0
		}
		if isBusy {
			busy = time.Now()
		}
	}
	return busy, nil
}
