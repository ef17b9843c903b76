// Package runlineage finds what a run has read and written, which runs had written its inputs, and which have consumed
// its outputs.
//
// No producer reports which version of a table it has read. A link between two runs therefore follows from their
// times, and from their partitions where both name some. Each link has its [Evidence].
package runlineage

import (
	"context"
	"math"
	"slices"
	"time"

	"headwater/analysis/health"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/runs"
	"headwater/internal/doubt"
	"headwater/internal/jobs/runuse"
	"headwater/internal/problem"
)

// Sources are what the search reads. Reader opens views of the past.
type Sources struct {
	View   view.View
	Reader view.Reader
	Runs   health.Source
	// Failed has what the jobs without a completed run have last tried to use.
	Failed []*doubt.Lead
}

// A Query asks about one run of a job.
type Query struct {
	Job *view.Node
	// Run is the ID that any source of the job has given the run, or empty for the latest.
	Run string
	// Producers and Consumers select these parts of the answer. Limit is the maximum length of each.
	Producers, Consumers bool
	Limit                int
}

// A Run is a run with what it has used.
type Run struct {
	runs.Run
	Job             *view.Node
	Inputs, Outputs []Use
}

// A Use is a read or a write under the main name of its data store.
type Use struct {
	runuse.Use
	// Store has only an ID and a name unless InGraph is set.
	Store   *view.Node
	InGraph bool
	// Replaced is when all of an output had been written again, or 0. Only the search for consumers sets it.
	Replaced int64
}

// Evidence is why two runs are linked, as GraphQL's RunEvidence names and explains it.
type Evidence string

// The kinds of evidence.
const (
	ByPartition Evidence = "PARTITION"
	ByTime      Evidence = "TIME"
	ByOverlap   Evidence = "OVERLAP"
	ByJob       Evidence = "JOB"
)

// A Link connects a run that has written data to one that has read them.
type Link struct {
	Writer, Reader *Run
	// Through is the output of the writer, with those of its partitions that the reader may have read.
	Through  Use
	Evidence Evidence
	// Distance is 1 for the links of the run that was asked about.
	Distance int
}

// An Answer is the lineage of a run.
type Answer struct {
	// Run is nil if it is not known.
	Run                  *Run
	Producers, Consumers []Link
	// Oldest is the time from which on all regions that were asked keep runs.
	Oldest time.Time
	// Cut is set if the limit was reached.
	Cut    bool
	Gaps   []view.Gap
	Doubts []doubt.Doubt
}

// A search has the state of Find.
type search struct {
	Sources
	Query
	Answer
	// nodes caches the nodes by the IDs of their names, with nil for those that the graph lacks.
	nodes map[graph.ID]*view.Node
	// jobUses caches usesOfJob, and writes the histories of data stores.
	jobUses map[jobAt][]jobUse
	writes  map[graph.ID]*runs.History
	// pastViews counts the views of the past that have been opened.
	pastViews int
}

// Find returns the lineage of a run.
func Find(ctx context.Context, sources Sources, q Query) (*Answer, error) {
	s := &search{
		Sources: sources, Query: q, nodes: map[graph.ID]*view.Node{}, jobUses: map[jobAt][]jobUse{},
		writes: map[graph.ID]*runs.History{},
	}
	root, err := s.findRoot(ctx)
	if err != nil || root == nil {
		return &s.Answer, err
	}
	s.Answer.Run = root
	s.doubtUses(root, slices.Concat(root.Inputs, root.Outputs)...)
	if len(root.Inputs)+len(root.Outputs) == 0 {
		s.doubt(root.Job, reportDatasets, problem.RunWithoutStores)
	}
	if q.Producers {
		err = s.findProducers(ctx, root)
	}
	if q.Consumers && err == nil {
		err = s.findConsumers(ctx, root)
	}
	return &s.Answer, err
}

// findRoot returns the run that was asked about, or nil.
func (s *search) findRoot(ctx context.Context) (*Run, error) {
	q := health.Question{Topic: health.Uses, Run: s.Query.Run}
	if q.Run == "" {
		q.Topic = health.Histories
	}
	histories, err := s.histories(ctx, q, []*view.Node{s.Job})
	h := histories[s.Job.ID]
	if err != nil || h == nil || len(h.Runs) == 0 {
		return nil, err
	}
	wanted := h.Runs[len(h.Runs)-1]

	// Other sources of the job may have reported the same run under IDs of their own.
	w := newWindow(wanted.Start-joinMargin, 0)
	if wanted.End != 0 {
		w.through = wanted.End + joinMargin
	}
	if err := s.loadRuns(ctx, w, []*view.Node{s.Job}); err != nil {
		return nil, err
	}
	var nearest *Run
	apart := func(r *Run) int64 { return max(r.Start-wanted.Start, wanted.Start-r.end(), 0) }
	for _, r := range w.runs[s.Job.ID] {
		if r.ID == wanted.ID {
			return r, nil
		}
		if nearest == nil || apart(r) <= apart(nearest) {
			nearest = r
		}
	}
	return nearest, nil
}

const (
	// joinMargin is how far apart the reports of one run can be; see runs.OfJob.
	joinMargin = int64(time.Minute)
	// maxOpen is for how long a batch run whose end was never reported is taken to read.
	maxOpen = int64(24 * time.Hour)
	forever = math.MaxInt64
)

// end returns the last time at which the run may have read.
func (r *Run) end() int64 {
	switch {
	case r.End != 0:
		return r.End
	case r.Streaming:
		return forever
	}
	return r.Start + maxOpen
}

// delivers reports whether the run is known to have written its outputs.
func (r *Run) delivers() bool { return r.State == graph.Completed || r.Streaming }

// visible returns the time from which on others may have read what the run writes.
func (r *Run) visible() int64 {
	if r.State == graph.Completed && !r.Streaming {
		return r.End
	}
	return r.Start
}

func (r *Run) is(o *Run) bool { return r.Job.ID == o.Job.ID && r.ID == o.ID }

// Remedies of doubts.
const (
	reportDatasets = "Have the job's events list their inputs and outputs. Runs from before an upgrade have none."
	reportRuns     = "Have the job send OpenLineage events, or raise --run-retention."
	reportMode     = "If the job appends, check the later readers too. Have it report its SQL or its partitions."
)

// doubt adds a doubt about a node, whose name is the only argument of the problem.
func (s *search) doubt(n *view.Node, remedy string, code problem.Code) {
	d := doubt.OfProblem(doubt.NoRuns, []graph.ID{n.ID}, code.New(n.Name.Name))
	d.Remedy = remedy
	if !slices.ContainsFunc(s.Doubts, func(o doubt.Doubt) bool { return o.Message == d.Message }) {
		s.Doubts = append(s.Doubts, d)
	}
}

// doubtUses adds the doubts about some uses of a run in the answer.
func (s *search) doubtUses(r *Run, uses ...Use) {
	if slices.ContainsFunc(uses, func(u Use) bool { return u.Basis == runuse.Job }) {
		s.doubt(r.Job, reportDatasets, problem.RunStoresUnrecorded)
	}
	if r.Uses != nil && r.Uses.Partial {
		s.doubt(r.Job, reportDatasets, problem.RunStoresPartial)
	}
}
