// Package simyear simulates the jobs of a platform over a year, and knows its true lineage on each day. Tests and
// benchmarks send its events to a server, and score the answers.
//
// The platform keeps its size. Its jobs run hourly to monthly. Some read or write a table only in some runs, or take
// a table as a parameter. They are changed, renamed, moved, removed and backfilled, pull requests are built in
// sandboxes, and one of the three reporters is down for a week.
package simyear

import (
	"fmt"
	"math/rand/v2"
	"time"
)

// Namespace is that of all tables.
const Namespace = "hive://meta.example:9083"

// Reporters are the namespaces of the jobs.
var Reporters = [...]string{"airflow-core", "airflow-growth", "dbt"}

// What happens to a job on average in a year.
const (
	changesPerYear   = 0.5
	renamesPerYear   = 0.15
	removalsPerYear  = 0.15
	backfillsPerYear = 0.5
	buildsPerYear    = 0.5
)

// The second reporter sends nothing on these days.
const outageStart, outageDays = 150, 7

// A Flow leads from one table to another.
type Flow struct{ From, To string }

// A condition says which runs of a job use a table.
type condition uint8

const (
	never condition = iota
	onSundays
	onFirsts
	sometimes
)

// A job is one that is scheduled.
type job struct {
	number         int
	reporter, name string
	// days is the number between its runs, with 0 for hourly ones and 30 for monthly ones. phase shifts them.
	days, phase int
	inputs      []string
	output      string
	// extraInput and extraOutput are used by the runs that meet their conditions.
	extraInput, extraOutput string
	reads, writes           condition
	// parameters, if any, has what each run of a turn copies.
	parameters []Flow
	hasSQL     bool
}

// A Platform is a simulation. It is a function of the arguments of New.
type Platform struct {
	start  time.Time
	random *rand.Rand
	jobs   []*job
	// day is the number of days that have passed, and serial the last number that a name has got.
	day, serial int
	// seen counts the reported runs that have had each flow.
	seen map[Flow]int
	// building has the flows of the last day's builds of pull requests.
	building []Flow
}

// New returns a platform with a number of jobs, before the day of a time.
func New(seed uint64, jobs int, start time.Time) *Platform {
	p := &Platform{start: start.UTC().Truncate(24 * time.Hour), random: rand.New(rand.NewPCG(seed, 62))}
	p.seen = map[Flow]int{}
	for i := range jobs {
		p.jobs = append(p.jobs, p.newJob(i))
	}
	return p
}

// name returns a new name. It has letters only, so that nothing takes a part of it for a date or a run's number.
func (p *Platform) name(prefix string) string {
	p.serial++
	for n := p.serial; n > 0; n /= 20 {
		prefix += string(rune('g' + n%20))
	}
	return prefix
}

// source returns a table for the job with a number to read: a raw one, or the output of an earlier job.
func (p *Platform) source(number int) string {
	if number > 0 && p.random.IntN(2) == 0 {
		return p.jobs[p.random.IntN(number)].output
	}
	return p.name("raw.t_")
}

func (p *Platform) newJob(number int) *job {
	r := p.random
	j := &job{number: number, reporter: Reporters[r.IntN(len(Reporters))], name: p.name("load_"), phase: r.IntN(28)}
	j.output, j.hasSQL = p.name("dw.t_"), r.IntN(2) == 0
	switch n := r.IntN(100); {
	case n < 3:
	case n < 75:
		j.days = 1
	case n < 90:
		j.days = 7
	default:
		j.days = 30
	}
	for range 1 + r.IntN(3) {
		j.inputs = append(j.inputs, p.source(number))
	}

	when := sometimes
	if j.days <= 1 {
		when = onSundays + condition(r.IntN(3))
	}
	switch n := r.IntN(100); {
	case n < 12:
		j.extraInput, j.reads = p.name("raw.fix_"), when
	case n < 18:
		j.extraOutput, j.writes = p.name("dw.side_"), when
	case n < 23:
		j.parameters = []Flow{{j.inputs[0], j.output}}
		for range 1 + r.IntN(6) {
			j.parameters = append(j.parameters, Flow{p.name("raw.t_"), p.name("ods.t_")})
		}
	}
	return j
}

// flows returns all that the job has in any of its runs.
func (j *job) flows() (flows []Flow) {
	if j.parameters != nil {
		return j.parameters
	}
	for _, out := range []string{j.output, j.extraOutput} {
		for _, in := range append([]string{j.extraInput}, j.inputs...) {
			if in != "" && out != "" {
				flows = append(flows, Flow{in, out})
			}
		}
	}
	return flows
}

// happens reports whether something with a yearly rate happens within some days.
func (p *Platform) happens(perYear float64, days int) bool {
	return p.random.Float64() < perYear*float64(max(days, 1))/365
}

// evolve makes the changes to a job that are deployed for its next turn, and returns the job that takes that turn.
func (p *Platform) evolve(j *job) *job {
	switch {
	case p.happens(removalsPerYear, j.days):
		p.jobs[j.number] = p.newJob(j.number)
	case p.happens(renamesPerYear, j.days):
		j.name = p.name("load_")
		if p.random.IntN(3) == 0 {
			j.reporter = Reporters[p.random.IntN(len(Reporters))]
		}
	case !p.happens(changesPerYear, j.days):
	case j.parameters != nil:
		j.parameters[len(j.parameters)-1] = Flow{p.name("raw.t_"), p.name("ods.t_")}
	case j.extraInput != "" && p.random.IntN(3) == 0:
		j.extraInput = p.name("raw.fix_")
	default:
		j.inputs[p.random.IntN(len(j.inputs))] = p.source(j.number)
	}
	return p.jobs[j.number]
}

// build returns the job that builds a pull request for another one.
func (p *Platform) build(j *job) *job {
	p.serial++
	schema := fmt.Sprint("dbt_pr_", p.serial%100_000)
	return &job{reporter: "dbt", name: schema + "." + j.name, inputs: j.inputs, output: schema + ".model", hasSQL: true}
}
