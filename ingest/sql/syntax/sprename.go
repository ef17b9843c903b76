package syntax

import (
	"regexp"
	"slices"
	"strings"
)

// renameParameters are those of SQL Server's sp_rename, in order.
var renameParameters = [...]string{"@objname", "@newname", "@objtype"}

// constraintName matches the customary names of constraints and indexes, which sp_rename takes like those of tables.
var constraintName = regexp.MustCompile(`(?i)^(pk|fk|uq|ak|df|ck|ix)_`)

// systemRename parses a call of sp_rename for a table or a column as the ALTER TABLE with the same effect. It returns nil, and
// stays where it is, if something else is here or if an argument is no literal.
func (p *parser) systemRename(start int32) Body {
	if !p.d.TSQLSyntax {
		return nil
	}
	args, length := p.renameArguments()
	if args[0] == nil || args[1] == nil {
		return nil
	}
	from, to := p.embeddedTable(args[0]), p.embeddedTable(args[1])
	if from == nil || to == nil {
		return nil
	}

	// Without a type, three parts are those of a column, unless the second is the default schema.
	parts, kind := from.Name.Parts, "OBJECT"
	last := len(parts) - 1
	if args[2] != nil {
		kind = strings.ToUpper(p.unquote(args[2]))
	} else if last > 1 && parts[last-1].Text != "" && !strings.EqualFold(parts[last-1].Text, "dbo") {
		kind = "COLUMN"
	}
	var action AlterAction
	switch {
	case constraintName.MatchString(parts[last].Text) && (kind == "OBJECT" || args[2] == nil):
		return nil
	case kind == "OBJECT":
		action = AlterAction{Span: to.Span, Verb: "RENAME", To: to}
	case kind == "COLUMN" && last > 0:
		action = AlterAction{Span: Span{parts[last].Start, to.End}, Verb: "RENAME COLUMN", OldName: parts[last]}
		action.Columns = []ColumnDef{{Span: to.Span, Name: to.Name}}
		from.End = parts[last-1].End
		from.Name = Name{Span: from.Span, Parts: parts[:last]}
	default:
		return nil
	}
	if to.Start < from.Start { // the nodes of a tree are in the order of the text
		return nil
	}
	p.step(length)
	return &Alter{Span: p.spanFrom(start), Object: "TABLE", Table: from, Actions: []AlterAction{action}}
}

// renameArguments returns the strings that a call of sp_rename passes, in the order of renameParameters, and the number of its
// tokens. It returns none unless such a call is here and has only strings.
func (p *parser) renameArguments() (args [len(renameParameters)]*token, n int) {
	var none [len(renameParameters)]*token
	if p.is("EXEC") || p.is("EXECUTE") {
		n++
	}
	if p.ahead(n).kind == tVar && p.atAhead(n+1, '=') { // the return code
		n += 2
	}
	if p.identAhead(n) && p.atAhead(n+1, '.') { // sys or dbo
		n += 2
	}
	if !p.identAhead(n) || !strings.EqualFold(p.identOf(p.ahead(n)).Text, "sp_rename") {
		return none, 0
	}
	for i := range renameParameters {
		n++ // the name of the procedure, or a comma
		if p.ahead(n).kind == tVar && p.atAhead(n+1, '=') {
			i = slices.Index(renameParameters[:], strings.ToLower(p.textOf(p.ahead(n))))
			n += 2
		}
		if i < 0 || p.ahead(n).kind != tString {
			return none, 0
		}
		args[i] = p.ahead(n)
		n++
		if !p.atAhead(n, ',') {
			return args, n
		}
	}
	return none, 0
}

// maxRenameTokens is how many tokens a call of sp_rename has after the name of the procedure.
const maxRenameTokens = 4 * len(renameParameters)

// isRenameArgument reports whether the string at i is an argument of sp_rename.
func (l *lexer) isRenameArgument(i int) bool {
	for call := i - 1; l.d.TSQLSyntax && call >= max(0, i-maxRenameTokens); call-- {
		if strings.EqualFold(strings.Trim(l.text[l.toks[call].start:l.toks[call].end], `[]"`), "sp_rename") {
			_, length := l.parserAt(call).renameArguments()
			return i < call+length
		}
	}
	return false
}

// embeddedTable parses the content of a string as the name of a table, or returns nil if it is not exactly one.
func (p *parser) embeddedTable(t *token) *Table {
	n := len(p.warnings)
	inner := p.embeddedParser(t)
	p.warnings = p.warnings[:n]
	if inner == nil || !inner.identAhead(0) {
		return nil
	}
	table := inner.tableName()
	p.work += inner.work
	if inner.tok().kind != tEnd || len(inner.warnings) > 0 || len(table.Name.Parts) == 0 {
		return nil
	}
	return table
}

// transfer parses SQL Server's other way to rename a table, ALTER SCHEMA s TRANSFER t, as ALTER TABLE t SET SCHEMA s.
func (p *parser) transfer(start int32) Body {
	p.next()
	schema := p.ident().Text
	p.next()
	if p.tok().wordIs(p.text, "XML") && p.identAhead(1) || p.textOf(p.ahead(1)) == "::" {
		if !p.tok().wordIs(p.text, "OBJECT") {
			return p.knownStatement(start, "ALTER")
		}
		p.step(2)
	}
	table := p.tableName()
	action := AlterAction{Span: Span{table.End, table.End}, Verb: "SET SCHEMA", Schema: schema}
	return &Alter{Span: p.spanFrom(start), Object: "TABLE", Table: table, Actions: []AlterAction{action}}
}
