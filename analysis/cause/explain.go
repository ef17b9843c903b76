// Package cause tells causes from consequences among what is wrong upstream of a node.
//
// A finding is a problem (package health) or a change (package change). One explains another if it is upstream of it, and its
// kind and its time fit. Those that nothing explains are causes. [Find] ranks them for one node, and [Incidents] lists them for
// many.
package cause

import (
	"cmp"
	"context"
	"slices"
	"time"

	"headwater/analysis/change"
	"headwater/analysis/health"
	"headwater/analysis/upstream"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/runs"
)

// Sources are what an analysis reads.
type Sources struct {
	View view.View
	// Reader opens views of the past. Without it no changes are found.
	Reader   view.Reader
	Runs     health.Source
	Declared health.Declarations
}

// A Finding is a problem, or a change as a problem that has not ended.
type Finding struct {
	health.Problem
	// Name is that of the node.
	Name graph.Name
	// change is nil for a problem.
	change *change.Change
	// node is the index in the graph.
	node int
}

// withholds reports whether the finding is about data that is missing, rather than wrong.
func (f *Finding) withholds() bool { return f.Kind == health.FailedRun || f.Kind.IsLate() }

// A group is a cause with what it explains.
type group struct {
	cause        *Finding
	consequences []*Finding
	// previous has the node before each that is downstream of the cause, on a shortest path. The cause's own is -1.
	previous map[int]int
}

// An explainer groups the findings of a graph.
type explainer struct {
	*upstream.Graph
	// findings are by node, each list sorted by time.
	findings map[int][]*Finding
	// histories has the recent runs of the processes that are downstream of a finding.
	histories map[graph.ID]*runs.History
	gaps      []view.Gap
	at        time.Time
}

// Something is explained by what began at most patience before it, unless it waits for that: then what has blocked it for longer
// counts too. A cause may seem to begin up to slack after its consequence, since the clocks of producers differ.
const (
	patience = 36 * time.Hour
	slack    = time.Minute
)

func newExplainer(g *upstream.Graph, problems []health.Problem, at time.Time) *explainer {
	e := &explainer{Graph: g, findings: map[int][]*Finding{}, at: at}
	for _, p := range problems {
		e.add(&Finding{Problem: p})
	}
	return e
}

func (e *explainer) add(f *Finding) {
	if i, ok := e.Index(f.Node); ok && e.Nodes[i] != nil {
		f.node, f.Name = i, e.Nodes[i].Name
		e.findings[i] = append(e.findings[i], f)
	}
}

// loadHistories loads the runs that tell how far findings have spread.
func (e *explainer) loadHistories(ctx context.Context, source health.Source) (err error) {
	var frontier []int
	from := e.at
	for node, findings := range e.findings {
		frontier = append(frontier, node)
		for _, f := range findings {
			if f.Since.Before(from) {
				from = f.Since
			}
		}
	}
	var processes []*view.Node
	for node := range e.spread(frontier, nil) {
		if n := e.Nodes[node]; n != nil && n.ID.Kind() == graph.ProcessKind {
			processes = append(processes, n)
		}
	}
	// The day before shows which processes report runs at all.
	e.histories, e.gaps, err = source.Histories(ctx, processes, from.Add(-patience), e.at)
	return err
}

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

// completed reports whether a process has completed a run that started between two times. known is false if it reports no runs,
// or streams, or the node is a data store.
func (e *explainer) completed(node int, from, before time.Time) (completed, known bool) {
	h := e.histories[e.IDs[node]]
	if h == nil {
		return false, false
	}
	for _, r := range h.Runs {
		known = known || !r.Streaming
		completed = completed || r.State == graph.Completed && r.End <= e.at.UnixNano() && r.Start >= from.UnixNano() && r.Start < before.UnixNano()
	}
	return completed, known
}

// end returns when a finding was over, or else the time of the analysis.
func (e *explainer) end(f *Finding) time.Time { return cmp.Or(f.Until, e.at) }

// blocked returns the nodes that can be waiting for a finding: no process on the way has completed a run while it lasted.
func (e *explainer) blocked(f *Finding) map[int]int {
	return e.spread([]int{f.node}, func(node int) bool {
		completed, _ := e.completed(node, f.Since, e.end(f))
		return !completed
	})
}

// reached returns the nodes that have got data from while a finding lasted: each process on the way has run since.
func (e *explainer) reached(f *Finding) map[int]int {
	return e.spread([]int{f.node}, func(node int) bool {
		completed, known := e.completed(node, f.Since.Add(-slack), e.at)
		return completed || !known
	})
}

// groups returns the causes with their consequences. A finding is the consequence of the first cause that explains it, those
// furthest upstream first.
func (e *explainer) groups(ctx context.Context, roots []int) (all []*group, err error) {
	explained := map[*Finding]bool{}
	for _, node := range e.Order(roots...) {
		slices.SortStableFunc(e.findings[node], func(a, b *Finding) int { return a.Since.Compare(b.Since) })
		for _, f := range e.findings[node] {
			if explained[f] {
				continue
			}
			if err := ctx.Err(); err != nil {
				return nil, err
			}
			g := &group{cause: f, previous: e.spread([]int{node}, nil)}
			explained[f] = true
			// What a consequence explains belongs to its cause too.
			for queue := []*Finding{f}; len(queue) > 0; queue = queue[1:] {
				more := e.explainedBy(queue[0], g.previous, explained)
				g.consequences, queue = append(g.consequences, more...), append(queue, more...)
			}
			slices.SortFunc(g.consequences, compareFindings)
			all = append(all, g)
		}
	}
	return all, nil
}

func compareFindings(a, b *Finding) int {
	return cmp.Or(a.Since.Compare(b.Since), a.Name.Compare(b.Name), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Evidence, b.Evidence))
}

// explainedBy returns the findings among those of some nodes that one explains, and marks them.
func (e *explainer) explainedBy(cause *Finding, nodes map[int]int, explained map[*Finding]bool) (found []*Finding) {
	var blocked, reached map[int]int
	has := func(set *map[int]int, compute func(*Finding) map[int]int, node int) bool {
		if *set == nil {
			*set = compute(cause)
		}
		_, ok := (*set)[node]
		return ok
	}
	for node, findings := range e.findings {
		if _, downstream := nodes[node]; !downstream {
			continue
		}
		for _, f := range findings {
			if explained[f] {
				continue
			}
			follows := f.Since.After(cause.Since.Add(-slack)) && f.Since.Sub(cause.Since) < patience
			var ok bool
			switch {
			case f.change != nil: // somebody has made it, unless the SQL of its writer brings a schema along
				ok = follows && cause.Kind == health.Kind(change.SQL) && f.change.Kind == change.Schema && slices.Contains(e.Inputs[node], cause.node)
			case f.Kind.IsLate():
				// What is downstream may well be due earlier than the cause.
				stops := cause.withholds() || cause.Kind == health.FailedTest && !cause.Warning && follows
				ok = stops && f.During(cause.Since, e.end(cause)) && has(&blocked, e.blocked, node)
			case node == cause.node:
				ok = follows && (cause.change != nil || cause.During(f.Since, f.Since))
			case cause.Warning || !follows:
			default:
				// A process fails over what it reads, and a data store shows what its writer has brought.
				carried := func(input int) bool { return has(&reached, e.reached, input) }
				ok = slices.ContainsFunc(e.Inputs[node], carried) && (f.Kind != health.FailedRun || cause.change != nil || cause.During(f.Since, f.Since)) &&
					(f.Kind == health.FailedRun || cause.Until.IsZero() || f.Since.Before(cause.Until.Add(patience)))
			}
			if ok {
				explained[f], found = true, append(found, f)
			}
		}
	}
	return found
}

// path returns the nodes from the cause to one downstream of it, or nil. Deleted ones are left out.
func (e *explainer) path(g *group, to int) (path []graph.ID) {
	if _, ok := g.previous[to]; !ok {
		return nil
	}
	for node := to; node >= 0; node = g.previous[node] {
		if e.Nodes[node] != nil {
			path = append(path, e.IDs[node])
		}
	}
	slices.Reverse(path)
	return path
}

// Hops returns how many steps lie between the ends of a path. A process and what it writes are one step.
func Hops(path []graph.ID) (hops int) {
	for i := 1; i < len(path); i++ {
		if path[i].Kind() == graph.ProcessKind || path[i-1].Kind() == graph.DataStoreKind {
			hops++
		}
	}
	return hops
}
