package syntax

import "headwater/internal/problem"

// onConflict parses the rest of ON CONFLICT … DO UPDATE SET …, or DO NOTHING.
func (p *parser) onConflict(in *Insert) {
	addNames := func(e Expr) {
		if e == nil {
			return
		}
		Inspect(e, func(n Node) bool {
			if ref, ok := n.(*Ref); ok {
				in.Conflict = append(in.Conflict, ref.Name)
			}
			return true
		})
	}
	key := func() {
		addNames(p.expr())
		p.skipItem() // a collation or an operator class
	}
	if p.inParens(func() { p.list(key) }) {
		if p.take("WHERE") {
			addNames(p.expr())
		}
	} else if p.take("ON", "CONSTRAINT") {
		in.OnConstraint = true
		if parts := p.name().Parts; len(parts) > 0 {
			in.Constraint = parts[len(parts)-1].Text
		}
	}
	p.take("DO")
	if p.take("NOTHING") || !p.take("UPDATE") {
		return
	}
	p.take("SET")
	in.Update = p.assignments()
	if p.take("WHERE") {
		in.UpdateWhere = p.expr()
	}
}

// returning parses the items after RETURNING and skips the variables after
// INTO.
func (p *parser) returning() []SelectItem {
	var items []SelectItem
	if p.is("WITH") && p.atAhead(1, '(') { // PostgreSQL's names for OLD and NEW
		p.next()
		p.skip()
	}
	p.list(func() { items = append(items, p.selectItem()) })
	if p.is("BULK") && p.isAhead(1, "COLLECT") {
		p.step(2)
	}
	if p.take("INTO") {
		p.take("STRICT")
		p.intoVariables()
		p.returned = p.into
	}
	return items
}

// output parses T-SQL's OUTPUT … [INTO t (…)].
func (p *parser) output(to *[]SelectItem) *Table {
	p.next()
	p.list(func() { *to = append(*to, p.selectItem()) })
	if !p.take("INTO") {
		return nil
	}
	if p.tok().kind == tVar && !p.d.TSQLSyntax {
		p.next()
		return nil
	}
	t := p.tableName()
	if p.at('(') && !p.startsParenQuery(p.i) {
		p.inParens(func() { p.list(func() { t.Alias.Columns = append(t.Alias.Columns, p.ident()) }) })
	}
	return t
}

// assignments parses a = e, (a, b) = (…), ….
func (p *parser) assignments() []Assignment {
	var as []Assignment
	p.list(func() {
		if p.atEnd() || p.hasClass(notExprWord) && !p.atAhead(1, '.') && !p.atAhead(1, '=') {
			return
		}
		start := p.pos()
		a := Assignment{}
		target := func() {
			if p.identAhead(0) {
				n := p.name()
				for p.at('[') {
					p.skip()
					if p.identAhead(1) && p.eat('.') { // a field of the element
						n.Parts = append(n.Parts, p.name().Parts...)
					}
					n.End = p.prevEnd()
				}
				a.Targets = append(a.Targets, n)
			} else {
				p.skipItem()
			}
		}
		if !p.inParens(func() { p.list(target) }) {
			target()
		}
		if !p.eat('=') && !p.eatOp(":=") && !p.eatOp("+=") && !p.eatOp("-=") && !p.eatOp("||=") {
			if p.at(':') && p.atAhead(1, '=') {
				p.step(2)
			} else {
				p.warn(Span{p.pos(), p.tok().end}, problem.AssignmentWithoutEquals.New())
			}
		}
		if p.is("DEFAULT") && !p.atAhead(1, '(') {
			p.next()
		} else {
			a.Value = p.expr()
		}
		a.Span = p.spanFrom(start)
		as = append(as, a)
	})
	return as
}
