package syntax

import "strings"

// over parses the name or the definition of a window after OVER.
func (p *parser) over() *Window {
	start := p.pos()
	w := &Window{}
	if !p.at('(') {
		w.Name = p.ident()
		w.Span = p.spanFrom(start)
		return w
	}
	open := p.i
	p.next()
	p.hints()
	p.windowBody(w)
	p.expectCloser(open, ')')
	w.Span = p.spanFrom(start)
	return w
}

// windowBody parses the definition of a window in its parentheses.
func (p *parser) windowBody(w *Window) {
	for !p.failed && !p.at(')') {
		switch {
		case p.take("PARTITION", "BY"), p.take("DISTRIBUTE", "BY"), p.take("CLUSTER", "BY"):
			p.list(func() { w.Partition = append(w.Partition, p.expr()) })
		case p.take("ORDER", "BY"), p.take("SORT", "BY"):
			w.Order = append(w.Order, p.orderItems()...)
		case (p.is("ROWS") || p.is("RANGE") || p.is("GROUPS")) && !p.atAhead(1, ')'):
			s := p.pos()
			for !p.at(')') && !p.atEnd() && !p.is("PATTERN") && !p.is("AFTER") && !p.is("DEFINE") && !p.is("INITIAL") {
				p.skip()
			}
			w.Frame = p.spanFrom(s)
		case p.take("MEASURES"):
			p.list(func() { w.Measures = append(w.Measures, p.selectItem()) })
		case p.is("PATTERN") && p.atAhead(1, '('):
			p.next()
			p.skip()
		case p.is("DEFINE") || p.is("SUBSET"):
			var m MatchRecognize
			p.define(&m)
			w.Define = m.Define
		case p.take("AFTER", "MATCH"):
			for !p.is("PATTERN") && !p.at(')') && !p.atEnd() {
				p.skip()
			}
		case p.takeOne("INITIAL", "SEEK"):
		case w.Name.Text == "" && p.identAhead(0) && len(w.Partition) == 0 && len(w.Order) == 0:
			w.Name = p.ident()
		default:
			return
		}
	}
}

// orderItems parses the keys after ORDER BY.
func (p *parser) orderItems() []OrderItem {
	var items []OrderItem
	p.list(func() { items = append(items, p.orderItem()) })
	return items
}

func (p *parser) orderItem() OrderItem {
	start := p.pos()
	if p.is("ORDER") && p.isAhead(1, "OF") { // Db2's ORDER OF t
		p.step(2)
	}
	o := OrderItem{Expr: p.expr()}
	for !p.failed {
		switch {
		case p.take("DESC"):
			o.Desc = true
			continue
		case p.take("ASC"), p.take("NULLS", "FIRST"), p.take("NULLS", "LAST"):
			continue
		case p.is("USING") && p.ahead(1).kind == tSymbol && strings.ContainsAny(p.textOf(p.ahead(1)), "<>"):
			p.next()
			o.Desc = strings.Contains(p.textOf(p.tok()), ">")
			p.next()
			continue
		case p.take("COLLATE"):
			p.collation()
			continue
		case p.take("INTERPOLATE"):
			p.skipBracket('(')
		case p.is("WITH") && p.isAhead(1, "FILL"):
			p.step(2)
			p.withFill()
			continue
		}
		break
	}
	o.Span = p.spanFrom(start)
	return o
}

// withFill parses ClickHouse's WITH FILL FROM … TO … STEP ….
func (p *parser) withFill() {
	for p.takeOne("FROM", "TO", "STEP", "STALENESS") {
		p.expr()
	}
}
