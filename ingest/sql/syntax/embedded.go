package syntax

import (
	"strings"

	"headwater/internal/problem"
)

// embeddedStatements parses the content of a string as statements. Their spans
// refer to the whole text.
func (p *parser) embeddedStatements(t *token) []*Statement {
	inner := p.embeddedParser(t)
	if inner == nil {
		return nil
	}
	var b Block
	for inner.tok().kind != tEnd {
		if inner.i > 0 || inner.tok().kind == tSemi || inner.tok().kind == tDelimiter {
			if k := inner.tok().kind; k == tSemi || k == tDelimiter {
				inner.i++
				continue
			}
		}
		i := inner.i
		if st := inner.statement(); st != nil {
			st.Mentions = inner.mentions(i, st.Body)
			b.Statements = append(b.Statements, st)
		}
		if inner.i == i {
			inner.next()
		}
	}
	p.work += inner.work
	return b.Statements
}

// embeddedParser returns a parser for the content of a string, or nil if the
// string is empty, nested too deeply or has unclosed quotes.
func (p *parser) embeddedParser(t *token) *parser {
	from, to, nesting := p.content(t)
	return p.rangeParser(from, to, nesting)
}

// content returns the range of the text between the quotes of a string, and the
// number of strings around it that double its quotes.
func (p *parser) content(t *token) (from, to, nesting int) {
	s := p.textOf(t)
	quote := strings.IndexAny(s, "'\"$")
	if quote < 0 {
		return int(t.start), int(t.start), p.nesting
	}
	width, nesting := 1, p.nesting
	switch q := s[quote]; {
	case q == '$':
		width = strings.IndexByte(s[quote+1:], '$') + 2
	case p.d.TripleQuotes && strings.HasPrefix(s[quote:], triple(q)):
		width = len(triple(q))
	case quote > 0 && s[quote-1]|0x20 == 'q': // Oracle's q'[…]'
		width = len("'[")
	case strings.HasPrefix(s[quote:], quoteAt(nesting)):
		width, nesting = len(quoteAt(nesting)), nesting+1
	}
	return int(t.start) + quote + width, int(t.end) - width, nesting
}

// rangeParser returns a parser for a part of the text, or nil if that is empty,
// nested too deeply or has unclosed quotes.
func (p *parser) rangeParser(from, to, nesting int) *parser {
	if to <= from || p.depth > 50 || nesting > maxNesting {
		return nil
	}
	l := lexer{text: p.text[:to], d: p.d, pos: from, nesting: nesting, embedded: true}
	l.tally.total = p.tokens
	l.lex()
	if len(l.errors) > 0 {
		p.warnings = append(p.warnings, l.errors[0])
		return nil
	}
	return &parser{text: p.text, d: p.d, toks: l.toks, depth: p.depth + 1, blocks: 1, nesting: nesting, remote: p.remote, tokens: p.tokens}
}

// embeddedExpr parses the content of a string as an expression, or returns nil
// if it is not exactly one.
func (p *parser) embeddedExpr(t *token) Expr {
	n := len(p.warnings)
	inner := p.embeddedParser(t)
	p.warnings = p.warnings[:n]
	if inner == nil || inner.hasClass(statementWord) {
		return nil
	}
	e := inner.expr()
	p.work += inner.work
	if inner.tok().kind != tEnd || len(inner.warnings) > 0 || inner.failed {
		return nil
	}
	return e
}

// embeddedQuery parses a string that contains a query.
func (p *parser) embeddedQuery() *Query {
	t := p.tok()
	p.next()
	if sts := p.embeddedStatements(t); len(sts) == 1 {
		if q, ok := sts[0].Body.(*QueryStatement); ok {
			return q.Query
		}
	}
	p.warn(Span{t.start, t.end}, problem.StringWithoutQuery.New())
	return nil
}
