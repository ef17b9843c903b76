package executor

import (
	"context"
	"fmt"
	"reflect"
	"slices"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2/ast"
)

// listWorkers is how many elements of one list are resolved at once. More than the number of cores would only wait.
const listWorkers = 32

var marshalerType = reflect.TypeFor[graphql.Marshaler]()

// A marshalFunc completes a value of one type: it resolves what is selected of it, and returns what writes the JSON. It
// returns graphql.Null if the value is null or has failed, and has then reported any error.
type marshalFunc func(ctx context.Context, e *execution, sel ast.SelectionSet, v reflect.Value) graphql.Marshaler

// compileMarshal returns the function for values of goType in a position of the type t.
func (s *Schema) compileMarshal(t *ast.Type, goType reflect.Type) (marshalFunc, error) {
	if t.Elem != nil {
		return s.compileList(t, goType)
	}
	var marshal marshalFunc
	switch d := s.definition.Types[t.NamedType]; {
	case d.IsLeafType():
		marshal = s.leafMarshaler(d, goType)
	case d.IsAbstractType() && goType.Kind() == reflect.Interface:
		marshal = s.abstractMarshaler(d)
	case d.Kind == ast.Object:
		marshal = s.objects[d.Name].marshaler(goType)
	}
	if marshal == nil {
		return nil, mismatch(t, goType)
	}
	if !isNilable(goType) {
		return marshal, nil
	}
	return func(ctx context.Context, e *execution, sel ast.SelectionSet, v reflect.Value) graphql.Marshaler {
		// A field's value has lost its interface type on the way through the middleware, and then is not nil.
		if v.Type() != goType || !v.IsNil() {
			return marshal(ctx, e, sel, v)
		}
		if t.NonNull {
			graphql.AddInvalidNullError(ctx, t.String())
		}
		return graphql.Null
	}, nil
}

func isNilable(t reflect.Type) bool {
	k := t.Kind()
	return k == reflect.Pointer || k == reflect.Interface || k == reflect.Slice || k == reflect.Map
}

// compileList returns the function for a list. A nil slice is null where that is allowed, and otherwise empty.
func (s *Schema) compileList(t *ast.Type, goType reflect.Type) (marshalFunc, error) {
	if goType.Kind() != reflect.Slice {
		return nil, mismatch(t, goType)
	}
	element, err := s.compileMarshal(t.Elem, goType.Elem())
	if err != nil {
		return nil, err
	}
	ofLeaves := s.definition.Types[t.Name()].IsLeafType()

	return func(ctx context.Context, e *execution, sel ast.SelectionSet, v reflect.Value) graphql.Marshaler {
		if !t.NonNull && v.IsNil() {
			return graphql.Null
		}
		var list graphql.Array
		if ofLeaves {
			list = make(graphql.Array, v.Len())
			for i := range list {
				list[i] = element(ctx, e, sel, v.Index(i))
			}
		} else {
			list = graphql.MarshalSliceConcurrently(ctx, v.Len(), listWorkers, !recoverPanics,
				func(ctx context.Context, i int) graphql.Marshaler {
					graphql.GetFieldContext(ctx).Result = v.Index(i).Addr().Interface()
					return element(ctx, e, sel, v.Index(i))
				})
		}
		if t.Elem.NonNull && slices.Contains(list, graphql.Marshaler(graphql.Null)) {
			return graphql.Null
		}
		return list
	}, nil
}

// marshaler returns the function for values of goType, or nil if they are not values of the object type. Methods get a
// pointer to a copy of a struct that is no pointer, since several goroutines may complete one value.
func (o *object) marshaler(goType reflect.Type) marshalFunc {
	switch {
	case o.resolver.IsValid():
		return nil
	case goType == o.goType:
		return o.marshal
	case goType == o.goType.Elem():
		return func(ctx context.Context, e *execution, sel ast.SelectionSet, v reflect.Value) graphql.Marshaler {
			pointer := reflect.New(goType)
			pointer.Elem().Set(v)
			return o.marshal(ctx, e, sel, pointer)
		}
	}
	return nil
}

// abstractMarshaler returns the function for an interface or a union, which finds the object type by the Go type.
func (s *Schema) abstractMarshaler(d *ast.Definition) marshalFunc {
	byType := map[reflect.Type]marshalFunc{}
	for _, possible := range s.definition.GetPossibleTypes(d) {
		if o := s.objects[possible.Name]; o != nil && !o.resolver.IsValid() {
			byType[o.goType], byType[o.goType.Elem()] = o.marshal, o.marshaler(o.goType.Elem())
		}
	}

	return func(ctx context.Context, e *execution, sel ast.SelectionSet, v reflect.Value) graphql.Marshaler {
		if v.Kind() == reflect.Interface {
			v = v.Elem()
		}
		if marshal := byType[v.Type()]; marshal != nil {
			if v.Kind() == reflect.Pointer && v.IsNil() {
				return graphql.Null
			}
			return marshal(ctx, e, sel, v)
		}
		if m, ok := v.Interface().(graphql.Marshaler); ok {
			return m
		}
		panic(fmt.Errorf("the Go type %v is bound to no type of %s", v.Type(), d.Name))
	}
}

// leafMarshaler returns the function for a scalar or an enum, or nil if goType cannot be written as one.
func (s *Schema) leafMarshaler(d *ast.Definition, goType reflect.Type) marshalFunc {
	base := goType
	if goType.Kind() == reflect.Pointer {
		base = goType.Elem()
	}
	var write func(context.Context, reflect.Value) graphql.Marshaler
	switch enum, isEnum := s.enums[d.Name]; {
	case isEnum && enum.hasType(base):
		names := map[any]string{}
		for name, constant := range enum.Values {
			names[constant] = name
		}
		write = func(_ context.Context, v reflect.Value) graphql.Marshaler {
			return graphql.MarshalString(names[v.Interface()])
		}
	case isEnum:
		return nil
	case base.Implements(marshalerType):
		write = func(_ context.Context, v reflect.Value) graphql.Marshaler { return v.Interface().(graphql.Marshaler) }
	case base.Kind() != kindOf(d):
		return nil
	default:
		write = marshalBasic
	}
	return func(ctx context.Context, _ *execution, _ ast.SelectionSet, v reflect.Value) graphql.Marshaler {
		return write(ctx, reflect.Indirect(v))
	}
}

// marshalBasic writes a value of one of the kinds that kindOf returns.
func marshalBasic(ctx context.Context, v reflect.Value) graphql.Marshaler {
	switch v.Kind() {
	case reflect.Bool:
		return graphql.MarshalBoolean(v.Bool())
	case reflect.Int:
		return graphql.MarshalInt(int(v.Int()))
	case reflect.Float64:
		return graphql.WrapContextMarshaler(ctx, graphql.MarshalFloatContext(v.Float()))
	}
	return graphql.MarshalString(v.String())
}

// kindOf returns the kind of Go type that a leaf needs unless the Go type marshals itself.
func kindOf(leaf *ast.Definition) reflect.Kind {
	switch leaf.Name {
	case "Boolean":
		return reflect.Bool
	case "Int":
		return reflect.Int
	case "Float":
		return reflect.Float64
	}
	return reflect.String
}

// hasType reports whether all constants of the enum have the type t.
func (e Enum) hasType(t reflect.Type) bool {
	for _, constant := range e.Values {
		if reflect.TypeOf(constant) != t {
			return false
		}
	}
	return true
}
