package main

import (
	"cmp"
	"regexp"
	"strings"
)

var pythonScalars = map[string]string{
	"ID": "str", "String": "str", "Int": "int", "Float": "float", "Boolean": "bool", "DateTime": "datetime",
}

var capital = regexp.MustCompile(`[A-Z]`)

// pythonName returns a name in snake case. _wire_name in the library's _codec.py is its inverse.
func pythonName(name string) string {
	if name == "from" {
		return "from_"
	}
	return strings.ToLower(capital.ReplaceAllString(strings.TrimLeft(name, "_"), "_$0"))
}

// pythonType returns the annotation of a field, with its default if it is optional. module precedes generated types.
func pythonType(f field, isInput bool, module string) string {
	name := cmp.Or(pythonScalars[f.typeName], module+f.typeName)
	if f.isList && isInput {
		name = "Sequence[" + name + "]"
	} else if f.isList {
		name = "list[" + name + "]"
	}
	if f.isOptional {
		name += " | None = None"
	}
	return name
}

var docstringEscapes = strings.NewReplacer(`\`, `\\`, `"`, `\"`)

func (p *printer) docstring(indent, text string) {
	p.wrap(indent, `"""`+docstringEscapes.Replace(text)+`"""`)
}

func writePythonTypes(m *model) string {
	var p printer
	p.line("from collections.abc import Sequence\nfrom dataclasses import dataclass")
	p.line("from datetime import datetime\nfrom typing import Literal\n\n__all__ = [")
	for _, e := range m.enums {
		p.line("    %q,", e.Name)
	}
	for _, r := range m.records {
		p.line("    %q,", r.name)
	}
	p.line("]")

	for _, e := range m.enums {
		p.line("\n%s = Literal[", e.Name)
		for _, v := range e.EnumValues {
			p.wrap("    # ", v.Description)
			p.line("    %q,", v.Name)
		}
		p.line("]")
		p.docstring("", e.Description+" Newer servers may have more values.")
	}
	for _, r := range m.records {
		p.line("\n\n@dataclass(frozen=True, kw_only=True, slots=True)\nclass %s:", r.name)
		p.docstring("    ", r.doc)
		p.line("")
		for _, f := range r.fields {
			p.line("    %s: %s", pythonName(f.name), pythonType(f, r.isInput, ""))
			p.docstring("    ", f.doc)
		}
	}
	return p.String()
}

func writePythonQueries(m *model) string {
	var p printer
	p.line("from collections.abc import Iterator, Sequence\nfrom datetime import datetime\n")
	p.line("from . import _types as t\nfrom ._operation import Caller, Operation")
	for _, call := range m.methods {
		p.line("\n%s = Operation(", strings.ToUpper(pythonName(call.name)))
		p.line("    field=%q,\n    result=%s,\n    types={", call.name, pythonType(call.field, false, "t."))
		for _, a := range call.arguments {
			p.line("        %q: %q,", a.name, a.schemaType)
		}
		p.line("    },\n" + `    selection="""`)
		p.wrap("", call.selection)
		p.line(`""",` + "\n)")
	}

	p.line("\n\nclass Queries(Caller):")
	p.docstring("    ", "The typed queries of Client.")
	for _, call := range m.methods {
		name, result, doc := pythonName(call.name), pythonType(call.field, false, "t."), call.doc
		for _, a := range call.arguments {
			doc += "\n\n:param " + pythonName(a.name) + ": " + a.doc
		}
		p.pythonMethod(call, name, result, doc, "_call")
		if call.isPaged() {
			p.pythonMethod(call, name+"_pages", "Iterator["+result+"]", "Yields the pages of `"+name+"`.", "_pages")
		}
	}
	return p.String()
}

// pythonMethod prints a method that passes its arguments to one of Caller. Only the first may be given by position.
func (p *printer) pythonMethod(m method, name, result, doc, callee string) {
	p.line("\n    def %s(\n        self,", name)
	for i, a := range m.arguments {
		if i == 1 {
			p.line("        *,")
		}
		p.line("        %s: %s,", pythonName(a.name), pythonType(a, true, "t."))
	}
	p.line("    ) -> %s:", result)
	p.docstring("        ", doc)
	p.line("        return self.%s(\n            %s,", callee, strings.ToUpper(pythonName(m.name)))
	for _, a := range m.arguments {
		p.line("            %s=%s,", a.name, pythonName(a.name))
	}
	p.line("        )")
}
