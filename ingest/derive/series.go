package derive

import (
	"slices"

	"headwater/graph"
	"headwater/internal/identity/dated"
)

// inSeries returns the data store among those of the process that a dated name is a partition of, or else the name.
func (x *Names) inSeries(n graph.Name) graph.Name {
	if _, _, ok := dated.Split(n); !ok {
		return n
	}
	for _, known := range [...][]graph.Name{x.datasets.names, x.derived} {
		for _, series := range known {
			if series.Namespace == n.Namespace && dated.Matches(series.Name, n.Name) && !slices.Contains(known, n) {
				return series
			}
		}
	}
	return n
}
