package syntax

import (
	"slices"
	"strings"

	"headwater/internal/problem"
)

// A Choice is the selection of a session's current catalog, database or schema, by USE or by what a dialect has in its
// place.
type Choice struct {
	// Object is as in [Use]. Name is empty if the target is not a name.
	Object string
	Name   Name
	// Target is where the statement names the object, in whatever way.
	Target Span
	// Form says which kind of statement it is.
	Form ChoiceForm
	// IfCreated is set if the choice takes place only if the object is new.
	IfCreated bool
}

// A ChoiceForm is a kind of statement that makes a Choice.
type ChoiceForm uint8

// The forms of choices.
const (
	// ByUse is USE, and Spark's SET CATALOG.
	ByUse ChoiceForm = iota
	// BySetting is SET SCHEMA and its relatives in Oracle, Db2, H2, Exasol and Teradata.
	BySetting
	// ByCreation is Snowflake's CREATE DATABASE or CREATE SCHEMA.
	ByCreation
)

// maxChoice is the length of the head of a statement that has its choice, in bytes.
const maxChoice = 2000

// choiceWords has a word of every choice. Most statements need not be read for one.
var choiceWords = []string{"USE", "CATALOG", "DATABASE", "SCHEMA"}

// ChoiceOf returns the choice that one statement makes, or nil. The dialect may be nil.
func ChoiceOf(statement string, d *Dialect) *Choice {
	if d == nil {
		d = dialects[0]
	}
	head := statement[:min(len(statement), maxChoice)]
	upper := strings.ToUpper(head)
	if !slices.ContainsFunc(choiceWords, func(w string) bool { return strings.Contains(upper, w) }) {
		return nil
	}
	l := lexPooled(head, d)
	defer l.release()
	return l.choiceAt(0)
}

// parserAt returns a parser that begins with a token.
func (l *lexer) parserAt(i int) *parser {
	return &parser{text: l.text, d: l.d, toks: l.toks, tokens: l.tally.total, i: i}
}

// choiceAt returns the choice of the statement that begins with a token, or nil.
func (l *lexer) choiceAt(i int) *Choice {
	p := l.parserAt(i)
	switch {
	case p.is("USE"), p.setsCatalog():
		return p.useChoice()
	case p.take("CREATE"):
		return p.creationChoice()
	}
	return p.settingChoice()
}

// setsCatalog reports whether the statement is Spark's synonym of USE CATALOG.
func (p *parser) setsCatalog() bool {
	hasName := p.identAhead(2) || p.ahead(2).kind == tString
	return p.d.Name == "spark" && p.seq("SET", "CATALOG") && hasName
}

// use parses USE.
func (p *parser) use(start int32) Body {
	p.next()
	object, isOther := p.useObject(!p.atEnd() && p.identAhead(1) || p.ahead(1).kind == tString)
	if isOther {
		return p.knownStatement(start, "USE "+object)
	}
	u := &Use{Object: object, Name: p.useName()}
	if len(u.Name.Parts) == 0 {
		p.warn(p.spanFrom(start), problem.UseWithoutName.New())
	}
	u.Span = p.spanFrom(start)
	return u
}

// useObject parses the word after USE that says what is chosen, if there is one and a name follows it. isOther is set
// if that holds no tables.
func (p *parser) useObject(nameFollows bool) (object string, isOther bool) {
	if nameFollows {
		switch w := p.word(); w {
		case "CATALOG", "DATABASE", "SCHEMA", "NAMESPACE", "DEFAULT":
			p.next()
			return w, false
		case "WAREHOUSE", "ROLE", "SECONDARY", "SCHEMAS", "MODULES":
			return w, true
		}
	}
	return "", false
}

// useName parses the name of what a statement chooses.
func (p *parser) useName() Name {
	if p.is("IDENTIFIER") && p.atAhead(1, '(') {
		return p.tableName().Name
	}
	if p.tok().kind == tString {
		id := p.ident()
		return Name{Span: id.Span, Parts: []Ident{id}}
	}
	name := p.name()
	if p.at('@') { // Doris's USE db@cluster
		p.step(2)
	}
	return name
}

func (p *parser) useChoice() *Choice {
	p.next()
	if p.at('@') || p.tok().kind == tVar && p.text[p.pos()] == '@' { // Doris's cluster
		return nil
	}

	// Anything may stand for the name, such as the variable of a client.
	next := p.ahead(1)
	object, isOther := p.useObject(next.kind != tEnd && next.kind != tSemi && next.start > p.tok().end)
	if isOther {
		return nil
	}
	c := &Choice{Object: object}
	start := p.pos()
	c.Name = p.useName()
	p.skipToEnd()
	c.Target = p.spanFrom(start)
	return c
}

// creationChoice reads what follows CREATE.
func (p *parser) creationChoice() *Choice {
	c := &Choice{Form: ByCreation, IfCreated: p.take("OR", "ALTER")}
	p.take("OR", "REPLACE")
	p.take("TRANSIENT")
	c.Object = p.word()
	isRole := p.seq("DATABASE", "ROLE") && p.identAhead(2)
	if p.d.Name != "snowflake" || isRole || !p.takeOne("DATABASE", "SCHEMA") {
		return nil
	}
	c.IfCreated = p.take("IF", "NOT", "EXISTS") || c.IfCreated
	p.target(c)
	return c
}

// target parses the name of a choice, with whatever is glued to it, such as the variable of a client.
func (p *parser) target(c *Choice) {
	start := p.pos()
	c.Name = p.useName()
	for !p.atEnd() && (p.pos() == start || p.pos() == p.prevEnd()) {
		p.skip()
	}
	c.Target = p.spanFrom(start)
}

// setAssignsVariables are the dialects in which SET name = value assigns to a variable of the user.
var setAssignsVariables = []string{"hive", "spark", "snowflake", "bigquery", "mysql", "tsql"}

// SetAssignsVariables reports whether the names in SET name = value are the user's own, and not those of settings.
func (d *Dialect) SetAssignsVariables() bool { return slices.Contains(setAssignsVariables, d.Name) }

func (p *parser) settingChoice() *Choice {
	isAltered := p.take("ALTER", "SESSION")
	mayBeVariable := !isAltered && p.d.SetAssignsVariables() || p.is("DATABASE")
	switch {
	case p.take("SET", "SCHEMA"), p.take("SET", "CURRENT_SCHEMA"), p.take("SET", "CURRENT", "SCHEMA"):
	case p.take("OPEN", "SCHEMA"), p.take("SET", "SESSION", "DATABASE"), p.take("DATABASE"):
	default:
		return nil
	}
	if p.eat('=') && mayBeVariable {
		return nil
	}
	p.take("TO")

	// These stand for the schema of a user.
	isRegister := p.takeOne("DEFAULT", "USER", "CURRENT_USER", "SESSION_USER", "SYSTEM_USER")
	c := &Choice{Object: "SCHEMA", Form: BySetting}
	p.target(c)
	if isRegister || len(c.Name.Parts) == 0 || !p.atEnd() {
		return nil
	}
	return c
}
