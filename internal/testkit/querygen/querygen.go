// Package querygen writes GraphQL operations from the schema, for tests that must cover all of it.
package querygen

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/vektah/gqlparser/v2"
	"github.com/vektah/gqlparser/v2/ast"

	"headwater/internal/testkit/longtest"
)

// A Generator writes operations that select all fields of the schema.
type Generator struct {
	Schema *ast.Schema
	// refs are the values of NodeRef arguments, and values those of other arguments, by "field.argument" or by name. Each list
	// begins with the usual value, which is empty if the argument is then left out.
	refs   []string
	values map[string][]string
	// Without has the fields to leave out, as Type.field.
	Without map[string]bool
}

// New returns a generator for the schema in a file.
func New(t testing.TB, schemaFile string, refs []string, values map[string][]string) *Generator {
	text, err := os.ReadFile(schemaFile)
	if err != nil {
		t.Fatal(err)
	}
	return &Generator{gqlparser.MustLoadSchema(&ast.Source{Input: string(text)}), refs, values, map[string]bool{}}
}

// Calls returns a field of a root type with arguments: for each node that it can be asked about, the usual values, and each other
// value of one argument. Short tests try each of these other values with only a quarter of the nodes.
func (g *Generator) Calls(f *ast.FieldDefinition) (calls []string) {
	for n, ref := range g.refs {
		choices := make([][]string, len(f.Arguments))
		for i, a := range f.Arguments {
			choices[i] = g.choices(f.Name, a, ref)
		}
		add := func(changed int, value string) {
			var list []string
			for i, a := range f.Arguments {
				v := choices[i][0]
				if i == changed {
					v = value
				}
				if v != "" {
					list = append(list, a.Name+": "+v)
				}
			}
			call := strings.TrimSuffix(f.Name+"("+strings.Join(list, ", ")+")", "()")
			if !slices.Contains(calls, call) {
				calls = append(calls, call)
			}
		}
		add(-1, "")
		for i := range choices {
			for _, v := range choices[i][1:] {
				n++
				if v == ref || longtest.Includes(n, min(4, len(g.refs))) {
					add(i, v)
				}
			}
		}
	}
	return calls
}

func (g *Generator) choices(field string, a *ast.ArgumentDefinition, ref string) []string {
	required, d := a.Type.NonNull && a.DefaultValue == nil, g.Schema.Types[a.Type.Name()]
	if values := g.values[field+"."+a.Name]; values != nil {
		return values
	}
	switch values := g.values[a.Name]; {
	case d.Name == "NodeRef" && !required:
		return []string{"", ref}
	case values != nil && d.Name != "NodeRef":
		return values
	case d.Kind == ast.Enum && a.Type.Elem == nil:
		var all []string
		if !a.Type.NonNull {
			all = append(all, "")
		}
		for _, v := range d.EnumValues {
			all = append(all, v.Name)
		}
		return all
	case required:
		return []string{g.anyValue(d, ref)}
	}
	return []string{""}
}

// anyValue returns a valid value of a type. It also serves as a list of one.
func (g *Generator) anyValue(d *ast.Definition, ref string) string {
	switch {
	case d.Name == "NodeRef":
		return ref
	case d.Kind == ast.Enum:
		return d.EnumValues[0].Name
	case d.Kind == ast.InputObject:
		var fields []string
		for _, f := range d.Fields {
			if f.Type.NonNull && f.DefaultValue == nil {
				fields = append(fields, f.Name+": "+g.anyValue(g.Schema.Types[f.Type.Name()], ref))
			}
		}
		return "{" + strings.Join(fields, ", ") + "}"
	case d.Name == "Int", d.Name == "Float":
		return "1"
	case d.Name == "Boolean":
		return "true"
	}
	return `"x"`
}

// Operation returns an operation with a call that selects all fields. Of the nodes that a node leads to, it selects the fields
// Without a selection of their own.
func (g *Generator) Operation(kind, call string, f *ast.FieldDefinition) string {
	fragments := map[string]string{}
	text := kind + " { " + call + g.selection(g.Schema.Types[f.Type.Name()], false, fragments) + " }"
	for _, name := range slices.Sorted(maps.Keys(fragments)) {
		text += "\n" + fragments[name]
	}
	return text
}

func (g *Generator) selection(d *ast.Definition, inNode bool, fragments map[string]string) string {
	if d.IsLeafType() {
		return ""
	}
	name := fmt.Sprint(d.Name, "_", inNode)
	if _, known := fragments[name]; known {
		return " { ..." + name + " }"
	}
	fragments[name] = ""
	isNode := d.Name == "Node" || slices.Contains(d.Interfaces, "Node")
	parts := []string{"__typename"}
	for _, f := range d.Fields {
		if d.IsAbstractType() { // each implementation selects them, and a query has a limit of fields
			break
		}
		of := g.Schema.Types[f.Type.Name()]
		if d.Name == "Variant" && !of.IsLeafType() { // all fields of its nodes would be too many for one query
			parts = append(parts, f.Name+" { id name }")
		} else if !g.Without[d.Name+"."+f.Name] && (!isNode || !inNode || of.IsLeafType()) {
			parts = append(parts, g.Calls(f)[0]+g.selection(of, inNode || isNode, fragments))
		}
	}
	if d.IsAbstractType() {
		for _, possible := range g.Schema.GetPossibleTypes(d) {
			parts = append(parts, "... on "+possible.Name+g.selection(possible, inNode, fragments))
		}
	}
	fragments[name] = "fragment " + name + " on " + d.Name + " { " + strings.Join(parts, " ") + " }"
	return " { ..." + name + " }"
}
