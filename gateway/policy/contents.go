package policy

import (
	"context"
	"regexp"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/mention"
)

// Contributions implements view.View.
func (v *View) Contributions(ctx context.Context, subjects []graph.ID, emit func(plan.Version) error) ([]view.Gap, error) {
	bases := make([]graph.ID, len(subjects))
	for i, id := range subjects {
		bases[i] = id.Base()
	}
	inner, byPlaceholder := v.revealAll(bases)
	var versions []plan.Version
	var names []graph.ID
	gaps, err := v.inner.Contributions(ctx, inner, func(c plan.Version) error {
		versions, names = append(versions, c), append(names, v.namesIn(&c)...)
		return nil
	})
	if err != nil {
		return nil, err
	}
	resolved, more, err := v.resolveAll(ctx, graph.SortedSet(names))
	if err != nil {
		return nil, err
	}
	nodes := make([]graph.ID, len(versions))
	for i := range versions {
		nodes[i] = resolved[versions[i].Record.Subject.ID()]
	}
	secrets, err := v.secretsOf(ctx, nodes)
	if err != nil {
		return nil, err
	}
	gaps = append(gaps, more...)
	for i, c := range versions {
		if v.hides(nodes[i]) && !byPlaceholder[nodes[i]] {
			continue
		}
		// It has names of processes as they were given, and these may be made from the name of any table.
		if c.Content != nil && c.Content.Declaration != nil && c.Content.Declaration.Kind == graph.JobDeclaration {
			continue
		}
		if s := secrets[nodes[i]]; s.any() || s.mentionedInVersion(&c) {
			c = contentFilter{v, resolved, s}.version(c)
		}
		if err := emit(c); err != nil {
			return gaps, err
		}
	}
	return gaps, nil
}

// mentionedInVersion reports whether any text of a contribution may have a hidden name in it.
func (s *secrets) mentionedInVersion(v *plan.Version) bool {
	texts := []string{v.Evidence}
	if run := v.Record.LastRun(); run != nil {
		texts = append(texts, run.ID)
	}
	if c := v.Content; c != nil {
		texts = append(texts, c.SQL)
		for _, t := range c.Facts.Tags {
			texts = append(texts, t.Value)
		}
		for i := range c.Writes {
			c.Writes[i].Lineage.EachSource(func(from *graph.Source) { texts = append(texts, from.Expression, from.Detail) })
		}
		if d := c.Declaration; d != nil {
			texts = append(texts, d.Value, d.Why)
		}
	}
	return slices.ContainsFunc(texts, s.mentionedIn)
}

// A contentFilter copies what the reader may see of one contribution. It lists what is kept, so that a new member of contents is
// left out.
type contentFilter struct {
	view *View
	// resolved has the nodes of all names in the contribution.
	resolved map[graph.ID]graph.ID
	secrets  *secrets
}

func (f contentFilter) node(n graph.Name) graph.ID {
	id := n.ID()
	node := f.resolved[id.Base()]
	if node == id.Base() {
		node = f.resolved[f.view.set.byCatalog(n.DataStore())]
	}
	return id.WithBase(node)
}

func (f contentFilter) hides(n graph.Name) bool { return !n.IsZero() && f.view.hides(f.node(n)) }

func (f contentFilter) name(n graph.Name) graph.Name {
	if n.IsZero() {
		return n
	}
	return f.view.concealName(n, f.node(n))
}

func (f contentFilter) version(c plan.Version) plan.Version {
	shown := plan.Version{Provisional: c.Provisional, From: c.From, Content: f.content(c.Content)}
	shown.Record = plan.Record{Subject: f.name(c.Record.Subject), Origin: c.Record.Origin, Runs: slices.Clone(c.Record.Runs)}
	for i := range shown.Record.Runs {
		run := &shown.Record.Runs[i]
		run.ID = f.view.label(run.ID, f.secrets)
	}
	shown.Record.Activity, shown.Record.InactiveSince = c.Record.Activity, c.Record.InactiveSince
	if v := c.Record.Variation; v != nil && c.Content != nil {
		shown.Record.Variation = &graph.Variation{Cut: v.Cut, Variants: slices.Clone(v.Variants)}
		for i, variant := range v.Variants {
			shown.Record.Variation.Variants[i].Stores = graph.Stores{Reads: f.ids(variant.Reads), Writes: f.ids(variant.Writes)}
		}
	}
	return shown
}

// ids returns the nodes or the placeholders of some names.
func (f contentFilter) ids(names []graph.ID) (shown []graph.ID) {
	for _, name := range names {
		shown = append(shown, f.view.conceal(f.resolved[name]))
	}
	return graph.SortedSet(shown)
}

func (f contentFilter) content(c *graph.Content) *graph.Content {
	if c == nil {
		return nil
	}
	shown := &graph.Content{
		Streaming: c.Streaming, Parent: f.name(c.Parent), SQL: f.secrets.output(c.SQL), Dialect: c.Dialect,
		Reads: f.datasets(c.Reads), Writes: f.datasets(c.Writes),
	}
	if shown.SQL != graph.Withheld {
		shown.Database, shown.Writable = c.Database, c.Writable
	} else if editsRows.MatchString(c.SQL) {
		shown.Facts.Tags = []graph.Tag{{Name: mention.EditsTag}}
	}
	for _, p := range c.Processes {
		shown.Processes = append(shown.Processes, graph.ProcessFlow{From: f.name(p.From), To: f.name(p.To), Kinds: p.Kinds})
	}
	if d := c.Declaration; d != nil {
		if f.hides(d.Of) && d.Kind != graph.FlowDeclaration {
			return nil
		}
		shown.Declaration = &graph.Declaration{
			Kind: d.Kind, Action: d.Action, Of: f.name(d.Of), From: f.name(d.From), Who: d.Who,
			Value: f.secrets.prose(d.Value), Why: f.secrets.prose(d.Why),
		}
		if f.hides(d.Of) || f.hides(d.From) {
			shown.Declaration.Who, shown.Declaration.Why = graph.Withheld, graph.Withheld
		}
	}
	return shown
}

var editsRows = regexp.MustCompile(`(?i)\b(update|delete)\b`)

func (f contentFilter) datasets(list []graph.Dataset) (shown []graph.Dataset) {
	for _, d := range list {
		next := graph.Dataset{
			Name: f.name(d.Name), Lifecycle: d.Lifecycle, RenamedFrom: f.name(d.RenamedFrom),
			Facts:   graph.Facts{Kind: d.Facts.Kind, Columns: f.view.concealColumns(f.node(d.Name), d.Facts.Columns, f.secrets)},
			Lineage: f.lineage(d.Name, d.Lineage), Overruled: f.lineage(d.Name, d.Overruled),
		}
		if !f.hides(d.Name) {
			next.SQLName = d.SQLName
			next.Aliases = slices.DeleteFunc(slices.Clone(d.Aliases), func(a graph.Alias) bool { return f.hides(a.From) || f.hides(a.To) })
		}
		shown = append(shown, next)
	}
	return shown
}

func (f contentFilter) lineage(store graph.Name, l *graph.Lineage) *graph.Lineage {
	if l == nil {
		return nil
	}
	shown := &graph.Lineage{Complete: l.Complete, BySQL: l.BySQL, Inputs: f.sources(store, l.Inputs)}
	for _, c := range l.Columns {
		column := store.Of(c.Column)
		shown.Columns = append(shown.Columns, graph.ColumnLineage{Column: f.name(column).Column, Inputs: f.sources(column, c.Inputs)})
	}
	return shown
}

// sources returns those of an output.
func (f contentFilter) sources(output graph.Name, list []graph.Source) (shown []graph.Source) {
	hidesOutput := f.hides(output)
	for _, s := range list {
		next := graph.Source{Name: f.name(s.Name), Kinds: s.Kinds, Masking: s.Masking}
		next.Expression, next.Detail = f.secrets.output(s.Expression), f.secrets.prose(s.Detail)
		if s.Expression != "" && (hidesOutput || f.hides(s.Name)) {
			next.Expression = graph.Withheld
		}
		shown = append(shown, next)
	}
	return shown
}
