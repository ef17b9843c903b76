package cause

import (
	"cmp"
	"slices"
	"time"

	"headwater/analysis/health"
	"headwater/graph"
	"headwater/ingest/runs"
)

// spread returns the nodes downstream of some, each with the one before it. It enters only those that pass, unless that is nil.
func (e *explainer) spread(from []int, pass func(node int) bool) map[int]int {
	previous := make(map[int]int, len(from))
	for _, node := range from {
		previous[node] = -1
	}
	for queue := slices.Clone(from); len(queue) > 0; queue = queue[1:] {
		for _, next := range e.Outputs[queue[0]] {
			if _, seen := previous[next]; !seen && (pass == nil || pass(next)) {
				previous[next], queue = queue[0], append(queue, next)
			}
		}
	}
	return previous
}

// end returns when a finding was over, or else the time of the analysis.
func (e *explainer) end(f *Finding) time.Time { return cmp.Or(f.Until, e.at) }

// A span is a span of time. It has no end if until is zero.
type span struct{ from, until time.Time }

func (s span) has(t time.Time) bool {
	return !t.Before(s.from) && (s.until.IsZero() || t.Before(s.until))
}

// firstRun returns the first completed run of a process that started within a span, or nil. known is false if it reports no runs,
// or streams, or the node is a data store.
func (e *explainer) firstRun(node int, s span) (run *runs.Run, known bool) {
	h := e.histories[e.IDs[node]]
	for i := 0; h != nil && i < len(h.Runs); i++ {
		r := &h.Runs[i]
		if known = known || !r.Streaming; r.State == graph.Completed && s.has(time.Unix(0, r.Start)) {
			return r, true
		}
	}
	return nil, known
}

// blocked returns the nodes that can be waiting for a finding: no process on the way has completed a run while it lasted.
func (e *explainer) blocked(f *Finding) map[int]int {
	return e.spread([]int{f.node}, func(node int) bool {
		run, _ := e.firstRun(node, span{f.Expected, f.Until})
		return run == nil
	})
}

// reached returns the nodes whose data a finding has affected, and for how long. A process takes that over with a run that starts
// while one of its inputs is affected, and keeps it until a run that starts afterwards has completed.
func (e *explainer) reached(f *Finding) map[int]span {
	affected := map[int]span{f.node: {f.Expected, f.Until}}
	if f.Kind == health.FailedTest || f.Kind == health.RowDrop {
		affected[f.node] = span{e.writtenBy(f.node, f.Since), e.writtenBy(f.node, f.Until)}
	}
	// A job that reads its own output would hand the problem from each run to the next for ever, so it returns to no node on its way.
	came := map[int]int{}
	passed := func(node, at int) bool {
		for at != node && at != f.node {
			at = came[at]
		}
		return at == node
	}
	for queue := []int{f.node}; len(queue) > 0; queue = queue[1:] {
		for _, next := range e.Outputs[queue[0]] {
			if _, seen := affected[next]; seen && passed(next, queue[0]) {
				continue
			}
			s := affected[queue[0]]
			run, known := e.firstRun(next, s)
			if known && run == nil {
				continue
			}
			if known {
				repaired := s.until
				if s = (span{from: time.Unix(0, run.End)}); !repaired.IsZero() {
					if run, _ := e.firstRun(next, span{from: repaired}); run != nil {
						s.until = time.Unix(0, run.End)
					}
				}
			}
			// Spans only grow, and their ends are those of runs, so this ends in cycles too.
			old, seen := affected[next]
			if seen {
				s = s.union(old)
			} else {
				came[next] = queue[0]
			}
			if !seen || s != old {
				affected[next], queue = s, append(queue, next)
			}
		}
	}
	return affected
}

func (s span) union(o span) span {
	if !s.from.Before(o.from) {
		s.from = o.from
	}
	if o.until.IsZero() || !s.until.IsZero() && !s.until.After(o.until) {
		s.until = o.until
	}
	return s
}

// writtenBy returns when the data that a test has seen at a time was written, or that time if no run of the last day tells. Tests
// often run long after it, and after its readers.
func (e *explainer) writtenBy(node int, seen time.Time) time.Time {
	var last int64
	for _, writer := range e.Inputs[node] {
		h := e.histories[e.IDs[writer]]
		for i := 0; h != nil && !seen.IsZero() && i < len(h.Runs); i++ {
			if r := &h.Runs[i]; r.State == graph.Completed && r.End <= seen.UnixNano() {
				last = max(last, r.End)
			}
		}
	}
	if written := time.Unix(0, last); last != 0 && seen.Sub(written) < 24*time.Hour {
		return written
	}
	return seen
}
