package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/vektah/gqlparser/v2"
	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/validator/rules"
)

// A model is what both libraries offer.
type model struct {
	schema  *ast.Schema
	methods []method
	// records are sorted so that each follows those that it refers to.
	records []record
	enums   []*ast.Definition
}

// A method calls a field of Query.
type method struct {
	field
	arguments []field
	// selection is the selection set of the field, without named fragments.
	selection string
}

// isPaged reports whether the method's answer can be continued.
func (m method) isPaged() bool {
	return slices.ContainsFunc(m.arguments, func(f field) bool { return f.name == "after" })
}

// A record is an input type of the schema, or the fields that a fragment selects.
type record struct {
	name, doc string
	fields    []field
	isInput   bool
}

// A field is a field of a record, or an argument.
type field struct {
	name, doc string
	// typeName is a scalar, an enum or a record, and schemaType the whole type as GraphQL writes it.
	typeName, schemaType string
	isList, isOptional   bool
	isRecord             bool
	// defaultValue is the server's default, if it has one.
	defaultValue string
}

// newModel reads a schema, and the fragments that select from it.
func newModel(schemaText, selections string) (*model, error) {
	schema, err := gqlparser.LoadSchema(&ast.Source{Name: "schema.graphql", Input: schemaText})
	if err != nil {
		return nil, err
	}
	checks := rules.NewDefaultRules()
	checks.RemoveRule(rules.ProvidedRequiredArgumentsRule.Name) // the libraries add the arguments
	doc, problems := gqlparser.LoadQueryWithRules(schema, selections+"\n{ ...Client }", checks)
	if problems != nil {
		return nil, fmt.Errorf("selections.graphql: %w", problems)
	}

	m := &model{schema: schema}
	for _, f := range fieldsOf(doc.Fragments.ForName("Client").SelectionSet) {
		result, err := m.outputField(f)
		if err != nil {
			return nil, err
		}
		call := method{field: result, selection: inline(f.SelectionSet)}
		for _, a := range f.Definition.Arguments {
			call.arguments = append(call.arguments, m.inputField(a.Name, a.Description, a.Type, a.DefaultValue))
		}
		m.methods = append(m.methods, call)
	}
	return m, nil
}

// fieldsOf returns the fields of a selection set and of the fragments in it.
func fieldsOf(set ast.SelectionSet) (fields []*ast.Field) {
	for _, selection := range set {
		switch s := selection.(type) {
		case *ast.Field:
			fields = append(fields, s)
		case *ast.InlineFragment:
			fields = append(fields, fieldsOf(s.SelectionSet)...)
		case *ast.FragmentSpread:
			fields = append(fields, fieldsOf(s.Definition.SelectionSet)...)
		}
	}
	return fields
}

// inline returns the text of a selection set, in which named fragments are replaced by inline ones.
func inline(set ast.SelectionSet) string {
	var parts []string
	for _, selection := range set {
		switch s := selection.(type) {
		case *ast.Field:
			parts = append(parts, strings.TrimSpace(s.Name+" "+inline(s.SelectionSet)))
		case *ast.InlineFragment:
			parts = append(parts, "... on "+s.TypeCondition+" "+inline(s.SelectionSet))
		case *ast.FragmentSpread:
			if len(set) == 1 && s.ObjectDefinition.Name == s.Definition.TypeCondition {
				return inline(s.Definition.SelectionSet)
			}
			parts = append(parts, "... on "+s.Definition.TypeCondition+" "+inline(s.Definition.SelectionSet))
		}
	}
	if len(parts) == 0 {
		return ""
	}
	return "{ " + strings.Join(parts, " ") + " }"
}

// newField returns a field of a type, and adds the type to the model if it is an enum.
func (m *model) newField(name, doc string, t *ast.Type) field {
	d := m.schema.Types[t.Name()]
	if d.Kind == ast.Enum && !slices.Contains(m.enums, d) {
		m.enums = append(m.enums, d)
	}
	return field{
		name: name, doc: doc, typeName: d.Name, schemaType: t.String(),
		isList: t.Elem != nil, isOptional: !t.NonNull, isRecord: !d.IsLeafType(),
	}
}

func (m *model) hasRecord(name string) bool {
	return slices.ContainsFunc(m.records, func(r record) bool { return r.name == name })
}

// neverOffered has the input fields that were deprecated before the libraries existed. Later ones must stay in them.
var neverOffered = map[string]bool{"LineageFilter.throughDeleted": true}

// inputField returns an argument or a field of an input, and adds its type to the model.
func (m *model) inputField(name, doc string, t *ast.Type, defaultValue *ast.Value) field {
	f := m.newField(name, doc, t)
	if defaultValue != nil {
		f.isOptional, f.defaultValue = true, defaultValue.String()
		f.doc += " Default: " + f.defaultValue + "."
	}
	if !f.isRecord || m.hasRecord(f.typeName) {
		return f
	}
	d := m.schema.Types[f.typeName]
	r := record{name: d.Name, doc: d.Description, isInput: true}
	for _, part := range d.Fields {
		if !neverOffered[d.Name+"."+part.Name] {
			r.fields = append(r.fields, m.inputField(part.Name, part.Description, part.Type, part.DefaultValue))
		}
	}
	m.records = append(m.records, r)
	return f
}

// outputField returns a selected field, and adds its type to the model.
func (m *model) outputField(selected *ast.Field) (field, error) {
	if selected.Name == "__typename" {
		return field{name: selected.Name, doc: "DataStore, Column or Process.", typeName: "String"}, nil
	}
	f := m.newField(selected.Name, selected.Definition.Description, selected.Definition.Type)
	if !f.isRecord {
		return f, nil
	}
	spread, ok := selected.SelectionSet[0].(*ast.FragmentSpread)
	if !ok || len(selected.SelectionSet) > 1 {
		return f, fmt.Errorf("selections.graphql:%d: %s must select one fragment", selected.Position.Line, f.name)
	}
	f.typeName = spread.Name
	if m.hasRecord(f.typeName) {
		return f, nil
	}

	// An interface becomes one record, in which the fields of its implementations are optional.
	on := spread.Definition.Definition
	r := record{name: spread.Name, doc: on.Description}
	for _, s := range fieldsOf(spread.Definition.SelectionSet) {
		part, err := m.outputField(s)
		if err != nil {
			return f, err
		}
		if s.ObjectDefinition != on {
			part.isOptional, part.doc = true, "For a "+s.ObjectDefinition.Name+": "+part.doc
		}
		if i := slices.IndexFunc(r.fields, func(other field) bool { return other.name == part.name }); i >= 0 {
			r.fields[i].doc += "\n\n" + part.doc
		} else {
			r.fields = append(r.fields, part)
		}
	}
	m.records = append(m.records, r)
	return f, nil
}
