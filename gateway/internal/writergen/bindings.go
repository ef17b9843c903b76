package main

import (
	_ "embed"
	"fmt"
	"maps"
	"slices"
	"text/template"

	"github.com/99designs/gqlgen/codegen"
	"github.com/99designs/gqlgen/codegen/config"
	"github.com/99designs/gqlgen/codegen/templates"
)

//go:embed bindings.gotpl
var bindingsTemplate string

// writeBindings writes the interfaces of the resolvers, the table for package executor, and the text of the schema.
func writeBindings(data *codegen.Data) error {
	return templates.Render(templates.Options{
		PackageDoc:  generatedHeader,
		PackageName: data.Config.Exec.Package,
		Filename:    data.Config.Exec.Filename,
		Template:    bindingsTemplate,
		Data:        data,
		Funcs:       template.FuncMap{"fieldBinding": fieldBinding, "boundEnums": boundEnums},
		Packages:    data.Config.Packages,
	})
}

// fieldBinding returns the literal of the executor.Field for a field of an object type or an input type.
func fieldBinding(f *codegen.Field) (string, error) {
	var receiver string
	switch {
	case f.Object.Root:
		receiver = f.Object.Name + "Resolver"
	case f.IsResolver || f.VOkFunc || f.HasHaser || !f.IsMethod() && !f.IsVariable():
		return "", fmt.Errorf("schema.graphql: %s.%s: add a method %s to the Go type %s",
			f.Object.Name, f.Name, f.GoFieldName, f.Object.Type)
	case f.IsVariable():
		return fmt.Sprintf("{Name: %q, Go: %q}", f.Name, f.GoFieldName), nil
	default:
		receiver = "(" + templates.CurrentImports.LookupType(f.Object.Reference()) + ")"
	}

	literal := fmt.Sprintf("{Name: %q, Go: %s.%s", f.Name, receiver, f.GoFieldName)
	if len(f.Args) > 0 {
		var names []string
		for _, a := range f.Args {
			names = append(names, a.Name)
		}
		literal += fmt.Sprintf(", Args: %#v", names)
	}
	if f.Object.Stream {
		literal += fmt.Sprintf(", Stream: executor.Stream[%s]", templates.CurrentImports.LookupType(f.TypeReference.GO))
	}
	return literal + "}", nil
}

// boundEnums returns a reference to each enum whose values gqlgen.yml binds to constants, by name.
func boundEnums(data *codegen.Data) []*config.TypeReference {
	byName := map[string]*config.TypeReference{}
	for _, t := range data.ReferencedTypes {
		if t.HasEnumValues() {
			byName[t.Definition.Name] = t
		}
	}
	var enums []*config.TypeReference
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		enums = append(enums, byName[name])
	}
	return enums
}
