// Command bench measures headwater on this machine. Each benchmark prints its results together with those of a baseline,
// measured in the same run, and whether they meet the project's requirements, if there are any.
//
// Usage:
//
//	go run ./internal/bench [flags] [benchmark ...]
//
// The flag -h lists the flags and benchmarks.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"strconv"
	"strings"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	o := Options{Out: os.Stdout, Log: os.Stderr}
	flag.CommandLine = flag.NewFlagSet("bench", flag.ExitOnError) // without the flags of package rapid
	flag.IntVar(&o.Tasks, "tasks", 100_000, "number of `tasks` in the generated platform")
	sizes := flag.String("sizes", "10000,100000",
		"numbers of `tasks` for growth and open, separated by commas; 1000000 takes 10 GB of disk and some minutes to build")
	flag.IntVar(&o.Hub, "hub", 1_000_000, "number of `flows` of the hub")
	flag.IntVar(&o.Runs, "runs", 5, "number of `times` that each result is measured; the median is printed first")
	flag.IntVar(&o.Seconds, "seconds", 3, "duration of each measurement of a rate in `seconds`")
	flag.StringVar(&o.Dir, "dir", "",
		"keep the generated platforms in this `folder` for the next run; by default they are deleted")
	flag.StringVar(&o.Inputs, "inputs", cmp.Or(os.Getenv("HEADWATER_INPUTS"), "../shared/inputs"),
		"`folder` with the package graph of Debian in graphs/debian-bookworm, for postgres")
	flag.StringVar(&o.Store, "store", "", "`URL` of a space in NebulaGraph that nebula creates and drops")
	flag.CommandLine.Usage = func() {
		fmt.Fprintf(flag.CommandLine.Output(), "Usage: go run ./internal/bench [flags] [benchmark ...]\n\nFlags:\n")
		flag.PrintDefaults()
		fmt.Fprintln(flag.CommandLine.Output(), "\nBenchmarks (by default all except the last five):")
		for _, f := range benchmarks {
			fmt.Fprintf(flag.CommandLine.Output(), "  %-10s %s\n", f.name, f.description)
		}
	}
	flag.Parse()
	for s := range strings.SplitSeq(*sizes, ",") {
		n, err := strconv.Atoi(strings.TrimSpace(s))
		if err != nil || n < 1 {
			fail(fmt.Errorf("-sizes: %q is not a number of tasks", s))
		}
		o.Sizes = append(o.Sizes, n)
	}
	if o.Tasks < 1000 || o.Hub < 2000 || o.Runs < 1 || o.Seconds < 1 {
		fail(errors.New("-tasks must be at least 1000, -hub 2000, -runs and -seconds 1"))
	}
	if err := Run(ctx, o, flag.Args()...); err != nil {
		fail(err)
	}
}

func fail(err error) {
	fmt.Fprintln(os.Stderr, "bench:", err)
	os.Exit(1)
}
