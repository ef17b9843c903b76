package sql

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// generatedNames are the output columns of generators that have fixed names.
var generatedNames = map[string][]string{
	"EXPLODE":                   {"col"},
	"EXPLODE_OUTER":             {"col"},
	"EXPLODE_SPLIT":             {"col"},
	"POSEXPLODE":                {"pos", "col"},
	"POSEXPLODE_OUTER":          {"pos", "col"},
	"FLATTEN":                   {"SEQ", "KEY", "PATH", "INDEX", "VALUE", "THIS"},
	"SPLIT_TO_TABLE":            {"SEQ", "INDEX", "VALUE"},
	"STRTOK_SPLIT_TO_TABLE":     {"SEQ", "INDEX", "VALUE"},
	"STRING_SPLIT":              {"value", "ordinal"},
	"OPENJSON":                  {"key", "value", "type"},
	"JSON_EACH":                 {"key", "value"},
	"JSONB_EACH":                {"key", "value"},
	"JSON_EACH_TEXT":            {"key", "value"},
	"JSONB_EACH_TEXT":           {"key", "value"},
	"JSON_ARRAY_ELEMENTS":       {"value"},
	"JSONB_ARRAY_ELEMENTS":      {"value"},
	"JSON_ARRAY_ELEMENTS_TEXT":  {"value"},
	"JSONB_ARRAY_ELEMENTS_TEXT": {"value"},
	"EXPLODE_MAP":               {"key", "value"},
	"NUMBERS":                   {"number"},
	"RANGE":                     {"id"},
}

// generatorColumn adds the operator for a generator, and returns a column for a row of its result. Unless
// the function is known, that depends on all arguments.
func (f *fromBuilder) generatorColumn(call *syntax.Call) int32 {
	r := f.r
	acc := r.acquire()
	defer r.release(acc)
	name := strings.ToUpper(call.Func)
	if receiver := r.receiver(call, f.scope); receiver != nil {
		r.walkExpr(receiver, f.scope, Transformation, inFrom, acc)
	}
	args := call.Args
	namesTable := slices.ContainsFunc(args, func(a syntax.Expr) bool { return isRef(a) && f.mayBeTable(a.(*syntax.Ref)) })
	if !namesTable && (evaluator{r, f.scope, inFrom, acc}).walkNestedCall(call, name, Identity, Transformation) {
		args = nil
	}
	for _, a := range args {
		if _, ok := a.(*syntax.Lambda); ok {
			continue
		}
		if ref, ok := a.(*syntax.Ref); ok && f.mayBeTable(ref) {
			reason := problem.ArgumentMayBeTable.New(call.Func)
			r.addUnresolved(Unresolved{Span: ref.Span, Name: ref.Span.In(r.text)}.Because(reason))
			continue
		}
		r.walkExpr(a, f.scope, Transformation, inFrom, acc)
	}
	if call.Query != nil {
		rel := r.resolveQuery(call.Query, f.scope.parent)
		acc.subqueries = append(acc.subqueries, rel.node)
		f.acc.deps = append(f.acc.deps, rel.deps...)
		for _, c := range r.allColumns(rel) {
			r.addColumn(c, Transformation, acc)
		}
	}
	f.acc.subqueries = append(f.acc.subqueries, acc.subqueries...)
	op := OpTableFunction
	if elementFunctions[name] {
		op = OpUnnest
	}
	node := r.newNode(op, call.Func, call)
	r.addInput(node, f.node)
	r.addInputs(node, acc.subqueries)
	return r.computedColumn(acc, column{node: node, item: call})
}

// mayBeTable reports whether an argument of a function in FROM is a name that can be neither a column, because no table is
// in scope, nor a variable.
func (f *fromBuilder) mayBeTable(x *syntax.Ref) bool {
	if len(x.Parts) == 0 || f.scope.hasTables() || f.r.isVariable(x.Parts[0].Text) || len(f.r.activeFunctions) > 0 ||
		!x.Parts[0].Quoted && (f.r.isPseudoColumn(x.Parts[0].Text) || strings.ContainsAny(x.Parts[0].Text, "$@:{")) {
		return false
	}
	if before := strings.TrimSpace(f.r.text[:x.Start]); len(before) > 5 && strings.EqualFold(before[len(before)-5:], "MODEL") {
		return false
	}
	for s := f.scope; s != nil; s = s.parent {
		if len(s.params) > 0 {
			return false
		}
	}
	return f.scope.findScalar(x.Parts[0].Text) == nil
}

// elementFunctions are generators that return the elements of their argument.
var elementFunctions = wordSet(`
UNNEST EXPLODE EXPLODE_OUTER POSEXPLODE POSEXPLODE_OUTER FLATTEN INLINE INLINE_OUTER STACK JSON_TUPLE PARSE_URL_TUPLE
EXPLODE_SPLIT EXPLODE_JSON_ARRAY_STRING EXPLODE_NUMBERS EXPLODE_BITMAP JSON_ARRAY_ELEMENTS JSONB_ARRAY_ELEMENTS
JSON_EACH JSONB_EACH OPENJSON
`)

// bindElements binds the elements of array column c as a table.
func (f *fromBuilder) bindElements(c int32, alias string, columns []syntax.Ident, at syntax.Node) int32 {
	r := f.r
	if r.rules.implicitLateral && elementFields[lower(alias)] {
		alias = "" // the end of a path, not a name of its own
	}
	col := r.columns[c]
	node := r.newNode(OpUnnest, alias, at)
	r.addInput(node, f.node)
	col.node, col.inputs, col.scan = node, r.ints.store([]int32{c}), 0
	v := r.oneOf(Transformation, r.nestedIn(c)).inArrays(-1)
	col.deps, col.shape = v.deps, v.shape
	col.item = at
	element := r.newColumn(col)
	rel := &relation{table: -1, node: node, openSources: [][]openSource{{{generator: element + 1}}}}
	switch {
	case len(columns) > 0:
		for _, n := range columns {
			rel.names, rel.cols = append(rel.names, n.Text), append(rel.cols, element)
		}
	case r.rules.implicitLateral && len(r.elementColumns(c)) > 0:
		for _, name := range r.elementColumns(c) {
			rel.names, rel.cols = append(rel.names, name), append(rel.cols, r.fieldColumn(element, name, at))
		}
	case alias != "":
		// The alias refers to the element itself, and its fields are open columns.
		rel.names, rel.cols = []string{alias}, []int32{element}
	}
	f.scope.tables = append(f.scope.tables, binding{alias: alias, rel: rel})
	f.node = node
	return node
}

// elementFields are the names of the fields that Impala gives the elements of arrays and maps.
var elementFields = map[string]bool{"item": true, "key": true, "value": true, "pos": true}

// bindLateralView binds a LATERAL VIEW of Hive.
func (f *fromBuilder) bindLateralView(x *syntax.LateralView) int32 {
	if x.Source != nil {
		f.node = f.bindRef(x.Source)
	}
	if x.Call == nil {
		return f.node
	}
	return f.bindGenerator(x.Call, x.Alias, nil, false, syntax.Ident{})
}

// bindTableFunc binds a function call as a table.
func (f *fromBuilder) bindTableFunc(x *syntax.TableFunc) int32 {
	if x.Call == nil {
		return f.node
	}
	if node, ok := f.bindWindowTable(x); ok {
		return node
	}
	return f.bindGenerator(x.Call, x.Alias, x.Columns, x.Ordinality, x.OffsetName)
}

// setsParameters reports whether a call is like that of a parameterized view of ClickHouse: v(day = today()).
func setsParameters(call *syntax.Call) bool {
	op, ok := first(call.Args).(*syntax.Op)
	return ok && op.Op == "=" && len(call.Name.Parts) > 0
}

// bindGenerator binds the output columns of a generator.
func (f *fromBuilder) bindGenerator(
	call *syntax.Call, alias syntax.Alias, columns []syntax.ColumnDef, ordinality bool, offset syntax.Ident,
) int32 {
	r := f.r
	if call.Table != nil && queryArg(call) != nil && strings.EqualFold(call.Func, "VECTOR_SEARCH") {
		return f.bindVectorSearch(call, alias)
	}
	if call.Table != nil || call.Query != nil && r.rules.name == "hive" {
		// The function takes a table, and returns its columns among others.
		return f.bindTableArgument(call, alias)
	}
	if query := modelInput(call); query != nil {
		return f.bindDerived(&syntax.Derived{Span: query.Span, Query: query, Alias: alias})
	}
	if len(call.Args) > 0 && namesTableFirst(call) {
		if t := tableNamedBy(call.Args[0]); t != nil {
			changes := *call
			changes.Table, changes.Args = t, call.Args[1:]
			return f.bindTableArgument(&changes, alias)
		}
	}
	if t := clusterTable(call); t != nil {
		return f.bindRef(t)
	}
	if r.rules.name == "clickhouse" && setsParameters(call) {
		name := call.Name
		if len(name.Parts) == 1 { // the server prints the database within the quotes of the name
			name = nameInString(name.Parts[0].Text, name.Span)
		}
		return f.bindRef(&syntax.Table{Span: call.Span, Name: name, Alias: alias})
	}
	if foreignQueries[strings.ToUpper(call.Func)] {
		r.addUnresolved(Unresolved{Span: call.Span, Name: call.Func}.Because(problem.ForeignQuery.New()))
	}
	if node, ok := f.bindFunctionTable(call, alias); ok {
		return node
	}
	if stage, ok := first(call.Args).(*syntax.Variable); ok && strings.EqualFold(call.Func, "DIRECTORY") {
		at := syntax.Ident{Span: stage.Span, Text: strings.TrimPrefix(stage.Name, "@")}
		return f.bindRef(&syntax.Table{Span: call.Span, Name: syntax.Name{Span: stage.Span, Parts: []syntax.Ident{at}}, Stage: true, Alias: alias})
	}
	if paths := filePaths(call); len(paths) > 0 {
		return f.bindFiles(paths, alias, call)
	}
	if len(call.Name.Parts) > 1 && !systemSchemas[strings.ToUpper(call.Name.Parts[0].Text)] && !r.isBuiltInMethod(call) {
		r.addUnresolved(Unresolved{Span: call.Span, Name: call.Name.In(r.text)}.
			Because(problem.FunctionInputsUnknown.New()))
	}
	return f.bindGenerated(call, alias, columns, ordinality, offset)
}

// foreignQueries are functions that run a query given as a string, read another system, or all tables that match a pattern.
var foreignQueries = wordSet(`
EXEC EXTERNAL_QUERY OPENQUERY QUERY DBLINK POSTGRES_QUERY MYSQL_QUERY REMOTE_QUERY POSTGRES_SCAN MYSQL_SCAN READ_KAFKA
READ_KINESIS READ_PUBSUB READ_PULSAR REMOTE REMOTESECURE POSTGRESQL MYSQL MONGODB REDIS JDBC ODBC MERGE MERGETREEINDEX RESULT_SCAN
`)

// systemSchemas have functions of the engine, which read no tables except through their arguments.
var systemSchemas = wordSet(`ML AI KEYS NET SYS PG_CATALOG INFORMATION_SCHEMA SNOWFLAKE DBMS_XPLAN SYSTEM LIVE BQ`)

// modelInput returns the query whose rows a model is applied to, as in ML.PREDICT(MODEL m, (SELECT …)), or nil. The result
// has the columns of the query, and others that the model computes.
func modelInput(call *syntax.Call) *syntax.Query {
	if !modelFunctions[strings.ToUpper(call.Func)] {
		return nil
	}
	for _, a := range call.Args {
		if s, ok := a.(*syntax.Subquery); ok && s.Query != nil {
			return s.Query
		}
	}
	return call.Query
}

var modelFunctions = wordSet(`
PREDICT EXPLAIN_PREDICT ML_PREDICT GENERATE_TEXT GENERATE_TABLE GENERATE_EMBEDDING GENERATE_TEXT_EMBEDDING TRANSFORM
DETECT_ANOMALIES
`)

// bindArrayJoin binds an ARRAY JOIN of ClickHouse. The items are elements of arrays, under the name
// of the array or an alias.
func (f *fromBuilder) bindArrayJoin(x *syntax.ArrayJoin) int32 {
	r := f.r
	node := r.newNode(OpUnnest, "ARRAY JOIN", x)
	r.addInput(node, f.node)
	rel := &relation{table: -1, node: node}
	for i := range x.Items {
		it := &x.Items[i]
		acc := r.acquire()
		r.addKept(r.evaluate(it.Expr, f.scope, inFrom, acc).inArrays(-1), Identity, Transformation, acc)
		c := r.computedColumn(acc, column{node: node, item: it})
		r.release(acc)
		name := it.Alias.Text
		if name == "" {
			name, _ = r.impliedName(it.Expr, i)
		}
		rel.names, rel.cols = append(rel.names, name), append(rel.cols, c)
		// The element hides the array of the same name.
		f.scope.merged = append(f.scope.merged, mergedColumn{name: name, col: c, to: len(f.scope.tables)})
	}
	rel.hiddenCols = len(rel.names)
	f.node = node
	return node
}
