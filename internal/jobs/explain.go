package jobs

import (
	"cmp"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/internal/mention"
)

// A report that names only tables lets each input flow into each column of each output. That would blur what another
// report of the same job knows by column, so it keeps such flows only from the inputs that the other does not know.

// noteDetail records how exactly a current content of a report describes its outputs.
func (r *report) noteDetail(c *graph.Content) {
	isIncomplete := func(t graph.Tag) bool { return t.Name == mention.IncompleteTag }
	r.incomplete = r.incomplete || slices.ContainsFunc(c.Facts.Tags, isIncomplete)
	before := len(r.plain)
	for i := range c.Writes {
		if w := &c.Writes[i]; w.Lineage == nil && w.Lifecycle != graph.LifecycleDrop && c.SQL == "" {
			r.plain = append(r.plain, w.Name)
		}
	}
	for i := 0; i < len(c.Reads) && len(r.plain) > before; i++ {
		r.plainInputs = append(r.plainInputs, c.Reads[i].Name)
	}
}

// explanations returns those for the outputs of a report that have no lineage.
func (x *Examination) explanations(p *process, r *report) (list []graph.Explanation) {
	slices.SortFunc(r.plain, graph.Name.Compare)
	slices.SortFunc(r.plainInputs, graph.Name.Compare)
	r.plain, r.plainInputs = slices.Compact(r.plain), slices.Compact(r.plainInputs)
	for _, name := range r.plain {
		table, e := x.graph.Output(name), graph.Explanation{Output: name.ID()}

		// Collect what the exact reports read at all, and what of it flows into the table.
		known, sources := map[graph.ID]graph.Kinds{}, map[graph.ID]graph.Kinds{}
		for _, exact := range x.exactReports(x.jobOf(p), table) {
			for _, o := range exact.outputs {
				maps.Copy(known, o.kinds)
			}
			for source, kinds := range exact.outputs[table].kinds {
				sources[source] |= kinds
			}
			first := exact.records[0].Runs[0].Start
			known[table], e.Since = 0, min(cmp.Or(e.Since, first), first)
		}

		for _, in := range r.plainInputs {
			if _, ok := known[x.graph.Resolve(in)]; ok {
				e.Known = append(e.Known, in.ID())
			}
			if kinds, ok := sources[x.graph.Resolve(in)]; ok {
				e.Sources = append(e.Sources, graph.Target{ID: in.ID(), Kinds: kinds})
			}
		}
		if len(e.Known) > 0 {
			e.Known = graph.SortedSet(e.Known)
			list = append(list, e)
		}
	}
	return list
}

// exactReports returns the current reports of a job that know the columns of a table.
func (x *Examination) exactReports(job *process, table graph.ID) (reports []*report) {
	for _, q := range x.writersOf(table) {
		for _, r := range q.reports {
			o := r.outputs[table]
			if o != nil && len(o.flows) > 0 && !r.incomplete && r.records[0].DeletedAt() == 0 && x.jobOf(q) == job {
				reports = append(reports, r)
			}
		}
	}
	return reports
}
