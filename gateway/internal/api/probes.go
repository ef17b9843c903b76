package api

import (
	"maps"
	"slices"

	"headwater/analysis/tags"
	"headwater/graph/walk"
	"headwater/internal/need"
	"headwater/internal/traced"
)

var verdicts = map[traced.Verdict]ProbeVerdict{
	traced.Seen: ProbeVerdictSeen, traced.Undecided: ProbeVerdictUndecided, traced.NotSeen: ProbeVerdictNotSeen,
}

var exposures = map[tags.Exposure]Exposure{
	tags.Shows: ExposureShows, tags.Copies: ExposureCopies, tags.Loads: ExposureLoads, tags.Possible: ExposurePossible,
}

// Probe implements the GraphQL field LineageEdge.probe.
//
// The sources of one operation are alternatives, so the best counts. Those of several may be the steps of an edge that
// passes through filtered nodes, so the worst counts.
func (e *lineageEdge) Probe() *ProbeVerdict {
	isProbed := func(s walk.EdgeSource) bool { return traced.VerdictOf(s.Contribution.Origin) != traced.Unprobed }
	if !slices.ContainsFunc(e.Edge.Sources, isProbed) {
		return nil
	}
	best := map[need.Unit]traced.Verdict{}
	for _, s := range e.Edge.Sources {
		unit, v := need.UnitOf(s.Contribution), traced.VerdictOf(s.Contribution.Origin)
		other, ok := best[unit]
		isBetter := v == traced.Seen || other != traced.Seen && v < other
		if !ok || isBetter {
			best[unit] = v
		}
	}
	all := slices.Collect(maps.Values(best))
	if slices.Min(all) == traced.Unprobed {
		return nil
	}
	return optional(verdicts[slices.Max(all)])
}
