package syntax

import (
	"testing"

	"headwater/internal/problem"
)

// A parser that looks at tokens in an endless loop fails with an internal
// error.
func TestParserStopsWhenStuck(t *testing.T) {
	l := lexer{text: "SELECT 1 FROM t; SELECT 2", d: dialects[0]}
	l.lex()
	p := &parser{text: l.text, d: l.d, toks: l.toks}
	for p.isAhead(2, "FROM") {
		p.take("INTO")
	}
	if len(p.warnings) != 1 || p.warnings[0].Detail.Code() != problem.ParserFailed || !p.warnings[0].Error {
		t.Errorf("warnings: %+v", p.warnings)
	}
	if p.tok().kind != tSemi {
		t.Errorf("the current token is %q, want the end of the statement", p.textOf(p.tok()))
	}
}
