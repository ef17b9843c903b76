// Package executor executes GraphQL operations over Go values, as an ExecutableSchema of gqlgen.
//
// gqlgen would generate several functions for each field of the schema. This package takes a table instead, which says
// what each field is bound to, and reads the fields by reflection. Middleware, contexts, concurrency, errors and the
// propagation of null are those of gqlgen's runtime, so its handlers and extensions work as they do with generated
// code. Directives are not called.
//
// The table holds method expressions and not the names of methods. A program that looks up methods by name keeps every
// exported method of every type in its binary.
package executor

import (
	"context"
	"fmt"
	"reflect"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2/ast"
)

// Bindings say which Go types, methods and struct fields stand behind the types of a schema.
type Bindings struct {
	// Objects has all object types, including those of introspection.
	Objects []Object
	// Inputs has all input object types.
	Inputs []Input
	// Enums has the enums whose Go types neither are strings nor marshal themselves.
	Enums []Enum
}

// An Object binds an object type.
type Object struct {
	Name string
	// Go is a nil pointer to the Go type. For Query, Mutation and Subscription it is a function that takes the root of
	// the resolvers (see Schema.Executable), and returns the receiver of the methods.
	Go     any
	Fields []Field
}

// A Field binds a field of an object type or of an input type.
type Field struct {
	Name string
	// Go is the name of a struct field, or a method expression. After its receiver, the method takes an optional
	// context and then Args. It returns the value and, optionally, an error.
	Go any
	// Args are the names of the arguments, in the order of the method's parameters.
	Args []string
	// Stream is set for a field of Subscription, whose method returns a <-chan T. It is Stream[T].
	Stream StreamFunc
}

// An Input binds an input object type to a struct.
type Input struct {
	Name   string
	Fields []Field

	goType reflect.Type
	// index makes a function that returns the Go type available to graphql.UnmarshalNamedInputFromContext.
	index func(unmarshalFunc) graphql.InputUnmarshaler
}

// NewInput binds the input object type with the given name to T.
func NewInput[T any](name string, fields []Field) Input {
	index := func(unmarshal unmarshalFunc) graphql.InputUnmarshaler {
		return graphql.NewInputUnmarshaler(name, func(ctx context.Context, raw any) (T, error) {
			var v T
			err := unmarshal(ctx, raw, reflect.ValueOf(&v).Elem())
			return v, err
		})
	}
	return Input{Name: name, Fields: fields, goType: reflect.TypeFor[T](), index: index}
}

// An Enum binds the values of an enum to Go constants of one type.
type Enum struct {
	Name   string
	Values map[string]any
}

// A Schema is a GraphQL schema with its bindings. It is immutable.
type Schema struct {
	definition *ast.Schema
	objects    map[string]*object
	inputs     map[string]*input
	enums      map[string]Enum
	inputIndex *graphql.InputUnmarshalerIndex
}

// Compile prepares the execution of operations. It returns an error if a field of the schema is not bound, or is bound
// to something whose Go type does not fit.
func Compile(definition *ast.Schema, b Bindings) (*Schema, error) {
	s := &Schema{
		definition: definition,
		objects:    map[string]*object{},
		inputs:     map[string]*input{},
		enums:      map[string]Enum{},
	}

	// Types refer to each other, so all are declared before any field is compiled.
	for _, e := range b.Enums {
		s.enums[e.Name] = e
	}
	for _, in := range b.Inputs {
		s.inputs[in.Name] = &input{name: in.Name, goType: in.goType}
	}
	for _, o := range b.Objects {
		if err := s.declareObject(o); err != nil {
			return nil, err
		}
	}
	for name, d := range definition.Types {
		if d.Kind == ast.Object && s.objects[name] == nil || d.Kind == ast.InputObject && s.inputs[name] == nil {
			return nil, fmt.Errorf("the type %s is not bound", name)
		}
	}

	// Compile the fields.
	var unmarshalers []graphql.InputUnmarshaler
	for _, in := range b.Inputs {
		if err := s.compileInput(in); err != nil {
			return nil, err
		}
		unmarshalers = append(unmarshalers, in.index(s.inputs[in.Name].unmarshal))
	}
	s.inputIndex = graphql.NewInputUnmarshalerIndex(unmarshalers...)
	for _, o := range b.Objects {
		if err := s.compileObject(o); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// eachField calls compile for each field of a type with its binding, and adds the field's name to an error.
func (s *Schema) eachField(typeName string, bound []Field, compile func(*ast.FieldDefinition, Field) error) error {
	definition := s.definition.Types[typeName]
	if definition == nil {
		return fmt.Errorf("the schema has no type %s", typeName)
	}
	byName := map[string]Field{}
	for _, f := range bound {
		byName[f.Name] = f
	}
	for _, d := range definition.Fields {
		f, ok := byName[d.Name]
		if !ok {
			return fmt.Errorf("%s.%s is not bound", typeName, d.Name)
		}
		if err := compile(d, f); err != nil {
			return fmt.Errorf("%s.%s: %w", typeName, d.Name, err)
		}
	}
	return nil
}

// structField returns the exported field of a struct that a binding names.
func structField(t reflect.Type, f Field) (reflect.StructField, error) {
	if name, ok := f.Go.(string); ok && t.Kind() == reflect.Struct {
		if found, ok := t.FieldByName(name); ok && found.IsExported() {
			return found, nil
		}
	}
	return reflect.StructField{}, fmt.Errorf("%v has no exported field %v", t, f.Go)
}

func mismatch(t *ast.Type, goType reflect.Type) error {
	return fmt.Errorf("%v cannot be bound to the Go type %v", t, goType)
}
