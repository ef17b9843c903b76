package syntax

import "headwater/internal/problem"

// applyChanges parses Databricks' AUTO CDC INTO t FROM s KEYS (k) SEQUENCE BY e, formerly APPLY CHANGES INTO, which
// merges the rows of a change feed into a table.
func (p *parser) applyChanges(start int32) Body {
	p.step(2)
	m := &Merge{}
	if p.take("INTO") {
		m.Target = p.tableName()
	} else {
		m.Target = &Table{Span: p.spanFrom(p.pos())}
		p.warn(Span{p.pos(), p.tok().end}, problem.ChangeFeedWithoutInto.New())
	}
	if p.take("FROM") {
		open := p.i + 1
		stream := p.take("STREAM")
		if stream && p.eat('(') {
			m.Source = p.tableName()
			p.expectCloser(open, ')')
		} else {
			m.Source = p.tableName()
		}
	}
	at := p.pos()
	a := MergeAction{Verb: "INSERT", Star: true}
	var choosing []Expr // what decides which rows of the feed count
	choose := func() { choosing = append(choosing, p.expr()) }
	for !p.atEnd() && !(p.blocks > 0 && p.blockEnd()) {
		if p.take("KEYS") {
			p.inParens(func() { p.list(choose) })
			continue
		}
		if p.take("SEQUENCE", "BY") || p.takeOne("WHEN", "WHERE") {
			choose()
			continue
		}
		if !p.take("COLUMNS") {
			p.skip()
			continue
		}
		if p.eat('*') {
			if p.takeOne("EXCEPT", "EXCLUDE") {
				p.names(func(id Ident) { a.Except = append(a.Except, id) })
			}
			continue
		}
		a.Star = false
		column := func() {
			n := p.name()
			a.Columns, a.Values = append(a.Columns, n), append(a.Values, &Ref{n})
		}
		if !p.inParens(func() { p.list(column) }) {
			p.list(column)
		}
	}
	a.Span = p.spanFrom(at)
	if len(choosing) > 0 {
		a.Condition = &Op{Span: a.Span, Op: "AND", Args: choosing}
	}
	m.Actions = []MergeAction{a}
	m.Span = p.spanFrom(start)
	return m
}
