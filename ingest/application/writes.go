package application

import (
	"fmt"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/derive"
	"headwater/ingest/sql"
)

// writtenTables returns the tables that the SQL of an API changes, with the API as a source: what no table supplies comes from
// the request. Flows between tables are derived from the SQL later.
func writtenTables(service, api graph.Name, c *graph.Content) (tables []graph.Dataset) {
	analysis, names := new(derive.Deriver).Analyze(service, c, nil)
	for _, flow := range analysis.Flows {
		if flow.Table.Kind != sql.BaseTable || flow.Table.Temporary {
			continue
		}
		name, ok := names.Table(flow.Table)
		if !ok || name.Check() != nil {
			continue
		}
		at := slices.IndexFunc(tables, func(d graph.Dataset) bool { return d.Name == name })
		if at < 0 {
			at = len(tables)
			tables = append(tables, graph.Dataset{Name: name, Lineage: &graph.Lineage{Complete: true, BySQL: true}})
		}
		lineage := tables[at].Lineage
		before := len(lineage.Columns)
		for i := range flow.Outputs {
			out := &flow.Outputs[i]
			supplied := slices.ContainsFunc(out.Sources, func(s sql.Source) bool { return s.Table != flow.Table })
			if !supplied && !out.Star && out.Name != "" && name.Of(out.Name).Check() == nil {
				lineage.Columns = append(lineage.Columns, graph.ColumnLineage{Column: out.Name, Inputs: []graph.Source{{Name: api}}})
			}
		}
		if len(lineage.Columns) == before {
			lineage.Inputs = append(lineage.Inputs, graph.Source{Name: api})
		}
	}
	return tables
}

// addTargets adds what a description writes to c, with the first output of c as the source. application and origin are those of
// addSources.
func (d *decoder) addTargets(c *graph.Content, from *description, application, origin string) {
	self := c.Writes[0].Name
	for i, value := range from.Writes {
		path := fmt.Sprintf("$.writes[%d]", i)
		s := source{Application: application}
		if !d.object(path, value, &s) {
			continue
		}
		if strings.HasPrefix(s.URL, "/") {
			s.URL = origin + s.URL
		}
		out, ok := d.source(path, &s)
		if !ok {
			continue
		}
		at := slices.IndexFunc(c.Writes, func(w graph.Dataset) bool { return w.Name == out.Name })
		if at < 0 {
			at, out.Lineage = len(c.Writes), &graph.Lineage{Complete: true}
			c.Writes = append(c.Writes, out)
		}
		lineage := c.Writes[at].Lineage
		if s.Fields == nil {
			lineage.Inputs = append(lineage.Inputs, graph.Source{Name: self})
		}
		for _, f := range s.Fields {
			if column, ok := d.column(path+".fields", self, f); ok {
				lineage.Columns = append(lineage.Columns, column)
			}
		}
	}
}
