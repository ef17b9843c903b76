package executor

import (
	"context"
	"fmt"
	"reflect"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2/ast"
)

var unmarshalerType = reflect.TypeFor[graphql.Unmarshaler]()

// An unmarshalFunc converts a value as a query or its variables have it, and stores it in to, which is addressable and
// has the zero value. Errors have the path of ctx.
type unmarshalFunc func(ctx context.Context, raw any, to reflect.Value) error

// compileUnmarshal returns the function that converts values of the type t to goType.
func (s *Schema) compileUnmarshal(t *ast.Type, goType reflect.Type) (unmarshalFunc, error) {
	var unmarshal unmarshalFunc
	var err error
	switch in := s.inputs[t.NamedType]; {
	case goType.Kind() == reflect.Pointer:
		unmarshal, err = s.compileUnmarshal(t, goType.Elem())
		unmarshal = intoPointer(unmarshal)
	case t.Elem != nil && goType.Kind() == reflect.Slice:
		unmarshal, err = s.compileUnmarshal(t.Elem, goType.Elem())
		unmarshal = intoSlice(unmarshal)
	case in != nil && in.goType == goType:
		unmarshal = in.unmarshal
	case in == nil && t.Elem == nil:
		unmarshal = s.leafUnmarshaler(s.definition.Types[t.NamedType], goType)
	}

	switch {
	case err != nil:
		return nil, err
	case unmarshal == nil:
		return nil, mismatch(t, goType)
	case t.NonNull || !isNilable(goType):
		return unmarshal, nil
	}
	return func(ctx context.Context, raw any, to reflect.Value) error {
		if raw == nil {
			return nil
		}
		return unmarshal(ctx, raw, to)
	}, nil
}

// intoPointer returns a function that allocates the value which unmarshal fills.
func intoPointer(unmarshal unmarshalFunc) unmarshalFunc {
	return func(ctx context.Context, raw any, to reflect.Value) error {
		to.Set(reflect.New(to.Type().Elem()))
		return unmarshal(ctx, raw, to.Elem())
	}
}

// intoSlice returns the function for a list. In GraphQL, a single value may stand for a list that has only it.
func intoSlice(element unmarshalFunc) unmarshalFunc {
	return func(ctx context.Context, raw any, to reflect.Value) error {
		list := graphql.CoerceList(raw)
		to.Set(reflect.MakeSlice(to.Type(), len(list), len(list)))
		for i, v := range list {
			if err := element(graphql.WithPathContext(ctx, graphql.NewPathWithIndex(i)), v, to.Index(i)); err != nil {
				return err
			}
		}
		return nil
	}
}

// leafUnmarshaler returns the function for a scalar or an enum, or nil if goType cannot hold one.
func (s *Schema) leafUnmarshaler(d *ast.Definition, goType reflect.Type) unmarshalFunc {
	var read unmarshalFunc
	switch enum, isEnum := s.enums[d.Name]; {
	case isEnum && enum.hasType(goType):
		read = func(_ context.Context, raw any, to reflect.Value) error {
			name, err := graphql.UnmarshalString(raw)
			if constant, ok := enum.Values[name]; ok { // validation refuses other names
				to.Set(reflect.ValueOf(constant))
			}
			return err
		}
	case isEnum:
		return nil
	case reflect.PointerTo(goType).Implements(unmarshalerType):
		read = func(_ context.Context, raw any, to reflect.Value) error {
			return to.Addr().Interface().(graphql.Unmarshaler).UnmarshalGQL(raw)
		}
	case goType.Kind() != kindOf(d):
		return nil
	default:
		read = unmarshalBasic
	}
	return func(ctx context.Context, raw any, to reflect.Value) error {
		return graphql.ErrorOnPath(ctx, read(ctx, raw, to))
	}
}

// unmarshalBasic reads a value of one of the kinds that kindOf returns.
func unmarshalBasic(ctx context.Context, raw any, to reflect.Value) error {
	switch to.Kind() {
	case reflect.Bool:
		v, err := graphql.UnmarshalBoolean(raw)
		to.SetBool(v)
		return err
	case reflect.Int:
		v, err := graphql.UnmarshalInt(raw)
		to.SetInt(int64(v))
		return err
	case reflect.Float64:
		v, err := graphql.UnmarshalFloatContext(ctx, raw)
		to.SetFloat(v)
		return err
	}
	v, err := graphql.UnmarshalString(raw)
	to.SetString(v)
	return err
}

// An input is a compiled input object type.
type input struct {
	name   string
	goType reflect.Type
	fields []inputField
}

type inputField struct {
	name  string
	index []int // of the struct field
	// defaultValue is used if the field is missing. If it is nil, the struct field keeps its zero value.
	defaultValue any
	unmarshal    unmarshalFunc
}

// compileInput compiles the fields of a declared input type.
func (s *Schema) compileInput(b Input) error {
	in := s.inputs[b.Name]
	return s.eachField(b.Name, b.Fields, func(d *ast.FieldDefinition, f Field) error {
		member, err := structField(in.goType, f)
		if err != nil {
			return err
		}
		defaultValue, err := d.DefaultValue.Value(nil)
		if err != nil {
			return err
		}
		unmarshal, err := s.compileUnmarshal(d.Type, member.Type)
		in.fields = append(in.fields, inputField{d.Name, member.Index, defaultValue, unmarshal})
		return err
	})
}

// unmarshal is the unmarshalFunc of the type.
func (in *input) unmarshal(ctx context.Context, raw any, to reflect.Value) error {
	if raw == nil {
		return nil
	}
	given, ok := raw.(map[string]any)
	if !ok {
		return graphql.ErrorOnPath(ctx, fmt.Errorf("%s must be an object, not a %T", in.name, raw))
	}

	for _, f := range in.fields {
		v, ok := given[f.name]
		if !ok && f.defaultValue == nil {
			continue
		}
		if !ok {
			v = f.defaultValue
		}
		ctx := graphql.WithPathContext(ctx, graphql.NewPathWithField(f.name))
		if err := f.unmarshal(ctx, v, to.FieldByIndex(f.index)); err != nil {
			return err
		}
	}
	return nil
}
