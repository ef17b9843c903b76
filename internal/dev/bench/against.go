package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// A comparison runs benchmarks of this source tree and of another revision, each in a process of its own.
type comparison struct {
	*suite
	revision string
	// rounds is how often each side runs. They take turns, so that a change of the machine's speed affects both.
	rounds int
	// flags are passed to both sides.
	flags []string
}

// run compares the named benchmarks, and returns ErrMissed if a figure has lost more than it may.
func (c *comparison) run(ctx context.Context, names []string) (err error) {
	if len(names) == 0 {
		return errors.New("-against needs the name of a benchmark")
	}
	work, err := os.MkdirTemp("", "headwater-bench-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(work)) }()
	if c.Dir == "" {
		c.Dir = work
	}
	for _, name := range names {
		theirs, ours, err := c.commands(ctx, name)
		if err != nil {
			return fmt.Errorf("-against %s: %w", c.revision, err)
		}
		var before, now figures
		var printed strings.Builder
		for round := range c.rounds {
			c.log("%s: round %d of %d", name, round+1, c.rounds)
			if err := c.measure(ctx, theirs, name, &before, &printed); err != nil {
				return fmt.Errorf("%s: %w", c.revision, err)
			}
			if err := c.measure(ctx, ours, name, &now, &printed); err != nil {
				return err
			}
		}
		fmt.Fprintf(c.Out, "%s: this tree against %s, medians of %d rounds\n", name, c.revision, c.rounds)
		c.compareDigests(printed.String())
		if c.compareFigures(before, now) == 0 {
			return fmt.Errorf("%s prints no rate, time or size that it also prints in %s", name, c.revision)
		}
	}
	if c.missed > 0 {
		return fmt.Errorf("%d of %d %w", c.missed, c.checks, ErrMissed)
	}
	return nil
}

// measure runs a benchmark once, and adds what it prints to the figures.
func (c *comparison) measure(ctx context.Context, command []string, name string, to *figures, printed io.Writer) error {
	var out, log bytes.Buffer
	cmd := exec.CommandContext(ctx, command[0], slices.Concat(c.flags, command[1:], []string{name})...)
	cmd.Stdout, cmd.Stderr = io.MultiWriter(&out, printed, c.Log), &log
	// Requirements are absolute, and say nothing about the comparison.
	if err := cmd.Run(); err != nil && !bytes.Contains(log.Bytes(), []byte(ErrMissed.Error())) {
		return fmt.Errorf("%s: %w\n%s", name, err, &log)
	}
	to.read(out.String())
	return nil
}

// commands returns the command lines that run a benchmark on the other revision and on this tree. Each side has its own
// directory, since the formats of stores may differ.
func (c *comparison) commands(ctx context.Context, name string) (theirs, ours []string, err error) {
	self, err := os.Executable()
	if err != nil {
		return nil, nil, err
	}
	hash, err := output(ctx, "", "git", "rev-parse", "--short=12", "--verify", "--end-of-options", c.revision)
	if err != nil {
		return nil, nil, err
	}
	dir := c.path("against", string(bytes.TrimSpace(hash)))
	if !slices.Contains(external, name) {
		binary := filepath.Join(dir, "bench.exe")
		return []string{binary, "-dir", dir}, []string{self, "-dir", c.Dir}, c.buildOnce(ctx, binary, buildBenchmarks)
	}
	binary := filepath.Join(dir, "headwater.exe")
	if err := c.buildOnce(ctx, binary, buildCommand); err != nil {
		return nil, nil, err
	}
	program, err := c.program(ctx)
	return []string{self, "-dir", dir, "-program", binary}, []string{self, "-dir", c.Dir, "-program", program}, err
}

// buildOnce builds a binary from the other revision, unless an earlier run has left it there.
func (c *comparison) buildOnce(ctx context.Context, binary string, build func(context.Context, string, string) error) error {
	if _, err := os.Stat(binary); err == nil {
		return nil
	}
	c.log("building %s", c.revision)
	source := binary + ".source"
	err := errors.Join(os.RemoveAll(source), extractRevision(ctx, c.revision, source))
	if err == nil {
		err = build(ctx, source, binary)
	}
	return errors.Join(err, os.RemoveAll(source))
}
