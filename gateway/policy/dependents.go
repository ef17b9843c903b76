package policy

import (
	"encoding/json"
	"maps"

	"headwater/graph"
	"headwater/ingest/metadata"
)

// withoutDependentNames returns the facets of a data store without the names and definitions of the dependents that
// belong to other tables. These are no neighbours, so their hidden names would go unnoticed within that of a key.
func withoutDependentNames(facets map[string][]byte) map[string][]byte {
	var facet struct {
		Objects []metadata.Dependent `json:"objects"`
	}
	text := facets[metadata.DependentsFacet]
	if text == nil || json.Unmarshal(text, &facet) != nil {
		return facets
	}
	facets = maps.Clone(facets)
	if len(facet.Objects) == 0 { // nothing is left that could be withheld, and so cast a doubt
		delete(facets, metadata.DependentsFacet)
		return facets
	}
	for i := range facet.Objects {
		d := &facet.Objects[i]
		d.Definition = ""
		if !d.Own || d.Kind == "FOREIGN_KEY" {
			d.Name = graph.Withheld
		}
	}
	facets[metadata.DependentsFacet], _ = json.Marshal(facet) // it has just been decoded
	return facets
}
