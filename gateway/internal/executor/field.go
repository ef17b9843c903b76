package executor

import (
	"context"
	"fmt"
	"reflect"
	"strings"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2/ast"
)

// recoverPanics has gqlgen's runtime turn the panic of a resolver into an error of its field.
const recoverPanics = true

var (
	contextType = reflect.TypeFor[context.Context]()
	errorType   = reflect.TypeFor[error]()
)

// A field is a compiled field of an object type.
type field struct {
	parent  *object
	nonNull bool
	// isResolver is set for the fields of root types, except for those of introspection.
	isResolver bool
	// concurrent is set if the field may block, and so runs in a goroutine of its own. Mutations never do.
	concurrent bool

	// index leads to the struct field that has the value. It is nil if a method returns the value.
	index        []int
	method       reflect.Value
	takesContext bool
	args         []argument
	stream       StreamFunc

	// goType is the type of the value, or of the events of a subscription.
	goType  reflect.Type
	marshal marshalFunc
	// valueType is the type of the value without list and non-null. valueObject is set if that is an object type.
	valueType   *ast.Definition
	valueObject *object
}

// An argument is a parameter of a field's method.
type argument struct {
	name      string
	goType    reflect.Type
	unmarshal unmarshalFunc
}

func (s *Schema) compileField(parent *object, d *ast.FieldDefinition, b Field) (*field, error) {
	f := &field{
		parent:      parent,
		nonNull:     d.Type.NonNull,
		isResolver:  parent.resolver.IsValid() && !strings.HasPrefix(d.Name, "__"),
		valueType:   s.definition.Types[d.Type.Name()],
		valueObject: s.objects[d.Type.Name()],
	}

	// Find where the value comes from, and its Go type.
	if method := reflect.ValueOf(b.Go); method.Kind() == reflect.Func {
		if err := s.bindMethod(f, d, method, b.Args); err != nil {
			return nil, err
		}
	} else if f.isResolver {
		return nil, fmt.Errorf("a field of %s must be bound to a method", parent.name)
	} else {
		member, err := structField(parent.goType.Elem(), b)
		if err != nil {
			return nil, err
		}
		f.index, f.goType = member.Index, member.Type
	}

	// The fields of mutations run in order, and those of subscriptions yield events.
	switch s.definition.Types[parent.name] {
	case s.definition.Mutation:
	case s.definition.Subscription:
		if b.Stream == nil || f.goType.Kind() != reflect.Chan {
			return nil, fmt.Errorf("a field of %s must be bound to a channel, with Stream", parent.name)
		}
		f.stream, f.goType = b.Stream, f.goType.Elem()
	default:
		f.concurrent = f.isResolver || f.takesContext
	}

	var err error
	f.marshal, err = s.compileMarshal(d.Type, f.goType)
	return f, err
}

// bindMethod checks the signature of a field's method, and compiles its arguments.
func (s *Schema) bindMethod(f *field, d *ast.FieldDefinition, method reflect.Value, args []string) error {
	t := method.Type()
	f.method, f.takesContext = method, t.NumIn() > 1 && t.In(1) == contextType
	firstArg := 1
	if f.takesContext {
		firstArg++
	}
	switch {
	case t.NumIn() != firstArg+len(args) || t.IsVariadic():
		return fmt.Errorf("%v does not take the arguments %q", t, args)
	case !strings.HasPrefix(d.Name, "__") && t.In(0) != f.parent.goType:
		return fmt.Errorf("%v is not a method of %v", t, f.parent.goType)
	case t.NumOut() != 1 && (t.NumOut() != 2 || t.Out(1) != errorType):
		return fmt.Errorf("%v must return a value, or a value and an error", t)
	}
	f.goType = t.Out(0)

	for i, name := range args {
		definition := d.Arguments.ForName(name)
		if definition == nil {
			return fmt.Errorf("the schema has no argument %s", name)
		}
		goType := t.In(firstArg + i)
		unmarshal, err := s.compileUnmarshal(definition.Type, goType)
		if err != nil {
			return fmt.Errorf("argument %s: %w", name, err)
		}
		f.args = append(f.args, argument{name: name, goType: goType, unmarshal: unmarshal})
	}
	return nil
}

// execute resolves the field of an object, through the field middleware, and completes its value. For a root type,
// parent is the zero Value.
func (f *field) execute(ctx context.Context, e *execution, c graphql.CollectedField,
	parent reflect.Value) graphql.Marshaler {
	return graphql.ResolveField(ctx, e.OperationContext, c,
		func(ctx context.Context, c graphql.CollectedField) (*graphql.FieldContext, error) {
			return f.newContext(ctx, e, c)
		},
		func(ctx context.Context) (any, error) { return f.resolve(ctx, e, parent) },
		nil,
		func(ctx context.Context, sel ast.SelectionSet, v any) graphql.Marshaler {
			return f.complete(ctx, e, sel, v)
		},
		recoverPanics, f.nonNull)
}

// A StreamFunc starts a subscription. It is an instance of Stream.
type StreamFunc func(context.Context, *execution, *field, graphql.CollectedField) nextEvent

// A nextEvent function waits for an event of a subscription. It returns nil when there are no more.
type nextEvent = func(context.Context) graphql.Marshaler

// Stream is the value of Field.Stream for a method that returns a <-chan T.
func Stream[T any](ctx context.Context, e *execution, f *field, c graphql.CollectedField) nextEvent {
	return graphql.ResolveFieldStream(ctx, e.OperationContext, c,
		func(ctx context.Context, c graphql.CollectedField) (*graphql.FieldContext, error) {
			return f.newContext(ctx, e, c)
		},
		func(ctx context.Context) (any, error) { return f.resolve(ctx, e, reflect.Value{}) },
		nil,
		func(ctx context.Context, sel ast.SelectionSet, event T) graphql.Marshaler {
			return f.marshal(ctx, e, sel, reflect.ValueOf(&event).Elem())
		},
		recoverPanics, f.nonNull)
}

// newContext returns the context of a selected field, with its arguments. It adds an error to the response, too.
func (f *field) newContext(ctx context.Context, e *execution,
	c graphql.CollectedField) (fc *graphql.FieldContext, err error) {
	fc = &graphql.FieldContext{Object: f.parent.name, Field: c, IsMethod: f.index == nil, IsResolver: f.isResolver}
	fc.Child = func(ctx context.Context, c graphql.CollectedField) (*graphql.FieldContext, error) {
		return f.childContext(ctx, e, c)
	}
	if len(f.args) == 0 {
		return fc, nil
	}

	// Scalars unmarshal themselves, and may panic.
	ctx = graphql.WithFieldContext(ctx, fc)
	defer func() {
		if r := recover(); r != nil {
			err = e.Recover(ctx, r)
		}
		if err != nil {
			e.Error(ctx, err)
		}
	}()
	fc.Args, err = f.parseArguments(ctx, c.ArgumentMap(e.Variables))
	return fc, err
}

// childContext implements FieldContext.Child, with which middleware can look ahead.
func (f *field) childContext(ctx context.Context, e *execution,
	c graphql.CollectedField) (*graphql.FieldContext, error) {
	switch {
	case f.valueType.IsLeafType():
		return nil, fmt.Errorf("field of type %s does not have child fields", f.valueType.Name)
	case f.valueObject == nil:
		return nil, fmt.Errorf("FieldContext.Child cannot be called on type %s", f.valueType.Kind)
	case f.valueObject.fields[c.Name] == nil:
		return nil, fmt.Errorf("no field named %q was found under type %s", c.Name, f.valueType.Name)
	}
	return f.valueObject.fields[c.Name].newContext(ctx, e, c)
}

// ParseArguments converts the arguments of a field, as a query has them, to the Go types that its method takes. It
// returns nil if there is no such field, or the method takes no arguments.
func (s *Schema) ParseArguments(ctx context.Context, object, name string, raw map[string]any) (map[string]any, error) {
	o := s.objects[object]
	if o == nil || o.fields[name] == nil || len(o.fields[name].args) == 0 {
		return nil, nil
	}
	return o.fields[name].parseArguments(ctx, raw)
}

// parseArguments returns a value for each parameter of the method. That of a missing argument is the zero value.
func (f *field) parseArguments(ctx context.Context, raw map[string]any) (map[string]any, error) {
	args := make(map[string]any, len(f.args))
	for _, a := range f.args {
		given, ok := raw[a.name]
		if !ok {
			args[a.name] = reflect.Zero(a.goType).Interface()
			continue
		}
		v := reflect.New(a.goType).Elem()
		if err := a.unmarshal(graphql.WithPathContext(ctx, graphql.NewPathWithField(a.name)), given, v); err != nil {
			return nil, err
		}
		args[a.name] = v.Interface()
	}
	return args, nil
}

// resolve reads the struct field or calls the method.
func (f *field) resolve(ctx context.Context, e *execution, parent reflect.Value) (any, error) {
	switch {
	case f.index != nil:
		return parent.Elem().FieldByIndex(f.index).Interface(), nil
	case f.isResolver:
		parent = f.parent.resolver.Call([]reflect.Value{reflect.ValueOf(e.Resolvers)})[0]
	case !parent.IsValid():
		parent = reflect.ValueOf(e) // see introspectionFields
	}

	// The arguments come from the context, where middleware may have changed them.
	const usualParameters = 12 // so many fit on the stack
	in := append(make([]reflect.Value, 0, usualParameters), parent)
	if f.takesContext {
		in = append(in, reflect.ValueOf(&ctx).Elem())
	}
	if len(f.args) > 0 {
		args := graphql.GetFieldContext(ctx).Args
		for _, a := range f.args {
			in = append(in, reflect.ValueOf(args[a.name]))
		}
	}

	out := f.method.Call(in)
	if len(out) == 2 && !out[1].IsNil() {
		return out[0].Interface(), out[1].Interface().(error)
	}
	return out[0].Interface(), nil
}

// complete marshals the result of the field middleware, which is not nil. The middleware may have replaced the value by
// a graphql.Marshaler.
func (f *field) complete(ctx context.Context, e *execution, sel ast.SelectionSet, result any) graphql.Marshaler {
	v := reflect.ValueOf(result)
	if v.Type() == f.goType {
		return f.marshal(ctx, e, sel, v)
	}
	if f.goType.Kind() == reflect.Interface && v.Type().Implements(f.goType) {
		return f.marshal(ctx, e, sel, v)
	}
	if m, ok := result.(graphql.Marshaler); ok {
		return m
	}
	graphql.AddErrorf(ctx, "unexpected type %T from middleware/directive chain, should be %v", result, f.goType)
	return graphql.Null
}

// store sets the value of the field in an object, which becomes null if the field must not be.
func (f *field) store(out *graphql.FieldSet, i int, value graphql.Marshaler) {
	out.Values[i] = value
	if f.nonNull && value == graphql.Null || !f.nonNull && value == graphql.RequiredNull {
		out.Invalids++
	}
}
