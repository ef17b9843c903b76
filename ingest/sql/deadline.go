package sql

import (
	"cmp"
	"context"
	"slices"
	"sync/atomic"
	"time"

	"headwater/ingest/sql/syntax"
	"headwater/internal/budget"
	"headwater/internal/problem"
)

// An analysis ends after budget.SQLSteps, or when Options.Context does. Results are stored, so the limit is no time: a script gives the
// same result on every machine.

// TimeLimit is how long ClipSteps may work if Options.Context does not end before. Real scripts take milliseconds.
const TimeLimit = 5 * time.Second

// watchdogLimit ends an analysis whose work is not counted in steps, which would be a fault of the analyzer. It is far more than all
// steps take on a slow machine. Waiting for the Catalog does not count, nor does a pause of the process.
const watchdogLimit = time.Minute

// A stopwatch counts in ticks, of which a process that is paused misses all but one.
const tick = 250 * time.Millisecond

// A stopwatch ends an analysis that has worked for some time.
type stopwatch struct {
	// waiting is set while the analysis waits for the catalog.
	waiting atomic.Bool
}

// ask calls the catalog in f. w may be nil.
func (w *stopwatch) ask(f func()) {
	if w != nil {
		w.waiting.Store(true)
		defer w.waiting.Store(false)
	}
	f()
}

// start returns the context of one analysis.
func (w *stopwatch) start(o *Options, limit time.Duration) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(cmp.Or(o.Context, context.Background()))
	first := time.AfterFunc(tick, func() {
		defer cancel()
		for worked := tick; worked < limit; {
			select {
			case <-ctx.Done():
				return
			case <-time.After(tick):
			}
			if !w.waiting.Load() {
				worked += tick
			}
		}
	})
	return ctx, func() {
		first.Stop()
		cancel()
	}
}

// checkDeadline counts a step, and abandons the statement if the steps or the time are used up, by a panic that resolveRecovering
// catches. Every loop whose steps can each take as long as the text must reach it, and add what it goes through to r.steps. It does
// nothing for results that are computed on demand.
func (r *resolver) checkDeadline() {
	if r.current != nil && r.expired(r.current) {
		panic(problem.AnalysisTimedOut)
	}
}

// expired counts a step, and reports whether the steps or the time are used up. The first time, it marks the analysis as cut at a
// statement.
func (r *resolver) expired(at *Statement) bool {
	r.steps++
	if r.steps > budget.SQLSteps.Max() && r.done != nil {
		if !r.analysis.TimedOut {
			r.cutAtLimit(at, budget.SQLSteps.Check(r.steps))
		}
		return true
	}
	select {
	case <-r.done:
	default:
		return false
	}
	r.cut(at, problem.AnalysisTimedOut.New())
	return true
}

// cut ends the analysis at a statement, unless it has ended before.
func (r *resolver) cut(at *Statement, reason problem.Value) {
	if !r.analysis.TimedOut {
		r.analysis.cutFrom(at.Span, reason)
		at.Warnings = append(slices.Clip(at.Warnings), syntax.Warning{Span: at.Span, Error: true}.Because(reason))
	}
}

// cutFrom marks the analysis as cut, from the start of a span to the end of the script.
func (a *Analysis) cutFrom(from syntax.Span, reason problem.Value) {
	a.TimedOut, a.Confidence = true, 0
	rest := syntax.Span{Start: from.Start, End: int32(len(a.Text))}
	a.Unresolved = append(a.Unresolved, Unresolved{Span: rest, Name: "…"}.Because(reason))
}
