package pattern

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"headwater/internal/identity/wildcard"
)

func TestIndexMissesNoPattern(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	word := func(letters string) string {
		text := make([]byte, 1+random.IntN(7))
		for i := range text {
			text[i] = letters[random.IntN(len(letters))]
		}
		return string(text)
	}
	var patterns []Pattern
	for range 200 {
		patterns = append(patterns, Pattern{Name: word("ab*")})
	}
	s := NewSet(patterns...)
	for range 200 {
		name := word("ab")
		var want []int
		for i, p := range patterns {
			if wildcard.Match(p.Name, name) {
				want = append(want, i)
			}
		}
		if got := slices.Collect(s.Matching(store("kafka://k:9092", name), nil)); !slices.Equal(got, want) {
			t.Fatalf("%s matches %v, want %v", name, got, want)
		}
	}
}

func TestIndexLeavesFewCandidates(t *testing.T) {
	var patterns []Pattern
	for i := range 1000 {
		patterns = append(patterns, Pattern{Name: fmt.Sprintf("dw.*_bak%d*", i)})
	}
	if got := NewSet(patterns...).indexFor(store("hive://h:9083", "dw.orders")).candidates("dw.orders"); len(got) > 0 {
		t.Errorf("%d candidates", len(got))
	}
}
