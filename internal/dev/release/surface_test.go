package main

import (
	"errors"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// knownLosses returns the lines of a release's lost.txt, if it has one.
func knownLosses(t *testing.T, release string) []string {
	t.Helper()
	lines, err := readLines(filepath.Join(release, "lost.txt"))
	if !errors.Is(err, fs.ErrNotExist) {
		check(t, err)
	}
	return lines
}

var constantLine = regexp.MustCompile(`^(go \S+\.(\w+) const .*) = `)

// asRecordedToday returns a line as it is recorded today. The first two records have the values of all constants, and the first four
// the names of parameters where the compiler has named the results.
func asRecordedToday(line string) string {
	if at := strings.Index(line, " func("); at >= 0 && strings.Contains(line, "#rv") {
		return line[:at+1] + withoutNames(line[at+1:])
	}
	if m := constantLine.FindStringSubmatch(line); m != nil && rises(m[2]) {
		return m[1]
	}
	return line
}

func TestSurfaceStays(t *testing.T) {
	t.Parallel()
	c := newCluster(t)
	check(t, c.populate(inputs))
	_, err := c.answers(inputs) // some metrics appear with the first query
	check(t, err)
	now, err := surface(c, inputs)
	check(t, err)
	eachRelease(t, func(t *testing.T, release string) {
		offered, err := readLines(filepath.Join(release, "surface.txt"))
		check(t, err)
		known := knownLosses(t, release)
		for _, line := range offered {
			if _, stays := slices.BinarySearch(now, asRecordedToday(line)); !stays && !slices.Contains(known, line) {
				t.Errorf("no longer offered: %s", line)
			}
		}
	})
}
