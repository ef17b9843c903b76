package reconcile

// This file exchanges conclusions about reused names with other regions; see shared.FindLifetimes.

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/cluster/shared"
	"headwater/internal/identity/dated"
	"headwater/region/internal/fault"
	"headwater/region/internal/lifetime"
	"headwater/region/log"
)

// The state of the log has what other regions have seen of a name under elsewherePrefix and its ID, in JSON.
const elsewherePrefix, elsewhereEnd = "lifetimes/", "lifetimes0"

// openElsewhere reads what has been learned. The region may have stopped before it had examined these names.
func (l *lifetimes) openElsewhere(state *log.Txn) (err error) {
	l.elsewhere = map[graph.ID]shared.Lifetimes{}
	state.Scan(elsewherePrefix, elsewhereEnd, func(_ string, value []byte) bool {
		var learned shared.Lifetimes
		err = json.Unmarshal(value, &learned)
		l.elsewhere[learned.Name] = learned
		l.mark(l.stage, item{learned.Name, reused}, l.startCause())
		return err == nil
	})
	return err
}

// learnedAbout returns what other regions have seen of the names of a table.
func (l *lifetimes) learnedAbout(names []graph.ID) (s lifetime.Summary) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, name := range names {
		for _, e := range l.elsewhere[name].Earlier {
			s.Earlier = append(s.Earlier, lifetime.Earlier(e))
		}
		s.Snapshots = append(s.Snapshots, l.elsewhere[name].Snapshots...)
		s.Altered = max(s.Altered, l.elsewhere[name].Altered)
	}
	return s
}

// LearnedLifetimes returns the names of which other regions have seen something.
func (r *Reconciler) LearnedLifetimes() []graph.ID {
	l := r.lifetimes
	if l == nil {
		return nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Collect(maps.Keys(l.elsewhere))
}

// Lifetimes implements shared.ReadLifetimes if all is set, and otherwise shared.FindLifetimes.
func (r *Reconciler) Lifetimes(ctx context.Context, names []graph.ID, all bool) (found []shared.Lifetimes, _ error) {
	if r.lifetimes == nil {
		return nil, nil
	}
	err := r.read(ctx, func(v view.View) error {
		x := examination{lifetimes: r.lifetimes, view: v}
		for _, name := range names {
			own, err := x.summarize(ctx, name, all)
			if err != nil && !errors.Is(err, view.ErrNoHistory) && !fault.IsDamaged(err) {
				return err
			}
			isReused := own.HasLearned || len(own.Earlier) > 0 || own.Altered > 0
			if isReused || all && len(own.Snapshots) > 0 {
				found = append(found, own)
			}
		}
		return nil
	})
	return found, err
}

// summarize returns what the region has seen of a name. Unless always is set, it skips one that no region is known
// to have reused.
func (x *examination) summarize(ctx context.Context, name graph.ID, always bool) (own shared.Lifetimes, err error) {
	learned := x.learnedAbout([]graph.ID{name})
	own = shared.Lifetimes{Name: name, HasLearned: len(learned.Earlier)+len(learned.Snapshots) > 0}
	own.HasLearned = own.HasLearned || learned.Altered > 0
	if !always && !own.HasLearned {
		if may, err := x.mayBeReused(ctx, name); !may || err != nil {
			return own, err
		}
	}
	h, err := x.cache.historyOf(ctx, x.view, name)
	if err != nil || len(h.Contributions) == 0 || dated.IsPattern(h.Name) {
		return own, err
	}
	s, err := lifetime.Summarize(h, x.optionsFor(ctx, h, false))
	for _, e := range s.Earlier {
		own.Earlier = append(own.Earlier, shared.Earlier(e))
	}
	own.Table, own.Snapshots, own.Altered = h.Name, s.Snapshots, s.Altered
	return own, err
}

// mayBeReused reports whether a name has been dropped, or has a logged schema, several writers, or one that has changed
// what it writes. Unlike isContested, it does not depend on an examination that may be pending.
func (x *examination) mayBeReused(ctx context.Context, name graph.ID) (may bool, err error) {
	if may, err = x.matters(ctx, x.view, item{name, newWriter}); may || err != nil {
		return may, err
	}
	state := plan.NewState()
	if err := x.options.Store.Load(ctx, plan.Need{Writers: []graph.ID{name}}, state); err != nil {
		return false, err
	}
	for k := range state.Writers(name) {
		if err := view.StoredHeads(ctx, x.view, k.Subject, func(r *plan.Record) error {
			isLogged := graph.System(r.Origin) == "querylog"
			isRedefined := isLogged && hasSeveralContents(r) || r.Origin == graph.LoggedSchemaOrigin
			may = may || len(r.Bindings) > 0 || isRedefined
			return nil
		}); may || err != nil {
			return may, err
		}
	}
	return x.isContested(name), nil
}

// LearnLifetimes implements shared.LearnLifetimes. It calls store if the log's state has to change.
func (r *Reconciler) LearnLifetimes(lessons []shared.Lifetimes, store func(log.Delivery) error) error {
	l := r.lifetimes
	if l == nil {
		return nil
	}
	l.mu.Lock()
	lessons = slices.DeleteFunc(lessons, func(next shared.Lifetimes) bool {
		known := l.elsewhere[next.Name]
		isKnown := slices.Equal(known.Earlier, next.Earlier) && slices.Equal(known.Snapshots, next.Snapshots)
		return isKnown && known.Altered == next.Altered
	})
	l.mu.Unlock()
	if len(lessons) == 0 {
		return nil
	}

	d := log.Delivery{State: r.options.Log.BeginBeside()}
	for _, next := range lessons {
		var value []byte
		if !next.IsEmpty() {
			value, _ = json.Marshal(next) // it has only names and numbers
		}
		d.State.Set(elsewherePrefix+next.Name.String(), value)
		d.Events = append(d.Events, []graph.Delta{{Task: graph.RederiveUsers, Node: next.Name}})
	}
	if err := store(d); err != nil {
		return err
	}
	for _, next := range lessons {
		l.mu.Lock()
		l.elsewhere[next.Name] = next
		if next.IsEmpty() {
			delete(l.elsewhere, next.Name)
		}
		l.mu.Unlock()
		r.mark(l.stage, item{next.Name, reused}, Now)
	}
	return nil
}
