package calendar

import (
	"math/rand/v2"
	"slices"
	"testing"

	"headwater/graph/codec"
)

func TestSetHasItsNewestDaysInAnyOrder(t *testing.T) {
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 1))
		var days []Day
		var shuffled, sorted, decoded Days
		for range 1 + random.IntN(40) {
			day := Day(random.IntN(1200))
			days, shuffled = append(days, day), shuffled.With(day)
		}
		slices.Sort(days)
		for _, day := range days {
			sorted = sorted.With(day)
		}
		encoder := codec.Encoder(nil)
		Code(&encoder, &sorted)
		decoder := codec.Decoder(encoder.Buffer())
		Code(&decoder, &decoded)

		last := days[len(days)-1]
		want := slices.DeleteFunc(slices.Compact(days), func(d Day) bool { return d/8 <= last/8-maxBytes })
		if got := slices.Collect(shuffled.All()); !slices.Equal(got, want) || shuffled != sorted || decoded != sorted {
			t.Fatalf("seed %d: got %v, want %v", seed, got, want)
		}
		if sorted.First() != want[0] || sorted.Last() != last || sorted.Count(want[0], last) != len(want)-1 {
			t.Fatalf("seed %d: %v has the wrong ends or count", seed, want)
		}
	}
}
