package trace

// A probe adds the flows that it has seen, and takes none away. The guesses that it has examined only move to
// contributions with another origin, which tells readers the verdict.

import (
	"cmp"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/internal/mention"
	"headwater/internal/traced"
)

// A probeBuilder applies the results of probes to what an operation reports.
type probeBuilder struct {
	*contentBuilder
	// tables are those that the operation uses.
	tables []graph.Name
	// loaded and written have the verdicts on the guesses about columns, and about tables as a whole.
	loaded, written map[graph.ID]traced.Verdict
	// parts has the contents of the further contributions, by origin.
	parts map[string]*graph.Content
}

// applyProbes moves guesses out of a finished content. It returns the further contributions by their origins.
func (b *contentBuilder) applyProbes(content *graph.Content) map[string]*graph.Content {
	o := b.operation
	if len(o.probes) == 0 || b.answer == nil {
		return nil
	}
	p := probeBuilder{
		contentBuilder: b, parts: map[string]*graph.Content{},
		loaded: map[graph.ID]traced.Verdict{}, written: map[graph.ID]traced.Verdict{},
	}
	for _, d := range slices.Concat(content.Reads, content.Writes) {
		if d.Name != b.answer.Name {
			p.tables = withName(p.tables, d.Name)
		}
	}
	for _, result := range o.probes {
		if result.Applies {
			p.addResult(&result.Result)
		}
	}
	p.split(content.Writes, "")
	p.split(b.coarse, coarsePart)
	b.coarse = slices.DeleteFunc(b.coarse, func(d graph.Dataset) bool { return len(d.Lineage.Inputs) == 0 })
	if o.unprobedVersion != "" {
		tag := graph.Tag{Name: mention.UnprobedTag, Value: o.unprobedVersion}
		content.Facts.Tags = append(content.Facts.Tags, tag)
	}
	return p.parts
}

// resolve returns the tables of the operation that a name in a result means.
func (p *probeBuilder) resolve(table string) []graph.Name {
	return traced.Nearest(traced.Undated(table), p.tables, func(n graph.Name) string { return traced.Undated(n.Name) })
}

// columns returns the columns that a place means.
func (p *probeBuilder) columns(at traced.Place) (columns []graph.Name) {
	if at.Table == "" {
		return []graph.Name{p.answer.Name.Of(at.Column)}
	}
	for _, table := range p.resolve(at.Table) {
		columns = append(columns, table.Of(at.Column))
	}
	return columns
}

func (p *probeBuilder) addResult(r *traced.Result) {
	for _, f := range r.Seen {
		kinds := graph.Transformation
		if f.Exact {
			kinds = graph.Identity
		}
		for _, to := range p.columns(f.To) {
			for _, from := range p.columns(f.From) {
				p.move(traced.Seen, "", to, graph.Source{Name: from, Kinds: kinds, Step: p.stepOf(from)})
			}
		}
	}

	// Of several verdicts, the one that claims least counts.
	note := func(verdicts map[graph.ID]traced.Verdict, table graph.Name, samples map[string]int) {
		for column, n := range samples {
			v := traced.NotSeen
			if n <= 0 || p.operation.unprobedVersion != "" { // another version may show more
				v = traced.Undecided
			}
			for _, id := range []graph.ID{table.Of(column).ID(), table.ID()} {
				verdicts[id] = min(cmp.Or(verdicts[id], v), v)
			}
		}
	}
	for _, t := range r.Tables {
		for _, table := range p.resolve(t.Name) {
			note(p.loaded, table, t.Loaded)
			note(p.written, table, t.Written)
		}
	}
}

// stepOf returns the earliest step at which the operation reads a column, or 0 if that is unknown.
func (p *probeBuilder) stepOf(column graph.Name) uint16 {
	var steps []uint16
	for _, s := range p.reads {
		if s.Name == column {
			steps = append(steps, s.Step)
		}
	}
	if len(steps) == 0 {
		return 0
	}
	return slices.Min(steps)
}

// move adds the source of a column, or of a data store, to the contribution for a verdict.
func (p *probeBuilder) move(v traced.Verdict, suffix string, to graph.Name, s graph.Source) {
	origin := v.Origin(p.operation.operation.Kind, p.operation.operation.Name) + suffix
	c := p.parts[origin]
	if c == nil {
		c = new(graph.Content)
		p.parts[origin] = c
	}
	at := slices.IndexFunc(c.Writes, func(d graph.Dataset) bool { return d.Name == to.DataStore() })
	if at < 0 {
		at, c.Writes = len(c.Writes), append(c.Writes, newOutput(to.DataStore(), "").Dataset)
	}
	l := c.Writes[at].Lineage
	if to.Column == "" {
		l.Inputs = append(l.Inputs, s)
	} else {
		l.Columns = append(l.Columns, graph.ColumnLineage{Column: to.Column, Inputs: []graph.Source{s}})
	}
}

// split moves the guesses with a verdict out of the lineage of some outputs.
func (p *probeBuilder) split(outputs []graph.Dataset, suffix string) {
	for _, out := range outputs {
		l := out.Lineage
		l.Inputs = p.splitSources(out.Name, l.Inputs, suffix)
		for i, c := range l.Columns {
			l.Columns[i].Inputs = p.splitSources(out.Name.Of(c.Column), c.Inputs, suffix)
		}
	}
}

// splitSources moves the sources of one target that have a verdict, and returns the others.
func (p *probeBuilder) splitSources(to graph.Name, sources []graph.Source, suffix string) (rest []graph.Source) {
	verdicts := make([]traced.Verdict, len(sources))
	ofColumns := map[graph.Name]traced.Verdict{}
	for i, s := range sources {
		switch {
		case to.DataStore() == p.answer.Name && s.Kinds.CarriesValues():
			verdicts[i] = p.loaded[s.Name.Of(graph.OutermostColumn(s.Name.Column)).ID()]
		case s.Name == p.answer.Name:
			verdicts[i] = p.written[to.ID()]
		}
		if table := s.Name.DataStore(); s.Name != table {
			if v, ok := ofColumns[table]; !ok || verdicts[i] < v {
				ofColumns[table] = verdicts[i]
			}
		}
	}
	for i, s := range sources {
		// A table stays with one of its columns. On its own, it would become a table-level flow.
		if v, ok := ofColumns[s.Name]; ok {
			verdicts[i] = v
		}
		if verdicts[i] == traced.Unprobed {
			rest = append(rest, s)
		} else {
			p.move(verdicts[i], suffix, to, s)
		}
	}
	return rest
}

// probeDeltas returns the deltas that replace the further contributions of an operation, and the origins that remain.
func (r *reporter) probeDeltas(
	process graph.Name, o *operationFlows, parts map[string]*graph.Content,
) (deltas []graph.Delta, origins []string) {
	origins = slices.Sorted(maps.Keys(parts))
	for _, origin := range origins {
		deltas = append(deltas, graph.Delta{
			Subject: process, Origin: origin, Time: r.now.UnixNano(), Content: *graph.Fold(parts[origin]),
		})
	}
	for _, origin := range o.probeOrigins {
		if parts[origin] == nil {
			deltas = append(deltas, graph.Delta{
				Subject: process, Origin: origin, Time: r.now.UnixNano(), State: graph.Deleting,
			})
		}
	}
	return deltas, origins
}
