package syntax

// parameter parses the name of a parameter of a routine, and skips the rest with skip. It notes a default that is a literal.
func (p *parser) parameter(b *Block, skip func()) {
	b.Params = append(b.Params, p.ident())
	first := p.i
	skip()

	// The default is last, except for T-SQL's OUTPUT.
	last := p.i - 1
	if last > first && (p.toks[last].wordIs(p.text, "OUT") || p.toks[last].wordIs(p.text, "OUTPUT")) {
		last--
	}
	if last <= first {
		return
	}
	value, before := &p.toks[last], &p.toks[last-1]
	if before.ch != '=' && p.textOf(before) != ":=" && !before.wordIs(p.text, "DEFAULT") {
		return
	}
	l := Literal{Span: Span{value.start, value.end}}
	switch value.kind {
	case tString:
		l.Kind, l.Value = "STRING", p.unquote(value)
	case tNumber:
		l.Kind, l.Value = "NUMBER", p.textOf(value)
	default:
		return
	}
	if b.Defaults == nil {
		b.Defaults = map[int]Literal{}
	}
	b.Defaults[len(b.Params)-1] = l
}
