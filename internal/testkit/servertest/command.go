package servertest

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"headwater/internal/testkit/longtest"
)

// binaryDir is where the command is built.
var binaryDir string

// Main runs the tests of a package that uses Command, and then removes what that has built.
func Main(m *testing.M) {
	longtest.CollectLessOften()
	var err error
	if binaryDir, err = os.MkdirTemp("", "servertest-"); err != nil {
		panic(err)
	}
	defer func() { _ = os.RemoveAll(binaryDir) }()
	m.Run()
}

// root returns the root of the module.
func root(t testing.TB) string {
	dir, err := moduleRoot()
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

var moduleRoot = sync.OnceValues(func() (string, error) {
	file, err := exec.Command("go", "env", "GOMOD").Output()
	return filepath.Dir(strings.TrimSpace(string(file))), err
})

// binary builds the command, with the race detector if the test has it.
var binary = sync.OnceValues(func() (string, error) {
	dir, err := moduleRoot()
	if err != nil {
		return "", err
	}
	if binaryDir == "" {
		return "", errors.New("call servertest.Main from TestMain")
	}
	// go test caches a result until a package changes that the test imports, or a folder that it has read. The test imports
	// package server, but cannot import the command.
	source := filepath.Join(dir, "cmd", "headwater")
	if _, err := os.ReadDir(source); err != nil {
		return "", err
	}
	file := filepath.Join(binaryDir, "headwater.exe")
	// go run keeps what it links in the build cache, so the command is linked once for all packages.
	build := exec.Command("go", "run", "-buildvcs=false", fmt.Sprint("-race=", longtest.Race()), "-exec", "cp", source, file)
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build the command: %w\n%s", err, out)
	}
	return file, nil
})

// Command returns a process of headwater that has not been started.
func Command(t testing.TB, args ...string) *exec.Cmd {
	t.Helper()
	file, err := binary()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(file, args...)
	// With the race detector, a process would sleep for a second when it ends.
	cmd.Env = append(os.Environ(), "GORACE=atexit_sleep_ms=0")
	return cmd
}

// Run runs headwater to its end, and returns its exit code, its standard output and its standard error.
func Run(t testing.TB, args ...string) (code int, out, log string) {
	t.Helper()
	var stdout, stderr bytes.Buffer
	cmd := Command(t, args...)
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if err := cmd.Run(); cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return cmd.ProcessState.ExitCode(), stdout.String(), stderr.String()
}
