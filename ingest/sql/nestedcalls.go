package sql

import (
	"slices"
	"strconv"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A nesting is what a function does with the fields of its arguments.
type nesting uint8

const (
	readsPath      nesting = iota + 1 // f(json, '$.a.b')
	readsKeys                         // f(json, 'a', 0, 'b')
	readsKey                          // f(map, 'a', default), f(array, 1)
	testsPath                         // computes from the whole of the part at a path
	testsKeys                         // likewise at a list of keys
	readsTuple                        // f(json, 'a', 'b') has a column for each key
	picksKeys                         // f(object, 'a', 'b') is an object with just these keys
	foldsElements                     // f(array, x -> …) is one value
	filtersEntries                    // f(map, (k, v) -> …)
	mapsElements                      // f(array, x -> …)
	keepsFirst                        // returns its first argument, or some of that
	keepsAll                          // returns its arguments in one value
	mergesMaps                        // like keepsAll, but the last value of a key wins
	concatenates                      // like keepsAll, unless they are strings
	ordersFirst                       // like keepsFirst, by comparing all fields
	takesElement                      // returns elements of its first argument
	collectsFirst                     // returns an array of the values of its first argument
	collectsAll                       // returns an array of its arguments
	convertsJSON                      // writes or parses JSON
	fillsRecord                       // f(record, json)
	parsesBySchema                    // f(text, 'a INT')
	packsArguments                    // f(a, b)
	pairsToStruct                     // f('a', a, 'b', b)
	pairsToJSON
	pairsToMap
	setsFields  // f(json, '$.a', a)
	addsFields  // like setsFields, but an old value may remain
	dropsFields // f(json, '$.a')
	stacksRows  // f(2, a, b, c, d)
)

// nestings has the functions that keep fields apart.
var nestings = byFunction(map[nesting]string{
	readsPath: `GET_JSON_OBJECT GET_JSON_STRING GET_JSON_INT GET_JSON_BIGINT GET_JSON_DOUBLE GET_JSON_BOOL GET_PATH
		JSON_VALUE JSON_QUERY JSON_VALUE_ARRAY JSON_QUERY_ARRAY JSON_EXTRACT JSONB_EXTRACT JSON_EXTRACT_SCALAR
		JSON_EXTRACT_STRING JSON_EXTRACT_ARRAY JSON_EXTRACT_STRING_ARRAY JSON_EXTRACT_INT JSON_EXTRACT_BIGINT
		JSON_EXTRACT_DOUBLE JSON_EXTRACT_BOOL JSONB_EXTRACT_STRING JSONB_PATH_QUERY JSONB_PATH_QUERY_FIRST
		JSONB_PATH_QUERY_ARRAY VARIANT_GET TRY_VARIANT_GET OPENJSON JSON_TABLE`,
	readsKeys: `JSON_EXTRACT_PATH JSON_EXTRACT_PATH_TEXT JSONB_EXTRACT_PATH JSONB_EXTRACT_PATH_TEXT JSONEXTRACT
		JSONEXTRACTSTRING JSONEXTRACTINT JSONEXTRACTUINT JSONEXTRACTFLOAT JSONEXTRACTBOOL JSONEXTRACTRAW
		JSONEXTRACTARRAYRAW JSONHAS SIMPLEJSONHAS SIMPLEJSONEXTRACTSTRING SIMPLEJSONEXTRACTINT SIMPLEJSONEXTRACTUINT
		SIMPLEJSONEXTRACTFLOAT SIMPLEJSONEXTRACTBOOL SIMPLEJSONEXTRACTRAW VISITPARAMHAS VISITPARAMEXTRACTSTRING
		VISITPARAMEXTRACTINT VISITPARAMEXTRACTUINT VISITPARAMEXTRACTFLOAT VISITPARAMEXTRACTBOOL VISITPARAMEXTRACTRAW`,
	readsKey: `ELEMENT_AT TRY_ELEMENT_AT GET GET_IGNORE_CASE STRUCT_EXTRACT STRUCT_ELEMENT MAP_EXTRACT MAP_EXTRACT_VALUE
		LIST_EXTRACT LIST_ELEMENT ARRAY_EXTRACT ARRAYELEMENT TUPLEELEMENT JSON_ARRAY_GET MAPLOOKUP
		JSON_EXTRACT_ARRAY_ELEMENT_TEXT`,
	testsPath: `JSON_EXISTS JSON_PATH_EXISTS JSONB_PATH_EXISTS JSON_LENGTH JSON_ARRAY_LENGTH JSON_SIZE JSON_KEYS
		JSON_TYPE JSON_EACH JSON_TREE JSON_CONTAINS JSON_CONTAINS_PATH`,
	testsKeys: `JSONLENGTH JSONTYPE JSONEXTRACTKEYS MAPCONTAINS MAP_CONTAINS MAP_CONTAINS_KEY`,
	foldsElements: `REDUCE AGGREGATE EXISTS FORALL ANY_MATCH ALL_MATCH NONE_MATCH ARRAYEXISTS ARRAYALL ARRAYCOUNT
		ARRAYSUM ARRAYAVG ARRAYMIN ARRAYMAX ARRAYFIRSTINDEX`,
	filtersEntries: `MAP_FILTER MAPFILTER`,
	fillsRecord:    `JSON_POPULATE_RECORD JSONB_POPULATE_RECORD JSON_POPULATE_RECORDSET JSONB_POPULATE_RECORDSET`,
	readsTuple:     `JSON_TUPLE`,
	picksKeys:      `OBJECT_PICK MAP_PICK`,
	mapsElements:   `TRANSFORM LIST_TRANSFORM ARRAY_TRANSFORM LIST_APPLY ARRAY_APPLY ARRAY_MAP ARRAYMAP ZIP_WITH`,
	keepsFirst: `ANY_VALUE ARBITRARY ANY ANYLAST FIRST LAST FIRST_VALUE LAST_VALUE NTH_VALUE LAG LEAD MAX_BY MIN_BY
		ARG_MAX ARG_MIN ARGMAX ARGMIN SLICE ARRAY_SLICE LIST_SLICE ARRAYSLICE ARRAY_DISTINCT LIST_DISTINCT ARRAY_COMPACT
		ARRAY_REVERSE LIST_REVERSE SHUFFLE ARRAY_CONCAT_AGG ARRAY_UNION_AGG ARRAY_FLATTEN ARRAYFLATTEN JSON_STRIP_NULLS
		JSONB_STRIP_NULLS JSON_UNQUOTE STRIP_NULL_VALUE AS_OBJECT AS_ARRAY
		TO_ARRAY ASSUMENOTNULL ARRAYREVERSE ARRAYDISTINCT`,
	dropsFields: `DROPFIELDS OBJECT_DELETE MAP_DELETE JSON_REMOVE`,
	keepsAll: `ARRAY_CONCAT ARRAY_CAT ARRAYCONCAT LIST_CONCAT LIST_CAT ARRAY_UNION ARRAY_APPEND ARRAY_PREPEND
		LIST_APPEND LIST_PREPEND JSON_MERGE JSON_MERGE_PATCH JSON_MERGE_PRESERVE STRUCT_CONCAT
		JSON_PATCH MAPCONCAT`,
	mergesMaps:   `MAP_CONCAT MAP_CAT MAPUPDATE`,
	concatenates: `CONCAT`,
	ordersFirst:  `MIN MAX SORT_ARRAY ARRAY_SORT LIST_SORT ARRAYSORT`,
	takesElement: `UNNEST EXPLODE EXPLODE_OUTER POSEXPLODE POSEXPLODE_OUTER INLINE INLINE_OUTER FLATTEN ARRAYJOIN
		ARRAY_FIRST ARRAY_LAST JSON_ARRAY_ELEMENTS JSONB_ARRAY_ELEMENTS JSON_ARRAY_ELEMENTS_TEXT
		JSONB_ARRAY_ELEMENTS_TEXT EXPLODE_JSON_ARRAY_STRING EXPLODE_JSON_ARRAY_JSON JSON_TO_RECORD JSONB_TO_RECORD
		JSON_TO_RECORDSET JSONB_TO_RECORDSET`,
	collectsFirst: `ARRAY_AGG ARRAYAGG COLLECT_LIST COLLECT_SET COLLECT LIST GROUPARRAY GROUPUNIQARRAY ARRAY_UNIQUE_AGG
		JSON_AGG JSONB_AGG JSON_ARRAYAGG JSON_GROUP_ARRAY ARRAY_REPEAT`,
	collectsAll: `ARRAY ARRAY_CONSTRUCT ARRAY_CONSTRUCT_COMPACT LIST_VALUE LIST_PACK JSON_ARRAY JSON_BUILD_ARRAY
		JSONB_BUILD_ARRAY`,
	convertsJSON: `TO_JSON TO_JSONB TO_JSON_STRING TOJSONSTRING ROW_TO_JSON ARRAY_TO_JSON JSON JSONB JSON_FORMAT
		JSON_PARSE JSON_SERIALIZE JSON_STRING PARSE_JSON TRY_PARSE_JSON TO_VARIANT TO_VARIANT_OBJECT TO_OBJECT
		JSON_PRETTY JSONB_PRETTY`,
	parsesBySchema: `FROM_JSON FROM_JSON_STRICT JSON_TRANSFORM JSON_TRANSFORM_STRICT FROM_CSV`,
	packsArguments: `STRUCT STRUCT_PACK ROW TUPLE ARRAYS_ZIP ARRAYZIP LIST_ZIP ZIP`,
	pairsToStruct:  `NAMED_STRUCT`,
	pairsToJSON: `OBJECT_CONSTRUCT OBJECT_CONSTRUCT_KEEP_NULL OBJECT JSON_OBJECT JSON_BUILD_OBJECT
		JSONB_BUILD_OBJECT`,
	pairsToMap: `MAP MAP_FROM_ARRAYS MAP_FROM_ENTRIES`,
	setsFields: `STRUCT_INSERT STRUCT_UPDATE WITHFIELD OBJECT_INSERT MAP_INSERT JSON_SET JSONB_SET JSONB_SET_LAX
		JSON_REPLACE JSON_MODIFY`,
	addsFields: `JSON_INSERT JSONB_INSERT JSON_ARRAY_APPEND JSON_ARRAY_INSERT`,
	stacksRows: `STACK`,
})

// byFunction returns the nesting of each function in some lists.
func byFunction(lists map[nesting]string) map[string]nesting {
	m := map[string]nesting{}
	for n, list := range lists {
		for name := range strings.FieldsSeq(list) {
			m[name] = n
		}
	}
	return m
}

func isLambda(e syntax.Expr) bool {
	_, ok := e.(*syntax.Lambda)
	return ok
}

// walkNestedCall is walkArgs for the functions in nestings. It returns false if it has not added the call.
func (e evaluator) walkNestedCall(x *syntax.Call, name string, role, inner Kind) bool {
	n := nestings[name]
	if n == 0 || len(x.Args) == 0 && !(x.Star && n == pairsToJSON) ||
		slices.ContainsFunc(x.Args, isLambda) != (n >= foldsElements && n <= mapsElements) {
		return false
	}
	losesFields := (n == dropsFields || n == setsFields) && role&Direct != 0
	if n > mapsElements && role != Identity && !losesFields { // the result has all arguments, and is used as a whole
		return false
	}
	v := e.call(x, name, n)
	switch {
	case role != Identity:
		e.addNested(v, inner, e.to)
	case n >= packsArguments && n <= pairsToMap: // a field is a copy of its argument
		e.addNested(v, Identity, e.to)
	default:
		e.addKept(v, role, inner, e.to)
	}
	return true
}

// call returns the value of a call of one of nestings.
func (e evaluator) call(x *syntax.Call, name string, n nesting) nested {
	switch n {
	case mapsElements:
		return e.mapElements(x.Args)
	case foldsElements:
		return e.foldElements(x.Args)
	case filtersEntries:
		return e.filterEntries(x.Args)
	case fillsRecord:
		values := e.values(x.Args)
		for i := range values {
			values[i].shape = nil // the keys are matched by name with a type that is not known
		}
		return e.oneOf(Transformation, values...)
	case mergesMaps:
		args := slices.Clone(x.Args)
		slices.Reverse(args)
		values := e.values(args)
		e.overrideKeys(args, values)
		return e.oneOf(Transformation, values...)
	case concatenates:
		return e.concatenation(e.values(x.Args))
	case keepsAll, collectsAll:
		acc := e.acquire()
		acc.byName = name == "STRUCT_CONCAT" || strings.HasPrefix(name, "JSON")
		e.walkKept(e.scope, Identity, Transformation, e.in, acc, x.Args...)
		if n == collectsAll {
			return e.collect(acc, e.to).inArrays(1)
		}
		return e.collect(acc, e.to)
	case packsArguments:
		return e.pack(x, name)
	case pairsToStruct:
		return e.pairs(x, structShape)
	case pairsToJSON:
		return e.pairs(x, jsonShape)
	case pairsToMap:
		return e.pairs(x, mapShape)
	case setsFields, addsFields:
		return e.update(x, n == setsFields)
	case stacksRows:
		return e.stack(x.Args)
	case takesElement:
		return e.element(x, name)
	}

	// The others work on their first argument, which may be a whole row: to_json(t.*).
	var v nested
	if row := e.wholeRow(x.Args[0]); n == convertsJSON && row != nil {
		v = e.pack(&syntax.Call{Args: []syntax.Expr{row}}, "STRUCT")
	} else {
		v = e.value(x.Args[0])
	}
	rest := x.Args[1:]
	switch n {
	case readsPath, readsKeys, readsKey, readsTuple:
		return e.read(v, rest, name, n)
	case testsPath:
		return e.whole(e.testedPart(v, rest, name))
	case testsKeys:
		return e.whole(e.subscripts(v, rest))
	case picksKeys:
		return e.pick(v, rest)
	case dropsFields:
		v = e.without(v, droppedPaths(rest))
	case ordersFirst:
		v = e.ordered(v)
	case collectsFirst:
		v = v.inArrays(1)
	case convertsJSON:
		v = v.asJSON(&shape{kind: jsonShape})
	case parsesBySchema:
		if name == "FROM_CSV" || e.rules.name == "oracle" { // its JSON_TRANSFORM has a list of edits
			v = e.whole(v)
		}
		if keys := literalKeys(first(rest)); keys != nil && e.rules.name == "duckdb" { // '{"a": "INT"}'
			v = e.pickNamed(v, keys)
			v.shape = nil // it is a struct, and the keys are not in its order
			break
		}
		v = e.parsed(v, e.shapeOfSchema(first(rest)))
	}
	return e.choose(v, rest...)
}

// read returns the part of a value that the other arguments of a function select.
func (e evaluator) read(v nested, args []syntax.Expr, name string, n nesting) nested {
	switch {
	case len(args) == 0:
		return v
	case n == readsTuple && len(args) > 1:
		b := e.newBuilder(structShape)
		for i, key := range args {
			b.add(shapeField{name: "c" + strconv.Itoa(i)}, e.subscript(v, key))
		}
		return b.finish()
	case name == "TUPLEELEMENT" && isNumeric(args[0]):
		return e.choose(e.fieldByPosition(v, args[0].Range().In(e.text)), args...)
	case n == readsKey || n == readsTuple:
		if key, ok := constantKey(args[0]); ok && len(args) == 1 && fieldFunctions[name] {
			e.noteSelection(v, key, args[0], false)
		}
		return e.choose(e.subscript(v, args[0]), args[1:]...)
	case name == "JSON_EXTRACT": // it can have several paths
		return e.paths(v, args)
	case n == readsPath || e.rules.name == "snowflake" || e.rules.name == "duckdb":
		return e.choose(e.path(v, args[0]), args[1:]...)
	case name == "JSONEXTRACT":
		args = args[:len(args)-1] // the type
	case len(args) == 1 && elementsOf(args[0]) != nil: // VARIADIC
		args = elementsOf(args[0])
	}
	return e.subscripts(v, args)
}

// testedPart returns the part of a value that a function of the kind testsPath looks at.
func (e evaluator) testedPart(v nested, args []syntax.Expr, name string) nested {
	pathsComeLast := strings.HasPrefix(name, "JSON_CONTAINS")
	switch {
	case pathsComeLast && len(args) > 1:
		return e.choose(e.paths(v, args[1:]), args[0])
	case pathsComeLast || len(args) == 0 || e.rules.name == "bigquery": // its JSON_KEYS has only options
		return e.choose(v, args...)
	}
	return e.choose(e.path(v, args[0]), args[1:]...)
}

// wholeRow returns t.* for an argument that is a star, or in PostgreSQL the name of a table, and otherwise nil.
func (e evaluator) wholeRow(x syntax.Expr) *syntax.Star {
	if ref, ok := x.(*syntax.Ref); ok && e.rules.name == "postgres" && e.scope != nil && len(ref.Parts) == 1 {
		b := e.scope.findTable(e.resolver, ref.Parts)
		if b != nil && b.alias == "" && b.rel.table >= 0 && isOpen(b.rel) && !e.startsWithColumn(ref.Parts, e.scope) {
			return &syntax.Star{Span: ref.Span, Qualifier: ref.Parts}
		}
	}
	star, _ := x.(*syntax.Star)
	return star
}

// ordered returns what is picked from values or arranged by comparing them, in which all fields of a struct take part.
func (e evaluator) ordered(v nested) nested {
	if !v.shape.hasFields() || slices.ContainsFunc(v.deps, dep.keepsFields) {
		return nested{e.whole(v).deps, v.shape, v.masked}
	}
	acc := e.acquire()
	e.addNested(v, Identity, acc)
	e.addNested(v, Conditional, acc)
	return e.collect(acc, nil)
}

// element returns an element of the array that a generator takes. The entries of a map depend on all of that.
func (e evaluator) element(x *syntax.Call, name string) nested {
	input := max(slices.IndexFunc(x.Names, func(n string) bool { return strings.EqualFold(n, "input") }), 0)
	v := e.value(x.Args[min(input, len(x.Args)-1)])
	for i, a := range x.Args {
		option := strings.ToUpper(argumentName(x, i))
		text := strings.ToUpper(a.Range().In(e.text))
		switch {
		case i == input || option == "OUTER" || text == "FALSE" || option == "MODE" && text != "'OBJECT'":
		case name == "UNNEST" && option != "":
		case name == "FLATTEN" && (option == "PATH" || option == "" && i == 1):
			v = e.path(v, a)
		default:
			v = e.choose(e.whole(v), a)
		}
	}
	switch {
	case v.shape.isMap() || name == "FLATTEN" && v.shape.isObject():
		v = e.whole(v)
		v.shape = &shape{flags: isEntry}
	case name == "UNNEST" && v.shape.isObject():
		v.shape = v.shape.with(isUnnested)
	}
	return v.inArrays(-1)
}

// stack returns a row of stack(n, …), which divides its other arguments among n rows.
func (e evaluator) stack(args []syntax.Expr) nested {
	rows := ordinalIndex(args[0]) + 1
	if rows <= 0 {
		return e.choose(nested{}, args...)
	}
	width := (len(args) - 1 + rows - 1) / rows
	if width <= 1 {
		return e.oneOf(Identity, e.values(args[1:])...)
	}
	b := e.newBuilder(structShape)
	for i, a := range args[1:] {
		e.addItem(b, "col"+strconv.Itoa(i%width), a)
	}
	return b.finish()
}
