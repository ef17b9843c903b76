package jinja

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"headwater/internal/budget"
)

type tokenKind uint8

const (
	endOfText tokenKind = iota
	dataToken
	beginPrint
	beginTag
	// endTag ends both kinds of tags.
	endTag
	nameToken
	stringToken
	numberToken
	symbolToken
)

type token struct {
	kind tokenKind
	line int32
	// text is the value of a string, and otherwise as written.
	text string
}

// A lexer splits a template into tokens. It panics with an *Error or a *budget.Error.
type lexer struct {
	text   string
	at     int
	line   int
	tokens []token
}

const blanks = " \t\n\r\f\v"

var (
	rawStart = regexp.MustCompile(`\A\{%[-+]?\s*raw\s*[-+]?%\}`)
	rawEnd   = regexp.MustCompile(`\{%[-+]?\s*endraw\s*[-+]?%\}`)
)

// lex returns the tokens of a template. Like Jinja, it drops one line break at the end.
func lex(text string) []token {
	l := lexer{text: strings.TrimSuffix(strings.ReplaceAll(text, "\r\n", "\n"), "\n"), line: 1}
	for l.at < len(l.text) {
		l.lexData(nextTag(l.text, l.at))
		if l.at < len(l.text) {
			l.lexMarkup()
		}
	}
	l.add(endOfText, "")
	return l.tokens
}

// nextTag returns where the next tag or comment begins, or the length of the text.
func nextTag(text string, from int) int {
	for {
		i := strings.IndexByte(text[from:], '{')
		if i < 0 || from+i+1 == len(text) {
			return len(text)
		}
		from += i + 1
		if c := text[from]; c == '{' || c == '%' || c == '#' {
			return from - 1
		}
	}
}

func (l *lexer) add(kind tokenKind, text string) {
	budget.TemplateTokens.Enforce(len(l.tokens) + 1)
	l.tokens = append(l.tokens, token{kind, int32(l.line), text})
}

func (l *lexer) fail(format string, args ...any) {
	panic(&Error{Line: l.line, Reason: fmt.Sprintf(format, args...)})
}

func (l *lexer) advance(to int) {
	l.line += strings.Count(l.text[l.at:to], "\n")
	l.at = to
}

func (l *lexer) skipBlanks() { l.advance(len(l.text) - len(strings.TrimLeft(l.text[l.at:], blanks))) }

// lexData adds the text up to a tag, which may remove the blanks before it.
func (l *lexer) lexData(end int) {
	data := l.text[l.at:end]
	if end+2 < len(l.text) && l.text[end+2] == '-' {
		data = strings.TrimRight(data, blanks)
	}
	if data != "" {
		l.add(dataToken, data)
	}
	l.advance(end)
}

// leave moves to the end of a tag, which may remove the blanks after it.
func (l *lexer) leave(end int) {
	l.advance(end)
	if l.text[end-3] == '-' {
		l.skipBlanks()
	}
}

// lexMarkup reads one comment, raw block or tag.
func (l *lexer) lexMarkup() {
	rest := l.text[l.at:]
	switch {
	case rest[1] == '#':
		end := strings.Index(rest[2:], "#}")
		if end < 0 {
			l.fail("the comment has no end")
		}
		l.leave(l.at + end + len("{##}"))
	case rest[1] == '{':
		l.lexTag(beginPrint, "}}")
	case strings.HasPrefix(strings.TrimLeft(rest[2:], "-+"+blanks), "raw") && rawStart.MatchString(rest):
		l.leave(l.at + len(rawStart.FindString(rest)))
		end, from := rawEnd.FindStringIndex(l.text[l.at:]), l.at
		if end == nil {
			l.fail("raw has no endraw")
		}
		l.lexData(from + end[0])
		l.leave(from + end[1])
	default:
		l.lexTag(beginTag, "%}")
	}
}

func (l *lexer) lexTag(kind tokenKind, closer string) {
	l.add(kind, "")
	first := l.line
	l.at += 2
	if l.at < len(l.text) && (l.text[l.at] == '-' || l.text[l.at] == '+') {
		l.at++
	}
	for open := 0; ; {
		l.skipBlanks()
		rest := l.text[l.at:]
		if rest == "" {
			l.line = first
			l.fail("the tag has no %s", closer)
		}
		sign := 0
		if rest[0] == '-' || rest[0] == '+' && kind == beginTag {
			sign = 1
		}
		if open <= 0 && strings.HasPrefix(rest[sign:], closer) {
			l.add(endTag, closer)
			l.leave(l.at + sign + len(closer))
			return
		}
		switch rest[0] {
		case '(', '[', '{':
			open++
		case ')', ']', '}':
			open--
		}
		l.lexWord(rest)
	}
}

var number = regexp.MustCompile(`\A(?i:0[box](_?[\da-f])+|\d(_?\d)*(\.\d(_?\d)*)?(e[-+]?\d+)?)`)

// lexWord reads the token at the start of rest.
func (l *lexer) lexWord(rest string) {
	kind, n := symbolToken, 1
	switch c, _ := utf8.DecodeRuneInString(rest); {
	case c == '\'' || c == '"':
		l.lexString(rest)
		return
	case c >= '0' && c <= '9':
		kind, n = numberToken, len(number.FindString(rest))
		if l.text[l.at-1] == '.' { // a.0.1 is no fraction
			n = len(rest) - len(strings.TrimLeft(rest, "0123456789"))
		}
	case c == '_' || unicode.IsLetter(c):
		kind, n = nameToken, len(rest)-len(strings.TrimLeftFunc(rest, isNamePart))
	case unicode.IsSpace(c): // a space that does not break, for example
		l.at += utf8.RuneLen(c)
		return
	case len(rest) > 1 && (strings.ContainsRune("=!<>", c) && rest[1] == '=' || (c == '*' || c == '/') && rest[1] == rest[0]):
		n = 2
	case !strings.ContainsRune("+-*/%~()[]{}<>=.:|,;", c):
		l.fail("unexpected %q in a tag", c)
	}
	l.add(kind, rest[:n])
	l.at += n
}

func isNamePart(c rune) bool { return c == '_' || unicode.IsLetter(c) || unicode.IsDigit(c) }

func (l *lexer) lexString(rest string) {
	for i := 1; i < len(rest); i++ {
		switch rest[i] {
		case '\\':
			i++
		case rest[0]:
			l.add(stringToken, unescape(rest[1:i]))
			l.advance(l.at + i + 1)
			return
		}
	}
	l.fail("the string has no end")
}

// unescape replaces Python's escapes. Others keep their backslash, which regular expressions rely on.
func unescape(text string) string {
	if !strings.Contains(text, `\`) {
		return text
	}
	var b strings.Builder
	for text != "" {
		before, after, found := strings.Cut(text, `\`)
		b.WriteString(before)
		if !found || after == "" {
			break
		}
		octal := len(after[:min(3, len(after))]) - len(strings.TrimLeft(after[:min(3, len(after))], "01234567"))
		switch c, _, tail, err := strconv.UnquoteChar(text[len(before):], 0); {
		case after[0] == '\n':
			text = after[1:]
		case after[0] == '\'' || after[0] == '"':
			b.WriteByte(after[0])
			text = after[1:]
		case octal > 0:
			code, _ := strconv.ParseInt(after[:octal], 8, 32) // it has only such digits
			b.WriteRune(rune(code))
			text = after[octal:]
		case err == nil:
			b.WriteRune(c)
			text = tail
		default:
			b.WriteByte('\\')
			text = after
		}
	}
	return b.String()
}
