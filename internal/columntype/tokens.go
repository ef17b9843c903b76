package columntype

import "strings"

// A token is a word, a quoted text or a punctuation mark of a type. Its text is empty at the end of the type.
type token struct {
	text string
	end  int
}

const (
	spaces      = " \t\r\n"
	quotes      = "'\"`"
	punctuation = "<>(),:="
)

// tokenAt returns the first token from an offset on. It skips comments.
func tokenAt(text string, at int) token {
	for at < len(text) {
		rest := text[at:]
		length := 1
		switch {
		case strings.IndexByte(spaces, rest[0]) >= 0:
			at++
			continue
		case strings.HasPrefix(rest, "--"):
			_, after, _ := strings.Cut(rest, "\n")
			at = len(text) - len(after)
			continue
		case strings.HasPrefix(rest, "/*"):
			_, after, _ := strings.Cut(rest[2:], "*/")
			at = len(text) - len(after)
			continue
		case strings.IndexByte(quotes, rest[0]) >= 0:
			length = quotedLength(rest)
		case strings.IndexByte(punctuation, rest[0]) < 0:
			for length < len(rest) && !endsWord(rest[length:]) {
				length++
			}
		}
		return token{rest[:length], at + length}
	}
	return token{end: len(text)}
}

func endsWord(rest string) bool {
	return strings.IndexByte(spaces+quotes+punctuation, rest[0]) >= 0 ||
		strings.HasPrefix(rest, "--") || strings.HasPrefix(rest, "/*")
}

// quotedLength returns the length of the quoted text that another begins with. A quote is escaped by a backslash or
// by being doubled.
func quotedLength(text string) int {
	for i := 1; i < len(text); i++ {
		switch {
		case text[i] == '\\', text[i] == text[0] && i+1 < len(text) && text[i+1] == text[0]:
			i++
		case text[i] == text[0]:
			return i + 1
		}
	}
	return len(text)
}

func (t token) start() int     { return t.end - len(t.text) }
func (t token) opens() bool    { return t.text == "<" || t.text == "(" }
func (t token) closes() bool   { return t.text == ">" || t.text == ")" || t.text == "" }
func (t token) isQuoted() bool { return t.text != "" && strings.IndexByte(quotes, t.text[0]) >= 0 }
func (t token) isName() bool   { return t.text != "" && strings.IndexByte(punctuation, t.text[0]) < 0 }

// is reports whether the token is one of some words, in any case.
func (t token) is(words ...string) bool {
	for _, word := range words {
		if len(word) == len(t.text) && strings.EqualFold(word, t.text) {
			return true
		}
	}
	return false
}

// value returns the text without its quotes.
func (t token) value() string {
	if !t.isQuoted() {
		return t.text
	}
	quote := t.text[:1]
	inner := strings.TrimSuffix(t.text[1:], quote)
	return strings.ReplaceAll(strings.ReplaceAll(inner, `\`+quote, quote), quote+quote, quote)
}

// OneLine returns a type as DDL has it on one line, without the comments of SQL.
func OneLine(typ string) string {
	var b strings.Builder
	for t, end := tokenAt(typ, 0), 0; t.text != ""; t, end = tokenAt(typ, t.end), t.end {
		if end > 0 && t.start() > end {
			b.WriteByte(' ')
		}
		b.WriteString(t.text)
	}
	return b.String()
}
