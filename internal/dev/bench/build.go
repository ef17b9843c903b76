package main

import (
	"archive/zip"
	"bytes"
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

//go:embed probe/probe.go
var probeSource string

// program returns the headwater binary to measure, and builds it from this source tree if none was given.
func (r *suite) program(ctx context.Context) (string, error) {
	if r.Program != "" {
		return r.Program, nil
	}
	root, err := moduleRoot(ctx)
	if err != nil {
		return "", err
	}
	r.Program = r.path("headwater")
	return r.Program, buildCommand(ctx, root, r.Program)
}

// buildCommand builds the headwater command of a source tree, with the probe added.
func buildCommand(ctx context.Context, source, binary string) (err error) {
	if binary, err = filepath.Abs(binary); err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "headwater-probe-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	probe, overlay := filepath.Join(dir, "probe.go"), filepath.Join(dir, "overlay.json")
	added, err := json.Marshal(map[string]any{"Replace": map[string]string{"cmd/headwater/benchprobe.go": probe}})
	text := strings.Replace(probeSource, "\npackage probe", "\npackage main", 1)
	err = errors.Join(err, os.WriteFile(probe, []byte(text), 0o600), os.WriteFile(overlay, added, 0o600))
	if err == nil {
		_, err = output(ctx, source,
			"go", "build", "-buildvcs=false", "-overlay", overlay, "-o", binary, "./cmd/headwater")
	}
	return err
}

// buildBenchmarks builds this command as another source tree has it.
func buildBenchmarks(ctx context.Context, source, binary string) (err error) {
	if binary, err = filepath.Abs(binary); err == nil {
		_, err = output(ctx, source, "go", "build", "-buildvcs=false", "-o", binary, benchmarksIn(source))
	}
	return err
}

// extractRevision writes the files of a git revision to a new directory.
func extractRevision(ctx context.Context, revision, dir string) error {
	root, err := moduleRoot(ctx)
	if err != nil {
		return err
	}
	archive, err := output(ctx, root, "git", "archive", "--format=zip", "--end-of-options", revision)
	if err != nil {
		return err
	}
	files, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return err
	}
	return os.CopyFS(dir, files)
}

func moduleRoot(ctx context.Context) (string, error) {
	root, err := output(ctx, "", "go", "list", "-m", "-f", "{{.Dir}}", "headwater")
	return string(bytes.TrimSpace(root)), err
}

// output runs a command in a directory and returns its standard output.
func output(ctx context.Context, dir string, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, args[0], args[1:]...)
	cmd.Dir = dir
	out, err := cmd.Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		err = fmt.Errorf("%s %s: %s", args[0], args[1], bytes.TrimSpace(exit.Stderr))
	}
	return out, err
}

// benchmarksIn returns the package of the benchmarks in a source tree, which may be that of an earlier release.
func benchmarksIn(source string) string {
	const current = "./internal/dev/bench"
	if _, err := os.Stat(filepath.Join(source, current)); err != nil {
		return "./internal/bench"
	}
	return current
}
