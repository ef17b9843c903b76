package syntax

import "strings"

// namedRef parses a table or a function by name.
func (p *parser) namedRef(start int32, lateral bool) TableRef {
	only := p.is("ONLY") && p.identAhead(1) && !p.hasClass(notAliasWord)
	if only {
		p.next()
	}
	t := p.tableName()
	if p.d.Name == "hive" && p.ahead(1).kind == tString && p.atAhead(2, '=') {
		p.skipBracket('(') // properties of the scan
	}
	if p.at('(') && !t.Stage && p.argumentsAhead() {
		return p.tableFunc(start, t.Name, lateral)
	}
	p.tableTail(t)
	t.Span = p.spanFrom(start)
	if p.seq("WITH", "OFFSET") { // BigQuery's path of an array
		call := &Call{Span: t.Name.Span, Func: "UNNEST", Args: []Expr{&Ref{t.Name}}}
		f := &TableFunc{Call: call, Alias: t.Alias}
		p.funcTail(start, f)
		return f
	}
	return t
}

// argumentsAhead reports whether the parenthesis contains arguments of a table
// function or the columns of an alias, not a hint such as (NOLOCK).
func (p *parser) argumentsAhead() bool {
	next := p.ahead(1)
	return !p.d.TSQLSyntax || next.kind != tWord || !bareHints[strings.ToUpper(p.textOf(next))]
}

// bareHints are those of T-SQL that need no WITH.
var bareHints = wordSet(`NOLOCK READUNCOMMITTED UPDLOCK REPEATABLEREAD SERIALIZABLE READCOMMITTED TABLOCK TABLOCKX PAGLOCK ROWLOCK
NOWAIT READPAST XLOCK HOLDLOCK NOEXPAND`)

// tableVersion parses which version of a table is read.
func (p *parser) tableVersion(t *Table) {
	switch {
	case p.is("FOR"):
		p.forVersion(t)
	case p.isAhead(1, "AS") && p.isAhead(2, "OF"):
		p.step(3)
		t.Temporal = p.climb(precOther)
	case p.atAhead(1, '('):
		p.next()
		p.inParens(func() {
			p.name()
			p.eatOp("=>")
			t.Temporal = p.expr()
		})
	}
}

// tableTail parses what may follow the name of a table, in any order: versions,
// partitions, samples, hints and the alias.
func (p *parser) tableTail(t *Table) {
	for !p.failed {
		switch p.word() {
		case "":
			if p.at('*') && p.d.PostgresSyntax && p.prevEnd() != 0 { // t *
				p.next()
				continue
			}
			if p.at('[') && p.tok().closer != 0 { // Doris's hints
				p.skip()
				continue
			}
			if p.at('(') && p.d.TSQLSyntax {
				p.skip()
				continue
			}
			if !p.bareAlias() && p.tok().kind != tString || t.Alias.End > 0 {
				return
			}
			if !p.alias(&t.Alias, true) {
				return
			}
		case "FOR":
			if !p.forVersion(t) {
				return
			}
		case "VERSION", "TIMESTAMP":
			if !p.isAhead(1, "AS") || !p.isAhead(2, "OF") {
				if t.Alias.End > 0 || !p.alias(&t.Alias, true) {
					return
				}
				continue
			}
			p.tableVersion(t)
		case "AT", "BEFORE":
			if t.Alias.End > 0 && p.is("AT") && p.identAhead(1) && p.d.Name == "redshift" {
				p.step(2) // the index of the element
				continue
			}
			if !p.atAhead(1, '(') {
				if t.Alias.End > 0 || !p.alias(&t.Alias, true) {
					return
				}
				continue
			}
			p.tableVersion(t)
		case "PROCEDURE":
			if p.isAhead(1, "ANALYSE") || t.Alias.End > 0 || !p.alias(&t.Alias, true) {
				return
			}
		case "VERSIONS": // Oracle's
			if !p.isAhead(1, "BETWEEN") || t.Alias.End > 0 {
				if t.Alias.End > 0 || !p.alias(&t.Alias, true) {
					return
				}
				continue
			}
			p.step(2)
			p.takeOne("SCN", "TIMESTAMP")
			t.Temporal = p.climb(precOther)
			if p.take("AND") {
				p.climb(precOther)
			}
		case "CHANGES":
			if t.Alias.Name.Text != "" {
				return
			}
			if !p.atAhead(1, '(') {
				if !p.alias(&t.Alias, true) {
					return
				}
				continue
			}
			p.next()
			p.skip()
		case "AS":
			if p.isAhead(1, "OF") {
				p.step(2)
				if !p.take("SYSTEM", "TIME") {
					p.takeOne("TIMESTAMP", "SCN", "SNAPSHOT")
				}
				t.Temporal = p.climb(precOther)
				continue
			}
			if t.Alias.End > 0 || !p.alias(&t.Alias, true) {
				return
			}
		case "PARTITION", "SUBPARTITION", "PARTITIONS", "TEMPORARY", "TABLET":
			if p.seq("PARTITION", "BY") {
				return // belongs to a join
			}
			if !p.tablePartitions(t) {
				if p.hasClass(notAliasWord) || t.Alias.End > 0 || !p.alias(&t.Alias, true) {
					return
				}
			}
		case "FINAL":
			if !p.d.ClickHouseSyntax {
				if t.Alias.End > 0 || !p.alias(&t.Alias, true) {
					return
				}
				continue
			}
			p.next()
		case "WITH":
			if !p.atAhead(1, '(') || p.startsParenQuery(p.i+1) {
				return
			}
			p.next()
			p.skip()
		case "USE", "FORCE", "IGNORE":
			if !p.isAhead(1, "INDEX") && !p.isAhead(1, "KEY") {
				if t.Alias.End > 0 || !p.alias(&t.Alias, true) {
					return
				}
				continue
			}
			for !p.at('(') && !p.atEnd() && !p.atCloser() {
				p.next()
			}
			p.skip()
		case "WATERMARK":
			if !p.watermark() && (t.Alias.End > 0 || !p.alias(&t.Alias, true)) {
				return
			}
		case "INDEX":
			if p.d.Name == "doris" && p.operandAhead(1) { // a rollup of the table
				p.step(2)
			} else if t.Alias.End > 0 || !p.alias(&t.Alias, true) {
				return
			}
		case "INDEXED":
			if !p.isAhead(1, "BY") {
				if t.Alias.End > 0 || !p.alias(&t.Alias, true) {
					return
				}
				continue
			}
			p.step(2)
			p.name()
		case "NOT":
			if !p.take("NOT", "INDEXED") {
				return
			}
		case "TABLESAMPLE":
			t.Sample = p.sample()
		case "SAMPLE":
			if !p.sampleAhead() {
				if t.Alias.End > 0 || !p.alias(&t.Alias, true) {
					return
				}
				continue
			}
			t.Sample = p.sample()
		default:
			if t.Alias.End > 0 || p.is("OUTPUT") && p.d.TSQLSyntax && !p.aliasEndsAhead() || !p.alias(&t.Alias, true) {
				return
			}
		}
	}
}

// watermark parses Databricks' WATERMARK ts DELAY OF INTERVAL …, or returns
// false if there is none.
func (p *parser) watermark() bool {
	if p.d.Name != "spark" || !p.is("WATERMARK") || !p.identAhead(1) || p.hasClassAhead(1, notAliasWord) {
		return false
	}
	p.next()
	p.expr()
	if p.take("DELAY", "OF") {
		p.expr()
	}
	return true
}

// forVersion parses FOR SYSTEM_TIME AS OF e and its variants.
func (p *parser) forVersion(t *Table) bool {
	switch p.wordAhead(1) {
	case "SYSTEM_TIME", "VERSION", "TIMESTAMP", "SYSTEM_VERSION", "BUSINESS_TIME":
	case "SYSTEM":
		if !p.isAhead(2, "TIME") {
			return false
		}
		p.next()
	default:
		return false
	}
	p.step(2)
	switch {
	case p.take("AS", "OF"):
		p.take("TIMESTAMP")
		t.Temporal = p.climb(precOther)
	case p.take("ALL"):
	case p.take("FROM"):
		t.Temporal = p.climb(precOther)
		if p.take("TO") {
			p.climb(precOther)
		}
	case p.take("BETWEEN"):
		t.Temporal = p.climb(precOther)
		if p.take("AND") {
			p.climb(precOther)
		}
	case p.take("CONTAINED", "IN"):
		p.skip()
	}
	return true
}

// tablePartitions parses PARTITION (p1, p2), PARTITION (dt = '…'), PARTITION p.
func (p *parser) tablePartitions(t *Table) bool {
	p.take("TEMPORARY")
	switch {
	case (p.is("PARTITION") || p.is("PARTITIONS")) && p.atAhead(1, '('):
		p.next()
		if p.isAhead(1, "FOR") {
			p.skip()
			return true
		}
		t.Partition = p.partitionSpec()
	case p.is("PARTITION") && p.isAhead(1, "FOR") && p.atAhead(2, '('):
		p.step(2)
		p.skip()
	case p.is("SUBPARTITION") && p.atAhead(1, '('), p.is("TABLET") && p.atAhead(1, '('):
		p.next()
		p.skip()
	case p.is("PARTITION") && p.identAhead(1) && !p.hasClass(statementWord) && p.d.Name != "hive":
		p.next()
		id := p.ident()
		t.Partition = append(t.Partition, PartitionItem{Span: id.Span, Column: Name{Span: id.Span, Parts: []Ident{id}}})
	default:
		return false
	}
	return true
}
