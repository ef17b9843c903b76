package syntax

import (
	"regexp"
	"strings"

	"headwater/internal/problem"
)

// postfix parses what binds tightest to the expression x: fields, elements,
// casts and paths after it.
func (p *parser) postfix(start int32, x Expr) Expr {
	for n := 0; !p.failed; n++ {
		t := p.tok()
		if t.kind != tSymbol {
			if p.d.LabeledDurations && t.kind == tWord && intervalUnit(p.word()) && len(p.textOf(t)) > 2 {
				if _, ok := x.(*Ref); ok {
					return x
				}
				p.next() // Db2's 1 MONTH
				return &Op{Span: p.spanFrom(start), Op: "INTERVAL", Args: []Expr{x}}
			}
			return x
		}
		switch t.ch {
		case '.':
			next := p.ahead(1)
			switch {
			case next.ch == '*':
				p.step(2)
				end := p.prevEnd()
				f := &Field{X: x, Star: true}
				if m := p.star(end, nil); p.prevEnd() > end {
					f.Modifiers = m
				}
				f.Span = p.spanFrom(start)
				return f
			case next.ch == ':' && p.d.ClickHouseSyntax: // json.a.:Int64
				p.step(2)
				x = p.castTo(start, x)
			case p.d.ClickHouseSyntax && p.textOf(next) == "^" && p.identAhead(2): // json.^a is the object at a
				p.step(2)
				x = p.field(start, x)
			case next.kind == tWord || next.kind == tQuoted || next.kind == tNumber || next.kind == tVar:
				p.next()
				x = p.field(start, x)
			default:
				return x
			}
		case '[':
			x = p.index(start, x)
		case ':':
			if !p.pathColon(t, x) {
				return x
			}
			p.next()
			if p.at('[') {
				continue
			}
			x = &Field{X: x, Name: p.ident(), Span: p.spanFrom(start)}
		case '(':
			if _, ok := x.(*Ref); !ok || !p.outerJoinMark() {
				return x
			}
			p.step(3)
		case '?':
			if n := p.ahead(1); !p.d.ColonPath || n.start != t.end || n.kind != tSymbol || p.textOf(n) != "::" {
				return x
			}
			p.step(2) // Databricks' cast that returns NULL on failure
			x = p.castTo(start, x)
		case 0:
			if s := p.textOf(t); s == "?::" && p.d.ColonPath {
				p.next()
				x = p.castTo(start, x)
				continue
			}
			if p.text[t.start] != ':' || !p.op("::") {
				return x
			}
			p.next()
			if _, typ := x.(*Ref); typ && p.d.TSQLSyntax && p.identAhead(0) && p.atAhead(1, '(') {
				c := &Call{Name: p.name()} // a static method, such as geography::Point(a, b, 4326)
				p.arguments(c)
				c.Func, c.Span = funcName(c.Name), p.spanFrom(start)
				x = c
				continue
			}
			x = p.castTo(start, x)
		default:
			return x
		}
		if n > maxChain {
			p.fail(p.spanFrom(start), problem.TooManyAccesses.New())
		}
	}
	return x
}

func (p *parser) castTo(start int32, x Expr) Expr {
	if p.d.Name == "vertica" {
		p.eat('!') // x::!t returns NULL on failure
	}
	p.castType = p.i
	typ := p.dataType()
	return &Cast{X: x, Type: typ, Span: p.spanFrom(start)}
}

// field parses the name of a field after the dot, or a method call.
func (p *parser) field(start int32, x Expr) Expr {
	id := p.ident()
	if p.at('(') && !p.outerJoinMark() {
		c := p.call(Name{Span: id.Span, Parts: []Ident{id}})
		if call, ok := c.(*Call); ok {
			call.Args = append([]Expr{x}, call.Args...)
			call.Span = p.spanFrom(start)
			if call.Names != nil {
				call.Names = append([]string{""}, call.Names...)
			}
		}
		return c
	}
	return &Field{X: x, Name: id, Span: p.spanFrom(start)}
}

// pathColon reports whether the colon after x accesses a field of it.
func (p *parser) pathColon(t *token, x Expr) bool {
	next := p.ahead(1)
	if !p.d.ColonPath || p.colonEnds || next.start != t.end && p.d.Name != "snowflake" ||
		next.kind != tWord && next.kind != tQuoted && next.ch != '[' {
		return false
	}
	switch x.(type) {
	case *Ref, *Field, *Index, *Call, *Cast, *Variable:
		return true
	}
	return false
}

// index parses [i], [i:j], ['k'].
func (p *parser) index(start int32, x Expr) Expr {
	open := p.i
	p.next()
	ix := &Index{X: x}
	if p.at('*') && p.atAhead(1, ']') { // all elements
		p.next()
	}
	if !p.at(':') && !p.at(']') {
		ix.At = p.sliceBound()
	}
	if p.eat(':') && !p.at(']') && !p.at(':') {
		ix.To = p.sliceBound()
		if p.eat(':') && !p.at(']') {
			p.expr()
		}
	}
	for p.eat(',') { // several indexes: DuckDB's and ClickHouse's a[1, 2]
		p.expr()
	}
	p.expectCloser(open, ']')
	ix.Span = p.spanFrom(start)
	return ix
}

// sliceBound parses an expression that ends at a colon.
func (p *parser) sliceBound() Expr {
	outer := p.colonEnds
	p.colonEnds = true
	x := p.expr()
	p.colonEnds = outer
	return x
}

// likeWildcards turns a pattern of LIKE, after regexp.QuoteMeta, into a regular expression.
var likeWildcards = strings.NewReplacer(`\\_`, "_", `\\%`, "%", "%", ".*", "_", ".")

// star parses the modifiers after * or t.*: EXCEPT, EXCLUDE, REPLACE, RENAME.
func (p *parser) star(start int32, of []Ident) *Star {
	s := &Star{Qualifier: of}
	for {
		switch {
		case p.at(':') && p.d.ColonPath:
			s.Span = p.spanFrom(start)
			return s
		case (p.is("EXCEPT") || p.is("EXCLUDE")) &&
			(p.atAhead(1, '(') && !p.startsParenQuery(p.i+1) ||
				(p.is("EXCLUDE") || p.d.ClickHouseSyntax && !p.startsQuery(p.i+1) && !p.isAhead(1, "ALL") &&
					!p.isAhead(1, "DISTINCT")) && p.identAhead(1)):
			p.next()
			p.dottedNames(func(n Name) {
				s.Except = append(s.Except, n.Parts[len(n.Parts)-1])
				if len(n.Parts) > 1 {
					s.ExceptPaths = append(s.ExceptPaths, n)
				}
			})
		case p.is("REPLACE") && (p.atAhead(1, '(') || p.d.Name == "duckdb"):
			p.next()
			one := !p.at('(')
			f := func() { p.list(func() { s.Replace = append(s.Replace, p.exprItem()) }) }
			if one {
				s.Replace = append(s.Replace, p.exprItem())
			} else {
				p.inParens(f)
			}
		case p.is("RENAME") && (p.atAhead(1, '(') || p.isAhead(2, "AS")):
			p.next()
			one := func() {
				old := p.ident()
				p.take("AS")
				s.Rename = append(s.Rename, [2]Ident{old, p.ident()})
			}
			if !p.inParens(func() { p.list(one) }) {
				one()
			}
		case p.is("ILIKE") || p.is("LIKE") && p.ahead(1).kind == tString:
			p.next()
			s.Pattern = "^" + likeWildcards.Replace(regexp.QuoteMeta(p.stringLiteral().Value)) + "$"
		case p.is("APPLY") && (p.atAhead(1, '(') || p.identAhead(1)):
			p.skipApply()
		default:
			s.Span = p.spanFrom(start)
			return s
		}
	}
}

// names calls f for each name in (a, b), or for a single one. Of a dotted name
// it passes the last part.
func (p *parser) names(f func(Ident)) {
	p.dottedNames(func(n Name) { f(n.Parts[len(n.Parts)-1]) })
}

// dottedNames is names with all parts of each name.
func (p *parser) dottedNames(f func(Name)) {
	one := func() {
		n := p.name()
		if len(n.Parts) > 0 {
			f(n)
		}
	}
	if !p.inParens(func() { p.list(one) }) {
		one()
	}
}

// bracketArray parses [a, b].
func (p *parser) bracketArray(kind string) Expr {
	open, start := p.i, p.pos()
	p.next()
	l := &List{Kind: kind}
	if !p.at(']') {
		p.list(func() {
			x := p.exprItem()
			if p.is("FOR") && len(l.Items) == 0 {
				x.Expr = p.comprehension(x)
				x.Span = x.Expr.Range()
			}
			l.Items = append(l.Items, x)
		})
	}
	p.expectCloser(open, ']')
	l.Span = p.spanFrom(start)
	return l
}

// comprehension parses DuckDB's e FOR x IN list IF condition. It becomes the
// operator FOR with a lambda of e, the list and, if there is a condition, a
// lambda of it.
func (p *parser) comprehension(x SelectItem) Expr {
	start := x.Span.Start
	of := &Lambda{Span: x.Span, Body: x.Expr}
	op := &Op{Op: "FOR", Args: []Expr{of}}
	p.next()
	var params []Ident
	p.list(func() { params = append(params, p.ident()) })
	if p.take("IN") {
		op.Args = append(op.Args, p.expr())
	}
	if p.take("IF") {
		cond := p.expr()
		op.Args = append(op.Args, &Lambda{Span: cond.Range(), Params: params, Body: cond})
	}
	of.Params = params
	op.Span = p.spanFrom(start)
	return op
}

// braces parses {k: v} and ClickHouse's {name:Type}.
func (p *parser) braces() Expr {
	open, start := p.i, p.pos()
	if m := int(p.tok().closer); m != 0 && p.d.ClickHouseSyntax && p.ahead(1).kind == tWord && p.atAhead(2, ':') {
		p.moveTo(m + 1)
		return &Variable{Span: p.spanFrom(start), Name: p.textFrom(start)}
	}
	p.next()
	if n := p.ahead(1); n.kind != tSymbol || n.ch == '(' { // ODBC's {fn f(x)}, {d '…'}
		if p.takeOne("FN", "D", "T", "TS") {
			x := p.expr()
			p.expectCloser(open, '}')
			return x
		}
	}
	l := &List{Kind: "STRUCT"}
	p.entries(l)
	p.expectCloser(open, '}')
	l.Span = p.spanFrom(start)
	return l
}

// entries parses k: v, …. A constant key becomes the alias of its value, any
// other key an item before it.
func (p *parser) entries(l *List) {
	if p.at('}') || p.at(']') {
		return
	}
	p.list(func() {
		start := p.pos()
		t := p.tok()
		var x SelectItem
		if (t.kind == tWord || t.kind == tQuoted || t.kind == tString || t.kind == tNumber) && p.atAhead(1, ':') {
			x.Alias = p.ident()
		} else {
			key := p.sliceBound()
			l.Items = append(l.Items, SelectItem{Span: p.spanFrom(start), Expr: key})
			start = -1
		}
		if p.eat(':') || p.eat(',') || p.eatOp("=>") {
			if start < 0 {
				start = p.pos()
			}
			x.Expr = p.expr()
			x.Span = p.spanFrom(start)
			l.Items = append(l.Items, x)
		}
	})
}

// skipApply skips ClickHouse's APPLY f after a star. It warns, since the columns get other names and values.
func (p *parser) skipApply() {
	start := p.pos()
	p.next()
	p.skip()
	if p.at('(') {
		p.skip()
	}
	p.warn(p.spanFrom(start), problem.ApplySkipped.New())
}
