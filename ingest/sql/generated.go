package sql

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// wholeColumn returns a column of which every part depends on all of column c.
func (r *resolver) wholeColumn(c int32) int32 { return r.withValue(c, r.whole(r.nestedIn(c))) }

// undivided returns a value in place of its fields, which are not known, and marks the base columns that have them.
func (r *resolver) undivided(v nested) nested {
	deps := slices.Clone(r.copyable(v.deps))
	for i, d := range deps {
		deps[i].undivided = d.undivided || d.keepsFields() && r.baseColumns[d.base].path != "*"
	}
	return nested{deps: deps, masked: v.masked}
}

// structColumns returns a column for each field of column c, or nil if the fields are not known.
func (r *resolver) structColumns(c int32) (list []outputColumn) {
	col := r.columns[c]
	if !col.shape.isStruct() || col.shape.isArray() || !r.allowStar(len(col.shape.fields), col.item) {
		return nil
	}
	for _, f := range col.shape.fields {
		list = append(list, outputColumn{name: f.name, col: r.fieldColumn(c, f.name, col.item)})
	}
	return list
}

// generatedColumns returns the columns into which a generator divides its result c, or nil if they are not known.
func (r *resolver) generatedColumns(call *syntax.Call, c int32) (list []outputColumn) {
	name := strings.ToUpper(call.Func)
	switch {
	case name == "JSON_TUPLE" && len(call.Args) <= 2, name == "PARSE_URL_TUPLE":
		for i := range max(len(call.Args)-1, 1) {
			list = append(list, outputColumn{name: "c" + strconv.Itoa(i), col: c})
		}
		return list
	case name == "STACK" && ordinalIndex(first(call.Args))+2 >= len(call.Args):
		return []outputColumn{{name: "col0", col: c}}
	case name == "JSON_TUPLE", name == "STACK", isInline(call), name == "UNNEST" && r.rules.unnestsFields:
		return r.structColumns(c)
	}
	for _, n := range generatedNames[name] {
		if name != "OPENJSON" && (n == "col" || strings.EqualFold(n, "value")) {
			list = append(list, outputColumn{name: n, col: c})
		} else {
			list = append(list, outputColumn{name: n, col: r.wholeColumn(c)})
		}
	}
	return list
}

func isInline(e syntax.Expr) bool {
	call, ok := e.(*syntax.Call)
	return ok && (strings.EqualFold(call.Func, "INLINE") || strings.EqualFold(call.Func, "INLINE_OUTER"))
}

// aliasedColumns names the columns of a generator by position. If they do not fit, each depends on its whole result c.
func (r *resolver) aliasedColumns(call *syntax.Call, c int32, list []outputColumn, as []syntax.Ident) []outputColumn {
	if len(list) != len(as) {
		// UNNEST also makes two columns of a map.
		takesFields := isInline(call) || strings.EqualFold(call.Func, "UNNEST") && len(as) > 2*len(call.Args)
		if takesFields && slices.ContainsFunc(r.columns[c].deps, dep.keepsFields) {
			r.addUnresolved(Unresolved{Span: call.Span, Name: call.Func}.Because(problem.StructFieldsUnknown.New()))
			c = r.withValue(c, r.undivided(r.nestedIn(c)))
		}
		if len(as) > 1 || isInline(call) {
			c = r.wholeColumn(c)
		}
		list = slices.Repeat([]outputColumn{{col: c}}, len(as))
	}
	for i := range list {
		list[i].name = as[i].Text
	}
	return list
}

// generatedItems returns the columns of an item of the select list whose result is c, or nil if it has only that.
func (r *resolver) generatedItems(it *syntax.SelectItem, c int32) []outputColumn {
	call, ok := it.Expr.(*syntax.Call)
	if len(it.Aliases) > 0 {
		call = cmp.Or(call, &syntax.Call{})
		return r.aliasedColumns(call, c, r.generatedColumns(call, c), it.Aliases)
	}
	if !ok || call.Over != nil {
		return nil
	}
	name := strings.ToUpper(call.Func)
	switch {
	case name == "UNNEST" && r.rules.name == "duckdb":
		return r.unnestedStruct(call, c, it.Alias.Text != "")
	case it.Alias.Text != "":
	case isInline(call):
		return r.expandFields(c, it, nil)
	case name == "JSON_TUPLE", name == "STACK", strings.HasSuffix(strings.TrimSuffix(name, "_OUTER"), "EXPLODE") &&
		(r.rules.name == "hive" || r.rules.name == "spark" || r.rules.name == "ansi"):
		list := r.generatedColumns(call, c)
		last := len(list) - 1
		if last < 0 || list[last].name != "col" {
			return list
		}
		if isMap, isKnown := r.explodesMap(call, c); isMap {
			return append(list[:last], r.entryColumns(c)...)
		} else if !isKnown {
			list[last].col = r.withValue(c, r.undivided(r.nestedIn(c)))
			r.exploded = append(r.exploded, explodedColumn{list[last].col, c})
		}
		return list
	}
	return nil
}

// unnestedStruct returns the columns of DuckDB's unnest(struct) and unnest(list, recursive := true), or nil.
func (r *resolver) unnestedStruct(call *syntax.Call, c int32, hasAlias bool) []outputColumn {
	s := r.columns[c].shape
	if len(call.Args) == 2 && strings.EqualFold(call.Args[1].Range().In(r.text), "true") {
		return r.innermostColumns(c)
	}
	if s.is(isUnnested) || s.is(isListed) && !hasAlias {
		return r.structColumns(c)
	}
	return nil
}

// innermostColumns is structColumns with the fields of nested structs in place of these.
func (r *resolver) innermostColumns(c int32) (list []outputColumn) {
	for _, o := range r.structColumns(c) {
		if inner := r.innermostColumns(o.col); inner != nil {
			list = append(list, inner...)
		} else {
			list = append(list, o)
		}
	}
	return list
}

// bindGenerated binds the columns of a function that computes rows from its arguments.
func (f *fromBuilder) bindGenerated(
	call *syntax.Call, alias syntax.Alias, declared []syntax.ColumnDef, ordinality bool, offset syntax.Ident,
) int32 {
	r, name := f.r, strings.ToUpper(call.Func)
	c := f.generatorColumn(call)
	node := r.columns[c].node
	if name == "FLATTEN" && r.refersTo(alias.Name.Text, "key", call) { // its input is no array
		c = r.wholeColumn(c)
	}
	names, position := alias.Columns, "ordinality"
	if ordinality && len(names) > 1 { // a single name is that of the value
		names, position = names[:len(names)-1], names[len(names)-1].Text
	}
	list := r.generatedColumns(call, c)
	if len(call.Args) > 1 && call.Names == nil && (name == "UNNEST" || name == "EXPLODE" || name == "ARRAYS_ZIP") {
		list = f.argumentColumns(call, node, len(names))
	}

	// Name the columns. A star does not expand to the hidden ones.
	var hidden []outputColumn
	own := outputColumn{name: cmp.Or(alias.Name.Text, lower(lastPartOr(call.Name, call.Func))), col: c}
	switch {
	case len(names) > 0 && strings.Contains(name, "_TO_RECORD"):
		for _, n := range names {
			list = append(list, outputColumn{name: n.Text, col: r.fieldColumn(c, n.Text, call)})
		}
	case len(names) > 0:
		list = r.aliasedColumns(call, c, list, names)
	case len(declared) > 0:
		list = f.declaredColumns(declared, c)
	case name == "JSON_EACH" && r.analysis.Script.Dialect.Name != "sqlite": // the dialect may have been guessed
		entry := r.wholeColumn(c)
		hidden = []outputColumn{{name: "atom", col: entry}, {name: "fullkey", col: entry}}
	case name == "JSON_EACH":
		for _, n := range []string{"type", "atom", "id", "parent", "fullkey", "path"} {
			list = append(list, outputColumn{name: n, col: r.wholeColumn(c)})
		}
	case slices.Contains(generatedNames[name], "col"): // it may explode a map
		entry := r.wholeColumn(c)
		hidden = []outputColumn{{name: "key", col: entry}, {name: "value", col: entry}}
	case list == nil && (alias.Name.Text != "" || ordinality || offset.Text != "") && !isInline(call):
		list = []outputColumn{own}
	case list == nil || name == "UNNEST":
		hidden = []outputColumn{own}
	}
	if ordinality {
		list = append(list, outputColumn{name: position, col: r.newColumn(column{node: node, item: call})})
	}
	if offset.Text != "" {
		list = append(list, outputColumn{name: offset.Text, col: r.newColumn(column{node: node, item: offset})})
	}

	rel := r.newRelation(append(list, hidden...), node)
	rel.hiddenCols = len(hidden)
	isComplete := len(declared) > 0 || len(names) > 0 && name != "UNNEST" ||
		len(generatedNames[name]) > 0 && name != "EXPLODE"
	if !isComplete {
		rel.openSources = [][]openSource{{{generator: c + 1}}}
	}
	b := binding{alias: alias.Name.Text, rel: rel}
	if b.alias == "" && r.analysis.Script.Dialect.PostgresSyntax { // The table has the name of the function.
		b.name = &call.Name
	}
	f.scope.tables = append(f.scope.tables, b)
	f.node = node
	return node
}

// explodesMap reports whether a generator with the result c takes a map. If the type is not known, that shows in the
// names by which the statement refers to its columns.
func (r *resolver) explodesMap(call *syntax.Call, c int32) (isMap, isKnown bool) {
	if s := r.columns[c].shape; s != nil {
		return s.is(isEntry), true
	}
	if !isRef(first(call.Args)) || r.refersTo("", "col", call) {
		return false, true
	}
	isMap = r.refersTo("", "key", call) || r.refersTo("", "value", call)
	return isMap, isMap
}

// entryColumns returns the columns of a generator with the result c that takes a map.
func (r *resolver) entryColumns(c int32) []outputColumn {
	entry := r.wholeColumn(c)
	return []outputColumn{{name: "key", col: entry}, {name: "value", col: entry}}
}

// An explodedColumn is undivided, since the result of its generator may be one column or two.
type explodedColumn struct{ undivided, result int32 }

// withWidth returns a relation with an explodedColumn as it must be to have a number of columns, and any other as it
// is.
func (r *resolver) withWidth(rel *relation, width int) *relation {
	var list []outputColumn
	missing, found := width-len(rel.cols)+rel.hiddenCols, 0
	for i := 0; i < len(rel.cols) && len(r.exploded) > 0; i++ {
		at := slices.IndexFunc(r.exploded, func(e explodedColumn) bool { return e.undivided == rel.cols[i] })
		r.steps += len(r.exploded)
		switch {
		case at < 0:
			list = append(list, outputColumn{name: rel.names[i], col: rel.cols[i]})
			continue
		case missing == 1:
			list = append(list, r.entryColumns(r.exploded[at].result)...)
		default:
			list = append(list, outputColumn{name: rel.names[i], col: r.exploded[at].result})
		}
		found++
	}
	areArrays, isMap := found > 0 && missing == 0, found == 1 && missing == 1
	if !areArrays && !isMap || r.hasStar(rel) {
		return rel
	}
	settled, columns := *rel, r.newRelation(list, rel.node)
	settled.names, settled.cols, settled.index = columns.names, columns.cols, nil
	return &settled
}

// refersTo reports whether the statement names a column outside of a call, without a qualifier or with an alias.
func (r *resolver) refersTo(alias, column string, call *syntax.Call) (found bool) {
	if r.current == nil {
		return false
	}
	syntax.Inspect(r.current.Tree, func(n syntax.Node) bool {
		r.steps += 10 // a visit takes as long as several steps
		switch x := n.(type) {
		case *syntax.Select:
			// The other items of the same list cannot see its columns.
			return !slices.ContainsFunc(x.Items, func(it syntax.SelectItem) bool {
				return it.Expr == syntax.Expr(call)
			})
		case *syntax.Ref:
			for i, part := range x.Parts[:min(len(x.Parts), 2)] {
				isVisible := i == 0 || alias == "" || strings.EqualFold(x.Parts[0].Text, alias)
				found = found || isVisible && strings.EqualFold(part.Text, column)
			}
		}
		return !found && n != syntax.Node(call)
	})
	return found
}

// argumentColumns returns the columns of a generator that takes several arrays and has n aliases.
func (f *fromBuilder) argumentColumns(call *syntax.Call, node int32, n int) (list []outputColumn) {
	r := f.r
	for i, a := range call.Args {
		acc := r.acquire()
		r.addKept(r.evaluate(a, f.scope, inFrom, acc).inArrays(-1), Identity, Transformation, acc)
		c := r.computedColumn(acc, column{node: node, item: call})
		r.release(acc)
		if fields := r.structColumns(c); fields != nil && r.rules.unnestsFields && n != len(call.Args) {
			list = append(list, fields...)
		} else {
			list = append(list, outputColumn{name: "col" + strconv.Itoa(i), col: c})
		}
	}
	return list
}

// declaredColumns returns the columns that JSON_TABLE, OPENJSON … WITH and similar clauses take from a row c.
func (f *fromBuilder) declaredColumns(columns []syntax.ColumnDef, c int32) (list []outputColumn) {
	r := f.r
	for _, d := range columns {
		v := r.nestedIn(c)
		for _, path := range d.Paths {
			keys, isExact := parsePath(path)
			v = r.follow(v, keys, isExact)
		}
		if name := lastPart(d.Name); name != "" {
			if d.Paths == nil {
				v = r.fieldAt(v, name)
			}
			col := r.withValue(c, v)
			if d.As != nil { // a computed path or default
				acc := r.acquire()
				r.addColumn(col, Transformation, acc)
				r.walkExpr(d.As, f.scope, Transformation, inFrom, acc)
				r.addInputs(r.columns[c].node, acc.subqueries)
				col = r.computedColumn(acc, column{node: r.columns[c].node, item: r.columns[c].item})
				r.release(acc)
			}
			list = append(list, outputColumn{name: name, col: col})
		}
	}
	return list
}

// generatedField returns the column for a name that only the elements of some generators can have as a field. If that
// leaves a choice, it depends on all of them.
func (r *resolver) generatedField(generators []*relation, name string, at *syntax.Ref) int32 {
	possible := slices.DeleteFunc(slices.Clone(generators), func(rel *relation) bool {
		v := r.nestedIn(rel.openSources[0][0].generator - 1)
		isOpaque := !slices.ContainsFunc(v.deps, dep.keepsFields)
		return v.shape.find(name) == nil && (v.shape.isStruct() || isOpaque)
	})
	if len(possible) <= 1 {
		return r.openColumn(append(possible, generators[len(generators)-1])[0], name, at)
	}
	reason := problem.ArrayFieldAmbiguous.New()
	r.addUnresolved(Unresolved{Span: at.Span, Name: name}.Because(reason))
	acc := r.acquire()
	defer r.release(acc)
	for _, rel := range possible {
		r.addColumn(r.openColumn(rel, name, at), Identity, acc)
	}
	return r.computedColumn(acc, column{node: -1})
}
