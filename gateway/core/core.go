// Package core lists the core tasks and tables: those that people have marked in the catalog, and the tasks whose definitions have
// a deadline.
package core

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"headwater/analysis/deadline"
	"headwater/analysis/health"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/runs"
	"headwater/internal/identity/reported"
)

// DefaultPriority is that of a core without one.
const DefaultPriority = 2

// ParsePriority parses P0 to P9. Plain numbers do not count: schedulers disagree on which way they go.
func ParsePriority(text string) (int, bool) {
	digit, ok := strings.CutPrefix(strings.ToUpper(text), "P")
	n, err := strconv.Atoi(digit)
	if !ok || err != nil || n < 0 || n > catalog.LowestPriority {
		return DefaultPriority, false
	}
	return n, true
}

// TaskPriority returns the priority of a task, and whether it is core: by a deadline, or by a priority from P0 to P9 or the two
// highest of DolphinScheduler.
func TaskPriority(p runs.Plan) (int, bool) {
	if i := slices.Index([]string{"HIGHEST", "HIGH"}, strings.ToUpper(p.Priority)); i >= 0 {
		return i, true
	}
	priority, ok := ParsePriority(p.Priority)
	return priority, ok || p.Deadline != ""
}

// FormatPriority returns a priority as people write it.
func FormatPriority(p int) string { return "P" + strconv.Itoa(p) }

// Declared returns the cores of a catalog, which may be nil.
func Declared(ctx context.Context, v view.View, state *catalog.State) (cores []deadline.Core, err error) {
	return DeclaredWithHistory(ctx, v, nil, state)
}

// DeclaredWithHistory is Declared with a reader of past views, by which an ended job passes its deadlines to its successor.
func DeclaredWithHistory(ctx context.Context, v view.View, past view.Reader, state *catalog.State) (cores []deadline.Core, err error) {
	if state == nil {
		return nil, nil
	}
	var names []graph.Name
	for d := range state.Deadlines() {
		c := deadline.Core{Name: d.Name, Entry: d.Name, At: d.At, TimeZone: d.TimeZone, Priority: d.Priority, Why: d.Why, Declared: true}
		names = append(names, d.Of.Graph())
		for _, s := range d.Signatures {
			signature := deadline.Signature{Owner: s.Owner, Who: s.Who, Time: time.Unix(0, s.At).UTC(), Leads: map[graph.ID]time.Duration{}}
			for task, seconds := range s.Leads {
				if id, err := graph.ParseID(task); err == nil {
					signature.Leads[id] = time.Duration(seconds) * time.Second
				}
			}
			c.Signatures = append(c.Signatures, signature)
		}
		cores = append(cores, c)
	}
	return cores, resolve(ctx, v, past, cores, names)
}

// resolve gives cores the nodes of their names.
func resolve(ctx context.Context, v view.View, past view.Reader, cores []deadline.Core, names []graph.Name) error {
	nodes, err := reported.Nodes(ctx, v, past, names...)
	for i, node := range nodes {
		named, err := v.Resolve(ctx, names[i].ID())
		if err != nil {
			return err
		}
		cores[i].Node = node
		if named != node && named.Kind() == graph.ProcessKind {
			cores[i].FormerJob = named
		}
	}
	return err
}

// Declarations returns when the declared ones among cores are due. Of several for one node, the first counts.
func Declarations(cores []deadline.Core) health.Declarations {
	all := health.Declarations{}
	for _, c := range slices.Backward(cores) {
		if c.Declared && c.At != "" {
			all[c.Node] = runs.Plan{Deadline: c.At, TimeZone: c.TimeZone}
		}
	}
	return all
}

// A List has all cores.
type List struct {
	Cores []deadline.Core
	// Cut is set if a region has more than health.MaxTasks with a deadline.
	Cut  bool
	Gaps []view.Gap
}

// All returns the cores of a catalog, which may be nil, and the other tasks with a deadline. These are named as their processes.
func All(ctx context.Context, v view.View, state *catalog.State, source health.Source) (l List, err error) {
	return AllWithHistory(ctx, v, nil, state, source)
}

// AllWithHistory is All with the cores of [DeclaredWithHistory].
func AllWithHistory(ctx context.Context, v view.View, past view.Reader, state *catalog.State, source health.Source) (l List, err error) {
	if l.Cores, err = DeclaredWithHistory(ctx, v, past, state); err != nil {
		return l, err
	}
	a, gaps, err := source(ctx, health.Question{Topic: health.Deadlines})
	l.Cut, l.Gaps = a.Cut, gaps
	declared, entries := Declarations(l.Cores), len(l.Cores)
	slices.SortFunc(a.Tasks, func(x, y runs.Task) int { return cmp.Or(cmp.Compare(x.Name.Name, y.Name.Name), x.Name.Compare(y.Name)) })
	var tasks []deadline.Core
	var names []graph.Name
	for _, t := range a.Tasks {
		c := deadline.Core{Name: t.Name.Name, Node: t.Name.ID(), At: t.Plan.Deadline, TimeZone: t.Plan.TimeZone}
		c.Priority, _ = TaskPriority(t.Plan)
		tasks, names = append(tasks, c), append(names, t.Name)
	}
	err = cmp.Or(err, resolve(ctx, v, nil, tasks, names))
	for _, c := range tasks {
		if _, outranked := declared[c.Node]; outranked {
			continue
		}
		// An entry without a time adds its priority and its signatures to the task.
		if i := slices.IndexFunc(l.Cores[:entries], func(entry deadline.Core) bool { return entry.Node == c.Node }); i >= 0 {
			entry := &l.Cores[i]
			entry.Name, entry.At, entry.TimeZone, entry.Declared = c.Name, c.At, c.TimeZone, false
		} else {
			l.Cores = append(l.Cores, c)
		}
	}
	return l, err
}
