package syntax

import "headwater/internal/problem"

// keywordExpr parses an expression that starts with a keyword. It returns nil
// if the word is an ordinary name here.
func (p *parser) keywordExpr() Expr {
	start := p.pos()
	next := p.ahead(1)
	w := p.word()
	if next.ch == '.' {
		return nil
	}
	switch w {
	case "LAMBDA":
		return p.lambdaWord(start)
	case "CURRENT":
		return p.currentRegister(start)
	case "COLLATION":
		if p.isAhead(1, "FOR") && p.atAhead(2, '(') {
			n := p.name()
			p.next()
			return p.call(n)
		}
		return nil
	case "NEXTVAL", "PREVVAL":
		if p.isAhead(1, "FOR") && (p.d.Name == "db2" || p.d.Name == "ansi" || p.d.Name == "h2") {
			p.step(2)
			n := p.name()
			return &Call{Span: p.spanFrom(start), Func: w, Name: n}
		}
		return nil
	case "CASE":
		if next.kind == tEnd || next.ch == ',' || next.ch == ')' {
			return nil
		}
		return p.caseExpr()
	case "NULL", "TRUE", "FALSE", "UNKNOWN", "DEFAULT":
		return p.constant(w, next)
	case "DATE", "TIMESTAMP", "TIME", "DATETIME", "TIMESTAMPTZ", "TIMESTAMP_NTZ", "TIMESTAMP_LTZ", "NUMERIC",
		"DECIMAL", "BIGNUMERIC", "JSON", "BYTES", "DOUBLE", "BIGINT", "INTEGER", "INT", "CHAR", "VARCHAR", "BOOLEAN",
		"REAL", "FLOAT", "TEXT", "UUID", "BIGDECIMAL", "BYTEA", "INET", "JSONB", "XML":
		return p.typedLiteral(w, next)
	case "INTERVAL":
		return p.interval()
	case "SELECT", "WITH":
		if w == "WITH" && next.kind != tWord && next.kind != tQuoted {
			return nil
		}
		q := p.query()
		return &Subquery{Span: p.spanFrom(start), Kind: "SCALAR", Query: q}
	case "NEXT", "PREVIOUS":
		if p.isAhead(1, "VALUE") && p.isAhead(2, "FOR") {
			p.step(3)
			return p.afterCall(start, &Call{Func: "NEXTVAL", Name: p.name()})
		}
		return nil
	case "ARRAY", "MAP":
		switch next.ch {
		case '[':
			if w == "MAP" && !p.mapEntriesAhead() {
				return nil // an element of a column
			}
			p.next()
			return p.mapOrArray(start, w)
		case '{':
			p.next()
			x := p.braces()
			if l, ok := x.(*List); ok {
				l.Kind, l.Span = "MAP", p.spanFrom(start)
			}
			return x
		case '<':
			return p.typedConstructor(w)
		case '(':
			if w == "ARRAY" && p.startsParenQuery(p.i+1) {
				p.next()
				q := p.parenQuery()
				return &Subquery{Span: p.spanFrom(start), Kind: "ARRAY", Query: q}
			}
		}
		return nil
	case "MULTISET", "TABLE", "CURSOR":
		if next.ch == '(' && p.startsParenQuery(p.i+1) {
			p.next()
			q := p.parenQuery()
			return &Subquery{Span: p.spanFrom(start), Kind: "ARRAY", Query: q}
		}
		if w == "MULTISET" && next.ch == '[' && !p.d.PostgresSyntax {
			p.next()
			return p.mapOrArray(start, "ARRAY")
		}
		return nil
	case "MATCH":
		if p.startsBareMatch() {
			return p.match(start)
		}
	case "STRUCT":
		if next.ch == '<' || p.op("<>") {
			return p.typedConstructor(w)
		}
	}
	if next.ch == '(' && next.closer != 0 {
		return p.keywordCall(w, start)
	}
	return nil
}

// lambdaWord parses DuckDB's lambda x, y: e. It returns nil if LAMBDA is a
// name.
func (p *parser) lambdaWord(start int32) Expr {
	n := 1
	for p.ahead(n).kind == tWord && p.atAhead(n+1, ',') {
		n += 2
	}
	if p.ahead(n).kind != tWord || !p.atAhead(n+1, ':') {
		return nil
	}
	p.next()
	l := &Lambda{}
	for !p.eat(':') && !p.atEnd() {
		l.Params = append(l.Params, p.ident())
		p.eat(',')
	}
	l.Body = p.expr()
	l.Span = p.spanFrom(start)
	return l
}

// currentRegister parses Db2's special registers such as CURRENT DATE. It
// returns nil if CURRENT is a name.
func (p *parser) currentRegister(start int32) Expr {
	switch p.wordAhead(1) {
	case "DATE", "TIME", "TIMESTAMP", "SCHEMA", "SERVER", "PATH", "TIMEZONE", "SQLID", "USER", "DEGREE", "ISOLATION":
	default:
		return nil
	}
	if p.d.Fold != FoldUpper && p.d.Name != "ansi" {
		return nil
	}
	p.step(2)
	id := Ident{Span: p.spanFrom(start)}
	id.Text = id.In(p.text)
	return &Ref{Name{Span: id.Span, Parts: []Ident{id}}}
}

// constant parses NULL, TRUE, FALSE and DEFAULT.
func (p *parser) constant(w string, next *token) Expr {
	t := p.tok()
	if next.ch == '(' || next.ch == ':' || w == "UNKNOWN" {
		return nil
	}
	p.next()
	kind := "BOOL"
	switch w {
	case "NULL":
		kind = "NULL"
	case "DEFAULT":
		kind = "DEFAULT"
	}
	return &Literal{Span: Span{t.start, t.end}, Kind: kind, Value: p.textOf(t)}
}

// typedLiteral parses a literal with a type, such as DATE '2024-01-01'.
func (p *parser) typedLiteral(w string, next *token) Expr {
	start := p.pos()
	n := 1
	switch {
	case w == "DOUBLE" && p.isAhead(1, "PRECISION"):
		n = 2
	case next.ch == '(' && next.closer != 0 && p.ahead(2).kind == tNumber && int(next.closer) == p.i+3:
		// TIMESTAMP(3) '…'
		n = 4
	}
	if (p.isAhead(n, "WITH") || p.isAhead(n, "WITHOUT")) && p.isAhead(n+2, "ZONE") {
		n += 3
	}
	s := p.ahead(n)
	if s.kind != tString || p.text[s.start] == '"' && !p.d.DoubleQuotedStrings {
		return nil
	}
	p.step(n)
	l := p.stringLiteral()
	l.Kind, l.Span = w, p.spanFrom(start)
	return l
}

// mapEntriesAhead reports whether MAP[…] constructs a map, instead of accessing
// an element of a column named map.
func (p *parser) mapEntriesAhead() bool {
	closer := int(p.ahead(1).closer)
	if closer == p.i+2 {
		return true
	}
	for i := p.i + 2; i < closer; i++ {
		p.work++
		t := &p.toks[i]
		if t.ch == ',' || t.ch == ':' {
			return true
		}
		if int(t.closer) > i {
			i = int(t.closer)
		}
	}
	return false
}

// mapOrArray parses the brackets of ARRAY[…] or MAP[…].
func (p *parser) mapOrArray(start int32, w string) Expr {
	if w == "ARRAY" {
		x := p.bracketArray("ARRAY")
		x.(*List).Span = p.spanFrom(start)
		return x
	}
	open := p.i
	p.next()
	l := &List{Kind: "MAP"}
	p.entries(l)
	p.expectCloser(open, ']')
	l.Span = p.spanFrom(start)
	return l
}

// nameFields gives the items of the structs in a constructor the names that its type has for them.
func nameFields(x Expr, t *Type) {
	l, ok := x.(*List)
	for k := 0; ok && t != nil && k < len(l.Items); k++ {
		switch it := &l.Items[k]; {
		case l.Kind == "ARRAY" && len(t.Args) == 1:
			nameFields(it.Expr, t.Args[0])
		case k < len(t.Fields) && len(t.Fields[k].Name.Parts) > 0 && it.Alias.Text == "":
			it.Alias = Ident{Span: Span{it.End, it.End}, Text: t.Fields[k].Name.Parts[0].Text}
			nameFields(it.Expr, t.Fields[k].Type)
		}
	}
}

// typedConstructor parses STRUCT<a INT>(…), ARRAY<INT>[…].
func (p *parser) typedConstructor(w string) Expr {
	i, start, warnings := p.i, p.pos(), len(p.warnings)
	// This is not dataType, which would take the [] or [1] that follows for a part of the type.
	t := &Type{Name: w}
	p.next()
	p.typeArgs(t)
	switch {
	case p.at('['):
		x := p.bracketArray("ARRAY")
		x.(*List).Span = p.spanFrom(start)
		nameFields(x, t)
		return x
	case p.at('('):
		x := p.row(start, w)
		nameFields(x, t)
		return x
	}
	if !p.failed { // It is a comparison with a column.
		p.warnings = p.warnings[:warnings]
	}
	p.i = i
	return nil
}

// row parses the parentheses of ROW(…), STRUCT(…).
func (p *parser) row(start int32, kind string) Expr {
	l := &List{Kind: kind}
	p.inParens(func() {
		if !p.at(')') {
			p.list(func() { l.Items = append(l.Items, p.exprItem()) })
		}
	})
	l.Span = p.spanFrom(start)
	return l
}

func (p *parser) caseExpr() Expr {
	start := p.pos()
	p.next()
	c := &Case{}
	if !p.is("WHEN") {
		c.Operand = p.expr()
	}
	for p.is("WHEN") && !p.failed {
		s := p.pos()
		p.next()
		w := When{Cond: p.expr()}
		for p.eat(',') { // a simple CASE may list several values
			p.expr()
		}
		if p.take("THEN") {
			w.Then = p.expr()
		} else {
			p.warn(p.spanFrom(s), problem.WhenWithoutThen.New())
			w.Then = &Skipped{Span{p.prevEnd(), p.prevEnd()}}
		}
		w.Span = p.spanFrom(s)
		c.Whens = append(c.Whens, w)
	}
	if p.take("ELSE") {
		c.Else = p.expr()
	}
	if !p.take("END") {
		p.warn(p.spanFrom(start), problem.CaseWithoutEnd.New())
	} else if p.is("CASE") {
		p.next()
	}
	c.Span = p.spanFrom(start)
	return c
}
