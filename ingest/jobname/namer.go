package jobname

import (
	"context"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/openlineage"
	"headwater/internal/identity/dated"
)

// A Namer names jobs as NewDecoder does, but takes two names for one job only on evidence:
//
//  1. The ID of a query or of the run itself is always folded.
//  2. A date is folded, but jobs that have no output and not all inputs in common stay apart.
//  3. Any other UUID, hash or number may be that of an account or a connection. It is folded once two names have each run
//     once, with the same inputs and outputs. A name that has run twice is never folded.
//  4. Jobs with a default name stay apart unless they have an output in common.
//
// It is safe for concurrent use. What it knows is a cache of the graph, which it reads when it first meets a family of names.
type Namer struct {
	rules  []Rule
	origin string
	reader view.Reader

	mu       sync.Mutex // guards the fields below
	families map[graph.Name]*family
	members  int
}

// maxMembers is how many jobs and open runs a Namer remembers before it starts over.
const maxMembers = 100_000

// NewNamer returns a namer for the jobs that an origin reports to a graph.
func NewNamer(rules []Rule, origin string, reader view.Reader) *Namer {
	return &Namer{rules: rules, origin: origin, reader: reader, families: map[graph.Name]*family{}}
}

// Name names the jobs of an event that is about to be stored. It appends a deletion if a job turns out to be an earlier run of
// this one.
func (n *Namer) Name(ctx context.Context, deltas []graph.Delta) []graph.Delta {
	for i := range len(deltas) {
		d := &deltas[i]
		if d.Subject.Kind != graph.ProcessKind || graph.System(d.Origin) != n.origin || d.State == graph.Deleting {
			continue
		}
		other := func(job graph.Name) graph.Name { return n.Of(ctx, job) }
		if d.Origin != n.origin {
			if d.Origin == graph.ManifestOrigin || d.Origin == openlineage.OriginDescribed { // they tell nothing about the family
				renameTo(d, other(d.Subject), false, other)
			}
			continue
		}
		subject, hasID, inFamily := n.varies(d.Subject)
		var replaced []*member
		var repeated []graph.Delta
		if inFamily {
			subject, replaced, repeated = n.subject(ctx, d, subject, hasID)
		}
		renameTo(d, subject, inFamily, other)
		for _, earlier := range repeated {
			renameTo(&earlier, subject, inFamily, other)
			deltas = append(deltas, earlier)
		}
		for _, m := range replaced {
			subject.Name = m.name
			deltas = append(deltas, graph.Delta{Subject: subject, Origin: n.origin, State: graph.Deleting, Time: max(d.Time, m.last+1)})
		}
	}
	return deltas
}

// varies returns the folded form of a name, and whether several jobs or names may share that and no rule applies.
func (n *Namer) varies(job graph.Name) (folded graph.Name, hasID, ok bool) {
	if job.Kind != graph.ProcessKind {
		return job, false, false
	}
	if ruled, ok := byRule(n.rules, job); ok {
		return ruled, false, false
	}
	folded = job
	folded.Name, hasID = fold(job.Name)
	return folded, hasID, folded.Name != job.Name && folded.Name != withoutSteps(job.Name) || isDefaultName(job.Name)
}

// Of returns the name of the job that has reported itself as job, or that it is likely to get.
func (n *Namer) Of(ctx context.Context, job graph.Name) graph.Name {
	folded, hasID, ok := n.varies(job)
	if !ok {
		return folded
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	f := n.family(ctx, folded)
	switch m := f.byReported[job.Name]; {
	case m != nil && (m.work != "" || m.recurs):
		folded.Name = m.name
	case m == nil && f.folds == nil && len(f.byName) > 0 && (hasID || !isDated(job.Name, f.last)):
		folded.Name = withoutSteps(job.Name)
	}
	return folded
}

// subject returns the name of a delta's job, given its folded name; the jobs that it replaces; and the events of its run that
// were stored under another name.
func (n *Namer) subject(
	ctx context.Context, d *graph.Delta, subject graph.Name, hasID bool,
) (_ graph.Name, replaced []*member, repeated []graph.Delta) {
	if hasID && isRunID(d, subject.Name) {
		return name(nil, d.Subject, &d.Content), nil, nil
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	f := n.family(ctx, subject)
	before := len(f.byName) + len(f.open)
	content := f.open[d.Run].content(d)
	next := newMember(d.Subject.Name, d.Run, d.Time, content)
	ended := d.State == graph.Completed || d.State == graph.Declared || content.Streaming
	if subject == d.Subject { // a default name
		next.name, ended = f.nameByOutputs(next), true
	} else if !hasID && isDated(d.Subject.Name, d.Time) {
		next.name = f.nameDated(next, subject.Name)
	} else {
		next.name, replaced = f.nameInDoubt(next, name(nil, d.Subject, content).Name, ended)
	}
	f.add(next, ended)
	subject.Name, repeated = next.name, f.track(d, next.name)
	n.members += len(f.byName) + len(f.open) - before
	return subject, replaced, repeated
}

// family returns the jobs whose names fold to one. n.mu is held.
func (n *Namer) family(ctx context.Context, folded graph.Name) *family {
	if f := n.families[folded]; f != nil && n.members < maxMembers {
		return f
	}
	if n.members >= maxMembers {
		clear(n.families)
		n.members = 0
	}
	f := newFamily()
	// Events are accepted while the store is down. Without its evidence, jobs in doubt stay apart.
	_ = f.load(ctx, n.reader, folded, n.origin)
	n.families[folded], n.members = f, n.members+1+len(f.byName)
	return f
}

var runID = regexp.MustCompile(runIDs)

// isRunID reports whether the ID in the name of a delta's job is certainly new in each run.
func isRunID(d *graph.Delta, folded string) bool {
	const minID = 32
	reported := d.Subject.Name
	return runID.MatchString(reported) || len(d.Run) >= minID && strings.Contains(strings.ReplaceAll(reported, "_", "-"), strings.ReplaceAll(d.Run, "_", "-")) ||
		folded == idPlaceholder && d.Content.SQL != "" // a query
}

// A number without separators is a date if it is near the time of the run: scheduled runs are named after the period that
// they process, and a timestamp is taken when a run is submitted.
const (
	maxDateAge      = 62 * 24 * time.Hour
	maxTimestampAge = 2 * 24 * time.Hour
)

// isDated reports whether all that looks like a date in a name is one, given the time of the run.
func isDated(name string, at int64) bool {
	const day, seconds = len("20060102"), len("1136239445")
	for _, span := range dated.JobDates.FindAllStringIndex(name, -1) {
		number := name[span[0]:span[1]]
		inLonger := span[0] > 0 && isDigit(name[span[0]-1]) || span[1] < len(name) && isDigit(name[span[1]])
		if inLonger || strings.Trim(number, "0123456789") != "" {
			continue
		}
		then, err := time.Parse("20060102", number[:day])
		limit := maxDateAge
		if err != nil || number[0] == '1' && len(number) >= seconds {
			s, _ := strconv.ParseInt(number[:min(len(number), seconds)], 10, 64) // it has only digits
			then, limit = time.Unix(s, 0), maxTimestampAge
		}
		if age := time.Unix(0, at).Sub(then); age > limit || age < -maxTimestampAge {
			return false
		}
	}
	return true
}
