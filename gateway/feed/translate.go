package feed

import (
	"context"
	"fmt"
	"slices"

	"headwater/graph"
	"headwater/region/cdc"
)

// A translation turns a batch of changes into events.
type translation struct {
	region string
	batch  *cdc.Batch
	// changed are the names whose nodes may have changed, and aliased those that may resolve to other nodes. names has
	// them and all others that the batch mentions.
	changed, aliased, names []graph.ID
	events                  []Event
}

func newTranslation(region string, b *cdc.Batch) *translation {
	t := &translation{region: region, batch: b}
	for i := range b.Entries {
		e := &b.Entries[i].Edits
		t.changed = append(t.changed, e.Nodes...)
		for _, a := range e.Aliases {
			t.aliased, t.changed = append(t.aliased, a.From), append(t.changed, a.From)
			if !a.To.IsZero() {
				t.changed = append(t.changed, a.To)
			}
		}
		for j := range e.Flows {
			t.names = append(t.names, e.Flows[j].From.Base(), e.Flows[j].To.ID.Base())
		}
	}
	t.changed, t.aliased = graph.SortedSet(t.changed), graph.SortedSet(t.aliased)
	t.names = graph.SortedSet(append(t.names, t.changed...))
	return t
}

// read sets the events: first those of names and nodes, so that consumers know the ends of the flows that follow.
func (t *translation) read(ctx context.Context, l *lookup) error {
	t.events = nil
	if err := l.fetch(ctx, t.names); err != nil {
		return err
	}
	var members []graph.ID
	for _, name := range t.names {
		members = append(members, l.members(name)...)
	}
	if err := l.fetch(ctx, members); err != nil {
		return err
	}
	if err := t.checkAliases(l); err != nil {
		return err
	}
	if err := t.addNodes(ctx, l); err != nil {
		return err
	}
	flows := flowConverter{resolver: &l.resolver, region: t.region, paths: t.batch.Paths, ref: l.ref}
	for i := range t.batch.Entries {
		e := &t.batch.Entries[i]
		for j := range e.Schemas {
			s := &e.Schemas[j]
			t.events = append(t.events, Event{Type: SchemaChanged, Region: t.region, Time: newTime(e.At), Schema: newSchema(l.ref(s.Node), s)})
		}
		for j := range e.Edits.Flows {
			t.events = flows.append(t.events, &e.Edits.Flows[j], e.At)
		}
	}
	for i := range t.events {
		t.events[i].Partial = len(l.gaps) > 0
	}
	return nil
}

// checkAliases returns a ResetError if an alias of a global table has changed. The flows of its name are then expanded
// to other members than before, which an alias event can't express.
func (t *translation) checkAliases(l *lookup) error {
	for i := range t.batch.Entries {
		for _, a := range t.batch.Entries[i].Edits.Aliases {
			for _, name := range [...]graph.ID{a.From, a.To} {
				if table := l.table(name); table != nil && !a.To.IsZero() {
					return &ResetError{fmt.Sprintf("region %q has changed an alias of the global table %q", t.region, table.Name)}
				}
			}
		}
	}
	return nil
}

// addNodes adds the events of aliases and nodes.
func (t *translation) addNodes(ctx context.Context, l *lookup) error {
	// A region knows its own aliases of a name. Those in other regions are among the names of the nodes.
	aliased := l.withCatalogNames(t.aliased)
	affected, err := l.fetchAffected(ctx, slices.Concat(t.changed, aliased))
	if err != nil {
		return err
	}
	var names []graph.ID
	for _, name := range aliased {
		names = append(names, l.namesOf(name)...)
	}
	names = graph.SortedSet(l.withCatalogNames(names))
	if err := l.fetch(ctx, names); err != nil {
		return err
	}
	for _, id := range affected {
		if n := l.nodes[id]; n != nil {
			t.events = append(t.events, Event{Type: NodeSet, Node: newNode(n, true)})
		} else {
			t.events = append(t.events, Event{Type: NodeRemoved, Node: &Node{ID: ID(id)}})
		}
	}
	for _, name := range names {
		t.events = append(t.events, Event{Type: AliasSet, Alias: new(l.ref(name))})
		if l.resolve(name) != name {
			t.events = append(t.events, Event{Type: NodeRemoved, Node: &Node{ID: ID(name)}})
		}
	}
	return nil
}
