package sql

import (
	"cmp"
	"context"
	"slices"
	"time"

	"headwater/ingest/sql/syntax"
)

// TimeLimit is how long an analysis may take if Options.Context does not end before. Real scripts take milliseconds.
const TimeLimit = 5 * time.Second

// outOfTime is the Reason of the Unresolved that covers the rest of a script whose analysis timed out.
const outOfTime = "the analysis ran out of time; the lineage of the rest is missing"

// withTimeLimit returns the context of one analysis.
func (o *Options) withTimeLimit() (context.Context, context.CancelFunc) {
	return context.WithTimeout(cmp.Or(o.Context, context.Background()), TimeLimit)
}

// checkDeadline abandons the statement if the time is up, by a panic that resolveRecovering catches. Every loop whose
// steps can each take as long as the text must reach it. It does nothing for results that are computed on demand.
func (r *resolver) checkDeadline() {
	if r.current != nil && r.expired(r.current) {
		panic(outOfTime)
	}
}

// expired reports whether the time is up. The first time, it marks the analysis as cut at a statement.
func (r *resolver) expired(at *Statement) bool {
	select {
	case <-r.done:
	default:
		return false
	}
	r.cut(at, outOfTime)
	return true
}

// cut ends the analysis at a statement, unless it has ended before.
func (r *resolver) cut(at *Statement, reason string) {
	if !r.analysis.TimedOut {
		r.analysis.cutFrom(at.Span, reason)
		at.Warnings = append(slices.Clip(at.Warnings), syntax.Warning{Span: at.Span, Reason: reason, Error: true})
	}
}

// cutFrom marks the analysis as cut, from the start of a span to the end of the script.
func (a *Analysis) cutFrom(from syntax.Span, reason string) {
	a.TimedOut, a.Confidence = true, 0
	rest := syntax.Span{Start: from.Start, End: int32(len(a.Text))}
	a.Unresolved = append(a.Unresolved, Unresolved{Span: rest, Name: "…", Reason: reason})
}
