package syntax

import "headwater/internal/problem"

// A Model is Oracle's MODEL clause, which computes cells of a multidimensional
// array by rules.
type Model struct {
	Span
	Partition, Dimensions, Measures []SelectItem
	// References are the queries of reference models that the rules may read.
	References []*Query
	Rules      []Rule
}

// A Rule assigns a value to cells of a measure.
type Rule struct {
	Span
	Cell  Expr // an Index into the measure
	Value Expr
}

func inspectModel(m *Model, f func(Node) bool) {
	if !f(m) {
		return
	}
	for _, q := range m.References {
		visitQuery(q, f)
	}
	visitItems(m.Partition, f)
	visitItems(m.Dimensions, f)
	visitItems(m.Measures, f)
	for i := range m.Rules {
		if r := &m.Rules[i]; f(r) {
			visitExpr(r.Cell, f)
			visitExpr(r.Value, f)
		}
	}
}

// model parses the MODEL clause.
func (p *parser) model() *Model {
	start := p.pos()
	m := &Model{}
	p.next()
	p.modelOptions()
	for p.is("REFERENCE") && !p.failed {
		p.next()
		p.name()
		p.take("ON")
		if p.startsParenQuery(p.i) {
			m.References = append(m.References, p.parenQuery())
		}
		for p.is("DIMENSION") || p.is("MEASURES") {
			p.next()
			p.take("BY")
			p.skip()
		}
		p.modelOptions()
	}
	if p.take("MAIN") {
		p.name()
	}
	for !p.failed {
		switch {
		case p.take("PARTITION", "BY"):
			m.Partition = append(m.Partition, p.modelItems()...)
		case p.take("DIMENSION", "BY"):
			m.Dimensions = append(m.Dimensions, p.modelItems()...)
		case p.take("MEASURES"):
			m.Measures = append(m.Measures, p.modelItems()...)
		default:
			p.modelOptions()
			p.rules(m)
			m.Span = p.spanFrom(start)
			return m
		}
	}
	m.Span = p.spanFrom(start)
	return m
}

// modelOptions skips options for cells and returned rows.
func (p *parser) modelOptions() {
	for p.take("IGNORE", "NAV") || p.take("KEEP", "NAV") || p.take("UNIQUE", "DIMENSION") ||
		p.take("UNIQUE", "SINGLE", "REFERENCE") ||
		p.take("RETURN", "UPDATED", "ROWS") || p.take("RETURN", "ALL", "ROWS") {
	}
}

func (p *parser) modelItems() []SelectItem {
	var items []SelectItem
	p.inParens(func() { p.list(func() { items = append(items, p.selectItem()) }) })
	return items
}

// rules parses RULES … (cell = value, …).
func (p *parser) rules(m *Model) {
	p.take("RULES")
	for p.takeOne("UPDATE", "UPSERT", "ALL") || p.take("AUTOMATIC", "ORDER") || p.take("SEQUENTIAL", "ORDER") {
	}
	if p.take("ITERATE") {
		p.skip()
		if p.take("UNTIL") {
			p.skip()
		}
	}
	p.inParens(func() {
		if p.at(')') {
			return
		}
		p.list(func() {
			start := p.pos()
			for p.takeOne("UPDATE", "UPSERT", "ALL") {
			}
			r := Rule{Cell: p.cell()}
			if p.take("ORDER", "BY") {
				p.orderItems()
			}
			if !p.eat('=') {
				p.skipItem()
				p.warn(p.spanFrom(start), problem.ModelRuleInvalid.New())
				return
			}
			r.Value = p.expr()
			r.Span = p.spanFrom(start)
			m.Rules = append(m.Rules, r)
		})
	})
}

// cell parses a cell reference: s['a', year > 2000], s[FOR y IN (1, 2)].
func (p *parser) cell() Expr {
	start := p.pos()
	ref := &Ref{p.name()}
	if !p.at('[') {
		return ref
	}
	p.skip()
	return &Index{Span: p.spanFrom(start), X: ref}
}
