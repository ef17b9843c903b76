package syntax

import "headwater/internal/problem"

// blockEnd reports whether the statements of the current block end here.
func (p *parser) blockEnd() bool {
	switch p.word() {
	case "END", "ELSE", "ELSIF", "ELSEIF", "EXCEPTION", "UNTIL":
		return true
	case "WHEN":
		return p.whenBlocks > 0
	}
	return false
}

// statements parses statements up to the end of the block.
func (p *parser) statements(b *Block) {
	if !p.enter() {
		p.leave()
		return
	}
	p.blocks++
	for !p.failed {
		switch k := p.tok().kind; k {
		case tSemi:
			p.next()
			continue
		case tEnd, tDelimiter, tClientLine:
			p.blocks--
			p.leave()
			return
		}
		if p.blockEnd() {
			break
		}
		depth := p.depth
		if st := p.statement(); st != nil {
			b.Statements = append(b.Statements, st)
		}
		p.depth = depth
	}
	p.blocks--
	p.leave()
}

// begin parses BEGIN … END, or the BEGIN of a transaction.
func (p *parser) begin(start int32) Body {
	if p.beginsTransaction() {
		if p.ahead(1).kind == tWord {
			p.next()
		}
		return p.knownStatement(start, "BEGIN")
	}
	if p.take("BEGIN", "STATEMENT", "SET") {
		return p.beginBody(start, "STATEMENT SET")
	}
	p.next()
	catches := p.is("CATCH")
	p.takeOne("TRY", "CATCH", "NOT", "ATOMIC")
	p.take("ATOMIC")
	if p.is("WITH") && p.atAhead(1, '(') { // T-SQL's natively compiled routines
		p.next()
		p.skip()
	}
	b := p.beginBody(start, "BEGIN")
	if catches {
		b.Handlers = len(b.Statements)
	}
	return b
}

// beginsTransaction reports whether the BEGIN here is that of a transaction, and not that of a block.
func (p *parser) beginsTransaction() bool {
	switch p.wordAhead(1) {
	case "TRANSACTION", "TRAN", "WORK", "ISOLATION", "READ", "DEFERRED", "IMMEDIATE", "EXCLUSIVE", "DISTRIBUTED",
		"NAME", "DEFERRABLE":
		return true
	case "NOT":
		return p.isAhead(2, "DEFERRABLE")
	}
	next := p.ahead(1).kind
	if next == tSemi { // in T-SQL, only BEGIN TRAN begins a transaction
		return !p.d.TSQLSyntax && !p.isAhead(2, "END")
	}
	return next == tEnd || next == tDelimiter
}

// beginBody parses the statements after BEGIN up to END, including exception
// handlers.
func (p *parser) beginBody(start int32, what string) *Block {
	b := &Block{Kind: what}
	p.blockBody(b)
	b.Span = p.spanFrom(start)
	return b
}

// blockBody parses statements and exception handlers up to END.
func (p *parser) blockBody(b *Block) {
	first := p.i
	p.statements(b)
	regular := len(b.Statements)
	for p.is("EXCEPTION") && !p.failed {
		p.next()
		p.whenBlocks++
		for p.take("WHEN") && !p.failed {
			for !p.is("THEN") && !p.atEnd() {
				p.skip()
			}
			p.take("THEN")
			p.statements(b)
		}
		p.whenBlocks--
	}
	b.Handlers = len(b.Statements) - regular
	if p.failed {
		return
	}
	if !p.take("END") {
		p.warn(Span{p.toks[max(first-1, 0)].start, p.prevEnd()}, problem.BlockWithoutEnd.New())
		return
	}
	p.blockLabel()
}

// blockLabel parses the keyword and label that may follow END.
func (p *parser) blockLabel() {
	if p.d.TSQLSyntax { // an IF or WHILE begins the next statement
		p.takeOne("TRY", "CATCH")
		return
	}
	if p.takeOne("IF", "LOOP", "WHILE", "CASE", "FOR", "REPEAT", "TRY", "CATCH") {
		p.takeLabel()
		return
	}
	p.takeLabel()
}

func (p *parser) takeLabel() {
	if p.tok().kind == tQuoted ||
		p.tok().kind == tWord && !p.hasClass(statementWord|clauseWord|setOpWord) && !p.blockEnd() {
		p.next()
	}
}

// declare parses a DECLARE statement, or the declarations before a BEGIN
// together with the block.
func (p *parser) declare(start int32) Body {
	p.next()
	b := &Block{Kind: "DECLARE"}
	if p.tok().kind == tVar && (p.isAhead(1, "TABLE") || p.isAhead(2, "TABLE")) {
		c := &CreateTable{Temporary: true, Name: p.tableName()}
		p.take("AS")
		p.next()
		t := &definition{table: c}
		p.definition(t)
		c.Span = p.spanFrom(start)
		return c
	}
	p.declarations(b)
	if p.is("BEGIN") && !p.d.TSQLSyntax && !p.failed && !p.isAhead(1, "TRANSACTION") && !p.isAhead(1, "TRAN") {
		p.next()
		b.Kind = "BEGIN"
		p.blockBody(b)
	}
	b.Span = p.spanFrom(start)
	return b
}

// declarations parses consecutive declarations.
func (p *parser) declarations(b *Block) {
	for !p.failed && !(p.is("BEGIN") && p.declareSections()) {
		p.declaration(b)
		if p.tok().kind != tSemi || !p.declarationAhead() {
			if p.tok().kind == tSemi && p.isAhead(1, "BEGIN") && p.declareSections() {
				p.next()
			}
			return
		}
		p.next()
	}
}

// declareSections reports whether DECLARE starts the section before the BEGIN
// of a block in this dialect.
func (p *parser) declareSections() bool { return !p.d.DeclareStatement }

// declarationAhead reports whether another declaration follows the semicolon.
func (p *parser) declarationAhead() bool {
	n := p.ahead(1)
	if n.kind != tWord && n.kind != tQuoted || !p.declareSections() {
		return false
	}
	switch p.wordAhead(1) {
	case "CURSOR", "TYPE", "SUBTYPE", "PRAGMA", "PROCEDURE", "FUNCTION":
		return true
	}
	if p.d.classes[n.word]&(statementWord|clauseWord) != 0 || p.isAhead(1, "EXECUTE") {
		return false
	}
	after := p.ahead(2)
	return after.kind == tWord && p.d.classes[after.word]&(clauseWord|notExprWord) == 0 || after.kind == tQuoted
}

// declaration parses one variable, cursor or handler.
func (p *parser) declaration(b *Block) {
	switch {
	case p.is("PROCEDURE") || p.is("FUNCTION"):
		s := p.pos()
		w := p.word()
		st := &Statement{Body: p.createRoutine(s, w)}
		st.Span = p.spanFrom(s)
		b.Statements = append(b.Statements, st)
		return
	case (p.is("CONTINUE") || p.is("EXIT") || p.is("UNDO")) && p.isAhead(1, "HANDLER"):
		p.step(2)
		p.take("FOR")
		for !p.atEnd() && !p.hasClass(statementWord) {
			p.skip()
		}
		if !p.atEnd() {
			p.blocks++
			b.Statements = append(b.Statements, p.statement())
			p.blocks--
		}
		return
	case p.is("PRAGMA") || p.is("TYPE") || p.is("SUBTYPE"):
		p.skipToEnd()
		return
	}
	isCursor := p.take("CURSOR")
	p.takeOne("OR") // Spark's DECLARE OR REPLACE VARIABLE
	p.take("REPLACE")
	if p.is("VARIABLE") && p.identAhead(1) {
		p.next()
	}
	first := p.i
	if p.identAhead(0) && !p.blockEnd() {
		b.Params = append(b.Params, p.ident())
		for p.at(',') && p.identAhead(1) {
			p.next()
			b.Params = append(b.Params, p.ident())
		}
	}
	declared := p.targets(first)
	if isCursor || p.is("CURSOR") && p.atAhead(1, '(') {
		p.take("CURSOR")
		p.params(b)
	}
	if p.is("EXCEPTION") || p.is("CONDITION") {
		p.skipToEnd()
		return
	}
	for !p.atEnd() && !p.failed {
		switch {
		case (p.is("FOR") || p.is("IS") || p.is("AS")) && (p.startsQuery(p.i+1) || p.startsParenQuery(p.i+1)):
			p.next()
			s := p.pos()
			q := p.query()
			b.add(&QueryStatement{Span: p.spanFrom(s), Query: q, Variables: declared})
		case p.op(":="), p.at('='), p.is("DEFAULT"):
			p.next()
			if run := p.executedRows(p.pos(), declared); run != nil {
				b.add(run)
				continue
			}
			value := p.expr()
			if _, constant := value.(*Literal); constant {
				b.Conditions = append(b.Conditions, value)
				continue
			}
			x := &Set{Span: value.Range(), Name: "DECLARE"}
			x.assign(declared, value)
			b.add(x)
		case p.at(',') && p.ahead(1).kind == tVar: // T-SQL declares several
			p.next()
			if p.isAhead(1, "TABLE") && p.atAhead(2, '(') {
				s := p.pos()
				c := &CreateTable{Temporary: true, Name: p.tableName()}
				p.next()
				p.definitionParen(&definition{table: c})
				c.Span = p.spanFrom(s)
				b.Statements = append(b.Statements, &Statement{Span: c.Span, Body: c})
				continue
			}
			first = p.i
			b.Params = append(b.Params, p.ident())
			declared = p.targets(first)
		case p.blocks > 0 && p.blockEnd(), p.is("BEGIN"), p.statementFollows() && !p.is("CASE"):
			return
		default:
			p.skip()
		}
	}
}
