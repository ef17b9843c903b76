package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"headwater/demo"
	"headwater/internal/dev/bench/probe"
)

// A process is a running server of any revision, with a client for it.
type process struct {
	*client
	cmd   *exec.Cmd
	probe *client
}

// startProcess starts a server that listens on an address, and returns once it is ready.
func (r *suite) startProcess(ctx context.Context, binary, address string, args ...string) (*process, error) {
	free, err := demo.FreeAddresses(1)
	if err != nil {
		return nil, err
	}
	p := &process{client: newClient("http://" + address), probe: newClient("http://" + free[0])}
	p.cmd = exec.CommandContext(ctx, binary, append(slices.Clip(args), "--listen", address)...)
	p.cmd.Env, p.cmd.Stderr = append(os.Environ(), probe.ProbeVariable+"="+free[0]), r.Log
	if err := p.cmd.Start(); err != nil {
		return nil, err
	}
	for began := time.Now(); ; time.Sleep(10 * time.Millisecond) {
		err := p.send(ctx, http.MethodGet, "/readyz", nil, new(bytes.Buffer))
		if err == nil {
			return p, nil
		}
		if ctx.Err() != nil || time.Since(began) > 3*time.Minute {
			return nil, fmt.Errorf("the server is not ready: %w", errors.Join(err, p.stop()))
		}
	}
}

// stop shuts the server down and waits for it to exit.
func (p *process) stop() error {
	p.close()
	p.probe.close()
	return errors.Join(p.cmd.Process.Signal(os.Interrupt), p.cmd.Wait())
}

// withProcess runs `headwater serve` while f uses it.
func (r *suite) withProcess(ctx context.Context, flags []string, f func(*process) error) error {
	binary, err := r.program(ctx)
	if err != nil {
		return err
	}
	free, err := demo.FreeAddresses(1)
	if err != nil {
		return err
	}
	p, err := r.startProcess(ctx, binary, free[0], append([]string{"serve"}, flags...)...)
	if err != nil {
		return err
	}
	return errors.Join(f(p), p.stop())
}

// serve calls f with a settled server on a data directory. The server has no answer cache.
func (r *suite) serve(ctx context.Context, dir string, f func(*process) error) error {
	return r.withProcess(ctx, []string{"--data", dir, "--answers", "0", "--log-level", "error"}, func(p *process) error {
		if _, err := settle(ctx, p); err != nil {
			return err
		}
		return f(p)
	})
}

// serving is like withProcess. It returns the server's peak memory, as peakOf does, and how long f took.
func (r *suite) serving(ctx context.Context, flags []string, f func(*client) error) (peak float64, took time.Duration, err error) {
	err = r.withProcess(ctx, flags, func(p *process) error {
		began := time.Now()
		err := f(p.client)
		peak, took = peakOf(p.cmd.Process), time.Since(began)
		return err
	})
	return peak, took, err
}

// peakOf returns the peak memory of a running process in MiB. That is 0 on other systems than Linux.
func peakOf(p *os.Process) (peak float64) {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", p.Pid))
	_, highWater, _ := strings.Cut(string(status), "VmHWM:")
	_, _ = fmt.Sscan(highWater, &peak)
	return peak / 1024
}

// runWatched runs a command, and returns its peak memory as it was shortly before its end.
func runWatched(cmd *exec.Cmd) (peak float64, err error) {
	if err := cmd.Start(); err != nil {
		return 0, err
	}
	ended := make(chan error)
	go func() { ended <- cmd.Wait() }()
	for {
		select {
		case err := <-ended:
			return peak, err
		case <-time.After(50 * time.Millisecond):
			peak = max(peak, peakOf(cmd.Process))
		}
	}
}
