package shared

import (
	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/cluster/call"
)

// The methods with which the gateway that leads joins jobs across regions; see package crossjobs.
const (
	// ChangedJobs returns the processes that may need another look since the last call.
	ChangedJobs call.Method[JobCursor, JobChanges] = "changed-jobs"
	// ReadJobs returns what the region stores about some processes and data stores.
	ReadJobs call.Method[JobQuery, JobAnswer] = "read-jobs"
	// ConcludeJobs applies conclusions, and returns once that is done.
	ConcludeJobs call.Method[JobConclusions, bool] = "conclude-jobs"
)

// A JobCursor links the calls of ChangedJobs, so that a lost answer, a restart or a second caller is noticed.
type JobCursor struct {
	// Last is the Next of the call before. If it is empty, the answer has all processes that are delegated or write
	// nothing.
	Last, Next string
}

// JobChanges are the answer of ChangedJobs. If Lost is set, the caller must begin again.
type JobChanges struct {
	Jobs []Job
	Lost bool
}

// A Job is one name of a process.
type Job struct {
	ID graph.ID
	// Name is zero if the region has forgotten it.
	Name graph.Name
	// Writes is set if it has outputs, and Delegated if the region leaves the conclusions about it to the gateways.
	Writes, Delegated bool
}

// A JobQuery has names of processes to find, names of processes to read, and names of data stores.
type JobQuery struct{ Find, Read, Stores []graph.ID }

// A JobAnswer has what exists of a JobQuery.
type JobAnswer struct {
	Found   []Job
	Reports map[graph.ID]JobReports
	Stores  map[graph.ID]StoreUse
}

// JobReports are all that is stored under one name of a process.
type JobReports struct {
	Contributions []*plan.Contribution
	Facets        map[string][]byte
	Standing      Standing
}

// A StoreUse has the processes that have ever written a data store, and whether another one reads it.
type StoreUse struct {
	Writers []graph.ID
	IsRead  bool
}

// JobConclusions are about the processes of one region.
type JobConclusions struct {
	Deltas    []graph.Delta
	Standings map[graph.ID]Standing
}

// A Standing is what a region knows about the relation of a process to other regions. It is stored.
type Standing uint8

// The standings.
const (
	// Local is for a process that its region decides about, and Delegated for one that gateways decide about.
	Local Standing = iota
	Delegated
	// ActiveElsewhere is Delegated for a job that another region has an active report of. It must not be retired.
	ActiveElsewhere
)
