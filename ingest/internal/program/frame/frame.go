// Package frame writes the computation of a DataFrame as a query in Spark's SQL, so that all which works on SQL works on it too.
//
// The query has the lineage of the frame, and is not meant to be run. It uses what other dialects have for the columns that it does not
// know: * EXCEPT, * REPLACE, * RENAME, UNION BY NAME and QUALIFY.
package frame

import (
	"slices"
	"strings"
)

// A Frame is a table, a query, or one operation on other frames. It is immutable but for its name and its cached columns.
type Frame struct {
	op op
	// line is that of the program.
	line      int
	in, other *Frame
	// text is the SQL of a table or a query, an alias, the kind of a join or of a union, or a clause.
	text        string
	items, keys []*Column
	cond        *Column
	names       []string
	// views are the frames that a query knows by name.
	views []View
	// declaration is a statement that a table needs before it, or empty.
	declaration string
	doubts      []Doubt

	// name is that of the first variable with the frame. columns is valid if hasColumns is set.
	name       string
	columns    []string
	hasColumns bool
	depth      int
	reads      bool
	// isFilled is set if it is a fillOp, or one leads to it.
	isFilled bool
	// definition has the rows that the program defines a table with, or is nil.
	definition *Frame
}

type op int

const (
	tableOp op = iota
	queryOp
	aliasOp
	selectOp
	withOp
	renameOp
	dropOp
	filterOp
	// fillOp calls the function in text for each column. cond has its further arguments.
	fillOp
	groupOp
	joinOp
	unionOp
	distinctOp
	// tailOp adds a clause at the end of a query, and suffixOp one after its table.
	tailOp
	suffixOp
	opaqueOp
)

// A View is a frame with a name.
type View struct {
	Name  string
	Frame *Frame
}

// Table returns the rows of a table, whose name is SQL. declaration is a statement that defines it, or empty.
func Table(line int, name, declaration string) *Frame {
	return &Frame{op: tableOp, line: line, text: name, declaration: declaration, reads: true}
}

// Like returns a table whose columns are those of the rows that define it.
func (f *Frame) Like(definition *Frame) *Frame {
	table := *f
	table.definition = definition
	return &table
}

// Query returns the rows of a query, which may have the marks of [Mark]. It reads views by their names.
func Query(line int, text string, views []View) *Frame {
	f := &Frame{op: queryOp, line: line, text: text, views: views, reads: true}
	for _, v := range views {
		f.inherit(v.Frame)
	}
	return f
}

// Opaque returns rows that are computed from some frames in a way that is not known. names are their columns, or nil.
func Opaque(line int, from []*Frame, names []string) *Frame {
	f := &Frame{op: opaqueOp, line: line, names: names}
	for _, in := range from {
		f.views = append(f.views, View{Frame: in})
		f.inherit(in)
	}
	return f
}

func (f *Frame) inherit(from *Frame) {
	f.doubts, f.depth = addDoubts(f.doubts, from.doubts...), max(f.depth, from.depth+1)
	f.reads, f.isFilled = f.reads || from.reads, f.isFilled || from.isFilled
}

// then returns an operation on the frame.
func (f *Frame) then(line int, next Frame) *Frame {
	next.line, next.in = line, f
	next.inherit(f)
	if next.other != nil {
		next.inherit(next.other)
	}
	for _, c := range next.expressions() {
		before := next.doubts
		for _, sub := range c.subqueries {
			next.inherit(sub)
		}
		for _, d := range c.doubts {
			d.InFilter = d.Rows != nil && next.op == filterOp
			next.doubts = addDoubts(next.doubts, d)
		}
		if len(next.doubts) > len(before) && (c == next.cond || c.hasReferences()) {
			added := slices.DeleteFunc(slices.Clone(next.doubts[len(before):]), func(d Doubt) bool { return d.OfOrigin })
			next.doubts = addDoubts(before, added...)
		}
	}
	return &next
}

func (f *Frame) expressions() []*Column {
	all := slices.Concat(f.items, f.keys)
	if f.cond != nil {
		all = append(all, f.cond)
	}
	return all
}

// inputs returns the frames that the operation reads, also in subqueries.
func (f *Frame) inputs() []*Frame {
	list := f.rowInputs()
	for _, c := range f.expressions() {
		list = append(list, c.subqueries...)
	}
	return list
}

func (f *Frame) rowInputs() (list []*Frame) {
	for _, in := range []*Frame{f.in, f.other} {
		if in != nil {
			list = append(list, in)
		}
	}
	for _, v := range f.views {
		list = append(list, v.Frame)
	}
	return list
}

// Named gives the frame the name that it has in the query, unless it has one.
func (f *Frame) Named(name string) {
	if f.name == "" && plainName.MatchString(name) {
		f.name = name
	}
}

// Line returns that of the program at which the frame is made.
func (f *Frame) Line() int { return f.line }

// Reads reports whether a table or a query leads to the frame.
func (f *Frame) Reads() bool { return f.reads }

// Depth returns the length of the longest chain of operations that leads to the frame.
func (f *Frame) Depth() int { return f.depth }

// Doubts returns what was not followed in its computation.
func (f *Frame) Doubts() []Doubt { return f.doubts }

// Doubted returns the same rows with one more doubt.
func (f *Frame) Doubted(d Doubt) *Frame {
	same := f.then(f.line, Frame{op: filterOp})
	same.doubts = addDoubts(same.doubts, d)
	return same
}

// Alias returns the frame with a name by which columns can be qualified.
func (f *Frame) Alias(line int, name string) *Frame {
	return f.then(line, Frame{op: aliasOp, text: name})
}

// Select returns some columns.
func (f *Frame) Select(line int, items []*Column) *Frame {
	return f.then(line, Frame{op: selectOp, items: items})
}

// With returns the frame with a column, which replaces one of the same name.
func (f *Frame) With(line int, name string, c *Column) *Frame {
	return f.then(line, Frame{op: withOp, items: []*Column{c.As(name)}})
}

// Rename returns the frame with another name for a column.
func (f *Frame) Rename(line int, from, to string) *Frame {
	return f.then(line, Frame{op: renameOp, items: []*Column{Named(from).As(to)}})
}

// Drop returns the frame without some columns, which are references.
func (f *Frame) Drop(line int, items []*Column) *Frame {
	return f.then(line, Frame{op: dropOp, items: items})
}

// Filter returns the rows for which a condition holds.
func (f *Frame) Filter(line int, cond *Column) *Frame {
	return f.then(line, Frame{op: filterOp, cond: cond})
}

// Fill returns the frame with the call of a function in place of each column. args follow the column.
func (f *Frame) Fill(line int, function string, args []*Column) *Frame {
	return f.then(line, Frame{op: fillOp, text: function, cond: List(args), isFilled: true})
}

// Group returns the keys and the aggregates of groups. kind is empty, ROLLUP or CUBE.
func (f *Frame) Group(line int, kind string, keys, aggregates []*Column) *Frame {
	return f.then(line, Frame{op: groupOp, text: kind, keys: keys, items: aggregates})
}

// Join joins another frame, by a condition or by the columns that both have, or else not at all. kind is as in SQL: LEFT JOIN.
func (f *Frame) Join(line int, kind string, other *Frame, cond *Column, using []string) *Frame {
	return f.then(line, Frame{op: joinOp, text: kind, other: other, cond: cond, names: using})
}

// Combine returns the result of an operator of SQL for two frames: UNION ALL, EXCEPT.
func (f *Frame) Combine(line int, operator string, other *Frame) *Frame {
	return f.then(line, Frame{op: unionOp, text: operator, other: other})
}

// Distinct returns each row once.
func (f *Frame) Distinct(line int) *Frame { return f.then(line, Frame{op: distinctOp}) }

// Clause returns the frame with a clause at the end of its query: QUALIFY, ORDER BY or LIMIT.
func (f *Frame) Clause(line int, keyword string, c *Column) *Frame {
	return f.then(line, Frame{op: tailOp, text: keyword, cond: c})
}

// Reshape returns the frame with PIVOT or UNPIVOT, and what follows that.
func (f *Frame) Reshape(line int, clause *Column) *Frame {
	return f.then(line, Frame{op: suffixOp, cond: clause})
}

// A Catalog returns the columns of a frame that is a table or a query, or has a star for fields. They are nil if they are not known.
type Catalog func(*Frame) []string

func indexOf(names []string, name string) int {
	return slices.IndexFunc(names, func(n string) bool { return strings.EqualFold(n, name) })
}

// Columns returns the names of the frame's columns, or nil if they are not known. The caller must not modify them.
func (f *Frame) Columns(known Catalog) []string {
	if !f.hasColumns {
		f.hasColumns = true // the catalog writes the query, which may ask again
		f.columns = f.findColumns(known)
	}
	return f.columns
}

func (f *Frame) findColumns(known Catalog) (names []string) {
	switch f.op {
	case tableOp, queryOp, suffixOp:
		if f.definition != nil && f.definition.Columns(known) != nil {
			return f.definition.Columns(known)
		}
		return known(f)
	case opaqueOp:
		return f.names
	case selectOp, groupOp:
		for _, c := range slices.Concat(f.keys, f.items) {
			if c.IsStar() || c.isUnnamedGenerator() {
				return known(f)
			}
			names = append(names, c.Names()...)
		}
		return names
	}
	in := f.in.Columns(known)
	switch {
	case in == nil:
	case f.op == joinOp && !isSemi(f.text), f.op == unionOp && strings.HasSuffix(f.text, "BY NAME"):
		return f.combinedColumns(in, f.other.Columns(known))
	case f.op == withOp && indexOf(in, f.items[0].names[0]) < 0:
		return append(slices.Clip(in), f.items[0].names[0])
	case f.op == renameOp && indexOf(in, f.items[0].ref.path[0]) >= 0:
		in = slices.Clone(in)
		in[indexOf(in, f.items[0].ref.path[0])] = f.items[0].names[0]
	case f.op == dropOp:
		for _, c := range f.items {
			name := c.Names()[0]
			if i := indexOf(in, name); i >= 0 && (c.ref.of != nil || len(c.ref.path) > 1) { // that of one side of a join
				in = slices.Delete(slices.Clone(in), i, i+1)
			} else {
				in = slices.DeleteFunc(slices.Clone(in), func(n string) bool { return strings.EqualFold(n, name) })
			}
		}
	}
	return in
}

func (f *Frame) combinedColumns(left, right []string) []string {
	if right == nil {
		return nil
	}
	shared := f.names
	if f.op == unionOp {
		shared = left
	}
	return slices.Concat(shared, slices.DeleteFunc(slices.Concat(left, right), func(n string) bool { return indexOf(shared, n) >= 0 }))
}

// isSemi reports whether a kind of join has only the columns of its left side.
func isSemi(kind string) bool {
	return strings.Contains(kind, "SEMI") || strings.Contains(kind, "ANTI")
}

// AddInputs adds all frames that f is computed from to a set.
func (f *Frame) AddInputs(set map[*Frame]bool) {
	for _, in := range f.inputs() {
		if !set[in] {
			set[in] = true
			in.AddInputs(set)
		}
	}
}

// Origins returns the tables and the queries that the rows of the frame are from.
func (f *Frame) Origins() (origins []*Frame) {
	seen := map[*Frame]bool{}
	for pending := []*Frame{f}; len(pending) > 0; pending = pending[1:] {
		switch next := pending[0]; {
		case seen[next]:
		case next.op == tableOp || next.op == queryOp:
			origins = append(origins, next)
		default:
			pending = append(pending, next.rowInputs()...)
		}
		seen[pending[0]] = true
	}
	return origins
}
