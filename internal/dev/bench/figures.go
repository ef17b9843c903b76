package main

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A figure is a rate, a time or a size that a benchmark prints. Figures are read from the text, since that is all that the
// benchmarks of released revisions offer.
type figure struct {
	// label is the line up to the figure's unit, with # for its numbers. It identifies the figure.
	label  string
	isRate bool
	values []float64 // one for each round
}

// figures are in the order in which they were printed.
type figures []*figure

var (
	// decoration is what a line has beside its results: the verdict, the requirement, and the values behind a median.
	decoration = regexp.MustCompile(`^\s*(ok|MISSED)?\s+| \(required: .*\)$| \([\d. ]+\)`)
	number     = regexp.MustCompile(`\b\d+(\.\d+)?`)
	// measured matches a number with the unit of a rate, or else of a time or a size.
	measured = regexp.MustCompile(`\b(\d+(?:\.\d+)?)(?:((?: \w+)?(?:/s| per second| a second))| (?:µs|ms|s|bytes|KB|MiB|allocations))\b`)
)

// read adds the figures in the output of one round.
func (all *figures) read(output string) {
	seen := map[string]int{}
	for line := range strings.Lines(output) {
		if !strings.HasPrefix(line, " ") { // a heading
			continue
		}
		line = decoration.ReplaceAllString(strings.TrimRight(line, "\r\n"), "")
		for _, m := range measured.FindAllStringSubmatchIndex(line, -1) {
			value, _ := strconv.ParseFloat(line[m[2]:m[3]], 64) // the pattern admits only numbers
			label := number.ReplaceAllString(line[:m[1]], "#")
			// Lines for several sizes differ only in their numbers.
			if seen[label]++; seen[label] > 1 {
				label = fmt.Sprintf("%s [%d]", label, seen[label])
			}
			f := all.find(label)
			if f == nil {
				f = &figure{label: label, isRate: m[4] >= 0}
				*all = append(*all, f)
			}
			f.values = append(f.values, value)
		}
	}
}

func (all figures) find(label string) *figure {
	if i := slices.IndexFunc(all, func(f *figure) bool { return f.label == label }); i >= 0 {
		return all[i]
	}
	return nil
}

// maxLoss is by how much a figure may be worse than that of the other revision.
const maxLoss = 0.1

// compareFigures prints each figure beside that of another revision, and returns how many both have.
func (r *suite) compareFigures(before, now figures) (compared int) {
	for _, f := range now {
		other := before.find(f.label)
		if other == nil || median(other.values) == 0 {
			r.report("%s: %s, with nothing to compare it with", f.label, formatNumber(median(f.values)))
			continue
		}
		compared++
		ratio := median(f.values) / median(other.values)
		ok, bound := ratio <= 1+maxLoss, fmt.Sprintf("at most %.2f", 1+maxLoss)
		if f.isRate {
			ok, bound = ratio >= 1-maxLoss, fmt.Sprintf("at least %.2f", 1-maxLoss)
		}
		r.check(ok, bound, "%s: %s against %s, ratio %.2f", f.label, spread(f.values, "%g"), spread(other.values, "%g"), ratio)
	}
	return compared
}
