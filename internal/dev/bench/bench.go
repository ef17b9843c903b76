package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Options select what is measured. Every field has a default.
type Options struct {
	// Server is the URL of the server for the benchmark year, if that is not to start one.
	Server string
	// Tasks is the size of the generated platform. Default: 100,000.
	Tasks int
	// Sizes are the sizes of the platforms that locality and open compare. Default: 10,000 and 100,000.
	Sizes []int
	// Dimensions are those that growth measures. Default: all.
	Dimensions []string
	// Regions is the number of regions that the platform is split into. Default: 3.
	Regions int
	// Hub is the number of readers of the hub. Default: 1,000,000.
	Hub int
	// Jobs is the size of the larger platform of aging. Default: 300.
	Jobs int
	// Runs is how often each result is measured; the median counts. Default: 5.
	Runs int
	// Seconds is how long each measurement of a rate takes. Default: 3.
	Seconds int
	// Dir is where generated platforms are kept for the next run. Default: a temporary folder.
	Dir string
	// Inputs is a folder with graphs/debian-bookworm. If that is missing, postgres skips it.
	Inputs string
	// Store is the URL of a space in NebulaGraph that does not exist yet, for nebula, footprint and faults.
	Store string
	// Control is the program with which faults disturbs that cluster.
	Control string
	// Marquez is the URL of a Marquez with an empty database, and MarquezPIDs has its processes, separated by commas.
	Marquez, MarquezPIDs string
	// Program is the command to measure; by default it is built. Baseline is another one for frontend to compare it with.
	Program, Baseline string
	// Plain leaves SQL, descriptions, earlier runs and further sources out of the platform of the external benchmarks.
	Plain bool
	// Profile is the prefix of the files for the profiles of server processes. If it is empty, none are taken.
	Profile string
	// Roots is the number of tables that frontend asks about. Default: 500.
	Roots int
	// Results go to Out, progress to Log.
	Out, Log io.Writer
}

func (o *Options) defaults() {
	o.Tasks, o.Hub = cmp.Or(o.Tasks, 100_000), cmp.Or(o.Hub, 1_000_000)
	o.Runs, o.Seconds = cmp.Or(o.Runs, 5), cmp.Or(o.Seconds, 3)
	o.Regions, o.Jobs = cmp.Or(o.Regions, 3), cmp.Or(o.Jobs, 300)
	o.Roots = cmp.Or(o.Roots, 500)
	if len(o.Sizes) == 0 {
		o.Sizes = []int{10_000, 100_000}
	}
}

// A benchmark measures one aspect and prints the results.
type benchmark struct {
	name, description string
	run               func(*suite, context.Context) error
}

// benchmarks lists them in the order in which they run.
var benchmarks = []benchmark{
	{"walk", "lineage of unlimited depth, compared with a plain breadth-first search", (*suite).walk},
	{"nested", "flows of a struct with 2,000 fields that is copied 100 times, and walks on flat tables beside it", (*suite).nested},
	{"memory", "bytes of memory per flow and node", (*suite).memory},
	{"queries", "GraphQL queries per second over HTTP, and their latency", (*suite).queries},
	{"ingest", "events per second: new, unchanged and with SQL", (*suite).ingest},
	{"load", "new jobs per second, disk and the first searches; with -store, jobs per second on NebulaGraph", (*suite).load},
	{"storage", "keys and bytes per event in each key space, and what unchanged events add", (*suite).storage},
	{"year", "how right the lineage of 2,000 changing jobs is on each tenth day of a year", (*suite).year},
	{"spans", "spans per second, from OTLP to the flows of applications, and memory over an hour", (*suite).spans},
	{"scan", "time and memory until a folder of scripts can be queried", (*suite).scan},
	{"programs", "the same for 5,000 files of Python, of which a tenth move data", (*suite).programs},
	{"dbt", "a scan of 5,000 models beside dbt parse, and the impact of one file there", (*suite).dbt},
	{"catalog", "time and memory until a catalog of -tasks tables can be queried, and a second pull of it", (*suite).catalog},
	{"querylog", "lines of a query log per second, until their lineage and usage can be queried", (*suite).queryLog},
	{"doubts", "what doubts add to lineage, with 5,000 unread files", (*suite).doubts},
	{"sources", "intake, lineage and impact if one source reports each job, and if three do (20 minutes)", (*suite).sources},
	{"dashboards", "time until the queries of 85,000 charts are loaded and can be queried", (*suite).dashboards},
	{"impact", "the impact of a change, compared with the lineage of the same reach", (*suite).impact},
	{"cause", "root causes, compared with the lineage of the same reach", (*suite).cause},
	{"reports", "time and memory of all reports, and the latency of queries meanwhile", (*suite).reports},
	{"tags", "time until a tag has reached 10,000 columns, and queries under a policy", (*suite).tags},
	{"search", "searches by name, by words and with typing errors", (*suite).search},
	{"browse", "the first browse after a start, and the folders below it", (*suite).browse},
	{"open", "time to open a store, with and without the checkpoint of its flows", (*suite).open},
	{"locality", "latency of equally large answers as the platform grows", (*suite).locality},
	{"growth", "CPU time for ten times the runs of a job, its variants and more (see -dimensions)", (*suite).growth},
	{"hub", "lineage of a data store with very many readers", (*suite).hub},
	{"writers", "query latency during heavy writes, compared with an idle server", (*suite).writers},
	{"regions", "a platform in several regions, compared with a single one", (*suite).regions},
	{"gateway", "search, restricted readers, reports and memory at a gateway, also after a restart and an alias", (*suite).gateway},
	{"sizing", "the p95 of lineage, impact and search at a gateway, and the memory of it and of a region", (*suite).sizing},
	{"cache", "queries over regions with and without the answer cache", (*suite).cache},
	{"frontend", "the web UI's queries and look-ups at a gateway while events arrive (try -seconds 60)", (*suite).frontend},
	{"freshness", "delay until an event is visible in every gateway", (*suite).freshness},
	{"history", "the size of the history of runs on disk, week by week (3 minutes)", (*suite).history},
	{"aging", "disk, heap, start and queries after four months and after twelve (5 minutes)", (*suite).aging},
	{"temporary", "a week of Atlas' messages, two thirds about temporary tables (20 minutes)", (*suite).temporary},
	{"replay", "freshness during a day of changes, replayed 100 times as fast (15 minutes)", (*suite).replay},
	{"nebula", "a platform moved from Pebble to NebulaGraph and back (needs -store)", (*suite).nebula},
	{"storageds", "new tasks per second in a simulated NebulaGraph with one storaged, and with four", (*suite).storageds},
	{"footprint", "memory and disk of a region on NebulaGraph with small settings, and of one on Pebble (needs -store)", (*suite).footprint},
	{"faults", "a region under load while the daemons of NebulaGraph are killed and frozen (needs -store and -control)", (*suite).faults},
	{"marquez", "the same events and questions at Marquez (needs -marquez; try -tasks 2000)", (*suite).marquez},
	{"postgres", "the same queries in PostgreSQL (needs the Debian package postgresql)", (*suite).postgres},
}

// optional are the benchmarks that only run if they are named, because they take long or need other software.
var optional = []string{"load", "frontend", "year", "doubts", "sizing", "sources", "history", "aging", "temporary", "replay", "nebula", "storageds", "footprint", "faults", "marquez", "postgres"}

// external are the benchmarks that use only the headwater command and HTTP, so they can put the same load on any
// revision. For the others, -against runs the other revision's own benchmark.
var external = []string{
	"gateway", "sizing", "browse",
	"queries", "ingest", "load", "sources",
	"catalog", "growth", "frontend",
}

// ErrMissed is returned if a result does not meet its requirement.
var ErrMissed = errors.New("requirements missed")

// Run runs the named benchmarks, or by default all that are not optional.
func Run(ctx context.Context, o Options, names ...string) (err error) {
	o.defaults()
	if o.Dir == "" {
		if o.Dir, err = os.MkdirTemp("", "headwater-bench-"); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, os.RemoveAll(o.Dir)) }()
	}
	for _, n := range names {
		if !slices.ContainsFunc(benchmarks, func(f benchmark) bool { return f.name == n }) {
			return fmt.Errorf("unknown benchmark %q; -h lists them", n)
		}
	}
	r := &suite{Options: o}
	for _, f := range benchmarks {
		if len(names) == 0 && slices.Contains(optional, f.name) || len(names) > 0 && !slices.Contains(names, f.name) {
			continue
		}
		fmt.Fprintf(o.Out, "%s: %s\n", f.name, f.description)
		if err := f.run(r, ctx); err != nil {
			return fmt.Errorf("%s: %w", f.name, err)
		}
	}
	if r.missed > 0 {
		return fmt.Errorf("%d of %d %w", r.missed, r.checks, ErrMissed)
	}
	return nil
}

// A suite is the state of one call of Run.
type suite struct {
	Options
	// checks counts results with a requirement, missed those that do not meet it.
	checks, missed int
}

// report prints a result without a requirement.
func (r *suite) report(format string, args ...any) {
	fmt.Fprintf(r.Out, "          %s\n", fmt.Sprintf(format, args...))
}

// check prints a result and whether it meets its requirement.
func (r *suite) check(ok bool, bound, format string, args ...any) {
	verdict := "ok"
	r.checks++
	if !ok {
		r.missed++
		verdict = "MISSED"
	}
	fmt.Fprintf(r.Out, "  %-6s  %s (required: %s)\n", verdict, fmt.Sprintf(format, args...), bound)
}

func (r *suite) log(format string, args ...any) {
	fmt.Fprintf(r.Log, "%s  %s\n", time.Now().Format(time.TimeOnly), fmt.Sprintf(format, args...))
}

func (r *suite) path(parts ...string) string {
	return filepath.Join(append([]string{r.Dir}, parts...)...)
}

// median returns the median.
func median[T cmp.Ordered](all []T) T {
	s := slices.Clone(all)
	slices.Sort(s)
	return s[len(s)/2]
}

// percentile returns the value below which the given share of all values lie.
func percentile[T cmp.Ordered](all []T, share float64) T {
	s := slices.Clone(all)
	slices.Sort(s)
	return s[min(len(s)-1, int(float64(len(s))*share))]
}

// spread formats the median, followed by all values in parentheses.
func spread(all []float64, format string) string {
	var each []string
	for _, v := range all {
		each = append(each, fmt.Sprintf(format, v))
	}
	return fmt.Sprintf(format+" (%s)", median(all), strings.Join(each, " "))
}

// formatNumber formats a number without trailing zeros.
func formatNumber(v float64) string { return strconv.FormatFloat(v, 'f', -1, 64) }
