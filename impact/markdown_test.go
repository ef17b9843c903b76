package impact

import (
	"fmt"
	"strings"
	"testing"
)

func TestWriteMarkdown_cut(t *testing.T) {
	r := &Report{Owners: map[string][]string{}}
	for i := range 3000 {
		c := Change{Kind: ExpressionChanged, Level: Level([]Level{Breaking, Changed, Harmless}[i%3]), Table: fmt.Sprintf("table_%d", i), Column: "c",
			Was: strings.Repeat("a + ", 100), Now: strings.Repeat("b + ", 100), Path: fmt.Sprintf("models/%d.sql", i), Line: 1}
		for k := range 30 {
			c.Affected = append(c.Affected, Affected{Table: fmt.Sprintf("reader_%d", k), Columns: []string{fmt.Sprintf("c%d", i)}})
			c.Broken = append(c.Broken, Reader{Table: fmt.Sprintf("reader_%d", k), Column: "c", Path: fmt.Sprintf("models/r%d.sql", k), Line: 2})
		}
		r.Changes = append(r.Changes, c)
	}
	var b strings.Builder
	if err := r.WriteMarkdown(&b, "https://git.example/shop/blob/main"); err != nil {
		t.Fatal(err)
	}
	text := b.String()
	if len(text) > 65536 {
		t.Errorf("the comment has %d bytes, which is more than GitHub accepts", len(text))
	}
	if !strings.HasPrefix(text, Marker+"\n### 1000 breaking changes") || !strings.Contains(text, "This comment was truncated") {
		t.Errorf("the comment does not say that it is cut: %s …", text[:200])
	}
	if strings.Count(text, "<details>") != strings.Count(text, "</details>") {
		t.Error("a part is not closed")
	}
}

func TestWriteMarkdown_escapes(t *testing.T) {
	r := &Report{
		Changes: []Change{{Kind: ExpressionChanged, Level: Changed, Table: "t", Column: "c", Was: "a || `b`", Now: "<b>", Path: "a b.sql", Line: 3, Uses: []string{"<i>[x]"}}},
		Uses:    []Use{{Kind: "dashboard", Name: "<i>[x]", URL: "javascript:alert(1)", Owners: []string{"*Ann*"}}},
	}
	var b strings.Builder
	if err := r.WriteMarkdown(&b, "https://git.example"); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"`` a \\|\\| `b` `` → `<b>`", "https://git.example/a%20b.sql#L3", "- dashboard &lt;i&gt;\\[x\\]\n", `**\*Ann\***`} {
		if !strings.Contains(b.String(), want) {
			t.Errorf("%s is missing in\n%s", want, b.String())
		}
	}
}
