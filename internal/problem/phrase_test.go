package problem

import (
	"errors"
	"testing"

	"headwater/internal/phrase"
)

func TestPhrases(t *testing.T) {
	inner := SchemaUnknown.New("t")
	v := AtLine.New(3, inner)
	const want = `{"kind":"PROBLEM_AT_LINE","english":"line {0}: {1}","values":["3",` +
		`{"kind":"PROBLEM_SCHEMA_UNKNOWN","english":"the schema of {0} is not known","values":["t"]}]}`
	if got := string(v.Phrase().JSON()); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if got := v.Cause().Summary; got != inner.Phrase() {
		t.Errorf("the summary is %s, want the phrase without its line", got.JSON())
	}
	if got := v.Worded("withheld").Phrase(); got != phrase.Text("withheld") {
		t.Errorf("%s reveals more than its sentence", got.JSON())
	}
}

func TestMainCode(t *testing.T) {
	for v, want := range map[Value]Code{
		AtLine.New(3, About.New("a", SchemaUnknown.New("t"))): SchemaUnknown,
		TemplateFailed.New(IncludeMissing.New("a")):           IncludeMissing,
		SQLOverLimit.New(OverLimit.New("1 MiB")):              SQLOverLimit,
		Of(errors.New("no")):                                  Failed,
		Text("no"):                                            "",
	} {
		if got := v.MainCode(); got != want {
			t.Errorf("%q has the code %q, want %q", v, got, want)
		}
	}
}
