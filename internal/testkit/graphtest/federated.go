package graphtest

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// Aliases say which names of several regions are the same node.
type Aliases interface {
	// Target returns the name that id is an alias of, and false if it is none.
	Target(id graph.ID) (graph.ID, bool)
	// Sources lists the aliases of a name.
	Sources(id graph.ID) []graph.ID
}

// A FederatedModel is a Reader that answers as a federation of regions should. Its model has the contributions of all
// regions. A name resolves as in its own region; if it has no alias there, Aliases apply. Facts that other regions
// report under an equal name are merged.
type FederatedModel struct {
	All     *Model
	Regions []view.Reader
	Aliases Aliases
	// ExtraNames are names that nodes may resolve to although no region reports them.
	ExtraNames map[graph.ID]graph.Name
}

// View implements view.Reader.
func (j *FederatedModel) View(ctx context.Context, at view.At) (view.View, error) {
	j.All.mu.Lock()
	rows, err := j.All.derive()
	j.All.mu.Unlock()
	if err != nil {
		return nil, err
	}
	when := int64(plan.Forever)
	if !at.AsOf.IsZero() {
		when = at.AsOf.UnixNano()
	}
	joined := &federatedRows{modelRows: rows, model: j, local: map[graph.ID]graph.ID{},
		sources: map[graph.ID][]graph.ID{}}
	for _, r := range j.Regions {
		v, err := r.View(ctx, at)
		if err != nil {
			return nil, err
		}
		for id := range rows.names {
			if node, err := v.Resolve(ctx, id); err != nil {
				return nil, err
			} else if node != id {
				joined.local[id] = node
			}
		}
		if err := v.Close(); err != nil {
			return nil, err
		}
	}
	ids := map[graph.ID]bool{}
	for id := range rows.names {
		ids[id] = true
	}
	for id := range j.ExtraNames {
		ids[id] = true
	}
	for id := range ids {
		targets, err := joined.AliasTargets(id)
		if err != nil {
			return nil, err
		}
		for _, t := range targets {
			joined.sources[t] = append(joined.sources[t], id)
		}
	}
	return view.NewView(joined, when), nil
}

// federatedRows are the rows of a model with the aliases of all regions.
type federatedRows struct {
	*modelRows
	model   *FederatedModel
	local   map[graph.ID]graph.ID // what names resolve to in their own region
	sources map[graph.ID][]graph.ID
}

func (r *federatedRows) AliasTargets(from graph.ID) ([]graph.ID, error) {
	if to, ok := r.local[from]; ok {
		return []graph.ID{to}, nil
	}
	if to, ok := r.model.Aliases.Target(from); ok {
		return []graph.ID{to}, nil
	}
	var targets []graph.ID
	for _, n := range r.model.Aliases.Sources(from) {
		if to, ok := r.local[n]; ok && to != from && !slices.Contains(targets, to) {
			targets = append(targets, to)
		}
	}
	return targets, nil
}

func (r *federatedRows) AliasSources(to graph.ID) ([]graph.ID, error) { return r.sources[to], nil }

// Deletions omits renamings, which are aliases within the region.
func (r *federatedRows) Deletions(node graph.ID) (plan.Deletions, error) {
	if to, ok := r.local[node]; ok { // for names in a ring of aliases
		node = to
	}
	deletions := slices.Clone(r.deletions[node])
	for i := range deletions {
		deletions[i].RenamedTo = graph.Name{}
	}
	return deletions, nil
}

func (r *federatedRows) Names(ctx context.Context, ids []graph.ID, emit func(graph.ID, graph.Name) error) error {
	for _, id := range ids {
		if _, spoken := r.names[id]; spoken {
			continue
		}
		if n, ok := r.model.ExtraNames[id]; ok {
			if err := emit(id, n); err != nil {
				return err
			}
		}
	}
	return r.modelRows.Names(ctx, ids, emit)
}
