package program

// This file reports the tables and columns that have no upstream, unless their values are known to be literal or
// generated.

import (
	"slices"

	"headwater/ingest"
	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/program/frame"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

// reportUnknownOrigins reports the data stores that some work fills only with rows of unknown origin.
func (r *reader) reportUnknownOrigins(w *Work) {
	if w.hasUnnamedStore {
		return
	}
	isExplained := map[task.Ref]bool{{}: true}
	for _, t := range w.Transfers {
		isExplained[t.To] = isExplained[t.To] || t.From != nil
	}
	for _, t := range w.Transfers {
		if t.isGenerated || isExplained[t.To] {
			continue
		}
		isExplained[t.To] = true
		reason := problem.DataOriginUnknown.New(t.To.Name)
		p := ingest.Problem{Where: r.program.Path, Line: t.Line}.Because(reason)
		w.Problems = append(w.Problems, p)
		r.Confined = append(r.Confined, Confined{Problem: p, Writes: []task.Ref{t.To}})
	}
}

// hasUnknownOrigin reports whether a single value comes from unknown code. A parameter of the program does not.
func (r *reader) hasUnknownOrigin(v eval.Value) bool {
	u, ok := eval.Known(v).(*eval.Unknown)
	return ok && u.Rows == nil && u.Path == "" && (u.Callee != nil || u.Of != nil || u.IsSetting) && !r.m.IsGenerated(u)
}

// withOriginDoubt returns a frame built from some data, with a doubt if the origin of that data is unknown.
func (r *reader) withOriginDoubt(df dataFrame, data eval.Value) dataFrame {
	if u, ok := data.(*eval.Unknown); ok && u.Callee != nil {
		if slices.Contains([]string{"parallelize", "makeRDD", "emptyRDD"}, u.Callee.Member) {
			data = u.Args.Get(0)
		}
	}
	if r.m.RowsOf(data) != nil || r.m.IsGenerated(r.flat(data)...) {
		return df
	}
	reason := problem.FrameOriginSkipped.New(originOf(data))
	return r.wrap(df.Doubted(frame.Doubt{Line: r.m.Line(), Reason: reason, OfOrigin: true}))
}
