package syntax

import (
	"regexp"
	"strings"
)

// A Binding is the value of a placeholder in dynamic SQL.
type Binding struct {
	// Name is that of the placeholder, with its @. It is empty if values go by position.
	Name  string
	Value Expr
	// Output is set if Value is a variable that gets the last value of a named placeholder.
	Output bool
}

// usingBindings parses the values after USING.
func (p *parser) usingBindings() (bindings []Binding) {
	add := func() {
		p.take("IN")
		p.take("OUT")
		item := p.exprItem()
		b := Binding{Value: item.Expr}
		if item.Alias.Text != "" {
			b.Name = "@" + item.Alias.Text
		}
		bindings = append(bindings, b)
	}
	if p.d.Name == "snowflake" && p.at('(') {
		p.inParens(func() { p.list(add) })
	} else {
		p.list(add)
	}
	return bindings
}

var declaredName = regexp.MustCompile(`@[\pL\d_]+`)

// declaredBindings parses the arguments of sp_executesql after its text: a string that declares parameters, and their values.
func (p *parser) declaredBindings() (bindings []Binding) {
	var declared []string
	isFirst := true
	p.list(func() {
		var b Binding
		if p.tok().kind == tVar && p.atAhead(1, '=') {
			b.Name = p.textOf(p.tok())
			p.step(2)
		} else if len(bindings) < len(declared) {
			b.Name = declared[len(bindings)]
		}
		b.Value = p.expr()
		b.Output = p.takeOne("OUT", "OUTPUT")
		if literal, ok := b.Value.(*Literal); ok && isFirst {
			declared = declaredName.FindAllString(literal.Value, -1)
		} else if !isFirst && strings.HasPrefix(b.Name, "@") {
			bindings = append(bindings, b)
		}
		isFirst = false
	})
	return bindings
}
