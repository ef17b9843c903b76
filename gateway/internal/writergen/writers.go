package main

import (
	"cmp"
	_ "embed"
	"fmt"
	"maps"
	"path/filepath"
	"slices"

	"github.com/99designs/gqlgen/codegen"
	"github.com/99designs/gqlgen/codegen/templates"
	"github.com/vektah/gqlparser/v2/ast"
)

//go:embed writers.gotpl
var writersTemplate string

// writeObjectWriters writes writers_generated.go.
func writeObjectWriters(data *codegen.Data) error {
	g := newGenerator(data)
	err := templates.Render(templates.Options{
		PackageDoc:  generatedHeader,
		PackageName: data.Config.Exec.Package,
		Filename:    filepath.Join(data.Config.Exec.Dir(), "writers_generated.go"),
		Template:    writersTemplate,
		Data:        g,
		Packages:    data.Config.Packages,
	})
	return cmp.Or(g.err, err)
}

// A generator is the data of the template.
type generator struct {
	schema *ast.Schema
	// Roots are the fields of Query that can contain nodes, one for each type of value.
	Roots []*codegen.Field
	// Objects and Interfaces are the types that can be part of the roots.
	Objects    []*codegen.Object
	Interfaces []*codegen.Interface
	err        error // the first error of FieldWriter
}

func newGenerator(data *codegen.Data) *generator {
	g := &generator{schema: data.Schema}
	written := map[string]bool{}
	for _, f := range data.QueryRoot.Fields {
		definition := f.TypeReference.Definition
		parts := g.addParts(definition, map[string]bool{})
		if f.IsReserved() || !parts["Node"] {
			continue
		}
		isDefinition := func(r *codegen.Field) bool { return r.TypeReference.Definition == definition }
		if !slices.ContainsFunc(g.Roots, isDefinition) {
			g.Roots = append(g.Roots, f)
		}
		maps.Copy(written, parts)
	}
	for _, o := range data.Objects {
		if written[o.Name] {
			g.Objects = append(g.Objects, o)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(data.Interfaces)) {
		if written[name] {
			g.Interfaces = append(g.Interfaces, data.Interfaces[name])
		}
	}
	return g
}

// addParts adds the names of all types that can be part of a value of type d to parts, and returns parts.
func (g *generator) addParts(d *ast.Definition, parts map[string]bool) map[string]bool {
	if d.IsLeafType() || parts[d.Name] {
		return parts
	}
	parts[d.Name] = true
	for _, f := range d.Fields {
		g.addParts(g.schema.Types[f.Type.Name()], parts)
	}
	for _, related := range slices.Concat(g.schema.GetPossibleTypes(d), g.schema.GetImplements(d)) {
		g.addParts(related, parts)
	}
	return parts
}

// Implementations returns the object types that implement an interface.
func (g *generator) Implementations(i *codegen.Interface) []*codegen.Object {
	return slices.DeleteFunc(slices.Clone(g.Objects), func(o *codegen.Object) bool {
		return !slices.Contains(g.schema.GetImplements(o.Definition), i.Definition)
	})
}

// FieldWriter returns the statements that return the writer of a field.
func (g *generator) FieldWriter(f *codegen.Field) (string, error) {
	code, err := fieldWriter(f)
	if err != nil {
		g.err = fmt.Errorf("schema.graphql: %s.%s: %w", f.Object.Name, f.Name, err)
	}
	return code, g.err
}
