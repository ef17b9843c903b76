package plan

import (
	"cmp"
	"slices"

	"headwater/graph"
)

// The ranks of reported facts, from most to least authoritative: reported by the node itself, by a process that writes
// it, by one that reads it. Those of RankDeclared are no reports: a person has declared them, and they replace the result.
const (
	RankSelf uint8 = iota
	RankWriter
	RankReader
	RankDeclared
)

// A FactsRow has the facts that a contribution reports about one node.
type FactsRow struct {
	Node  graph.ID
	Rank  uint8
	Facts graph.Facts
	// Tagged is the name of a data store whose facts have tags, and otherwise nil.
	Tagged *graph.Name `json:"-"`
}

// A ColumnRow records that a current flow refers to a column, which may be missing from the schema.
type ColumnRow struct {
	Column  graph.ID
	Display string
}

// Rows are all rows that a content implies. Each list is sorted and free of duplicates.
type Rows struct {
	Flows   map[graph.Row][]graph.Target
	Facts   []FactsRow
	Columns []ColumnRow
	Aliases [][2]graph.ID // from, to
}

// Derive computes the rows that a contribution's content implies. Plan uses it for the present, and views of the past
// for theirs.
func Derive(subject graph.Name, origin string, c *graph.Content) Rows {
	return (&Record{Subject: subject, Origin: origin}).Derive(c, Forever)
}

// Derive computes the rows that a content of the contribution implies at a time, without the flows that are removed then.
func (record *Record) Derive(c *graph.Content, at int64) Rows {
	d := derive(new(planMemory), record, c, at)
	r := Rows{Flows: make(map[graph.Row][]graph.Target, len(d.flows)), Facts: d.facts, Columns: d.columns, Aliases: d.aliases}
	for _, f := range d.flows {
		r.Flows[f.row] = f.targets
	}
	return r
}

// A derivation is [Rows] with the flows as a sorted list.
type derivation struct {
	flows   []flowRow
	facts   []FactsRow
	columns []ColumnRow
	aliases [][2]graph.ID
}

type flowRow struct {
	row     graph.Row
	targets []graph.Target
}

// derive is [Derive] with reusable memory.
func derive(memory *planMemory, r *Record, c *graph.Content, at int64) derivation {
	subject := r.Subject
	d := deriver{memory: memory, subject: memory.ID(subject), origin: r.Origin, removals: r.removalsAt(at), ends: memory.ends[:0]}
	d.explanations = slices.DeleteFunc(slices.Clone(r.Explanations), func(e graph.Explanation) bool { return e.Since > at })
	if c.Declaration != nil {
		d.addFacts(d.subject, RankDeclared, c.Declaration.Facts())
	}
	if c.JobAlias != nil {
		d.aliases = append(d.aliases, [2]graph.ID{d.subject, memory.ID(c.JobAlias.Job)})
	}
	process := subject.Kind == graph.ProcessKind
	if process {
		f := c.Facts
		if f.Kind == "" && c.SQL != "" {
			f.Kind = "SQL"
		}
		d.addFacts(d.subject, RankSelf, f)
	}
	for i := range c.Reads {
		d.addDataset(&c.Reads[i], RankReader)
	}
	var named []graph.ID // inputs that appear in a lineage
	for i := range c.Writes {
		w := &c.Writes[i]
		rank := RankWriter
		if memory.ID(w.Name) == d.subject {
			rank = RankSelf
		}
		d.addDataset(w, rank)
		w.Lineage.EachSource(func(s *graph.Source) {
			if id := memory.Base(s.Name); len(named) == 0 || named[len(named)-1] != id {
				named = append(named, id)
			}
		})
	}
	slices.SortFunc(named, graph.ID.Compare)
	named = slices.Compact(named)

	var all, orphans []graph.ID // all inputs; those that appear in no lineage
	for i := range c.Reads {
		id := memory.ID(c.Reads[i].Name)
		all = append(all, id)
		if _, ok := slices.BinarySearchFunc(named, id, graph.ID.Compare); !ok {
			orphans = append(orphans, id)
		}
	}
	var plain []graph.ID // outputs without lineage
	for i := range c.Writes {
		w := &c.Writes[i]
		out := memory.ID(w.Name)
		switch {
		case w.Lifecycle == graph.LifecycleDrop:
			continue
		case w.Lineage == nil && process:
			plain = append(plain, out)
		case w.Lineage != nil:
			d.addLineage(out, w.Lineage)
			if !w.Lineage.Complete {
				for _, in := range orphans {
					d.addCoarseFlow(in, out)
				}
			}
		}
		if process {
			d.addFlow(graph.UseLayer, d.subject, graph.Target{ID: out})
		}
	}
	if process {
		for _, list := range [...][]graph.ID{named, all} {
			for _, in := range list {
				d.addFlow(graph.UseLayer, in, graph.Target{ID: d.subject})
			}
		}
		d.connectAll(all, plain)
	}
	for _, p := range c.Processes {
		d.addFlow(graph.ControlLayer, memory.ID(p.From), graph.Target{ID: memory.ID(p.To), Kinds: p.Kinds})
	}
	return d.rows()
}

// A deriver collects rows.
type deriver struct {
	memory       *planMemory
	subject      graph.ID
	origin       string
	removals     []graph.Removal
	explanations []graph.Explanation
	ends         []flowEnd
	facts        []FactsRow
	columns      []ColumnRow
	aliases      [][2]graph.ID
}

// A flowEnd is a flow as seen from one of its ends.
type flowEnd struct {
	row    graph.Row
	target graph.Target
}

// addFacts adds the facts reported about a node, if there are any.
func (d *deriver) addFacts(node graph.ID, rank uint8, f graph.Facts) {
	if !f.IsZero() {
		d.facts = append(d.facts, FactsRow{Node: node, Rank: rank, Facts: f})
	}
}

// addDataset adds the facts and aliases that a dataset reports.
func (d *deriver) addDataset(ds *graph.Dataset, rank uint8) {
	if ds.Lifecycle == graph.LifecycleDrop {
		return
	}
	f := ds.Facts
	if _, folded := ds.Name.Folded(); folded != ds.Name.Name {
		f.Display = cmp.Or(f.Display, ds.Name.Name)
	}
	d.addFacts(d.memory.ID(ds.Name), rank, f)
	if len(f.Tags) > 0 {
		d.facts[len(d.facts)-1].Tagged = &ds.Name
	}
	for _, a := range ds.Aliases {
		if from, to := d.memory.ID(a.From), d.memory.ID(a.To); from != to || d.origin == graph.CycleOrigin {
			d.aliases = append(d.aliases, [2]graph.ID{from, to})
		}
	}
}

// addFlow adds a flow, once at each end.
func (d *deriver) addFlow(layer graph.Layer, from graph.ID, to graph.Target) {
	d.ends = append(d.ends, flowEnd{graph.Row{Layer: layer, Dir: graph.Downstream, Node: from}, to})
	back := to
	back.ID = from
	d.ends = append(d.ends, flowEnd{graph.Row{Layer: layer, Dir: graph.Upstream, Node: to.ID}, back})
}

// removed reports whether a person has removed a flow.
func (d *deriver) removed(from, to graph.ID) bool {
	return slices.ContainsFunc(d.removals, func(r graph.Removal) bool { return r.Hides(from, to) })
}

// removedOuter reports whether a person has removed the flow between columns that contain the ends of a flow.
func (d *deriver) removedOuter(from, to graph.ID, fromPath, toPath string) bool {
	if len(d.removals) == 0 {
		return false
	}
	outermost := func(id graph.ID, path string) graph.ID {
		if column := graph.OutermostColumn(path); column != path {
			return id.Column(column)
		}
		return id
	}
	return d.removed(outermost(from, fromPath), to) || d.removed(outermost(from, fromPath), outermost(to, toPath))
}

// mergeKinds returns the kinds of two flows between the same nodes. Fields are kept unless one of them mixes values.
func mergeKinds(a, b graph.Kinds) graph.Kinds {
	mixes := func(k graph.Kinds) bool { return k&(graph.DirectKinds|graph.Other) != 0 && !k.KeepsFields() }
	if mixes(a) || mixes(b) {
		return (a | b) &^ graph.FieldsKept
	}
	return a | b
}

// explanation returns the one that decides about a coarse flow, or nil.
func (d *deriver) explanation(in, out graph.ID) *graph.Explanation {
	for i := range d.explanations {
		if e := &d.explanations[i]; e.Output == out && slices.Contains(e.Known, in) {
			return e
		}
	}
	return nil
}

// addCoarseFlow adds a flow between data stores that the content does not know by column, unless it is removed.
func (d *deriver) addCoarseFlow(in, out graph.ID) {
	switch e := d.explanation(in, out); {
	case d.removed(in, out):
	case e == nil:
		d.addFlow(graph.TableLayer, in, graph.Target{ID: out, Coarse: true})
	default:
		if i := slices.IndexFunc(e.Sources, func(s graph.Target) bool { return s.ID == in }); i >= 0 {
			d.addFlow(graph.TableLayer, in, graph.Target{ID: out, Kinds: e.Sources[i].Kinds})
		}
	}
}

// connectAll connects every input to every output, for outputs whose inputs are unknown. Several inputs and several outputs
// are connected through a hub, so that 1,000 by 1,000 are stored as 2,000 flows and not as a million.
func (d *deriver) connectAll(ins, outs []graph.ID) {
	if len(d.removals)+len(d.explanations) > 0 { // an output that lacks some of the inputs cannot be behind the hub
		outs = slices.DeleteFunc(outs, func(out graph.ID) bool {
			if !slices.ContainsFunc(ins, func(in graph.ID) bool { return d.removed(in, out) || d.explanation(in, out) != nil }) {
				return false
			}
			for _, in := range ins {
				d.addCoarseFlow(in, out)
			}
			return true
		})
	}
	if len(ins) > 1 && len(outs) > 1 {
		hub := d.subject.Hub(d.origin)
		for _, in := range ins {
			d.addFlow(graph.TableLayer, in, graph.Target{ID: hub, Coarse: true})
		}
		for _, out := range outs {
			d.addFlow(graph.TableLayer, hub, graph.Target{ID: out, Coarse: true})
		}
		return
	}
	for _, in := range ins {
		for _, out := range outs {
			d.addFlow(graph.TableLayer, in, graph.Target{ID: out, Coarse: true})
		}
	}
}

// addLineage adds the flows into one output.
func (d *deriver) addLineage(out graph.ID, l *graph.Lineage) {
	source := func(s *graph.Source, to graph.ID, toPath string) {
		from := d.memory.ID(s.Name)
		if !from.IsColumn() && !to.IsColumn() && s.Kinds == 0 {
			d.addCoarseFlow(from, out)
			return
		}
		table := graph.Target{ID: out, Kinds: s.Kinds, Coarse: !from.IsColumn()}
		if from.IsColumn() {
			d.columns = append(d.columns, ColumnRow{Column: from, Display: s.Name.Column})
		}
		if column := s.ImpliedColumn(); column != "" {
			d.columns = append(d.columns, ColumnRow{Column: from.Column(column), Display: column})
		}
		if d.removed(from, to) || d.removedOuter(from, to, s.Name.Column, toPath) {
			return
		}
		if from.IsColumn() || to.IsColumn() {
			d.addFlow(graph.ColumnLayer, from, graph.Target{ID: to, Kinds: s.FlowKinds()})
			table.Coarse = false
		} else {
			table.Kinds = s.FlowKinds()
			if s.IsStar() {
				table.Kinds |= byName
			}
		}
		d.addFlow(graph.TableLayer, from.Base(), table)
	}
	for i := range l.Inputs {
		source(&l.Inputs[i], out, "")
	}
	for i := range l.Columns {
		c := &l.Columns[i]
		to := d.memory.Column(out, c.Column)
		d.columns = append(d.columns, ColumnRow{Column: to, Display: c.Column})
		for j := range c.Inputs {
			source(&c.Inputs[j], to, c.Column)
		}
	}
}
