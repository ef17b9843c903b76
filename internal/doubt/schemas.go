package doubt

import (
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/naming"
)

// A Schema represents the data stores of a region whose names differ only in the last part. Gateways compare schemas to
// find duplicates across regions, so that they need not hold all names. See [Alike].
type Schema struct {
	// Prefix is their name without that part. Files and folders have one schema for their whole namespace.
	Prefix graph.Name
	// IsStandIn is set if a scan has made up the namespace.
	IsStandIn bool
	// Examples are the last parts of up to maxExamples names.
	Examples []string
}

// A region has at most maxSchemas in one namespace. More are no schemas, but keys or topics with generated names.
const maxSchemas, maxExamples = 5000, 8

// splitName returns Schema.Prefix and the rest of a name.
func splitName(n graph.Name, isStorage bool) (prefix graph.Name, last string) {
	at := 0
	if !isStorage {
		at = strings.LastIndexAny(n.Name, "./:") + 1
	}
	n.Name, last = n.Name[:at], n.Name[at:]
	return n, last
}

// Schemas collects those of a region. The zero value is empty.
type Schemas struct {
	byPrefix   map[graph.Name]*Schema
	namespaces map[string]*schemaCount
}

type schemaCount struct {
	isStorage bool
	count     int
}

// Add adds the name of a data store, and reports whether that changes the result of Part.
func (s *Schemas) Add(n graph.Name) bool {
	if !NeedsRule(n.Namespace) {
		return false
	}
	if s.byPrefix == nil {
		s.byPrefix, s.namespaces = map[graph.Name]*Schema{}, map[string]*schemaCount{}
	}
	within := s.namespaces[n.Namespace]
	if within == nil {
		within = &schemaCount{isStorage: naming.IsStorage(n.Namespace)}
		s.namespaces[n.Namespace] = within
	}
	prefix, last := splitName(n, within.isStorage)
	schema := s.byPrefix[prefix]
	if schema == nil && within.count < maxSchemas {
		schema = &Schema{Prefix: prefix}
		s.byPrefix[prefix], within.count = schema, within.count+1
	}
	if schema == nil || len(schema.Examples) == maxExamples {
		return false
	}
	schema.Examples = append(schema.Examples, last)
	return true
}

// Part returns a part with the schemas, or nil if there are none. It returns last, which may be nil, if that is equal.
func (s *Schemas) Part(last *Part, isStandIn func(namespace string) bool) *Part {
	var all []Schema
	for _, prefix := range slices.SortedFunc(maps.Keys(s.byPrefix), graph.Name.Compare) {
		all = append(all, Schema{prefix, isStandIn(prefix.Namespace), slices.Clone(s.byPrefix[prefix].Examples)})
	}
	switch {
	case all == nil:
		return nil
	case last != nil && reflect.DeepEqual(last.Schemas, all):
		return last
	}
	return &Part{Version: rand.Uint64(), Schemas: all}
}
