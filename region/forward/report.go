package forward

import (
	"cmp"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// A report is what all origins report about one subject. A receiver knows only one report for each job, which replaces
// the one before.
type report struct {
	facts           []view.ReportedFacts
	streaming       bool
	inputs, outputs datasets
}

// datasets are distinct, in the order in which they were first reported.
type datasets struct {
	list []*dataset
	byID map[graph.ID]*dataset
}

// A dataset is an input or output of a report.
type dataset struct {
	name    graph.Name
	facts   []view.ReportedFacts
	aliases []graph.Alias
	// lifecycle and renamedFrom are those of graph.Dataset.
	lifecycle   string
	renamedFrom graph.Name
	// columns has the sources of an output by its column, and those of the whole output under the empty path.
	columns map[string][]graph.Source
	// feeders has lists of inputs that all flow into an output. Outputs share them.
	feeders [][]graph.Name
}

// get returns the dataset with a name, which it adds if necessary.
func (l *datasets) get(name graph.Name) *dataset {
	id := name.ID()
	if l.byID[id] == nil {
		if l.byID == nil {
			l.byID = map[graph.ID]*dataset{}
		}
		l.byID[id] = &dataset{name: name, columns: map[string][]graph.Source{}}
		l.list = append(l.list, l.byID[id])
	}
	return l.byID[id]
}

// add adds what one origin reports.
func (r *report) add(v *plan.Version) {
	c := v.Content
	reported := func(f graph.Facts) view.ReportedFacts {
		return view.ReportedFacts{From: v.From, Contribution: v.Record.Key(), Facts: f}
	}
	r.facts, r.streaming = append(r.facts, reported(c.Facts)), r.streaming || c.Streaming
	add := func(to *datasets, from *graph.Dataset) *dataset {
		d := to.get(from.Name)
		d.facts, d.aliases = append(d.facts, reported(from.Facts)), append(d.aliases, from.Aliases...)
		if from.Lifecycle != "" && from.Lifecycle != graph.LifecycleKept {
			d.lifecycle, d.renamedFrom = from.Lifecycle, from.RenamedFrom
		}
		return d
	}
	inputs := make([]graph.Name, len(c.Reads))
	names := make(map[graph.ID]graph.Name, len(c.Reads))
	for i := range c.Reads {
		inputs[i] = add(&r.inputs, &c.Reads[i]).name
		names[inputs[i].ID()] = inputs[i]
	}
	// The rows say which flows the graph has: also those that are only implied, and none that a person has removed.
	rows := v.Record.Derive(c, plan.Forever).Flows
	for i := range c.Writes {
		w := &c.Writes[i]
		out := add(&r.outputs, w)
		named := map[graph.ID]bool{}
		addSources := func(column string, sources []graph.Source) {
			for _, s := range sources {
				if hasFlow(rows, s.Name, w.Name.Of(column)) && !slices.Contains(out.columns[column], s) {
					out.columns[column] = append(out.columns[column], s)
					r.inputs.get(s.Name.DataStore())
				}
				named[s.Name.DataStore().ID()] = true
			}
		}
		if w.Lineage != nil {
			addSources("", w.Lineage.Inputs)
			for _, column := range w.Lineage.Columns {
				if _, known := out.columns[column.Column]; !known && len(column.Inputs) == 0 { // such as count(*)
					out.columns[column.Column] = nil
				}
				addSources(column.Column, column.Inputs)
			}
		}
		var implied []graph.Name
		for _, from := range rows[graph.Row{Layer: graph.TableLayer, Dir: graph.Upstream, Node: w.Name.ID()}] {
			if from.ID.IsHub() {
				implied = inputs
			} else if !named[from.ID] {
				implied = append(implied, names[from.ID])
			}
		}
		if len(implied) > 0 {
			out.feeders = append(out.feeders, implied)
		}
	}
}

// hasFlow reports whether the rows of a contribution have a flow.
func hasFlow(rows map[graph.Row][]graph.Target, from, to graph.Name) bool {
	layer := graph.TableLayer
	if from.Column != "" || to.Column != "" {
		layer = graph.ColumnLayer
	}
	_, found := slices.BinarySearchFunc(rows[graph.Row{Layer: layer, Dir: graph.Upstream, Node: to.ID()}], from.ID(),
		func(t graph.Target, id graph.ID) int { return t.ID.Compare(id) })
	return found
}

// sortVersions orders versions by time, so that the newest lifecycle change counts.
func sortVersions(versions []plan.Version) {
	slices.SortFunc(versions, func(a, b plan.Version) int {
		return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.Record.Origin, b.Record.Origin))
	})
}
