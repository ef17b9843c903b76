package region

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/redact"
)

// A redactedView removes secrets from what earlier versions have stored, until package scrub has done so. IDs stay the same.
type redactedView struct{ view.View }

// Unwrap lets view.NodeNamesOf find the IDs of the stored names.
func (v redactedView) Unwrap() view.View { return v.View }

// Handles implements view.HandleView.
func (v redactedView) Handles() view.HandleGraph {
	if inner, ok := v.View.(view.HandleView); ok {
		return inner.Handles()
	}
	return nil
}

func (v redactedView) Nodes(ctx context.Context, ids []graph.ID, want view.Want, emit func(view.Node) error) ([]view.Gap, error) {
	return v.View.Nodes(ctx, ids, want, func(n view.Node) error {
		n.Name, n.Facts = redact.Name(n.Name), redact.Facts(n.Facts)
		n.Aliases = redactNames(n.Aliases, n.Name)
		for i := 0; n.Reports != nil && i < len(n.Reports.Facts); i++ { // they are never cached
			n.Reports.Facts[i].Facts = redact.Facts(n.Reports.Facts[i].Facts)
		}
		if n.Column != nil {
			n.Column = &redact.Facts(graph.Facts{Columns: []graph.Field{*n.Column}}).Columns[0]
		}
		if stored := n.Observed; len(stored) > 0 {
			n.Observed = make(map[string][]byte, len(stored))
			for name, facet := range stored {
				n.Observed[name] = redact.JSON(name, facet)
			}
		}
		n.Partitions = slices.Clone(n.Partitions)
		for i := range n.Partitions {
			n.Partitions[i].Name = redact.Address(n.Partitions[i].Name)
		}
		return emit(n)
	})
}

// redactNames redacts a sorted list, and leaves out the names that then repeat, or equal own.
func redactNames(names []graph.Name, own graph.Name) (redacted []graph.Name) {
	for _, name := range names {
		if name = redact.Name(name); name != own {
			redacted = append(redacted, name)
		}
	}
	return slices.Compact(redacted)
}

func (v redactedView) Contributions(ctx context.Context, subjects []graph.ID, emit func(plan.Version) error) ([]view.Gap, error) {
	return v.View.Contributions(ctx, subjects, func(c plan.Version) error {
		c.Content = redact.Content(c.Content)
		return emit(c)
	})
}

func (v redactedView) Conflicts(ctx context.Context, after graph.ID, limit int) ([]view.Conflict, []view.Gap, error) {
	conflicts, gaps, err := v.View.Conflicts(ctx, after, limit)
	for i, c := range conflicts {
		conflicts[i] = view.Conflict{Name: redact.Name(c.Name), Targets: redactNames(c.Targets, graph.Name{})}
	}
	return conflicts, gaps, err
}

func (v redactedView) Overview(ctx context.Context) (*view.Overview, error) {
	stored, err := v.View.Overview(ctx)
	if err != nil {
		return nil, err
	}
	o := *stored
	o.Containers = slices.Clone(o.Containers)
	for i := range o.Containers {
		o.Containers[i].Namespace = redact.Address(o.Containers[i].Namespace)
	}
	return &o, nil
}
