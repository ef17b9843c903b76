package executor

import (
	"bytes"
	"context"
	"sync/atomic"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2/ast"
)

// Executable returns the schema with its resolvers, which the functions of the root types get (see Object.Go). If shown
// is not nil, validation and introspection use it in place of the schema that was compiled.
func (s *Schema) Executable(resolvers any, shown *ast.Schema) graphql.ExecutableSchema {
	return &executable{schema: s, state: executableState{SchemaData: shown, Resolvers: resolvers}}
}

type (
	executableState = graphql.ExecutableSchemaState[any, struct{}, struct{}]
	executionState  = graphql.ExecutionContextState[any, struct{}, struct{}]
)

type executable struct {
	schema *Schema
	state  executableState
}

// An execution is the state of one operation.
type execution struct{ executionState }

// Schema implements graphql.ExecutableSchema.
func (x *executable) Schema() *ast.Schema {
	if x.state.SchemaData != nil {
		return x.state.SchemaData
	}
	return x.schema.definition
}

// Complexity implements graphql.ExecutableSchema. It leaves all fields at gqlgen's default.
func (x *executable) Complexity(context.Context, string, string, int, map[string]any) (int, bool) {
	return 0, false
}

// Exec implements graphql.ExecutableSchema.
func (x *executable) Exec(ctx context.Context) graphql.ResponseHandler {
	op, definition := graphql.GetOperationContext(ctx), x.schema.definition
	e := &execution{executionState{
		OperationContext:      op,
		ExecutableSchemaState: &x.state,
		ParsedSchema:          definition,
		DeferredResults:       make(chan graphql.DeferredResult),
	}}
	switch kind := op.Operation.Operation; {
	case kind == ast.Query && definition.Query != nil:
		return x.respond(e, x.schema.objects[definition.Query.Name])
	case kind == ast.Mutation && definition.Mutation != nil:
		return x.respond(e, x.schema.objects[definition.Mutation.Name])
	case kind == ast.Subscription && definition.Subscription != nil:
		return subscribe(ctx, e, x.schema.objects[definition.Subscription.Name])
	}
	return graphql.OneShot(graphql.ErrorResponse(ctx, "unsupported GraphQL operation"))
}

// respond returns the handler of a query or a mutation. Its first call executes the operation. Each further call
// returns a part that @defer has put off, or nil if there are no more.
func (x *executable) respond(e *execution, root *object) graphql.ResponseHandler {
	started := false
	return func(ctx context.Context) *graphql.Response {
		var response graphql.Response
		var data graphql.Marshaler
		switch {
		case !started:
			started = true
			data = root.executeRoot(graphql.WithInputUnmarshalerIndex(ctx, x.schema.inputIndex), e)
		case atomic.LoadInt32(&e.PendingDeferred) > 0:
			part := <-e.DeferredResults
			atomic.AddInt32(&e.PendingDeferred, -1)
			data = part.Result
			response = graphql.Response{Path: part.Path, Label: part.Label, Errors: part.Errors}
		default:
			return nil
		}

		response.Data = encode(data)
		if atomic.LoadInt32(&e.Deferred) > 0 {
			response.HasNext = new(atomic.LoadInt32(&e.PendingDeferred) > 0)
		}
		return &response
	}
}

// subscribe starts a subscription, and returns the handler that waits for its next event. If it cannot be started, it
// adds an error to ctx, for which gqlgen does not call the handler.
func subscribe(ctx context.Context, e *execution, root *object) graphql.ResponseHandler {
	selected := graphql.CollectFields(e.OperationContext, e.Operation.SelectionSet, root.typeNames)
	ctx = graphql.WithFieldContext(ctx, &graphql.FieldContext{Object: root.name})
	var next nextEvent
	if len(selected) == 1 {
		f := root.field(selected[0].Name)
		next = f.stream(ctx, e, f, selected[0])
	} else {
		graphql.AddErrorf(ctx, "must subscribe to exactly one stream")
	}

	return func(ctx context.Context) *graphql.Response {
		if next == nil {
			return nil
		}
		event := next(ctx)
		if event == nil {
			return nil
		}
		return &graphql.Response{Data: encode(event)}
	}
}

// encode returns the JSON of a response's data. Marshalers may rely on getting a bytes.Buffer that has all of it.
func encode(data graphql.Marshaler) []byte {
	var buf bytes.Buffer
	data.MarshalGQL(&buf)
	return buf.Bytes()
}
