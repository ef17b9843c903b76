package plan

import (
	"cmp"
	"slices"

	"headwater/graph"
	"headwater/internal/mention"
)

// textOrder has the authorities on the text of a job, the best first. A catalog has expanded the text of a view, and a
// log has only single statements, without their values.
var textOrder = []graph.Authority{graph.ByDefinition, graph.ByRun, graph.ByState, graph.ByObservation}

// CompareTexts orders the versions of one job by whose SQL is the text of the job: the best authority first, and then
// the newest. dbt's manifest has the text as it was compiled last, so it counts as a run. A dbt model that a scan could
// not fully render yields to compiled SQL, unless the model was edited later.
func CompareTexts(a, b *Version) int {
	rank := func(v *Version) (int, int64) {
		switch {
		case graph.System(v.Record.Origin) == graph.System(graph.ManifestOrigin):
			return slices.Index(textOrder, graph.ByRun), v.From
		case v.Authority() == graph.ByDefinition && v.IsIncomplete() && v.Content.Facts.Kind == "DBT":
			return slices.Index(textOrder, graph.ByRun), v.Edited()
		}
		return slices.Index(textOrder, v.Authority()), v.From
	}
	rankA, timeA := rank(a)
	rankB, timeB := rank(b)
	return cmp.Or(cmp.Compare(rankA, rankB), cmp.Compare(timeB, timeA), cmp.Compare(a.Record.Origin, b.Record.Origin))
}

// Edited returns when the content replaced an earlier one, or 0 if it is the first that is known.
func (v *Version) Edited() int64 {
	if runs := v.Record.Runs; len(runs) > 0 && runs[0].Start < v.From {
		return v.From
	}
	return 0
}

// IsIncomplete reports whether the producer says that some of the lineage is missing.
func (v *Version) IsIncomplete() bool {
	return v.Content != nil &&
		slices.ContainsFunc(v.Content.Facts.Tags, func(t graph.Tag) bool { return t.Name == mention.IncompleteTag })
}
