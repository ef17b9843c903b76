package main

import (
	"cmp"
	"go/format"
	"strings"
)

var goScalars = map[string]string{
	"ID": "string", "String": "string", "Int": "int", "Float": "float64", "Boolean": "bool", "DateTime": "time.Time",
}

// goSpellings has the names that take more than a capital letter.
var goSpellings = map[string]string{"id": "ID", "url": "URL", "datastore": "DataStore"}

// goName returns the exported name for one in camel case or snake case.
func goName(name string) (exported string) {
	for word := range strings.SplitSeq(strings.TrimLeft(name, "_"), "_") {
		exported += cmp.Or(goSpellings[word], strings.ToUpper(word[:1])+word[1:])
	}
	return exported
}

// goType returns the type of a field. It is a pointer only where the zero value can't mean that the field is absent.
func goType(f field, isInput bool) string {
	name := cmp.Or(goScalars[f.typeName], f.typeName)
	switch {
	case f.isList:
		return "[]" + name
	case f.isOptional && (f.isRecord || f.defaultValue == "true" || !isInput && f.typeName == "Int"):
		return "*" + name
	}
	return name
}

func writeGo(m *model) (string, error) {
	var p printer
	p.line("package client\n\nimport (\n\"context\"\n\"iter\"\n\"time\"\n)")
	for _, call := range m.methods {
		p.goMethod(call)
	}
	for _, r := range m.records {
		r.doc = r.name + " is a type of the GraphQL API. " + r.doc
		p.goStruct(r)
	}
	for _, e := range m.enums {
		p.line("")
		p.wrap("// ", e.Name+" is an enum of the GraphQL API. "+e.Description)
		p.line("type %s string\n\n// The values of %[1]s. Newer servers may have more.\nconst (", e.Name)
		for _, v := range e.EnumValues {
			p.wrap("// ", v.Description)
			p.line("%s%s %[1]s = %[3]q", e.Name, goName(strings.ToLower(v.Name)), v.Name)
		}
		p.line(")")
	}
	code, err := format.Source([]byte(p.String()))
	return string(code), err
}

func (p *printer) goStruct(r record) {
	p.line("")
	p.wrap("// ", r.doc)
	p.line("type %s struct {", r.name)
	for _, f := range r.fields {
		tag := f.name
		if f.isOptional {
			tag += ",omitzero"
		}
		if r.isInput && f.isOptional && f.typeName == "Int" {
			f.doc += " In this package, 0 selects the default."
		}
		p.wrap("// ", f.doc)
		p.line("%s %s `json:%q`", goName(f.name), goType(f, r.isInput), tag)
	}
	p.line("}")
}

func (p *printer) goMethod(m method) {
	name := goName(m.name)
	m.isOptional = true
	result := goType(m.field, false)
	p.goStruct(record{
		name: name + "Request", doc: name + "Request has the arguments of [Client." + name + "].",
		fields: m.arguments, isInput: true,
	})
	p.line("")
	p.wrap("// ", name+" "+strings.ToLower(m.doc[:1])+m.doc[1:])
	p.line("func (c *Client) %s(ctx context.Context, r %[1]sRequest) (%s, error) {", name, result)
	p.line("return call[%s](ctx, c, %sOperation, r)\n}\n", result, m.name)
	if m.isPaged() {
		p.line("// %sPages yields the pages of [Client.%[1]s]. It ends after an error.", name)
		p.line("func (c *Client) %sPages(ctx context.Context, r %[1]sRequest) iter.Seq2[%s, error] {", name, result)
		p.line("return pages(r.After, func(after string) (%s, error) {", result)
		p.line("page := r\npage.After = after\nreturn c.%s(ctx, page)\n})\n}\n", name)
	}

	p.line("var %sOperation = operation{\nfield: %[1]q,\ntypes: map[string]string{", m.name)
	for _, a := range m.arguments {
		p.line("%q: %q,", a.name, a.schemaType)
	}
	p.line("},\nselection: `")
	p.wrap("", m.selection)
	p.line("`,\n}")
}
