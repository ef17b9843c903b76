// Command rehearse runs the Helm chart or docker-compose.yml on a Linux machine without a container runtime. Each
// container gets a network namespace and a root folder that it can't write to. Run it as root, in the root of a clone,
// with static binaries:
//
//	go run ./internal/dev/rehearse -program BINARY [-from OLDER_BINARY] chart [SCENARIO ...]
//	go run ./internal/dev/rehearse -program BINARY compose
//
// It needs ip, unshare and chroot, and leaves the machine's own network alone. The chart also needs helm, etcd,
// kube-apiserver, kube-controller-manager and kube-scheduler. These make all decisions; see [node] for the rest.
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

type options struct {
	program, from, chart, fromChart string
	parallel                        int
}

func main() {
	log.SetFlags(log.Ltime)
	var o options
	flag.StringVar(&o.program, "program", "", "the headwater `binary`")
	flag.StringVar(&o.chart, "chart", "deploy/helm/headwater", "chart: the `directory` of the chart")
	flag.StringVar(&o.from, "from", "", "chart: also rehearse an upgrade from this `binary`")
	flag.StringVar(&o.fromChart, "from-chart", "", "chart: the `directory` of the chart that installs that binary")
	flag.IntVar(&o.parallel, "parallel", 3, "chart: how many `scenarios` run at once")
	flag.Parse()
	if what := flag.Arg(0); o.program == "" || what != "chart" && what != "compose" {
		log.Fatal("usage: rehearse -program BINARY [-from OLDER_BINARY] chart [SCENARIO ...] | compose")
	}
	if err := rehearse(o, flag.Args()); err != nil {
		log.Fatal(err)
	}
}

func rehearse(o options, args []string) error {
	if os.Getenv(isolated) == "" { // the kernel ends all containers with the first process of a PID namespace
		cmd := exec.Command("unshare", "--net", "--pid", "--mount-proc", "--kill-child")
		cmd.Args = append(cmd.Args, os.Args...)
		cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), isolated+"=1"), os.Stdout, os.Stderr
		return cmd.Run()
	}
	ctx, cancel := context.WithTimeoutCause(context.Background(), 90*time.Minute, errTimeIsUp)
	defer cancel()
	n, err := newNetwork()
	if err != nil {
		return err
	}
	log.Printf("logs are in %s", n.dir)
	if args[0] == "compose" {
		err = rehearseCompose(ctx, n, o.program)
	} else {
		err = rehearseChart(ctx, n, o, args[1:])
	}
	return errors.Join(err, n.checkLogs())
}

var errTimeIsUp = errors.New("time is up")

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

// awaitFor is await with a time limit.
func awaitFor(ctx context.Context, limit time.Duration, check func() error) error {
	ctx, cancel := context.WithTimeoutCause(ctx, limit, errTimeIsUp)
	defer cancel()
	return await(ctx, check)
}
