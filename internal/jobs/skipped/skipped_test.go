package skipped

import (
	"testing"
	"time"

	"headwater/graph"
)

func TestFacetIsFoundInItsObservationOnly(t *testing.T) {
	job, want := graph.Name{Kind: graph.ProcessKind, Name: "j"}, Facet{time.Unix(7, 0).UTC(), true}
	o := want.Observation(job)
	var last int64
	err := graph.EachFacet(o.Facets, func(_ string, facet []byte) { last = Last(facet) })
	if got, ok := In(&o); !ok || got != want || last != 7e9 || err != nil {
		t.Errorf("got %+v and %d: %v", got, last, err)
	}
	if _, ok := In(&graph.Observation{Name: job, Facets: []byte(`{"airflow":{"lastSkipped":{}}}`)}); ok {
		t.Error("another facet was taken for it")
	}
}
