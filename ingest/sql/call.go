package sql

import (
	"strings"

	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// walkCall adds the dependencies of a function call. The function decides the role of each
// argument.
func (r *resolver) walkCall(x *syntax.Call, s *scope, role Kind, in selectClause, to *accumulator) {
	name := x.Func
	if name != "" && name[0] >= 'a' {
		name = strings.ToUpper(name)
	}
	if receiver := r.receiver(x, s); receiver != nil { // a method is unrelated to the function of the same name
		r.walkExpr(receiver, s, transformedRole(role), in, to)
		r.walkAll(x.Args, s, transformedRole(role), in, to)
		return
	}
	if def := r.calledFunction(x); def != nil {
		r.walkFunctionBody(def, x, s, role, in, to)
		return
	}
	if len(x.Name.Parts) == 1 && r.isVariable(x.Name.Parts[0].Text) { // an element of a collection
		r.walkVariable(&syntax.Variable{Span: x.Span, Name: x.Name.Parts[0].Text}, role, to)
		return
	}
	r.walkResult(x, role, to)
	if x.Over != nil {
		to.flags |= hasWindow
		r.walkWindow(x.Over, s, role, in, to)
	}
	inner := transformedRole(role)
	if r.isAggregate(name) || len(x.Within) > 0 && x.Over == nil {
		inner = role
		if role&Direct != 0 {
			inner = Aggregation
		}
		if x.Over == nil {
			to.flags |= hasAggregate
		}
	}
	if maskingFunctions[name] && to.masked == "" {
		to.masked = name
	}
	if x.Filter != nil {
		r.walkExpr(x.Filter, s, conditionalRole(role), in, to)
	}
	for i := range x.Order {
		r.walkExpr(x.Order[i].Expr, s, windowRole(role), in, to)
	}
	within := inner // a percentile is one of these values, and a rank is computed from them
	if strings.HasSuffix(name, "AGG") || sortedAggregates[name] {
		within = windowRole(role)
	}
	for i := range x.Within {
		r.walkExpr(x.Within[i].Expr, s, within, in, to)
	}
	if x.Query != nil {
		rel := r.resolveQuery(x.Query, s)
		to.subqueries = append(to.subqueries, rel.node)
		to.deps = appendRowDeps(to.deps, rel.deps, subqueryRowRole(role))
		if v := r.queryValue(x.Query, rel, to); name == "ARRAY" {
			r.addKept(v.inArrays(1), role, Transformation, to)
		} else {
			r.addNested(v, inner, to)
		}
	}
	if !countingFunctions[name] && (!maskingFunctions[name] || revealingFunctions[name]) {
		r.walkArgs(x, name, s, role, inner, in, to)
		return
	}
	args := r.acquire()
	r.walkArgs(x, name, s, role, inner, in, args)
	for i := range args.deps {
		args.deps[i].masked = args.deps[i].kinds&Direct != 0
	}
	to.merge(args)
	to.compact()
	r.release(args)
}

// sortedAggregates only sort or pick their arguments by WITHIN GROUP or KEEP.
var sortedAggregates = wordSet(`GROUP_CONCAT MIN MAX SUM AVG COUNT`)

// first returns the first argument, or nil.
func first(args []syntax.Expr) syntax.Expr {
	if len(args) == 0 {
		return nil
	}
	return args[0]
}

// windowRole returns the role of the keys of a window or an ordered aggregate.
func windowRole(role Kind) Kind {
	if role&Indirect != 0 {
		return role
	}
	return Window
}

// walkArgs adds the arguments of a function. Role is that of the call, and inner that of an
// argument that is used as a value.
func (r *resolver) walkArgs(x *syntax.Call, name string, s *scope, role, inner Kind, in selectClause, to *accumulator) {
	// DuckDB's email.lower() is lower(email).
	if parts := x.Name.Parts; r.rules.name == "duckdb" && len(parts) > 1 && !duckdbSchemas[strings.ToUpper(parts[len(parts)-2].Text)] {
		receiver := &syntax.Ref{Name: syntax.Name{Span: x.Name.Span, Parts: parts[:len(parts)-1]}}
		plain := *x
		plain.Args, plain.Names = append([]syntax.Expr{receiver}, x.Args...), append([]string{""}, x.Names...)
		x = &plain
	}
	args := x.Args
	n := len(args)
	cond := conditionalRole(role)
	if (evaluator{r, s, in, to}).walkNestedCall(x, name, role, inner) {
		return
	}
	// HASH(*) and COUNT(DISTINCT *) take the whole row. In PostgreSQL, f(*) is an aggregate without arguments.
	if x.Star && (x.Distinct || x.Over == nil && !countingFunctions[name] && r.rules.name != "postgres") {
		r.walkStar(&syntax.Star{Span: x.Span}, s, inner, to)
	}
	switch name {
	case "COUNT":
		if x.Star {
			return
		}
		if n == 1 {
			if star, ok := args[0].(*syntax.Star); ok && len(star.Qualifier) == 0 && !x.Distinct {
				return
			}
		}
	case "IF", "IFF", "IIF":
		if n >= 2 {
			r.walkExpr(args[0], s, cond, in, to)
			r.walkKept(s, role, Transformation, in, to, args[1:]...)
			return
		}
	case "COALESCE", "NVL", "IFNULL", "ZEROIFNULL", "NULLIFZERO", "VALUE":
		for _, a := range args {
			r.walkTested(a, s, role, cond, in, to)
		}
		return
	case "GETVARIABLE":
		if l, ok := first(args).(*syntax.Literal); ok {
			r.walkVariable(&syntax.Variable{Span: l.Span, Name: "$" + l.Value}, role, to)
			return
		}
	case "ISNULL":
		if n == 2 {
			r.walkTested(args[0], s, role, cond, in, to)
			r.walkTested(args[1], s, role, cond, in, to)
			return
		}
	case "NVL2":
		if n == 3 {
			r.walkExpr(args[0], s, cond, in, to)
			r.walkKept(s, role, Transformation, in, to, args[1:]...)
			return
		}
	case "NULLIF":
		if n == 2 {
			r.walkTested(args[0], s, role, cond, in, to)
			r.walkExpr(args[1], s, cond, in, to)
			return
		}
	case "DECODE":
		if n >= 3 {
			r.walkExpr(args[0], s, cond, in, to)
			for i := 1; i < n; i++ {
				if i%2 == 1 && i+1 < n {
					r.walkExpr(args[i], s, cond, in, to)
				} else {
					r.walkKept(s, role, Transformation, in, to, args[i])
				}
			}
			return
		}
	case "VALUES":
		// VALUES(x) is a column of the row that ON DUPLICATE KEY UPDATE tried to insert.
		if n == 1 && r.insertedRow != nil {
			if ref, ok := args[0].(*syntax.Ref); ok {
				r.addColumn(r.findColumn(r.insertedRow, lastPart(ref.Name)), role, to)
				return
			}
		}
	case "MULTIIF":
		for i := range args {
			if i%2 == 0 && i+1 < n {
				r.walkExpr(args[i], s, cond, in, to)
			} else {
				r.walkKept(s, role, Transformation, in, to, args[i])
			}
		}
		return
	case "GROUPING", "GROUPING_ID":
		r.walkAll(args, s, cond, in, to)
		return
	case "DBLINK", "DBLINK_EXEC", "DBLINK_OPEN", "DBLINK_SEND_QUERY":
		r.addUnresolved(Unresolved{Span: x.Span, Name: x.Func}.Because(problem.ForeignQuery.New()))
	}
	if i := r.keywordArgument(name, args, s, in); i >= 0 {
		r.walkAll(args[:i], s, inner, in, to)
		r.walkAll(args[i+1:], s, inner, in, to)
		return
	}
	if n >= 3 && (strings.HasPrefix(name, "DICT") || strings.HasPrefix(name, "JOINGET")) && r.walkDictionary(args[0], args[1], inner, to) {
		r.walkAll(args[2:], s, inner, in, to)
		return
	}
	// sumIf(x, c) of ClickHouse: the last argument is a condition.
	if n >= 1 && (name == "COUNT_IF" || name == "COUNTIF") {
		r.walkAll(args, s, inner, in, to)
		return
	}
	last := n
	if inner == Aggregation && n >= 2 && strings.HasSuffix(name, "IF") && r.rules.name == "clickhouse" {
		last--
		r.walkExpr(args[last], s, cond, in, to)
	}
	lambdas := false
	for _, a := range args[:last] {
		if _, ok := a.(*syntax.Lambda); ok {
			lambdas = true
		}
	}
	if lambdas {
		r.walkLambdas(args[:last], name, s, role, inner, in, to)
		return
	}
	r.walkAll(args[:last], s, inner, in, to)
}

// walkAll adds expressions that have the same role.
func (r *resolver) walkAll(args []syntax.Expr, s *scope, role Kind, in selectClause, to *accumulator) {
	for _, a := range args {
		r.walkExpr(a, s, role, in, to)
	}
}

// walkTested adds an expression that is both a possible result and part of the condition.
func (r *resolver) walkTested(e syntax.Expr, s *scope, role, cond Kind, in selectClause, to *accumulator) {
	acc := r.acquire()
	r.walkExpr(e, s, role, in, acc)
	acc.deps = normalize(acc.deps)
	for i := range acc.deps {
		acc.deps[i].kinds |= cond
	}
	r.addKept(nested{acc.deps, acc.shape, acc.masked}, Identity, Transformation, to)
	acc.deps = acc.deps[:0]
	to.merge(acc)
	r.release(acc)
}

// walkLambdas adds the arguments of a function that takes lambdas. The parameters of the lambdas
// depend on the other arguments. The roles are those of walkArgs.
func (r *resolver) walkLambdas(args []syntax.Expr, name string, s *scope, role, body Kind, in selectClause, to *accumulator) {
	arg := r.acquire()
	isOverElements := len(args) == 2 && !strings.Contains(name, "MAP") && !strings.HasPrefix(name, "TRANSFORM_")
	for _, a := range args {
		switch {
		case isLambda(a):
		case isOverElements:
			r.addNested(r.evaluate(a, s, in, arg).inArrays(-1), Identity, arg)
		default:
			r.walkExpr(a, s, Transformation, in, arg)
		}
	}
	element := r.computedColumn(arg, column{node: -1})
	to.subqueries = append(to.subqueries, arg.subqueries...)
	r.release(arg)
	switch name {
	case "FILTER", "ARRAYFILTER", "ARRAY_FILTER", "LIST_FILTER", "ARRAY_SORT", "ARRAYSORT", "ARRAYREVERSESORT":
		// The lambda decides which elements remain, or their order.
		body = conditionalRole(role)
		r.addKeptColumn(r.withValue(element, r.nestedIn(element).inArrays(1)), role, Transformation, to)
	case "ARRAYFIRST", "ARRAYLAST", "FIND_FIRST":
		body = conditionalRole(role)
		r.addKeptColumn(element, role, Transformation, to)
	default:
		r.addColumn(element, body, to)
	}
	for _, a := range args {
		l, ok := a.(*syntax.Lambda)
		if !ok {
			continue
		}
		inner := &scope{parent: s}
		for _, p := range l.Params {
			inner.params = append(inner.params, param{p.Text, element})
		}
		r.walkExpr(l.Body, inner, body, in, to)
	}
}

// walkWindow adds the keys of an OVER clause.
func (r *resolver) walkWindow(w *syntax.Window, s *scope, role Kind, in selectClause, to *accumulator) {
	role = windowRole(role)
	for hops := 0; w != nil && hops < 8; hops++ {
		for _, e := range w.Partition {
			r.walkExpr(e, s, role, in, to)
		}
		for i := range w.Order {
			r.walkExpr(w.Order[i].Expr, s, role, in, to)
		}
		if w.Name.Text == "" {
			return
		}
		w = s.findWindow(w.Name.Text)
	}
}

// findWindow returns a definition of the WINDOW clause, or nil.
func (s *scope) findWindow(name string) *syntax.Window {
	for ; s != nil; s = s.parent {
		if s.sel == nil {
			continue
		}
		for i := range s.sel.tree.Windows {
			if strings.EqualFold(s.sel.tree.Windows[i].Name.Text, name) {
				return s.sel.tree.Windows[i].Window
			}
		}
		return nil
	}
	return nil
}

// walkDictionary handles ClickHouse's dictGet(dictionary, attribute, key) and joinGet(table, column, key). It treats the
// dictionary, which may be given as a string, as a table.
func (r *resolver) walkDictionary(name, attribute syntax.Expr, role Kind, to *accumulator) bool {
	t := tableNamedBy(name)
	if t == nil {
		return false
	}
	rel := r.scanTable(t)
	to.subqueries = append(to.subqueries, rel.node)
	if l, ok := attribute.(*syntax.Literal); ok && l.Kind == "STRING" {
		r.addColumn(r.columnOf(rel, l.Value, l), role, to)
	}
	return true
}
