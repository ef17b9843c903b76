package syntax

import "headwater/internal/problem"

// keywordCall parses a function whose arguments have a syntax of their own. It
// returns nil for ordinary functions.
func (p *parser) keywordCall(w string, start int32) Expr {
	switch w {
	case "CAST", "TRY_CAST", "SAFE_CAST", "REINTERPRET":
		return p.cast(start)
	case "CONVERT", "TRY_CONVERT":
		return p.convert(start)
	case "EXTRACT":
		return p.extract(start)
	case "EXISTS":
		if !p.startsParenQuery(p.i + 1) {
			return nil
		}
		p.next()
		q := p.parenQuery()
		return &Subquery{Span: p.spanFrom(start), Kind: "EXISTS", Query: q}
	case "ROW", "STRUCT":
		p.next()
		return p.row(start, w)
	case "ANY", "ALL", "SOME":
		if p.startsParenQuery(p.i + 1) {
			p.next()
			q := p.parenQuery()
			if w == "SOME" {
				w = "ANY"
			}
			return &Subquery{Span: p.spanFrom(start), Kind: w, Query: q}
		}
	case "POSITION":
		return p.position(start)
	case "TRIM":
		return p.trim(start)
	case "MATCH":
		return p.match(start)
	case "COLUMNS":
		if n := p.ahead(2); n.kind == tString || n.ch == '*' {
			p.next()
			s := &Star{}
			p.inParens(func() {
				if p.tok().kind == tString {
					s.Pattern = p.stringLiteral().Value
				} else {
					q := p.pos()
					p.next()
					inner := p.star(q, nil)
					s.Except, s.Replace = inner.Except, inner.Replace
				}
			})
			for p.is("APPLY") {
				p.skipApply()
			}
			s.Span = p.spanFrom(start)
			return s
		}
	}
	return nil
}

// cast parses CAST(x AS t FORMAT …).
func (p *parser) cast(start int32) Expr {
	open := p.i + 1
	p.step(2)
	c := &Cast{X: p.expr()}
	if p.take("AS") || p.eat(',') {
		c.Type = p.dataType()
		if c.Type == nil {
			p.warn(p.spanFrom(start), problem.CastWithoutType.New())
		}
	} else {
		p.warn(p.spanFrom(start), problem.CastWithoutType.New())
	}
	for !p.failed && !p.at(')') {
		switch {
		case p.take("FORMAT"):
			p.expr()
			if p.take("AT", "TIME", "ZONE") {
				p.expr()
			}
			continue
		case p.take("DEFAULT"):
			p.expr()
			p.take("ON", "CONVERSION", "ERROR")
			continue
		case p.take("RENAME", "FIELDS"):
			c.RenamesFields = true
		case p.take("ADD", "FIELDS"), p.take("NOT", "NULL"), p.take("NULL"),
			p.take("NOT", "CASESPECIFIC"), p.takeOne("CASESPECIFIC", "UPPERCASE"):
			continue
		case p.eat(','):
			p.expr()
			continue
		}
		break
	}
	p.expectCloser(open, ')')
	c.Span = p.spanFrom(start)
	return c
}

// convert parses CONVERT(x USING charset), CONVERT(x, type), CONVERT(type, x).
func (p *parser) convert(start int32) Expr {
	open := p.i + 1
	c := &Cast{}
	p.step(2)
	if !p.d.MySQLSyntax || p.d == dialects[0] && (typeWord(p.word()) || p.is("NVARCHAR")) {
		i, n := p.i, len(p.warnings)
		if t := p.dataType(); t != nil && p.eat(',') {
			c.Type = t
			c.X = p.expr()
			if p.eat(',') {
				p.expr()
			}
			p.expectCloser(open, ')')
			c.Span = p.spanFrom(start)
			return c
		}
		p.i, p.warnings = i, p.warnings[:n]
	}
	c.X = p.expr()
	switch {
	case p.take("USING"):
		p.next()
	case p.eat(','):
		c.Type = p.dataType()
		if p.eat(',') {
			p.expr()
		}
	}
	p.expectCloser(open, ')')
	c.Span = p.spanFrom(start)
	return c
}

// extract parses EXTRACT(f FROM x), or returns nil if the arguments are others.
func (p *parser) extract(start int32) Expr {
	if !(p.ahead(2).kind == tWord || p.ahead(2).kind == tString) {
		return nil
	}
	from := 3
	if p.atAhead(3, '(') { // WEEK(MONDAY)
		from = 6
	}
	if !p.isAhead(from, "FROM") {
		return nil
	}
	open := p.i + 1
	p.step(from + 1)
	op := &Op{Op: "EXTRACT", Args: []Expr{p.expr()}}
	p.expectCloser(open, ')')
	op.Span = p.spanFrom(start)
	return op
}

// position parses POSITION(x IN y).
func (p *parser) position(start int32) Expr {
	n := p.name()
	open := p.i
	p.next()
	c := &Call{Name: n, Func: "POSITION", Args: []Expr{p.climb(precOther)}}
	for p.takeOne("IN", "FROM") || p.eat(',') {
		c.Args = append(c.Args, p.expr())
	}
	p.expectCloser(open, ')')
	c.Span = p.spanFrom(start)
	return c
}

// trim parses TRIM([BOTH] [x] FROM y).
func (p *parser) trim(start int32) Expr {
	n := p.name()
	open := p.i
	p.next()
	c := &Call{Name: n, Func: "TRIM"}
	if p.ahead(1).kind != tSymbol {
		p.takeOne("BOTH", "LEADING", "TRAILING")
	}
	if !p.is("FROM") && !p.at(')') {
		c.Args = append(c.Args, p.expr())
	}
	for p.take("FROM") || p.eat(',') {
		c.Args = append(c.Args, p.expr())
	}
	p.expectCloser(open, ')')
	c.Span = p.spanFrom(start)
	return c
}

// startsBareMatch reports whether MATCH is followed by columns without parentheses, as in the views that MySQL stores.
func (p *parser) startsBareMatch() bool {
	const maxTokens = 16 * 6 // an index has up to 16 columns
	n := 2
	for n < maxTokens && (p.atAhead(n, '.') || p.atAhead(n, ',')) {
		n += 2
	}
	return p.ahead(1).kind != tSymbol && p.isAhead(n, "AGAINST") && p.atAhead(n+1, '(')
}

// match parses MySQL's MATCH (a, b) AGAINST (x IN BOOLEAN MODE).
func (p *parser) match(start int32) Expr {
	m, bare := int(p.ahead(1).closer), !p.atAhead(1, '(')
	if !bare && !p.toks[min(m+1, len(p.toks)-1)].wordIs(p.text, "AGAINST") {
		return nil
	}
	n := p.name()
	c := &Call{Name: n, Func: "MATCH"}
	if bare {
		for more := true; more; more = p.eat(',') {
			c.Args = append(c.Args, p.expr())
		}
	} else {
		p.inParens(func() { p.list(func() { c.Args = append(c.Args, p.expr()) }) })
	}
	p.next()
	open := p.i
	if p.eat('(') {
		c.Args = append(c.Args, p.climb(precOther))
		p.i = max(p.i, int(p.toks[open].closer))
		p.expectCloser(open, ')')
	}
	c.Span = p.spanFrom(start)
	return c
}
