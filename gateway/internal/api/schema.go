package api

import (
	"context"
	"strings"
	"sync"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2"
	"github.com/vektah/gqlparser/v2/ast"

	"headwater/gateway/internal/executor"
)

var parsedSchema = gqlparser.MustLoadSchema(sources...)

// boundSchema returns the schema with its bindings. Both are compiled in, so every test notices if they do not fit.
var boundSchema = sync.OnceValue(func() *executor.Schema {
	schema, err := executor.Compile(parsedSchema, bindings)
	if err != nil {
		panic("schema.graphql: " + err.Error())
	}
	return schema
})

// Config is the argument of NewExecutableSchema.
type Config struct {
	// Schema, if set, replaces schema.graphql in validation and introspection.
	Schema    *ast.Schema
	Resolvers ResolverRoot
}

// NewExecutableSchema returns the schema with the given resolvers.
func NewExecutableSchema(cfg Config) graphql.ExecutableSchema {
	return boundSchema().Executable(cfg.Resolvers, cfg.Schema)
}

// ParseArguments converts the arguments of a field, such as Query.lineage, to the Go types that its resolver takes.
func ParseArguments(ctx context.Context, field string, raw map[string]any) (map[string]any, error) {
	object, name, _ := strings.Cut(field, ".")
	return boundSchema().ParseArguments(ctx, object, name, raw)
}
