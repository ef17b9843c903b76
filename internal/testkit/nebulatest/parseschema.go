package nebulatest

import "strings"

// Clauses for schemas and sessions.
type (
	useClause         struct{ space string }
	killClause        struct{ session int64 }
	createSpaceClause struct {
		name            string
		ifNotExists     bool
		parts, replicas int64
		vid             int64 // maximum length of vertex IDs, in bytes
	}
	// A createClause creates a tag or an edge type.
	createClause struct {
		edge        bool
		name        string
		ifNotExists bool
		columns     []column
	}
	dropClause struct {
		kind, name string
		ifExists   bool
	}
	// An alterClause adds columns.
	alterClause struct {
		edge    bool
		name    string
		columns []column
	}
	// A createIndexClause only records the index, since the server has no LOOKUP.
	createIndexClause struct{ name, tag, column string }
	descClause        struct{ kind, name string }
)

func (p *parser) create() clause {
	switch {
	case p.acceptWord("SPACE"):
		return p.createSpace()
	case p.isWord("TAG"), p.isWord("EDGE"):
	default:
		_ = p.fail()
		return nil
	}
	c := &createClause{edge: p.isWord("EDGE")}
	p.advance()
	if !c.edge && p.acceptWord("INDEX") {
		return p.createIndex()
	}
	c.ifNotExists = p.ifNotExists()
	c.name = p.name()
	c.columns = p.columns()
	return c
}

// createIndex parses IF NOT EXISTS name ON tag(column(length)).
func (p *parser) createIndex() clause {
	p.expectWords("IF", "NOT", "EXISTS")
	c := &createIndexClause{name: p.name()}
	p.expectWords("ON")
	c.tag = p.name()
	p.expectMark("(")
	c.column = p.name()
	p.expectMark("(")
	p.int()
	p.expectMark(")")
	p.expectMark(")")
	return c
}

// schemaKind parses SPACE, TAG or EDGE.
func (p *parser) schemaKind() string {
	kind := strings.ToUpper(p.token.text)
	if !p.acceptWord("SPACE") && !p.acceptWord("TAG") && !p.acceptWord("EDGE") {
		_ = p.fail()
	}
	return kind
}

func (p *parser) ifNotExists() bool {
	if !p.acceptWord("IF") {
		return false
	}
	p.expectWords("NOT", "EXISTS")
	return true
}

func (p *parser) createSpace() clause {
	c := &createSpaceClause{ifNotExists: p.ifNotExists(), name: p.name(), parts: 100, replicas: 1}
	p.expectMark("(")
	p.list(func() {
		what := strings.ToLower(p.token.text)
		p.advance()
		p.expectMark("=")
		switch what {
		case "partition_num":
			c.parts = p.int()
		case "replica_factor":
			c.replicas = p.int()
		case "vid_type":
			p.expectWords("FIXED_STRING")
			p.expectMark("(")
			c.vid = p.int()
			p.expectMark(")")
		default:
			_ = p.fail()
		}
	})
	p.expectMark(")")
	if c.vid == 0 && p.err == nil {
		p.err = errorf(codeSemantic, "SemanticError: space vid_type must be specified explicitly")
	}
	return c
}

// types are the supported types of columns.
var types = map[string]bool{"int64": true, "int32": true, "int16": true, "int8": true, "string": true, "bool": true,
	"fixed_string": true}

func (p *parser) columns() (columns []column) {
	p.expectMark("(")
	if p.acceptMark(")") {
		return nil
	}
	p.list(func() {
		c := column{name: p.name(), nullable: true}
		c.kind = strings.ToLower(p.token.text)
		if c.kind == "int" {
			c.kind = "int64"
		}
		if !p.is(wordToken) || !types[c.kind] {
			_ = p.fail()
		}
		p.advance()
		if c.kind == "fixed_string" {
			p.expectMark("(")
			c.size = int(p.int())
			p.expectMark(")")
		}
		switch {
		case p.acceptWord("NOT"):
			p.expectWords("NULL")
			c.nullable = false
		case p.acceptWord("NULL"):
		}
		if p.acceptWord("DEFAULT") {
			e := p.expr()
			if p.err == nil && e.op != opLiteral {
				_ = p.fail()
			}
			if p.err == nil {
				c.explicitDefault = &e.value
			}
		}
		columns = append(columns, c)
	})
	p.expectMark(")")
	return columns
}

func (p *parser) alter() clause {
	c := &alterClause{edge: p.isWord("EDGE")}
	if !c.edge && !p.isWord("TAG") {
		_ = p.fail()
		return nil
	}
	p.advance()
	c.name = p.name()
	p.expectWords("ADD")
	c.columns = p.columns()
	return c
}
