package migration

import (
	"strings"

	"headwater/ingest/internal/program/eval"
)

// A field is one of a model.
type field struct {
	// id stays the same when the field is renamed or altered.
	id   int
	name string
	// column is db_column, or empty. typ is empty for a relation, which has that of the field it refers to.
	column, typ string
	// foreignClass is the class if that is of another library than Django, and so may have any type.
	foreignClass string
	// isGuessed is set if typ is only named after a class that is not known.
	isGuessed                           bool
	kind                                fieldKind
	isNull, hasDefault, isKey, isUnique bool
	// to is the related model as the migration names it, and target as the state does. toField may be empty.
	to, toField string
	target      modelKey
	// table is db_table of a many-to-many field.
	table string
}

type fieldKind int

const (
	plainField fieldKind = iota
	foreignKey
	manyToMany
	// virtualField has neither a column nor a table, as a many-to-many field with its own through model.
	virtualField
)

// fieldTypes has the types in PostgreSQL for the fields of Django that have no size.
var fieldTypes = map[string]string{
	"AutoField": "integer", "BigAutoField": "bigint", "SmallAutoField": "smallint", "IntegerField": "integer",
	"BigIntegerField": "bigint", "SmallIntegerField": "smallint", "PositiveIntegerField": "integer",
	"PositiveBigIntegerField": "bigint", "PositiveSmallIntegerField": "smallint", "BinaryField": "bytea",
	"BooleanField": "boolean", "NullBooleanField": "boolean", "DateField": "date", "TimeField": "time",
	"DateTimeField": "timestamp with time zone", "DurationField": "interval", "FloatField": "double precision",
	"GenericIPAddressField": "inet", "IPAddressField": "inet", "JSONField": "jsonb", "TextField": "text",
	"UUIDField": "uuid", "HStoreField": "hstore", "SearchVectorField": "tsvector", "CITextField": "citext",
	"CICharField": "citext", "CIEmailField": "citext", "IntegerRangeField": "int4range",
	"BigIntegerRangeField": "int8range", "DecimalRangeField": "numrange", "DateRangeField": "daterange",
	"DateTimeRangeField": "tstzrange",
}

// textLengths has the default lengths of the fields that are stored as varchar. 0 is none.
var textLengths = map[string]int{
	"CharField": 0, "CommaSeparatedIntegerField": 0, "EmailField": 254, "URLField": 200, "SlugField": 50,
	"FileField": 100, "ImageField": 100, "FilePathField": 100,
}

// otherFields are those whose columns take more than a look at a table.
const otherFields = "DecimalField ArrayField GeneratedField ForeignKey OneToOneField ManyToManyField ForeignObject " +
	"CompositePrimaryKey"

func isDjangoField(class string) bool {
	_, isText := textLengths[class]
	return isText || fieldTypes[class] != "" || isAmong(class, otherFields)
}

// baseClass returns the field of Django that a class is or, by its name, extends. It is empty if there is none.
func baseClass(o *object) string {
	for i := range len(o.class) {
		if isDjangoField(o.class[i:]) {
			return o.class[i:]
		}
	}
	switch hasTarget := o.args.Get(-1, "to") != nil; {
	case hasTarget && o.args.Get(-1, "on_delete") != nil:
		return "ForeignKey"
	case hasTarget:
		return "ManyToManyField"
	}
	return ""
}

// readField reads the definition of a field. s receives its problem.
func (p *project) readField(h *host, name string, v eval.Value, s *script) *field {
	f := &field{name: name, typ: unknownType, isGuessed: true, isNull: true}
	o := objectOf(v)
	if o == nil {
		s.doubt("the field %s is only known when the migration runs", name)
		return f
	}

	// Read the options that all fields have.
	a, class := o.args, baseClass(o)
	f.column = h.text(a.Get(-1, "db_column"))
	f.isNull = a.Get(-1, "null") == true || class == "NullBooleanField" || class == "GeneratedField"
	f.isKey, f.isUnique = a.Get(-1, "primary_key") == true, a.Get(-1, "unique") == true
	f.hasDefault = a.Get(-1, "db_default") != nil || strings.HasSuffix(class, "AutoField")

	switch class {
	case "ForeignKey", "OneToOneField":
		f.kind, f.to, f.toField = foreignKey, p.related(h, a.Get(0, "to")), h.text(a.Get(-1, "to_field"))
		f.typ, f.isGuessed = "", false
	case "ManyToManyField":
		f.kind, f.to, f.table = manyToMany, p.related(h, a.Get(0, "to")), h.text(a.Get(-1, "db_table"))
		if a.Get(-1, "through") != nil {
			f.kind = virtualField
		}
	case "ForeignObject", "CompositePrimaryKey":
		f.kind = virtualField
	default:
		f.typ, f.isGuessed = h.fieldType(v, 0)
		if library, _, _ := strings.Cut(o.path, "."); library != "django" {
			f.foreignClass = strings.TrimPrefix(library+"."+o.class, ".")
		}
	}
	return f
}

// related returns the name of the model that a relation leads to. A setting is taken to be that of the user model.
func (p *project) related(h *host, v eval.Value) string {
	if u, ok := v.(*eval.Unknown); ok && u.Member == "AUTH_USER_MODEL" {
		return p.userModel
	}
	return h.text(v)
}

// inheritedType represents the result of db_type in a class of Django, which a subclass may pass on.
const inheritedType = "(inherited type)"

// fieldType returns the type in PostgreSQL for a field that is no relation, and whether that is only a guess.
func (h *host) fieldType(v eval.Value, depth int) (typ string, isGuessed bool) {
	const deepest = 5
	o := objectOf(v)
	if o == nil || depth > deepest {
		return unknownType, true
	}
	a, class, name := o.args, baseClass(o), o.class

	// A class of the repository may choose its type itself.
	if instance, ok := v.(*eval.Instance); ok {
		name = instance.ClassName()
		if h.m.HasMember(instance, "db_type") {
			typ = h.resultOf(instance, "db_type", h.connection)
			if typ != inheritedType {
				if typ == "" || strings.Contains(typ, inheritedType) {
					return strings.ToLower(name), true
				}
				return typ, false
			}
		}
		if h.m.HasMember(instance, "get_internal_type") {
			class = h.resultOf(instance, "get_internal_type")
		}
	}
	length, isText := textLengths[class]
	switch size := a.Get(-1, "max_length"); {
	case isText && size == nil && length > 0:
		return sized("varchar", length), false
	case isText:
		return sized("varchar", size), eval.IsUnknown(eval.Known(size))
	case class == "DecimalField":
		return sized("numeric", a.Get(2, "max_digits"), a.Get(3, "decimal_places")), false
	case class == "ArrayField":
		typ, isGuessed = h.fieldType(a.Get(0, "base_field"), depth+1)
		return typ + "[]", isGuessed
	case class == "GeneratedField":
		return h.fieldType(a.Get(-1, "output_field"), depth+1)
	case fieldTypes[class] != "":
		return fieldTypes[class], false
	}
	return sized(strings.ToLower(name), a.Get(-1, "max_length")), true
}

// resultOf returns the string that a method returns, or an empty one if that is not known.
func (h *host) resultOf(instance *eval.Instance, method string, args ...eval.Value) (text string) {
	h.m.Try(func() { text = h.text(h.m.Call(h.m.Attribute(instance, method), eval.Positional(args...))) })
	if eval.IsVague(text) {
		return ""
	}
	return text
}
