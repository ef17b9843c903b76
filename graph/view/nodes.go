package view

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"hash/maphash"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
)

// facts calls emit with the facts reported about names at the time of the view.
func (v *rowView) facts(ctx context.Context, engine RowReader, names []graph.ID, emit func(graph.ID, ReportedFacts) error) error {
	if v.at == plan.Forever {
		return engine.Facts(ctx, names, emit)
	}
	return v.contributors(ctx, slices.Clone(names), func(name graph.ID, d *derived) error {
		for _, p := range d.rows.Facts {
			if p.Node != name {
				continue
			}
			if err := emit(name, ReportedFacts{Rank: p.Rank, From: d.record.FactsFrom(name, d.from, v.at), Contribution: d.by, Facts: p.Facts}); err != nil {
				return err
			}
		}
		return nil
	})
}

// columns returns the columns of a data store that flows refer to, once per column, whichever name of the data store it
// is under.
func (v *rowView) columns(ctx context.Context, engine RowReader, names []graph.ID) ([]plan.ColumnRow, error) {
	var rows []plan.ColumnRow
	add := func(r plan.ColumnRow) error {
		rows = append(rows, r)
		return nil
	}
	if v.at == plan.Forever {
		for _, n := range names {
			if err := engine.Columns(ctx, n, add); err != nil {
				return nil, err
			}
		}
	} else if err := v.contributors(ctx, slices.Clone(names), func(name graph.ID, d *derived) error {
		for _, r := range d.rows.Columns {
			if r.Column.Base() == name {
				rows = append(rows, r)
			}
		}
		return nil
	}); err != nil {
		return nil, err
	}
	sortColumnRows(rows)
	return rows, nil
}

func sortColumnRows(rows []plan.ColumnRow) {
	slices.SortFunc(rows, func(a, b plan.ColumnRow) int {
		return cmp.Or(cmp.Compare(a.Display, b.Display), a.Column.Compare(b.Column))
	})
}

// storedNodes is Nodes without implied fields.
func (v *rowView) storedNodes(ctx context.Context, ids []graph.ID, want Want, emit func(Node) error) (_ []Gap, err error) {
	nodes, bases := make([]graph.ID, len(ids)), make([]graph.ID, 0, len(ids))
	for i, id := range ids {
		if nodes[i], err = v.Resolve(ctx, id); err != nil {
			return nil, err
		}
	}
	nodes = graph.SortedSet(nodes) // the columns of a data store follow it
	for i, node := range nodes {
		if i == 0 || node.Base() != bases[len(bases)-1] {
			bases = append(bases, node.Base())
		}
	}
	rows := v.rows
	if s, ok := rows.(sweeper); ok && want&WantUncached != 0 && !v.remote() {
		rows = s.Sweep()
		if sweep, ok := rows.(interface{ Brief() }); ok && want == WantBrief|WantUncached {
			sweep.Brief()
		}
		defer func() { err = errors.Join(err, rows.Close()) }()
	}
	for batch := range slices.Chunk(bases, prefetchBatch) {
		engine, err := v.prefetch(ctx, rows, batch, want)
		if err != nil {
			return nil, err
		}
		for _, base := range batch {
			n := 1
			for n < len(nodes) && nodes[n].Base() == base {
				n++
			}
			if err := v.emitNodes(ctx, engine, base, nodes[:n], want, emit); err != nil {
				return nil, err
			}
			nodes = nodes[n:]
		}
	}
	return nil, nil
}

// prefetchBatch is how many nodes a Prefetcher reads at a time.
const prefetchBatch = 500

// prefetch returns the rows from which nodes are read: local, or a copy in memory if the engine's are expensive to read
// one by one.
func (v *rowView) prefetch(ctx context.Context, local RowReader, bases []graph.ID, want Want) (RowReader, error) {
	if !v.remote() {
		return local, nil
	}
	r := PrefetchRequest{Historical: v.at != plan.Forever, Want: want}
	for _, base := range bases {
		names, err := v.names(base)
		if err != nil {
			return nil, err
		}
		if v.topology != nil && want&WantReports == 0 {
			if k, ok := v.cachedFacts(base, names); ok && k != nil {
				r.Extras = append(r.Extras, names...)
				continue
			}
		}
		r.Names = append(r.Names, names...)
	}
	engine, err := v.rows.(Prefetcher).Prefetch(ctx, r)
	if err == nil && r.Historical { // derive the contributions now, in batches; they are cached
		err = v.contributors(ctx, slices.Clone(r.Names), func(graph.ID, *derived) error { return nil })
	}
	return engine, err
}

// remote reports whether rows are expensive to read one by one.
func (v *rowView) remote() bool {
	a, ok := v.rows.(Prefetcher)
	return ok && a.Remote()
}

// emitNodes calls emit with the nodes that ids select: a data store or process, and columns of it.
func (v *rowView) emitNodes(ctx context.Context, engine RowReader, base graph.ID, ids []graph.ID, want Want, emit func(Node) error) error {
	names, err := v.names(base)
	if err != nil {
		return err
	}
	load := want
	if slices.ContainsFunc(ids, graph.ID.IsColumn) {
		load |= WantColumns
	}
	facts, err := v.factsOf(ctx, engine, base, names, load)
	if err != nil || facts == nil {
		return err
	}
	for _, id := range ids {
		node, ok := facts.node(id, want)
		if !ok && want&WantFormer != 0 {
			if node, ok, err = v.formerColumn(ctx, facts, names, id); err != nil {
				return err
			}
		}
		if !ok {
			continue
		}
		if !id.IsColumn() && want&(WantObserved|WantPartitions) != 0 {
			if err := addObserved(ctx, engine, &node, names, want); err != nil {
				return err
			}
		}
		if v.topologyID != 0 && facts.version != 0 && id.Kind() == graph.ProcessKind {
			node.Stamp = mix(facts.version, v.topologyID)
		}
		if v.annotate != nil {
			if node, err = v.annotate(ctx, engine, node); err != nil {
				return err
			}
		}
		if err := emit(node); err != nil {
			return err
		}
	}
	return ctx.Err()
}

// factsOf returns the facts of a node, or nil if it does not exist. They are cached until what is reported about one of
// its names changes.
func (v *rowView) factsOf(ctx context.Context, engine RowReader, base graph.ID, names []graph.ID, want Want) (*nodeFacts, error) {
	if v.topology == nil || want&WantReports != 0 || want&WantUncached != 0 && !v.remote() { // a scan would mostly miss the cache
		return v.loadFacts(ctx, engine, base, names, want)
	}
	if k, ok := v.cachedFacts(base, names); ok && !(k.lacksColumns && want&WantColumns != 0) {
		return k, nil
	}
	k, err := v.loadFacts(ctx, engine, base, names, want)
	if err == nil && k != nil && want&WantUncached == 0 {
		k.version = v.factsVersion(base, names)
		v.cache.Cache(factsKey(base), k, k.size())
	}
	return k, err
}

// cachedFacts returns the cached facts of a node, if they are still valid.
func (v *rowView) cachedFacts(base graph.ID, names []graph.ID) (*nodeFacts, bool) {
	kept, ok := v.cache.Cached(factsKey(base))
	if !ok {
		return nil, false
	}
	k, ok := kept.(*nodeFacts)
	return k, ok && k.base == base && k.version == v.factsVersion(base, names)
}

// factsKey is the cache key of a node's facts. Only one version of them is cached, so changes do not fill the cache.
func factsKey(base graph.ID) uint64 { return binary.BigEndian.Uint64(base[:]) }

// factsVersion combines the versions of the facts of all names of a node. It changes if one of them does, or if the
// names do.
func (v *rowView) factsVersion(base graph.ID, names []graph.ID) uint64 {
	h := base.Prefix()
	for _, n := range names {
		h = mix(mix(h, n.Prefix()), uint64(v.topology.FactsVersion(n)))
	}
	return h
}

var mixSeed = maphash.MakeSeed()

func mix(a, b uint64) uint64 { return maphash.Comparable(mixSeed, [2]uint64{a, b}) }

// loadFacts reads all facts of a node, or returns nil if the node does not exist. The index of columns takes a third of
// the time, so it is left out unless it is wanted, or will be cached and would take another request to a remote store.
func (v *rowView) loadFacts(ctx context.Context, engine RowReader, base graph.ID, names []graph.ID, want Want) (*nodeFacts, error) {
	k := &nodeFacts{base: base}
	found := false
	if err := engine.Names(ctx, names, func(id graph.ID, n graph.Name) error {
		if id == base {
			k.name, found = n, true
		} else {
			k.aliases = append(k.aliases, n)
		}
		return nil
	}); err != nil || !found {
		return nil, err
	}
	slices.SortFunc(k.aliases, graph.Name.Compare)
	var pieces []ReportedFacts
	if err := v.facts(ctx, engine, names, func(name graph.ID, p ReportedFacts) error {
		if name != base {
			p.Facts.Display = "" // that of another name
			p.Alias = name
		}
		if pieces = append(pieces, p); p.Rank == plan.RankDeclared {
			k.declared = append(k.declared, DeclaredFacts{p.From, p.Facts.Description, p.Facts.Owners, p.Facts.Deleted, p.Facts.Columns, p.Facts.Tags})
		}
		return nil
	}); err != nil {
		return nil, err
	}
	if len(pieces) == 0 {
		// A name remains when the last contribution that mentions it is gone, but the node does not.
		if ok, err := v.mentioned(ctx, engine, names); err != nil || !ok {
			return nil, err
		}
	}
	if want&WantReports != 0 {
		k.reports = reportsOf(pieces)
	}
	k.facts, k.documented, k.fields, k.updated = mergeFacts(pieces)
	life, err := v.lifeOf(ctx, engine, base, names)
	if err != nil {
		return nil, err
	}
	k.deleted, k.irregular = life.deleted, life.isIrregular
	if k.reports != nil {
		k.reports.IsCurrent = life.isCurrent
	}
	k.addDefaults()
	isStore := base.Kind() == graph.DataStoreKind
	k.lacksColumns = isStore && want&(WantColumns|WantReports) == 0 && (want&WantUncached != 0 || !v.remote())
	if isStore && !k.lacksColumns {
		named, err := v.columns(ctx, engine, names)
		if err != nil {
			return nil, err
		}
		k.indexColumns(named)
		for i := 0; i < len(named) && k.reports != nil; i++ {
			k.reports.Named = append(k.reports.Named, named[i].Display)
		}
	}
	return k, nil
}

// mentioned reports whether any contribution mentions one of names, now or in its history.
func (v *rowView) mentioned(ctx context.Context, engine RowReader, names []graph.ID) (bool, error) {
	// A name that only a naming rule or an alias has introduced exists as long as it is linked to another name.
	counts := func(k graph.Key) bool {
		return len(names) > 1 || k.Origin != graph.RuleOrigin && k.Origin != graph.AliasOrigin
	}
	if v.at != plan.Forever {
		lists, err := v.contributorLists(ctx, names)
		return slices.ContainsFunc(lists, func(l []graph.Key) bool { return slices.ContainsFunc(l, counts) }), err
	}
	err := engine.Contributors(ctx, names, func(_ graph.ID, k graph.Key) error {
		if counts(k) {
			return errEnough
		}
		return nil
	})
	if errors.Is(err, errEnough) {
		return true, nil
	}
	return false, err
}

// errEnough stops an iteration that has seen enough.
var errEnough = errors.New("seen enough")

// addObserved adds facets that change with every run, and partitions.
func addObserved(ctx context.Context, engine RowReader, node *Node, names []graph.ID, want Want) error {
	created := map[string]int64{}
	for _, n := range names {
		if want&WantObserved != 0 {
			seen, err := engine.Observed(ctx, n)
			if err != nil {
				return err
			}
			if node.Observed == nil {
				node.Observed = map[string][]byte{}
			}
			for k, b := range seen {
				switch have, ok := node.Observed[k]; {
				case !ok || n == node.ID:
					node.Observed[k] = b
				case n.Kind() == graph.ProcessKind:
					node.Observed[k] = withMissingMembers(have, b)
				}
			}
		}
		if want&WantPartitions != 0 {
			if err := engine.Partitions(ctx, n, func(p Partition) error {
				if at, ok := created[p.Name]; !ok || p.Created < at {
					created[p.Name] = p.Created
				}
				return nil
			}); err != nil {
				return err
			}
		}
	}
	for name, at := range created {
		node.Partitions = append(node.Partitions, Partition{Name: name, Created: at})
	}
	slices.SortFunc(node.Partitions, func(a, b Partition) int { return cmp.Compare(b.Name, a.Name) })
	return nil
}
