package need

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/metadata"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
)

// uniqueKeys returns those that are reported for a data store. If they can't be read, there are none.
func (f *Finder) uniqueKeys(ctx context.Context, store graph.ID) []metadata.UniqueKey {
	keys, isLoaded := f.keys[store]
	if isLoaded || f.IsPast {
		return keys
	}
	var list metadata.DependentList
	whole, inner := f.unrestricted(store)
	_ = f.eachNodeOf(ctx, whole, inner, view.WantObserved, func(n *view.Node) { // without keys, there is a doubt
		_ = json.Unmarshal(n.Observed[metadata.DependentsFacet], &list) // a producer may have its own of that name
	})
	f.keys[store] = list.UniqueKeys
	return list.UniqueKeys
}

// withKeyNeeds returns the needs of the analysis, with those of the constraints of a data store that upserts name. Such
// a constraint is dropped with any of its columns. isAll is false if the columns of one are not known.
func (s *Source) withKeyNeeds(ctx context.Context, store graph.ID) (needs []sql.Need, isAll bool) {
	needs, isAll = s.resolved.analysis.Needs, true
	for i, n := range slices.Backward(s.resolved.analysis.Needs) {
		if n.Use&sql.UseInsert == 0 || !s.Code.Covers(s.resolved.stores[n.Table], store) {
			continue
		}
		insert, ok := n.Statement.Tree.Body.(*syntax.Insert)
		if !ok || !insert.OnConstraint {
			continue
		}
		var ofKey []sql.Need
		for _, key := range s.finder.uniqueKeys(ctx, store) {
			for j := 0; j < len(key.Columns) && strings.EqualFold(key.Name, insert.Constraint); j++ {
				n.Column, n.Use = key.Columns[j], sql.UseKey
				ofKey = append(ofKey, n)
			}
		}
		needs, isAll = slices.Concat(needs[:i+1], ofKey, needs[i+1:]), isAll && len(ofKey) > 0
	}
	return needs, isAll
}
