package syntax

import (
	"slices"
	"strings"

	"headwater/internal/problem"
)

// createDictionary parses ClickHouse's CREATE DICTIONARY d (…) SOURCE(CLICKHOUSE(TABLE 't')), which is read like a materialized
// view of the attributes in t. A source in another system is reported as not followed.
func (p *parser) createDictionary(start int32, h createModifiers) Body {
	p.next()
	v := &CreateView{Materialized: true, Replace: h.replace, IfNotExists: p.ifNotExists(), Name: p.tableName()}
	s, body := &Select{}, p.pos()
	for !p.atEnd() && !p.failed {
		switch {
		case p.at('(') && s.Items == nil:
			p.inParens(func() { p.list(func() { s.Items = append(s.Items, p.dictionaryAttribute()) }) })
		case p.is("SOURCE") && p.atAhead(1, '('):
			p.next()
			p.inParens(func() { s.From, s.Where = p.dictionarySource(v.Name.Name) })
		default:
			p.skip()
		}
	}
	v.Span = p.spanFrom(start)
	s.Span = p.spanFrom(body)
	if s.From != nil && s.Items != nil {
		v.Query = &Query{Span: s.Span, Body: s}
	}
	return v
}

// dictionaryAttribute parses name type [EXPRESSION e] … as the item of a query.
func (p *parser) dictionaryAttribute() SelectItem {
	name := p.ident()
	item := SelectItem{Span: name.Span, Expr: &Ref{Name{Span: name.Span, Parts: []Ident{name}}}}
	for !p.atEnd() && !p.atCloser() && !p.at(',') && !p.failed {
		if p.take("EXPRESSION") {
			item.Expr, item.Alias = p.expr(), name
		} else {
			p.skip()
		}
	}
	item.Span = p.spanFrom(name.Start)
	return item
}

// dictionarySource parses CLICKHOUSE(DB 'd' TABLE 't') and the like. It returns nil unless that is a table or a query of this server.
// Without DB, the table is in the database of the dictionary.
func (p *parser) dictionarySource(dictionary Name) (from []TableRef, where Expr) {
	start, kind := p.pos(), strings.ToUpper(p.textOf(p.tok()))
	p.next()
	options := map[string]Ident{}
	var statements []*Statement
	p.inParens(func() {
		for !p.atEnd() && !p.atCloser() && !p.failed {
			key := strings.ToUpper(p.textOf(p.tok()))
			p.skip()
			switch t := p.tok(); {
			case t.kind == tString && key == "QUERY" && kind == "CLICKHOUSE":
				statements = p.embeddedStatements(t)
				p.next()
			case t.kind == tString && key == "WHERE":
				where = p.embeddedExpr(t)
				p.next()
			case t.kind == tString:
				options[key] = Ident{Span: Span{t.start + 1, max(t.start+1, t.end-1)}, Text: p.value()}
			case (key == "TABLE" || key == "DB" || key == "NAME") && p.identAhead(0):
				options[key] = p.ident()
			}
		}
	})
	at := p.spanFrom(start)
	host := options["HOST"].Text
	if local := kind == "CLICKHOUSE" && options["NAME"].Text == "" && slices.Contains([]string{"", "localhost", "127.0.0.1", "::1"}, host); local {
		if table, ok := options["TABLE"]; ok {
			name := Name{Span: at, Parts: []Ident{table}}
			if database := options["DB"]; database.Text != "" {
				name.Parts = []Ident{database, table}
			} else if len(dictionary.Parts) == 2 {
				// It has no text here, so that what rewrites names leaves that of the dictionary alone.
				database = dictionary.Parts[0]
				database.Span = Span{table.Start, table.Start}
				name.Parts = []Ident{database, table}
			}
			return []TableRef{&Table{Span: at, Name: name}}, where
		}
		if len(statements) == 1 {
			if q, ok := statements[0].Body.(*QueryStatement); ok {
				return []TableRef{&Derived{Span: q.Span, Query: q.Query}}, nil
			}
		}
	}
	if kind != "NULL" {
		p.warn(at, problem.DictionarySource.New())
	}
	return nil, nil
}
