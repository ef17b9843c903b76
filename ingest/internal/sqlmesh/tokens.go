package sqlmesh

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
	"headwater/internal/budget"
)

// A token is a part of SQL with macros, or of Python.
type token struct {
	kind tokenKind
	// escapes is set for a string in which a backslash takes the next character as it is.
	escapes bool
	// space is the white space and the comments before the text.
	space, text string
	line        int
}

type tokenKind uint8

const (
	markToken tokenKind = iota
	// A wordToken is a name, a keyword or a number. Macros are parts of words: @x, total_@{x}.
	wordToken
	quotedToken
	stringToken
)

// python has the rules by which Python is split into tokens.
var python = &syntax.Dialect{DoubleQuotedStrings: true, BackslashEscapes: true, TripleQuotes: true, HashComments: true}

var (
	bracedName   = regexp.MustCompile(`^[@$]\{[\w.]+\}`)
	dollarQuote  = regexp.MustCompile(`^\$\w*\$`)
	compoundMark = []string{"->>", "->", ":=", "::", "<>", "!=", "<=", ">=", "==", "=>", "||", "**"}
)

// lex splits a text that begins in the given line. The caller must defer budget.Catch.
func lex(text string, line int, d *syntax.Dialect) (tokens []token) {
	for {
		n := spaceLength(text, d)
		if n == len(text) {
			return tokens
		}
		t := token{space: text[:n], line: line + strings.Count(text[:n], "\n")}
		text = text[n:]
		t.kind, n = nextToken(text, d)
		t.text, text, t.escapes = text[:n], text[n:], t.kind == stringToken && d.BackslashEscapes
		line = t.line + strings.Count(t.text, "\n")
		tokens = append(tokens, t)
		budget.TemplateTokens.Enforce(len(tokens))
	}
}

// noBreakSpace gets into SQL that is copied from a web page.
const noBreakSpace = "\u00a0"

func spaceLength(text string, d *syntax.Dialect) (n int) {
	for n < len(text) {
		if comment := commentLength(text[n:], d); comment > 0 {
			n += comment
		} else if text[n] <= ' ' {
			n++
		} else if strings.HasPrefix(text[n:], noBreakSpace) {
			n += len(noBreakSpace)
		} else {
			break
		}
	}
	return n
}

// commentLength returns the length of the comment that a text begins with, or 0.
func commentLength(text string, d *syntax.Dialect) int {
	switch {
	case d.HashComments && text[0] == '#', d != python && strings.HasPrefix(text, "--"), d.SlashComments && strings.HasPrefix(text, "//"):
		return through(text, 1, "\n")
	case d != python && strings.HasPrefix(text, "/*"):
		return through(text, 2, "*/")
	case d != python && strings.HasPrefix(text, "{#"):
		return through(text, 2, "#}")
	}
	return 0
}

// through returns the offset after the first end at or after from, or the length of the text.
func through(text string, from int, end string) int {
	if i := strings.Index(text[from:], end); i >= 0 {
		return from + i + len(end)
	}
	return len(text)
}

func nextToken(text string, d *syntax.Dialect) (tokenKind, int) {
	switch c := text[0]; {
	case c == '\'' || c == '"' && d.DoubleQuotedStrings:
		quote := text[:1]
		if triple := strings.Repeat(quote, 3); d.TripleQuotes && strings.HasPrefix(text, triple) {
			quote = triple
		}
		return stringToken, quotedLength(text, quote, d.BackslashEscapes)
	case c == '"' || c == '`':
		return quotedToken, quotedLength(text, text[:1], false)
	case c == '$' && d.DollarQuotes && dollarQuote.MatchString(text):
		quote := dollarQuote.FindString(text)
		return stringToken, through(text, len(quote), quote)
	}
	if n := wordLength(text); n > 0 {
		return wordToken, n
	}
	for _, mark := range compoundMark {
		if strings.HasPrefix(text, mark) {
			return markToken, len(mark)
		}
	}
	return markToken, 1
}

func wordLength(text string) (n int) {
	isDigit := func(i int) bool { return i < len(text) && '0' <= text[i] && text[i] <= '9' }
	isLetter := func(i int) bool {
		return i < len(text) && (isDigit(i) || text[i] == '_' || text[i] == '$' || text[i] >= 0x80 || 'a' <= text[i]|0x20 && text[i]|0x20 <= 'z')
	}
	for n < len(text) {
		switch rest := text[n:]; {
		case strings.HasPrefix(rest, noBreakSpace):
			return n
		case strings.HasPrefix(rest[1:], "{") && bracedName.MatchString(rest):
			n += strings.IndexByte(rest, '}') + 1
		case isLetter(n), rest[0] == '@' && isLetter(n+1), rest[0] == '.' && isDigit(0) && isDigit(n+1):
			n++
		case strings.HasPrefix(rest, "@@") && isLetter(n+2):
			n += 2
		default:
			return n
		}
	}
	return n
}

func quotedLength(text, quote string, backslashes bool) int {
	for i := len(quote); i < len(text); i++ {
		switch {
		case backslashes && text[i] == '\\', len(quote) == 1 && strings.HasPrefix(text[i:], quote+quote):
			i++
		case strings.HasPrefix(text[i:], quote):
			return i + len(quote)
		}
	}
	return len(text)
}

// is reports whether a token is one of some marks or keywords.
func (t token) is(texts ...string) bool {
	return slices.ContainsFunc(texts, func(text string) bool { return strings.EqualFold(t.text, text) })
}

var unescape = strings.NewReplacer(`\'`, `'`, `\"`, `"`, `\\`, `\`)

// value returns the text of a token without its quotes.
func (t token) value() string {
	if t.kind != stringToken && t.kind != quotedToken {
		return t.text
	}
	quote := t.text[:1]
	if triple := strings.Repeat(quote, 3); len(t.text) >= 6 && strings.HasPrefix(t.text, triple) && strings.HasSuffix(t.text, triple) {
		quote = triple
	} else if quote == "$" {
		quote = dollarQuote.FindString(t.text)
	}
	content := strings.ReplaceAll(strings.TrimSuffix(t.text[len(quote):], quote), quote+quote, quote)
	if t.escapes {
		return unescape.Replace(content)
	}
	return content
}

// at returns the token at an index, or an empty one.
func at(tokens []token, i int) token {
	if i < 0 || i >= len(tokens) {
		return token{}
	}
	return tokens[i]
}

func last(tokens []token) token { return at(tokens, len(tokens)-1) }

// nesting returns 1 for a bracket that opens, and -1 for one that closes.
func (t token) nesting() int {
	switch t.text {
	case "(", "[", "{":
		return 1
	case ")", "]", "}":
		return -1
	}
	return 0
}

// find returns the index of the first token outside of brackets that matches, or that closes a bracket which was open before.
// If there is none, it returns the number of tokens.
func find(tokens []token, matches func(token) bool) int {
	depth := 0
	for i, t := range tokens {
		if depth == 0 && (t.nesting() < 0 || matches(t)) {
			return i
		}
		depth += t.nesting()
	}
	return len(tokens)
}

func findText(tokens []token, texts ...string) int {
	return find(tokens, func(t token) bool { return t.is(texts...) })
}

// closing returns the index of the bracket that closes the one at an index, or the number of tokens.
func closing(tokens []token, open int) int { return open + 1 + findText(tokens[open+1:]) }

// inside returns what is between the brackets, if they enclose all tokens.
func inside(tokens []token) ([]token, bool) {
	if at(tokens, 0).nesting() > 0 && closing(tokens, 0) == len(tokens)-1 {
		return tokens[1 : len(tokens)-1], true
	}
	return tokens, false
}

// split returns the parts between separators outside of brackets, but for empty ones.
func split(tokens []token, separator string) (parts [][]token) {
	for len(tokens) > 0 {
		n := findText(tokens, separator)
		if n > 0 {
			parts = append(parts, tokens[:n:n])
		}
		tokens = tokens[min(n+1, len(tokens)):]
	}
	return parts
}

// items returns those of a list in brackets. Anything else is a list of one item.
func items(tokens []token) [][]token {
	content, _ := inside(tokens)
	return split(content, ",")
}

// commas joins expressions to a list without brackets.
func commas(parts [][]token) (tokens []token) {
	for i, part := range parts {
		if i > 0 {
			tokens = append(tokens, token{text: ",", line: last(tokens).line})
		}
		tokens = append(tokens, part...)
	}
	return tokens
}

// textOf returns tokens as one line without comments.
func textOf(tokens []token) string { return spell(tokens, func(t token) string { return t.text }) }

// nameOf is textOf without quotes, for a string or the name of a table.
func nameOf(tokens []token) string { return spell(tokens, token.value) }

func spell(tokens []token, text func(token) string) string {
	var b strings.Builder
	for i, t := range tokens {
		if i > 0 && t.space != "" {
			b.WriteByte(' ')
		}
		b.WriteString(text(t))
	}
	return b.String()
}

// format returns tokens with their white space and comments, and the line of the file for each line of the text.
func format(tokens []token) (text string, lines []int) {
	var b strings.Builder
	for i, t := range tokens {
		if i == 0 {
			t.space, lines = "", []int{t.line}
		}
		for n := strings.Count(t.space, "\n"); n > 0; n-- {
			lines = append(lines, max(1, t.line-n+1))
		}
		for n := range strings.Count(t.text, "\n") {
			lines = append(lines, t.line+n+1)
		}
		if strings.Contains(t.space, "{#") {
			t.space = anyComment.ReplaceAllStringFunc(t.space, withoutJinja)
		}
		b.WriteString(t.space)
		b.WriteString(t.text)
	}
	return b.String(), lines
}

var anyComment = regexp.MustCompile(`(?s)--[^\n]*|/\*.*?\*/|\{#.*?#\}`)

// withoutJinja leaves only the line breaks of a comment of Jinja, which SQLMesh allows in all SQL. Other comments stay.
func withoutJinja(comment string) string {
	if comment[0] != '{' {
		return comment
	}
	return " " + strings.Repeat("\n", strings.Count(comment, "\n"))
}

// comments returns the comments before a token: those in the line of the previous token, and those in later lines.
func (t token) comments(d *syntax.Dialect) (trailing, leading []string) {
	list := &trailing
	for rest := t.space; rest != ""; {
		n := commentLength(rest, d)
		if comment := rest[:n]; strings.HasPrefix(comment, "/*") || strings.HasPrefix(comment, "{#") {
			*list = append(*list, strings.TrimSpace(comment[2:max(2, n-2)]))
		} else if n > 0 && comment[0] == '#' {
			*list = append(*list, strings.TrimSpace(comment[1:]))
		} else if n > 0 {
			*list = append(*list, strings.TrimSpace(comment[2:]))
		}
		n = max(n, 1)
		if rest[n-1] == '\n' {
			list = &leading
		}
		rest = rest[n:]
	}
	return trailing, leading
}
