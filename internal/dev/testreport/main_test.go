package main

import (
	"regexp"
	"strings"
	"testing"
)

func TestReport(t *testing.T) {
	const passes = `{"Action":"output","Package":"p","Test":"TestA","Output":"chatter\n"}
{"Action":"pass","Package":"p","Test":"TestA","Elapsed":1.5}
{"Action":"skip","Package":"without/tests"}
`
	skip := func(message string) string {
		return `{"Action":"output","Package":"p","Test":"TestB","Output":"` + message + `\n"}
{"Action":"skip","Package":"p","Test":"TestB"}`
	}
	for _, c := range []struct {
		name, events, want string
		ok                 bool
	}{
		{"passed", passes, "1.5 s  p TestA", true},
		{"nothing ran", "", "0 tests passed", false},
		{"allowed skip", passes + skip("HEADWATER_NEBULA is not set"), "1 tests passed", true},
		{"other skip", passes + skip("duckdb is not installed"), "duckdb is not installed", false},
		{"timeout", passes + `{"Action":"output","Package":"p","Test":"TestC","Output":"panic: test timed out\n"}
{"Action":"fail","Package":"p"}`, "panic: test timed out", false},
		{"build", passes + `{"Action":"build-output","ImportPath":"q","Output":"q.go:1: undefined\n"}
{"Action":"fail","Package":"q"}`, "q.go:1: undefined", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			var out strings.Builder
			r := report{out: &out, allowed: []*regexp.Regexp{regexp.MustCompile("HEADWATER_NEBULA")}}
			ok := r.read(strings.NewReader(c.events))
			if ok != c.ok || !strings.Contains(out.String(), c.want) || strings.Contains(out.String(), "chatter") {
				t.Errorf("got %v, want %v and %q:\n%s", ok, c.ok, c.want, &out)
			}
		})
	}
}
