package executor

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"sync/atomic"

	"github.com/99designs/gqlgen/graphql"
	"github.com/99designs/gqlgen/graphql/introspection"
	"github.com/vektah/gqlparser/v2/ast"
)

// An object is a compiled object type.
type object struct {
	name string
	// typeNames are the type conditions of the fragments that apply: the name, and those of interfaces and unions.
	typeNames []string
	// goType is the type of the receiver of the fields: a pointer, except for root types.
	goType reflect.Type
	// resolver returns the receiver for a root type. It is the zero Value for other types.
	resolver reflect.Value
	fields   map[string]*field
}

// declareObject adds an object type without its fields.
func (s *Schema) declareObject(b Object) error {
	d := s.definition.Types[b.Name]
	if d == nil || d.Kind != ast.Object {
		return fmt.Errorf("the schema has no object type %s", b.Name)
	}
	o := &object{name: b.Name, typeNames: []string{b.Name}, fields: map[string]*field{}}
	for _, abstract := range s.definition.GetImplements(d) {
		o.typeNames = append(o.typeNames, abstract.Name)
	}

	isRoot := d == s.definition.Query || d == s.definition.Mutation || d == s.definition.Subscription
	switch v := reflect.ValueOf(b.Go); {
	case isRoot && v.Kind() == reflect.Func && v.Type().NumIn() == 1 && v.Type().NumOut() == 1:
		o.resolver, o.goType = v, v.Type().Out(0)
	case !isRoot && v.Kind() == reflect.Pointer:
		o.goType = v.Type()
	default:
		return fmt.Errorf("%s cannot be bound to a %T", b.Name, b.Go)
	}
	s.objects[b.Name] = o
	return nil
}

// introspectionFields bind the fields that GraphQL adds to Query. Their receiver is the execution.
var introspectionFields = []Field{
	{Name: "__schema", Go: func(e *execution) (*introspection.Schema, error) { return e.IntrospectSchema() }},
	{Name: "__type", Args: []string{"name"}, Go: func(e *execution, name string) (*introspection.Type, error) {
		return e.IntrospectType(name)
	}},
}

// compileObject compiles the fields of a declared object type.
func (s *Schema) compileObject(b Object) error {
	o, bound := s.objects[b.Name], slices.Concat(b.Fields, introspectionFields)
	return s.eachField(b.Name, bound, func(d *ast.FieldDefinition, f Field) error {
		var err error
		o.fields[d.Name], err = s.compileField(o, d, f)
		return err
	})
}

// field returns a field that a validated operation selects.
func (o *object) field(name string) *field {
	f := o.fields[name]
	if f == nil {
		panic(fmt.Sprintf("unknown field %q", name)) // the schema that is shown has more than the one that is bound
	}
	return f
}

// executeRoot resolves the selection of a query or a mutation.
func (o *object) executeRoot(ctx context.Context, e *execution) graphql.Marshaler {
	selected := graphql.CollectFields(e.OperationContext, e.Operation.SelectionSet, o.typeNames)
	ctx = graphql.WithFieldContext(ctx, &graphql.FieldContext{Object: o.name})
	out := graphql.NewFieldSet(selected)
	for i, c := range selected {
		if c.Name == "__typename" {
			out.Values[i] = graphql.MarshalString(o.name)
			continue
		}
		f := o.field(c.Name)
		ctx := graphql.WithRootFieldContext(ctx, &graphql.RootFieldContext{Object: c.Name, Field: c})
		resolve := func(ctx context.Context) graphql.Marshaler { return f.execute(ctx, e, c, reflect.Value{}) }
		if f.concurrent {
			out.ResolveRootConcurrently(ctx, e.OperationContext, i, recoverPanics, f.nonNull, resolve)
		} else {
			f.store(out, i, e.RootResolverMiddleware(ctx, resolve))
		}
	}

	out.Dispatch(ctx)
	if out.Invalids > 0 {
		return graphql.Null
	}
	return out
}

// marshal resolves the selected fields of v, which has the type goType and is not nil.
func (o *object) marshal(ctx context.Context, e *execution, sel ast.SelectionSet, v reflect.Value) graphql.Marshaler {
	selected := graphql.CollectFields(e.OperationContext, sel, o.typeNames)
	out := graphql.NewFieldSet(selected)
	var deferred *graphql.DeferredGroup // nil unless a field is deferred

	// Resolve the fields that have their values at hand, and queue those that load them.
	for i, c := range selected {
		if c.Name == "__typename" {
			out.Values[i] = graphql.MarshalString(o.name)
			continue
		}
		f := o.field(c.Name)
		if !f.concurrent {
			f.store(out, i, f.execute(ctx, e, c, v))
			continue
		}
		if deferred == nil && c.IsDeferred() {
			deferred = new(graphql.NewDeferredGroup(ctx))
		}
		resolve := func(ctx context.Context) graphql.Marshaler { return f.execute(ctx, e, c, v) }
		out.ResolveConcurrently(e.OperationContext, deferred, i, recoverPanics, f.nonNull, resolve)
	}

	// Run the queued fields. The deferred ones start only if the object is part of the response.
	out.Dispatch(ctx)
	if out.Invalids > 0 {
		return graphql.Null
	}
	if deferred != nil {
		atomic.AddInt32(&e.Deferred, int32(len(deferred.Defers)))
		e.ProcessDeferredGroup(*deferred)
	}
	return out
}
