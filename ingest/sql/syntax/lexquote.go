package syntax

import (
	"regexp"
	"strings"

	"headwater/internal/problem"
)

// prefixed scans a string with a prefix: N'…', E'…', r"…", _utf8'…'. It returns
// false if w is not such a prefix.
func (l *lexer) prefixed(w string, quote int) bool {
	backslash := l.d.BackslashEscapes
	switch len(w) {
	case 1:
		switch w[0] | 0x20 {
		case 'n', 'x', 'b', 'q':
		case 'e':
			backslash = true
		case 'r':
			backslash = false
		default:
			return false
		}
		if w[0]|0x20 == 'q' {
			return l.text[quote] == '\'' && l.oracleQuoted(quote)
		}
	case 2:
		if !equalFold(w, "RB") && !equalFold(w, "BR") && !equalFold(w, "NQ") {
			return false
		}
		backslash = false
	default:
		if w[0] != '_' || !l.d.MySQLSyntax {
			return false
		}
	}
	l.quoted(quote, l.text[quote], tString, backslash)
	return true
}

// oracleQuoted scans Oracle's q'[…]'.
func (l *lexer) oracleQuoted(quote int) bool {
	if quote+2 >= len(l.text) {
		return false
	}
	end := l.text[quote+1]
	switch end {
	case '[':
		end = ']'
	case '(':
		end = ')'
	case '{':
		end = '}'
	case '<':
		end = '>'
	}
	n := l.find(quote+2, string(end)+"'")
	if n < 0 {
		return false
	}
	l.emit(tString, quote+2+n+2-l.pos)
	return true
}

// quoted emits a token from pos to the closing quote of the string that opens
// at quote. A doubled quote is part of the string.
func (l *lexer) quoted(quote int, q byte, k kind, backslash bool) {
	i := quote + 1
	if l.nesting > 0 && strings.HasPrefix(l.text[quote:], quoteAt(l.nesting)) {
		l.nestedQuoted(quote, k)
		return
	}
	if l.d.TripleQuotes && q != '`' && strings.HasPrefix(l.text[quote:], triple(q)) {
		n := strings.Index(l.text[quote+3:], triple(q))
		if n < 0 {
			l.unclosed(k)
			return
		}
		l.emit(k, quote+3+n+3-l.pos)
		return
	}
	for i < len(l.text) {
		switch c := l.text[i]; {
		case c == '\\' && backslash:
			i += 2
			continue
		case c == q:
			if i+1 < len(l.text) && l.text[i+1] == q {
				i += 2
				continue
			}
			l.emit(k, i+1-l.pos)
			return
		}
		i++
	}
	l.unclosed(k)
}

// maxNesting is how many strings with doubled quotes may be around a text that is parsed.
const maxNesting = 3

// quoteAt returns how a quote is written within a number of strings, up to maxNesting.
func quoteAt(nesting int) string { return "''''''''"[:1<<nesting] }

// nestedQuoted emits a string inside another one, whose quotes are therefore
// doubled.
func (l *lexer) nestedQuoted(quote int, k kind) {
	mark := quoteAt(l.nesting)
	for i := quote + len(mark); ; {
		n := strings.Index(l.text[i:], mark)
		if n < 0 {
			l.unclosed(k)
			return
		}
		i += n + len(mark)
		if strings.HasPrefix(l.text[i:], mark) {
			i += len(mark)
			continue
		}
		l.emit(k, i-l.pos)
		return
	}
}

// escapedQuoted emits a string inside another one whose quotes are escaped:
// \'…\'.
func (l *lexer) escapedQuoted() {
	n := strings.Index(l.text[l.pos+2:], `\'`)
	if n < 0 {
		l.unclosed(tString)
		return
	}
	l.emit(tString, n+4)
}

// copyLine scans psql's \copy, which is a COPY that ends with the line.
func (l *lexer) copyLine() {
	text := l.text
	l.text = text[:l.lineEnd()]
	l.pos++
	l.scan()
	l.text = text
	l.emit(tDelimiter, 0)
}

func triple(q byte) string {
	if q == '\'' {
		return "'''"
	}
	return `"""`
}

func (l *lexer) unclosed(k kind) {
	l.addError(l.pos, problem.UnclosedQuote.New())
	l.emit(k, len(l.text)-l.pos)
}

// dollar scans $$…$$, $tag$…$tag$, $1, $name, ${name}.
func (l *lexer) dollar() {
	rest := l.text[l.pos:]
	if strings.HasPrefix(rest, "${") {
		l.template(rest)
		return
	}
	if l.d.Name == "oracle" && l.directive(rest) {
		return
	}
	n := 1
	for n < len(rest) && wordPart[rest[n]] && rest[n] != '$' {
		n++
	}
	if n < len(rest) && rest[n] == '$' && l.d.DollarQuotes {
		if end := l.find(l.pos+n+1, rest[:n+1]); end >= 0 {
			l.emit(tString, n+1+end+n+1)
			return
		}
	}
	if n > 1 && n < len(rest) && rest[n] == '$' && !l.d.DollarQuotes { // iBATIS's $x$
		l.emit(tVar, n+1)
		return
	}
	if n == 1 {
		l.symbol(1)
		return
	}
	l.emit(tVar, n)
}

// plsqlDirective matches those of conditional compilation, with their conditions.
var plsqlDirective = regexp.MustCompile(`(?is)^\$(?:(?:if|elsif)\b.{0,500}?\$then|error\b.{0,500}?\$end|else|end)\b`)

// directive scans $$name of PL/SQL, or skips a directive, so that all branches are parsed. It reports whether there was either.
func (l *lexer) directive(rest string) bool {
	if l.peek(1) == '$' && wordStart[l.peek(2)] {
		l.emit(tVar, l.wordEnd(l.pos+2)-l.pos)
		return true
	}
	n := len(plsqlDirective.FindString(rest))
	l.pos += n
	return n > 0
}

// template scans a template expression: ${…}, {{ … }} or #{…}. A word that
// follows directly belongs to the same token.
func (l *lexer) template(rest string) {
	var n int
	if rest[0] == '{' {
		n = l.find(l.pos, "}}") + 2
	} else {
		n = strings.IndexByte(rest, '}') + 1
	}
	if n < 2 || rest[0] == '{' && n < 4 {
		if rest[0] == '{' {
			l.symbol(1)
			return
		}
		l.addError(l.pos, problem.UnclosedTemplate.New())
		l.pos = len(l.text)
		return
	}
	end := l.wordEnd(l.pos + n)
	if end == l.pos+n {
		l.emit(tVar, n)
		return
	}
	l.emit(tWord, end-l.pos)
}

// comment skips a comment or template block that begins at pos, and reports
// whether there was one.
func (l *lexer) comment(c byte) bool {
	switch {
	case c == '-' && l.peek(1) == '-':
		if l.d.MySQLSyntax && l.peek(2) > ' ' && l.peek(2) != '-' && l.adjacent() != nil {
			return false // MySQL's 5--1
		}
		l.pos = l.lineEnd()
	case c == '#' && (l.d.HashComments && !(l.d.HashWords && wordStart[l.peek(1)]) || l.peek(1) == '!' && l.pos == 0):
		l.pos = l.lineEnd()
	case c == '/' && l.peek(1) == '/' && l.d.SlashComments:
		l.pos = l.lineEnd()
	case c == '/' && l.peek(1) == '*':
		if l.d.MySQLSyntax && l.peek(2) == '!' {
			l.pos += 3 // MySQL runs what is in /*! … */, so only the marks are skipped
			for c := l.peek(0); c >= '0' && c <= '9'; c = l.peek(0) {
				l.pos++
			}
			return true
		}
		l.blockComment()
	case c == '*' && l.peek(1) == '/' && l.d.MySQLSyntax:
		l.pos += 2
	case c == '{' && (l.peek(1) == '%' || l.peek(1) == '#'):
		n := l.find(l.pos+2, string(l.peek(1))+"}")
		if n < 0 {
			return false
		}
		l.pos += n + 4
	default:
		return false
	}
	return true
}

func (l *lexer) blockComment() {
	start, depth := l.pos, 0
	for l.pos < len(l.text) {
		n := strings.IndexAny(l.text[l.pos:], "/*")
		if n < 0 {
			break
		}
		l.pos += n
		switch {
		case l.text[l.pos] == '/' && l.peek(1) == '*' && (depth == 0 || l.d.NestedComments):
			depth++
			l.pos += 2
		case l.text[l.pos] == '*' && l.peek(1) == '/':
			depth--
			l.pos += 2
			if depth == 0 {
				return
			}
		default:
			l.pos++
		}
	}
	l.addError(start, problem.UnclosedComment.New())
	l.pos = len(l.text)
}
