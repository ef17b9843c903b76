// Package jobs finds the processes that are one job, and the reports about it that others have overtaken.
//
// A repository, a scheduler, the catalog of a database and its log each have a name of their own for a job. What they have in common is
// a table that the job writes, so only writers of one table are compared. Each process becomes an alias of at most one other, which
// has a better name (see [class]), so aliases form no cycles and the best name is that of the job.
//
//  1. A conclusion is a function of the stored reports. Their order does not matter, and it is taken back when they change.
//  2. Nothing that producers have reported is changed.
//  3. Two processes of one source are never one job, except for the statements of a log and the queries of a task.
//  4. If two jobs fit equally well, neither is chosen.
//
// process.go reads reports, evidence.go compares two processes, and retire.go and successor.go decide what has become history.
// A region examines its own reports, and the gateway that leads those of several regions (namesakes.go).
package jobs

import (
	"cmp"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/ingest/querylog"
	"headwater/internal/bounds"
	"headwater/internal/jobs/skipped"
)

// A Graph has the stored reports. After an error its methods return zero values; the caller must then discard all conclusions.
type Graph interface {
	// Contributions returns those of one name.
	Contributions(subject graph.ID) []*plan.Contribution
	// Facet returns the latest facet of one name, or nil.
	Facet(subject graph.ID, name string) []byte
	// Namesakes returns the processes of all regions that are called like one, or none if it is the only one.
	Namesakes(process graph.ID) []graph.Name
	// Resolve returns the node of a data store, and Output the one that is written under its name.
	Resolve(store graph.Name) graph.ID
	Output(store graph.Name) graph.ID
	// Writers returns the names of the processes that have ever written a data store, under any of its names.
	Writers(store graph.ID) []graph.ID
	// Dropped returns since when a data store has been deleted, or 0. IsRead reports whether a process reads it.
	Dropped(store graph.ID) int64
	IsRead(store graph.ID) bool
}

// Facets are those that an examination reads.
var Facets = []string{querylog.FacetName, skipped.FacetName, bounds.FacetName}

// MaxWriters is how many processes may have written a table for them to be compared. A table with more, such as one to which all jobs
// log, tells nothing.
const MaxWriters = 200

// An Examination draws conclusions from one state of a graph. It caches what it reads, and is not safe for concurrent use.
type Examination struct {
	graph     Graph
	processes map[graph.ID]*process
	writers   map[graph.ID][]*process
	// Err is the first error of decoding a report.
	Err error
}

// NewExamination returns an examination of a graph.
func NewExamination(g Graph) *Examination {
	return &Examination{graph: g, processes: map[graph.ID]*process{}, writers: map[graph.ID][]*process{}}
}

// Concerned returns the processes about which a change of a data store or process may lead to other conclusions.
func (x *Examination) Concerned(id graph.ID) []graph.ID {
	if id.Kind() == graph.DataStoreKind {
		return x.comparable(id)
	}
	concerned := []graph.ID{id}
	for _, table := range x.process(id).everWritten {
		concerned = append(concerned, x.comparable(table)...)
	}
	return concerned
}

func (x *Examination) comparable(table graph.ID) []graph.ID {
	if writers := x.graph.Writers(table); len(writers) <= MaxWriters {
		return writers
	}
	return nil
}

// writersOf returns the processes whose last reports write a table, the best name first.
func (x *Examination) writersOf(table graph.ID) []*process {
	writers, known := x.writers[table]
	if known {
		return writers
	}
	for _, id := range x.comparable(table) {
		if p := x.process(id); p.outputs[table] != nil {
			writers = append(writers, p)
		}
	}
	slices.SortFunc(writers, compareNames)
	writers = slices.Compact(writers)
	x.writers[table] = writers
	return writers
}

// Deltas returns what brings the graph in line with the conclusions about a process.
func (x *Examination) Deltas(id graph.ID) (deltas []graph.Delta) {
	p := x.process(id)
	m := p.memberOf(id)
	if m.name.IsZero() {
		return nil
	}
	if alias := x.aliasOf(p, m); alias != m.alias {
		d := graph.Delta{Subject: m.name, Origin: graph.JoinOrigin, Time: max(p.last, m.aliasTime+1), State: graph.Deleting}
		if !alias.Job.IsZero() {
			d.State, d.Content.JobAlias = graph.Declared, &alias
		}
		deltas = append(deltas, d)
	}
	for _, r := range p.reports {
		if r.records[0].Subject.Region != m.name.Region {
			continue
		}
		if list := x.explanations(p, r); !slices.EqualFunc(list, r.records[0].Explanations, graph.Explanation.Equal) {
			deltas = append(deltas, graph.Delta{Task: graph.Explain, Subject: m.name, Origin: r.records[0].Origin, Explanations: list})
		}
		at := x.stableRetirement(p, r)
		for _, record := range r.records {
			at := at
			if at != 0 { // what lifetimes has carried over is dated just after the run
				at = max(at, lastEvent(record)+1)
			}
			if record.RetiredAt() != at {
				deltas = append(deltas, graph.Delta{Task: graph.Retire, Subject: m.name, Origin: record.Origin, Time: at})
			}
		}
	}
	return deltas
}

// aliasOf returns the alias that one name of a process needs, if any. A region can't follow the aliases of another, so
// one that leaves the region leads straight to the job.
func (x *Examination) aliasOf(p *process, m *member) graph.JobAlias {
	l := x.linkOf(p)
	if m.id != p.id {
		l.to = p
	}
	if l.to == nil {
		return graph.JobAlias{}
	}
	if l.to.name.Region != m.name.Region {
		l.to = x.jobOf(l.to)
	}
	return graph.JobAlias{Job: l.to.name, Evidence: l.evidence}
}

// A link leads from a process to another name of its job.
type link struct {
	to       *process
	evidence string
}

// jobOf returns the process that has the name of p's job.
func (x *Examination) jobOf(p *process) *process {
	for range maxLinks {
		next := x.linkOf(p).to
		if next == nil {
			break
		}
		p = next
	}
	return p
}

// maxLinks ends a cycle that editors have made.
const maxLinks = 16

// linkOf returns the link of a process, which leads nowhere if it is a job of its own.
func (x *Examination) linkOf(p *process) link {
	if p.link == nil {
		p.link = &link{} // for a process that is reached again on the way
		*p.link = x.choose(p)
	}
	return *p.link
}

// choose finds the link of a process: all of its outputs that point to a job must point to the same one.
func (x *Examination) choose(p *process) link {
	if other := p.confirmed; !other.IsZero() && p.memberOf(other.ID()) == nil && len(x.process(other.ID()).reports) > 0 {
		return link{x.process(other.ID()), confirmedEvidence}
	}
	if p.apart {
		return link{}
	}
	if !p.task.IsZero() {
		task := x.process(p.task.ID())
		task.name = cmp.Or(task.name, p.task) // its own events may come later
		if x.mayJoin(p, task) {
			return link{task, queryEvidence}
		}
	}
	var best candidate
	for _, table := range p.tables {
		c := x.bestOn(p, table)
		switch {
		case c.process == nil:
		case best.process != nil && x.jobOf(best.process) != x.jobOf(c.process):
			return link{}
		case c.evidence > best.evidence:
			best = c
		}
	}
	if best.process != nil {
		return link{best.process, best.evidence.String()}
	}

	// Only the newest runs of a job are kept, so that a statement ran during an older one is no longer seen.
	if p.alias.Evidence == coincide.String() {
		if q := x.process(p.alias.Job.ID()); q.forgetsBefore > p.last && x.mayJoin(p, q) {
			return link{q, p.alias.Evidence}
		}
	}
	return link{}
}

// A candidate is a process that may be the same job as another.
type candidate struct {
	*process
	evidence evidence
}

// bestOn returns the writer of a table that fits a process best. It returns none if writers of several jobs do.
func (x *Examination) bestOn(p *process, table graph.ID) (best candidate) {
	writers := x.writersOf(table)
	var candidates []candidate
	for _, q := range writers {
		if compareNames(q, p) >= 0 {
			break
		}
		e := compare(p, q, table, writers)
		if e == 0 || areDeployments(p, q) || !x.mayJoin(p, q) || hasRival(p, q, table, writers, e) {
			continue
		}
		// A view that outlives its model is no longer that model.
		if p.class == viewClass && p.deleted == 0 && x.hasEnded(q, table) {
			continue
		}
		candidates = append(candidates, candidate{q, e})
	}

	// A file that was moved, or a task that was renamed, leaves the place to its successor.
	current := slices.DeleteFunc(slices.Clone(candidates), func(c candidate) bool {
		return slices.ContainsFunc(candidates, func(other candidate) bool { return other.succeeds(c.process) && other.evidence&strong != 0 })
	})
	if len(current) == 0 {
		return candidate{}
	}
	best = slices.MaxFunc(current, func(a, b candidate) int { return cmp.Compare(a.evidence, b.evidence) })
	if slices.ContainsFunc(current, func(c candidate) bool {
		return c.evidence == best.evidence && x.jobOf(c.process) != x.jobOf(best.process)
	}) {
		return candidate{}
	}
	return best
}

// hasRival reports whether another process of p's source fits q as well as p does.
func hasRival(p, q *process, table graph.ID, writers []*process, e evidence) bool {
	return p.class != statementClass && slices.ContainsFunc(writers, func(rival *process) bool {
		if rival == p || rival == q || !sameSource(p, rival) || p.succeeds(rival) || areDeployments(rival, q) {
			return false
		}
		theirs := compare(rival, q, table, writers)
		return theirs >= e && !(rival.succeeds(p) && e&strong != 0)
	})
}

// mayJoin reports whether editors allow p to become a name of q's job.
func (x *Examination) mayJoin(p, q *process) bool {
	for range maxLinks {
		if q == p || q.apart || p.dismisses(q) || q.dismisses(p) {
			return false
		}
		if q = x.linkOf(q).to; q == nil {
			break
		}
	}
	return true
}
