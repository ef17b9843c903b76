package syntax

// intervalUnit reports whether w is a unit of time.
func intervalUnit(w string) bool {
	switch w {
	case "YEAR", "YEARS", "QUARTER", "QUARTERS", "MONTH", "MONTHS", "WEEK", "WEEKS", "DAY", "DAYS", "HOUR", "HOURS",
		"MINUTE", "MINUTES", "SECOND", "SECONDS", "MILLISECOND", "MILLISECONDS", "MICROSECOND", "MICROSECONDS",
		"NANOSECOND", "NANOSECONDS", "YEAR_MONTH", "DAY_HOUR", "DAY_MINUTE", "DAY_SECOND", "DAY_MICROSECOND",
		"HOUR_MINUTE", "HOUR_SECOND", "HOUR_MICROSECOND", "MINUTE_SECOND", "MINUTE_MICROSECOND", "SECOND_MICROSECOND",
		"DAYOFWEEK", "DAYOFYEAR", "ISOWEEK", "ISOYEAR", "DECADE", "CENTURY", "EPOCH", "D", "H", "M", "S", "Y", "MS",
		"US":
		return true
	}
	return false
}

// intervalUnits parses DAY, DAY(3) TO SECOND(2).
func (p *parser) intervalUnits() {
	if !intervalUnit(p.word()) {
		return
	}
	p.next()
	if p.at('(') && int(p.tok().closer) <= p.i+4 {
		p.skip()
	}
	if p.is("TO") && intervalUnit(p.wordAhead(1)) && !p.atAhead(2, '.') {
		p.step(2)
		if p.at('(') && int(p.tok().closer) <= p.i+3 {
			p.skip()
		}
	}
}

// interval parses INTERVAL '1' DAY, INTERVAL 1 DAY, INTERVAL '1 day', INTERVAL
// (x) HOUR and INTERVAL x DAY. It returns nil if INTERVAL is a name.
func (p *parser) interval() Expr {
	start := p.pos()
	n := p.ahead(1)
	if n.ch == '(' && n.closer != 0 && !intervalUnit(wordAtIndex(p, int(n.closer)+1)) {
		return nil // a function named interval
	}
	switch {
	case n.kind == tString, n.kind == tNumber, n.kind == tVar, n.kind == tQuoted, n.ch == '(', n.ch == '?',
		n.ch == ':' && !p.colonEnds:
	case n.ch == '-', n.ch == '+', n.kind == tWord && !p.hasClassAhead(1, notExprWord|notAliasWord|infixWord):
		if !p.intervalUnitFollows() {
			return nil
		}
	case n.kind == tWord && p.ahead(2).ch == '(' && p.ahead(2).closer != 0 && intervalUnit(wordAtIndex(p, int(p.ahead(2).closer)+1)) &&
		(p.isAhead(1, "MOD") || p.isAhead(1, "DIV") || p.isAhead(1, "LEFT") || p.isAhead(1, "RIGHT")): // a keyword as a function
	case p.isAhead(1, "CASE"):
	default:
		return nil
	}
	p.next()
	var x Expr
	if t := p.tok(); t.kind == tString {
		l := p.stringLiteral()
		l.Kind = "INTERVAL"
		p.intervalUnits()
		l.Span = p.spanFrom(start)
		return l
	} else if t.kind == tNumber && p.ahead(1).kind == tWord || t.kind == tNumber && p.ahead(1).kind == tVar {
		l := &Literal{Kind: "INTERVAL", Value: p.textOf(t)}
		p.next()
		p.intervalUnits()
		for (p.tok().kind == tNumber || p.tok().kind == tString) && intervalUnit(p.wordAhead(1)) { // 1 DAY 2 HOURS
			p.next()
			p.intervalUnits()
		}
		l.Span = p.spanFrom(start)
		return l
	}
	x = p.climb(precOther)
	p.intervalUnits()
	// 1 DAY 2 HOURS
	for (p.tok().kind == tNumber || p.tok().kind == tString ||
		(p.at('-') || p.at('+')) && p.ahead(1).kind == tNumber) && intervalUnit(p.wordAhead(1)) {
		p.next()
		p.intervalUnits()
	}
	if _, ok := x.(*Literal); ok {
		return &Literal{Span: p.spanFrom(start), Kind: "INTERVAL", Value: x.Range().In(p.text)}
	}
	return &Op{Span: p.spanFrom(start), Op: "INTERVAL", Args: []Expr{x}}
}

// wordAtIndex returns the word with index i in upper case.
func wordAtIndex(p *parser, i int) string { return p.wordAhead(i - p.i) }
