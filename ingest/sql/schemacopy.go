package sql

import (
	"slices"

	"headwater/ingest/sql/syntax"
)

// An UndatedCatalog is a Catalog that also knows tables of which it can't tell since when they exist.
type UndatedCatalog interface {
	// UndatedIn is like [SchemaCatalog.TablesIn] for these tables. isFinal is false if the script will be analyzed
	// again, with a catalog that knows more.
	UndatedIn(schema []string) (tables [][]string, isFinal bool)
}

// undatedIn returns the IDs of the undated tables in a container.
func (r *resolver) undatedIn(c *container) (ids []int32, isFinal bool) {
	catalog, ok := r.schemas.(UndatedCatalog)
	if !ok {
		return nil, true
	}
	var listed [][]string
	r.stopwatch.ask(func() { listed, isFinal = catalog.UndatedIn(c.parts) })
	for _, parts := range listed {
		if len(parts) == len(c.parts)+c.inner {
			ids = append(ids, r.internTable(parts, nil, BaseTable))
		}
	}
	return ids, isFinal || r.sequence.isOpen
}

// resolveSchemaCopy applies a statement that copies a schema or a database to each of its tables.
func (r *resolver) resolveSchemaCopy(e *syntax.Effect, at syntax.Node) {
	from, to := r.containerNamed(e.Name, e.OfDatabase, nil), r.containerNamed(e.To, e.OfDatabase, nil)
	tables := r.tablesIn(from)
	var replaced []int32
	if e.Replaces {
		replaced = r.tablesIn(to)
	}

	// A table that was only described later has been there if the copy has it too.
	copies, isFinal := r.undatedIn(to)
	originals, _ := r.undatedIn(from)
	for _, id := range originals {
		r.steps += (len(copies) + len(tables)) / namesPerStep
		if slices.Contains(copies, r.nameIn(to, id)) && !slices.Contains(tables, id) && !r.isGone(id) {
			tables = append(tables, id)
		}
	}
	if len(tables) == 0 {
		if isFinal {
			r.reportUnfollowed(&syntax.Effect{Text: e.Text}, at.Range(), copies...)
		}
		return
	}

	isCopy := map[int32]bool{}
	for _, id := range tables {
		r.checkDeadline()
		copied := r.nameIn(to, id)
		isCopy[copied] = true
		r.copyTable(id, copied, e, at)
	}
	for _, id := range replaced {
		if !isCopy[id] {
			r.dropTable(id, at.Range(), true)
		}
	}
}

// copyTable creates a table with the columns and the rows of another, as a part of the copy of its schema.
func (r *resolver) copyTable(from, to int32, e *syntax.Effect, at syntax.Node) {
	if e.IsOptional && r.exists(to) {
		return
	}
	r.addChange(Change{Verb: "CLONE", Table: r.tables[to], To: r.tables[from], Span: at.Range()})
	r.createLike(to, from, creation{replaces: e.Replaces, isOptional: e.IsOptional, isFromQuery: true}, func() {
		f := r.newFromBuilder(&scope{})
		f.node = f.bindRelation(r.scanTableID(from, at), syntax.Alias{}, nil)
		rel := r.selectStar(f, at)
		r.emitTarget(tableWrite{table: to, mode: "CLONE", rel: rel, names: rel.names, tree: at})
	})
}
