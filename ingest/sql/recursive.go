package sql

import (
	"slices"

	"headwater/ingest/sql/syntax"
)

// resolveRecursive resolves a CTE that may refer to itself. While its query is resolved, the CTE's
// own columns are those of a placeholder table. Afterwards solveRecursion replaces the
// placeholders.
func (r *resolver) resolveRecursive(c *cte) *relation {
	outer := r.recursiveCTE
	r.recursiveCTE = c
	c.placeholder = -1
	rel := r.resolveQuery(c.def.Query, c.scope)
	r.recursiveCTE = outer
	if c.selfRelation == nil {
		return rel
	}
	return r.solveRecursion(c, rel)
}

// recordAnchor is called for the first branch of a set operation. If that is the body of the
// recursive CTE, the branch determines the names of its columns.
func (r *resolver) recordAnchor(rel *relation, x *syntax.SetOp) {
	c := r.recursiveCTE
	body := c.def.Query.Body
	for {
		q, ok := body.(*syntax.Query)
		if !ok {
			break
		}
		body = q.Body
	}
	if body != syntax.SetExpr(x) {
		return
	}
	if c.selfRelation == nil && c.state == cteInProgress && c.placeholder < 0 {
		names := rel.names
		if len(c.def.Columns) > 0 {
			names = textsOf(c.def.Columns)
		}
		c.placeholder = r.newPlaceholderTable(names)
	}
}

// newPlaceholderTable returns the ID of a new table whose columns represent those of a recursive
// CTE. Its Table is nil.
func (r *resolver) newPlaceholderTable(names []string) int32 {
	id := int32(len(r.tables))
	r.tables = append(r.tables, nil)
	r.infos = append(r.infos, tableInfo{names: names, known: true, loaded: true})
	return id
}

// selfRelation returns the relation for a reference to a CTE within its own query.
func (r *resolver) selfRelation(c *cte) *relation {
	if c.selfRelation != nil {
		return c.selfRelation
	}
	if c.placeholder < 0 || !c.recursive {
		c.placeholder = r.newPlaceholderTable(textsOf(c.def.Columns))
	}
	names := r.infos[c.placeholder].names
	rel := &relation{table: -1, names: names, node: r.newNode(OpScan, c.def.Name.Text, c.def.Name)}
	for i := range names {
		deps := r.identityDep(r.listedColumn(c.placeholder, int32(i)))
		rel.cols = append(rel.cols, r.newColumn(column{deps: deps, node: rel.node, item: c.def.Name}))
	}
	c.selfRelation = rel
	return rel
}

// solveRecursion replaces the placeholders in the columns of a recursive CTE. It substitutes the
// dependencies found so far until there are no new ones, at most 8 times.
func (r *resolver) solveRecursion(c *cte, rel *relation) *relation {
	r.allColumns(rel)
	n := min(len(rel.cols), len(c.selfRelation.cols))
	sets := make([]depSet, len(rel.cols))
	for i, id := range rel.cols {
		sets[i] = r.columns[id].deps
	}
	placeholders := make(map[int32]int, n) // positions of the columns by base column
	for i := range n {
		placeholders[r.columns[c.selfRelation.cols[i]].deps[0].base] = i
	}
	solved := make([]depSet, len(sets))
	for i, s := range sets {
		solved[i] = withoutDeps(s, placeholders)
	}
	for range 8 {
		changed := false
		for i, s := range sets {
			next := r.substitute(s, placeholders, solved)
			if !slices.Equal(next, solved[i]) {
				solved[i], changed = next, true
			}
		}
		if !changed {
			break
		}
	}
	out := *rel
	out.cols, out.table = make([]int32, len(rel.cols)), -1
	out.index, out.openCols = nil, nil
	for i, id := range rel.cols {
		col := r.columns[id]
		col.deps, col.inputs = solved[i], r.ints.store([]int32{id})
		out.cols[i] = r.newColumn(col)
		if i < n {
			r.columns[c.selfRelation.cols[i]].inputs = r.ints.store([]int32{id})
		}
	}
	out.deps = r.substitute(rel.deps, placeholders, solved)
	return &out
}

// withoutDeps returns s without the base columns in gone.
func withoutDeps(s depSet, gone map[int32]int) depSet {
	var out depSet
	for _, d := range s {
		if _, ok := gone[d.base]; !ok {
			out = append(out, d)
		}
	}
	return out
}

// substitute replaces each base column that is a key of by with sets[by[column]].
func (r *resolver) substitute(s depSet, by map[int32]int, sets []depSet) depSet {
	buf := r.acquire()
	defer r.release(buf)
	hit := false
	for _, d := range s {
		i, ok := by[d.base]
		if !ok {
			buf.deps = append(buf.deps, d)
			continue
		}
		hit = true
		buf.deps = appendDepsInRoles(buf.deps, sets[i], d)
	}
	if !hit {
		return s
	}
	return r.storeDeps(buf)
}

// appendDepsInRoles is like appendDeps for a value that is used in several roles, which are the kinds of use.
func appendDepsInRoles(to []dep, s depSet, use dep) []dep {
	for _, d := range s {
		k := Kind(0)
		for bit := Identity; bit <= Sort; bit <<= 1 {
			if use.kinds&bit != 0 {
				k |= compose(bit, d.kinds)
			}
		}
		d.masked = d.masked || use.masked
		to = append(to, d.inRoles(k))
	}
	return to
}
