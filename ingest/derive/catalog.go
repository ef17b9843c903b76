package derive

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/naming"
)

// A catalog provides the schemas of the graph to the analysis.
type catalog struct {
	names   *Names
	columns Columns
	deriver *Deriver
}

// Created implements sql.CreatedCatalog.
func (c catalog) Created(table []string) []string {
	if c.deriver.Created == nil {
		return nil
	}
	if n, ok := c.names.resolve(table); ok {
		return c.deriver.Created(n)
	}
	return nil
}

// HasRunOnce implements sql.TurnCatalog.
func (c catalog) HasRunOnce(table []string) bool {
	if c.deriver.HasRunOnce == nil {
		return false
	}
	n, ok := c.names.resolve(table)
	return ok && c.deriver.HasRunOnce(n)
}

// TablesIn implements sql.SchemaCatalog.
func (c catalog) TablesIn(schema []string) [][]string { return c.list(schema, c.deriver.TablesIn) }

// UndatedIn implements sql.UndatedCatalog.
func (c catalog) UndatedIn(schema []string) (tables [][]string, isFinal bool) {
	// A new schema has no tables, which is no reason to miss it.
	defer func(before int) { c.names.unresolved = c.names.unresolved[:before] }(len(c.names.unresolved))
	return c.list(schema, c.deriver.UndatedIn), c.deriver.UndatedIn != nil
}

// list returns the tables that a function, which may be nil, finds in a schema.
func (c catalog) list(schema []string, in func(prefix graph.Name) []graph.Name) (tables [][]string) {
	const anyTable = "0"
	if in == nil {
		return nil
	}
	prefix, ok := c.names.probe(append(slices.Clip(schema), anyTable))
	if !ok {
		return c.findTablesIn(schema, in)
	}
	prefix.Name = strings.TrimSuffix(prefix.Name, anyTable)
	for _, n := range in(prefix) {
		tables = append(tables, slices.Concat(schema, naming.Parts(n.Name[len(prefix.Name):])))
	}
	return tables
}

// findTablesIn is list for a process that does not say where its SQL runs. The schema then shows that.
func (c catalog) findTablesIn(schema []string, in func(prefix graph.Name) []graph.Name) (tables [][]string) {
	end := graph.Name{Kind: graph.DataStoreKind, Region: c.names.subject.Region, Name: strings.Join(schema, ".") + "."}
	for _, n := range in(end) {
		parts := naming.Parts(n.Name)
		c.names.neighbor, tables = n, append(tables, append(slices.Clip(schema), parts[len(parts)-1]))
	}
	if tables == nil {
		c.names.missing(schema)
	}
	return tables
}

func (c catalog) Columns(table []string) ([]string, bool) {
	if c.columns == nil {
		return nil, false
	}
	n, ok := c.names.resolve(table)
	if !ok {
		return nil, false
	}
	return c.columns(n)
}

// ColumnsAt implements sql.ServerCatalog.
func (c catalog) ColumnsAt(server string, table []string) ([]string, bool) {
	if c.columns == nil {
		return nil, false
	}
	return c.columns(c.names.atServer(server, table))
}

// Fields implements sql.FileCatalog.
func (c catalog) Fields(location string) ([]string, bool) {
	if c.columns == nil {
		return nil, false
	}
	return c.columns(c.names.path(location))
}

// Has implements sql.TableFinder.
func (c catalog) Has(table []string) bool {
	known := len(c.names.datasets.candidates(table)) > 0
	if !known && c.names.find != nil {
		_, known = c.names.find(table)
	}
	if !known && c.columns != nil { // a search misses what is not stored yet
		if n, ok := c.names.probe(table); ok {
			_, known = c.columns(n)
		}
	}
	return known
}

// probe is resolve for a table that the SQL may not mean, and that must not count as unresolved.
func (x *Names) probe(table []string) (graph.Name, bool) {
	defer func(before int) { x.unresolved = x.unresolved[:before] }(len(x.unresolved))
	return x.resolve(table)
}

// HasOnlyName reports whether a table that Has has found lacks a schema, and is not reported by the process itself.
func (c catalog) HasOnlyName(table []string) bool {
	_, hasSchema := c.Columns(table)
	return !hasSchema && len(c.names.datasets.candidates(table)) == 0
}
