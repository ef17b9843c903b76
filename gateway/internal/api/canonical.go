package api

import (
	"encoding/json"
	"math"
	"strconv"
	"strings"

	"github.com/vektah/gqlparser/v2/ast"
)

// canonical returns the value of a variable in the form that the resolvers expect. Validation accepts an enum value in
// any case, and a resolver would take "upstream" for no direction at all. It refuses 1.0 as an Int, although JSON does
// not tell that from 1.
func canonical(schema *ast.Schema, t *ast.Type, value any) any {
	definition := schema.Types[t.Name()]
	if definition == nil {
		return value
	}
	switch v := value.(type) {
	case string:
		for _, known := range definition.EnumValues {
			if strings.EqualFold(known.Name, v) {
				return known.Name
			}
		}
	case json.Number:
		n, err := v.Float64()
		isWhole := err == nil && n == math.Trunc(n) && math.Abs(n) <= math.MaxInt32
		if isWhole && definition.Name == "Int" {
			return json.Number(strconv.Itoa(int(n)))
		}
	case []any:
		for i := range v {
			v[i] = canonical(schema, t, v[i])
		}
	case map[string]any:
		for _, field := range definition.Fields {
			canonicalizeMember(schema, v, field.Name, field.Type)
		}
	}
	return value
}

// canonicalizeMember gives a variable, or a field of an input object, its canonical form. It removes an empty string
// where null is allowed.
func canonicalizeMember(schema *ast.Schema, members map[string]any, name string, t *ast.Type) {
	switch value, ok := members[name]; {
	case value == "" && !t.NonNull:
		delete(members, name)
	case ok:
		members[name] = canonical(schema, t, value)
	}
}
