package syntax

import "headwater/internal/problem"

// firstTable returns the first table in FROM, or nil if that is not a table.
func firstTable(q *Query) *Table {
	for q != nil {
		switch b := q.Body.(type) {
		case *Query:
			q = b
			continue
		case *Select:
			if len(b.From) > 0 {
				t, _ := b.From[0].(*Table)
				return t
			}
		}
		return nil
	}
	return nil
}

// insertAll parses INSERT ALL and INSERT FIRST, with or without conditions.
func (p *parser) insertAll(start int32, with *With) Body {
	p.takeOne("ALL", "FIRST")
	m := &MultiInsert{With: with}
	var when Expr
	s := int32(-1) // start of the WHEN that the next INTO belongs to
	for !p.failed {
		switch {
		case p.is("WHEN"):
			s = p.pos()
			p.next()
			when = p.expr()
			p.take("THEN")
			continue
		case p.take("ELSE"):
			when = nil
			continue
		case p.is("INTO"):
			if s < 0 {
				s = p.pos()
			}
			p.next()
			in := &Insert{Target: p.tableName(), When: when}
			if p.at('(') && !p.startsParenQuery(p.i) {
				p.insertColumns(in)
			}
			if v := p.pos(); p.take("VALUES") {
				vs := p.values(v)
				in.Query = &Query{Span: vs.Span, Body: vs}
			} else { // all columns
				at := Span{p.prevEnd(), p.prevEnd()}
				star := SelectItem{Span: at, Expr: &Star{Span: at}}
				in.Query = &Query{Span: at, Body: &Select{Span: at, Items: []SelectItem{star}}}
			}
			in.Span = p.spanFrom(s)
			s = -1
			m.Inserts = append(m.Inserts, in)
			continue
		}
		break
	}
	if !p.atEnd() {
		s := p.pos()
		q := p.query()
		m.From = []TableRef{&Derived{Span: p.spanFrom(s), Query: q}}
	} else {
		p.warn(p.spanFrom(start), problem.InsertAllWithoutQuery.New())
	}
	m.Span = p.spanFrom(start)
	return m
}
