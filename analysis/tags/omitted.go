package tags

import (
	"context"

	"headwater/graph"
)

// An omittedFlow is an element of Query.Omitted with one of its sources.
type omittedFlow struct {
	from graph.ID
	to   []graph.ID
}

func indexOmitted(flows [][2][]graph.ID) map[graph.ID][]omittedFlow {
	index := map[graph.ID][]omittedFlow{}
	for _, f := range flows {
		for _, from := range f[0] {
			index[from.Base()] = append(index[from.Base()], omittedFlow{from, f[1]})
		}
	}
	return index
}

// addOmitted adds the omitted flows that leave some data stores, and loads those that they lead to.
func (p *propagation) addOmitted(ctx context.Context, stores []graph.ID) error {
	var flows [][2]graph.ID
	var targets []graph.ID
	for _, id := range stores {
		for _, name := range p.stores[id].names {
			p.index.read[name] = struct{}{}
			for _, f := range p.omitted[name] {
				for _, to := range f.to {
					flows, targets = append(flows, [2]graph.ID{f.from.WithBase(id), to}), append(targets, to.Base())
				}
			}
		}
	}
	if err := p.load(ctx, targets, nil); err != nil {
		return err
	}
	for _, f := range flows {
		to, err := p.view.Resolve(ctx, f[1])
		if err != nil {
			return err
		}
		if to.Base() == f[0].Base() {
			continue
		}
		if target := p.stores[to.Base()]; target != nil && !target.name.IsZero() {
			from := p.stores[f[0].Base()]
			from.out[f[0]] = append(from.out[f[0]], flow{to: to, unsure: true})
		}
	}
	return nil
}
