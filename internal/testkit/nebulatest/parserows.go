package nebulatest

import "strings"

// Clauses that write and read rows.
type (
	// An insertClause writes vertices of a tag, or edges of a type.
	insertClause struct {
		edge        bool
		name        string
		ifNotExists bool
		columns     []string
		rows        []insertRow
	}
	insertRow struct {
		key    edgeKey // of a vertex: src
		values []*expr
	}
	edgeKey struct {
		src, dst string
		rank     int64
	}
	// A deleteClause deletes edges by key, given as literals or by columns of the piped rows.
	deleteClause struct {
		edge           string
		keys           []edgeKey
		src, dst, rank *expr
		vertices       []string
		withEdges      bool
	}
	// An unwindClause turns each element of a list into a row.
	unwindClause struct {
		list *expr
		as   string
	}
	yieldClause struct{ yields *yields }
	goClause    struct {
		from   []string
		input  *expr // or the input column that has the IDs
		over   []string
		dir    int // 1 forwards, -1 REVERSELY, 0 BIDIRECT
		where  *expr
		yields *yields
		limit  int64 // -1 for none
	}
	// A fetchClause reads vertices by id, or edges by key.
	fetchClause struct {
		name   string
		from   []string
		input  *expr
		keys   []edgeKey
		yields *yields
	}
	limitClause struct{ offset, count int64 }
	orderClause struct {
		by   []*expr
		desc []bool
	}
	yields struct {
		distinct bool
		names    []string
		exprs    []*expr
		count    bool // count(*), which must be alone
	}
)

func (p *parser) insert() clause {
	c := &insertClause{edge: p.isWord("EDGE")}
	if !c.edge && !p.isWord("VERTEX") {
		_ = p.fail()
		return nil
	}
	p.advance()
	c.ifNotExists = p.ifNotExists()
	c.name = p.name()
	p.expectMark("(")
	if !p.isMark(")") {
		c.columns = p.names()
	}
	p.expectMark(")")
	p.expectWords("VALUES")
	p.list(func() {
		row := insertRow{}
		if c.edge {
			row.key = p.edgeKey()
		} else {
			row.key.src = p.vid()
		}
		p.expectMark(":")
		p.expectMark("(")
		if !p.isMark(")") {
			row.values = make([]*expr, 0, len(c.columns))
			p.list(func() { row.values = append(row.values, p.expr()) })
		}
		p.expectMark(")")
		c.rows = append(c.rows, row)
	})
	return c
}

func (p *parser) edgeKey() edgeKey {
	k := edgeKey{src: p.vid()}
	p.expectMark("->")
	k.dst = p.vid()
	if p.acceptMark("@") {
		k.rank = p.int()
	}
	return k
}

func (p *parser) delete(piped bool) clause {
	c := &deleteClause{}
	if p.acceptWord("VERTEX") {
		if piped && p.isMark("$-") {
			p.err = errorf(codeSemantic,
				"SemanticError: The vid `%s' should be type of `STRING', but was`__EMPTY__'", strings.TrimSpace(p.text[p.token.at:]))
		}
		p.list(func() { c.vertices = append(c.vertices, p.vid()) })
		if p.acceptWord("WITH") {
			p.expectWords("EDGE")
			c.withEdges = true
		}
		return c
	}
	p.expectWords("EDGE")
	c.edge = p.name()
	if piped && p.isMark("$-") {
		c.src = p.inputColumn()
		p.expectMark("->")
		c.dst = p.inputColumn()
		p.expectMark("@")
		c.rank = p.inputColumn()
		return c
	}
	p.list(func() { c.keys = append(c.keys, p.edgeKey()) })
	return c
}

// inputColumn parses a reference to a column of the piped rows.
func (p *parser) inputColumn() *expr {
	p.expectMark("$-")
	p.expectMark(".")
	return &expr{op: opInput, name: p.name()}
}

// ids parses the IDs where a clause starts: literals or an input column.
func (p *parser) ids(piped bool) (ids []string, input *expr) {
	if piped && p.isMark("$-") {
		return nil, p.inputColumn()
	}
	p.list(func() { ids = append(ids, p.vid()) })
	return ids, nil
}

func (p *parser) goClause(piped bool) clause {
	c := &goClause{dir: 1, limit: -1}
	if p.is(intToken) {
		// The form "m TO n STEPS" is not supported: it continues through edges that the filter excludes.
		if p.token.i != 1 {
			_ = p.fail()
		}
		p.advance()
		p.expectWords("STEPS")
	}
	p.expectWords("FROM")
	c.from, c.input = p.ids(piped)
	p.expectWords("OVER")
	c.over = p.names()
	switch {
	case p.acceptWord("REVERSELY"):
		c.dir = -1
	case p.acceptWord("BIDIRECT"):
		c.dir = 0
	}
	if p.acceptWord("WHERE") {
		c.where = p.expr()
	}
	if !p.isWord("YIELD") {
		if p.err == nil && (p.is(endToken) || p.isMark("|")) {
			p.err = errorf(codeSemantic, "SemanticError: Missing yield clause.")
		}
		_ = p.fail()
	}
	p.advance()
	c.yields = p.yields()
	if p.acceptWord("LIMIT") {
		p.expectMark("[")
		if p.err == nil && strings.HasPrefix(p.token.text, "$") {
			p.err = errorf(codeSemantic, "SemanticError: Limit/Sample element type must be Integer.")
		}
		c.limit = p.int()
		p.expectMark("]")
	}
	return c
}

func (p *parser) fetch(piped bool) clause {
	p.expectWords("PROP", "ON")
	c := &fetchClause{name: p.name()}
	switch {
	case piped:
		c.input = p.inputColumn()
	default:
		first := p.vid()
		if !p.isMark("->") {
			c.from = []string{first}
			for p.acceptMark(",") {
				c.from = append(c.from, p.vid())
			}
			break
		}
		p.advance()
		k := edgeKey{src: first, dst: p.vid()}
		if p.acceptMark("@") {
			k.rank = p.int()
		}
		c.keys = []edgeKey{k}
		for p.acceptMark(",") {
			c.keys = append(c.keys, p.edgeKey())
		}
	}
	p.expectWords("YIELD")
	c.yields = p.yields()
	return c
}

func (p *parser) limit(piped bool) clause {
	if !piped {
		_ = p.fail()
	}
	c := &limitClause{count: p.int()}
	if p.acceptMark(",") {
		c.offset, c.count = c.count, p.int()
	}
	return c
}

func (p *parser) order() clause {
	p.expectWords("BY")
	c := &orderClause{}
	p.list(func() {
		c.by = append(c.by, p.inputColumn())
		desc := p.acceptWord("DESC")
		if !desc {
			p.acceptWord("ASC")
		}
		c.desc = append(c.desc, desc)
	})
	return c
}

func (p *parser) yields() *yields {
	y := &yields{distinct: p.acceptWord("DISTINCT")}
	p.list(func() {
		start := p.token.at
		if p.isWord("count") {
			p.advance()
			p.expectMark("(")
			p.expectMark("*")
			p.expectMark(")")
			y.count = true
			y.exprs = append(y.exprs, nil)
		} else {
			y.exprs = append(y.exprs, p.expr())
		}
		name := p.text[min(start, len(p.text)):min(max(start, p.token.at), len(p.text))]
		if p.acceptWord("AS") {
			name = p.name()
		}
		y.names = append(y.names, strings.TrimSpace(name))
	})
	if y.count && len(y.exprs) > 1 {
		_ = p.fail()
	}
	return y
}
