package syntax

// mapReduce reports whether Hive's MAP e, … USING or REDUCE e, … USING starts
// here.
func (p *parser) mapReduce() bool {
	if !p.is("MAP") && !p.is("REDUCE") || !p.d.MapReduce {
		return false
	}
	n := p.ahead(1)
	return (n.kind == tWord || n.kind == tQuoted || n.kind == tNumber) &&
		p.d.classes[n.word]&(notAliasWord|notExprWord|clauseWord|infixWord) == 0 && !p.isAhead(2, "FROM")
}

// transformAhead distinguishes Hive's TRANSFORM (…) USING from a function of
// that name.
func (p *parser) transformAhead() bool {
	m := int(p.ahead(1).closer)
	if m == 0 {
		return false
	}
	switch p.wordAhead(m + 1 - p.i) {
	case "USING", "ROW", "RECORDWRITER":
		return true
	}
	return false
}

// transform parses TRANSFORM (…) USING '…' AS (…), MAP and REDUCE.
func (p *parser) transform() *Transform {
	start := p.pos()
	t := &Transform{}
	p.next()
	args := func() { p.list(func() { t.Args = append(t.Args, p.expr()) }) }
	if !p.inParens(args) {
		args()
	}
	for !p.failed {
		switch {
		case p.is("USING") && p.ahead(1).kind == tString:
			p.next()
			t.Using = p.stringLiteral().Value
		case p.seq("ROW", "FORMAT"):
			p.rowFormat(nil)
		case p.is("RECORDWRITER") || p.is("RECORDREADER"):
			p.step(2)
		case p.take("AS"):
			col := func() { t.Columns = append(t.Columns, p.fieldDef()) }
			if !p.inParens(func() { p.list(col) }) {
				p.list(func() {
					if p.d.classes[p.ahead(1).word]&clauseWord == 0 {
						col()
						return
					}
					id := p.ident() // the word that follows is no type
					t.Columns = append(t.Columns, ColumnDef{Span: id.Span, Name: Name{Span: id.Span, Parts: []Ident{id}}})
				})
			}
		default:
			t.Span = p.spanFrom(start)
			return t
		}
	}
	t.Span = p.spanFrom(start)
	return t
}
