package syntax

// A Constraint is a primary, a unique or a foreign key that a definition declares.
type Constraint struct {
	Span
	// Name is empty if the database chooses it.
	Name    string
	Columns []string
	// References is the table that a foreign key refers to. Referenced is nil if it means the primary key of that.
	References *Table
	Referenced []string
	// IsUnique is set for a UNIQUE constraint.
	IsUnique bool
}

// A ConstraintEdit is what CREATE TABLE, or one action of ALTER TABLE, does to the objects that need columns.
type ConstraintEdit struct {
	Added []Constraint
	// Dropped is the name of a constraint that is dropped, or that is renamed to NewName.
	Dropped, NewName string
	// Stored is a column that ceases to be generated.
	Stored string
}

// ConstraintsOf returns the edit in a CreateTable or an AlterAction of the script. The spans in it count from the start
// of that. Few callers need keys, so the tree has no room for them.
func (s *Script) ConstraintsOf(definition Node) (e ConstraintEdit) {
	l := lexPooled(definition.Range().In(s.Text), s.Dialect)
	defer l.release()
	p := parser{text: l.text, d: s.Dialect, toks: l.toks}
	item := func() { e.Added = append(e.Added, p.keysOfItem()...) }
	switch {
	case p.take("DROP", "CONSTRAINT"), p.take("DROP", "FOREIGN", "KEY"):
		p.take("IF", "EXISTS")
		e.Dropped = p.ident().Text
	case p.take("RENAME", "CONSTRAINT"):
		e.Dropped = p.ident().Text
		p.take("TO")
		e.NewName = p.ident().Text
	case p.take("ALTER"):
		p.take("COLUMN")
		column := p.ident().Text
		if p.take("DROP", "EXPRESSION") {
			e.Stored = column
		}
	case p.is("CREATE"):
		for !p.atEnd() && !p.at('(') {
			p.next()
		}
		p.inParens(func() { p.list(item) })
	case p.skipPast("ADD"): // T-SQL may have WITH CHECK before it
		p.take("COLUMN")
		p.take("IF", "NOT", "EXISTS")
		if !p.inParens(func() { p.list(item) }) {
			p.list(item)
		}
	}
	return e
}

// keysOfItem reads a column or a table constraint, and returns the keys in it.
func (p *parser) keysOfItem() (keys []Constraint) {
	key := Constraint{Span: Span{Start: p.pos()}, Columns: []string{p.identOf(p.tok()).Text}}
	for !p.at(',') && !p.atCloser() && !p.atEnd() {
		switch {
		case p.take("CONSTRAINT"):
			if !p.is("FOREIGN") && !p.is("PRIMARY") && !p.is("UNIQUE") {
				key.Name = p.ident().Text
			}
		case p.take("PRIMARY", "KEY"):
			p.takeOne("CLUSTERED", "NONCLUSTERED")
			key.Columns = p.keyColumns(key.Columns)
			keys, key.Name = append(keys, key), ""
		case p.take("UNIQUE"):
			if p.take("NULLS") {
				p.skipPast("DISTINCT")
			}
			unique := key
			unique.Columns, unique.IsUnique = p.keyColumns(key.Columns), true
			keys, key.Name = append(keys, unique), ""
		case p.take("FOREIGN", "KEY"):
			if !p.at('(') && p.atAhead(1, '(') { // MySQL's name of the index
				p.next()
			}
			key.Columns = p.keyColumns(key.Columns)
		case p.take("REFERENCES"):
			foreign := key
			foreign.References = p.tableName()
			foreign.Referenced, foreign.End = p.keyColumns(nil), p.prevEnd()
			keys, key.Name = append(keys, foreign), ""
		default:
			p.skip()
		}
	}
	return keys
}

// keyColumns reads a list of columns in parentheses. If there is none, it returns the implied ones.
func (p *parser) keyColumns(implied []string) (columns []string) {
	isListed := p.inParens(func() {
		p.list(func() {
			columns = append(columns, p.ident().Text)
			p.skipItem()
		})
	})
	if !isListed {
		return implied
	}
	return columns
}

// A PolicyEdit is a statement that creates, alters or drops a row security policy of PostgreSQL.
type PolicyEdit struct {
	Name, NewName string
	Table         *Table
	// Using and Check are the conditions that the statement gives, or empty.
	Using, Check string
	Drops        bool
}

// PolicyOf returns the edit that a statement of the script is, or nil. The spans in it count from the start of that.
func (s *Script) PolicyOf(o *Other) *PolicyEdit {
	if o.Verb != "CREATE POLICY" && o.Verb != "ALTER POLICY" && o.Verb != "DROP POLICY" {
		return nil
	}
	l := lexPooled(o.In(s.Text), s.Dialect)
	defer l.release()
	p := parser{text: l.text, d: s.Dialect, toks: l.toks}
	e := &PolicyEdit{Drops: p.is("DROP")}
	p.skipPast("POLICY")
	p.take("IF", "EXISTS")
	e.Name = p.ident().Text
	if !p.take("ON") || !p.identAhead(0) {
		return nil
	}
	e.Table = p.tableName()
	condition := func() string {
		start := p.pos()
		p.skip()
		return p.text[start:p.prevEnd()]
	}
	for !p.atEnd() {
		switch {
		case p.take("USING"):
			e.Using = condition()
		case p.take("WITH", "CHECK"):
			e.Check = condition()
		case p.take("RENAME", "TO"):
			e.NewName = p.ident().Text
		default:
			p.skip()
		}
	}
	return e
}
