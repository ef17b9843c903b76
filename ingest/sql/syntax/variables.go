package syntax

// targets returns the variables that the tokens from index i to the current one
// name: a, b.f, c(1), (d, e).
func (p *parser) targets(i int) []Name {
	var names []Name
	isName := func(i int) bool {
		k := p.toks[i].kind
		return k == tWord || k == tQuoted || k == tVar
	}
	for ; i < p.i; i++ {
		p.work++
		if !isName(i) {
			continue
		}
		n := Name{Parts: []Ident{p.identOf(&p.toks[i])}}
		for i+2 < p.i && p.toks[i+1].ch == '.' && isName(i+2) {
			i += 2
			n.Parts = append(n.Parts, p.identOf(&p.toks[i]))
		}
		if c := int(p.tokenAt(int32(i + 1)).closer); c > i && c+2 < p.i && p.toks[c+1].ch == '.' && isName(c+2) { // rows(i).f
			i = c + 2
			n.Parts = append(n.Parts, p.identOf(&p.toks[i]))
		}
		n.Span = Span{n.Parts[0].Start, p.toks[i].end}
		names = append(names, n)
		for i+1 < p.i && p.toks[i+1].ch != ',' { // an index or a type
			i = max(i+1, int(p.toks[i+1].closer))
		}
	}
	return names
}

// assign adds an assignment, unless there is no value.
func (s *Set) assign(to []Name, value Expr) {
	if value != nil {
		s.Assignments = append(s.Assignments, Assignment{Span: value.Range(), Targets: to, Value: value})
	}
}

// add adds a statement to the block.
func (b *Block) add(s Body) {
	b.Statements = append(b.Statements, &Statement{Span: s.Range(), Body: s})
}

// queryInto sets the variables that get the rows of the last statement, if it is a query.
func (b *Block) queryInto(to []Name) {
	if n := len(b.Statements); n > 0 {
		if q, ok := b.Statements[n-1].Body.(*QueryStatement); ok {
			q.Variables = to
		}
	}
}

// onlyQuery returns the query that the block consists of, or nil.
func (b *Block) onlyQuery() *Query {
	if len(b.Statements) == 1 {
		if q, ok := b.Statements[0].Body.(*QueryStatement); ok {
			return q.Query
		}
	}
	return nil
}

// intoVariables parses the variables after SELECT … INTO.
func (p *parser) intoVariables() {
	first := p.i
	p.list(func() { p.expr() })
	p.into = p.targets(first)
}

// cursorAhead reports whether a loop over a cursor is here: c LOOP, c(1) DO, package.c LOOP.
func (p *parser) cursorAhead() bool {
	n := 1
	for p.atAhead(n, '.') && p.identAhead(n+1) {
		n += 2
	}
	if at := p.ahead(n); at.ch == '(' && at.closer != 0 {
		n = int(at.closer) - p.i + 1
	}
	return p.isAhead(n, "LOOP") || p.isAhead(n, "DO")
}

// fetch parses FETCH [NEXT FROM] cursor [INTO variables].
func (p *parser) fetch(start int32) Body {
	p.next()
	first, cursor := p.i, p.i
	for !p.atEnd() && !p.is("INTO") && !(p.blocks > 0 && p.blockEnd()) && !(p.hasClass(statementWord) && p.newLine()) {
		if p.d.TSQLSyntax && inlineStatements[p.word()] {
			break
		}
		if p.identAhead(0) && !p.is("BULK") && !p.is("COLLECT") {
			cursor = p.i
		}
		p.skip()
	}
	s := &Set{Name: "FETCH"}
	id := p.identOf(&p.toks[cursor])
	value := &Ref{Name{Span: id.Span, Parts: []Ident{id}}}
	const maxParts = 3 // schema.package.cursor
	for ; cursor >= first+2 && p.toks[cursor-1].ch == '.' && len(value.Parts) < maxParts; cursor -= 2 {
		id = p.identOf(&p.toks[cursor-2])
		value.Start, value.Parts = id.Start, append([]Ident{id}, value.Parts...)
	}
	if p.take("INTO") {
		into := p.i
		p.list(func() { p.expr() })
		s.assign(p.targets(into), value)
		if p.take("LIMIT") {
			p.expr()
		}
	} else {
		s.assign(nil, value)
	}
	s.Span = p.spanFrom(start)
	return s
}
