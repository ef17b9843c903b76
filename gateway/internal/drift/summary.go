package drift

import (
	"hash/maphash"
	"slices"

	"headwater/analysis/report"
	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/snapshot"
)

// A Summary is all that a survey needs from the contributions of one job or data store. It refers to no snapshot, so a
// later survey can use it if two things are unchanged:
//
//  1. The node's contributions. The caller must check that.
//  2. What the checks read from the snapshot and from the summaries of data stores. The stamp is a hash of that, which
//     [Survey.Reuse] compares. A check that reads anything else must add it to stampOf or tableStamp.
//
// The zero value can't be reused.
type Summary struct {
	stamp uint64
	// output is the tableStamp of job.output, or 0 if the node is not a job that fills a table from others.
	output           uint64
	flows, confirmed int32
	sources          sources
	recurs           bool
	// inRepository is set if a repository or scheduler defines the job, rather than only its database.
	inRepository bool
	// usesListedAt is set if the checks have compared the time of a run with that of a catalog entry.
	usesListedAt bool
	// details is nil for most jobs.
	details *details
}

type details struct {
	findings []finding
	// others has the names in a job's lineage that the snapshot does not list among its inputs and outputs.
	others []graph.ID
	// columns has the hashes of a table's columns in the database catalog.
	columns []uint64
	// unlisted counts the contracts of a table that no catalog has now.
	unlisted int32
	// listedAt is when a catalog last changed or removed its entry for a table, or 0 if none has listed the table.
	listedAt int64
	// isDropped is set if a catalog has listed a table, and none does now.
	isDropped bool
}

type finding struct {
	kind        string
	explanation report.Explanation
}

// A summarizer computes the summary of one node.
type summarizer struct {
	*Survey
	summary Summary
	found   details
	// resolved caches the results of find.
	resolved map[graph.Name]snapshot.Node
	// awaitsRun is set if a further run event would end a finding. Such an event invalidates no summary, so this one
	// can't be reused.
	awaitsRun bool
}

// find returns the node of a data store's name, or snapshot.None.
func (v *summarizer) find(name graph.Name) snapshot.Node {
	n, ok := v.resolved[name]
	if !ok {
		n = v.snapshot.Find(name.ID())
		v.resolved[name] = n
	}
	return n
}

// note adds a finding about the node. explain returns its reason.
func (v *summarizer) note(kind string, explain func(e *report.Explanation) string) {
	f := finding{kind: kind}
	f.explanation.Reason = explain(&f.explanation)
	v.found.findings = append(v.found.findings, f)
}

// Add adds the contributions of a node, and returns their summary. All data stores, including deleted ones, must be
// added or reused before the first job.
func (v *Survey) Add(n snapshot.Node, versions []plan.Version) Summary {
	s, m := v.snapshot, summarizer{Survey: v}
	isReusable := true
	if s.IsProcess(n) {
		m.resolved = map[graph.Name]snapshot.Node{}
		m.summarizeJob(n, versions)
		m.noteOthers(n)
		isReusable = !v.noteDecisions(n, versions) && !m.awaitsRun // few jobs have either
	} else {
		m.summarizeStore(n, versions)
	}
	if d := &m.found; len(d.findings)+len(d.others)+len(d.columns) > 0 || d.unlisted > 0 || d.listedAt != 0 {
		m.summary.details = new(*d)
	}
	if isReusable {
		m.summary.stamp = v.stampOf(n, &m.summary)
	}
	v.apply(n, &m.summary)
	return m.summary
}

func (v *summarizer) noteOthers(process snapshot.Node) {
	used := slices.Concat(v.snapshot.Reads(process), v.snapshot.Writes(process))
	slices.Sort(used)
	for name, n := range v.resolved {
		if _, isUsed := slices.BinarySearch(used, n); !isUsed {
			v.found.others = append(v.found.others, name.ID())
		}
	}
}

// Reuse adds the summary that an earlier survey returned for a node whose contributions are unchanged. It returns false
// if the summary is stale. The caller must then call Add.
func (v *Survey) Reuse(n snapshot.Node, summary *Summary) bool {
	if summary.stamp == 0 || summary.stamp != v.stampOf(n, summary) {
		return false
	}
	v.apply(n, summary)
	return true
}

func (v *Survey) apply(n snapshot.Node, summary *Summary) {
	d := summary.details
	if d == nil {
		d = &details{}
	}
	for _, f := range d.findings {
		v.add(n, f.kind, "", func(e *report.Explanation) string {
			e.Mentions = slices.Clone(f.explanation.Mentions)
			return f.explanation.Reason
		})
	}
	if v.snapshot.IsProcess(n) {
		v.applyJob(n, summary)
	} else {
		v.applyStore(n, d)
	}
}

// eachTable calls f for the data stores that the summary of a job depends on. Each has a role, which is a hash of how
// the job refers to it.
func (v *Survey) eachTable(process snapshot.Node, summary *Summary, f func(table snapshot.Node, role uint64)) {
	for role, tables := range [...][]snapshot.Node{v.snapshot.Reads(process), v.snapshot.Writes(process)} {
		for _, table := range tables {
			f(table, uint64(role))
		}
	}
	if summary.details == nil {
		return
	}
	for _, id := range summary.details.others {
		if table := v.snapshot.Find(id); table != snapshot.None {
			f(table, hash(0, id))
		}
	}
}

var stampSeed = maphash.MakeSeed()

// hash adds a value to a hash. The members of a set are summed instead, since their order differs between snapshots.
func hash[T comparable](h uint64, value T) uint64 {
	return maphash.Comparable(stampSeed, [2]uint64{h, maphash.Comparable(stampSeed, value)})
}

// stampOf returns the stamp that a node's summary has if it is valid in this survey.
func (v *Survey) stampOf(n snapshot.Node, summary *Summary) uint64 {
	h := v.nodeStamp(n)
	if !v.snapshot.IsProcess(n) {
		return hash(hash(h, v.snapshot.Platform(n)), v.isWrittenByDBT(n))
	}
	v.eachTable(n, summary, func(table snapshot.Node, role uint64) {
		stamp := v.tableStamp(table)
		if summary.usesListedAt {
			stamp = hash(stamp, v.listedAt[table])
		}
		h += hash(role, stamp)
	})
	return h
}

// nodeStamp returns a hash of a node's names, its kind and whether it is deleted.
func (v *Survey) nodeStamp(n snapshot.Node) uint64 {
	s := v.snapshot
	h := hash(hash(hash(0, s.Name(n)), s.Kind(n)), s.Deleted(n))
	for _, alias := range s.Aliases(n) {
		h += hash(0, alias)
	}
	return h
}

// tableStamp returns a hash of all that the checks of a job read about a data store. It is never 0.
func (v *Survey) tableStamp(table snapshot.Node) uint64 {
	if v.tableStamps[table] == 0 {
		h := hash(hash(v.nodeStamp(table), v.snapshot.ID(table)), v.isMissing(table))
		h = hash(hash(h, v.listedAt[table] != 0), v.lacksTarget(table))
		for _, column := range v.columns[table] {
			h = hash(h, column)
		}
		v.tableStamps[table] = h | 1
	}
	return v.tableStamps[table]
}
