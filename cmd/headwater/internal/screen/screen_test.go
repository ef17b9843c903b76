package screen

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

func TestSectionsTakeTurnsAndWarningsStay(t *testing.T) {
	text := "7 tables\nup\n  hive://m:1 a\n    far\n  b\n  c\n  d\n" +
		"down\n  pg://one:1 x\n  pg://two:1 y\n  z\ndoubt: unread\n"
	want := "7 tables\nup\n  hive a [+1]\n  b [+2]\ndown\n  pg x\n  pg://two:1 y [+1]\ndoubt: unread\n" +
		"[+N] marks hidden lines (4 in all). More.\n"
	if got := Fit(text, Size{80, 11}, "More."); got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
	if got := Fit(text, Size{80, 14}, "More."); got != text {
		t.Errorf("a text that fits became:\n%s", got)
	}
}

func TestEveryLineIsShownOrCounted(t *testing.T) {
	random, size := rand.New(rand.NewPCG(1, 2)), Size{80, 24}
	for range 100 {
		var text strings.Builder
		lines := 30 + random.IntN(200)
		for range lines {
			start := []string{"", "  ", "  ", "    ", "doubt: "}[random.IntN(5)]
			fmt.Fprintf(&text, "%sx%s\n", start, strings.Repeat("表", random.IntN(150)))
		}
		got := Fit(text.String(), size, "More.")
		counted := strings.Count(got, "x")
		for _, m := range regexp.MustCompile(`\[\+(\d+)\]`).FindAllStringSubmatch(got, -1) {
			n, _ := strconv.Atoi(m[1])
			counted += n
		}
		if counted != lines || size.rowsOf(got) >= size.Rows {
			t.Fatalf("%d of %d lines in %d rows:\n%s", counted, lines, size.rowsOf(got), got)
		}
	}
}
