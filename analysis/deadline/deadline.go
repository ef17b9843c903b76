// Package deadline predicts whether core tasks and tables will be ready in time, by the critical path method over the tasks
// upstream of them and the durations of their past runs.
package deadline

import (
	"cmp"
	"context"
	"slices"
	"time"

	"headwater/analysis/health"
	"headwater/analysis/upstream"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/runs"
	"headwater/internal/phrase"
)

// A Core is a data store or a process that matters.
type Core struct {
	Name string
	// Node is resolved.
	Node graph.ID
	// At is a time of day or a cron expression in TimeZone. It is empty if the core has only a priority.
	At, TimeZone string
	// Priority is 0 for the highest.
	Priority int
	Why      string
	// Entry is its name in the catalog, if it is there. Declared is set unless At comes from the definition of its task.
	Entry      string
	Declared   bool
	Signatures []Signature
	// FormerJob is the ended job that it was declared for if Node is its successor, and otherwise zero.
	FormerJob graph.ID
}

// A State says whether a deadline is kept.
type State string

// The states of deadlines, the worst first.
const (
	Missed  State = "MISSED"
	AtRisk  State = "AT_RISK"
	Unknown State = "UNKNOWN"
	Safe    State = "SAFE"
)

var states = []State{Missed, AtRisk, Unknown, Safe}

// A Prediction is the state of a core for one time of its deadline.
type Prediction struct {
	Core
	// Root is the node, or nil if it does not exist.
	Root  *view.Node
	State State
	// Reason is a sentence for people, without the core as its subject: "will miss 06:00 by 25m, because load failed".
	Reason string
	// Outlook and Delay are the halves of Reason if a deadline is at risk or missed: "will miss 06:00 by 25m", and the state of
	// Blame, such as "failed at 02:10".
	Outlook, Delay string
	// Due is the time of the deadline, and zero if the core has none. Zone is its time zone.
	Due  time.Time
	Zone *time.Location
	// Finish is when the core was ready if Done is set, and otherwise when it is expected to be. It is zero if that is unknown.
	Finish time.Time
	Done   bool
	// Blame is the task that holds the core up, or nil. Hops is its distance.
	Blame *Task
	Hops  int
	// Tasks are sorted so that each follows those that it waits for.
	Tasks, CriticalPath []*Task
	// Silent are the processes upstream that report no runs, and so are assumed to take no time.
	Silent      []*view.Node
	FailedTests []health.Problem
	Owners      []Owner
	// Chain has all data stores and processes upstream, and the core.
	Chain []graph.ID
	// Phrase is Reason for translation.
	Phrase phrase.Phrase `json:"-"`
}

// An Answer has predictions: the worst first, then by priority and time.
type Answer struct {
	Predictions []*Prediction
	// Cut is set if the limit was reached.
	Cut  bool
	Gaps []view.Gap
}

// Predict returns the state of cores at a time, from what had been reported until then. It is about the deadline whose runs have
// begun last, so one that was missed stays so until those for the next begin. limit is the maximum number of nodes upstream, or 0.
// While a region is a gap, a core that is not known to be ready has the state Unknown if its chain lacks anything.
func Predict(ctx context.Context, v view.View, source health.Source, cores []Core, now time.Time, limit int) (a Answer, err error) {
	roots := make([]graph.ID, len(cores))
	declared := health.Declarations{}
	for i, c := range slices.Backward(cores) {
		if roots[i] = c.Node; c.At != "" && c.Node.Kind() == graph.DataStoreKind {
			declared[c.Node] = runs.Plan{Deadline: c.At, TimeZone: c.TimeZone}
		}
	}
	g, err := upstream.Load(ctx, v, roots, upstream.Options{Limit: limit})
	if err != nil {
		return a, err
	}
	nodes := g.Existing()
	processes := slices.DeleteFunc(slices.Clone(nodes), func(n *view.Node) bool { return n.ID.Kind() != graph.ProcessKind })
	histories, gaps, err := source.Histories(ctx, processes, time.Time{}, now)
	if err != nil {
		return a, err
	}
	problems, more, err := source.Problems(ctx, nodes, declared, now, now)
	if err != nil {
		return a, err
	}
	a.Cut, a.Gaps = g.Cut, slices.Concat(g.Gaps, gaps, more)
	c := chains{Graph: g, histories: histories, now: now, gaps: a.Gaps, failedTests: map[graph.ID][]health.Problem{}, late: map[graph.ID]health.Problem{}}
	if err := cmp.Or(c.dropInactiveWriters(ctx, v), c.findEnded(ctx, v, roots)); err != nil {
		return a, err
	}
	a.Gaps = c.gaps
	for _, p := range problems {
		switch p.Kind {
		case health.FailedTest:
			c.failedTests[p.Node] = append(c.failedTests[p.Node], p)
		case health.LatePartition:
			c.late[p.Node] = p
		}
	}
	priorities := map[graph.ID]int{}
	for _, core := range cores {
		if err := ctx.Err(); err != nil {
			return a, err
		}
		p := c.predict(core)
		for _, id := range p.Chain {
			if have, ok := priorities[id]; !ok || core.Priority < have {
				priorities[id] = core.Priority
			}
		}
		a.Predictions = append(a.Predictions, p)
	}
	for _, p := range a.Predictions {
		for _, t := range p.Tasks {
			t.Priority = priorities[t.Node.ID]
		}
	}
	slices.SortFunc(a.Predictions, func(x, y *Prediction) int {
		return cmp.Or(slices.Index(states, x.State)-slices.Index(states, y.State), x.Priority-y.Priority, x.Due.Compare(y.Due), cmp.Compare(x.Name, y.Name))
	})
	return a, nil
}

// chains has what is upstream of all cores.
type chains struct {
	*upstream.Graph
	histories   map[graph.ID]*runs.History
	failedTests map[graph.ID][]health.Problem
	late        map[graph.ID]health.Problem
	ended       map[graph.ID]bool
	now         time.Time
	gaps        []view.Gap
}

func (c *chains) predict(core Core) *Prediction {
	root, _ := c.Index(core.Node)
	p := &Prediction{Core: core, Root: c.Nodes[root], State: Unknown, Zone: time.UTC}
	order, reported := c.Order(root), map[int][]runs.Run{}
	lacking := false
	for _, node := range order {
		n := c.Nodes[node]
		lacking = lacking || len(c.gaps) > 0 && (n == nil || slices.ContainsFunc(c.gaps, func(g view.Gap) bool { return g.Region == n.Name.Region }))
		if n == nil {
			continue
		}
		p.Chain, p.FailedTests = append(p.Chain, n.ID), append(p.FailedTests, c.failedTests[n.ID]...)
		switch h := c.histories[n.ID]; {
		case h != nil && len(h.Runs) > 0:
			reported[node] = slices.DeleteFunc(slices.Clone(h.Runs), func(r runs.Run) bool { return r.Streaming || r.Backfill })
		case n.ID.Kind() == graph.ProcessKind:
			p.Silent = append(p.Silent, n)
		}
	}
	schedule, err := health.ParseSchedule(core.At, core.TimeZone)
	switch {
	case c.ended[core.Node]:
		p.explain(phrase.New("ENDED", "has ended"))
		return p
	case p.Root == nil && len(c.gaps) == 0:
		p.explain(phrase.New("NOT_THERE", "does not exist"))
		return p
	case core.At == "":
		p.explain(phrase.New("NO_DEADLINE", "has a priority, but no deadline"))
		return p
	case err != nil:
		p.explain(phrase.New("BAD_DEADLINE", "has an invalid deadline: {0}", err))
		return p
	}
	for _, node := range append([]int{root}, c.Inputs[root]...) {
		if h := c.histories[c.IDs[node]]; h != nil && c.isOnlyWriter(node, root, reported) {
			if starts, err := health.ParseSchedule(h.Plan.Schedule, h.Plan.TimeZone); err == nil && len(reported[node]) > 0 {
				schedule = schedule.OnlyAfter(starts)
			}
		}
	}
	periods := c.periods(schedule, reported)
	p.Due, p.Zone = periods[0].due, schedule.Zone()
	last, unexpected := c.addTasks(p, order, reported, periods)
	forward(p.Tasks, c.now)
	backward(p.Tasks, p.Due)
	p.CriticalPath, p.Owners = criticalPath(last), owners(p)
	p.judge(last, c.now)
	if p.State == Safe && !p.Done && len(unexpected) > 0 {
		p.explainUnexpected(unexpected)
	}
	if late, ok := c.late[core.Node]; ok && p.Done && !late.Since.After(p.Due) && !c.now.Before(p.Due) {
		outlook := phrase.New("HAS_MISSED", "has missed {0}", p.clock(p.Due))
		p.State, p.Done, p.Finish, p.Outlook = Missed, false, time.Time{}, outlook.String()
		p.explain(phrase.New("NOT_WRITTEN", "{0}: its jobs ran but did not write the expected data", outlook))
	}
	if !p.Done && (lacking || len(c.gaps) > 0 && len(last) == 0) {
		// Without the jobs of the missing region, the rest would seem to finish early.
		p.State, p.Blame, p.CriticalPath, p.Finish = Unknown, nil, nil, time.Time{}
		p.explain(phrase.New("UNPREDICTABLE_GAP",
			"cannot be predicted while region {0} is unavailable", c.gaps[0].Region))
	}
	return p
}

// periods returns the current period of a deadline, followed by earlier ones. They begin early enough for the usual runs of the
// tasks that run once in each.
func (c *chains) periods(s *health.Schedule, reported map[int][]runs.Run) (all []period) {
	dues := duesAround(s, c.now)
	var usual time.Duration
	for _, own := range reported {
		var leads []time.Duration
		var interval time.Duration
		for _, r := range completed(own) {
			if i := slices.IndexFunc(dues[1:], func(due time.Time) bool { return due.UnixNano() < r.Start }); i >= 0 {
				leads, interval = append(leads, dues[i].Sub(timeOf(r.Start))), dues[i].Sub(dues[i+1])
			}
		}
		// The others run all the time, or after the deadline.
		if lead := health.Median(leads); lead < interval*3/4 {
			usual = max(usual, lead)
		}
	}
	begin := func(i int) time.Time { return dues[i].Add(-health.Window(dues[i].Sub(dues[i+1]), usual)) }
	first := 1
	if c.now.Before(begin(1)) {
		first = 2
	}
	for i := first; i <= first+maxPeriods; i++ {
		all = append(all, period{begin(i), dues[i], begin(i - 1)})
	}
	return all
}

// duesAround returns the next two times of a schedule and enough earlier ones for the periods, the latest first.
func duesAround(s *health.Schedule, now time.Time) []time.Time {
	next := s.Next(now)
	dues := []time.Time{s.Next(next), next}
	for len(dues) < maxPeriods+4 {
		// Most times are evenly spaced, and to check that is much quicker than to search.
		later, last := dues[len(dues)-2], dues[len(dues)-1]
		due := s.Next(last.Add(-later.Sub(last) - 1))
		if !due.Before(last) || !s.Next(due).Equal(last) {
			due = s.Previous(last.Add(-1))
		}
		dues = append(dues, due)
	}
	return dues
}

// addTasks adds the tasks that have to run in the current period, and returns those that the core itself waits for. Other nodes
// are passed through. unexpected are the recurring jobs that are left out because no run is expected, the nearest last.
func (c *chains) addTasks(p *Prediction, order []int, reported map[int][]runs.Run,
	periods []period) (last []*Task, unexpected []*view.Node) {
	nearest := map[int][]*Task{}
	for _, node := range order {
		var before []*Task
		seen := map[*Task]bool{}
		for _, input := range c.Inputs[node] {
			for _, t := range nearest[input] {
				if !seen[t] {
					seen[t], before = true, append(before, t)
				}
			}
		}
		if nearest[node] = before; len(reported[node]) == 0 {
			continue
		}
		t := newTask(c.Nodes[node], reported[node], periods)
		isOneOff := t.Node.Facts.Kind == "QUERY" && len(reported[node]) == 1 // a log does not say that a statement will recur
		if (isOneOff || !t.isExpected(c.histories[t.Node.ID].Plan, periods[0])) && !c.isOnlyWriter(node, order[len(order)-1], reported) {
			nearest[node] = nil // what it has read before stays as it is
			if !isOneOff {
				unexpected = append(unexpected, t.Node)
			}
			continue
		}
		t.After = slices.DeleteFunc(before, func(b *Task) bool { return !t.waitsFor(b) })
		nearest[node], p.Tasks = []*Task{t}, append(p.Tasks, t)
	}
	// Only what the core waits for, at any distance, is a part of its chain. needed says how long before the deadline that is.
	last, needed := nearest[order[len(order)-1]], map[*Task]time.Duration{}
	for _, t := range last {
		needed[t] = 0
	}
	for _, t := range slices.Backward(p.Tasks) {
		if lead, ok := needed[t]; ok {
			lead = t.narrow(periods, lead)
			for _, before := range t.After {
				needed[before] = max(needed[before], lead)
			}
		}
	}
	p.Tasks = slices.DeleteFunc(p.Tasks, func(t *Task) bool { _, ok := needed[t]; return !ok })
	for _, t := range p.Tasks {
		t.learnStart(periods)
		t.setState()
	}
	return last, unexpected
}

// isOnlyWriter reports whether a process is the core, or the only one of its writers that reports runs.
func (c *chains) isOnlyWriter(node, root int, reported map[int][]runs.Run) bool {
	writers := c.Inputs[root]
	return node == root || c.IDs[root].Kind() == graph.DataStoreKind && slices.Contains(writers, node) &&
		!slices.ContainsFunc(writers, func(w int) bool { return w != node && len(reported[w]) > 0 })
}
