package derive

import (
	"slices"

	"headwater/graph"
	"headwater/ingest/sql"
	"headwater/internal/mention"
)

// TimedOutTag marks a process whose SQL could not be analyzed in time, or has too many flows.
const TimedOutTag = mention.TimedOutTag

// coarseContent returns what is derived from an analysis that timed out: every output may depend on every input, of
// those that the process reports or the analysis has met. Its columns and drops are left out, because the rest of the
// script may change them.
func coarseContent(reported *graph.Content, a *sql.Analysis, names *Names) *graph.Content {
	reads, writes := names.tables(a.Inputs), names.tables(a.Outputs)
	for _, r := range reported.Reads {
		reads = append(reads, r.Name)
	}
	for _, w := range reported.Writes {
		if w.Lineage != nil && w.Lineage.BySQL { // the lineage of others does not rely on the SQL
			writes = append(writes, w.Name)
		}
	}
	facts := graph.Facts{Tags: []graph.Tag{{Name: TimedOutTag}}}
	return &graph.Content{Facts: facts, Reads: datasetsOf(reads), Writes: datasetsOf(writes)}
}

// datasetsOf returns a dataset for each distinct name.
func datasetsOf(names []graph.Name) (datasets []graph.Dataset) {
	slices.SortFunc(names, graph.Name.Compare)
	for _, n := range slices.Compact(names) {
		datasets = append(datasets, graph.Dataset{Name: n})
	}
	return datasets
}
