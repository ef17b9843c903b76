package main

import (
	"fmt"
	"slices"
	"strings"
)

const introspection = `{ __schema { types {
  name kind interfaces { name } enumValues(includeDeprecated: true) { name }
  fields(includeDeprecated: true) { name type { ...T } args(includeDeprecated: true) { ...V } }
  inputFields(includeDeprecated: true) { ...V }
} } }
fragment V on __InputValue { name defaultValue type { ...T } }
fragment T on __Type {
  kind name ofType { kind name ofType { kind name ofType { kind name ofType { kind name ofType { kind name } } } } }
}`

// A schemaType is a type of GraphQL as introspection returns it.
type schemaType struct {
	Name, Kind                                  string
	OfType                                      *schemaType
	Interfaces, EnumValues, Fields, InputFields []schemaField
}

// A schemaField is a field, an argument, or something that has only a name.
type schemaField struct {
	Name, DefaultValue string
	Type               *schemaType
	Args               []schemaField
}

func (t *schemaType) String() string {
	switch t.Kind {
	case "NON_NULL":
		return t.OfType.String() + "!"
	case "LIST":
		return "[" + t.OfType.String() + "]"
	}
	return t.Name
}

// schema returns the GraphQL schema that a server has.
func schema(s *server) (lines []string, err error) {
	var data struct {
		Schema struct{ Types []schemaType } `json:"__schema"`
	}
	if err := s.query(introspection, &data); err != nil {
		return nil, err
	}
	for _, t := range data.Schema.Types {
		if strings.HasPrefix(t.Name, "__") {
			continue
		}
		name := "graphql " + t.Name
		lines = append(lines, name+" is "+t.Kind+required(t.InputFields))
		lines = append(lines, inputValues(name+".", t.InputFields)...)
		for _, i := range t.Interfaces {
			lines = append(lines, name+" implements "+i.Name)
		}
		for _, v := range t.EnumValues {
			lines = append(lines, name+"."+v.Name)
		}
		for _, f := range t.Fields {
			lines = append(lines, fmt.Sprintf("%s.%s: %s%s", name, f.Name, f.Type, required(f.Args)))
			lines = append(lines, inputValues(name+"."+f.Name+" takes ", f.Args)...)
		}
	}
	return lines, nil
}

func inputValues(prefix string, values []schemaField) (lines []string) {
	for _, v := range values {
		lines = append(lines, fmt.Sprintf("%s%s: %s", prefix, v.Name, v.Type))
		if v.DefaultValue != "" {
			lines = append(lines, prefix+v.Name+" = "+v.DefaultValue)
		}
	}
	return lines
}

// required lists the values that clients must pass. One more of them breaks clients, so they are a part of one line.
func required(values []schemaField) string {
	var names []string
	for _, v := range values {
		if v.Type.Kind == "NON_NULL" && v.DefaultValue == "" {
			names = append(names, v.Name)
		}
	}
	if len(names) == 0 {
		return ""
	}
	slices.Sort(names)
	return " requires " + strings.Join(names, ", ")
}
