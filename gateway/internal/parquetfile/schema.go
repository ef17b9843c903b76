package parquetfile

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/parquet-go/parquet-go/deprecated"
	"github.com/parquet-go/parquet-go/encoding/thrift"
	"github.com/parquet-go/parquet-go/format"
)

// A schema has the tree of a file's fields in depth-first order, and a column for each leaf.
type schema struct {
	elements []format.SchemaElement
	columns  []*column
}

// levels place a value in its row. definition counts the optional fields and lists above it that are neither NULL nor
// empty. repetition is the depth of the list in which the value begins a further element, or 0 if it begins a row.
type levels struct{ repetition, definition uint8 }

// A position is where a field is in the schema: its path, and the highest levels of its values.
type position struct {
	path []string
	max  levels
}

func (p position) child(name string) position {
	return position{append(slices.Clone(p.path), name), p.max}
}

// A shredFunc adds the value of a field to the columns at or below the field.
type shredFunc func(v reflect.Value, at levels)

// addStruct adds a group with the fields of a struct.
func (s *schema) addStruct(group format.SchemaElement, t reflect.Type, at position) (shredFunc, error) {
	if t.NumField() == 0 {
		return nil, fmt.Errorf("%v has no fields", t)
	}
	group.NumChildren = thrift.New(int32(t.NumField()))
	s.elements = append(s.elements, group)
	var fields []shredFunc
	for f := range t.Fields() {
		tag := strings.Split(f.Tag.Get("parquet"), ",")
		if tag[0] == "" || !f.IsExported() {
			return nil, fmt.Errorf("%v.%s must be exported and have a name in the tag parquet", t, f.Name)
		}
		shred, err := s.addField(tag[0], tag[1:], f.Type, at)
		if err != nil {
			return nil, fmt.Errorf("%v.%s: %w", t, f.Name, err)
		}
		fields = append(fields, shred)
	}

	return func(v reflect.Value, at levels) {
		for i, shred := range fields {
			shred(v.Field(i), at)
		}
	}, nil
}

// addField adds a field of a group.
func (s *schema) addField(name string, options []string, t reflect.Type, parent position) (shredFunc, error) {
	element, at := format.SchemaElement{Name: name, RepetitionType: thrift.New(format.Required)}, parent.child(name)
	switch {
	case t.Kind() == reflect.Slice && slices.Contains(options, "list"):
		return s.addList(element, without(options, "list"), t, at)
	case t.Kind() != reflect.Pointer || !slices.Contains(options, "optional"):
		return s.addValue(element, options, t, at)
	}

	element.RepetitionType = thrift.New(format.Optional)
	at.max.definition++
	first := len(s.columns)
	shred, err := s.addValue(element, without(options, "optional"), t.Elem(), at)
	below := s.columns[first:]
	return func(v reflect.Value, at levels) {
		if v.IsNil() {
			addNulls(below, at)
		} else {
			shred(v.Elem(), levels{at.repetition, at.definition + 1})
		}
	}, err
}

// addList adds the three elements by which Parquet describes a list: the field, a repeated group, and its one field.
func (s *schema) addList(list format.SchemaElement, options []string, t reflect.Type, at position) (shredFunc, error) {
	list.NumChildren, list.ConvertedType = thrift.New[int32](1), thrift.New(deprecated.List)
	list.LogicalType.Value = &format.ListType{}
	s.elements = append(s.elements, list,
		format.SchemaElement{Name: "list", RepetitionType: thrift.New(format.Repeated), NumChildren: list.NumChildren})
	at = at.child("list")
	at.max = levels{at.max.repetition + 1, at.max.definition + 1}

	first := len(s.columns)
	shred, err := s.addField("element", options, t.Elem(), at)
	below, depth := s.columns[first:], at.max.repetition
	return func(v reflect.Value, at levels) {
		if v.Len() == 0 {
			addNulls(below, at)
		}
		for i := range v.Len() {
			shred(v.Index(i), levels{at.repetition, at.definition + 1})
			at.repetition = depth
		}
	}, err
}

// addValue adds a struct or a leaf. options must be exactly those that its type allows.
func (s *schema) addValue(e format.SchemaElement, options []string, t reflect.Type, at position) (shredFunc, error) {
	c := &column{position: at, encoding: format.Plain}
	var shred shredFunc
	switch option := strings.Join(options, ","); {
	case t == reflect.TypeFor[time.Time]() && option == "timestamp(microsecond)":
		c.physical, e.ConvertedType = format.Int64, thrift.New(deprecated.TimestampMicros)
		unit := format.TimeUnit{Value: &format.MicroSeconds{}}
		e.LogicalType.Value = &format.TimestampType{IsAdjustedToUTC: true, Unit: unit}
		shred = func(v reflect.Value, at levels) { c.addInt(v.Interface().(time.Time).UnixMicro(), at) }
	case t.Kind() == reflect.Struct && option == "":
		return s.addStruct(e, t, at)
	case t.Kind() == reflect.String && (option == "" || option == "dict"):
		c.physical, e.ConvertedType = format.ByteArray, thrift.New(deprecated.UTF8)
		e.LogicalType.Value = &format.StringType{}
		shred = func(v reflect.Value, at levels) { c.addString(v.String(), at) }
	case t.Kind() == reflect.Int64 && (option == "" || option == "delta"):
		c.physical, e.ConvertedType = format.Int64, thrift.New(deprecated.Int64)
		e.LogicalType.Value = &format.IntType{BitWidth: 64, IsSigned: true}
		shred = func(v reflect.Value, at levels) { c.addInt(v.Int(), at) }
	case t.Kind() == reflect.Int32 && option == "":
		c.physical, e.ConvertedType = format.Int32, thrift.New(deprecated.Int32)
		e.LogicalType.Value = &format.IntType{BitWidth: 32, IsSigned: true}
		shred = func(v reflect.Value, at levels) { c.addInt(v.Int(), at) }
	case t.Kind() == reflect.Bool && option == "":
		c.physical = format.Boolean
		shred = func(v reflect.Value, at levels) { c.addBool(v.Bool(), at) }
	default:
		return nil, fmt.Errorf("a %v with the options %q cannot be written", t, option)
	}

	if slices.Contains(options, "dict") {
		c.encoding = format.RLEDictionary
	} else if slices.Contains(options, "delta") {
		c.encoding = format.DeltaBinaryPacked
	}
	e.Type = thrift.New(c.physical)
	s.elements, s.columns = append(s.elements, e), append(s.columns, c)
	return shred, nil
}

func addNulls(columns []*column, at levels) {
	for _, c := range columns {
		c.addNull(at)
	}
}

func without(options []string, option string) []string {
	return slices.DeleteFunc(slices.Clone(options), func(o string) bool { return o == option })
}
