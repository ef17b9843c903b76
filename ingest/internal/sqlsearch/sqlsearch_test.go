package sqlsearch

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestPatternMatchesAsRegexpDoes(t *testing.T) {
	fast := MustCompile("into create .`", `create\s+(temp)\s|into\s+(#)|\.`+"`")
	plain := regexp.MustCompile(`(?i)\bcreate\s+(temp)\s|\binto\s+(#)|\.` + "`")
	pieces := []string{"create ", "CREATE", "temp ", "Into ", "into", "#", " ", "\n", "x", "_", "1", "é", ".", "`", "@"}
	mark := func(match string) string { return "<" + match + ">" }
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		var b strings.Builder
		for range random.IntN(12) {
			b.WriteString(pieces[random.IntN(len(pieces))])
		}
		text := b.String()
		if got, want := fast.ReplaceAllStringFunc(text, mark), plain.ReplaceAllStringFunc(text, mark); got != want {
			t.Fatalf("got %q, want %q", got, want)
		}
		all := slices.Collect(fast.All(text))
		if !slices.EqualFunc(all, plain.FindAllStringSubmatch(text, -1), slices.Equal) {
			t.Fatalf("%q: got %q", text, all)
		}
		got, want := fast.FindStringSubmatch(text), plain.FindStringSubmatch(text)
		if !slices.Equal(got, want) || fast.MatchString(text) != (want != nil) {
			t.Fatalf("%q: got %q, want %q", text, got, want)
		}
	}
}
