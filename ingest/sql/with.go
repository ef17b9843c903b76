package sql

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A cteFrame has the CTEs of one WITH clause.
type cteFrame struct {
	items []*cte
	index map[string]int32 // position in items by lower-case name; only for many items
	// scalars is set if an item names an expression rather than a query (ClickHouse).
	scalars bool
	// forward is set if an item can read later ones, unless they read it.
	forward bool
}

// A cte is a named query. It is resolved at most once, when it is first read.
type cte struct {
	def       *syntax.CTE
	scope     *scope
	rel       *relation // result of the query
	uses      int       // number of references
	state     cteState
	recursive bool // the query may refer to itself
	// For a recursive query: the relation that it sees of itself, and the table whose columns
	// represent its own until solveRecursion replaces them. -1 if there is none yet.
	selfRelation *relation
	placeholder  int32
}

// A cteState says whether a CTE has been resolved.
type cteState uint8

const (
	cteUnresolved cteState = iota
	cteInProgress          // a reference to it now is recursive
	cteResolved
)

// resolveWith returns the scope that a WITH clause opens, or outer if w is nil. It runs CTEs that
// modify data; the others are resolved when they are first read.
func (r *resolver) resolveWith(w *syntax.With, outer *scope) *scope {
	if w == nil {
		return outer
	}
	frame := &cteFrame{items: make([]*cte, 0, len(w.Items)), forward: r.rules.forwardCTEs}
	s := &scope{parent: outer, ctes: frame}
	for _, def := range w.Items {
		c := &cte{def: def}
		c.scope = &scope{parent: outer, ctes: frame, visibleCTEs: len(frame.items) + 1}
		if w.Recursive {
			c.scope.visibleCTEs = len(w.Items) + 1
			c.recursive = true
		} else {
			c.scope.visibleCTEs = len(frame.items)
			if r.rules.implicitRecursive && hasSetOp(def.Query) {
				c.scope.visibleCTEs++
				c.recursive = true
			}
		}
		frame.items = append(frame.items, c)
		frame.scalars = frame.scalars || def.Scalar != nil
		r.pendingCTEs = append(r.pendingCTEs, c)
	}
	s.visibleCTEs = len(frame.items)
	if len(frame.items) > 16 {
		frame.index = make(map[string]int32, len(frame.items))
		for i, c := range frame.items {
			frame.index[lower(c.def.Name.Text)] = int32(i)
		}
	}
	for _, c := range frame.items {
		if c.def.Body != nil && c.state == cteUnresolved {
			r.resolveModifyingCTE(c)
		}
	}
	return s
}

// hasSetOp reports whether the body of a query is a set operation.
func hasSetOp(q *syntax.Query) bool {
	if q == nil {
		return false
	}
	switch b := q.Body.(type) {
	case *syntax.SetOp:
		return true
	case *syntax.Query:
		return hasSetOp(b)
	}
	return false
}

// findCTE returns the visible CTE with a name, or nil.
func (s *scope) findCTE(name string) *cte {
	for ; s != nil; s = s.parent {
		f := s.ctes
		if f == nil {
			continue
		}
		i := f.find(name, s.visibleCTEs)
		if i < 0 && f.forward {
			i = f.find(name, len(f.items))
			if i >= 0 && f.closesCycle(f.items[i]) {
				continue
			}
		}
		if i >= 0 {
			return f.items[i]
		}
	}
	return nil
}

// find returns the index of the query with a name among the first n items, or -1.
func (f *cteFrame) find(name string, n int) int {
	if f.index != nil {
		if i, ok := f.index[lower(name)]; ok && int(i) < n {
			return int(i)
		}
		return -1
	}
	for i := min(n, len(f.items)) - 1; i >= 0; i-- {
		if c := f.items[i]; c.def.Scalar == nil && strings.EqualFold(c.def.Name.Text, name) {
			return i
		}
	}
	return -1
}

// closesCycle reports whether an item is being resolved, or reads one that is. Its name then refers to a table.
func (f *cteFrame) closesCycle(c *cte) bool {
	visited := map[*cte]bool{}
	for queue := []*cte{c}; len(queue) > 0; queue = queue[1:] {
		next := queue[0]
		if next.state == cteInProgress {
			return true
		}
		if next.state == cteResolved || visited[next] {
			continue
		}
		visited[next] = true
		syntax.Inspect(next.def, func(n syntax.Node) bool {
			if t, ok := n.(*syntax.Table); ok && len(t.Name.Parts) == 1 {
				if i := f.find(t.Name.Parts[0].Text, len(f.items)); i >= 0 {
					queue = append(queue, f.items[i])
				}
			}
			return true
		})
	}
	return false
}

// hasCTEs reports whether any CTEs are visible.
func (s *scope) hasCTEs() bool {
	for ; s != nil; s = s.parent {
		if s.ctes != nil {
			return true
		}
	}
	return false
}

// resolveCTE returns the relation of a CTE, and resolves it if this is the first reference.
func (r *resolver) resolveCTE(c *cte) *relation {
	c.uses++
	switch c.state {
	case cteResolved:
		if c.uses > 1 {
			r.nodes[c.rel.node].shared = true
		}
		return c.rel
	case cteInProgress:
		return r.selfRelation(c)
	}
	if c.def.Body != nil {
		r.resolveModifyingCTE(c)
		return c.rel
	}
	c.state = cteInProgress
	var rel *relation
	if c.recursive {
		rel = r.resolveRecursive(c)
	} else {
		rel = r.resolveQuery(c.def.Query, c.scope)
	}
	if len(c.def.Columns) > 0 {
		rel = r.renameColumns(rel, c.def.Columns)
	}
	rel = r.withAddedColumns(rel, c.def)
	c.rel, c.state = rel, cteResolved
	r.cteNodes = append(r.cteNodes, cteNode{c.def, rel.node})
	return rel
}

// A cteNode is the operator that produces the rows of a CTE.
type cteNode struct {
	def  *syntax.CTE
	node int32
}

// renameColumns returns rel with the names of a column list.
func (r *resolver) renameColumns(rel *relation, names []syntax.Ident) *relation {
	out := *rel
	out.index, out.table = nil, -1
	r.allColumns(rel)
	r.needColumns(spanNode{names[0].Start, names[len(names)-1].End}, rel, len(names), UsePosition)
	if r.listsNeeds && rel.table >= 0 && r.hasStar(rel) {
		r.addNeed(names[0].Span, rel.table, "*", UsePosition)
	}
	out.cols = rel.cols
	out.names = slices.Clone(rel.names)
	if r.hasStar(rel) || len(rel.cols) == 0 && len(rel.openSources) > 0 {
		// The names are those of columns that no schema lists.
		return r.nameStarColumns(rel, names)
	}
	for i, n := range names {
		if i < len(out.names) {
			out.names[i] = n.Text
		}
	}
	return &out
}

// nameStarColumns gives names to columns that no schema lists. Each depends on all of them.
func (r *resolver) nameStarColumns(rel *relation, names []syntax.Ident) *relation {
	out := *rel
	out.index, out.table, out.openSources, out.openCols = nil, -1, nil, nil
	out.names, out.cols = nil, nil
	star := int32(-1)
	for i, n := range names {
		out.names = append(out.names, n.Text)
		if i < len(rel.cols) && star < 0 && r.columns[rel.cols[i]].flags&isStar == 0 {
			out.cols = append(out.cols, rel.cols[i])
			continue
		}
		if star < 0 {
			star = r.rowColumn(rel, n)
			for _, c := range rel.cols {
				if r.columns[c].flags&isStar != 0 {
					star = c
					break
				}
			}
		}
		col := r.columns[star]
		col.inputs, col.item = r.ints.store([]int32{star}), n
		col.flags &^= isStar | isCopy
		out.cols = append(out.cols, r.newColumn(col))
	}
	return &out
}

// resolveModifyingCTE runs a CTE that modifies data. Its relation is what RETURNING returns.
func (r *resolver) resolveModifyingCTE(c *cte) {
	c.state = cteInProgress
	c.rel = r.resolveModifying(c.def.Body, c.scope)
	if len(c.def.Columns) > 0 {
		c.rel = r.renameColumns(c.rel, c.def.Columns)
	}
	c.state = cteResolved
}

// resolveModifying runs a statement that modifies data as part of a query, and returns the relation
// of its RETURNING.
func (r *resolver) resolveModifying(b syntax.Body, s *scope) *relation {
	switch b := b.(type) {
	case *syntax.Insert:
		return r.resolveInsert(b, s, nil)
	case *syntax.Update:
		return r.resolveUpdate(b, s)
	case *syntax.Delete:
		return r.resolveDelete(b, s)
	case *syntax.Merge:
		return r.resolveMerge(b, s)
	}
	r.resolveBody(b, s)
	return r.emptyRelation(b)
}

// A scalarKey identifies a use of ClickHouse's WITH expression AS name. The names in the expression
// depend on the scope.
type scalarKey struct {
	def   *syntax.CTE
	scope *scope
}

// scalarColumn returns the column for the named expression def, as used in s.
func (r *resolver) scalarColumn(def *syntax.CTE, s *scope) int32 {
	key := scalarKey{def, s}
	if c, ok := r.scalars[key]; ok {
		return c
	}
	if r.scalars == nil {
		r.scalars = make(map[scalarKey]int32)
	}
	r.scalars[key] = -1
	acc := r.acquire()
	defer r.release(acc)
	r.walkExpr(def.Scalar, s, Identity, inItems, acc)
	c := r.computedColumn(acc, column{
		node: -1, item: def, flags: acc.flags &^ isStar, masked: acc.masked,
	})
	r.scalars[key] = c
	return c
}

// findScalar returns the visible definition of a named expression, or nil.
func (s *scope) findScalar(name string) *syntax.CTE {
	for ; s != nil; s = s.parent {
		if s.ctes == nil || !s.ctes.scalars {
			continue
		}
		for _, c := range s.ctes.items[:min(s.visibleCTEs, len(s.ctes.items))] {
			if c.def.Scalar != nil && strings.EqualFold(c.def.Name.Text, name) {
				return c.def
			}
		}
	}
	return nil
}

// resolveUnreadCTEs resolves the CTEs of the statement that nothing reads, so that their tables are
// reported.
func (r *resolver) resolveUnreadCTEs() {
	for i := 0; i < len(r.pendingCTEs); i++ {
		if c := r.pendingCTEs[i]; c.state == cteUnresolved && c.def.Query != nil {
			r.resolveCTE(c)
			c.uses--
		}
	}
	r.pendingCTEs = r.pendingCTEs[:0]
}
