package syntax

// This file reads what statements do to their session. The choice of a database or a schema is in choice.go.

import (
	"slices"
	"strings"
	"unicode"
)

// sessionVerbs are the first words of the statements that may have an effect on their session.
var sessionVerbs = wordSet(`BEGIN START SAVEPOINT SAVE RELEASE COMMIT END ROLLBACK ABORT RESET DISCARD PREPARE EXECUTE
	DEALLOCATE`)

// settingWords has, for the other such statements, the words of which they need one.
var settingWords = map[string][]string{
	"SET": {"search_path", "schema", "role", "authorization"}, "SELECT": {"set_config"}, "PERFORM": {"set_config"},
}

// maxSettingHead is how far into a statement these are looked for, in bytes.
const maxSettingHead = 200

// mayAffectSession rules out most statements, which then need not be read.
func mayAffectSession(statement string) bool {
	head := strings.TrimLeft(statement, "; \t\r\n")
	head = head[:min(len(head), maxSettingHead)]
	first := head
	if end := strings.IndexFunc(head, func(c rune) bool { return !unicode.IsLetter(c) }); end >= 0 {
		first = head[:end]
	}
	first = strings.ToUpper(first)
	if words := settingWords[first]; words != nil {
		head = strings.ToLower(head)
		return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(head, w) })
	}
	return sessionVerbs[first]
}

// SessionEffectOf returns what one statement does to its transaction, its search path, its role or its prepared
// statements, or nil. The statement must not begin with a comment. The dialect may be nil.
func SessionEffectOf(statement string, d *Dialect) *Effect {
	if !mayAffectSession(statement) {
		return nil
	}
	if d == nil {
		d = dialects[0]
	}
	l := lexPooled(statement, d)
	defer l.release()
	p := l.parserAt(0)
	for p.tok().kind == tSemi {
		p.next()
	}
	return p.sessionEffect()
}

func (p *parser) sessionEffect() *Effect {
	start := p.pos()
	switch {
	case p.is("BEGIN") && !p.beginsTransaction(), p.is("SAVE") && !p.d.TSQLSyntax:
		return nil
	case p.take("RELEASE"):
		p.take("SAVEPOINT")
		return &Effect{Verb: ReleasesSavepoint, Name: p.name()}
	case p.take("RESET", "ALL"):
		return &Effect{Verb: ResetsSettings}
	case p.take("DISCARD", "ALL"):
		return &Effect{Verb: DiscardsAll}
	case p.take("DISCARD", "TEMP"), p.take("DISCARD", "TEMPORARY"):
		return &Effect{Verb: DiscardsTemporary}
	case p.takeOne("SET", "RESET"):
		return p.setting()
	case p.takeOne("SELECT", "PERFORM"):
		return p.settingCall()
	case p.is("PREPARE"):
		return p.preparation()
	case p.take("EXECUTE"):
		e := &Effect{Verb: Executes, Name: p.name()}
		p.skipToEnd()
		e.Inner = p.spanFrom(start)
		return e
	case p.take("DEALLOCATE"):
		p.take("PREPARE")
		if p.take("ALL") {
			return &Effect{Verb: Deallocates}
		}
		return &Effect{Verb: Deallocates, Name: p.name()}
	}

	// END also closes blocks.
	isEnd := p.is("END")
	e := p.effect()
	if isEnd && !p.atEnd() {
		return nil
	}
	return e
}

// settingVerbs has the settings on which the names of tables depend.
var settingVerbs = map[string]EffectVerb{"search_path": SetsPath, "role": SetsRole, "session_authorization": SetsUser}

// setting reads what follows SET or RESET.
func (p *parser) setting() *Effect {
	e := &Effect{IsLocal: p.take("LOCAL")}
	if !p.seq("SESSION", "AUTHORIZATION") {
		p.take("SESSION")
	}
	switch key := p.tok(); {
	case p.take("SESSION", "AUTHORIZATION"):
		e.Verb = SetsUser
	case p.is("SCHEMA") && p.ahead(1).kind == tString: // without quotes, it is that of another database
		e.Verb, e.Name.Span = SetsPath, Span{key.start, key.end}
		p.next()
	default:
		e.Verb = settingVerbs[strings.ToLower(strings.Trim(p.textOf(key), `"`))]
		p.next()
	}
	if e.Verb == 0 || p.at('.') {
		return nil
	}
	_ = p.take("TO") || p.eat('=')
	for !p.atEnd() {
		if !p.eat(',') {
			e.Values = append(e.Values, p.settingValue())
		}
	}
	return e
}

// settingValue returns a token with those that are glued to it, such as the variable of a client.
func (p *parser) settingValue() string {
	start := p.pos()
	for p.next(); !p.atEnd() && !p.at(',') && p.pos() == p.prevEnd(); {
		p.next()
	}
	return p.textFrom(start)
}

// settingCall reads what follows SELECT, if that is only a call of set_config for one of settingVerbs.
func (p *parser) settingCall() *Effect {
	if p.is("PG_CATALOG") && p.atAhead(1, '.') {
		p.step(2)
	}
	e := &Effect{Verb: p.calledSetting()}
	if e.Verb == 0 {
		return nil
	}
	p.step(4)

	// The second argument is the value.
	if value := p.tok(); value.kind == tString {
		p.next()
		e.Values = []string{p.unquote(value)}
		_ = p.eatOp("::") && p.take("TEXT")
	}
	for !p.atEnd() && !p.at(',') {
		e.Values, e.IsComputed = nil, true
		p.skip()
	}
	p.eat(',')

	// The third says whether it ends with the transaction.
	local := strings.ToLower(strings.Trim(p.textOf(p.tok()), "'"))
	e.IsLocal = slices.Contains([]string{"t", "true", "y", "yes", "1", "on"}, local)
	p.next()
	if !p.eat(')') {
		return nil
	}
	if p.takeOne("AS", "INTO") {
		p.next()
	}
	if !p.atEnd() {
		return nil
	}
	return e
}

// calledSetting returns the verb for the setting that a call of set_config here changes, or 0.
func (p *parser) calledSetting() EffectVerb {
	isCall := p.is("SET_CONFIG") && p.atAhead(1, '(')
	if !isCall || p.ahead(2).kind != tString || !p.atAhead(3, ',') {
		return 0
	}
	return settingVerbs[strings.ToLower(p.unquote(p.ahead(2)))]
}

// preparation reads PREPARE, unless its statement is in a string or a variable.
func (p *parser) preparation() *Effect {
	n := p.preparedAhead()
	if n == 0 || p.ahead(n).kind != tWord && !p.atAhead(n, '(') {
		return nil
	}
	e := &Effect{Verb: Prepares, Name: Name{Parts: []Ident{p.identOf(p.ahead(1))}}}
	p.step(n)
	start := p.pos()
	p.skipToEnd()
	e.Inner = p.spanFrom(start)
	return e
}

// OwnPathOf returns the effect of the clause with which a routine sets its own search path, or nil.
func (s *Script) OwnPathOf(routine *Statement, body Span) *Effect {
	l := lexPooled(routine.In(s.Text), s.Dialect)
	defer l.release()
	p := l.parserAt(0)
	for ; p.tok().kind != tEnd; p.next() {
		at := routine.Start + p.pos()
		if isInBody := body.Start <= at && at < body.End; isInBody || !p.take("SET", "SEARCH_PATH") {
			continue
		}
		if !p.take("TO") && !p.eat('=') {
			return nil
		}
		e := &Effect{Verb: SetsPath, Values: []string{p.settingValue()}}
		for p.eat(',') {
			e.Values = append(e.Values, p.settingValue())
		}
		return e
	}
	return nil
}
