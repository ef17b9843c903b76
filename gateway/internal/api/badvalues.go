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
// such a path when it cannot convert a value, such as a list in place of a DateTime.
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

// unclearMessages corrects those of the libraries. For a variable such as 1.5, gqlparser names the zero that it fell
// back to, and it takes a JSON number for a string.
var unclearMessages = strings.NewReplacer(
	"cannot use value 0 as Int", "an Int must be a whole number",
	"cannot use string as Boolean", "a Boolean must be true or false",
	"operation  not found", "operationName is needed, unless the query has exactly one operation")

// nullVariables is an extension of gqlgen for variables that are null where the schema allows no null. Validation lets
// them through if the variable or the argument has a default, and gqlgen would then use zero, false or an empty string.
// The default applies instead, since many clients send null for what they have not set. As the condition of @skip or
// @include, null is an error.
type nullVariables struct{}

// ExtensionName implements graphql.HandlerExtension.
func (nullVariables) ExtensionName() string { return "NullVariables" }

// Validate implements graphql.HandlerExtension.
func (nullVariables) Validate(graphql.ExecutableSchema) error { return nil }

// MutateOperationContext implements graphql.OperationContextMutator.
func (nullVariables) MutateOperationContext(_ context.Context, op *graphql.OperationContext) *gqlerror.Error {
	for _, v := range op.Operation.VariableDefinitions {
		if value, isGiven := op.Variables[v.Variable]; !isGiven || value != nil {
			continue
		}
		uses := variableUses{name: v.Variable, visited: map[string]bool{}}
		uses.addSelections(op.Operation.SelectionSet)
		switch {
		case uses.isCondition:
			path := ast.Path{ast.PathName("variable"), ast.PathName(v.Variable)}
			err := gqlerror.ErrorPathf(path, "cannot be null, because @skip or @include uses it")
			errcode.Set(err, errcode.ValidationFailed)
			return err
		case !uses.isRequired:
		case v.DefaultValue == nil:
			delete(op.Variables, v.Variable)
		default:
			op.Variables[v.Variable], _ = v.DefaultValue.Value(nil) // validation has checked it
		}
	}
	return nil
}

// variableUses says how an operation uses one variable.
type variableUses struct {
	name string
	// isCondition is set if @skip or @include uses it, and isRequired if it fills a place that can't be null.
	isCondition, isRequired bool
	// visited has names of fragments.
	visited map[string]bool
}

func (u *variableUses) addSelections(set ast.SelectionSet) {
	for _, selection := range set {
		var directives ast.DirectiveList
		var inner ast.SelectionSet
		switch s := selection.(type) {
		case *ast.Field:
			directives, inner = s.Directives, s.SelectionSet
			for _, argument := range s.Arguments {
				u.addValue(argument.Value)
			}
		case *ast.InlineFragment:
			directives, inner = s.Directives, s.SelectionSet
		case *ast.FragmentSpread:
			directives = s.Directives
			if !u.visited[s.Name] {
				u.visited[s.Name], inner = true, s.Definition.SelectionSet
			}
		}
		for _, d := range append(directives.ForNames("skip"), directives.ForNames("include")...) {
			u.isCondition = u.isCondition || u.is(d.Arguments.ForName("if").Value)
		}
		u.addSelections(inner)
	}
}

func (u *variableUses) addValue(v *ast.Value) {
	if u.is(v) && v.ExpectedType != nil && v.ExpectedType.NonNull {
		u.isRequired = true
	}
	for _, child := range v.Children {
		u.addValue(child.Value)
	}
}

func (u *variableUses) is(v *ast.Value) bool { return v.Kind == ast.Variable && v.Raw == u.name }
