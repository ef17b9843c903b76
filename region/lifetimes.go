package region

import (
	"context"
	"errors"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/lifetime"
)

// The reasons to examine the lifetimes of a name.
const (
	// newWriter only matters if the name has another one. For a process, it applies to the names that this uses.
	newWriter suspicion = iota + 1
	// reused is for a name that has been dropped or renamed, or that has bindings.
	reused
	// related is for a name that is among the lifetime.Conclusion.Related of another.
	related
)

// maxNameUsers is how many contributions a name may have for its lifetimes to be told apart.
const maxNameUsers = 2000

// nameSuspects are the names whose lifetimes wait to be examined. They are not stored: after a crash the log brings most of
// them back, and the next run of their jobs the rest.
type nameSuspects struct {
	*suspects
	// contested are names that have had bindings since the node started. A new reader of one may need a binding, too. mu guards it.
	contested map[graph.ID]bool
}

// note adds the names that a batch, which has been written, may have given another meaning.
func (s *nameSuspects) note(b *plan.Batch) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i := range b.Refreshes {
		if r := &b.Refreshes[i]; r.Record != nil && r.Time != 0 { // a run, not a graph.Rebind
			for _, binding := range r.Record.Bindings {
				s.add(binding.Name.ID(), reused)
			}
		}
	}
	for i := range b.Changes {
		c := &b.Changes[i]
		for _, e := range c.Deletions {
			s.add(e.Node, reused)
			if n := len(e.Deletions); n > 0 && !e.Deletions[n-1].RenamedTo.IsZero() {
				s.add(e.Deletions[n-1].RenamedTo.ID(), reused)
			}
		}
		if !c.History {
			continue
		}
		for _, e := range c.Aliases {
			if e.From.Kind() == graph.ProcessKind { // the names of one job write one table
				s.add(e.From, newWriter)
			} else if c.Key.Origin == graph.RuleOrigin { // one of the two may have been dropped
				s.add(e.From, reused)
				if !e.To.IsZero() {
					s.add(e.To, reused)
				}
			}
		}
		if len(c.Index) == 0 && c.Key.Subject.Kind() == graph.ProcessKind { // a first run has completed what it had announced
			s.add(c.Key.Subject, newWriter)
		}
		for _, e := range c.Index {
			if s.contested[e.Node] {
				s.add(e.Node, reused)
			} else if e.Writes {
				s.add(e.Node, newWriter)
			}
		}
		for _, e := range c.Facts {
			if e.Rank == plan.RankWriter {
				s.add(e.Node, newWriter)
			}
		}
	}
}

// An examination collects the conclusions about several names.
type examination struct {
	*Node
	view    view.View
	reports []graph.Delta
	// rebound has a graph.Rebind for each contribution whose bindings change.
	rebound map[graph.Key]graph.Delta
	done    map[graph.ID]suspicion
}

// examine returns the next deltas that bring the graph in line with the lifetimes of names.
func (n *Node) examine(ctx context.Context, names map[graph.ID]suspicion) (_ []graph.Delta, err error) {
	x := examination{Node: n, rebound: map[graph.Key]graph.Delta{}, done: map[graph.ID]suspicion{}}
	if x.view, err = n.store.View(ctx, view.At{}); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, x.view.Close()) }()
	if err := x.names(ctx, names); err != nil {
		return nil, err
	}
	if len(x.reports) > 0 { // they are a part of the history of other names, so the bindings wait for the next round
		n.suspects.addAll(names)
		return x.reports, nil
	}
	return slices.Collect(maps.Values(x.rebound)), nil
}

func (x *examination) names(ctx context.Context, names map[graph.ID]suspicion) error {
	for name, why := range names {
		if err := x.name(ctx, name, why); err != nil && !errors.Is(err, view.ErrNoHistory) && !isDamaged(err) {
			return err
		}
	}
	return nil
}

func (x *examination) name(ctx context.Context, name graph.ID, why suspicion) error {
	if x.done[name] >= why {
		return nil
	}
	x.done[name] = why
	if name.Kind() == graph.ProcessKind {
		return x.namesOf(ctx, name)
	}
	if why == newWriter {
		if several, err := hasSeveralWriters(ctx, x.view, name); err != nil || !several {
			return err
		}
	}
	h, err := view.HistoryOf(ctx, x.view, name, maxNameUsers)
	if err != nil {
		return err
	}
	c, err := lifetime.Conclude(h, x.replaces, why == related)
	if err != nil {
		return err
	}
	for _, d := range c.Reports {
		if err := x.report(ctx, d); err != nil {
			return err
		}
	}
	for _, contribution := range h.Contributions {
		x.rebind(&contribution.Record, h.IDs, c.Bindings[contribution.Record.Key()])
	}
	if len(c.Bindings) > 0 {
		x.suspects.mu.Lock()
		for _, id := range h.IDs {
			x.suspects.contested[id] = true
		}
		x.suspects.mu.Unlock()
	}
	for _, id := range c.Related {
		if err := x.name(ctx, id, related); err != nil {
			return err
		}
	}
	return nil
}

// namesOf examines the names that a process uses.
func (x *examination) namesOf(ctx context.Context, process graph.ID) error {
	names := map[graph.ID]suspicion{}
	// What was concluded before it was joined with others may no longer hold.
	if err := view.StoredRecords(ctx, x.view, process, func(r *plan.Record) error {
		for _, binding := range r.Bindings {
			names[binding.Name.ID()] = reused
		}
		return nil
	}); err != nil {
		return err
	}
	for _, dir := range [...]graph.Direction{graph.Upstream, graph.Downstream} {
		if _, err := x.view.Flows(ctx, []graph.ID{process}, view.FlowQuery{Layer: graph.UseLayer, Dir: dir}, func(flows []view.Flow) error {
			x.suspects.mu.Lock()
			defer x.suspects.mu.Unlock()
			for _, f := range flows {
				if x.suspects.contested[f.To] {
					names[f.To] = reused
				} else if dir == graph.Downstream {
					names[f.To] = max(names[f.To], newWriter)
				}
			}
			return nil
		}); err != nil {
			return err
		}
	}
	return x.names(ctx, names)
}

// report adds a report, unless its contribution has one that is as new.
func (x *examination) report(ctx context.Context, d graph.Delta) error {
	known := false
	_, err := x.view.Contributions(ctx, []graph.ID{d.Subject.ID()}, func(v plan.Version) error {
		last, _ := v.Record.LastEvents()
		known = known || v.Record.Origin == d.Origin && (last >= d.Time || d.Origin == lifetime.Origin)
		return nil
	})
	if !known {
		x.reports = append(x.reports, d)
	}
	return err
}

// rebind replaces the bindings that a contribution has for some names.
func (x *examination) rebind(r *plan.Record, names []graph.ID, bindings []graph.Binding) {
	before := r.Bindings
	if d, ok := x.rebound[r.Key()]; ok {
		before = d.Bindings
	}
	for _, b := range before {
		if !slices.Contains(names, b.Name.ID()) {
			bindings = append(bindings, b)
		}
	}
	slices.SortFunc(bindings, func(a, b graph.Binding) int { return a.Name.Compare(b.Name) })
	if !slices.Equal(bindings, before) {
		x.rebound[r.Key()] = graph.Delta{Task: graph.Rebind, Subject: r.Subject, Origin: r.Origin, Bindings: bindings}
	}
}

// replaces implements lifetime.Replaces with the deriver, if that can tell.
func (x *examination) replaces(subject graph.Name, c *graph.Content) []graph.Name {
	defer func() {
		if r := recover(); r != nil {
			x.logPanic("reading SQL", &graph.Delta{Subject: subject}, r)
		}
	}()
	if d, ok := x.options.Derive.(interface {
		Replaces(graph.Name, *graph.Content) []graph.Name
	}); ok {
		return d.Replaces(subject, c)
	}
	return nil
}

// hasSeveralWriters reports whether several jobs write a name.
func hasSeveralWriters(ctx context.Context, v view.View, name graph.ID) (several bool, err error) {
	var first graph.ID
	q := view.FlowQuery{Layer: graph.UseLayer, Dir: graph.Upstream, FromDeleted: true}
	_, err = v.Flows(ctx, []graph.ID{name}, q, func(flows []view.Flow) error {
		for _, f := range flows {
			if first.IsZero() {
				first = f.To
			}
			several = several || f.To != first
		}
		return nil
	})
	return several, err
}
