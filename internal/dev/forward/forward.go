// Package forward keeps the former paths of development tools working.
package forward

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"
)

// To builds a tool in internal/dev, runs it with the arguments of this process, and exits with its status.
func To(tool string) {
	err := run(tool)
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		os.Exit(exit.ExitCode())
	} else if err != nil {
		fmt.Fprintf(os.Stderr, "run internal/dev/%s: %v\n", tool, err)
		os.Exit(1)
	}
}

func run(tool string) error {
	dir, err := os.MkdirTemp("", "headwater-tool-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	binary := filepath.Join(dir, tool+".exe")
	build := command("go", "build", "-buildvcs=false", "-o", binary, "headwater/internal/dev/"+tool)
	if err := build.Run(); err != nil {
		return err
	}

	// The tool may have servers to stop, so it decides what a signal does.
	signals, cmd := make(chan os.Signal, 1), command(binary, os.Args[1:]...)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	if err := cmd.Start(); err != nil {
		return err
	}
	go func() {
		for s := range signals {
			_ = cmd.Process.Signal(s) // it may have ended
		}
	}()
	return cmd.Wait()
}

func command(name string, args ...string) *exec.Cmd {
	cmd := exec.Command(name, args...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	return cmd
}
