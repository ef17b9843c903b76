package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"headwater/demo/shop"
)

// TestReadme runs the queries of README.md on the demo. What the page shows as an answer must be the beginning of it.
func TestReadme(t *testing.T) {
	b, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(b), strings.ReplaceAll(shop.Query, "\n", "\n    ")) {
		t.Errorf("README.md does not contain the query shop.Query:\n%s", shop.Query)
	}
	base := sharedDemo(t)
	asking, _, _ := strings.Cut(string(b), "## Your own platform")
	commands := regexp.MustCompile("(?m)(?:^    |`)headwater ([^`\n]*)(?:\n\n((?:    .*\n)*))?").FindAllStringSubmatch(asking, -1)
	if len(commands) != 7 {
		t.Fatalf("README.md asks the demo %d questions, want 7", len(commands))
	}
	for _, c := range commands {
		var args []string
		for _, word := range regexp.MustCompile(`'[^']*'|[^\s\\]+`).FindAllString(c[1], -1) {
			args = append(args, strings.Trim(word, "'"))
		}
		code, out, log := runCommand(append(args, "--server", base)...)
		if code != 0 {
			t.Errorf("headwater %q: %s", args, log)
		}
		if want := strings.ReplaceAll(c[2][min(4, len(c[2])):], "\n    ", "\n"); !strings.HasPrefix(out, want) {
			t.Errorf("headwater %q\ngot\n%s\nwant\n%s…", args, out, want)
		}
	}
}
