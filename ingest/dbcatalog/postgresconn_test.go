package dbcatalog

import (
	"net/url"
	"strings"
	"testing"
)

func TestPostgresText(t *testing.T) {
	for want, argument := range map[string]any{
		`a"b`:                          `a"b`,
		`{}`:                           []string(nil),
		`{"NULL","a,b","","\"q\" \\"}`: []string{"NULL", "a,b", "", `"q" \`},
		`{1,4294967295}`:               []uint32{1, 1<<32 - 1},
	} {
		if got, err := postgresText(argument); got != want || err != nil {
			t.Errorf("%#v: got %s, %v; want %s", argument, got, err, want)
		}
	}
	if _, err := postgresText(1.5); err == nil {
		t.Error("a float was accepted")
	}
}

func TestScanPostgresRow(t *testing.T) {
	var text string
	var oid uint32
	var flag bool
	values := []any{&text, &oid, &flag}
	err := scanPostgresRow([][]byte{[]byte("é"), []byte("4294967295"), []byte("t")}, values)
	if err != nil || text != "é" || oid != 1<<32-1 || !flag {
		t.Errorf("got %q, %d, %t, %v", text, oid, flag, err)
	}
	for want, row := range map[string][][]byte{
		"1 columns instead of 3":                      {{}},
		"column 1 of the server's answer: it is NULL": {nil, []byte("1"), []byte("f")},
		"column 2": {{}, []byte("-1"), []byte("f")},
	} {
		if err := scanPostgresRow(row, values); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestOptionsOfPgxAreNotSentToPostgres(t *testing.T) {
	u := &url.URL{Scheme: "postgres", Host: "db", RawQuery: "default_query_exec_mode=exec&statement_cache_capacity=0"}
	config, err := postgresConfig(u, "shop")
	if err != nil {
		t.Fatal(err)
	}
	for name := range u.Query() {
		if _, ok := config.RuntimeParams[name]; ok {
			t.Errorf("%s would be sent", name)
		}
	}
}
