package sql

import (
	"slices"
	"strconv"

	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// A column is a value that some part of a query produces. Its ID is its index in resolver.columns.
type column struct {
	deps   depSet      // all base columns that the value depends on, directly or indirectly
	inputs []int32     // IDs of the columns that it is computed from
	node   int32       // ID of the operator that computes it, or -1
	scan   int32       // if it is a copy of a column of a scan, the node ID of the scan + 1, else 0
	item   syntax.Node // the syntax that computes it
	masked string      // name of a function that hides the values, or ""
	shape  *shape      // see nested
	flags  columnFlags
}

// columnFlags describe how a column is computed.
type columnFlags uint8

const (
	hasAggregate columnFlags = 1 << iota
	hasWindow
	isStar // represents an unknown number of columns
	isCopy // copies another column under its own name
)

// A relation is what a table, a CTE or a query produces. It is immutable, except that the columns
// of a table scan are created on first use.
type relation struct {
	names []string
	cols  []int32 // column IDs; -1 for a column of a scan that has not been used yet
	index map[string]int32
	// openSources are tables and generators that may supply further columns, because their schemas
	// are not known. The outer list has alternatives: a column comes from one of them. The sources
	// of an inner list (the branches of a UNION) all supply it.
	openSources [][]openSource
	deps        depSet // the columns that decide which rows there are
	node        int32  // ID of the operator that produces the rows
	table       int32  // table ID if it is a table scan, else -1
	// isUnread is set for a query that was not understood. It has columns, but none is known.
	isUnread bool
	// hiddenCols is the number of columns at the end that a star does not expand to.
	hiddenCols int
	// openCols are the columns found in openSources so far, by name.
	openCols map[string]int32
}

// An openSource supplies columns that no schema lists. It is either a scan of a table with an
// unknown schema, or a generator such as UNNEST, whose columns are all computed from one column.
type openSource struct {
	rel       *relation
	generator int32 // column ID + 1 of a generator's result, or 0
}

// isGenerator reports whether the unlisted columns of the relation come from a generator.
func (rel *relation) isGenerator() bool {
	return len(rel.openSources) == 1 && len(rel.openSources[0]) == 1 && rel.openSources[0][0].generator > 0
}

// newColumn adds a column and returns its ID.
func (r *resolver) newColumn(c column) int32 {
	r.checkDeadline()
	r.checkColumns()
	r.columns = append(r.columns, c)
	return int32(len(r.columns) - 1)
}

// computedColumn adds column c, which depends on what a has collected, and returns its ID.
func (r *resolver) computedColumn(a *accumulator, c column) int32 {
	c.deps, c.inputs, c.shape = r.storeDeps(a), r.ints.store(a.inputs), a.shape
	return r.newColumn(c)
}

// scanColumn adds the column of a table scan for a base column.
func (r *resolver) scanColumn(rel *relation, base int32, node syntax.Node) int32 {
	return r.newColumn(column{
		deps: r.identityDep(base), node: rel.node, scan: rel.node + 1, item: node, flags: isCopy,
		shape: r.storedShape(r.baseColumns[base].table, r.baseColumns[base].path),
	})
}

// columnAt returns the ID of column i of a relation.
func (r *resolver) columnAt(rel *relation, i int) int32 {
	if c := rel.cols[i]; c >= 0 {
		return c
	}
	base := int32(0)
	if len(rel.names) == len(r.infos[rel.table].names) {
		base = r.listedColumn(rel.table, int32(i))
	} else {
		base = r.internColumn(rel.table, rel.names[i])
	}
	rel.cols[i] = r.scanColumn(rel, base, nil)
	return rel.cols[i]
}

// allColumns returns the column IDs of a relation, none of which is -1.
func (r *resolver) allColumns(rel *relation) []int32 {
	if rel.table >= 0 {
		for i := range rel.cols {
			r.columnAt(rel, i)
		}
	}
	return rel.cols
}

// findColumn returns the ID of the column with a name, or -1 if the relation is not known to have
// one.
func (r *resolver) findColumn(rel *relation, name string) int32 {
	r.checkDeadline()
	i := int(lookupName(rel.names, &rel.index, name))
	if i < 0 && r.rules.dollarVariables && rel.table < 0 && len(name) > 1 && name[0] == '$' { // $1 is the first column
		if n, err := strconv.Atoi(name[1:]); err == nil && n > 0 && n <= len(rel.cols) && len(rel.openSources) == 0 {
			i = n - 1
		}
	}
	if i < 0 {
		return -1
	}
	return r.columnAt(rel, i)
}

// anyHasColumn reports whether one of the tables is known to have a column.
func (r *resolver) anyHasColumn(tables []binding, name string) bool {
	return slices.ContainsFunc(tables, func(b binding) bool { return r.findColumn(b.rel, name) >= 0 })
}

// columnOf returns the ID of the column with a name, whether it is listed or comes from an open
// source. It returns -1 if there is none.
func (r *resolver) columnOf(rel *relation, name string, at syntax.Node) int32 {
	if c := r.findColumn(rel, name); c >= 0 {
		return c
	}
	return r.openColumn(rel, name, at)
}

// openColumn returns the ID of a column that is not listed but may come from an open source, or -1
// if there is no open source. If there are alternatives, the column belongs to an unknown table.
func (r *resolver) openColumn(rel *relation, name string, at syntax.Node) int32 {
	if len(rel.openSources) == 0 {
		return -1
	}
	if c, ok := rel.openCols[name]; ok {
		return c
	}
	var c int32
	switch {
	case len(rel.openSources) > 1:
		c = r.ambiguousColumn(name, at, r.addCandidates(nil, rel.openSources))
	case len(rel.openSources[0]) == 1:
		c = r.openColumnOf(rel, rel.openSources[0][0], name, at)
	default:
		buf := r.acquire()
		var from []int32
		for _, o := range rel.openSources[0] {
			f := r.openColumnOf(rel, o, name, at)
			from = append(from, f)
			buf.deps = appendDeps(buf.deps, r.columns[f].deps, Identity)
		}
		c = r.newColumn(column{deps: r.storeDeps(buf), inputs: from, node: rel.node, item: at})
		r.release(buf)
	}
	if rel.openCols == nil {
		rel.openCols = make(map[string]int32)
	}
	rel.openCols[name] = c
	return c
}

// openColumnOf returns the column with a name that an open source of rel supplies.
func (r *resolver) openColumnOf(rel *relation, o openSource, name string, at syntax.Node) int32 {
	if o.generator > 0 {
		return r.fieldColumn(o.generator-1, name, at)
	}
	if o.rel == rel || o.rel.table >= 0 {
		base := o.rel
		if c, ok := base.openCols[name]; ok {
			return c
		}
		c := r.scanColumn(base, r.internColumn(base.table, name), at)
		if base.openCols == nil {
			base.openCols = make(map[string]int32)
		}
		base.openCols[name] = c
		return c
	}
	return r.openColumn(o.rel, name, at)
}

// ambiguousColumn adds a column that one of several tables with unknown schemas may have, and
// reports it with these tables.
func (r *resolver) ambiguousColumn(name string, at syntax.Node, candidates []*Table) int32 {
	u := Unresolved{Name: name}.Because(problem.ColumnTableUnknown.New())
	if at != nil {
		u.Span = at.Range()
	}
	u.Candidates = candidates
	r.addUnresolved(u)
	return r.newColumn(column{deps: r.identityDep(r.internColumn(unknownTable, name)), item: at, node: -1})
}

// maxCandidates is how many tables an Unresolved lists for a column that each of them may have.
const maxCandidates = 16

// addCandidates appends the tables of open sources to a list, up to maxCandidates.
func (r *resolver) addCandidates(list []*Table, open [][]openSource) []*Table {
	for _, group := range open {
		for _, o := range group {
			if len(list) == maxCandidates {
				return list
			}
			if o.rel != nil && o.rel.table >= 0 && !slices.Contains(list, r.tables[o.rel.table]) {
				list = append(list, r.tables[o.rel.table])
			}
		}
	}
	return list
}
