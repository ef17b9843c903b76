package jinja

import (
	"math/big"
	"slices"
	"strconv"
	"strings"
)

// parseTuple parses one item, or several with commas between them.
func (p *parser) parseTuple(item func() expression) expression {
	first := item()
	if !p.is(",") {
		return first
	}
	tuple := &listExpression{items: []expression{first}, tuple: true}
	for p.take(",") && p.peek().kind != endTag && !p.is(")") && !p.is("in") && !p.is("=") {
		tuple.items = append(tuple.items, item())
	}
	return tuple
}

// parseItems parses items with commas between them, and the bracket that closes them.
func (p *parser) parseItems(closer string, item func()) {
	for !p.take(closer) {
		item()
		if !p.take(",") {
			p.expect(closer)
			return
		}
	}
}

func (p *parser) parseExpression() expression {
	p.enter()
	defer p.leave()
	e := p.parseOr()
	for p.take("if") {
		c := &conditionalExpression{value: e, condition: p.parseOr()}
		if p.take("else") {
			c.otherwise = p.parseExpression()
		}
		e = c
	}
	return e
}

func (p *parser) parseOr() expression {
	e := p.parseAnd()
	for p.take("or") {
		e = &logicalExpression{e, p.parseAnd(), true}
	}
	return e
}

func (p *parser) parseAnd() expression {
	e := p.parseNot()
	for p.take("and") {
		e = &logicalExpression{e, p.parseNot(), false}
	}
	return e
}

func (p *parser) parseNot() expression {
	if !p.take("not") {
		return p.parseComparison()
	}
	p.enter()
	defer p.leave()
	return &notExpression{p.parseNot()}
}

var comparisons = []string{"==", "!=", "<", "<=", ">", ">=", "in"}

// parseComparison parses a < b < c as a < b and b < c.
func (p *parser) parseComparison() expression {
	left := p.parseBinary(0)
	var all expression
	for {
		negated := p.is("not") && p.tokens[p.at+1].text == "in" && p.take("not")
		if !slices.ContainsFunc(comparisons, p.is) {
			break
		}
		operator := p.next().text
		right := p.parseBinary(0)
		var e expression = &binaryExpression{operator, left, right}
		if negated {
			e = &notExpression{e}
		}
		if all != nil {
			e = &logicalExpression{all, e, false}
		}
		all, left = e, right
	}
	if all == nil {
		return left
	}
	return all
}

// precedence has the operators of arithmetic, the weakest first. All associate to the left.
var precedence = [][]string{{"+", "-"}, {"~"}, {"*", "/", "//", "%"}, {"**"}}

func (p *parser) parseBinary(level int) expression {
	if level == len(precedence) {
		return p.parseFilters(p.parseUnary())
	}
	e := p.parseBinary(level + 1)
	for p.peek().kind == symbolToken && slices.Contains(precedence[level], p.peek().text) {
		operator := p.next().text
		e = &binaryExpression{operator, e, p.parseBinary(level + 1)}
	}
	return e
}

func (p *parser) parseUnary() expression {
	if !p.is("-") && !p.is("+") {
		return p.parsePostfix(p.parsePrimary())
	}
	p.enter()
	defer p.leave()
	sign := p.next().text
	return &binaryExpression{sign, constant{0}, p.parseUnary()}
}

func (p *parser) parsePrimary() expression {
	switch t := p.peek(); {
	case t.kind == nameToken:
		p.at++
		switch t.text {
		case "true", "True":
			return constant{true}
		case "false", "False":
			return constant{false}
		case "none", "None":
			return constant{nil}
		}
		return variable(t.text)
	case t.kind == stringToken:
		var parts []string
		for p.peek().kind == stringToken {
			parts = append(parts, p.next().text)
		}
		return constant{strings.Join(parts, "")}
	case t.kind == numberToken:
		return p.parseNumber()
	case p.take("("):
		if p.take(")") {
			return &listExpression{tuple: true}
		}
		e := p.parseTuple(p.parseExpression)
		p.expect(")")
		return e
	case p.take("["):
		list := new(listExpression)
		p.parseItems("]", func() { list.items = append(list.items, p.parseExpression()) })
		return list
	case p.take("{"):
		dict := new(dictExpression)
		p.parseItems("}", func() {
			dict.keys = append(dict.keys, p.parseExpression())
			p.expect(":")
			dict.values = append(dict.values, p.parseExpression())
		})
		return dict
	}
	p.expected("a value")
	return nil
}

// parseNumber parses a literal. An integer that is too large becomes a float.
func (p *parser) parseNumber() expression {
	text := strings.ReplaceAll(p.peek().text, "_", "")
	var value Value
	if i, err := strconv.Atoi(text); err == nil {
		value = i
	} else if i, err := strconv.ParseInt(text, 0, strconv.IntSize); err == nil {
		value = int(i)
	} else if f, err := strconv.ParseFloat(text, 64); err == nil {
		value = f
	} else if large, ok := new(big.Int).SetString(text, 0); ok {
		value, _ = large.Float64()
	} else {
		p.expected("a number")
	}
	p.at++
	return constant{value}
}

// parsePostfix parses the attributes, items and calls after a value.
func (p *parser) parsePostfix(e expression) expression {
	for {
		switch {
		case p.take("."):
			if p.peek().kind == numberToken {
				e = &itemExpression{e, p.parseNumber()}
			} else {
				e = &attributeExpression{e, p.name()}
			}
		case p.take("["):
			e = p.parseSubscript(e)
		case p.is("("):
			e = &callExpression{e, p.parseArguments()}
		default:
			return e
		}
	}
}

func (p *parser) parseSubscript(of expression) expression {
	slice := &sliceExpression{of: of, bounds: [3]expression{constant{}, constant{}, constant{}}}
	for i := range slice.bounds {
		if !p.is(":") && (i == 0 || !p.is("]")) {
			slice.bounds[i] = p.parseExpression()
		}
		if i == 0 && p.take("]") {
			return &itemExpression{of, slice.bounds[0]}
		}
		if !p.take(":") {
			break
		}
	}
	p.expect("]")
	return slice
}

func (p *parser) parseArguments() (list []argument) {
	p.expect("(")
	p.parseItems(")", func() {
		var a argument
		switch after := p.tokens[min(p.at+1, len(p.tokens)-1)]; {
		case p.take("*"), p.take("**"):
			a.spread = true
		case p.peek().kind == nameToken && after.kind == symbolToken && after.text == "=":
			a.name = p.name()
			p.at++
		}
		a.value = p.parseExpression()
		list = append(list, a)
	})
	return list
}

// parseFilters parses the filters and tests after a value, and calls of their results.
func (p *parser) parseFilters(e expression) expression {
	for {
		switch {
		case p.take("|"):
			e = p.parseFilter(e)
		case p.take("is"):
			e = p.parseTest(e)
		case p.is("("):
			e = &callExpression{e, p.parseArguments()}
		default:
			return e
		}
	}
}

func (p *parser) parseFilter(of expression) expression {
	f := &filterExpression{of: of, name: p.name()}
	if p.is("(") {
		f.arguments = p.parseArguments()
	}
	return f
}

func (p *parser) parseTest(of expression) expression {
	negated := p.take("not")
	t := &filterExpression{of: of, name: p.name(), test: true}
	switch kind := p.peek().kind; {
	case p.is("("):
		t.arguments = p.parseArguments()
	case p.is("else") || p.is("or") || p.is("and") || p.is("if"):
	case kind == nameToken || kind == stringToken || kind == numberToken || p.is("[") || p.is("{"):
		t.arguments = []argument{{value: p.parsePostfix(p.parsePrimary())}}
	}
	if negated {
		return &notExpression{t}
	}
	return t
}
