package learning

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/cluster/shared"
	"headwater/region/internal/reconcile"
	"headwater/region/log"
)

// learnedAliasOrigin is that of the aliases which the region has from other regions.
const learnedAliasOrigin = graph.SharedOrigin + "/aliases"

// aliasesAround implements shared.AliasesAround.
func (x *Learner) aliasesAround(ctx context.Context, ids []graph.ID) (all []shared.Aliases, _ error) {
	err := reconcile.Read(ctx, x.Store, func(v view.View) error {
		targets, connected, err := connectedAliases(v, ids)
		if err != nil {
			return err
		}
		names, err := view.StoredNames(ctx, v, connected)
		if err != nil {
			return err
		}
		state := x.Log.BeginReading()
		for from, ids := range targets {
			learned, err := readLearned(state, from)
			if err != nil {
				return err
			}
			a := shared.Aliases{From: names[from], Learned: learned.Aliases}
			for _, to := range ids {
				if to != from && !slices.Contains(a.Learned, names[to]) {
					a.Own = append(a.Own, names[to])
				}
			}
			all = append(all, a)
		}
		return nil
	})
	return all, err
}

// connectedAliases returns the aliases that are connected with some names, and the names at their ends.
func connectedAliases(v view.View, queue []graph.ID) (targets map[graph.ID][]graph.ID, ends []graph.ID, _ error) {
	aliases, err := view.StoredAliases(v)
	targets, seen := map[graph.ID][]graph.ID{}, map[graph.ID]bool{}
	for ; len(queue) > 0 && err == nil; queue = queue[1:] {
		id := queue[0]
		if seen[id] {
			continue
		}
		to, err1 := aliases.AliasTargets(id)
		from, err2 := aliases.AliasSources(id)
		if len(to) > 0 {
			targets[id], ends = to, append(append(ends, id), to...)
		}
		seen[id], queue, err = true, append(append(queue, to...), from...), errors.Join(err1, err2)
	}
	return targets, ends, err
}

// learnAliases implements shared.LearnAliases. It returns once they are applied, so that the next call of aliasesAround
// does not take a withdrawn alias for one of the region's own.
func (x *Learner) learnAliases(ctx context.Context, list []shared.Aliases) (bool, error) {
	x.learning.Lock()
	defer x.learning.Unlock()
	d := log.Delivery{State: x.Log.BeginBeside()}
	for _, a := range list {
		id := a.From.ID()
		learned, err := readLearned(d.State, id)
		if err != nil {
			return false, err
		}
		learned.Name, learned.Aliases = id.String(), a.Learned
		encoded, _ := json.Marshal(learned) // it has only texts and numbers
		d.State.Set(learnedPrefix+id.String(), encoded)
		d.Events = append(d.Events, []graph.Delta{learnedAliasDelta(a)})
	}
	if err := x.appendLearned(ctx, d); err != nil {
		return false, err
	}
	return true, x.Sink.WaitApplied(ctx, x.Sink.Receipt())
}

// learnedAliasDelta reports the learned aliases of a name. It reads the name, since to write it would revive it.
func learnedAliasDelta(a shared.Aliases) graph.Delta {
	d := graph.Delta{Subject: a.From, Origin: learnedAliasOrigin, State: graph.Deleting, Time: time.Now().UnixNano()}
	if len(a.Learned) > 0 {
		set := graph.Dataset{Name: a.From}
		for _, to := range a.Learned {
			set.Aliases = append(set.Aliases, graph.Alias{From: a.From, To: to})
		}
		d.State, d.Content.Reads = graph.Declared, []graph.Dataset{set}
	}
	return d
}
