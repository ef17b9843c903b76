package syntax

import (
	"slices"
	"strings"
)

// remoteDialects are tried in turn on a query for a linked server, which may be of any make.
var remoteDialects = []string{"tsql", "oracle", "postgres", "mysql"}

// openQuery parses the arguments of OPENQUERY(server, 'query') as a subquery whose tables are on that server. If the
// string has no query that can be parsed, it returns nil and consumes nothing.
func (p *parser) openQuery() *Query {
	if p.remote || !p.at('(') || !p.identAhead(1) || !p.atAhead(2, ',') || p.ahead(3).kind != tString || !p.atAhead(4, ')') {
		return nil
	}
	own, warnings := p.d, len(p.warnings)
	p.remote = true
	defer func() { p.d, p.warnings, p.remote = own, p.warnings[:warnings], false }()
	for _, name := range remoteDialects {
		p.d = Lookup(name)
		statements := p.embeddedStatements(p.ahead(3))
		if len(statements) != 1 || !statements[0].Complete() {
			continue
		}
		if q, ok := statements[0].Body.(*QueryStatement); ok {
			p.d = own
			moveToServer(q, p.identOf(p.ahead(1)))
			p.step(5)
			return q.Query
		}
	}
	return nil
}

// linkedParts is the number of parts in the name of a table on a linked server: server.database.schema.table.
const linkedParts = 4

// moveToServer makes the tables of a statement those of a linked server. The parts that their names get have empty
// spans, and no text if they are not known.
func moveToServer(statement Node, server Ident) {
	local := map[string]bool{"dual": true}
	var tables []*Table
	Inspect(statement, func(n Node) bool {
		switch n := n.(type) {
		case *CTE:
			local[strings.ToLower(n.Name.Text)] = true
		case *Table:
			tables = append(tables, n)
			if alias := n.Alias.Name.Text; alias != "" && !strings.EqualFold(alias, n.Name.last()) { // UPDATE may name it
				local[strings.ToLower(alias)] = true
			}
		}
		return true
	})
	for _, t := range tables {
		parts := t.Name.Parts
		isLocal := len(parts) == 1 && (local[strings.ToLower(parts[0].Text)] || strings.IndexAny(parts[0].Text, "#@") == 0)
		if len(parts) == 0 || len(parts) >= linkedParts || isLocal {
			continue
		}
		implied := slices.Repeat([]Ident{{Span: Span{t.Name.Start, t.Name.Start}}}, linkedParts-len(parts))
		implied[0].Text, implied[0].Quoted = server.Text, server.Quoted
		t.Name.Parts = append(implied, parts...)
	}
}

// last returns the text of the last part, or an empty string.
func (n Name) last() string {
	if len(n.Parts) == 0 {
		return ""
	}
	return n.Parts[len(n.Parts)-1].Text
}

// takeExecuteSQL consumes EXEC [@status =] [sys.]sp_executesql [@statement =], and reports whether that is here. With
// another database than master before it, the text runs there, which is not understood.
func (p *parser) takeExecuteSQL() bool {
	n := 1
	if p.ahead(n).kind == tVar && p.atAhead(n+1, '=') {
		n += 2
	}
	is := func(name string) bool { return p.identAhead(n) && strings.EqualFold(p.identOf(p.ahead(n)).Text, name) }
	for is("master") || is("sys") || is("dbo") || p.atAhead(n, '.') || p.textOf(p.ahead(n)) == ".." {
		n++
	}
	if !is("sp_executesql") {
		return false
	}
	p.step(n + 1)
	if p.tok().kind == tVar && p.atAhead(1, '=') {
		p.step(2)
	}
	return true
}
