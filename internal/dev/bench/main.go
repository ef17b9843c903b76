// Command bench measures headwater on this machine. Each benchmark prints its results together with those of a baseline,
// measured in the same run, and whether they meet the project's requirements, if there are any.
//
// Usage:
//
//	go run ./internal/dev/bench [flags] [benchmark ...]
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
	"runtime/pprof"
	"slices"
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
		"numbers of `tasks` for locality and open, separated by commas; 1000000 takes 10 GB of disk and some minutes to build")
	chosen := flag.String("dimensions", "",
		"what growth measures, as `names` separated by commas; by default all: "+strings.Join(dimensionNames(), ", "))
	flag.IntVar(&o.Regions, "regions", 3, "number of `regions` that share the tasks in regions, gateway, sizing, cache and replay")
	flag.IntVar(&o.Hub, "hub", 1_000_000, "number of `flows` of the hub")
	flag.IntVar(&o.Jobs, "jobs", 300, "number of `jobs` in aging, which also measures a tenth of them")
	flag.IntVar(&o.Runs, "runs", 5, "number of `times` that each result is measured; the median is printed first")
	flag.IntVar(&o.Seconds, "seconds", 3, "duration of each measurement of a rate in `seconds`")
	flag.StringVar(&o.Dir, "dir", "",
		"keep the generated platforms in this `folder` for the next run; by default they are deleted")
	flag.StringVar(&o.Inputs, "inputs", cmp.Or(os.Getenv("HEADWATER_INPUTS"), "../shared/inputs"),
		"`folder` with the package graph of Debian in graphs/debian-bookworm, for postgres")
	flag.StringVar(&o.Store, "store", "", "`URL` of a space in NebulaGraph that load, nebula, footprint and faults create and drop")
	flag.StringVar(&o.Control, "control", "", "`program` for faults. It gets kill, start, freeze or thaw, and metad, graphd1, graphd2 or "+
		"storaged1 to storaged3; or ngql and statements")
	flag.StringVar(&o.Marquez, "marquez", "", "`URL` of a running Marquez with an empty database, which marquez fills")
	flag.StringVar(&o.MarquezPIDs, "marquez-pids", "", "the `processes` of that Marquez and of its PostgreSQL, separated by commas, for their memory")
	flag.StringVar(&o.Server, "server", "", "`URL` of an empty server of any release, which year fills in place of its own")
	flag.StringVar(&o.Program, "program", "", "the headwater `binary` to measure, such as DIR/headwater of an earlier run; by default it is built")
	flag.BoolVar(&o.Plain, "plain", false, "give each task one event without SQL, which loads faster")
	flag.StringVar(&o.Baseline, "baseline", "", "the `binary` of another release, which frontend compares it with")
	flag.IntVar(&o.Roots, "roots", 500, "number of `tables` that frontend asks about")
	against := flag.String("against", "",
		"also run the benchmarks of this git `revision`, and fail if a rate, time or size is over 10% worse than there")
	rounds := flag.Int("rounds", 3, "with -against: how many `times` each side runs")
	flag.StringVar(&o.Profile, "cpuprofile", "", "write a CPU profile to this `file`, and the profiles of server processes beside it")
	flag.CommandLine.Usage = func() {
		fmt.Fprintf(flag.CommandLine.Output(), "Usage: go run ./internal/dev/bench [flags] [benchmark ...]\n\nFlags:\n")
		flag.PrintDefaults()
		fmt.Fprintln(flag.CommandLine.Output(), "\nBenchmarks (by default all except "+strings.Join(optional, ", ")+"):")
		for _, f := range benchmarks {
			fmt.Fprintf(flag.CommandLine.Output(), "  %-10s %s\n", f.name, f.description)
		}
	}
	flag.Parse()
	o.Dimensions = strings.Fields(strings.ReplaceAll(*chosen, ",", " "))
	for s := range strings.SplitSeq(*sizes, ",") {
		n, err := strconv.Atoi(strings.TrimSpace(s))
		if err != nil || n < 1 {
			fail(fmt.Errorf("-sizes: %q is not a number of tasks", s))
		}
		o.Sizes = append(o.Sizes, n)
	}
	if o.Tasks < 1000 || o.Hub < 2000 || o.Jobs < 100 || o.Regions < 2 || o.Roots < 1 || o.Runs < 1 || o.Seconds < 1 || *rounds < 1 {
		fail(errors.New("-tasks must be at least 1000, -hub 2000, -jobs 100, -regions 2, -roots, -runs, -rounds and -seconds 1"))
	}
	run := func() error { return Run(ctx, o, flag.Args()...) }
	if *against != "" {
		c := comparison{suite: &suite{Options: o}, revision: *against, rounds: *rounds}
		flag.Visit(func(f *flag.Flag) {
			if !slices.Contains([]string{"against", "rounds", "dir", "cpuprofile", "program"}, f.Name) {
				c.flags = append(c.flags, "-"+f.Name+"="+f.Value.String())
			}
		})
		run = func() error { return c.run(ctx, flag.Args()) }
	}
	if *against != "" && o.Profile != "" {
		fail(errors.New("-cpuprofile does not go with -against, which measures in other processes"))
	}
	if err := profiled(o.Profile, run); err != nil {
		fail(err)
	}
}

// profiled calls run, and writes its profile to a file, unless that is "".
func profiled(file string, run func() error) error {
	if file == "" {
		return run()
	}
	f, err := os.Create(file)
	if err != nil {
		return err
	}
	if err = pprof.StartCPUProfile(f); err == nil {
		err = run()
		pprof.StopCPUProfile()
	}
	return errors.Join(err, f.Close())
}

func fail(err error) {
	fmt.Fprintln(os.Stderr, "bench:", err)
	os.Exit(1)
}
