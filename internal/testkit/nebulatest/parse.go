package nebulatest

import (
	"strings"
	"sync"

	"github.com/vesoft-inc/nebula-go/v3/nebula"
)

// A parsedStatement is the result of parsing a text: one or more statements, each a pipeline of clauses. It is
// immutable and cached.
type parsedStatement struct {
	statements [][]clause
	// params are the names of the parameters it uses.
	params []string
	// writes is set if it changes records, counted if it counts as a statement and may fail by a fault.
	writes, counted bool
}

// A clause is a pointer to one of the clause types, such as *goClause.
type clause any

// check returns an error if a parameter is missing.
func (p *parsedStatement) check(params map[string]*nebula.Value) error {
	for _, name := range p.params {
		if params[name] == nil {
			return errorf(codeSyntax, "SyntaxError: Direct output of variable is prohibited near `$%s'", name)
		}
	}
	return nil
}

// A parseCache caches parsed short statements: reads only differ in their parameters.
type parseCache struct {
	mu      sync.Mutex // guards entries
	entries map[string]*parsedStatement
}

const (
	maxCached     = 4096
	maxCachedText = 1024
	// maxText is graphd's option max_allowed_query_size.
	maxText = 4 << 20
	// maxStatements is graphd's option max_allowed_statements, and the maximum depth of a plan.
	maxStatements = 512
)

func (c *parseCache) parse(text string) (*parsedStatement, error) {
	if len(text) > maxCachedText {
		return parse(text)
	}
	c.mu.Lock()
	p := c.entries[text]
	c.mu.Unlock()
	if p != nil {
		return p, nil
	}
	p, err := parse(text)
	if err != nil {
		return nil, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.entries == nil || len(c.entries) >= maxCached {
		c.entries = map[string]*parsedStatement{}
	}
	c.entries[text] = p
	return p, nil
}

// parse parses a text, or returns the error that graphd would return.
func parse(text string) (*parsedStatement, error) {
	if len(text) > maxText {
		return nil, errorf(codeSyntax, "SyntaxError: Query is too large (%d > %d).", len(text), maxText)
	}
	p := &parser{lexer: lexer{text: text}, parsed: &parsedStatement{counted: true}}
	p.advance()
	if p.err == nil && p.is(endToken) {
		return nil, errorf(codeEmpty, "StatementEmpty: ")
	}
	for {
		p.parsed.statements = append(p.parsed.statements, p.statement())
		if p.err != nil {
			return nil, p.err
		}
		if p.acceptMark(";"); p.is(endToken) {
			break
		}
	}
	if n := len(p.parsed.statements); n > maxStatements {
		return nil, errorf(codeSemantic, "SemanticError: The maximum number of statements allowed has been exceeded")
	} else if n == maxStatements {
		return nil, errorf(codeExecution, "Error found in optimization stage: "+
			"The depth of plan tree has exceeded the max %d level", maxStatements)
	} else if n > 1 {
		p.parsed.counted = true
	}
	return p.parsed, nil
}

// statement parses clauses up to the end of the text or a semicolon.
func (p *parser) statement() (clauses []clause) {
	for piped := false; ; piped = true {
		c := p.clause(piped)
		if p.err != nil {
			return nil
		}
		clauses = append(clauses, c)
		if p.is(endToken) || p.isMark(";") {
			return clauses
		}
		switch c.(type) {
		case *unwindClause, *yieldClause, *goClause, *fetchClause, *limitClause, *orderClause:
		default:
			_ = p.fail()
		}
		p.expectMark("|")
	}
}

// A parser parses clauses. After the first error it does not advance any more.
type parser struct {
	lexer
	token  token
	err    error
	parsed *parsedStatement
}

func (p *parser) advance() {
	if p.err == nil {
		p.token, p.err = p.next()
	}
}

// fail reports the current token as a syntax error.
func (p *parser) fail() error {
	if p.err == nil {
		p.err = p.near(p.token.at, p.token.end)
	}
	p.token = token{}
	return p.err
}

func (p *parser) is(k tokenKind) bool { return p.token.kind == k }

func (p *parser) isWord(word string) bool {
	return p.token.kind == wordToken && strings.EqualFold(p.token.text, word)
}

func (p *parser) isMark(mark string) bool {
	return p.token.kind == markToken && p.token.text == mark
}

// acceptWord and acceptMark consume the current token if it is the given one.
func (p *parser) acceptWord(word string) bool {
	if !p.isWord(word) {
		return false
	}
	p.advance()
	return true
}

func (p *parser) acceptMark(mark string) bool {
	if !p.isMark(mark) {
		return false
	}
	p.advance()
	return true
}

// expectWords and expectMark consume the given tokens, or report a syntax error.
func (p *parser) expectWords(words ...string) {
	for _, w := range words {
		if !p.acceptWord(w) {
			_ = p.fail()
		}
	}
}

func (p *parser) expectMark(mark string) {
	if !p.acceptMark(mark) {
		_ = p.fail()
	}
}

// name parses the name of a space, a tag, a column and so on.
func (p *parser) name() string {
	name := p.token.text
	if !p.is(quotedWordToken) && (!p.is(wordToken) || reserved[strings.ToUpper(name)]) {
		_ = p.fail()
		return ""
	}
	p.advance()
	return name
}

func (p *parser) int() int64 {
	negative := p.acceptMark("-")
	i := p.token.i
	if !p.is(intToken) {
		_ = p.fail()
		return 0
	}
	p.advance()
	if negative {
		return -i
	}
	return i
}

// list parses items that are separated by commas.
func (p *parser) list(item func()) {
	for item(); p.err == nil && p.acceptMark(","); {
		item()
	}
}

func (p *parser) names() (names []string) {
	p.list(func() { names = append(names, p.name()) })
	return names
}

// vid parses the ID of a vertex, which must be a literal.
func (p *parser) vid() string {
	if p.is(markToken) && strings.HasPrefix(p.token.text, "$") {
		if p.err == nil {
			p.err = errorf(codeSyntax, "SyntaxError: Parameter is not supported in vid near `%s'", p.token.text)
		}
		p.token = token{}
		return ""
	}
	s := p.token.text
	if !p.is(stringToken) {
		_ = p.fail()
	}
	p.advance()
	return s
}

func (p *parser) clause(piped bool) clause {
	first := strings.ToUpper(p.token.text)
	if !p.is(wordToken) {
		first = ""
	}
	if piped {
		switch first {
		case "GO", "FETCH", "YIELD", "LIMIT", "ORDER", "DELETE":
		default:
			_ = p.fail()
			return nil
		}
	}
	p.advance()
	switch first {
	case "UNWIND":
		c := &unwindClause{list: p.expr()}
		p.expectWords("AS")
		c.as = p.name()
		return c
	case "YIELD":
		return &yieldClause{yields: p.yields()}
	case "GO":
		return p.goClause(piped)
	case "FETCH":
		return p.fetch(piped)
	case "LIMIT":
		return p.limit(piped)
	case "ORDER":
		return p.order()
	case "INSERT":
		p.parsed.writes = true
		return p.insert()
	case "DELETE":
		p.parsed.writes = true
		return p.delete(piped)
	case "USE":
		p.parsed.counted = false
		return &useClause{p.name()}
	case "KILL":
		p.parsed.counted = false
		p.expectWords("SESSION")
		return &killClause{p.int()}
	case "CREATE":
		return p.create()
	case "DROP":
		c := &dropClause{kind: p.schemaKind()}
		if c.kind == "TAG" && p.acceptWord("INDEX") {
			c.kind = "INDEX"
		}
		if p.acceptWord("IF") {
			p.expectWords("EXISTS")
			c.ifExists = true
		}
		c.name = p.name()
		return c
	case "ALTER":
		return p.alter()
	case "DESC", "DESCRIBE":
		return &descClause{kind: p.schemaKind(), name: p.name()}
	}
	p.token.at = max(p.token.at-1, 0)
	p.err = firstErr(p.err, errorf(codeSyntax, "SyntaxError: syntax error near `%s'", first))
	return nil
}

// firstErr returns the first error that is not nil.
func firstErr(errs ...error) error {
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}
