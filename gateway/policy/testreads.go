package policy

import (
	"encoding/json"
	"maps"

	"headwater/ingest/metadata"
)

// withoutTestReads returns the facets of a data store without what tests read of it. These include the tests of data
// stores that are no neighbours, and whose hidden names would so go unnoticed.
func withoutTestReads(facets map[string][]byte) map[string][]byte {
	facet := facets[metadata.TestsFacet]
	var members map[string]json.RawMessage
	if facet == nil || json.Unmarshal(facet, &members) != nil || members["reads"] == nil {
		return facets
	}
	delete(members, "reads")
	facets = maps.Clone(facets)
	facets[metadata.TestsFacet], _ = json.Marshal(members) // they have just been decoded
	return facets
}
