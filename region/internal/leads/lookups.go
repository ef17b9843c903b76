package leads

import (
	"context"
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/naming"
	"headwater/internal/doubt"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// A task that copies all columns, or the tables that fit a pattern, has the lineage of those that were known when it
// arrived. This file makes a lead of the columns and tables that have come since.

// A tablePattern is a mention.Lookup of tables.
type tablePattern struct {
	mention.Lookup
	compiled *regexp.Regexp
}

// misses reports whether a data store fits the pattern, and was not known.
func (p *tablePattern) misses(n graph.Name) bool {
	fits := n.Namespace == p.Namespace && p.Selects(p.compiled, n.Name)
	return fits && !slices.Contains(p.Found, mention.Hash(n.Name))
}

// noteLookups marks the jobs whose lookups a change may make stale, and returns them with the data stores that it
// concerns. The caller holds l.mu.
func (l *Finder) noteLookups(c *plan.Change) (stale []graph.ID) {
	mark := func(job, store graph.ID) { l.candidates[job], stale = true, append(stale, job, store) }
	for i := 0; i < len(c.Facts) && len(l.columnLookups) > 0; i++ {
		for _, job := range l.columnLookups[c.Facts[i].Node] {
			mark(job, c.Facts[i].Node)
		}
	}
	for job, patterns := range l.tableLookups {
		for i, name := range c.Names {
			misses := func(p *tablePattern) bool { return p.misses(name) }
			if isDataStore(name) && slices.ContainsFunc(patterns, misses) {
				mark(job, c.NameIDs[i])
			}
		}
	}
	return stale
}

// leadsOfLookups returns the leads for the outdated lookups of a job. They are nil only if it has no lookups.
func (l *Finder) leadsOfLookups(
	ctx context.Context, v view.View, id graph.ID, contributions []*plan.Contribution,
) ([]doubt.Lead, error) {
	var content *graph.Content
	var job graph.Name
	for _, stored := range contributions {
		current, err := stored.At(plan.Forever)
		if err != nil {
			return nil, err
		}
		if c := current.Content; c != nil && slices.Contains(c.Facts.Tags, graph.Tag{Name: mention.LookupsTag}) {
			content, job = c, stored.Record.Subject
		}
	}
	var lookups []mention.Lookup
	if content != nil {
		facet, err := view.StoredFacet(ctx, v, id, mention.LookupsFacet)
		if err != nil {
			return nil, err
		}
		_ = json.Unmarshal(facet, &lookups) // a producer may use the tag itself
	}
	patterns, err := l.watchLookups(ctx, v, id, lookups)
	if err != nil || lookups == nil {
		return nil, err
	}

	// A change before the job was watched may be missing from v.
	leads := []doubt.Lead{}
	err = l.inBackgroundView(ctx, func(v view.View) error {
		ofColumns, err := l.leadOfNewColumns(ctx, v, content, lookups)
		if err != nil {
			return err
		}
		ofTables, err := l.leadOfNewTables(ctx, v, content, patterns)
		ofColumns.Job, ofTables.Subject = id, "the task "+job.Name
		for _, lead := range []doubt.Lead{ofColumns, ofTables} {
			if lead.Reason != "" {
				lead.Kind, lead.Namespace = doubt.PartlyUnderstood, job.Namespace
				lead.Checksum = checksumOfJob(&lead, nil)
				lead.Reads, lead.Writes = graph.SortedSet(lead.Reads), graph.SortedSet(lead.Writes)
				leads = append(leads, lead)
			}
		}
		return err
	})
	return leads, err
}

// watchLookups has noteLookups watch those of a job, and returns the ones with patterns.
func (l *Finder) watchLookups(
	ctx context.Context, v view.View, job graph.ID, lookups []mention.Lookup,
) (patterns []*tablePattern, _ error) {
	var stores []graph.ID
	for _, one := range lookups {
		if one.Pattern == "" {
			name := l.storeOf(&one).ID()
			node, err := v.Resolve(ctx, name)
			if err != nil {
				return nil, err
			}
			stores = append(stores, name, node)
		} else if compiled, err := regexp.Compile(one.Pattern); err == nil {
			patterns = append(patterns, &tablePattern{one, compiled})
		}
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	for _, store := range stores {
		if !slices.Contains(l.columnLookups[store], job) {
			l.columnLookups[store] = append(l.columnLookups[store], job)
		}
	}
	delete(l.tableLookups, job)
	if patterns != nil {
		l.tableLookups[job] = patterns
	}
	return patterns, nil
}

func (l *Finder) storeOf(one *mention.Lookup) graph.Name {
	n := graph.Name{Kind: graph.DataStoreKind, Region: l.Region, Namespace: one.Namespace, Name: one.Name}
	return naming.Typed(n)
}

// leadOfNewColumns returns the lead for the columns that a task misses. It has no reason if there are none.
func (l *Finder) leadOfNewColumns(
	ctx context.Context, v view.View, c *graph.Content, lookups []mention.Lookup,
) (lead doubt.Lead, _ error) {
	var missed []string
	var changed []graph.Name
	for _, one := range lookups {
		if one.Pattern != "" {
			continue
		}
		columns, _, err := view.ColumnPaths(ctx, v, l.storeOf(&one))
		if err != nil {
			return lead, err
		}
		isNested := func(path string) bool { return strings.Contains(path, ".") }
		if more := one.Missed(slices.DeleteFunc(columns, isNested)); more != nil {
			missed, changed = append(missed, more...), append(changed, l.storeOf(&one))
		}
	}
	if missed == nil {
		return lead, nil
	}
	addUses(&lead, c)
	lead.LimitToColumns(missed)
	return lead.Because(problem.TaskOutdated.New(firstNames(changed))), nil
}

// leadOfNewTables is leadOfNewColumns for tables.
func (l *Finder) leadOfNewTables(
	ctx context.Context, v view.View, c *graph.Content, patterns []*tablePattern,
) (lead doubt.Lead, _ error) {
	var own doubt.Lead
	addUses(&own, c)
	var missed []graph.Name
	for _, p := range patterns {
		const most = 50_000 // in a larger namespace, no pattern is matched
		page, err := v.Search(ctx, view.SearchQuery{DataStores: true, Namespace: p.Namespace, Limit: most})
		if err != nil {
			return lead, err
		}
		if _, err := v.Nodes(ctx, page.IDs, view.WantBrief, func(n view.Node) error {
			if p.misses(n.Name) && !slices.Contains(own.Reads, n.ID) && !slices.Contains(own.Writes, n.ID) {
				missed = append(missed, n.Name)
			}
			return nil
		}); err != nil {
			return lead, err
		}
	}
	if missed == nil {
		return lead, nil
	}

	// A new table gets an output of its own, unless the others share theirs.
	for i := range c.Writes {
		if w := &c.Writes[i]; len(c.Writes) == 1 || len(l.otherSources(c.InputsOf(w), graph.ID{})) > 1 {
			lead.Writes = append(lead.Writes, w.Name.ID())
		}
	}
	lead.Reads = idsOf(missed)
	return lead.Because(problem.TaskOutdated.New(firstNames(missed))), nil
}
