package need

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/application"
	"headwater/internal/traced"
)

// Outputs are the data stores that an operation writes.
type Outputs struct {
	// Answer is the endpoint or the page that it answers with. It is zero for a task, which answers nobody.
	Answer graph.ID
	// Addresses are further nodes for the answer: URLs that fit its route, and the route of a GraphQL operation.
	Addresses []graph.ID
	// Filled are the tables and topics that it writes, and the endpoints that it posts data to.
	Filled []graph.ID
}

// Outputs returns those of some operations.
func (f *Finder) Outputs(ctx context.Context, units []Unit) (map[Unit]*Outputs, error) {
	written, read, err := f.storesOf(ctx, units)
	if err != nil {
		return nil, err
	}

	origins, err := f.answerOrigins(ctx, written)
	if err != nil {
		return nil, err
	}
	candidates, outputs := map[Unit][]graph.ID{}, make(map[Unit]*Outputs, len(units))
	var rivals []graph.ID
	for _, u := range units {
		outputs[u] = &Outputs{}
		for _, id := range graph.SortedSet(written[u]) {
			// An operation reads its own answer, for what is posted to it. Any other that it reads, it calls.
			origin, isAnswer := origins[id]
			isOther := u.IsTraced() && origin != u.Operation && origin != ""
			isCalled := isOther && slices.Contains(read[u], id)
			if isAnswer && !isCalled {
				candidates[u] = append(candidates[u], id)
			} else {
				outputs[u].Filled = append(outputs[u].Filled, id)
			}
		}
		if len(candidates[u]) > 1 {
			rivals = append(rivals, candidates[u]...)
		}
	}

	// Of several, the answer is the one that flows into the others.
	type output struct {
		Unit
		id graph.ID
	}
	isFed := map[output]bool{}
	err = f.eachFlow(ctx, rivals, view.FlowQuery{Layer: graph.TableLayer}, func(flow view.Flow) {
		if u := UnitOf(flow.Contribution); slices.Contains(candidates[u], flow.From) {
			isFed[output{u, flow.To}] = true
		}
	})
	for u, ids := range candidates {
		o := outputs[u]
		for _, id := range ids {
			switch {
			case o.Answer.IsZero() && !isFed[output{u, id}]:
				o.Answer = id
			case u.IsTraced():
				o.Addresses = append(o.Addresses, id)
			default:
				o.Filled = append(o.Filled, id)
			}
		}
	}
	return outputs, err
}

// answerOrigins returns the endpoints, APIs and pages among some data stores, with the origin that a traced operation
// has if it answers with them. That is empty for a page, which nothing calls.
func (f *Finder) answerOrigins(ctx context.Context, stores map[Unit][]graph.ID) (map[graph.ID]string, error) {
	var ids []graph.ID
	for _, list := range stores {
		ids = append(ids, list...)
	}
	ids = graph.SortedSet(ids)
	whole, inner := f.unrestricted(ids...)
	found := map[graph.ID]string{}
	err := f.eachNodeOf(ctx, whole, inner, view.WantBrief, func(n *view.Node) {
		switch n.Facts.Kind {
		case application.KindEndpoint, application.KindAPI:
			found[n.ID] = traced.Origin(traced.System, application.KindEndpoint, n.Name.Name)
		case application.KindPage:
			found[n.ID] = ""
		}
	})
	origins := map[graph.ID]string{}
	for i, id := range inner {
		if origin, ok := found[id]; ok {
			origins[ids[i]] = origin
		}
	}
	return origins, err
}

// storesOf returns the data stores that operations write and read.
func (f *Finder) storesOf(ctx context.Context, units []Unit) (written, read map[Unit][]graph.ID, err error) {
	written, read = map[Unit][]graph.ID{}, map[Unit][]graph.ID{}
	var services, pages []graph.ID
	for _, u := range units {
		if u.Task.Kind() == graph.ProcessKind {
			services = append(services, u.Task)
		} else {
			pages, written[u] = append(pages, u.Task), []graph.ID{u.Task}
		}
	}
	addTo := func(lists map[Unit][]graph.ID) func(view.Flow) {
		return func(flow view.Flow) {
			if u := UnitOf(flow.Contribution); u.Task == flow.From {
				lists[u] = append(lists[u], flow.To)
			}
		}
	}
	if err := f.eachFlow(ctx, services, view.FlowQuery{Layer: graph.UseLayer}, addTo(written)); err != nil {
		return nil, nil, err
	}
	if err := f.eachFlow(ctx, pages, view.FlowQuery{Layer: graph.TableLayer}, addTo(written)); err != nil {
		return nil, nil, err
	}
	reads := view.FlowQuery{Layer: graph.UseLayer, Dir: graph.Upstream}
	return written, read, f.eachFlow(ctx, services, reads, addTo(read))
}

// unitsBehind returns the operations that answer with a data store.
func (f *Finder) unitsBehind(ctx context.Context, answer graph.ID) ([]Unit, error) {
	units := []Unit{{answer, pageSystem}}
	q := view.FlowQuery{Layer: graph.UseLayer, Dir: graph.Upstream}
	err := f.eachFlow(ctx, []graph.ID{answer}, q, func(flow view.Flow) {
		if u := UnitOf(flow.Contribution); u.IsOperation() && !slices.Contains(units, u) {
			units = append(units, u)
		}
	})
	if err != nil {
		return nil, err
	}
	outputs, err := f.Outputs(ctx, units)
	return slices.DeleteFunc(units, func(u Unit) bool {
		o := outputs[u]
		return o == nil || o.Answer != answer && !slices.Contains(o.Addresses, answer)
	}), err
}
