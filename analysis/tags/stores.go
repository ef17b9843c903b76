package tags

import (
	"context"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// batchSize is how many nodes are read at a time.
const batchSize = 2000

// A store is what propagation knows of a data store, or of a process with first tags.
type store struct {
	region string
	// names are the IDs under which contributions may report it.
	names []graph.ID
	// declared is what declaredTags returns.
	declared map[place]bool
	// paths has those of the columns in lower case. It is nil unless some are nested.
	paths map[graph.ID]string
	// out has the flows of values, by the column or the data store that they leave. It is nil until they are read.
	out map[graph.ID][]flow
}

// excepts reports whether an editor has made an exception for a tag on a node, or on its data store.
func (s *store) excepts(at place) bool {
	return s.declared[at] || s.declared[place{at.node.Base(), at.tag}]
}

// A flow carries values to a column, or to a data store as a whole.
type flow struct {
	to graph.ID
	// unsure is set if it is not known whether, or which, values arrive.
	unsure bool
	// since is when its contribution last changed.
	since int64
}

// carriesValues reports whether a flow of some kinds may carry values. Flows of unknown kind do.
func carriesValues(k graph.Kinds) bool { return k == 0 || k&(graph.DirectKinds|graph.Other) != 0 }

// load reads the nodes that have not been read, and calls each with those that exist, unless it is nil.
func (p *propagation) load(ctx context.Context, ids []graph.ID, each func(*view.Node, *store)) error {
	ids = slices.DeleteFunc(sortedSet(ids), func(id graph.ID) bool { return p.stores[id] != nil })
	for batch := range slices.Chunk(ids, batchSize) {
		gaps, err := p.view.Nodes(ctx, batch, view.WantColumns, func(n view.Node) error {
			if p.stores[n.ID] == nil {
				p.stores[n.ID], p.index.read[n.ID] = newStore(&n), struct{}{}
				if each != nil {
					each(&n, p.stores[n.ID])
				}
			}
			return nil
		})
		if p.index.Gaps = append(p.index.Gaps, gaps...); err != nil {
			return err
		}
		for _, id := range batch {
			if p.index.read[id] = struct{}{}; p.stores[id] == nil { // its region is missing, or it has become an alias
				p.stores[id] = &store{names: []graph.ID{id}}
			}
		}
	}
	return nil
}

func newStore(n *view.Node) *store {
	s := &store{region: n.Name.Region, names: []graph.ID{n.ID}, declared: declaredTags(n)}
	for _, alias := range n.Aliases {
		s.names = append(s.names, alias.ID())
	}
	if slices.ContainsFunc(n.Facts.Columns, func(f graph.Field) bool { return strings.Contains(f.Path, ".") }) {
		s.paths = make(map[graph.ID]string, len(n.Facts.Columns))
		for _, f := range n.Facts.Columns {
			s.paths[n.ID.Column(f.Path)] = strings.ToLower(f.Path)
		}
	}
	return s
}

// expand reads the flows that leave some data stores, unless that has been done, and loads the data stores that they lead to.
func (p *propagation) expand(ctx context.Context, ids []graph.ID) error {
	ids = slices.DeleteFunc(sortedSet(ids), func(id graph.ID) bool {
		return p.stores[id].out != nil || id.Kind() != graph.DataStoreKind
	})
	for batch := range slices.Chunk(ids, batchSize) {
		for _, id := range batch {
			p.stores[id].out = map[graph.ID][]flow{}
		}
		flows, err := p.readFlows(ctx, batch)
		if err != nil {
			return err
		}
		var targets, subjects []graph.ID
		for _, f := range flows {
			targets, subjects = append(targets, f.To.Base()), append(subjects, f.Contribution.Subject)
		}
		if err := p.load(ctx, targets, nil); err != nil {
			return err
		}
		reports, err := p.readReports(ctx, sortedSet(subjects))
		if err != nil {
			return err
		}
		for _, f := range flows {
			p.addFlow(f, reports[f.Contribution])
		}
	}
	return nil
}

// readFlows returns the flows between tables, and those between columns that may carry values.
func (p *propagation) readFlows(ctx context.Context, stores []graph.ID) (flows []view.Flow, err error) {
	add := func(f view.Flow) {
		// A global table in the frontier is replaced by its members, which have its tags themselves.
		if _, asked := slices.BinarySearchFunc(stores, f.From.Base(), graph.ID.Compare); asked {
			flows = append(flows, f)
		}
	}
	q := view.FlowQuery{Layer: graph.ColumnLayer, Dir: graph.Downstream, IncludeColumns: true, FromDeleted: true,
		Kinds: graph.DirectKinds | graph.Other}
	gaps, err := p.view.Flows(ctx, stores, q, func(batch []view.Flow) error {
		for _, f := range batch {
			add(f)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	more, err := view.TableFlows(ctx, p.view, stores, graph.Downstream, add)
	p.index.Gaps = slices.Concat(p.index.Gaps, gaps, more)
	return flows, err
}

// A flowReport has what a contribution says about its flows and a view.Flow lacks.
type flowReport struct {
	since int64
	// shows has the sources that may carry values, by the reported names of both ends. It is false for those that mask them.
	shows map[[2]graph.ID]bool
}

func (p *propagation) readReports(ctx context.Context, subjects []graph.ID) (map[graph.Key]flowReport, error) {
	reports := map[graph.Key]flowReport{}
	var ids graph.IDCache
	for batch := range slices.Chunk(subjects, batchSize) {
		gaps, err := p.view.Contributions(ctx, batch, func(v plan.Version) error {
			if v.Content != nil {
				reports[v.Record.Key()] = flowReport{v.From, shownSources(v.Content, &ids)}
			}
			return nil
		})
		if p.index.Gaps = append(p.index.Gaps, gaps...); err != nil {
			return nil, err
		}
	}
	for _, id := range subjects {
		p.index.read[id] = struct{}{}
	}
	return reports, nil
}

// shownSources returns flowReport.shows for a content.
func shownSources(c *graph.Content, ids *graph.IDCache) map[[2]graph.ID]bool {
	shows := map[[2]graph.ID]bool{}
	add := func(sources []graph.Source, to graph.ID) {
		for i := range sources {
			if s := &sources[i]; carriesValues(s.Kinds) {
				ends := [2]graph.ID{ids.ID(s.Name), to}
				// An aggregate of a table, rather than of a column, is the number of its rows.
				counts := s.Name.Column == "" && s.Kinds&graph.DirectKinds == graph.Aggregation && to.IsColumn()
				shows[ends] = shows[ends] || !s.Masking && !counts
			}
		}
	}
	for i := range c.Writes {
		if w := &c.Writes[i]; w.Lineage != nil {
			table := ids.ID(w.Name)
			add(w.Lineage.Inputs, table)
			for _, column := range w.Lineage.Columns {
				add(column.Inputs, ids.Column(table, column.Column))
			}
		}
	}
	return shows
}

// addFlow adds a flow to the data store that it leaves, if it carries values.
func (p *propagation) addFlow(f view.Flow, r flowReport) {
	from, to := p.stores[f.From.Base()], p.stores[f.To.Base()]
	fromNames, toNames := from.names, to.names
	if !f.Via.IsZero() {
		fromNames, toNames = append(slices.Clip(fromNames), f.Via), append(slices.Clip(toNames), f.Via)
	}
	listed, shown := false, false
	for _, a := range fromNames {
		for _, b := range toNames {
			shows, ok := r.shows[[2]graph.ID{f.From.WithBase(a), f.To.WithBase(b)}]
			listed, shown = listed || ok, shown || shows
		}
	}
	// The content has the last word about what it lists: a flow between tables is not marked as coarse if it is partly known by
	// column, as that of SELECT * … WHERE a > 0 is.
	betweenTables := !f.From.IsColumn() && !f.To.IsColumn()
	if !listed {
		shown = carriesValues(f.Kinds) && (f.Coarse || !betweenTables)
	}
	if shown && f.From != f.To {
		unsure := betweenTables || f.Kinds != 0 && f.Kinds&graph.DirectKinds == 0
		from.out[f.From] = append(from.out[f.From], flow{f.To, unsure, r.since})
	}
}

// sortedSet sorts IDs in place, and removes duplicates.
func sortedSet(ids []graph.ID) []graph.ID {
	slices.SortFunc(ids, graph.ID.Compare)
	return slices.Compact(ids)
}
