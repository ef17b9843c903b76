package main

import (
	"errors"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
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

// withoutRisingValue returns a line as it is recorded today. The first two records have the values of all constants.
func withoutRisingValue(line string) string {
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
			if _, stays := slices.BinarySearch(now, withoutRisingValue(line)); !stays && !slices.Contains(known, line) {
				t.Errorf("no longer offered: %s", line)
			}
		}
	})
}
