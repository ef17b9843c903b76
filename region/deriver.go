package region

import (
	"context"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/region/internal/derivation"
)

// This file keeps released names available. The code behind them is in region/internal/derivation.

// A Deriver derives lineage from what a process reports, such as its SQL.
type Deriver = derivation.Deriver

// RefusedTag marks a process whose SQL changes a data store that its producer may not change. Its value is one of them.
const RefusedTag = derivation.RefusedTag

// FindTable returns the data store that a job means by the name of a table, if the graph has one whose name ends with
// it. Of several, the one that similar jobs use counts. It returns false if none or several are left.
func FindTable(
	ctx context.Context, v view.View, job graph.Name, dialect string, table []string,
) (graph.Name, bool, error) {
	return derivation.FindTable(ctx, v, job, dialect, table)
}
