package pgsession

import (
	"strings"
	"testing"
)

func TestSession(t *testing.T) {
	const a, b = "set search_path = a;", "set search_path to b;"
	for statements, want := range map[string]string{
		`set search_path = A, "B", pg_temp`:                            "a B",
		"set schema 'a'":                                               "a",
		a + "begin;" + b + "fail; commit":                              "a",
		"begin;" + a + "savepoint x;" + b + "fail; rollback to x; end": "a",
		"begin; savepoint x;" + b + "release x; commit":                "b",
		"begin;" + a + "commit and chain;" + b + "abort":               "a",
		"begin;" + a + "set local search_path = b; commit":             "a",
		"select set_config('search_path', 'a, b', true)":               "a b",
		a + "select set_config('search_path', $1, false)":              "me public",
		a + "set role 'ann'; reset all":                                "ann public",
		"set session authorization bob; set role ann; set role none":   "bob public",
		"set role ann; reset session authorization":                    "me public",
		"begin; set local role ann; commit":                            "me public",
		a + "begin; select set_config('search_path', 'b', 'yes'); end": "a",
		a + "begin; select set_config('search_path', 'b', '1'); end":   "a",
		"set search_path to a /* first */, -- second\n b":              "a b",
		a + "begin not deferrable;" + b + "rollback":                   "a",
		a + "set role.limit = 1; set search_path.x = b":                "a",
		"set role ann; discard all":                                    "me public",
	} {
		var s Session
		for statement := range strings.SplitSeq(statements, ";") {
			if statement == "fail" {
				s.Fail()
			}
			s.Run(Parse(statement))
		}
		if got := strings.Join(s.Schemas("me", []string{"$user", "public"}), " "); got != want {
			t.Errorf("%s: got %q, want %q", statements, got, want)
		}
	}
}

func TestPathIn(t *testing.T) {
	for _, connection := range []string{
		"-c search_path=a,b -c x=1", "dbname=d options='-csearch_path=a,b'", `--search_path=a,\ b`,
		"postgresql://h/d?options=-c%20search_path%3Da%2Cb&x=1", "jdbc:postgresql://h/d?currentSchema=a,b",
	} {
		if got := strings.Join(Split(PathIn(connection)), " "); got != "a b" {
			t.Errorf("%s: got %q", connection, got)
		}
	}
}
