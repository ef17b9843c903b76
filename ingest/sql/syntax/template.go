package syntax

import "strings"

// unknownDialect is used for texts of engines that are not known. Everything in quotes might be a string there.
var unknownDialect = &Dialect{DoubleQuotedStrings: true, BackslashEscapes: true, DollarQuotes: true, HashWords: true}

// Template returns a text with its literals replaced by ? and without comments, so that all executions of a statement
// have the same template and no value in it. Lists of literals after IN, and rows of literals after the first in
// VALUES, are shortened to one, because their number varies. If a literal has no end, the template stops before it, or
// where quotes seem to have got out of step. If d is nil, everything in quotes is taken for a literal.
func Template(text string, d *Dialect) string {
	return template(text, d, func(*lexer, int) string { return "?" })
}

// template is Template with a function that returns what replaces the literal, or the list of them, at the index of a token.
func template(text string, d *Dialect, literal func(l *lexer, i int) string) string {
	if d == nil {
		d = unknownDialect
	}
	if len(text) > MaxText {
		return ""
	}
	l := pool.Get().(*lexer)
	defer pool.Put(l)
	l.text, l.d, l.pos, l.delimiter = text, d, 0, ""
	l.toks, l.errors = l.toks[:0], nil
	l.brackets.reset()
	l.lex()
	end := len(text)
	for _, e := range l.errors {
		end = min(end, int(e.Span.Start))
	}
	var b strings.Builder
	b.Grow(min(len(text), 4096))
	last := 0      // the end of the last token
	firstRow := -1 // the index of the bracket that closes the first row of VALUES
	for i := 0; i < len(l.toks); i++ {
		t := &l.toks[i]
		if t.kind == tEnd || t.kind == tClientLine || int(t.end) > end {
			break
		}
		if t.start == t.end { // the lexer reads an empty number between two dots
			continue
		}
		if int(t.start) > last && b.Len() > 0 {
			b.WriteByte(' ')
		}
		switch {
		case t.kind == tString || t.kind == tNumber:
			b.WriteString(literal(l, i))
		case t.ch == '(' && i > 0 && l.toks[i-1].wordIs(text, "IN") && l.hasOnlyLiterals(i):
			b.WriteString("(" + literal(l, i) + ")")
			i = int(t.closer)
		default:
			b.WriteString(text[t.start:t.end])
			if t.ch == '(' && i > 0 && l.toks[i-1].wordIs(text, "VALUES") {
				firstRow = int(t.closer)
			}
		}
		if i == firstRow {
			for l.toks[i+1].ch == ',' && l.hasOnlyLiterals(i+2) {
				i = int(l.toks[i+2].closer)
			}
		}
		last = int(l.toks[i].end)
		// If a quote is missing, what seems to follow a string without a break may be the inside of the next one.
		if len(l.errors) > 0 && t.kind == tString && last < len(text) && !strings.ContainsRune(" \t\r\n,;:|)]", rune(text[last])) {
			break
		}
	}
	if cap(l.toks) > 1<<20 {
		l.toks = nil
	}
	l.text = ""
	return b.String()
}

// hasOnlyLiterals reports whether token i opens a parenthesis that contains nothing but literals and parameters.
func (l *lexer) hasOnlyLiterals(i int) bool {
	if i >= len(l.toks) || l.toks[i].ch != '(' || int(l.toks[i].closer) < i+2 {
		return false
	}
	for j := i + 1; j < int(l.toks[i].closer); j++ {
		switch t := &l.toks[j]; t.kind {
		case tString, tNumber, tVar:
		case tSymbol:
			if t.ch == '(' {
				return false
			}
		case tWord:
			parameter := l.toks[j-1].ch == ':' || l.toks[j-1].ch == '%' // :name, %s
			if !parameter && !t.wordIs(l.text, "NULL") && !t.wordIs(l.text, "DEFAULT") && !t.wordIs(l.text, "TRUE") && !t.wordIs(l.text, "FALSE") {
				return false
			}
		default:
			return false
		}
	}
	return true
}
