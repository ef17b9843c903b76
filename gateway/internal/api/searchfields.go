package api

import (
	"context"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
)

// unindexedFields recognizes the fields that a search by name misses although their paths contain its text. Stores
// lack the names of fields in types that an earlier release has stored, so the search by words must not skip them.
type unindexedFields struct {
	view  view.View
	query view.SearchQuery
	// indexed has the columns that the search by name finds. It is loaded when the first field is examined.
	indexed map[graph.ID]bool
	cut     bool
	err     error
}

// has reports whether a node is such a field. It returns false after an error, which it keeps in u.err.
func (u *unindexedFields) has(ctx context.Context, n *view.Node) bool {
	if u.view == nil || !strings.Contains(n.Name.Column, ".") {
		return false
	}
	if u.indexed == nil {
		q := u.query
		q.DataStores, q.Processes, q.Columns, q.After, q.Limit = false, false, true, "", maxCounted
		page, err := u.view.Search(ctx, q)
		u.indexed, u.cut, u.err = make(map[graph.ID]bool, len(page.IDs)), page.Next != "", err
		for _, id := range page.IDs {
			u.indexed[id] = true
		}
	}
	return u.err == nil && !u.cut && !u.indexed[n.ID]
}
