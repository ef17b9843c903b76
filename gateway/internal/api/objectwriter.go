package api

import (
	"context"
	"io"
	"slices"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2/ast"
)

// An objectWriter writes values of one object type of the schema as JSON: the fields that a query selects, in its
// order. It is compiled once from the selection, so that fragments, aliases, @skip and @include cost nothing for each
// value.
//
// The executor needs 1 to 8 µs and several allocations for a field of a node; an objectWriter about 20 ns. The
// writers of all types that can be part of an answer with nodes are generated: see ../writergen.
type objectWriter[T any] []selectedField[T]

type selectedField[T any] struct {
	key   string // what precedes the value: {"id": for the first field, ,"name": for others
	write fieldWriter[T]
}

// A fieldWriter writes the value that one field of an object has. It belongs to one field of Query and may keep state
// between objects.
type fieldWriter[T any] func(w *jsonWriter, object T)

// newObjectWriter compiles a selection. types are the names of the object type and of its interfaces, and field returns
// the writer of one of its fields. The writer can be used until the field of Query that ctx belongs to is done.
func newObjectWriter[T any](ctx context.Context, selected ast.SelectionSet, types []string,
	field func(context.Context, graphql.CollectedField) fieldWriter[T]) objectWriter[T] {
	fields := collectorOf(ctx).collect(selected, types)
	object := make(objectWriter[T], 0, len(fields))
	for i, f := range fields {
		if slices.ContainsFunc(fields[:i], func(o graphql.CollectedField) bool { return o.Alias == f.Alias }) {
			continue
		}
		key := append(make([]byte, 0, len(f.Alias)+4), '{')
		if len(object) > 0 {
			key[0] = ','
		}
		s := selectedField[T]{key: string(append(appendQuoted(key, f.Alias), ':'))}
		if f.Name == "__typename" {
			s.write = func(w *jsonWriter, _ T) { w.string(types[0]) }
		} else {
			s.write = withTextFilter(ctx, f.Field, field(ctx, f))
		}
		object = append(object, s)
	}
	return object
}

func (o objectWriter[T]) write(w *jsonWriter, v T) {
	if len(o) == 0 { // all fields are skipped
		w.byte('{')
	}
	for i := range o {
		w.raw(o[i].key)
		o[i].write(w, v)
	}
	w.byte('}')
}

// useObjectWriters is a field middleware. It replaces the value of a field of Query that can contain nodes by a
// graphql.Marshaler, which the executor accepts for a value of any type.
func useObjectWriters(ctx context.Context, next graphql.Resolver) (any, error) {
	v, err := next(ctx)
	if err != nil {
		return nil, err
	}
	if m := marshalWithNodes(ctx, graphql.GetFieldContext(ctx).Field.Selections, v); m != nil {
		return m, nil
	}
	return v, nil
}

// marshalValue writes the value of a field of Query into a buffer of the session, and returns what adds it to the
// response.
func marshalValue[T any](ctx context.Context, v T, write func(*jsonWriter, T)) graphql.Marshaler {
	s := sessionOf(ctx)
	w := s.memory.jsonWriter()
	w.reset(graphql.GetOperationContext(ctx))
	if write(w, v); w.failed {
		return graphql.Null
	}
	return graphql.WriterFunc(func(out io.Writer) { s.insert(out, w.buf) })
}
