package walk

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
)

// A NodeFilter selects the nodes of an answer. Empty lists select all.
type NodeFilter struct {
	Namespaces, Regions, DataStoreKinds, ProcessKinds, Platforms, Owners, Tags []string
	// MoreTags, unless it is nil, returns the tags that a node has besides those of its facts.
	MoreTags func(graph.ID) []graph.Tag `json:"-"`
	// Origins omits what other source systems report.
	Origins []string
	// PassThrough continues the walk through nodes that do not match. Otherwise nodes that are only reachable through
	// them are omitted as well.
	PassThrough bool
	// Deleted determines what happens at deleted data stores.
	Deleted DeletedMode
	// Environments has "production" for the nodes without one.
	Environments []string `json:",omitempty"`
	// ActiveOnly omits dormant and one-off flows.
	ActiveOnly bool `json:",omitempty"`
	// SkipUnseen omits the guesses about services that a probe has examined without seeing the values.
	SkipUnseen bool `json:",omitempty"`
}

func (f *NodeFilter) selects() bool {
	return f.Deleted == FilterDeleted || len(f.Environments) > 0 ||
		len(f.Namespaces)+len(f.Regions)+len(f.DataStoreKinds)+len(f.ProcessKinds)+len(f.Platforms)+len(f.Owners)+len(f.Tags) > 0
}

func (f *NodeFilter) match(ctx context.Context, v view.View, ids []graph.ID) (map[graph.ID]bool, error) {
	match := make(map[graph.ID]bool, len(ids))
	_, err := v.Nodes(ctx, ids, 0, func(n view.Node) error {
		match[n.ID] = f.matches(&n)
		return nil
	})
	return match, err
}

func (f *NodeFilter) matches(n *view.Node) bool {
	if f.Deleted == FilterDeleted && n.Deleted != 0 {
		return false
	}
	any := func(list []string, has ...string) bool {
		return len(list) == 0 || slices.ContainsFunc(list, func(want string) bool {
			return slices.ContainsFunc(has, func(s string) bool { return strings.EqualFold(s, want) })
		})
	}
	kinds := f.DataStoreKinds
	if n.Name.Kind == graph.ProcessKind {
		kinds = f.ProcessKinds
	}
	var tags []string
	all := n.Facts.Tags
	if f.MoreTags != nil {
		all = append(f.MoreTags(n.ID), all...)
	}
	for _, t := range all {
		tags = append(tags, t.Name, t.Name+"="+t.Value)
	}
	return any(f.Namespaces, n.Name.Namespace) && any(f.Regions, n.Name.Region) &&
		any(kinds, n.Facts.Kind) && (len(f.Platforms) == 0 || n.Name.Kind == graph.ProcessKind || any(f.Platforms, n.Facts.Platform)) &&
		any(f.Owners, n.Facts.Owners...) && any(f.Tags, tags...) && any(f.Environments, cmp.Or(n.Environment, "production"))
}
