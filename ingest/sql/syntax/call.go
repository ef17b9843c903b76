package syntax

import "strings"

// funcName returns the name of a function in the form of Call.Func.
func funcName(n Name) string {
	if len(n.Parts) == 0 {
		return ""
	}
	last := n.Parts[len(n.Parts)-1]
	if last.Quoted {
		return last.Text
	}
	if id := vocabulary.find(last.Text); id != 0 {
		return vocabulary.words[id]
	}
	return strings.ToUpper(last.Text)
}

// call parses the arguments of the function n and the clauses after them, such
// as OVER. The current token is the opening parenthesis.
func (p *parser) call(n Name) Expr {
	c := &Call{Name: n, Func: funcName(n)}
	p.arguments(c)
	if p.at('(') && c.Table == nil && c.Query == nil && !p.outerJoinMark() && len(n.Parts) == 1 &&
		p.prevEnd() == p.pos() && !n.Parts[0].Quoted {
		c.Params, c.Args = c.Args, nil // f(params)(args)
		p.arguments(c)
	}
	return p.afterCall(n.Start, c)
}

// afterCall parses the clauses after a call: WITHIN GROUP, FILTER, OVER and so
// on.
func (p *parser) afterCall(start int32, c *Call) Expr {
	for !p.failed {
		if p.tok().kind != tWord {
			break
		}
		switch {
		case p.seq("WITHIN", "GROUP"):
			p.step(2)
			p.inParens(func() {
				if p.take("ORDER", "BY") {
					c.Within = p.orderItems()
				}
			})
		case p.is("FILTER") && p.atAhead(1, '('):
			p.next()
			p.inParens(func() {
				p.take("WHERE")
				c.Filter = p.expr()
			})
		case p.seq("IGNORE", "NULLS"), p.seq("RESPECT", "NULLS"), p.seq("FROM", "FIRST"), p.seq("FROM", "LAST"):
			p.step(2)
		case p.is("KEEP") && p.atAhead(1, '('):
			p.next()
			p.inParens(func() {
				p.takeOne("DENSE_RANK", "RANK")
				p.takeOne("FIRST", "LAST")
				if p.take("ORDER", "BY") {
					c.Within = append(c.Within, p.orderItems()...)
				}
			})
		case p.is("WITHIN") && p.isAhead(1, "RECORD"):
			p.step(2)
		case p.is("OVER") && (p.atAhead(1, '(') || p.identAhead(1)):
			p.next()
			c.Over = p.over()
		default:
			c.Span = p.spanFrom(start)
			return c
		}
	}
	c.Span = p.spanFrom(start)
	return c
}

// arguments parses the arguments of a call with their parentheses.
func (p *parser) arguments(c *Call) {
	open := p.i
	outer := p.colonEnds
	p.colonEnds = false
	defer func() { p.colonEnds = outer }()
	if !p.enter() {
		p.leave()
		return
	}
	defer p.leave()
	p.next()
	if p.eat(')') {
		return
	}
	if p.take("DISTINCT") || p.take("UNIQUE") {
		c.Distinct = true
	} else if p.is("ALL") && !p.atAhead(1, ')') && !p.atAhead(1, ',') {
		p.next()
	}
	if p.at('*') && (p.atAhead(1, ')')) {
		p.next()
		c.Star = true
		p.expectCloser(open, ')')
		return
	}
	if !p.seq("ORDER", "BY") {
		p.list(func() { p.argument(c) })
	}
	for !p.failed && !p.at(')') && p.argumentTail(c) {
	}
	p.expectCloser(open, ')')
}

// argument parses one argument.
func (p *parser) argument(c *Call) {
	if p.at(')') || p.at(',') {
		return
	}
	name := ""
	if p.identAhead(0) && (p.ahead(1).kind == tSymbol && p.ahead(1).ch == 0) {
		switch op := p.textOf(p.ahead(1)); op {
		case "=>", ":=":
			if p.tok().kind != tVar || op == "=>" {
				name = p.ident().Text
				p.next()
			}
		}
	}
	if name != "" {
		for len(c.Names) < len(c.Args) {
			c.Names = append(c.Names, "")
		}
		c.Names = append(c.Names, name)
	}
	if p.argumentKeyword(c) {
		return
	}
	if p.is("ON") && len(c.Args) == 0 && c.Table == nil && c.Query == nil && (p.identAhead(1) || p.atAhead(1, '(')) {
		p.partitionedArgument(c)
		return
	}
	if p.is("TABLE") && c.Table == nil && p.tableArgument(c) {
		if name != "" {
			c.Names = c.Names[:len(c.Names)-1]
		}
		return
	}
	if p.is("TABLE") && c.Table != nil && p.identAhead(1) { // another one
		p.next()
		q := tableQuery(p.tableName())
		c.Args = append(c.Args, &Subquery{Span: q.Span, Kind: "SCALAR", Query: q})
		return
	}
	if c.Query == nil && (p.is("SELECT") || p.is("WITH") && p.identAhead(1) || p.is("FROM")) {
		c.Query = p.query()
		return
	}
	if c.Query == nil && len(c.Args) == 0 && name != "" && p.startsParenQuery(p.i) {
		c.Args = append(c.Args, p.expr())
		return
	}
	p.argumentAt, p.argumentOf = p.i, c.Func
	x := p.expr()
	if (p.is("IGNORE") || p.is("RESPECT")) && p.isAhead(1, "NULLS") { // More arguments may follow in StarRocks.
		p.step(2)
	}
	if c.Func == "DESCRIPTOR" && p.tok().kind == tWord {
		p.dataType()
	}
	switch {
	case p.is("AS") && p.identAhead(1):
		p.next()
		if p.atAhead(1, '(') || p.atAhead(1, '<') || c.Func == "XMLSERIALIZE" {
			p.dataType()
			break
		}
		for len(c.Names) < len(c.Args) {
			c.Names = append(c.Names, "")
		}
		c.Names = append(c.Names, p.ident().Text)
	case p.at(':') && !p.atAhead(1, ')'), p.is("VALUE"): // JSON_OBJECT's k: v, k VALUE v
		p.next()
		c.Args = append(c.Args, x)
		x = p.expr()
	}
	c.Args = append(c.Args, x)
	for len(c.Names) > 0 && len(c.Names) < len(c.Args) {
		c.Names = append(c.Names, "")
	}
}

// tableArgument parses TABLE t, TABLE (query), TABLE(t) with PARTITION BY.
func (p *parser) tableArgument(c *Call) bool {
	n := p.ahead(1)
	switch {
	case n.ch == '(' && p.startsParenQuery(p.i+1):
		p.next()
		c.Query = p.parenQuery()
	case n.ch == '(' && (p.ahead(2).kind == tWord || p.ahead(2).kind == tQuoted):
		if after := p.ahead(3); after.ch != ')' && after.ch != '.' {
			return false
		}
		p.next()
		p.inParens(func() { c.Table = p.tableName() })
	case n.kind == tWord && p.d.classes[n.word]&notExprWord == 0 || n.kind == tQuoted || n.kind == tVar:
		p.next()
		c.Table = p.tableName()
	default:
		return false
	}
	p.tableArgumentTail(c)
	return true
}

// partitionedArgument parses the input of Hive's partitioned table functions,
// ON t PARTITION BY …, and the arguments after it.
func (p *parser) partitionedArgument(c *Call) {
	p.next()
	switch {
	case p.startsParenQuery(p.i):
		c.Query = p.parenQuery()
	case p.identAhead(0) && p.atAhead(1, '('):
		f := &TableFunc{Call: p.call(p.name()).(*Call)}
		f.Span = f.Call.Span
		c.Query = &Query{Span: f.Span, Body: selectAll(f)}
	default:
		c.Table = p.tableName()
	}
	if p.bareAlias() {
		p.next()
	}
	p.tableArgumentTail(c)
	for !p.failed && p.identAhead(0) && p.atAhead(1, '(') {
		c.Args = append(c.Args, p.expr())
		p.eat(',')
	}
}

// namedAhead reports whether a named argument or a table follows the comma
// here.
func (p *parser) namedAhead() bool {
	t := p.ahead(2)
	return t.kind == tSymbol && p.textOf(t) == "=>" || p.isAhead(1, "TABLE") ||
		p.isAhead(1, "DESCRIPTOR") && p.atAhead(2, '(')
}

// tableArgumentTail parses PARTITION BY, ORDER BY and the like after a table
// argument.
func (p *parser) tableArgumentTail(c *Call) {
	for !p.failed {
		switch {
		case p.take("PARTITION", "BY"), p.take("DISTRIBUTE", "BY"), p.take("CLUSTER", "BY"):
			for p.expr(); p.at(',') && !p.namedAhead(); {
				p.next()
				p.expr()
			}
		case p.take("ORDER", "BY"), p.take("SORT", "BY"):
			c.Order = append(c.Order, p.orderItem())
			for p.at(',') && !p.namedAhead() {
				p.next()
				c.Order = append(c.Order, p.orderItem())
			}
		case p.take("WITH", "SINGLE", "PARTITION"):
		case p.is("AS"):
			p.step(2)
		case p.takeOne("PRUNE", "KEEP"):
			p.take("WHEN", "EMPTY")
		case p.take("COPARTITION"):
			p.skip()
		default:
			return
		}
	}
}

// argumentTail parses one clause within the parentheses of a call, after the
// arguments. It returns false if there is none.
func (p *parser) argumentTail(c *Call) bool {
	switch p.word() {
	case "ORDER":
		if !p.take("ORDER", "BY") {
			return false
		}
		c.Order = append(c.Order, p.orderItems()...)
	case "SEPARATOR":
		p.next()
		p.expr()
	case "LIMIT":
		p.next()
		p.expr()
		if p.take("OFFSET") || p.eat(',') {
			p.expr()
		}
	case "IGNORE", "RESPECT":
		p.next()
		return p.take("NULLS")
	case "HAVING":
		p.next()
		if !p.takeOne("MAX", "MIN") {
			return false
		}
		c.Args = append(c.Args, p.expr())
	case "USING":
		p.next()
		if p.identAhead(1) && p.take("PARAMETERS") { // Vertica's
			p.settings()
			return true
		}
		if p.atAhead(1, ')') {
			p.next()
			return true
		}
		p.expr()
		for p.eat(',') {
			p.expr()
		}
	case "FROM", "FOR", "IN", "PLACING":
		p.next()
		c.Args = append(c.Args, p.expr())
	case "SIMILAR", "ESCAPE": // SUBSTRING's
		p.next()
		c.Args = append(c.Args, p.expr())
	case "TO": // CEIL's and FLOOR's unit
		if !intervalUnit(p.wordAhead(1)) {
			return false
		}
		p.step(2)
	case "PLAN": // JSON_TABLE's
		p.next()
		p.take("DEFAULT")
		p.skip()
	case "WHERE": // Teradata, ksql
		p.next()
		c.Filter = p.expr()
	case "AS":
		p.next()
		p.dataType()
		p.take("FORMAT")
		if p.tok().kind == tString {
			p.next()
		}
	case "METRICS", "DIMENSIONS", "FACTS": // Snowflake's SEMANTIC_VIEW
		p.next()
		p.list(func() { c.Args = append(c.Args, p.exprItem().Expr) })
	default:
		return p.jsonClause(c)
	}
	return true
}

// takesLeadingWord reports whether a keyword may precede the first argument of a function. In others, CONTENT is a column.
func takesLeadingWord(function string) bool {
	function = strings.ToUpper(function)
	return strings.HasPrefix(function, "XML") || function == "OPENROWSET"
}
