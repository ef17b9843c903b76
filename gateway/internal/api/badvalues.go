package api

import (
	"context"
	"errors"
	"strings"

	"github.com/99designs/gqlgen/graphql"
	"github.com/99designs/gqlgen/graphql/errcode"
	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/gqlerror"

	"headwater/graph"
)

// This file handles the invalid values that pass gqlparser's validation and only fail during execution.

// refusedArgument returns the name of the argument that an error's path leads to, or an empty string. gqlgen reports
// such a path when it cannot convert a value, such as an enum value in the wrong case or a list in place of a DateTime.
func refusedArgument(ctx context.Context, path ast.Path) string {
	field := graphql.GetFieldContext(ctx)
	if field == nil || field.Field.Field == nil || field.Args != nil {
		return ""
	}
	rest := path[min(len(field.Path()), len(path)):]
	if len(rest) == 0 || field.Field.Arguments.ForName(rest[:1].String()) == nil {
		return ""
	}
	return rest.String()
}

// isForClient reports whether an error of conversion already has a message for the client.
func isForClient(err error) bool {
	return errors.As(err, new(*clientError)) || errors.As(err, new(*graph.BadInputError))
}

// goTypes replaces the Go types in gqlgen's messages.
var goTypes = strings.NewReplacer("map[string]interface {}", "an object", "[]interface {}", "a list")

// nullConditions is an extension of gqlgen that rejects null as the condition of @skip or @include. Validation allows
// a nullable variable there if it has a default.
type nullConditions struct{}

// ExtensionName implements graphql.HandlerExtension.
func (nullConditions) ExtensionName() string { return "NullConditions" }

// Validate implements graphql.HandlerExtension.
func (nullConditions) Validate(graphql.ExecutableSchema) error { return nil }

// MutateOperationContext implements graphql.OperationContextMutator.
func (nullConditions) MutateOperationContext(_ context.Context, op *graphql.OperationContext) *gqlerror.Error {
	for _, v := range op.Operation.VariableDefinitions {
		if v.DefaultValue == nil || op.Variables[v.Variable] != nil {
			continue
		}
		if isCondition(v.Variable, op.Operation.SelectionSet, map[string]bool{}) {
			path := ast.Path{ast.PathName("variable"), ast.PathName(v.Variable)}
			err := gqlerror.ErrorPathf(path, "cannot be null, because @skip or @include uses it")
			errcode.Set(err, errcode.ValidationFailed)
			return err
		}
	}
	return nil
}

// isCondition reports whether a @skip or @include within a selection uses a variable. visited has names of fragments.
func isCondition(variable string, set ast.SelectionSet, visited map[string]bool) bool {
	for _, selection := range set {
		var directives ast.DirectiveList
		var inner ast.SelectionSet
		switch s := selection.(type) {
		case *ast.Field:
			directives, inner = s.Directives, s.SelectionSet
		case *ast.InlineFragment:
			directives, inner = s.Directives, s.SelectionSet
		case *ast.FragmentSpread:
			directives = s.Directives
			if !visited[s.Name] {
				visited[s.Name], inner = true, s.Definition.SelectionSet
			}
		}
		for _, d := range append(directives.ForNames("skip"), directives.ForNames("include")...) {
			if v := d.Arguments.ForName("if").Value; v.Kind == ast.Variable && v.Raw == variable {
				return true
			}
		}
		if isCondition(variable, inner, visited) {
			return true
		}
	}
	return false
}
