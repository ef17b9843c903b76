package sql

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A SchemaCatalog is a Catalog that can list the tables of a schema. Without one, a statement that renames or drops a
// whole schema applies only to the tables that the script has named before.
type SchemaCatalog interface {
	// TablesIn returns the complete names of the tables whose names begin with some parts.
	TablesIn(schema []string) [][]string
}

// A container is a schema or a database: the first parts of the names of its tables.
type container struct {
	parts  []string
	quoted []bool
	// inner is how many further parts the names of its tables have.
	inner int
}

// containerNamed completes the name of a schema or a database. beside is a container of the same parent, or nil.
func (r *resolver) containerNamed(name syntax.Name, isDatabase bool, beside *container) *container {
	c := &container{inner: 1}
	switch {
	case isDatabase && r.rules.databaseHasSchemas:
		c.inner = 2
	case len(name.Parts) > 1:
	case beside != nil:
		parent := len(beside.parts) - 1
		c.parts, c.quoted = slices.Clone(beside.parts[:parent]), slices.Clone(beside.quoted[:parent])
	case r.currentCatalog != "":
		c.parts, c.quoted = []string{r.currentCatalog}, []bool{r.defaultsQuoted}
	}
	for _, p := range name.Parts {
		c.parts, c.quoted = append(c.parts, p.Text), append(c.quoted, p.Quoted)
	}
	return c
}

// tablesIn returns the IDs of the tables that a container is known to have.
func (r *resolver) tablesIn(c *container) (ids []int32) {
	if catalog, ok := r.schemas.(SchemaCatalog); ok {
		var listed [][]string
		r.stopwatch.ask(func() { listed = catalog.TablesIn(c.parts) })
		for _, parts := range listed {
			r.internTable(parts, nil, BaseTable)
		}
	}
	r.steps += len(r.tables)
	r.checkDeadline()
	for _, t := range r.tables[1:] {
		isStored := t != nil && !t.Temporary && t.Kind != PathTable
		if !isStored || len(t.Parts) != len(c.parts)+c.inner || r.isGone(t.id) {
			continue
		}
		if slices.EqualFunc(t.Parts[:len(c.parts)], c.parts, strings.EqualFold) {
			ids = append(ids, t.id)
		}
	}
	return ids
}

// nameIn returns the ID of the name that a table would have in another container.
func (r *resolver) nameIn(c *container, table int32) int32 {
	t := r.tables[table]
	own := len(t.Parts) - c.inner
	quoted := slices.Concat(c.quoted, r.quotedParts(table)[own:])
	return r.internTable(slices.Concat(c.parts, t.Parts[own:]), quoted, t.Kind)
}

// resolveSchemaChange applies a statement that renames, swaps or drops a schema to each of its tables.
func (r *resolver) resolveSchemaChange(e *syntax.Effect, at syntax.Span) {
	from := r.containerNamed(e.Name, e.OfDatabase, nil)
	tables := r.tablesIn(from)
	if e.Verb == syntax.DropsSchema {
		for _, id := range tables {
			r.dropTable(id, at, true)
		}
		return
	}

	// In a swap, the tables of the second schema that have no namesake in the first move the other way.
	to := r.containerNamed(e.To, e.OfDatabase, from)
	var others []int32
	if e.Verb == syntax.SwapsSchemas {
		others = r.tablesIn(to)
	}
	unpaired := map[int32]bool{}
	for _, id := range others {
		unpaired[id] = true
	}
	for _, id := range tables {
		if other := r.nameIn(to, id); unpaired[other] {
			r.swapTables(id, other, at)
			delete(unpaired, other)
		} else {
			r.renameTable(id, other, at)
		}
	}
	for _, id := range others {
		if unpaired[id] {
			r.renameTable(id, r.nameIn(from, id), at)
		}
	}
}
