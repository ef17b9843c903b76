package lookml

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/internal/bi"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

// readDashboards adds the dashboards in a file of YAML, and a chart for each of their tiles and filters.
func (p *project) readDashboards(f bi.File) {
	all, err := config.YAML(f.Text)
	if e, ok := errors.AsType[*config.Error](err); ok {
		p.result.Unread(f.Path, e.Line, problem.FileBroken.New(e.Reason))
		return
	}
	for _, v := range all.Items() {
		name := v.Text("dashboard")
		if v.Text("view", "explore", "connection") != "" && name == "" {
			p.result.Unread(f.Path, 0, problem.LookMLOld.New())
			return
		} else if name == "" {
			continue
		}
		d := &bi.Dashboard{About: bi.About{ID: p.id(cmp.Or(v.Text("title"), name)), File: f.Path, Description: v.Text("description")}}
		if base := v.Get("extends"); base != nil {
			d.Problems = append(d.Problems, problem.ExtendedTilesSkipped.New())
		}
		for i, element := range slices.Concat(v.Get("elements").Items(), v.Get("filters").Items()) {
			c := &bi.Chart{Title: cmp.Or(element.Text("title", "name"), fmt.Sprint("Tile ", i+1)), Type: "tile"}
			if element.Text("type") == "field_filter" {
				c.Title, c.Type = "Filter "+c.Title, "filter"
			}
			for _, query := range append([]*config.Value{element}, element.Get("merged_queries").Items()...) {
				p.addQuery(c, query, element.Text("model"))
			}
			if len(c.Columns)+len(c.Rows.Problems) > 0 {
				c.About = bi.About{ID: p.id(d.ID + "/" + c.Title), File: f.Path}
				d.Charts, p.result.Charts = append(d.Charts, c), append(p.result.Charts, c)
			}
		}
		p.result.Dashboards = append(p.result.Dashboards, d)
	}
}

// addQuery adds the fields of a query to a chart.
func (p *project) addQuery(c *bi.Chart, query *config.Value, model string) {
	name := query.Text("explore")
	if name == "" {
		return
	}
	e := p.exploreNamed(name, cmp.Or(query.Text("model"), model))

	// Table calculations and custom fields are known only to this query.
	custom := map[string]*config.Value{}
	dynamic, _ := query.Get("dynamic_fields").Embedded()
	for _, d := range dynamic.Items() {
		custom[d.Text("table_calculation", "measure", "dimension")] = d
	}
	var used []string
	known := map[string]bi.Value{}
	var valueOf func(field string) bi.Value
	valueOf = func(field string) (value bi.Value) {
		d := custom[field]
		switch _, isKnown := known[field]; {
		case isKnown:
			return known[field]
		case d == nil && e == nil:
			return bi.Unknown(problem.ExploreMissing.New(name))
		case d == nil:
			used = append(used, field)
			return e.field(field)
		}
		known[field] = value
		for _, m := range substitution.FindAllStringSubmatch(d.Text("expression")+d.Text("filter_expression"), -1) {
			inner, _, _ := strings.Cut(m[1], ":")
			value.Add(valueOf(inner), graph.Transformation)
		}
		for _, base := range append(d.Get("args").Strings()[:min(1, len(d.Get("args").Strings()))], d.Text("based_on")) {
			if base != "" {
				value.Add(valueOf(base), graph.Transformation)
			}
		}
		for _, filter := range d.Get("filters").Members() {
			value.Add(valueOf(filter.Key), graph.Conditional)
		}
		known[field] = value
		return value
	}

	var shown []string
	for _, key := range []string{"fields", "dimensions", "measures", "pivots", "field"} {
		shown = append(shown, query.Get(key).Strings()...)
	}
	for _, d := range dynamic.Items() {
		shown = append(shown, d.Text("table_calculation"))
	}
	for _, field := range shown {
		if field != "" && !slices.ContainsFunc(c.Columns, func(column bi.Column) bool { return column.Name == field }) {
			c.Columns = append(c.Columns, bi.Column{Name: field, Formula: custom[field].Text("expression"), Value: valueOf(field)})
		}
	}
	for _, filter := range query.Get("filters").Members() {
		c.Rows.Add(valueOf(filter.Key), graph.Filter)
	}
	for _, listener := range query.Get("listen").Members() {
		c.Rows.Add(valueOf(listener.String()), graph.Filter)
	}
	for _, m := range substitution.FindAllStringSubmatch(query.Text("filter_expression"), -1) {
		c.Rows.Add(valueOf(m[1]), graph.Filter)
	}
	for _, sort := range query.Get("sorts").Strings() {
		// A sort may be left over from a field that the tile has lost.
		field, _, _ := strings.Cut(sort, " ")
		if custom[field] != nil || e != nil && e.field(field).Sources != nil {
			c.Rows.Add(valueOf(field), graph.Sort)
		}
	}
	if e != nil {
		c.Rows.Add(e.rows(used), graph.Identity)
		c.Rows.Add(e.doubtsOfTile(query, used), graph.Identity)
	}
}
