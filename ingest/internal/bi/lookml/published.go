package lookml

import (
	"path"
	"slices"

	"headwater/graph"
	"headwater/ingest/internal/bi"
	"headwater/internal/problem"
)

// addPublished adds a chart for a view that Looker creates in the database. It can't be a data store, since its name
// has the scratch schema and a key of the connection, which no file has.
func (m *model) addPublished(name, file string) *bi.Chart {
	c := &bi.Chart{Title: name, Type: "database view"}
	c.About = bi.About{ID: m.id(path.Join(m.title, "published", name)), File: file}
	c.Rows.Doubt(problem.PublishedNameUnknown.New(name))
	m.result.Charts = append(m.result.Charts, c)
	return c
}

// publish adds the derived table of the view, if that is published.
func (v *view) publish() {
	if v.block.get("derived_table").value("publish_as_db_view") != "yes" {
		return
	}
	c := v.addPublished(v.name, v.block.file)
	c.Rows.Add(v.table().Rows(), graph.Identity)
	c.Rows.Add(v.table().Tables(), graph.Conditional) // it may have columns without a field
	for _, d := range slices.Concat(v.block.all("dimension"), v.block.all("dimension_group")) {
		c.AddColumn(d.text, v.field(d.text), graph.Identity)
	}
}

// publishAggregates adds the aggregate tables of the explore that are published.
func (e *explore) publishAggregates() {
	for _, table := range e.block.all("aggregate_table") {
		if table.get("materialization").value("publish_as_db_view") != "yes" {
			continue
		}
		c, query := e.addPublished(table.text, e.block.file), table.get("query")
		fields := slices.Concat(query.list("dimensions"), query.list("measures"))
		for _, name := range fields {
			c.AddColumn(name, e.field(name), graph.Identity)
		}
		for _, name := range filtered(query) {
			c.Rows.Add(e.field(name), graph.Filter)
			fields = append(fields, name)
		}
		c.Rows.Add(e.rows(fields), graph.Identity)
	}
}
