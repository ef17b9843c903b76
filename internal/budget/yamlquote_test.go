package budget

import (
	"fmt"
	"strings"
	"testing"
)

func TestYAMLAllowsQuestionMarksInFlowValues(t *testing.T) {
	for text, want := range map[string]string{
		"a: {link: https://a.example/p?x=1&y=?}":  "map[a:map[link:https://a.example/p?x=1&y=?]]",
		"\ufeff[é, who's it ?, 'b?', q, c??]":     "[é who's it ? b? q c??]",
		"a: b? # c?\r\nd: [is\r\n  it?, {e?: 1}]": "map[a:b? d:[is it? map[e?:1]]]",
		"[&x a?b, *x, !!str c?, d: e?]":           "[a?b a?b c? map[d:e?]]",
		"? a\n: {? b : c?}\nd: |-\n  [e?]":        "map[a:map[b:c?] d:[e?]]",
		"[a?]\n---\nb: c: d":                      "[a?]",
		"a: [b?]\nc: 1\nd: e: f":                  "yaml: line 3: mapping values are not allowed in this context",
	} {
		var got any
		if err := UnmarshalYAML(text, &got); err != nil {
			got = err
		}
		if fmt.Sprint(got) != want {
			t.Errorf("%q: got %v, want %s", text, got, want)
		}
	}
}

func TestYAMLWithQuestionMarksHasLimits(t *testing.T) {
	if err := YAML("&a [b?, *a]"); err == nil || !strings.Contains(err.Error(), "limit") {
		t.Errorf("got %v for a list that contains itself", err)
	}
}
