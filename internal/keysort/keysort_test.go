package keysort

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"
)

func TestSortEqualsStableSort(t *testing.T) {
	type item struct {
		value    float64
		minor    uint32
		position int
	}
	r := rand.New(rand.NewPCG(1, 2))
	for _, length := range []int{0, 1, 2, 5000} {
		var got []item
		for i := range length {
			got = append(got, item{float64(r.IntN(21)-10) / 3, r.Uint32() >> r.IntN(40), i})
		}
		want := slices.Clone(got)
		slices.SortStableFunc(want, func(a, b item) int {
			return cmp.Or(cmp.Compare(b.value, a.value), cmp.Compare(a.minor, b.minor))
		})
		Sort(got, func(x item) (uint64, uint32) { return Descending(x.value), x.minor })
		if !slices.Equal(got, want) {
			t.Errorf("%d items are in the wrong order", length)
		}
	}
}
