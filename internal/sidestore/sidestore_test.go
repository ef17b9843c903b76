package sidestore

import "testing"

func TestRedact(t *testing.T) {
	stores := Set{{Prefix: "own/raw/"}, {Prefix: "own/", Redact: RedactJSON}}
	for _, c := range []struct{ key, value, want string }{
		{"own/a", `{"a": ["\"x\"", "password=hunter2"], "b": 1}`, `{"a": ["\"x\"", "password=***"], "b": 1}`},
		{"own/a", `{"token": "select 1", "password": 12345, "a": "\u003c"}`, ""},
		{"own/a", `cut off "password=hunter2"`, ""},
		{"own/raw/a", `"password=hunter2"`, ""},
		{"other/a", `"password=hunter2"`, ""},
	} {
		if got, err := stores.Redact(c.key, []byte(c.value)); err != nil || string(got) != c.want {
			t.Errorf("%+v: got %s, %v", c, got, err)
		}
	}
}
