package jinja

import (
	"fmt"
	"slices"
	"strings"

	"headwater/internal/budget"
)

// A parser builds the tree of a template. It panics with an *Error or a *budget.Error.
type parser struct {
	template *Template
	tokens   []token
	at       int
	depth    int
}

func (p *parser) peek() token { return p.tokens[p.at] }

func (p *parser) next() token {
	t := p.peek()
	if t.kind != endOfText {
		p.at++
	}
	return t
}

// is reports whether the next token is a symbol or a word.
func (p *parser) is(text string) bool {
	t := p.peek()
	return t.text == text && (t.kind == symbolToken || t.kind == nameToken)
}

// take skips the next token if it is a symbol or a word.
func (p *parser) take(text string) bool {
	found := p.is(text)
	if found {
		p.at++
	}
	return found
}

func (p *parser) fail(format string, args ...any) {
	panic(&Error{Line: int(p.peek().line), Reason: fmt.Sprintf(format, args...)})
}

func (p *parser) expected(what string) {
	const longest = 40
	found := p.peek().text
	p.fail("expected %s before %q", what, strings.ToValidUTF8(found[:min(len(found), longest)], ""))
}

func (p *parser) expect(text string) {
	if !p.take(text) {
		p.expected(text)
	}
}

func (p *parser) name() string {
	if p.peek().kind != nameToken {
		p.expected("a name")
	}
	return p.next().text
}

// closeTag skips the end of a tag. Jinja allows a colon there, as in Python.
func (p *parser) closeTag() {
	p.take(":")
	if p.peek().kind != endTag {
		p.expected("the end of the tag")
	}
	p.at++
}

func (p *parser) enter() {
	p.depth++
	budget.TemplateNesting.Enforce(p.depth)
}

func (p *parser) leave() { p.depth-- }

// parseBody parses statements up to a tag with one of some keywords, which it returns. The rest of that tag is left.
func (p *parser) parseBody(ends ...string) (body []statement, end string) {
	p.enter()
	defer p.leave()
	first := p.peek().line
	for {
		t := p.next()
		at := position(t.line)
		switch t.kind {
		case dataToken:
			body = append(body, &textStatement{at, t.text})
		case beginPrint:
			body = append(body, &printStatement{at, p.parseTuple(p.parseExpression)})
			p.closeTag()
		case beginTag:
			keyword := p.name()
			if slices.Contains(ends, keyword) {
				return body, keyword
			}
			body = append(body, p.parseStatement(at, keyword))
			p.closeTag()
		default:
			if len(ends) > 0 {
				panic(&Error{Line: int(first), Reason: "the block has no " + ends[len(ends)-1]})
			}
			return body, ""
		}
	}
}

// parseBlock parses the rest of a tag that opens a block, and the statements of the block.
func (p *parser) parseBlock(ends ...string) ([]statement, string) {
	p.closeTag()
	return p.parseBody(ends...)
}

// parseStatement parses what follows a keyword, but for the end of the last tag.
func (p *parser) parseStatement(at position, keyword string) statement {
	switch keyword {
	case "if":
		return p.parseIf(at)
	case "for":
		return p.parseFor(at)
	case "set":
		return p.parseSet(at)
	case "do":
		return &doStatement{at, p.parseTuple(p.parseExpression)}
	case "print":
		return &printStatement{at, p.parseExpression()}
	case "macro":
		m := &macroStatement{position: at, template: p.template, name: p.name()}
		p.parseParameters(m)
		first := p.at
		m.body, _ = p.parseBlock("endmacro")
		m.variadic = slices.ContainsFunc(p.tokens[first:p.at], func(t token) bool { return t.text == "varargs" || t.text == "kwargs" })
		return m
	case "call":
		return p.parseCallBlock(at)
	case "filter":
		block := new(blockExpression)
		value := p.parseFilters(p.parseFilter(block))
		block.body, _ = p.parseBlock("endfilter")
		return &printStatement{at, value}
	case "with":
		w := &withStatement{position: at}
		for more := p.peek().kind != endTag; more; more = p.take(",") {
			target := p.parsePrimary()
			p.expect("=")
			w.targets, w.values = append(w.targets, target), append(w.values, p.parseExpression())
		}
		w.body, _ = p.parseBlock("endwith")
		return w
	case "block":
		name := p.name()
		p.take("scoped")
		body, _ := p.parseBlock("endblock")
		p.take(name)
		return &withStatement{position: at, body: body}
	case "break":
		return &jumpStatement{at, breaking}
	case "continue":
		return &jumpStatement{at, continuing}
	case "include", "import", "from":
		return p.parseLoad(at, keyword)
	}
	p.at--
	if strings.HasPrefix(keyword, "end") || keyword == "else" || keyword == "elif" {
		p.fail("%s does not belong to the block that is open", keyword)
	}
	p.fail("the tag %s is not known", keyword)
	return nil
}

func (p *parser) parseIf(at position) statement {
	st := &ifStatement{position: at}
	end := "elif"
	for end == "elif" {
		b := branch{condition: p.parseTuple(p.parseOr)}
		b.body, end = p.parseBlock("elif", "else", "endif")
		st.branches = append(st.branches, b)
	}
	if end == "else" {
		st.otherwise, _ = p.parseBlock("endif")
	}
	return st
}

func (p *parser) parseFor(at position) statement {
	st := &forStatement{position: at, target: p.parseTuple(p.parsePrimary)}
	p.expect("in")
	st.items = p.parseTuple(p.parseOr)
	if p.take("if") {
		st.condition = p.parseExpression()
	}
	p.take("recursive")
	end := ""
	st.body, end = p.parseBlock("else", "endfor")
	if end == "else" {
		st.otherwise, _ = p.parseBlock("endfor")
	}
	return st
}

func (p *parser) parseSet(at position) statement {
	st := &setStatement{position: at, target: p.parseTuple(func() expression { return p.parsePostfix(p.parsePrimary()) })}
	if p.take("=") {
		st.value = p.parseTuple(p.parseExpression)
		return st
	}
	block := new(blockExpression)
	st.value = p.parseFilters(block)
	block.body, _ = p.parseBlock("endset")
	return st
}

func (p *parser) parseParameters(m *macroStatement) {
	p.expect("(")
	p.parseItems(")", func() {
		param := parameter{name: p.name()}
		if p.take("=") {
			param.fallback = p.parseExpression()
		}
		m.parameters = append(m.parameters, param)
	})
}

// parseCallBlock parses a call that gets its block as the macro caller.
func (p *parser) parseCallBlock(at position) statement {
	caller := &macroStatement{position: at, template: p.template, name: "caller"}
	if p.is("(") {
		p.parseParameters(caller)
	}
	call, ok := p.parseExpression().(*callExpression)
	if !ok {
		p.expected("a call")
	}
	caller.body, _ = p.parseBlock("endcall")
	call.arguments = append(call.arguments, argument{name: "caller", value: caller})
	return &printStatement{at, call}
}

// parseLoad parses the statements that use another template.
func (p *parser) parseLoad(at position, keyword string) statement {
	st := &loadStatement{position: at, file: p.parseExpression(), include: keyword == "include"}
	switch keyword {
	case "import":
		p.expect("as")
		st.module = p.name()
	case "from":
		p.expect("import")
		for more := true; more; more = p.take(",") && p.peek().kind == nameToken {
			name := p.name()
			alias := name
			if p.take("as") {
				alias = p.name()
			}
			st.names = append(st.names, [2]string{name, alias})
		}
	}
	if p.take("ignore") {
		p.expect("missing")
		st.optional = true
	}
	if p.take("with") || p.take("without") {
		p.expect("context")
	}
	return st
}
