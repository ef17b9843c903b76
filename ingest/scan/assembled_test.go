package scan

import (
	"testing"

	"headwater/ingest/sql/syntax"
)

func TestPlaceholdersAreNotInStringsOrComments(t *testing.T) {
	const (
		text = "SELECT {a}, '{b}', $$ it's {c} $$ /* it's {d} */, {{ e }}, #{f} FROM {schema}t -- {g}"
		want = "SELECT ${value}, '{b}', $$ it's {c} $$ /* it's {d} */, {{ e }}, ${value} FROM t -- {g}"
	)
	if got := withHoles(text, syntax.OnlyCode(text, syntax.Lookup("postgres"))); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
