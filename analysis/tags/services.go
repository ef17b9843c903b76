package tags

// Traces connect all that an endpoint reads with all that it writes. A tag does not follow such a guess into a column
// that is written before the tagged one is read, or from a text into a time or a boolean. Policies still hide these
// places; see [Index.Guarded].

import (
	"cmp"
	"iter"
	"slices"

	"headwater/graph"
	"headwater/internal/columntype"
	"headwater/internal/traced"
)

// An Exposure says how the values of a tag's source get to a node. The more certain ones are less.
type Exposure uint8

const (
	// Direct is the exposure of a first tag.
	Direct Exposure = iota
	// Shows means that they are in a response, a page or a chart.
	Shows
	// Copies means that they are stored in the node, perhaps in another form.
	Copies
	// Loads means that a service loads them for the node. They need not arrive.
	Loads
	// Possible means that a flow on the way is not known by column.
	Possible
)

// Exposure returns how the values get to the node of a mark.
func (m Mark) Exposure() Exposure {
	switch {
	case !m.Propagated():
		return Direct
	case m.Possible:
		return Possible
	case m.loaded:
		return Loads
	case m.displayed:
		return Shows
	}
	return Copies
}

// whyInService returns the end of Why for a mark that has passed a service.
func (m *Mark) whyInService() string {
	switch m.Verdict {
	case traced.Seen:
		return "; a probe has seen the values pass through a service"
	case traced.Undecided:
		return "; a service on the way loads the values, and a probe could not tell whether it passes them on"
	case traced.NotSeen:
		return "; a service on the way loads the values, but a probe has not seen it pass them on"
	}
	return ""
}

// The kinds of data stores that answer requests, and of all that display data rather than keep it.
var (
	answerKinds  = []string{"ENDPOINT", "API", "PAGE"}
	displayKinds = append([]string{"CHART", "DASHBOARD"}, answerKinds...)
)

// A load is what is known of the tagged values within a service. The zero value rules nothing out.
type load struct {
	isText bool
	// step is the graph.Source.Step of the read.
	step uint16
}

// allows reports whether a load can go wherever another can.
func (l load) allows(other load) bool { return (!l.isText || other.isText) && l.step <= other.step }

// mayFill reports whether the load is a likely source of a column that a guessed flow leads to.
func (l load) mayFill(f *flow, to *store) bool {
	if f.step != 0 && f.step < l.step {
		return false
	}
	return !l.isText || !f.to.IsColumn() || columntype.Text.MayFill(to.familyOf(f.to))
}

// passThroughService sets the fields of the arrival next that depend on services. It follows a along a flow.
func passThroughService(a, next *arrival, f *flow, from, to *store) {
	next.Verdict, next.loaded, next.displayed = max(a.Verdict, f.verdict), a.loaded || f.isGuess, to.displays
	next.load = load{}
	switch {
	case !f.isGuess && f.verdict != traced.Seen:
	case to.answers && from.answers:
		next.load.isText = a.load.isText
	case to.answers:
		next.load = load{isText: a.node.IsColumn() && from.familyOf(a.node) == columntype.Text, step: f.step}
	case f.isGuess && from.answers:
		next.unlikely = a.unlikely || !a.load.mayFill(f, to)
	}
}

func (s *store) familyOf(column graph.ID) columntype.Family {
	if s.families == nil {
		s.families = make(map[graph.ID]columntype.Family, len(s.columns))
		for _, c := range s.columns {
			s.families[column.Column(c.Path)] = columntype.FamilyOf(c.Type)
		}
	}
	return s.families[column]
}

// addsNothing reports whether the node of an arrival has its tag, and has passed it on wherever the arrival would.
func (p *propagation) addsNothing(a *arrival) bool {
	if p.index.Find(a.node, a.Name) == nil {
		return false
	}
	passed := p.loads[place{a.node, a.Name}]
	return passed == nil || slices.ContainsFunc(passed, func(l load) bool { return l.allows(a.load) })
}

// noteLoad records that an arrival is passed on. Nothing is recorded for most nodes, whose first one has a zero load.
func (p *propagation) noteLoad(a *arrival) {
	if at := (place{a.node, a.Name}); a.load != (load{}) || p.loads[at] != nil {
		p.loads[at] = append(p.loads[at], a.load)
	}
}

// setAsideUnlikely moves the unlikely marks out of the answers.
func (x *Index) setAsideUnlikely() {
	isUnlikely := func(m Mark) bool { return m.unlikely }
	for id, marks := range x.marks {
		if !slices.ContainsFunc(marks, isUnlikely) {
			continue
		}
		x.unlikely[id] = slices.DeleteFunc(slices.Clone(marks), func(m Mark) bool { return !m.unlikely })
		x.size -= len(x.unlikely[id])
		x.marks[id] = slices.DeleteFunc(marks, isUnlikely)
		if len(x.marks[id]) == 0 {
			delete(x.marks, id)
		}
	}
}

// Guarded returns the same as All, and then the nodes that restricted tags reach only by unlikely guesses about
// services. A node may be among both.
func (x *Index) Guarded() iter.Seq2[graph.ID, []Mark] {
	return func(yield func(graph.ID, []Mark) bool) {
		if x == nil {
			return
		}
		for _, marked := range []map[graph.ID][]Mark{x.marks, x.unlikely} {
			for id, marks := range marked {
				if !yield(id, marks) {
					return
				}
			}
		}
	}
}

// CompareCertainty orders marks by how sure it is that the values arrive. Those that a probe has not seen are last.
func CompareCertainty(a, b *Mark) int {
	return cmp.Or(cmp.Compare(max(a.Verdict, traced.Seen), max(b.Verdict, traced.Seen)),
		cmp.Compare(max(a.Exposure(), Copies), max(b.Exposure(), Copies)))
}

// stepsIn returns flowReport.steps for a content. A column that several statements read has the earliest step.
func stepsIn(origin string, c *graph.Content, ids *graph.IDCache) map[[2]graph.ID]uint16 {
	if system := graph.System(origin); system != traced.System && system != traced.ProbeSystem {
		return nil
	}
	steps := map[[2]graph.ID]uint16{}
	add := func(sources []graph.Source, to graph.ID) {
		for _, s := range sources {
			ends := [2]graph.ID{ids.ID(s.Name), to}
			if step, ok := steps[ends]; s.Kinds.CarriesValues() && (!ok || s.Step < step) {
				steps[ends] = s.Step
			}
		}
	}
	for _, w := range c.Writes {
		if w.Lineage == nil {
			continue
		}
		add(w.Lineage.Inputs, ids.ID(w.Name))
		for _, column := range w.Lineage.Columns {
			add(column.Inputs, ids.Column(ids.ID(w.Name), column.Column))
		}
	}
	return steps
}
