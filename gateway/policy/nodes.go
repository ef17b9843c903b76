package policy

import (
	"context"
	"slices"
	"strconv"

	"headwater/graph"
	"headwater/graph/view"
)

// existing returns those of some nodes that exist for the reader, as the inner view has them. A node of a region that is a gap is
// left out: only that region knows whether its name is an alias of a hidden node.
func (v *View) existing(ctx context.Context, ids []graph.ID, want view.Want) (nodes []view.Node, _ []view.Gap, _ error) {
	inner, byPlaceholder := v.revealAll(ids)
	nodes, found := make([]view.Node, 0, len(inner)), make([]graph.ID, 0, len(inner))
	gaps, err := v.inner.Nodes(ctx, inner, want, func(n view.Node) error {
		nodes, found = append(nodes, n), append(found, n.ID)
		return nil
	})
	if err == nil {
		err = v.learn(ctx, found)
	}
	if err != nil {
		return nil, nil, err
	}
	return slices.DeleteFunc(nodes, func(n view.Node) bool {
		if v.hides(n.ID) {
			return !byPlaceholder[n.ID]
		}
		return v.remote && slices.ContainsFunc(gaps, func(g view.Gap) bool { return g.Region == n.Name.Region })
	}), gaps, nil
}

// Nodes implements view.View.
func (v *View) Nodes(ctx context.Context, ids []graph.ID, want view.Want, emit func(view.Node) error) ([]view.Gap, error) {
	nodes, gaps, err := v.existing(ctx, ids, want)
	if err != nil {
		return nil, err
	}
	var withText []graph.ID
	for i := range nodes {
		n := &nodes[i]
		if want == view.WantBrief { // some views have more than was asked for
			n.Facts = graph.Facts{Kind: n.Facts.Kind, Platform: n.Facts.Platform, URL: n.Facts.URL, Display: n.Facts.Display}
			n.Declared, n.Observed, n.Partitions, n.Fields = nil, nil, nil, nil
			if n.Column != nil {
				n.Column = &graph.Field{Path: n.Column.Path, Type: n.Column.Type, Ordinal: n.Column.Ordinal}
			}
		}
		if want&view.WantObserved == 0 { // searching them for secrets would take reads
			n.Observed = nil
		}
		n.Observed = withoutDependents(withoutTestReads(n.Observed))
		n.Stamp = 0 // this view may withhold a part of the contributions
		if !v.hides(n.ID) && (anyText(n, func(text string) bool { return text != "" }) || len(n.Declared) > 0 || v.hasHiddenColumns(n.ID.Base()) ||
			v.inTypes(n)) {
			withText = append(withText, n.ID.Base())
		}
	}
	secrets, err := v.secretsOf(ctx, withText)
	if err != nil {
		return nil, err
	}
	for _, n := range nodes {
		if v.hides(n.ID) {
			n = v.placeholderOf(&n)
		} else if s := secrets[n.ID.Base()]; s.any() || anyText(&n, s.mentionedIn) || v.inTypes(&n) {
			n = v.withholdFrom(n, s)
		}
		if err := emit(n); err != nil {
			return gaps, err
		}
	}
	return gaps, nil
}

// hasHiddenColumns reports whether a visible node, for which learn has been called, may have some.
func (v *View) hasHiddenColumns(id graph.ID) bool {
	return id.Kind() == graph.DataStoreKind && v.loadedNode(id) != nil
}

// inTypes reports whether the type of a column of a node has a hidden name.
func (v *View) inTypes(n *view.Node) bool {
	mentions := func(c graph.Field) bool { return v.Text(c.Type) != c.Type }
	return n.Column != nil && mentions(*n.Column) || slices.ContainsFunc(n.AllColumns(), mentions)
}

// anyText reports whether a function holds for one of the texts of a node in which people or producers may mention other nodes.
func anyText(n *view.Node, holds func(string) bool) bool {
	for name, facet := range n.Observed {
		if holds(name) || holds(string(facet)) {
			return true
		}
	}
	return holds(n.Facts.Description) || holds(n.Facts.URL) ||
		slices.ContainsFunc(n.Partitions, func(p view.Partition) bool { return holds(p.Name) }) ||
		slices.ContainsFunc(n.Facts.Tags, func(t graph.Tag) bool { return holds(t.Value) }) ||
		slices.ContainsFunc(n.AllColumns(), func(c graph.Field) bool { return holds(c.Description) })
}

// placeholderOf returns the placeholder of a hidden node. It lists what is kept, so that a new fact of nodes is hidden.
func (v *View) placeholderOf(n *view.Node) view.Node {
	p := view.Node{ID: v.conceal(n.ID), Name: v.concealName(n.Name, n.ID), Updated: n.Updated, Deleted: n.Deleted}
	p.Name.Region, p.Facts.Kind, p.Irregular = n.Name.Region, n.Facts.Kind, n.Irregular
	p.Facts.Columns = v.concealColumns(n.ID, n.Facts.Columns, nil)
	p.Fields = v.concealColumns(n.ID, n.Fields, nil)
	if n.Column != nil {
		p.Column = &graph.Field{Path: p.Name.Column, Ordinal: n.Column.Ordinal}
	}
	return p
}

// concealColumns returns the columns of a data store as the reader sees them.
func (v *View) concealColumns(store graph.ID, columns []graph.Field, s *secrets) []graph.Field {
	columns = slices.Clone(columns)
	for i, c := range columns {
		if id := store.Column(c.Path); v.hides(id) {
			columns[i] = graph.Field{Path: v.concealName(graph.Name{}, id).Column, Ordinal: c.Ordinal}
		} else {
			columns[i] = s.field(c)
		}
	}
	return columns
}

// withholdFrom returns a visible node without its hidden columns and the texts that tell secrets.
func (v *View) withholdFrom(n view.Node, s *secrets) view.Node {
	f, base := n.Facts, n.ID.Base()
	shown := view.Node{ID: n.ID, Name: n.Name, Aliases: n.Aliases, Updated: n.Updated, Deleted: n.Deleted, Facts: graph.Facts{
		Kind: f.Kind, Platform: f.Platform, Display: f.Display, Owners: f.Owners, Description: s.prose(f.Description),
		Columns: v.concealColumns(base, f.Columns, s),
	}}
	shown.Environment, shown.Irregular = n.Environment, n.Irregular
	shown.Fields = v.concealColumns(base, n.Fields, s)
	if !s.mentionedIn(f.URL) {
		shown.Facts.URL = f.URL
	}
	if n.Column != nil {
		shown.Column = new(s.field(*n.Column))
	}
	for _, t := range f.Tags {
		if t.Column == "" || !v.hides(base.Column(t.Column)) {
			shown.Facts.Tags = append(shown.Facts.Tags, graph.Tag{Name: t.Name, Value: s.prose(t.Value), Column: t.Column})
		}
	}
	for _, d := range n.Declared { // Facts include what they say
		shown.Declared = append(shown.Declared, view.DeclaredFacts{From: d.From})
	}
	for _, p := range n.Partitions {
		shown.Partitions = append(shown.Partitions, view.Partition{Name: v.label(p.Name, s), Created: p.Created})
	}
	if len(n.Observed) > 0 {
		shown.Observed = make(map[string][]byte, len(n.Observed))
	}
	for name, facet := range n.Observed {
		if s.mentionedIn(name) || s.output(string(facet)) == graph.Withheld {
			facet = []byte(strconv.Quote(graph.Withheld))
		}
		shown.Observed[s.prose(name)] = facet
	}
	return shown
}
