package derive

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/naming"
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

// RenamedDate returns the date of a series that the SQL of a content renames to an output, even if that has the
// series as its former name. isCreated is set if the same SQL has created it. The name is zero if there is none.
func (d *Deriver) RenamedDate(subject graph.Name, c *graph.Content, w *graph.Dataset) (_ graph.Name, isCreated bool) {
	series, _, _ := dated.Split(w.RenamedFrom)
	a, _ := d.Analyze(subject, c, nil)
	for _, o := range a.Outcomes() {
		if o.From == nil || !strings.EqualFold(o.Table.Name, strings.Trim(lastOf(w.Name), `"`)) {
			continue
		}

		// The name in the SQL is the end of that in the graph.
		date := w.RenamedFrom
		date.Name = strings.TrimSuffix(date.Name, lastOf(date)) + o.From.Name
		if pattern, _, ok := dated.Split(date); ok && strings.EqualFold(pattern.Name, series.Name) {
			return naming.Typed(date), o.IsCreated
		}
	}
	return graph.Name{}, false
}

// lastOf returns the last part of a name.
func lastOf(n graph.Name) string { return n.Name[strings.LastIndexByte(n.Name, '.')+1:] }
