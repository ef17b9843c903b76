package api

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/vektah/gqlparser/v2/ast"
)

// TestEveryTextFieldIsAccountedFor walks the part of the schema that restricted readers may use.
func TestEveryTextFieldIsAccountedFor(t *testing.T) {
	const file = "testdata/text-fields.txt"
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	listed := maps.Clone(freeText)
	for line := range strings.Lines(string(text)) {
		words := strings.Fields(line)
		for i := 1; i < len(words) && words[0] != "#"; i++ {
			name := fieldName{words[0], words[i]}
			if listed[name] {
				t.Errorf("%v is listed twice", name)
			}
			listed[name] = true
		}
	}

	reached := []*ast.Definition{parsedSchema.Query, parsedSchema.Mutation, parsedSchema.Subscription}
	for i := 0; i < len(reached); i++ {
		object := reached[i]
		for _, f := range object.Fields {
			name, value := fieldName{object.Name, f.Name}, parsedSchema.Types[f.Type.Name()]
			if !schemaRules()[name].filtered {
				continue
			}
			for _, next := range parsedSchema.GetPossibleTypes(value) {
				if !slices.Contains(reached, next) {
					reached = append(reached, next)
				}
			}
			isText := value.Kind == ast.Scalar &&
				!slices.Contains([]string{"Int", "Float", "Boolean", "ID", "DateTime"}, value.Name)
			if !isText {
				continue
			}
			if !listed[name] {
				t.Errorf("%v can have a hidden name: add it to freeText, or explain in %s why not", name, file)
			}
			if freeText[name] && f.Type.NamedType != "String" {
				t.Errorf("%v is in freeText, which filters only single strings", name)
			}
			delete(listed, name)
		}
	}
	for name := range listed {
		t.Errorf("%v is listed, but is no text field for restricted readers", name)
	}
}
