package syntax

import "strings"

// engineArguments parses the arguments of ClickHouse's table engines. Distributed(cluster, db, t) and
// Buffer(db, t, …) read another table.
func (p *parser) engineArguments(t *definition) {
	at := -1
	switch strings.ToUpper(t.using) {
	case "DISTRIBUTED":
		at = 1
	case "BUFFER":
		at = 0
	}
	var args []Expr
	p.inParens(func() {
		p.list(func() {
			if at < 0 || len(args) > at+1 {
				p.skipItem()
				return
			}
			args = append(args, p.expr())
		})
	})
	if at < 0 || len(args) < at+2 {
		return
	}
	source := &Table{Span: Span{args[at].Range().Start, args[at+1].Range().End}}
	source.Name.Span = source.Span
	for _, a := range args[at : at+2] {
		switch a := a.(type) {
		case *Literal:
			source.Name.Parts = append(source.Name.Parts, Ident{Span: Span{a.Start + 1, a.End - 1}, Text: a.Value})
		case *Ref:
			source.Name.Parts = append(source.Name.Parts, a.Parts...)
		default: // currentDatabase()
		}
	}
	if len(source.Name.Parts) > 0 {
		t.source = source
	}
}
