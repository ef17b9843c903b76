package syntax

import (
	"strings"

	"headwater/internal/problem"
)

// createRoutine parses the rest of CREATE for a procedure, function, trigger,
// package, event or task.
func (p *parser) createRoutine(start int32, w string) Body {
	if !p.enter() {
		p.leave()
		return &Other{Span: p.spanFrom(start)}
	}
	defer p.leave()
	p.next()
	switch w {
	case "AGGREGATE":
		if !p.is("FUNCTION") {
			return p.knownObject(start, "CREATE AGGREGATE")
		}
		p.next()
		w = "FUNCTION"
	case "TYPE":
		if !p.is("BODY") {
			return p.knownObject(start, "CREATE TYPE")
		}
		p.next()
		return p.packageBody(start)
	case "PACKAGE":
		body := p.take("BODY")
		return p.createPackage(start, body)
	case "EVENT", "TASK", "JOB", "PIPE", "ALERT":
		return p.createScheduled(start, w)
	case "TRIGGER":
		return p.createTrigger(start)
	case "PROC":
		w = "PROCEDURE"
	}
	p.ifNotExists()
	b := &Block{Kind: w, Name: p.name()}
	if p.at(';') { // T-SQL's proc;1
		p.step(2)
	}
	p.params(b)
	b.Parameters = len(b.Params)
	return p.routineBody(start, b)
}

func (p *parser) knownObject(start int32, verb string) Body {
	o := &Other{Verb: verb, Known: true}
	p.skipStatement()
	o.Span = p.spanFrom(start)
	return o
}

// params parses the parameters of a routine.
func (p *parser) params(b *Block) {
	one := func() {
		p.takeOne("IN", "OUT", "INOUT", "VARIADIC")
		p.take("OUT")
		if p.identAhead(0) {
			p.parameter(b, p.skipItem)
		} else {
			p.skipItem()
		}
	}
	if p.at('(') {
		p.inParens(func() {
			if !p.at(')') {
				p.list(one)
			}
		})
		return
	}
	for p.tok().kind == tVar && p.text[p.pos()] == '@' { // T-SQL without parentheses
		p.parameter(b, func() {
			p.take("AS") // before the type
			for !p.at(',') && !p.is("AS") && !p.is("WITH") && !p.atEnd() {
				p.skip()
			}
		})
		if !p.eat(',') {
			break
		}
	}
}

// routineBody parses the attributes and the body of a routine.
func (p *parser) routineBody(start int32, b *Block) Body {
	language := ""
	for !p.atEnd() && !p.failed {
		switch {
		case p.is("LANGUAGE"):
			p.next()
			language = p.word()
			if p.tok().kind == tString {
				language = strings.ToUpper(p.unquote(p.tok()))
			}
			p.next()
		case p.is("RETURNS") && p.ahead(1).kind == tVar && p.isAhead(2, "TABLE") && p.atAhead(3, '('):
			p.next()
			at := p.pos()
			c := &CreateTable{Temporary: true, Name: p.tableName()}
			p.next()
			p.definitionParen(&definition{table: c})
			c.Span = p.spanFrom(at)
			b.add(c)
		case p.is("RETURNS") && p.isAhead(1, "TABLE") && p.atAhead(2, '('), p.is("RETURNS") && p.ahead(1).kind == tVar:
			p.step(2)
			if p.take("TABLE") || p.at('(') {
				if p.at('(') {
					p.skip()
				}
			}
		case p.is("RETURNS") || p.is("RETURN") && b.Kind == "FUNCTION" && !p.returnsValue():
			p.next()
			if !p.take("TABLE") {
				p.dataType()
			} else if p.at('<') {
				for !p.atEnd() && !p.is("AS") {
					p.skip()
				}
			}
			p.take("PIPELINED")
		case p.take("EXECUTE", "AS"), p.take("EXEC", "AS"): // T-SQL: the user to run as
			p.next()
		case b.Kind == "MACRO" && p.d.TeradataSyntax && p.is("AS") && p.atAhead(1, '('): // it runs like a procedure
			p.next()
			b.Kind = "PROCEDURE"
			p.statementsInParens(b)
		case p.is("AS") || p.is("IS"):
			p.next()
			return p.routineAs(start, b, language)
		case p.is("BEGIN"), p.is("RETURN"), p.is("DECLARE"):
			isReturn := p.is("RETURN")
			b.IsStandard = p.isAhead(1, "ATOMIC")
			body := p.routineAs(start, b, language)
			if f, ok := body.(*CreateFunction); ok {
				f.IsStandard = isReturn
			}
			return body
		case p.startsQuery(p.i), p.is("INSERT"), p.is("UPDATE"), p.is("DELETE"), p.is("MERGE"), p.is("CALL"),
			p.is("REPLACE"), p.is("IF"), p.is("WHILE"):
			if p.is("SET") || p.is("RETURNS") {
				p.skip()
				continue
			}
			return p.routineAs(start, b, language)
		case p.tok().kind == tString && p.toks[p.i-1].wordIs(p.text, "AS"):
			return p.routineAs(start, b, language)
		default:
			p.skip()
		}
	}
	b.Span = p.spanFrom(start)
	return b
}

// returnsValue distinguishes the statement RETURN e from Oracle's RETURN type
// in a function's head.
func (p *parser) returnsValue() bool {
	if p.d.Name != "oracle" && p.d.Name != "ansi" && p.d.Name != "mysql" {
		return true
	}
	n := p.ahead(1)
	if n.kind != tWord {
		return true
	}
	k := 2
	for p.atAhead(k, '.') || p.atAhead(k, '%') || p.atAhead(k, '(') {
		if m := int(p.ahead(k).closer); m != 0 {
			k = m - p.i + 1
			continue
		}
		k += 2
	}
	switch p.wordAhead(k) {
	case "IS", "AS", "PIPELINED", "DETERMINISTIC", "PARALLEL_ENABLE", "AUTHID", "RESULT_CACHE", "AGGREGATE":
		return false
	}
	return true
}

// routineAs parses a routine's body after AS.
func (p *parser) routineAs(start int32, b *Block, language string) Body {
	switch t := p.tok(); {
	case t.kind == tString:
		return p.routineText(start, b, language)
	case p.is("RETURN"):
		return p.routineReturn(start, b)
	case p.is("TABLE") && p.startsQuery(p.i+1): // DuckDB's macros
		p.next()
		f := &CreateFunction{Name: b.Name, Params: b.Params, Query: p.query()}
		f.Span = p.spanFrom(start)
		return f
	case p.startsParenQuery(p.i) && b.Kind == "FUNCTION", p.startsQuery(p.i) && b.Kind == "FUNCTION" && !p.d.TSQLSyntax:
		f := &CreateFunction{Name: b.Name, Params: b.Params, Query: p.query()}
		p.routineTail()
		f.Span = p.spanFrom(start)
		return f
	case b.Kind == "FUNCTION" && (p.at('(') || p.d.ClickHouseSyntax):
		f := &CreateFunction{Name: b.Name, Params: b.Params, Body: p.expr()}
		p.routineTail()
		f.Span = p.spanFrom(start)
		return f
	case p.is("LANGUAGE"), p.is("EXTERNAL"):
		p.skipStatement()
	case p.is("BEGIN") && (!p.d.TSQLSyntax || !beginsPart[p.wordAhead(1)]):
		p.next()
		p.takeOne("ATOMIC", "NOT")
		p.take("ATOMIC")
		if p.is("WITH") && p.atAhead(1, '(') { // natively compiled
			p.next()
			p.skip()
		}
		p.blockBody(b)
		p.moreStatements(b)
	case p.d.TSQLSyntax:
		p.moreStatements(b)
	case p.is("DECLARE"), p.is("CURSOR"), p.is("PRAGMA"), p.is("TYPE"), p.is("PROCEDURE"), p.is("FUNCTION"),
		t.kind == tWord && !p.hasClass(statementWord):
		p.take("DECLARE")
		p.declarations(b)
		for p.tok().kind == tSemi && (p.isAhead(1, "PROCEDURE") || p.isAhead(1, "FUNCTION")) {
			p.next()
			p.declarations(b)
		}
		if p.tok().kind == tSemi && p.isAhead(1, "BEGIN") {
			p.next()
		}
		if p.take("BEGIN") {
			p.blockBody(b)
		}
	default:
		p.singleStatement(b)
	}
	b.Span = p.spanFrom(start)
	return b
}

// beginsPart has the words after a BEGIN of T-SQL that does not enclose the body
// of a routine.
var beginsPart = wordSet(`TRY TRAN TRANSACTION DISTRIBUTED`)

// moreStatements parses the statements of a T-SQL routine, which ends at GO.
func (p *parser) moreStatements(b *Block) {
	if !p.d.TSQLSyntax {
		return
	}
	for !p.failed {
		switch p.tok().kind {
		case tEnd, tDelimiter, tClientLine:
			return
		case tSemi:
			p.next()
			continue
		}
		i := p.i
		if st := p.statement(); st != nil {
			b.Statements = append(b.Statements, st)
		}
		if p.i == i {
			return
		}
	}
}

// routineReturn parses a function body of the form RETURN e or RETURN query.
func (p *parser) routineReturn(start int32, b *Block) Body {
	p.next()
	f := &CreateFunction{Name: b.Name, Params: b.Params}
	switch {
	case p.startsQuery(p.i) || p.startsParenQuery(p.i):
		f.Query = p.query()
	default:
		f.Body = p.expr()
	}
	p.routineTail()
	f.Span = p.spanFrom(start)
	return f
}

// routineTail skips the attributes after a body.
func (p *parser) routineTail() {
	for !p.atEnd() && (p.is("LANGUAGE") || p.is("IMMUTABLE") || p.is("STABLE") || p.is("VOLATILE") || p.is("STRICT") ||
		p.is("OPTIONS") || p.toks[p.i-1].wordIs(p.text, "LANGUAGE") || p.toks[p.i-1].wordIs(p.text, "OPTIONS")) {
		p.skip()
	}
}

// routineText parses a body that is a string, if it contains SQL.
func (p *parser) routineText(start int32, b *Block, language string) Body {
	t := p.tok()
	text := p.unquote(t)
	p.next()
	for !p.atEnd() { // LANGUAGE may follow
		if p.take("LANGUAGE") {
			language = p.word()
			if p.tok().kind == tString {
				language = strings.ToUpper(p.unquote(p.tok()))
			}
			continue
		}
		p.skip()
	}
	switch language {
	case "", "SQL", "PLPGSQL", "NZPLSQL", "PLSQL", "SPARKSQL":
	default:
		f := &CreateFunction{Span: p.spanFrom(start), Name: b.Name, Params: b.Params}
		if b.Kind == "PROCEDURE" {
			p.warn(Span{t.start, t.end}, problem.ProcedureNotSQL.New())
		}
		return f
	}
	if language == "" && !strings.ContainsAny(text, " \n") { // name of a class or library
		return &CreateFunction{Span: p.spanFrom(start), Name: b.Name, Params: b.Params}
	}
	if b.Kind == "FUNCTION" && language != "PLPGSQL" {
		if e := p.embeddedExpr(t); e != nil { // Snowflake's AS 'x + 1'
			return &CreateFunction{Span: p.spanFrom(start), Name: b.Name, Params: b.Params, Body: e}
		}
	}
	b.Statements = p.embeddedStatements(t)
	b.Span = p.spanFrom(start)
	return b
}

// createPackage parses CREATE PACKAGE [BODY].
func (p *parser) createPackage(start int32, body bool) Body {
	if body {
		return p.packageBody(start)
	}
	p.ifNotExists()
	b := &Block{Kind: "PACKAGE", Name: p.name()}
	for p.tok().kind != tEnd && p.tok().kind != tDelimiter { // END name;
		isCursor := p.is("CURSOR") && p.identAhead(1) && !p.toks[p.i-1].wordIs(p.text, "REF")
		if (isCursor || p.identAhead(0) && p.isAhead(1, "CONSTANT")) && !p.failed {
			p.declaration(b)
			continue
		}
		if p.is("END") {
			p.next()
			p.takeLabel()
			break
		}
		p.skip()
	}
	b.Span = p.spanFrom(start)
	return b
}

// packageBody parses the routines in the body of a package or type.
func (p *parser) packageBody(start int32) Body {
	p.ifNotExists()
	b := &Block{Kind: "PACKAGE BODY", Name: p.name()}
	p.takeOne("AS", "IS")
	for !p.failed {
		switch k := p.tok().kind; {
		case k == tSemi:
			p.next()
			continue
		case k == tEnd, k == tDelimiter:
			b.Span = p.spanFrom(start)
			return b
		case p.is("END"):
			p.next()
			p.takeLabel()
			b.Span = p.spanFrom(start)
			return b
		case p.is("BEGIN"):
			p.next()
			p.blockBody(b)
			b.Span = p.spanFrom(start)
			return b
		}
		i := p.i
		for p.takeOne("MEMBER", "STATIC", "CONSTRUCTOR", "MAP", "ORDER", "OVERRIDING") {
		}
		p.declaration(b)
		if p.i == i {
			p.skip()
		}
	}
	b.Span = p.spanFrom(start)
	return b
}
