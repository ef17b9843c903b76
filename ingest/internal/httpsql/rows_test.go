package httpsql

import (
	"reflect"
	"strings"
	"testing"
)

func TestTextRows(t *testing.T) {
	const text = `{"data": [["a", "\\n", null], ["a", "\n", 1.50], null, [[1], true]]}`
	var page struct{ Data textRows }
	for end := range text {
		if decodePage(strings.NewReader(text[:end]), &page) == nil {
			t.Errorf("the truncated page %s was accepted", text[:end])
		}
	}
	want := textRows{{"a", `\n`, ""}, {"a", "\n", "1.50"}, {}, {"[1]", "true"}}
	if err := decodePage(strings.NewReader(text), &page); err != nil || !reflect.DeepEqual(page.Data, want) {
		t.Errorf("got %q, %v; want %q", page.Data, err, want)
	}
}
