package metadata

import (
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"headwater/internal/budget"
)

// SchemaColumns returns the columns for a schema of Avro, JSON Schema or Protocol Buffers. imports are the schemas that it
// refers to. A type that contains itself is expanded once.
func SchemaColumns(schema string, imports ...string) ([]Column, error) {
	unnamed := make([]Import, len(imports))
	for i, text := range imports {
		unnamed[i].Schema = text
	}
	columns, _, err := ResolveSchema(schema, unnamed)
	return columns, err
}

// An Import is a schema that another refers to. Name is what a $ref of JSON Schema calls it, and may be empty.
type Import struct{ Name, Schema string }

// ResolveSchema is SchemaColumns for imports with names. It also returns the documents that a $ref names and no import is.
func ResolveSchema(schema string, imports []Import) (columns []Column, missing []string, err error) {
	f := flattener{named: map[string]*jsonType{}, documents: map[string]*jsonType{}, budget: budget.Budget{Limits: &budget.Schema}}
	columns, err = f.flatten(schema, imports)
	if _, ok := errors.AsType[*budget.Error](err); ok {
		return nil, nil, fmt.Errorf("the schema %w", err)
	}
	slices.Sort(f.missing)
	return columns, slices.Compact(f.missing), err
}

// flatten works within a budget, since types that refer to each other can have more fields than there is memory for.
func (f *flattener) flatten(schema string, imports []Import) (_ []Column, err error) {
	defer budget.Catch(&err)
	tokens := budget.Tokens(schema)
	var texts []string
	for _, i := range imports {
		tokens, texts = tokens+budget.Tokens(i.Schema), append(texts, i.Schema)
	}
	budget.SchemaTokens.Enforce(tokens)
	if text := strings.TrimSpace(schema); !strings.HasPrefix(text, "{") && !strings.HasPrefix(text, `"`) && !strings.HasPrefix(text, "[") {
		return f.protoColumns(schema, texts)
	}
	var root *jsonType
	for _, i := range append(slices.Clip(imports), Import{Schema: schema}) {
		root = new(jsonType)
		if err := json.Unmarshal([]byte(i.Schema), root); err != nil {
			return nil, errors.New("the schema is neither one of Avro nor a JSON Schema")
		}
		if i.Name != "" {
			f.documents[i.Name], f.documents[path.Base(i.Name)] = root, cmp.Or(f.documents[path.Base(i.Name)], root)
		}
		f.register(root, root)
	}
	f.addFields("", root)
	return f.columns, nil
}

// A jsonType is a type of Avro or of JSON Schema, which have the same shape.
type jsonType struct {
	// name is that of a primitive type, or of a named one that is referred to. options are those of a union.
	name    string
	options []*jsonType
	// document is the schema that it is a part of.
	document *jsonType
	members
}

type members struct {
	Type        *jsonType `json:"type"`
	Items       *jsonType `json:"items"`
	Name        string    `json:"name"`
	Doc         string    `json:"doc"`
	LogicalType string    `json:"logicalType"`
	// Fields are those of a record of Avro. Each has a Name and a Type.
	Fields []*jsonType `json:"fields"`

	Description string     `json:"description"`
	Ref         string     `json:"$ref"`
	Properties  properties `json:"properties"`
	Defs        properties `json:"$defs"`
	Definitions properties `json:"definitions"`

	AllOf []*jsonType `json:"allOf"`
	AnyOf []*jsonType `json:"anyOf"`
	OneOf []*jsonType `json:"oneOf"`
}

// UnmarshalJSONFrom reads a name, a union or an object.
func (t *jsonType) UnmarshalJSONFrom(in *jsontext.Decoder) error {
	switch in.PeekKind() {
	case '"':
		return json.UnmarshalDecode(in, &t.name)
	case '[':
		return json.UnmarshalDecode(in, &t.options)
	case '{':
		return json.UnmarshalDecode(in, &t.members)
	}
	return in.SkipValue()
}

// properties are the members of an object in order. Each has a Name and a Type, like a field of Avro.
type properties []*jsonType

// UnmarshalJSONFrom reads an object.
func (p *properties) UnmarshalJSONFrom(in *jsontext.Decoder) error {
	if in.PeekKind() != '{' {
		return in.SkipValue()
	}
	_, err := in.ReadToken()
	for err == nil && in.PeekKind() == '"' {
		field := &jsonType{members: members{Type: new(jsonType)}}
		if err = json.UnmarshalDecode(in, &field.Name); err == nil {
			err = json.UnmarshalDecode(in, field.Type)
		}
		*p = append(*p, field)
	}
	if err == nil {
		_, err = in.ReadToken()
	}
	return err
}

// parts returns the types that a value of t has, or may have.
func (t *jsonType) parts() []*jsonType {
	all := slices.Concat(t.options, t.AllOf, t.AnyOf, t.OneOf, []*jsonType{t.Type, t.Items})
	return slices.DeleteFunc(all, func(p *jsonType) bool { return p == nil })
}

func (t *jsonType) fields() []*jsonType {
	return slices.DeleteFunc(slices.Concat(t.Fields, t.Properties), func(f *jsonType) bool { return f == nil || f.Type == nil })
}

// A flattener turns nested types into columns.
type flattener struct {
	// named has the records and definitions by the last part of their names. open are the types that are being expanded.
	named   map[string]*jsonType
	open    []*jsonType
	columns []Column
	// documents has the imports by name, and missing the names that are none of them.
	documents map[string]*jsonType
	missing   []string
	budget    budget.Budget
}

func lastName(name string) string { return name[strings.LastIndexAny(name, "./")+1:] }

func (f *flattener) register(t, document *jsonType) {
	t.document = document
	if t.Fields != nil {
		f.named[lastName(t.Name)] = t
	}
	for _, d := range slices.Concat(t.Defs, t.Definitions) {
		f.register(d.Type, document)
		f.named[d.Name] = d.Type
	}
	for _, inner := range slices.Concat(t.parts(), t.fields()) {
		f.register(inner, document)
	}
}

// referred returns the type that a name or a $ref means, or nil. A definition of the right document precedes its namesakes.
func (f *flattener) referred(t *jsonType) *jsonType {
	name, pointer, _ := strings.Cut(t.Ref, "#")
	document := t.document
	if name != "" {
		document = cmp.Or(f.documents[name], f.documents[path.Base(name)])
		if document != nil && strings.Trim(pointer, "/") == "" {
			return document
		}
	}
	if document != nil && pointer != "" {
		f.budget.Step((len(document.Defs) + len(document.Definitions)) / 64)
		for _, list := range [...]properties{document.Defs, document.Definitions} {
			if i := slices.IndexFunc(list, func(d *jsonType) bool { return d.Name == lastName(pointer) }); i >= 0 {
				return list[i].Type
			}
		}
	}
	found := f.named[lastName(cmp.Or(t.name, t.Ref))]
	if found == nil && name != "" {
		f.missing = append(f.missing, name)
	}
	return found
}

func (f *flattener) add(c Column) {
	f.budget.Write(len(c.Name) + len(c.Type) + len(c.Description))
	f.columns = append(f.columns, c)
	budget.SchemaFields.Enforce(len(f.columns))
}

// addFields adds the fields within a type.
func (f *flattener) addFields(prefix string, t *jsonType) {
	if t == nil || slices.Contains(f.open, t) {
		return
	}
	f.budget.Enter(1)
	f.budget.Step(1 + t.size())
	f.open = append(f.open, t)
	for _, field := range t.fields() {
		f.add(f.columnOf(prefix, field))
		f.addFields(prefix+field.Name+".", field.Type)
	}
	for _, part := range t.parts() {
		f.addFields(prefix, part)
	}
	if t.name != "" || t.Ref != "" {
		f.addFields(prefix, f.referred(t))
	}
	f.open = f.open[:len(f.open)-1]
	f.budget.Leave(1)
}

// columnOf returns the column for a field. A $ref gives it the description of its definition, and also its type if that
// is a primitive one.
func (f *flattener) columnOf(prefix string, field *jsonType) Column {
	t := field.Type
	c := Column{Name: prefix + field.Name, Type: f.describe(t), Description: cmp.Or(field.Doc, t.Description)}
	if t.Ref == "" {
		return c
	}
	if defined := f.referred(t); defined != nil {
		c.Description = cmp.Or(c.Description, defined.Description)
		if defined.Type != nil && defined.Properties == nil && defined.Items == nil {
			c.Type = f.describe(defined.Type)
		}
	}
	return c
}

// size returns the steps that it takes to look at a type, but not into its parts.
func (t *jsonType) size() int {
	const bytesPerStep = 64
	return len(t.options) + len(t.AllOf) + len(t.AnyOf) + len(t.OneOf) + len(t.Fields) + (len(t.name)+len(t.Ref))/bytesPerStep
}

// describe returns the name of a type, without null.
func (f *flattener) describe(t *jsonType) string {
	f.budget.Enter(1)
	defer f.budget.Leave(1)
	f.budget.Step(1 + t.size())
	if document := f.documents[path.Base(strings.TrimSuffix(t.Ref, "#"))]; document != nil && document.Ref == "" && t.Ref != "" {
		return f.describe(document)
	}
	if name := cmp.Or(t.LogicalType, t.name, lastName(t.Ref)); name != "" {
		return name
	}
	if t.Type != nil {
		return f.describe(t.Type)
	}
	var names []string
	for _, part := range t.parts() {
		f.budget.Step(len(names) / 16) // for the search among them
		if name := f.describe(part); name != "null" && name != "" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return strings.Join(names, " | ")
}

// A Text is a string that may be written as any JSON value.
type Text string

// UnmarshalJSONFrom reads a string, or the text of another value.
func (s *Text) UnmarshalJSONFrom(in *jsontext.Decoder) error {
	if kind := in.PeekKind(); kind == '"' || kind == 'n' {
		return json.UnmarshalDecode(in, (*string)(s))
	}
	value, err := in.ReadValue()
	*s = Text(value)
	return err
}
