package api

import (
	"headwater/analysis/tags"
	"headwater/internal/traced"
)

var verdicts = map[traced.Verdict]ProbeVerdict{
	traced.Seen: ProbeVerdictSeen, traced.Undecided: ProbeVerdictUndecided, traced.NotSeen: ProbeVerdictNotSeen,
}

var exposures = map[tags.Exposure]Exposure{
	tags.Shows: ExposureShows, tags.Copies: ExposureCopies, tags.Loads: ExposureLoads, tags.Possible: ExposurePossible,
}

// Probe implements the GraphQL field LineageEdge.probe.
func (e *lineageEdge) Probe() *ProbeVerdict {
	least, isReportedElsewhere := traced.Unprobed, false
	for _, s := range e.Edge.Sources {
		v := traced.VerdictOf(s.Contribution.Origin)
		if v == traced.Unprobed {
			isReportedElsewhere = true
		} else if least == traced.Unprobed || v < least {
			least = v
		}
	}
	if least.IsUnseen() && isReportedElsewhere {
		return nil
	}
	return optional(verdicts[least])
}
