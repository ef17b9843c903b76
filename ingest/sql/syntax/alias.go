package syntax

// alias parses an alias into a, and its columns if columns is set. It returns
// false if there is none.
func (p *parser) alias(a *Alias, columns bool) bool {
	start := p.pos()
	switch {
	case p.is("AS") && p.atAhead(1, '(') && !p.startsParenQuery(p.i+1):
		p.next() // AS (a, b): columns without a name
		p.aliasColumns(a, nil)
		a.Span = p.spanFrom(start)
		return true
	case p.is("AS") && (p.identAhead(1) || p.ahead(1).kind == tString):
		p.next()
		a.Name = p.ident()
	case p.bareAlias() && !p.hasClass(joinWord), p.tok().kind == tQuoted, p.bareAlias() && !p.joinAhead():
		a.Name = p.ident()
	case p.tok().kind == tString && p.d.DoubleQuotedStrings:
		a.Name = p.ident()
	default:
		return false
	}
	if columns && p.at('(') && !p.startsParenQuery(p.i) && !p.outerJoinMark() && p.argumentsAhead() {
		p.aliasColumns(a, nil)
	}
	a.Span = p.spanFrom(start)
	return true
}

// aliasColumns parses (a, b) or (a INT, b TEXT) after an alias. Columns with
// types are added to defs, unless that is nil.
func (p *parser) aliasColumns(a *Alias, defs *[]ColumnDef) {
	p.inParens(func() {
		p.list(func() {
			if !p.identAhead(0) {
				return
			}
			start := p.pos()
			id := p.ident()
			a.Columns = append(a.Columns, id)
			if !p.at(',') && !p.at(')') {
				t := p.dataType()
				if defs != nil {
					*defs = append(*defs, ColumnDef{Span: p.spanFrom(start),
						Name: Name{Span: id.Span, Parts: []Ident{id}}, Type: t})
				}
			}
		})
	})
}

// afterAlias are the words that may follow an alias, but are never the second word of a clause or an operand.
var afterAlias = wordSet(`FROM WHERE GROUP HAVING ORDER LIMIT UNION INTERSECT EXCEPT JOIN INNER CROSS NATURAL FULL ON USING SET WHEN`)

// aliasEndsAhead reports whether the keyword here is an alias, since what follows it can't continue its clause.
func (p *parser) aliasEndsAhead() bool {
	switch next := p.ahead(1); {
	case next.kind == tEnd, next.kind == tSemi, next.kind == tDelimiter, next.ch == ',', next.ch == ')':
		return true
	case p.isAhead(1, "LEFT"), p.isAhead(1, "RIGHT"):
		return !p.atAhead(2, '(')
	default:
		return afterAlias[vocabulary.words[next.word]]
	}
}
