package scan

import (
	"bytes"
	"strings"
	"testing"
)

func TestEncodingBySetting(t *testing.T) {
	l, err := Folder(t.Context(), writeFiles(t, map[string]string{
		SettingsFile: "encoding: gbk\npaths: [{match: kr/, encoding: cp949}]",
		"a.sql":      "create table dw.a (id int comment '\xb0\xa1')",
		"kr/b.sql":   "create table dw.b (id int comment '\xb0\xa1')",
	}), Options{})
	if err != nil || len(l.Problems) > 0 || len(l.Items) != 2 {
		t.Fatal(l, err)
	}
	for i, want := range []string{"啊", "가"} {
		if !bytes.Contains(l.Items[i].Body, []byte(want)) {
			t.Errorf("%s lacks %s", l.Items[i].Body, want)
		}
	}
}

func TestErrorsOfSettingsNameTheirCause(t *testing.T) {
	for text, want := range map[string]string{
		"encoding: klingon":                      `"klingon" is not known`,
		"variables:\n\ta: b":                     "line 2: it is indented with a tab",
		"variables:\n  a: b\n\tc: d":             "line 3: it is indented with a tab",
		"variables:\n\u00a0\u00a0a: b":           "line 2: it has a no-break space",
		"name:\u00a0a\ndialect: hive":            "line 1: it has a no-break space",
		"name: a\ndialect:\u00a0hive\nschema: b": "line 2: it has a no-break space",
		"nam: a\u00a0b":                          "unknown setting nam",
	} {
		if _, err := parseSettings(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}
