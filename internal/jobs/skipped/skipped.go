// Package skipped has the facet of a job that its scheduler still has, but has passed over: the branch of a DAG that
// was not taken, or a task behind one that failed. Such a job reports nothing itself, so its parent's run does.
package skipped

import (
	"encoding/json"
	"time"

	"headwater/graph"
)

// FacetName is the name of the facet.
const FacetName = "lastSkipped"

// A Facet describes the last turn in which a job was passed over.
type Facet struct {
	Time time.Time `json:"time"`
	// OnPurpose is set unless the job should have run.
	OnPurpose bool `json:"onPurpose"`
}

// Observation returns the facet as an observation of a job.
func (f Facet) Observation(job graph.Name) graph.Observation {
	facets, _ := json.Marshal(map[string]Facet{FacetName: f}) // the times of events are within its range
	return graph.Observation{Name: job, Facets: facets}
}

// In returns the facet in an observation, if that has it.
func In(o *graph.Observation) (f Facet, ok bool) {
	const prefix = `{"` + FacetName + `":`
	if o.Name.Kind != graph.ProcessKind || len(o.Facets) <= len(prefix) || string(o.Facets[:len(prefix)]) != prefix {
		return f, false
	}
	err := json.Unmarshal(o.Facets[len(prefix):len(o.Facets)-1], &f)
	return f, err == nil
}

// Last returns the time in a stored facet, in nanoseconds since 1970, or 0 if that is nil.
func Last(facet []byte) int64 {
	var f Facet
	if facet == nil || json.Unmarshal(facet, &f) != nil || f.Time.Unix() <= 0 {
		return 0
	}
	return f.Time.UnixNano()
}
