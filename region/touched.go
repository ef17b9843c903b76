package region

import (
	"context"

	"headwater/internal/cluster/touched"
)

// Touched returns the names whose contributions have changed since this region's cursor among some. It never fails.
func (n *Node) Touched(_ context.Context, cursors map[string]touched.Cursor) (touched.Changes, error) {
	changes := n.touched.Since(cursors[n.options.Region])
	changes.Region = n.options.Region
	return changes, nil
}
