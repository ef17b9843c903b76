package region

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/shared"
	"headwater/region/log"
)

// rivalOrigin is that of the aliases which the region has learned from others because they contradict its own.
const rivalOrigin = graph.SharedOrigin + "/aliases"

// aliasTargets implements shared.AliasTargets.
func (n *Node) aliasTargets(ctx context.Context, names []graph.ID) (_ map[graph.ID][]graph.Name, err error) {
	v, err := n.store.View(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	all := map[graph.ID][]graph.Name{}
	isLearned := func(target graph.Name) bool { return target.Region != n.options.Region }
	for _, name := range graph.SortedSet(names) {
		_, targets, err := view.StoredAliases(ctx, v, name)
		if err != nil {
			return nil, err
		}
		if targets = slices.DeleteFunc(targets, isLearned); len(targets) > 0 {
			all[name] = targets
		}
	}
	return all, nil
}

// learnRivals adds to a delivery what makes a name an alias of its rivals too, or takes that back.
func learnRivals(ctx context.Context, v view.View, d *log.Delivery, s shared.Schema) error {
	learned, err := readLearned(d.State, s.Name)
	if err != nil || slices.Equal(learned.Rivals, s.Rivals) {
		return err
	}
	name, _, err := view.StoredAliases(ctx, v, s.Name)
	if err != nil || name.IsZero() {
		return err
	}
	delta := graph.Delta{Subject: name, Origin: rivalOrigin, State: graph.Deleting, Time: time.Now().UnixNano()}
	if len(s.Rivals) > 0 {
		set := graph.Dataset{Name: name}
		for _, rival := range s.Rivals {
			set.Aliases = append(set.Aliases, graph.Alias{From: name, To: rival})
		}
		delta.State, delta.Content.Reads = graph.Declared, []graph.Dataset{set} // to write it would revive it
	}
	learned.Name, learned.Rivals = s.Name.String(), s.Rivals
	b, err := json.Marshal(learned)
	d.State.Set(learnedPrefix+s.Name.String(), b)
	d.Events = append(d.Events, []graph.Delta{delta})
	return err
}
