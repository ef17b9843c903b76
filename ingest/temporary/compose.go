package temporary

import (
	"cmp"
	"slices"

	"headwater/graph"
	"headwater/internal/fieldpath"
)

// A composer replaces temporary tables in lineage by their sources.
type composer struct {
	*memory
	tables tableSet
	// time is that of the report.
	time int64
	// resolved has the lineage of the tables that have been looked up. It is nil for one that is not known, and empty while that
	// table is being resolved, which ends cycles.
	resolved map[graph.ID]*graph.Lineage
	// unknown are the tables without a known write.
	unknown []graph.Name
	// writers are the stored processes that have filled the tables which have been looked up.
	writers []graph.Name
}

// lineageOf returns the lineage of a temporary table, or nil if no write of it is known.
func (c *composer) lineageOf(name graph.Name) *graph.Lineage {
	id := name.ID()
	if l, ok := c.resolved[id]; ok {
		return l
	}
	t := c.table(name)
	writes := t.at(c.time)
	if len(writes) == 0 {
		c.resolved[id], c.unknown = nil, append(c.unknown, name)
		return nil
	}
	c.resolved[id] = &graph.Lineage{}
	var all graph.Lineage
	for _, d := range writes {
		for _, unknown := range d.Content.Reads { // it was not known when this was written
			c.tables[unknown.Name.ID()] = temporaryTable{treatment: pass, name: unknown.Name}
		}
		for _, p := range d.Content.Processes {
			c.writers = append(c.writers, p.From)
		}
		l := d.Content.Writes[0].Lineage
		all.Columns, all.Inputs = append(all.Columns, l.Columns...), append(all.Inputs, l.Inputs...)
	}
	c.resolved[id] = c.compose(&all)
	return c.resolved[id]
}

// maxSources is how many sources an output may have by column. Beyond it they are only known by table.
const maxSources = 50_000

// compose returns a complete lineage in which only those temporary tables are left that are not known.
func (c *composer) compose(l *graph.Lineage) *graph.Lineage {
	result := &graph.Lineage{Complete: true}
	var passed []*graph.Lineage
	count := 0
	var fields []graph.ColumnLineage
	expand := func(output string, sources []graph.Source) (expanded []graph.Source) {
		for _, s := range sources {
			t := c.tables[s.Name.DataStore().ID()]
			if t.treatment == ignore {
				continue
			}
			if t.treatment == keep {
				expanded = append(expanded, s)
				continue
			}
			behind := c.lineageOf(t.name)
			if behind == nil {
				s.Name = t.name.Of(s.Name.Column)
				expanded = append(expanded, s)
				continue
			}
			if !slices.Contains(passed, behind) {
				passed = append(passed, behind)
			}
			if s.Name.Column == "" || count > maxSources {
				expanded = append(expanded, tablesIn(behind)...)
			} else {
				whole, parts := through(output, s, behind)
				expanded, fields = append(expanded, whole...), append(fields, parts...)
				for _, part := range parts {
					count += 1 + len(part.Inputs)
				}
			}
		}
		count += len(expanded)
		return distinct(expanded)
	}
	for _, column := range l.Columns {
		result.Columns = append(result.Columns, graph.ColumnLineage{Column: column.Column, Inputs: expand(column.Column, column.Inputs)})
	}
	result.Columns = append(result.Columns, fields...)
	result.Inputs = expand("", l.Inputs)
	for _, behind := range passed {
		for _, s := range behind.Inputs {
			if s.IsStar() { // the columns of the temporary table may have been renamed since
				s.Expression = ""
			}
			result.Inputs = append(result.Inputs, s)
		}
	}
	named := tablesIn(result)
	for _, behind := range passed { // a table of which no column gets through still decides how many rows there are
		result.Inputs = append(result.Inputs, slices.DeleteFunc(tablesIn(behind), func(s graph.Source) bool { return slices.Contains(named, s) })...)
	}
	result.Inputs = distinct(result.Inputs)
	return result
}

// joined returns a complete lineage with the sources of two.
func joined(a, b *graph.Lineage) *graph.Lineage {
	return &graph.Lineage{Complete: true, Columns: slices.Concat(a.Columns, b.Columns), Inputs: slices.Concat(a.Inputs, b.Inputs)}
}

// without returns a copy of a lineage without some sources.
func without(l *graph.Lineage, remove func(graph.Source) bool) *graph.Lineage {
	rest := &graph.Lineage{Complete: l.Complete, Inputs: slices.DeleteFunc(slices.Clone(l.Inputs), remove)}
	for _, column := range l.Columns {
		column.Inputs = slices.DeleteFunc(slices.Clone(column.Inputs), remove)
		rest.Columns = append(rest.Columns, column)
	}
	return rest
}

// through returns the sources of a temporary column, as sources of an output that is computed from it. If the output keeps
// its fields, those that have sources of their own are returned apart.
func through(output string, s graph.Source, behind *graph.Lineage) (sources []graph.Source, fields []graph.ColumnLineage) {
	for _, column := range behind.Columns {
		if !fieldpath.Overlap(column.Column, s.Name.Column) {
			continue
		}
		// Either the field that is read lies within the column, or the one that was written lies within the source.
		common := min(len(column.Column), len(s.Name.Column))
		read, written := s.Name.Column[common:], column.Column[common:]
		var inputs []graph.Source
		for _, first := range column.Inputs {
			inputs = append(inputs, chainSources(first, s, read))
		}
		if written != "" && output != "" && s.FlowKinds().KeepsFields() && len(output+written) <= graph.MaxName {
			fields = append(fields, graph.ColumnLineage{Column: output + written, Inputs: inputs})
		} else {
			sources = append(sources, inputs...)
		}
	}
	return sources, fields
}

// chainSources returns the source of a flow that consists of two. field, with its dot, is what the second reads of the
// first one's output.
func chainSources(first, second graph.Source, field string) graph.Source {
	next := graph.Source{
		Name: first.Name, Kinds: chain(first.Kinds, second.Kinds), Detail: cmp.Or(second.Detail, first.Detail),
		ImpliesColumn: first.ImpliesColumn,
	}
	if next.Kinds&graph.DirectKinds != 0 {
		next.Expression, next.Masking = cmp.Or(second.Expression, first.Expression), second.Masking || first.Masking
		if second.Kinds&graph.DirectKinds == graph.Identity {
			next.Expression = first.Expression
		}
	}
	if column := first.Name.Column; column != "" && first.FlowKinds().KeepsFields() && len(column+field) <= graph.MaxName {
		next.Name.Column += field
		next.ImpliesColumn = next.ImpliesColumn || field != "" && !fieldpath.IsNested(column)
		next.KeepsFields = second.FlowKinds().KeepsFields() && !next.Kinds.KeepsFields()
	}
	return next
}

// chain returns the kinds of a flow that consists of two. It is direct only if both are, and then as strong as the stronger.
func chain(first, second graph.Kinds) graph.Kinds {
	if first == 0 || second == 0 {
		return (first | second) &^ graph.DirectKinds
	}
	kinds := second &^ graph.DirectKinds
	if second&graph.DirectKinds == 0 {
		return kinds
	}
	if kinds |= first &^ graph.DirectKinds; first&graph.DirectKinds == 0 {
		return kinds
	}
	for _, direct := range [...]graph.Kinds{graph.Aggregation, graph.Transformation} {
		if (first|second)&direct != 0 {
			return kinds | direct
		}
	}
	return kinds | graph.Identity
}

// tablesIn returns the data stores of a lineage as sources.
func tablesIn(l *graph.Lineage) (tables []graph.Source) {
	l.EachSource(func(s *graph.Source) {
		if table := (graph.Source{Name: s.Name.DataStore()}); len(tables) == 0 || tables[len(tables)-1] != table {
			tables = append(tables, table)
		}
	})
	return distinct(tables)
}

// distinct removes repeated sources.
func distinct(sources []graph.Source) []graph.Source {
	if len(sources) < 2 {
		return sources
	}
	seen := make(map[graph.Source]bool, len(sources))
	return slices.DeleteFunc(sources, func(s graph.Source) bool {
		repeated := seen[s]
		seen[s] = true
		return repeated
	})
}
