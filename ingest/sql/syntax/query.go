package syntax

import "headwater/internal/problem"

// startsQuery reports whether a query starts at the token with index i.
func (p *parser) startsQuery(i int) bool {
	t := &p.toks[i]
	if t.kind != tWord || p.d.classes[t.word]&statementWord == 0 {
		return p.startsPivot(i) || p.d.TeradataSyntax && t.wordIs(p.text, "SEL")
	}
	next := &p.toks[min(i+1, len(p.toks)-1)]
	switch vocabulary.words[t.word] {
	case "SELECT":
		return next.ch != '.'
	case "WITH":
		return p.startsWith(i)
	case "FROM":
		return next.kind == tWord || next.kind == tQuoted || next.ch == '(' || next.kind == tVar || next.kind == tString
	case "VALUES":
		return next.ch == '(' || next.kind == tNumber || next.kind == tString || next.wordIs(p.text, "ROW") ||
			p.bareRowAhead(i+1-p.i)
	case "TABLE":
		return next.kind == tWord || next.kind == tQuoted
	}
	return false
}

// bareRowAhead reports whether the token n places ahead, which follows VALUES, starts a row without parentheses.
func (p *parser) bareRowAhead(n int) bool {
	switch p.d.Name {
	case "trino", "flink", "db2", "h2": // VALUES is reserved.
		return p.ahead(n).ch != ',' && p.ahead(n).ch != ')' && p.ahead(n).ch != '.'
	case "spark", "ansi":
		isConstant := p.isAhead(n, "NULL") || p.isAhead(n, "TRUE") || p.isAhead(n, "FALSE")
		isComputed := p.ahead(n+1).kind == tString || p.atAhead(n+1, '(') || p.atAhead(n+1, '[')
		return isConstant || isComputed && p.operandAhead(n)
	}
	return false
}

// selectAll returns the query FROM ref, which has all its columns.
func selectAll(ref TableRef) *Select {
	at := Span{ref.Range().Start, ref.Range().Start}
	return &Select{Span: ref.Range(), Items: []SelectItem{{Span: at, Expr: &Star{Span: at}}}, From: []TableRef{ref}}
}

// startsPivot reports whether a PIVOT, UNPIVOT or SUMMARIZE statement of DuckDB starts at the token
// with index i.
func (p *parser) startsPivot(i int) bool {
	t := &p.toks[i]
	if p.d.Name != "duckdb" || !t.wordIs(p.text, "PIVOT") && !t.wordIs(p.text, "UNPIVOT") && !t.wordIs(p.text, "SUMMARIZE") {
		return false
	}
	next := &p.toks[min(i+1, len(p.toks)-1)]
	return next.kind == tWord && p.d.classes[next.word]&notAliasWord == 0 || next.kind == tQuoted || next.ch == '(' ||
		next.kind == tString || next.wordIs(p.text, "FROM")
}

// startsParenQuery reports whether the token with index i is a parenthesis that
// contains only a query.
func (p *parser) startsParenQuery(i int) bool {
	for range maxDepth {
		p.work++
		if p.toks[i].ch != '(' || i+1 >= len(p.toks) {
			return false
		}
		if p.startsQuery(i + 1) {
			return true
		}
		inner := &p.toks[i+1]
		if inner.ch != '(' || inner.closer == 0 {
			return false
		}
		if after := int(inner.closer) + 1; after != int(p.toks[i].closer) &&
			p.d.classes[p.toks[after].word]&setOpWord == 0 {
			switch p.wordAhead(after - p.i) {
			case "ORDER", "LIMIT", "OFFSET", "FETCH":
			default:
				return false
			}
		}
		i++
	}
	return false
}

// parenQuery parses a query in parentheses, which are part of its span.
func (p *parser) parenQuery() *Query {
	open, start := p.i, p.pos()
	if !p.enter() {
		p.leave()
		return &Query{Span: p.spanFrom(start), Body: &Values{Span: p.spanFrom(start)}}
	}
	p.next()
	q := p.query()
	p.expectCloser(open, ')')
	p.leave()
	q.Span = p.spanFrom(start)
	return q
}

// query parses a query with its WITH, ORDER BY, LIMIT and pipes.
func (p *parser) query() *Query {
	start := p.pos()
	q := &Query{}
	if p.is("WITH") {
		q.With = p.with()
	}
	q.Body = p.setExpr()
	p.tail(q)
	for p.hasClass(setOpWord) && !p.failed { // a branch may have its own ORDER BY and LIMIT
		q.Span = p.spanFrom(start)
		if q.With == nil || q.Order != nil || q.Limit != nil {
			with := q.With
			q.With = nil
			if with != nil {
				q.Start = q.Body.Range().Start
			}
			q = &Query{With: with, Body: p.setOps(q.Start, q)}
		} else {
			q.Body = p.setOps(q.Body.Range().Start, q.Body)
		}
		p.tail(q)
	}
	if p.op("|>") {
		p.pipes(q)
	}
	q.Span = p.spanFrom(start)
	return q
}

// setExpr parses queries combined by set operators.
func (p *parser) setExpr() SetExpr {
	start := p.pos()
	left := p.setPrimary()
	return p.setOps(start, left)
}

// setOps parses set operators and their right sides. INTERSECT binds tighter
// than the others.
func (p *parser) setOps(start int32, left SetExpr) SetExpr {
	for n := 0; p.hasClass(setOpWord) && !p.failed; n++ {
		op := p.setOp()
		if op == nil {
			break
		}
		op.Left = left
		rightStart := p.pos()
		op.Right = p.setPrimary()
		for op.Op != "INTERSECT" && p.is("INTERSECT") && !p.failed {
			in := p.setOp()
			if in == nil {
				break
			}
			in.Left = op.Right
			in.Right = p.setPrimary()
			in.Span = p.spanFrom(rightStart)
			op.Right = in
		}
		op.Span = p.spanFrom(start)
		left = op
		if n > 4*maxChain {
			p.fail(op.Span, problem.TooManySetOperators.New())
		}
	}
	return left
}

// setOp parses a set operator.
func (p *parser) setOp() *SetOp {
	op := &SetOp{Op: p.word()}
	if op.Op == "MINUS" {
		op.Op = "EXCEPT"
	}
	p.next()
	for {
		switch {
		case p.take("ALL"):
			op.All = true
		case p.take("DISTINCT"):
		case p.take("BY", "NAME"), p.is("CORRESPONDING"):
			op.ByName = true
			if p.take("CORRESPONDING") && p.take("BY") || p.take("ON") {
				p.skip()
			}
		case p.take("STRICT", "CORRESPONDING"):
			op.ByName = true
		default:
			return op
		}
	}
}

// setPrimary parses SELECT, VALUES, TABLE t or a query in parentheses.
func (p *parser) setPrimary() SetExpr {
	start := p.pos()
	if !p.enter() {
		p.leave()
		return &Values{Span: p.spanFrom(start)}
	}
	defer p.leave()
	switch {
	case p.is("SELECT"), p.is("FROM"), p.is("SEL") && p.d.TeradataSyntax, p.mapReduce():
		return p.selectQuery()
	case p.at('('):
		return p.parenQuery()
	case p.is("VALUES"):
		p.next()
		v := p.values(start)
		if p.d.Name == "spark" && (p.is("AS") || p.operandAhead(0) && p.atAhead(1, '(')) { // VALUES (1) t (a)
			d := &Derived{Query: &Query{Span: v.Span, Body: v}}
			p.alias(&d.Alias, true)
			d.Span = p.spanFrom(start)
			return selectAll(d)
		}
		return v
	case p.is("TABLE") && p.identAhead(1):
		p.next()
		if p.is("ONLY") && p.identAhead(1) && p.d.PostgresSyntax {
			p.next()
		}
		t := p.tableName()
		return &TableQuery{Span: p.spanFrom(start), Table: t}
	case p.is("WITH"):
		return p.query()
	case p.is("PIVOT"), p.is("UNPIVOT"), p.is("SUMMARIZE"), p.is("DESCRIBE"):
		if q := p.pivotStatement(start); q != nil {
			return q
		}
	case p.tok().kind == tVar:
		n := p.name()
		return &TableQuery{Span: p.spanFrom(start), Table: &Table{Span: n.Span, Name: n}}
	}
	s := Span{start, p.tok().end}
	p.warn(s, problem.QueryExpected.New())
	return &Values{Span: p.spanFrom(start)}
}

// values parses the rows after VALUES.
func (p *parser) values(start int32) *Values {
	v := &Values{}
	p.list(func() {
		p.take("ROW")
		if !p.at('(') || p.continuesExpr() {
			if p.atEnd() || p.hasClass(notExprWord) {
				return
			}
			v.Rows = append(v.Rows, []Expr{p.expr()})
			return
		}
		row := make([]Expr, 0, 4)
		p.inParens(func() {
			if !p.at(')') {
				p.list(func() { row = append(row, p.expr()) })
			}
		})
		v.Rows = append(v.Rows, row)
	})
	if len(v.Rows) > 0 && p.at('(') { // rows without commas between: ClickHouse
		for p.at('(') {
			p.skip()
		}
	}
	v.Span = p.spanFrom(start)
	return v
}

// continuesExpr reports whether the parenthesis here belongs to a longer
// expression, as in VALUES (a) + 1.
func (p *parser) continuesExpr() bool {
	m := int(p.tok().closer)
	if m == 0 || m+1 >= len(p.toks) {
		return false
	}
	switch p.toks[m+1].ch {
	case '+', '-', '*', '/', '.', '[':
		return true
	}
	return false
}
