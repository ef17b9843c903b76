package bounds

import (
	"testing"

	"headwater/graph"
)

func TestAProducerCannotWidenItsBounds(t *testing.T) {
	job := graph.Name{Kind: graph.ProcessKind, Namespace: "team", Name: "load"}
	sent := []graph.Observation{{Name: job, Facets: []byte(`{"own": 1, "` + FacetName + `": ["*"]}`)}}
	facets := map[string][][]byte{}
	for _, o := range Observe(sent, job, []string{"team*"}) {
		add := func(name string, value []byte) { facets[name] = append(facets[name], value) }
		if err := graph.EachFacet(o.Facets, add); err != nil {
			t.Fatal(err)
		}
	}
	if len(facets["own"]) != 1 || len(facets[FacetName]) != 1 {
		t.Fatalf("got %q", facets)
	}
	if facet := facets[FacetName][0]; Allows(facet, "etl") || !Allows(facet, "team-b") || !Allows(nil, "etl") {
		t.Errorf("%s allows the wrong namespaces", facet)
	}
}
