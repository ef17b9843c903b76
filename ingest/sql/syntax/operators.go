package syntax

import "headwater/internal/problem"

// Precedences of operators, from the loosest to the tightest.
const (
	precAssign = iota + 1
	precOr
	precXor
	precAnd
	precNot
	precCompare
	precOther
	precConcat
	precAdd
	precMultiply
	precPower
	precCollate
	precArrow
)

// expr parses an expression. If there is none, it adds a warning and returns a
// *Skipped, never nil.
func (p *parser) expr() Expr { return p.climb(precAssign) }

// climb parses an expression by precedence climbing: it includes all operators
// with at least the precedence least. A chain of one associative operator
// becomes a single Op, so that recursion and tree depth grow only with real
// nesting.
func (p *parser) climb(least int) Expr {
	start := p.pos()
	if !p.enter() {
		p.leave()
		return &Skipped{p.spanFrom(start)}
	}
	left := p.prefix()
	if _, none := left.(*Skipped); none && left.Range().Start == left.Range().End {
		p.leave() // don't parse an operator without a left operand
		return left
	}
	var chain *Op // equals left if operands may be added to it
	for n := 0; !p.failed; n++ {
		name, prec, width := p.infix()
		if prec < least || width == 0 {
			break
		}
		if prec == precCompare {
			next := p.comparison(start, left, name, width)
			if next == nil {
				break
			}
			left, chain = next, nil
		} else {
			p.step(width)
			right := p.operand(name, prec)
			if name == "?:" { // ClickHouse's a ? b : c
				args := []Expr{left, right}
				if p.eat(':') {
					args = append(args, p.climb(prec))
				}
				left, chain = &Op{Span: p.spanFrom(start), Op: name, Args: args}, nil
				continue
			}
			if chain != nil && chain.Op == name && isAssociative(name) {
				chain.Args = append(chain.Args, right)
				chain.Span = p.spanFrom(start)
				n--
				continue
			}
			chain = &Op{Span: p.spanFrom(start), Op: name, Args: []Expr{left, right}}
			left = chain
		}
		if n > maxChain {
			p.fail(p.spanFrom(start), problem.TooManyOperators.New())
		}
	}
	p.leave()
	return left
}

// operand parses the right operand of the operator name.
func (p *parser) operand(name string, prec int) Expr {
	switch name {
	case "AT TIME ZONE", "COLLATE":
		if name == "COLLATE" {
			return p.collation()
		}
	case "AT LOCAL":
		return &Literal{Span: p.spanFrom(p.prevEnd()), Kind: "NULL"}
	case "^", "**", ":=":
		return p.climb(prec)
	}
	return p.climb(prec + 1)
}

// collation parses the name of a collation, which is a constant and no column.
func (p *parser) collation() Expr {
	start := p.pos()
	if p.tok().kind == tString {
		return p.stringLiteral()
	}
	p.name()
	return &Literal{Span: p.spanFrom(start), Kind: "STRING", Value: p.textFrom(start)}
}

// isAssociative reports whether a chain of the operator becomes a single Op.
func isAssociative(op string) bool {
	switch op {
	case "AND", "OR", "+", "*", "||", "XOR":
		return true
	}
	return false
}

// infix returns the binary operator here, its precedence and its number of
// tokens, which is 0 if there is none.
func (p *parser) infix() (name string, prec, width int) {
	t := p.tok()
	switch t.kind {
	case tSymbol:
		if t.ch != 0 {
			return p.infixByte(t)
		}
		return p.infixBytes(p.textOf(t))
	case tWord:
		if p.d.classes[t.word]&infixWord != 0 && !p.isItemLabel() {
			return p.infixWord(vocabulary.words[t.word])
		}
	}
	return "", 0, 0
}

// infixByte is infix for symbols of one byte, some of which form operators with
// the next ones.
func (p *parser) infixByte(t *token) (string, int, int) {
	switch t.ch {
	case '=':
		return "=", precCompare, 1
	case '!', '^':
		if p.atAhead(1, '=') { // Oracle allows a space in between
			return "<>", precCompare, 2
		}
		if t.ch == '!' {
			return "", 0, 0
		}
		if p.d.CaretIsXor {
			return "^", precOther, 1
		}
		return "^", precPower, 1
	case '<':
		if p.atAhead(1, '=') {
			return "<=", precCompare, 2
		}
		if p.atAhead(1, '>') {
			return "<>", precCompare, 2
		}
		return "<", precCompare, 1
	case '>':
		if n := p.ahead(1); n.ch == '>' && n.start == t.end {
			if n2 := p.ahead(2); n2.ch == '>' && n2.start == n.end {
				return ">>>", precOther, 3
			}
			return ">>", precOther, 2
		}
		if p.atAhead(1, '=') {
			return ">=", precCompare, 2
		}
		return ">", precCompare, 1
	case '+':
		return "+", precAdd, 1
	case '-':
		return "-", precAdd, 1
	case '*':
		return "*", precMultiply, 1
	case '/':
		return "/", precMultiply, 1
	case '%':
		return "%", precMultiply, 1
	case '|':
		return "|", precOther, 1
	case '&':
		return "&", precOther, 1
	case '#':
		return "#", precOther, 1
	case '@':
		return "@", precOther, 1
	case '~':
		return "~", precCompare, 1
	case '?':
		if p.d.PostgresSyntax {
			return "?", precOther, 1
		}
		if p.d.ClickHouseSyntax {
			return "?:", precAssign, 1
		}
	}
	return "", 0, 0
}

// infixBytes is infix for operators of several bytes.
func (p *parser) infixBytes(s string) (string, int, int) {
	switch s {
	case "==", "!=", "<>", "<=", ">=", "<=>", "^=", "~=", "!~", "~*", "!~*", "~~", "!~~", "~~*", "!~~*", "!>", "!<":
		return s, precCompare, 1
	case "||":
		return "||", precConcat, 1
	case "**":
		return "**", precPower, 1
	case "//":
		return "//", precMultiply, 1
	case "->", "->>", "#>", "#>>":
		if s == "->>" && p.hasClassAhead(1, statementWord) { // Snowflake's query ->> query
			return "", 0, 0
		}
		return s, precArrow, 1
	case "&&":
		if p.d.DoubleAmpersandIsAnd {
			return "AND", precAnd, 1
		}
		return "&&", precOther, 1
	case ":=", "+=", "-=", "*=", "/=", "%=":
		return s, precAssign, 1
	case "=>", "|>", "::", "..", ":>":
		return "", 0, 0
	}
	return s, precOther, 1
}

// infixWord is infix for words.
func (p *parser) infixWord(w string) (string, int, int) {
	switch w {
	case "AND", "OR", "XOR":
		return w, logicPrec(w), 1
	case "DIV", "MOD":
		return w, precMultiply, 1
	case "COLLATE":
		return w, precCollate, 1
	case "AT":
		if p.seq("AT", "TIME", "ZONE") {
			return "AT TIME ZONE", precCollate, 3
		}
		if p.seq("AT", "LOCAL") {
			return "AT LOCAL", precCollate, 2
		}
		return "", 0, 0
	case "OPERATOR":
		if p.atAhead(1, '(') && p.ahead(1).closer != 0 {
			return "OPERATOR", precOther, int(p.ahead(1).closer) - p.i + 1
		}
		return "", 0, 0
	case "MULTISET":
		if p.seq("MULTISET", "UNION") || p.seq("MULTISET", "EXCEPT") || p.seq("MULTISET", "INTERSECT") {
			if w := p.wordAhead(2); w == "ALL" || w == "DISTINCT" {
				return "MULTISET", precOther, 3
			}
			return "MULTISET", precOther, 2
		}
		return "", 0, 0
	}
	return w, precCompare, 1
}

func logicPrec(w string) int {
	switch w {
	case "AND":
		return precAnd
	case "OR":
		return precOr
	}
	return precXor
}

// prefix parses an operand: unary operators, a primary expression and its
// postfixes.
func (p *parser) prefix() Expr {
	start := p.pos()
	t := p.tok()
	switch t.kind {
	case tWord:
		if p.d.classes[t.word]&keywordExprWord != 0 {
			switch vocabulary.words[t.word] {
			case "NOT":
				if n := p.ahead(1); n.ch != '.' && n.ch != ',' {
					p.next()
					return p.unary(start, "NOT", precNot)
				}
			case "PRIOR", "CONNECT_BY_ROOT", "BINARY", "RUNNING", "FINAL", "UNIQUE", "DISTINCT":
				if p.isPrefixOperator() {
					w := p.word()
					p.next()
					return p.unary(start, w, precPower)
				}
			}
		}
	case tSymbol:
		switch t.ch {
		case '-', '+', '~', '!', '@':
			p.next()
			if t.ch == '!' {
				return p.unary(start, "NOT", precNot)
			}
			if t.ch == '+' && p.at(')') {
				break
			}
			return p.unary(start, string(t.ch), precPower)
		case '#':
			if p.d.Name == "postgres" { // the number of points
				p.next()
				return p.unary(start, "#", precPower)
			}
		case 0:
			switch s := p.textOf(t); s {
			case "|/", "||/", "!!", "@@", "@-@", "**", "@>", "?|", "?-":
				p.next()
				return p.unary(start, s, precPower)
			}
		}
	}
	return p.postfix(start, p.primary())
}

// unary parses the operand of a prefix operator. It folds a minus into the
// number after it.
func (p *parser) unary(start int32, name string, prec int) Expr {
	x := p.climb(prec)
	if l, ok := x.(*Literal); ok && l.Kind == "NUMBER" && name == "-" && l.Start == start+1 {
		l.Span, l.Value = p.spanFrom(start), "-"+l.Value
		return l
	}
	return &Op{Span: p.spanFrom(start), Op: name, Args: []Expr{x}}
}
