package syntax

import "strings"

// set parses SET of a variable, a session option, a role and so on.
func (p *parser) set(start int32) Body {
	if p.setsCatalog() {
		return p.use(start)
	}
	p.next()
	switch p.word() {
	case "ROLE", "ROLES", "TRANSACTION", "NAMES", "CONSTRAINTS", "CONSTRAINT", "CHARACTER", "PASSWORD", "RESOURCE",
		"CHARSET":
		if !p.atAhead(1, '=') {
			return p.knownStatement(start, "SET "+p.word())
		}
	case "STATISTICS", "IDENTITY_INSERT", "NOCOUNT", "ANSI_NULLS", "QUOTED_IDENTIFIER", "XACT_ABORT", "DATEFIRST",
		"LOCK_TIMEOUT", "ROWCOUNT", "ARITHABORT", "ANSI_WARNINGS", "ANSI_PADDING", "DATEFORMAT", "LANGUAGE",
		"SERVEROUTPUT", "DEFINE", "FEEDBACK", "ECHO", "VERIFY", "TIMING", "LINESIZE", "PAGESIZE", "HEADING", "TERMOUT",
		"SQLBLANKLINES":
		if !p.atAhead(1, '=') {
			return p.knownStatement(start, "SET "+p.word())
		}
	}
	s := &Set{}
	if p.atEnd() {
		s.Span = p.spanFrom(start)
		return s
	}
	p.takeOne("SESSION", "GLOBAL", "LOCAL", "PERSIST", "VAR", "VARIABLE")
	if p.is("AUTHORIZATION") || p.is("CHARACTERISTICS") || p.is("SESSION") || p.is("TRANSACTION") {
		return p.knownStatement(start, "SET "+p.word())
	}
	if p.tok().kind == tVar && p.atAhead(1, '=') && p.isAhead(2, "CURSOR") && p.d.TSQLSyntax {
		return p.setCursor(start)
	}
	if p.setText(s) {
		s.Span = p.spanFrom(start)
		return s
	}
	p.setValue(s)
	for p.eat(',') && !p.failed {
		p.takeOne("SESSION", "GLOBAL", "LOCAL", "PERSIST")
		p.setValue(s)
	}
	s.Span = p.spanFrom(start)
	return s
}

// Setting returns the key and the value of Hive's and Spark's SET key=value as they are written in the script's text.
func (x *Set) Setting(text string) (key, value string) {
	_, value, _ = strings.Cut(x.In(text), "=")
	return x.Name, strings.TrimSpace(value)
}

// setCursor parses T-SQL's SET @c = CURSOR … FOR query.
func (p *parser) setCursor(start int32) Body {
	p.next()
	cursor := p.targets(p.i - 1)
	if !p.skipPast("FOR") {
		return p.unknownStatement(start)
	}
	q := p.query()
	return &QueryStatement{Span: p.spanFrom(start), Query: q, Variables: cursor}
}

// setText parses Hive's and Spark's SET key=value, whose value is unquoted text
// up to the end of the statement.
func (p *parser) setText(s *Set) bool {
	if !p.d.DoubleQuotedStrings || p.tok().kind == tVar && p.text[p.pos()] == '@' || p.d.MySQLSyntax ||
		p.d.Name == "bigquery" {
		return false
	}
	i := p.i
	at := p.pos()
	if p.tok().kind == tString {
		s.Name = p.value()
	} else {
		for !p.atEnd() && !p.at('=') && !p.op("==") {
			p.next()
		}
		s.Name = strings.TrimSpace(p.textFrom(at))
	}
	if p.at('=') && (p.ahead(1).ch == '(' && p.startsParenQuery(p.i+1) ||
		!strings.ContainsAny(s.Name, ".-:") && p.d.Name != "hive" && p.setExprAhead()) {
		p.i = i
		return false
	}
	p.skipToEnd()
	return true
}

// setExprAhead reports whether a value follows the equals sign.
func (p *parser) setExprAhead() bool {
	n := p.ahead(2).kind
	return n != tEnd && n != tSemi
}

// setValue parses name = e, name TO e, (a, b) = e.
func (p *parser) setValue(s *Set) {
	at := p.pos()
	p.take("VARIABLE")
	first := p.i
	for !p.atEnd() && !p.at('=') && !p.op(":=") && !p.is("TO") && !p.at(',') && !p.compoundAssignment() && !p.op("==") {
		if p.tok().kind == tWord && p.prevEnd() < p.pos() && p.pos() > at && p.toks[p.i-1].ch != '.' && !p.at('.') &&
			p.ahead(1).ch != '=' && !(p.isAhead(1, "TO")) {
			break // SET x ON
		}
		p.skip()
	}
	if s.Name == "" {
		s.Name = strings.TrimSpace(p.textFrom(at))
	}
	targets := p.targets(first)
	switch {
	case p.compoundAssignment():
		op := p.textOf(p.tok())
		p.next()
		x := p.setOperand()
		if v := &p.toks[first]; v.kind == tVar && x != nil { // the earlier value is an operand
			earlier := &Variable{Span: Span{v.start, v.end}, Name: p.textOf(v)}
			x = &Op{Span: p.spanFrom(v.start), Op: op[:1], Args: []Expr{earlier, x}}
		}
		s.assign(targets, x)
	case p.eat('='), p.eatOp(":="), p.take("TO"):
		x := p.setOperand()
		s.assign(targets, x)
		if p.d.Name == "snowflake" {
			p.noteConstant(targets, x)
		}
		for p.at(',') && !p.d.MySQLSyntax && p.setValueAhead() { // search_path = a, b
			p.next()
			p.expr()
		}
	case p.takeOne("ON", "OFF", "ALL", "DEFAULT"):
	case !p.atEnd() && !p.at(','):
		p.skipItem()
	}
}

// compoundAssignment reports whether an operator such as += is here.
func (p *parser) compoundAssignment() bool {
	return p.op("+=") || p.op("-=") || p.op("*=") || p.op("/=") || p.op("%=") || p.op("|=") || p.op("^=")
}

// setOperand parses a value, which may be nil for words such as ON.
func (p *parser) setOperand() Expr {
	if p.takeOne("ON", "DEFAULT") {
		return nil
	}
	if p.is("TABLE") || p.is("ALL") {
		p.next()
		return nil
	}
	x := p.expr()
	if p.at('-') || p.at(':') || p.at('/') { // values without quotes
		p.skipItem()
	}
	return x
}

// setValueAhead reports whether another value follows the comma, not another
// name.
func (p *parser) setValueAhead() bool {
	n := p.ahead(2)
	return n.ch != '=' && n.ch != '.'
}

// explain parses EXPLAIN with its statement.
func (p *parser) explain(start int32) Body {
	e := &Explain{}
	if p.is("DESCRIBE") || p.is("DESC") {
		if !p.startsQuery(p.i+1) && p.ahead(1).ch != '(' {
			return p.knownStatement(start, p.word())
		}
	}
	p.next()
	analyzes := false
	for !p.failed && !p.atEnd() {
		analyzes = analyzes || p.analyzesAhead()
		switch {
		case p.at('(') && !p.startsParenQuery(p.i):
			p.skip()
		case p.take("PLAN", "FOR"), p.take("PLAN", "SET"):
		case p.takeOne("EXTENDED", "FORMATTED", "CODEGEN", "COST", "LOGICAL", "ANALYZE", "ANALYSE", "VERBOSE",
			"PARTITIONS", "DEPENDENCY", "AUTHORIZATION",
			"AST", "SYNTAX", "PLAN", "PIPELINE", "ESTIMATE", "QUERY", "TREE", "CBO", "VECTORIZATION", "LOCKS",
			"REWRITE", "GRAPH", "SHAPE", "PARSED", "ANALYZED",
			"OPTIMIZED", "PHYSICAL", "DISTRIBUTED", "USING", "TABULAR", "TEXT", "JSON", "MEMO", "PROCESS",
			"CHANGELOG_MODE", "ESTIMATED_COST", "JSON_EXECUTION_PLAN", "PLAN_ADVICE", "DETAIL", "ONLY", "OPERATOR",
			"EXPRESSION", "SUMMARY", "JOINCOST", "DEBUG", "LINEAGE", "DDL", "COSTS", "TYPE", "OVERRIDE", "TABLE",
			"VIRTUAL"):
			p.eat(',')
		case p.is("FORMAT") && p.atAhead(1, '='):
			p.step(3)
		case p.is("SETTINGS") || p.ahead(1).ch == '=':
			p.step(3)
			p.eat(',')
		case p.is("INTO"):
			p.step(2)
			p.take("FOR")
		case p.seq("FOR", "CONNECTION"):
			return p.knownStatement(start, "EXPLAIN")
		case p.hasClass(statementWord) || p.at('('):
			e.Inner = p.body()
			_, isQuery := e.Inner.(*QueryStatement)
			e.Runs = analyzes && (isQuery || analyzingWrites[p.d.Name])
			e.Span = p.spanFrom(start)
			return e
		default:
			return p.knownStatement(start, "EXPLAIN")
		}
	}
	e.Span = p.spanFrom(start)
	e.Inner = &Other{Span: e.Span, Verb: "EXPLAIN", Known: true}
	return e
}

// analyzingWrites are the dialects in which EXPLAIN ANALYZE keeps the changes of its statement.
var analyzingWrites = wordSet(`postgres trino duckdb ansi`)

// analyzesAhead reports whether the option ANALYZE is here, or is on in the parentheses here.
func (p *parser) analyzesAhead() bool {
	last := 0
	if p.at('(') && !p.startsParenQuery(p.i) {
		last = int(p.tok().closer) - p.i
	}
	for n := 0; n <= last; n++ {
		if p.isAhead(n, "ANALYZE") || p.isAhead(n, "ANALYSE") {
			value := strings.ToLower(strings.Trim(p.textOf(p.ahead(n+1)), "'"))
			return value != "false" && value != "off" && value != "0"
		}
	}
	return false
}
