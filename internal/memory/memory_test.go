package memory

import (
	"math"
	"math/rand/v2"
	"testing"
)

func TestBudgetFollowsTheLimit(t *testing.T) {
	defer SetHeapLimit(math.MaxInt64)
	for limit, want := range map[int64]Share{
		math.MaxInt64: Total, 8 << 30: Total, 1500 << 20: Total / 2, 750 << 20: Total / 4, 1 << 20: Total / 16,
	} {
		if SetHeapLimit(limit); Total.Bytes() != int64(want) || Blocks.Bytes() != int64(Blocks/(Total/want)) {
			t.Errorf("limit %d: budget %d with %d for blocks, want %d", limit, Total.Bytes(), Blocks.Bytes(), want)
		}
	}
}

func TestCacheIsBoundedAndNeverStale(t *testing.T) {
	const share, hot = 16 << 10, -1
	var c Cache[int, int]
	latest, random := map[int]int{}, rand.New(rand.NewPCG(1, 1))
	c.Put(share, hot, 0, 0)
	for i := range 20_000 {
		switch key := random.IntN(100); random.IntN(10) {
		case 0:
			c.Delete(key)
			delete(latest, key)
		case 1: // too large to keep
			c.Put(share, key, i, share)
			delete(latest, key)
		case 2, 3, 4:
			c.Put(share, key, i, random.IntN(1000))
			latest[key] = i
		default:
			want, exists := latest[key]
			if got, ok := c.Get(key); ok && (!exists || got != want) {
				t.Fatalf("step %d: key %d has %d, want %d (%t)", i, key, got, want, exists)
			}
		}
		size := 0
		for _, generation := range []map[int]entry[int]{c.recent, c.older} {
			for _, e := range generation {
				size += e.size
			}
		}
		if _, ok := c.Get(hot); !ok || size > share {
			t.Fatalf("step %d: %d bytes; has the key in constant use: %t", i, size, ok)
		}
	}
}
