// Package bounds carries the limits of a producer's token to the code that draws conclusions from its events. The
// server checks what an event itself changes, but a conclusion can reach further: reads can make dated tables one
// series, and a new job can end an old one.
package bounds

import (
	"context"
	"encoding/json"
	"slices"

	"headwater/graph"
)

type storesKey struct{}

// WithStores returns a context for the events of a client that may change only some data stores.
func WithStores(ctx context.Context, set graph.StoreSet) context.Context {
	return context.WithValue(ctx, storesKey{}, set)
}

// Stores returns the set of WithStores. It is empty if the client may change all data stores.
func Stores(ctx context.Context) graph.StoreSet {
	set, _ := ctx.Value(storesKey{}).(graph.StoreSet)
	return set
}

// FacetName is the facet of a job that has the namespaces to which the token of its producer is bound.
const FacetName = "headwater.tokenNamespaces"

// Observe returns the observations of a report about a job with that facet, in place of one that the producer has sent.
func Observe(observed []graph.Observation, job graph.Name, namespaces []string) []graph.Observation {
	observed = slices.Clone(observed)
	for i, o := range observed {
		isForged := false
		_ = graph.EachFacet(o.Facets, func(name string, _ []byte) { isForged = isForged || name == FacetName })
		var facets map[string]json.RawMessage
		if isForged && json.Unmarshal(o.Facets, &facets) == nil {
			delete(facets, FacetName)
			observed[i].Facets, _ = json.Marshal(facets) // they have just been decoded
		}
	}
	facets, _ := json.Marshal(map[string][]string{FacetName: namespaces}) // it has only strings
	return append(observed, graph.Observation{Name: job, Facets: facets})
}

// Allows reports whether the reports of a job with a facet, which may be nil, can end the jobs of a namespace.
func Allows(facet []byte, namespace string) bool {
	var patterns []string
	return facet == nil || json.Unmarshal(facet, &patterns) == nil &&
		slices.ContainsFunc(patterns, func(pattern string) bool { return graph.Matches(pattern, namespace) })
}
