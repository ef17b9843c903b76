package syntax

import (
	"cmp"
	"strings"
)

// Normal returns a part of a text in a normal form, so that formatting makes no difference: it has no comments, one way to
// put spaces, and words in lower case. Names that did not need their quotes have none.
//
// Replace is called with the position of each token. If it returns an end after that position, the text up to there is
// replaced.
func Normal(text string, d *Dialect, at Span, replace func(start int32) (with string, end int32)) string {
	l := lexPart(text, d, at)
	defer pool.Put(l)
	var b strings.Builder
	last := "(" // the last token; nothing precedes the first one
	sign := false
	for i := 0; i < len(l.toks); i++ {
		t := &l.toks[i]
		if t.kind == tEnd {
			break
		}
		word, end := replace(at.Start + t.start)
		if end > at.Start+t.start {
			for i+1 < len(l.toks) && at.Start+l.toks[i+1].start < end && l.toks[i+1].kind != tEnd {
				i++
			}
		} else {
			word = l.normalToken(t)
		}
		if !sign && spaceBetween(last, word) {
			b.WriteByte(' ')
		}
		b.WriteString(word)
		// A minus after an operator, a bracket or a keyword is the sign of a number.
		sign = word == "-" && (strings.ContainsAny(last, "(,=<>+*/|[") || spacedWords[last])
		last = word
	}
	l.text = ""
	return b.String()
}

// lexPart returns a lexer from the pool with the tokens of a part of a text.
func lexPart(text string, d *Dialect, at Span) *lexer {
	l := pool.Get().(*lexer)
	l.text, l.d, l.pos, l.delimiter = at.In(text), d, 0, ""
	l.toks, l.errors = l.toks[:0], nil
	l.brackets.reset()
	l.lex()
	return l
}

// Flat returns a part of a text as it is written, with one space in place of line breaks and comments. It replaces the
// tokens whose positions are in a map.
func Flat(text string, d *Dialect, at Span, replaced map[int32]string) string {
	l := lexPart(text, d, at)
	defer pool.Put(l)
	var b strings.Builder
	for i, t := range l.toks {
		if t.kind == tEnd {
			break
		}
		if i > 0 && l.toks[i-1].end < t.start {
			b.WriteByte(' ')
		}
		b.WriteString(cmp.Or(replaced[at.Start+t.start], l.text[t.start:t.end]))
	}
	l.text = ""
	return b.String()
}

// OnlyCode returns a text of the same length in which comments are spaces, and strings and the tokens with {{ … }} are
// quotes. What a pattern finds in it is in none of these. The dialect may be nil.
func OnlyCode(text string, d *Dialect) string {
	l := lexPart(text, cmp.Or(d, Lookup("ansi")), Span{End: int32(len(text))})
	defer pool.Put(l)
	code := []byte(strings.Repeat(" ", len(text)))
	for _, t := range l.toks {
		written := text[t.start:t.end]
		if t.kind == tString || strings.Contains(written, "{{") {
			written = strings.Repeat("'", len(written))
		}
		copy(code[t.start:], written)
	}
	l.text = ""
	return string(code)
}

// normalToken returns a token in its normal form.
func (l *lexer) normalToken(t *token) string {
	text := l.text[t.start:t.end]
	switch t.kind {
	case tWord:
		return strings.ToLower(text)
	case tQuoted:
		if name := strings.Trim(text, "\"`[]"); isPlainName(name) {
			return name
		}
	case tSymbol:
		if text == "!=" {
			return "<>"
		}
	}
	return text
}

// isPlainName reports whether a name means the same with and without quotes.
func isPlainName(name string) bool {
	for i := range len(name) {
		if c := name[i]; c != '_' && (c < 'a' || c > 'z') && (i == 0 || c < '0' || c > '9') {
			return false
		}
	}
	return name != "" && !spacedWords[name]
}

// spacedWords are keywords that a space separates from a bracket after them.
var spacedWords = map[string]bool{
	"and": true, "or": true, "not": true, "in": true, "over": true, "as": true, "case": true, "when": true, "then": true, "else": true,
	"on": true, "by": true, "between": true, "select": true, "from": true, "where": true, "having": true, "distinct": true,
	"is": true, "like": true, "ilike": true, "exists": true, "union": true, "all": true, "any": true, "filter": true, "using": true,
	"group": true, "order": true, "partition": true, "end": true, "null": true, "interval": true, "limit": true, "join": true,
}

// spaceBetween reports whether a space separates two tokens in the normal form.
func spaceBetween(a, b string) bool {
	switch a {
	case "(", "[", ".", "::", "{":
		return false
	}
	switch b {
	case ")", "]", ",", ".", "::", "}", "[", ";":
		return false
	case "(":
		first := a[len(a)-1]
		return spacedWords[a] || first != '_' && first != '`' && first != '"' && (first < '0' || first > '9') && (first < 'a' || first > 'z') && first != ')'
	}
	return true
}
