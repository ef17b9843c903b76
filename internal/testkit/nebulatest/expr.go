package nebulatest

import "strings"

// An op is the operation of an expression.
type op uint8

// Operations of expressions.
const (
	opLiteral op = iota
	opParam      // $name
	opInput      // $-.name
	opField      // args[0].name
	opIndex      // args[0][args[1]]
	opList       // [args…]
	opProp       // name.prop, of an edge type or a tag
	opSrc        // name._src
	opDst        // name._dst
	opRank       // name._rank
	opCall       // name(args) about the current edge or vertex: src(edge), id($$)
	opProps      // properties(edge).prop
	opEqual
	opUnequal
	opLess
	opLessEqual
	opMore
	opMoreEqual
	opIn
	opAnd
	opOr
	opNot
	opPlus
	opMinus
)

// An expr is a node of an expression tree.
type expr struct {
	op    op
	name  string
	prop  string
	value value
	args  []*expr
}

var trueExpr, falseExpr = &expr{value: boolValue(true)}, &expr{value: boolValue(false)}

// expr parses an expression. OR binds weakest, followed by AND, NOT, comparisons, and + and -.
func (p *parser) expr() *expr {
	e := p.and()
	for p.acceptWord("OR") {
		e = &expr{op: opOr, args: []*expr{e, p.and()}}
	}
	return e
}

func (p *parser) and() *expr {
	e := p.not()
	for p.acceptWord("AND") {
		e = &expr{op: opAnd, args: []*expr{e, p.not()}}
	}
	return e
}

func (p *parser) not() *expr {
	if p.acceptWord("NOT") {
		return &expr{op: opNot, args: []*expr{p.not()}}
	}
	return p.comparison()
}

var comparisons = map[string]op{"==": opEqual, "!=": opUnequal, "<": opLess, "<=": opLessEqual, ">": opMore,
	">=": opMoreEqual}

func (p *parser) comparison() *expr {
	e := p.sum()
	if p.is(markToken) {
		if o, ok := comparisons[p.token.text]; ok {
			p.advance()
			return &expr{op: o, args: []*expr{e, p.sum()}}
		}
	}
	if p.acceptWord("IN") {
		return &expr{op: opIn, args: []*expr{e, p.sum()}}
	}
	return e
}

func (p *parser) sum() *expr {
	e := p.postfix()
	for {
		switch {
		case p.acceptMark("+"):
			e = &expr{op: opPlus, args: []*expr{e, p.postfix()}}
		case p.acceptMark("-"):
			e = &expr{op: opMinus, args: []*expr{e, p.postfix()}}
		default:
			return e
		}
	}
}

// postfix parses a value with the .name and [index] that follow it.
func (p *parser) postfix() *expr {
	e := p.primary()
	for p.err == nil {
		switch {
		case p.acceptMark("."):
			e = &expr{op: opField, name: p.name(), args: []*expr{e}}
		case p.acceptMark("["):
			e = &expr{op: opIndex, args: []*expr{e, p.expr()}}
			p.expectMark("]")
		default:
			return e
		}
	}
	return e
}

func (p *parser) primary() *expr {
	t := p.token
	switch t.kind {
	case stringToken:
		p.advance()
		return &expr{value: stringValue(t.text)}
	case intToken:
		p.advance()
		return &expr{value: intValue(t.i)}
	case quotedWordToken:
		return p.property(p.name())
	case wordToken:
		return p.wordExpr(t)
	case markToken:
		return p.markExpr(t)
	}
	_ = p.fail()
	return nil
}

// wordExpr parses an expression that begins with a word: a literal, a call or a property.
func (p *parser) wordExpr(t token) *expr {
	p.advance()
	switch strings.ToUpper(t.text) {
	case "TRUE":
		return trueExpr
	case "FALSE":
		return falseExpr
	case "NULL":
		return &expr{value: null}
	}
	if p.acceptMark("(") {
		return p.call(strings.ToLower(t.text))
	}
	if reserved[strings.ToUpper(t.text)] {
		p.token = t
		_ = p.fail()
		return nil
	}
	return p.property(t.text)
}

// calls are the supported functions with their possible arguments.
var calls = map[string][]string{"src": {"edge"}, "dst": {"edge"}, "rank": {"edge"}, "type": {"edge"},
	"id": {"vertex", "$$", "$^"}, "properties": {"edge"}}

func (p *parser) call(name string) *expr {
	argument := strings.ToLower(p.token.text)
	for _, allowed := range calls[name] {
		if argument != allowed {
			continue
		}
		p.advance()
		p.expectMark(")")
		if name == "properties" {
			p.expectMark(".")
			return &expr{op: opProps, prop: p.name()}
		}
		return &expr{op: opCall, name: name + "(" + argument + ")"}
	}
	_ = p.fail()
	return nil
}

// property parses name.prop, where name is a tag or an edge type.
func (p *parser) property(name string) *expr {
	p.expectMark(".")
	e := &expr{op: opProp, name: name, prop: p.name()}
	switch e.prop {
	case "_src":
		e.op = opSrc
	case "_dst":
		e.op = opDst
	case "_rank":
		e.op = opRank
	}
	return e
}

// markExpr parses an expression that begins with a mark.
func (p *parser) markExpr(t token) *expr {
	p.advance()
	switch {
	case t.text == "$-":
		p.expectMark(".")
		return &expr{op: opInput, name: p.name()}
	case len(t.text) > 1 && t.text[0] == '$' && (isLetter(t.text[1])):
		p.parsed.params = append(p.parsed.params, t.text[1:])
		return &expr{op: opParam, name: t.text[1:]}
	case t.text == "-":
		if i := p.token.i; p.is(intToken) {
			p.advance()
			return &expr{value: intValue(-i)}
		}
	case t.text == "(":
		e := p.expr()
		p.expectMark(")")
		return e
	case t.text == "[":
		e := &expr{op: opList}
		if !p.isMark("]") {
			p.list(func() { e.args = append(e.args, p.expr()) })
		}
		p.expectMark("]")
		return e
	}
	p.token = t
	_ = p.fail()
	return nil
}
