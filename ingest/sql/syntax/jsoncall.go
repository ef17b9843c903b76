package syntax

import "regexp"

// takesLambda matches the names of functions that have a lambda among their arguments.
var takesLambda = regexp.MustCompile(`^(LIST_|ARRAY_)?(TRANSFORM|FILTER|APPLY|EXISTS|FORALL|COLUMNS)$|_(MAP|MATCH|SORTBY)$`)

// atJSONArrow reports whether the -> after a name selects from JSON, in a dialect that also has lambdas.
func (p *parser) atJSONArrow() bool {
	kind, hasBoth := p.ahead(1).kind, p.d.Name == "duckdb" || p.d.Name == "doris"
	isKey := kind == tString && (hasBoth || p.d.ColonPath) || kind == tNumber && p.d.Name == "duckdb"
	return isKey && (p.argumentAt != p.i-1 || !takesLambda.MatchString(p.argumentOf))
}

// jsonClause parses a clause of a JSON or XML function.
func (p *parser) jsonClause(c *Call) bool {
	switch p.word() {
	case "RETURNING":
		p.next()
		p.dataType()
		if p.take("FORMAT", "JSON") {
			if p.take("ENCODING") {
				p.next()
			}
		}
	case "DEFAULT":
		p.next()
		c.Args = append(c.Args, p.expr())
		return p.take("ON", "EMPTY") || p.take("ON", "ERROR") || p.take("ON", "NULL") ||
			p.take("ON", "CONVERSION", "ERROR")
	case "ERROR", "NULL", "EMPTY", "TRUE", "FALSE", "UNKNOWN":
		p.next()
		p.takeOne("ARRAY", "OBJECT")
		return p.take("ON", "EMPTY") || p.take("ON", "ERROR") || p.take("ON", "NULL") || p.take("ON", "MISMATCH")
	case "ABSENT":
		return p.take("ABSENT", "ON", "NULL")
	case "WITH", "WITHOUT":
		p.next()
		if p.take("UNIQUE") {
			p.take("KEYS")
			return true
		}
		p.takeOne("CONDITIONAL", "UNCONDITIONAL")
		p.take("ARRAY")
		return p.take("WRAPPER")
	case "KEEP", "OMIT":
		p.next()
		return p.take("QUOTES")
	case "FORMAT":
		return p.take("FORMAT", "JSON")
	case "PASSING":
		p.next()
		p.passing(c)
	case "STRICT", "LAX", "PRETTY", "DOCUMENT", "CONTENT", "INDENT":
		p.next()
		if p.take("SIZE") {
			p.eat('=')
			p.expr()
		}
	case "ON":
		if p.take("ON", "OVERFLOW", "ERROR") {
			return true
		}
		if p.take("ON", "OVERFLOW", "TRUNCATE") {
			if p.tok().kind == tString {
				p.next()
			}
			if p.takeOne("WITH", "WITHOUT") {
				return p.take("COUNT")
			}
			return true
		}
		return p.take("ON", "NULL")
	default:
		return false
	}
	return true
}

// passing parses the arguments after PASSING.
func (p *parser) passing(c *Call) {
	mechanism := func() {
		if p.take("BY") {
			p.takeOne("VALUE", "REF")
		}
	}
	mechanism()
	p.list(func() {
		c.Args = append(c.Args, p.exprItem().Expr)
		mechanism()
	})
}

// unpivotObject parses Redshift's UNPIVOT object AS value AT key.
func (p *parser) unpivotObject(start int32) TableRef {
	p.next()
	f := &TableFunc{Call: &Call{Func: "UNPIVOT", Args: []Expr{p.expr()}}}
	f.Call.Span = p.spanFrom(start)
	for _, word := range [...]string{"AS", "AT"} {
		if p.take(word) {
			f.Alias.Columns = append(f.Alias.Columns, p.ident())
		}
	}
	f.Span = p.spanFrom(start)
	return f
}
