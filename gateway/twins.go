package gateway

import (
	"slices"
	"sync"

	"headwater/gateway/border"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/ingest/naming"
	"headwater/internal/doubt"
)

// alikeSchemas caches the result of doubt.CompareSchemas. The zero value is ready for use.
type alikeSchemas struct {
	mu    sync.Mutex // guards the fields below
	state *catalog.State
	parts []*doubt.Part
	found *doubt.Alike
}

// of returns the schemas of different regions that are probably one, given what all regions know.
func (a *alikeSchemas) of(k *doubt.Knowledge, index *border.Index) *doubt.Alike {
	parts := slices.DeleteFunc(slices.Clone(k.Parts), func(p *doubt.Part) bool { return p.Schemas == nil })
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.state == index.Catalog() && slices.Equal(a.parts, parts) {
		return a.found
	}
	a.state, a.parts = index.Catalog(), parts
	isApart := map[string]bool{}
	for r := range a.state.NamespaceRules() {
		namespace, _ := naming.Prefix(r.Namespace, "")
		isApart[namespace] = r.Apart
	}
	a.found = doubt.CompareSchemas(parts, func(n graph.Name) (graph.Name, bool) {
		n = index.Resolve(n)
		return n, !isApart[n.Namespace]
	})
	return a.found
}
