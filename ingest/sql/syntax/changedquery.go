package syntax

// changedQuery parses a subquery whose rows a statement changes, with its alias.
func (p *parser) changedQuery() *Derived {
	start := p.pos()
	d := &Derived{Query: p.parenQuery()}
	p.alias(&d.Alias, true)
	d.Span = p.spanFrom(start)
	return d
}

// mergeIntoQuery parses the subquery of Oracle's MERGE INTO (SELECT …). It becomes a CTE that the target names.
func (p *parser) mergeIntoQuery(m *Merge) {
	d := p.changedQuery()
	query := d.Query.Span
	start, end := Span{query.Start, query.Start}, Span{query.End, query.End}
	const name = "$target"
	if m.With == nil {
		m.With = &With{Span: query}
	}
	m.With.End = query.End
	m.With.Items = append(m.With.Items, &CTE{Span: query, Name: Ident{Span: start, Text: name}, Query: d.Query})
	m.Target = &Table{Span: Span{query.End, d.End}, Name: Name{Span: end, Parts: []Ident{{Span: end, Text: name}}}, Alias: d.Alias}
}
