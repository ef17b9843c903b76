package main

import (
	"strings"
	"testing"
	"testing/fstest"
)

func TestComplexity(t *testing.T) {
	steps := func(n int) string { return strings.TrimSpace(strings.Repeat("f()\n", n)) }
	for body, want := range map[string]int{
		"x = a && b || c":                    0,
		"x = a && b || c && d":               1,
		"x = a && !(b || c || d || e || f)":  1,
		"x = a && b && f(c || d)":            0,
		"x = a + b + c + d + e":              0,
		"f(func() { x = a || b || c || d })": 1,
		steps(40):                            0,
		steps(41):                            1,
		steps(41) + "\n// A step.":           0,
	} {
		problems, err := check("a.go", []byte("package a\n// Its purpose.\nfunc _() {\n"+body+"\n}"), allRules)
		if err != nil || len(problems) != want {
			t.Errorf("%.50q: got %q, %v", body, problems, err)
		}
	}
}

func TestFilesAreExemptFromLaterRulesOnly(t *testing.T) {
	bad := &fstest.MapFile{Data: []byte("package a\nfunc _() { if x = y; a || b || c || d {} }")}
	root := fstest.MapFS{
		oldFiles:      {Data: []byte("a/oldest.go\n" + laterFiles + "\na/later.go\na/moved.go\n")},
		"a/oldest.go": bad, "a/later.go": bad, "b/moved.go": bad, "a/new.go": bad,
	}
	for file, want := range map[string]int{"a/oldest.go": 0, "a/later.go": 1, "b/moved.go": 1, "a/new.go": 2} {
		if problems, err := lint(root, []string{file}); err != nil || len(problems) != want {
			t.Errorf("%s: got %q, %v", file, problems, err)
		}
	}
}
