package shared

import (
	"headwater/graph"
	"headwater/internal/cluster/call"
)

// The methods with which regions agree on which dated names are one data store; see package dated. They take the IDs of
// patterns, or of dated names that the region has.
const (
	// FindSeries returns those that are a series in the region.
	FindSeries call.Method[[]graph.ID, []graph.ID] = "find-series"
	// LearnSeries makes their patterns series, because another region has the evidence.
	LearnSeries call.Method[[]graph.ID, bool] = "learn-series"
)

// StoreDates makes those of some dated names that belong to a series aliases of it. A region stores few such names, but
// the aliases of the catalog need theirs.
const StoreDates call.Method[[]graph.Name, bool] = "store-dates"
