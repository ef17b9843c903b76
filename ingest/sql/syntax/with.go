package syntax

import "headwater/internal/problem"

// startsWith reports whether the WITH at index i starts a WITH clause. In
// definitions and after queries, WITH starts options too.
func (p *parser) startsWith(i int) bool {
	at := func(n int) *token { return &p.toks[min(i+n, len(p.toks)-1)] }
	next := at(1)
	switch {
	case next.wordIs(p.text, "RECURSIVE"), next.wordIs(p.text, "XMLNAMESPACES"):
		return true
	case next.ch == '(':
		return p.startsParenQuery(i+1) ||
			p.d.ClickHouseSyntax && next.closer != 0 && p.tokenAt(next.closer+1).wordIs(p.text, "AS") &&
				p.tokenAt(next.closer+2).kind == tWord
	case next.kind != tWord && next.kind != tQuoted && next.kind != tVar:
		return next.kind == tNumber || next.kind == tString
	}
	for at(2).ch == '.' {
		i += 2
	}
	switch after := at(2); {
	case after.wordIs(p.text, "AS"):
		n := at(3)
		return n.ch == '(' || n.kind == tVar || n.wordIs(p.text, "MATERIALIZED") ||
			n.wordIs(p.text, "NOT") || p.d.ClickHouseSyntax
	case p.startsParenQuery(min(i+2, len(p.toks)-1)):
		return true
	case after.ch == '(' && after.closer != 0:
		m := after.closer
		if !p.asAfter(m) || next.wordIs(p.text, "SERDEPROPERTIES") || next.wordIs(p.text, "TAG") {
			return p.d.ClickHouseSyntax
		}
		return true
	}
	return p.d.ClickHouseSyntax && !next.wordIs(p.text, "TOTALS") && !next.wordIs(p.text, "FILL") &&
		!next.wordIs(p.text, "TIES")
}

// asAfter reports whether the columns of a CTE end at the bracket with index m,
// so that AS follows, perhaps after options for recursion.
func (p *parser) asAfter(m int32) bool {
	return p.tokenAt(m+1).wordIs(p.text, "AS") ||
		p.tokenAt(m+1).wordIs(p.text, "USING") && p.tokenAt(m+2).wordIs(p.text, "KEY") ||
		p.tokenAt(m+1).wordIs(p.text, "MAX") && p.tokenAt(m+2).wordIs(p.text, "RECURSION")
}

// with parses WITH.
func (p *parser) with() *With {
	start := p.pos()
	p.next()
	w := &With{Recursive: p.take("RECURSIVE")}
	if p.is("SESSION") && p.identAhead(1) { // Trino's session properties
		p.next()
		p.settings()
		if p.startsQuery(p.i) {
			if p.is("WITH") {
				inner := p.with()
				inner.Start = start
				return inner
			}
			w.Span = p.spanFrom(start)
			return w
		}
	}
	for p.is("FUNCTION") && p.identAhead(1) && p.atAhead(2, '(') && !p.failed { // Trino's inline functions
		p.createRoutine(p.pos(), "FUNCTION")
		if p.tok().kind == tSemi && (p.isAhead(1, "SELECT") || p.isAhead(1, "FUNCTION")) {
			p.next() // Oracle has a semicolon after each
		}
		if !p.eat(',') && p.startsQuery(p.i) {
			w.Span = p.spanFrom(start)
			return w
		}
	}
	if p.take("XMLNAMESPACES") && p.skipBracket('(') && !p.eat(',') {
		w.Span = p.spanFrom(start)
		return w
	}
	p.list(func() {
		if p.is("SELECT") || p.is("INSERT") || p.at('(') && w.Items != nil && !p.d.ClickHouseSyntax {
			return
		}
		w.Items = append(w.Items, p.cte())
	})
	w.Span = p.spanFrom(start)
	return w
}

// cte parses an entry of WITH.
func (p *parser) cte() *CTE {
	start := p.pos()
	c := &CTE{}
	if p.atAhead(1, '.') && p.identAhead(2) && p.isAhead(3, "AS") { // a dotted name
		p.step(2)
		c.Name = Ident{Span: Span{start, p.tok().end}, Text: p.text[start:p.tok().end]}
		p.step(2)
		p.cteBody(c)
		c.Span = p.spanFrom(start)
		return c
	}
	if !p.identAhead(0) && p.tok().kind != tString ||
		!(p.isAhead(1, "AS") || p.atAhead(1, '(') || p.startsParenQuery(p.i+1)) {
		return p.scalarCTE(c)
	}
	if p.atAhead(1, '(') && !p.startsParenQuery(p.i+1) {
		if m := int(p.ahead(1).closer); m == 0 || !p.asAfter(int32(m)) ||
			p.tokenAt(int32(m)+1).wordIs(p.text, "AS") && p.tokenAt(int32(m)+2).ch != '(' &&
				!p.tokenAt(int32(m)+2).wordIs(p.text, "MATERIALIZED") && !p.tokenAt(int32(m)+2).wordIs(p.text, "NOT") {
			return p.scalarCTE(c)
		}
	} else if n := p.ahead(2); p.isAhead(1, "AS") && n.ch != '(' && (n.kind == tWord || n.kind == tQuoted) &&
		!p.isAhead(2, "MATERIALIZED") && !p.isAhead(2, "NOT") && !p.startsQuery(p.i+2) {
		return p.scalarCTE(c)
	}
	c.Name = p.ident()
	if p.at('(') && !p.startsParenQuery(p.i) {
		p.names(func(id Ident) { c.Columns = append(c.Columns, id) })
	}
	if p.take("USING", "KEY") { // DuckDB's
		p.skip()
	}
	if p.take("MAX", "RECURSION", "LEVEL") {
		p.climb(precOther)
	}
	p.take("AS")
	p.take("NOT")
	p.take("MATERIALIZED")
	p.cteBody(c)
	p.cteTail(c)
	c.Span = p.spanFrom(start)
	return c
}

// scalarCTE parses ClickHouse's `expression AS name`.
func (p *parser) scalarCTE(c *CTE) *CTE {
	start := p.pos()
	c.Scalar = p.expr()
	if p.take("AS") {
		c.Name = p.ident()
	}
	c.Span = p.spanFrom(start)
	return c
}

// cteBody parses the query or statement of an entry.
func (p *parser) cteBody(c *CTE) {
	if p.startsParenQuery(p.i) || !p.at('(') {
		if p.at('(') {
			c.Query = p.parenQuery()
		} else {
			c.Query = p.query()
		}
		return
	}
	open := p.i
	p.next()
	start := p.pos()
	if p.hasClass(statementWord) {
		c.Body = p.body()
	} else {
		c.Query = &Query{Span: p.spanFrom(start), Body: &Values{Span: p.spanFrom(start)}}
		if p.at(')') {
			p.warn(p.spanFrom(p.toks[open].start), problem.QueryExpected.New())
		}
	}
	p.expectCloser(open, ')')
	if c.Query != nil {
		c.Query.Span = p.spanFrom(p.toks[open].start)
	}
}

// cteTail parses SEARCH and CYCLE.
func (p *parser) cteTail(c *CTE) {
	add := func(keyword string, keys *List) {
		if p.take(keyword) {
			name := p.ident()
			c.Added = append(c.Added, SelectItem{Span: p.spanFrom(keys.Start), Expr: keys, Alias: name})
		}
	}
	if p.take("SEARCH", "DEPTH", "FIRST", "BY") || p.take("SEARCH", "BREADTH", "FIRST", "BY") {
		add("SET", p.recursionKeys())
	}
	if p.take("CYCLE") {
		keys := p.recursionKeys()
		p.take("RESTRICT") // MariaDB's, which adds no column
		add("SET", keys)
		for p.takeOne("TO", "DEFAULT") {
			p.expr()
		}
		add("USING", keys)
	}
	if p.is("USING") && p.isAhead(1, "KEY") {
		p.step(2)
		p.skip()
	}
}

// recursionKeys parses the columns of SEARCH or CYCLE.
func (p *parser) recursionKeys() *List {
	start := p.pos()
	keys := &List{Kind: "ROW"}
	for _, key := range p.orderItems() {
		keys.Items = append(keys.Items, SelectItem{Span: key.Span, Expr: key.Expr})
	}
	keys.Span = p.spanFrom(start)
	return keys
}
