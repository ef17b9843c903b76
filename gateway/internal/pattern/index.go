package pattern

import (
	"slices"
	"strings"

	"headwater/internal/identity/dated"
)

// A trigram is three bytes in a row.
type trigram [3]byte

func trigramAt(text string, i int) trigram { return trigram{text[i], text[i+1], text[i+2]} }

// An index finds the few patterns that a name may match. Each spelling is listed under one trigram that such a name must have.
type index struct {
	all       []spellings
	byTrigram map[trigram][]int
	// others has the patterns with a name too short for that, in order.
	others []int
	// every has all patterns, in order.
	every []int
}

func newIndex(all []spellings) *index {
	x := &index{all: all, byTrigram: map[trigram][]int{}}
	counts := map[trigram]int{}
	for _, s := range all {
		for _, t := range slices.Concat(trigramsOf(s[0].Name), trigramsOf(s[1].Name)) {
			counts[t]++
		}
	}
	for i, s := range all {
		x.every = append(x.every, i)
		for _, p := range slices.Compact([]string{s[0].Name, s[1].Name}) {
			if own := trigramsOf(p); len(own) > 0 {
				rarest := slices.MinFunc(own, func(a, b trigram) int { return counts[a] - counts[b] })
				x.byTrigram[rarest] = append(x.byTrigram[rarest], i)
			} else {
				x.others = append(x.others, i)
			}
		}
	}
	x.others = slices.Clip(slices.Compact(x.others))
	return x
}

// trigramsOf returns the trigrams of a pattern that have no wildcard.
func trigramsOf(pattern string) (all []trigram) {
	for part := range strings.SplitSeq(pattern, "*") {
		for i := range len(part) - 2 {
			all = append(all, trigramAt(part, i))
		}
	}
	return all
}

// candidates returns, in order, the indexes of some patterns among which are all that match a folded name. The caller must not
// change them.
func (x *index) candidates(name string) []int {
	if dated.OmitsDates(name) { // it lacks the trigrams of its dates
		return x.every
	}
	found := x.others
	for i := range len(name) - 2 {
		found = append(found, x.byTrigram[trigramAt(name, i)]...)
	}
	if len(found) == len(x.others) {
		return found
	}
	slices.Sort(found) // it is a copy, since others has no spare capacity
	return slices.Compact(found)
}
