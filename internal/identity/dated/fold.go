package dated

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

	"headwater/graph"
	"headwater/internal/fieldpath"
)

// Fold returns a delta in which series replace their dated names. whole returns the series of a data store or column,
// or the name itself. The result shares what does not change.
func Fold(d graph.Delta, whole func(graph.Name) graph.Name) graph.Delta {
	isPart := func(n graph.Name) bool { return whole(n) != n || IsPattern(n) }
	before, readsNothing := d.Content.Writes, len(d.Content.Reads) == 0
	d = (&graph.Rewriter{Name: whole}).Delta(d)

	// What happens to a partition neither creates, drops nor renames the series.
	var writes []graph.Dataset
	for i, w := range d.Content.Writes {
		switch {
		case isPart(before[i].RenamedFrom):
			d.Content.Reads = append(slices.Clip(d.Content.Reads), graph.Dataset{Name: w.RenamedFrom})
			copied := &graph.Lineage{Complete: true, Inputs: []graph.Source{fieldpath.Star{}.Source(w.RenamedFrom)}}
			if w.Lineage == nil && readsNothing {
				w.Lineage = copied
			} else {
				w.Lineage = joinLineage(w.Lineage, copied)
			}
			w.Lifecycle, w.RenamedFrom = "", graph.Name{}
		case !isPart(before[i].Name):
		case w.Lifecycle == graph.LifecycleDrop:
			continue
		case w.RenamedFrom.IsZero():
			w.Lifecycle = ""
		}
		writes = append(writes, w)
	}
	d.Content.Reads, d.Content.Writes = joinSeries(d.Content.Reads), joinSeries(writes)
	return d
}

// joinSeries returns a list with one dataset for each series, which has the lineage and the tags of all its dates.
func joinSeries(list []graph.Dataset) (joined []graph.Dataset) {
	index := map[graph.Name]int{}
	for _, d := range list {
		if IsPattern(d.Name) {
			d.Facts.Display = ""
			if i, ok := index[d.Name]; ok {
				first := joined[i]
				d.Lineage = joinLineage(first.Lineage, d.Lineage)
				d.Facts.Tags = slices.Concat(first.Facts.Tags, d.Facts.Tags)
				joined[i] = graph.Fold(&graph.Content{Reads: []graph.Dataset{first, d}}).Reads[0]
				continue
			}
			index[d.Name] = len(joined)
		}
		joined = append(joined, d)
	}
	return joined
}

// joinLineage returns a lineage with the sources of both. If one is nil, the result is not complete.
func joinLineage(a, b *graph.Lineage) *graph.Lineage {
	if a == nil && b == nil {
		return nil
	}
	sum := graph.Lineage{Complete: a != nil && b != nil}
	for _, l := range [...]*graph.Lineage{a, b} {
		if l != nil {
			sum.Complete, sum.BySQL = sum.Complete && l.Complete, sum.BySQL || l.BySQL
			sum.Columns, sum.Inputs = append(sum.Columns, l.Columns...), append(sum.Inputs, l.Inputs...)
		}
	}
	return &sum
}

// ReadFacet is the facet of an input that lists the partitions which a run has read.
const ReadFacet = "readPartitions"

// Existence returns the name under which it is observed which partitions of a series exist. It has a facet for each
// partition, true or false, so the latest write or drop counts in any order of arrival. The name is never a node:
// as facets of the series, they would be loaded with all its others.
func Existence(series graph.Name) graph.Name {
	series.Name += " (partitions)"
	return series
}

// A Use has the partitions of one pattern that a report concerns, in any order.
type Use struct {
	Pattern                graph.Name
	Read, Written, Dropped []string
}

// Observe returns a copy of a report's observations that includes the use.
func (u *Use) Observe(observed []graph.Observation) []graph.Observation {
	observed = slices.Clone(observed)
	of := func(name graph.Name) *graph.Observation {
		i := slices.IndexFunc(observed, func(o graph.Observation) bool { return o.Name.ID() == name.ID() })
		if i < 0 {
			i, observed = len(observed), append(observed, graph.Observation{Name: name})
		}
		return &observed[i]
	}
	if len(u.Read) > 0 {
		o := of(u.Pattern)
		list, _ := json.Marshal(sortedSet(u.Read)) // it has only strings
		o.Facets = withFacet(o.Facets, ReadFacet, list)
	}
	if len(u.Written) > 0 {
		o := of(u.Pattern)
		o.Partitions = sortedSet(slices.Concat(o.Partitions, u.Written))
	}

	exists := map[string]bool{}
	for _, partition := range u.Written {
		exists[partition] = true
	}
	for _, partition := range u.Dropped {
		exists[partition] = false
	}
	if len(exists) > 0 {
		o := of(Existence(u.Pattern))
		o.Facets, _ = json.Marshal(exists) // it has only strings and booleans
	}
	return observed
}

func sortedSet(list []string) []string { return slices.Compact(slices.Sorted(slices.Values(list))) }

// withFacet adds a facet to a JSON object, unless that has it already or is malformed.
func withFacet(facets []byte, name string, value []byte) []byte {
	others, has := 0, false
	err := graph.EachFacet(facets, func(other string, _ []byte) { others, has = others+1, has || other == name })
	switch {
	case err != nil || has:
		return facets
	case others == 0:
		return fmt.Appendf(nil, "{%q:%s}", name, value)
	}
	return fmt.Appendf(nil, "{%q:%s,%s", name, value, facets[bytes.IndexByte(facets, '{')+1:])
}
