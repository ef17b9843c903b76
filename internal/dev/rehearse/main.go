// Command rehearse runs what the Helm chart or docker-compose.yml describes, on a Linux machine with neither Kubernetes
// nor Docker. Each container gets a network namespace and a root folder that it can't write to. Run it as root, in the
// root of a clone, with static binaries:
//
//	go run ./internal/dev/rehearse -program BINARY [-from OLDER_BINARY] chart|compose
//
// It needs ip, unshare and chroot, and helm for the chart. It leaves the machine's own network alone.
package main

import (
	"context"
	"errors"
	"flag"
	"log"
	"os"
	"os/exec"
	"time"

	"headwater/internal/retry"
)

// isolated is set in the environment once the command runs in namespaces of its own.
const isolated = "REHEARSE_ISOLATED"

func main() {
	log.SetFlags(log.Ltime)
	program := flag.String("program", "", "the headwater `binary`")
	from := flag.String("from", "", "chart: install this `binary` first, and upgrade from it")
	flag.Parse()
	if what := flag.Arg(0); *program == "" || what != "chart" && what != "compose" {
		log.Fatal("usage: rehearse -program BINARY [-from OLDER_BINARY] chart|compose")
	}
	if err := rehearse(flag.Arg(0), *program, *from); err != nil {
		log.Fatal(err)
	}
}

func rehearse(what, program, from string) error {
	if os.Getenv(isolated) == "" { // the kernel ends all containers with the first process of a PID namespace
		cmd := exec.Command("unshare", "--net", "--pid", "--mount-proc", "--kill-child")
		cmd.Args = append(cmd.Args, os.Args...)
		cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), isolated+"=1"), os.Stdout, os.Stderr
		return cmd.Run()
	}
	ctx, cancel := context.WithTimeoutCause(context.Background(), 12*time.Minute, errors.New("time is up"))
	defer cancel()
	n, err := newNetwork()
	if err != nil {
		return err
	}
	log.Printf("data and logs are in %s", n.dir)
	if what == "compose" {
		err = rehearseCompose(ctx, n, program)
	} else {
		err = rehearseChart(ctx, n, program, from)
	}
	return errors.Join(err, n.checkLogs())
}

// await repeats a check until it passes.
func await(ctx context.Context, check func() error) error {
	for {
		err := check()
		if err == nil {
			return nil
		}
		if !retry.Sleep(ctx, time.Second) {
			return errors.Join(context.Cause(ctx), err)
		}
	}
}
