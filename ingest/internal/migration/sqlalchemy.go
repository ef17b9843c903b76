package migration

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"headwater/ingest/internal/program/eval"
)

// integerTypes are those that SQLAlchemy makes a serial if they are the primary key.
const integerTypes = "integer bigint smallint"

// createTable translates the arguments of create_table, or those of a Table.
func (h *host) createTable(a eval.Args, ifNotExists bool) {
	var columns []column
	var keys []string
	isManual := map[string]bool{} // the columns without autoincrement
	for _, v := range a.From(1).List {
		switch o := objectOf(v); {
		case o != nil && o.class == "PrimaryKeyConstraint":
			keys = h.texts(eval.ListOf(o.args.List...))
		case o != nil && (strings.HasSuffix(o.class, "Constraint") || isAmong(o.class, "Index MetaData")):
		default:
			if c, ok := h.column(v); ok {
				columns, isManual[c.name] = append(columns, c), o.args.Get(-1, "autoincrement") == false
			}
		}
	}
	for i := range columns {
		c := &columns[i]
		c.notNull = c.notNull || slices.Contains(keys, c.name)
		isSerial := slices.Equal(keys, []string{c.name}) && isAmong(c.typ, integerTypes) && !isManual[c.name]
		c.hasDefault = c.hasDefault || isSerial
	}
	h.script().createTable(h.tableIn(a, 0, "table_name"), columns, ifNotExists)
}

// column returns the definition of a Column, or records a problem.
func (h *host) column(v eval.Value) (c column, ok bool) {
	o := objectOf(v)
	if o == nil || o.class != "Column" {
		h.script().doubt("a column is only known when the migration runs")
		return c, false
	}
	a := o.args
	c.name = h.text(a.Get(0, "name"))
	c.typ, _ = h.sqlType(a.Get(1, "type_"), 0)
	nullable, isStated := eval.Known(a.Get(-1, "nullable")).(bool)
	isKey := a.Get(-1, "primary_key") == true
	c.notNull = isKey
	if isStated {
		c.notNull = !nullable
	}
	isSerial := isKey && isAmong(c.typ, integerTypes) && a.Get(-1, "autoincrement") != false
	c.hasDefault = a.Get(-1, "server_default") != nil || isSerial
	for _, item := range a.List {
		if part := objectOf(item); part != nil && isAmong(part.class, "Identity Computed DefaultClause") {
			c.hasDefault = true
		}
	}
	return c, true
}

// genericTypes has the types in PostgreSQL for those classes of SQLAlchemy that are named otherwise.
var genericTypes = map[string]string{
	"String": "varchar", "Unicode": "varchar", "AutoString": "varchar", "UnicodeText": "text",
	"BigInteger": "bigint", "SmallInteger": "smallint", "DateTime": "timestamp", "LargeBinary": "bytea",
	"Binary": "bytea", "PickleType": "bytea", "Double": "double precision", "DOUBLE_PRECISION": "double precision",
}

// sqlType returns the type in SQL for one of SQLAlchemy. If that is not known, it is named after its class.
func (h *host) sqlType(v eval.Value, depth int) (typ string, isKnown bool) {
	const deepest = 10
	if depth > deepest {
		return unknownType, false
	}
	switch x := v.(type) {
	case *eval.Class:
		return h.sqlType(h.m.Call(x, eval.Args{}), depth+1)
	case *eval.Unknown:
		if x.Path != "" && isClassName(x.Member) {
			return h.libraryType(&object{path: x.Path, class: x.Member}, depth)
		}
	case *object:
		return h.libraryType(x, depth)
	case *eval.Instance:
		return h.decoratedType(x, depth)
	}
	return unknownType, false
}

// decoratedType is sqlType for an instance of a class of the repository, which may be a TypeDecorator.
func (h *host) decoratedType(x *eval.Instance, depth int) (typ string, isKnown bool) {
	if h.m.HasMember(x, "load_dialect_impl") {
		dialect := eval.Positional(h.connection.Fields["dialect"])
		var chosen eval.Value
		h.m.Try(func() { chosen = h.m.Call(h.m.Attribute(x, "load_dialect_impl"), dialect) })
		if typ, isKnown = h.sqlType(chosen, depth+1); isKnown {
			return typ, true
		}
	}
	base := objectOf(x)
	if !h.m.HasMember(x, "impl") {
		return h.sqlType(x.Base, depth+1)
	}
	impl := h.m.Attribute(x, "impl")
	if class, ok := impl.(*eval.Unknown); ok && base != nil { // the class gets the arguments of the decorator
		impl = h.m.Call(class, base.args)
	}
	return h.sqlType(impl, depth+1)
}

// libraryType is sqlType for an object.
func (h *host) libraryType(o *object, depth int) (typ string, isKnown bool) {
	a := o.args
	name := cmp.Or(genericTypes[o.class], strings.ToLower(o.class))
	top, _, _ := strings.Cut(o.path, ".")
	if !isAmong(top, "sqlalchemy sqlmodel") || isAmong(o.class, "ForeignKey TypeDecorator UserDefinedType") {
		return name, false
	}
	switch name {
	case "varchar", "char", "nvarchar", "nchar", "varbinary":
		return sized(name, a.Get(0, "length")), true
	case "numeric", "decimal":
		return sized(name, a.Get(0, "precision"), a.Get(1, "scale")), true
	case "float":
		const singlePrecision = 24 // bits
		if bits, ok := a.Get(0, "precision").(int); ok && bits <= singlePrecision {
			return "real", true
		}
		return "double precision", true
	case "timestamp", "time":
		name = sized(name, a.Get(-1, "precision"))
		if a.Get(0, "timezone") == true {
			name += " with time zone"
		}
	case "array":
		name, isKnown = h.sqlType(a.Get(0, "item_type"), depth+1)
		return name + "[]", isKnown
	case "enum":
		return h.enumType(a), true
	}
	return name, true
}

// enumType returns the name of an enumeration in the database, or else the type of its strings.
func (h *host) enumType(a eval.Args) string {
	if a.Get(-1, "native_enum") == false {
		longest := 0
		for _, label := range h.texts(eval.ListOf(a.List...)) {
			longest = max(longest, len(label))
		}
		return sized("varchar", cmp.Or(a.Get(-1, "length"), eval.Value(longest)))
	}
	name := h.text(a.Get(-1, "name"))
	if class, ok := a.Get(0).(*eval.Class); ok && name == "" {
		name = strings.ToLower(class.Name())
	}
	if name == "" || eval.IsVague(name) {
		return "enumeration"
	}
	return (&script{dialect: h.dialect}).quote(name)
}

// sized returns a type with those of some sizes that are numbers.
func sized(typ string, sizes ...eval.Value) string {
	var numbers []string
	for _, size := range sizes {
		if n, ok := eval.Known(size).(int); ok {
			numbers = append(numbers, fmt.Sprint(n))
		}
	}
	if numbers == nil {
		return typ
	}
	return typ + "(" + strings.Join(numbers, ", ") + ")"
}
