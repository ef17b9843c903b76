package runuse

import (
	"slices"
	"strings"
	"time"
)

// DayColumns are the usual names of a column that partitions a table by day.
var DayColumns = []string{"dt", "ds", "pt", "p_date", "partition_date", "event_date", "date", "day"}

// ParseDay parses the usual spellings of a day.
func ParseDay(text string) (time.Time, bool) {
	for _, layout := range [...]string{time.DateOnly, "20060102", "2006/01/02"} {
		if len(text) != len(layout) {
			continue
		}
		if t, err := time.Parse(layout, text); err == nil {
			return t, true
		}
	}
	return time.Time{}, false
}

// A Partition is the parsed name of one. The empty one is a whole data store, or an unknown part of it.
type Partition []dimension

// A dimension has the values of a column from one through another. The column is empty if the name has none.
type dimension struct {
	column, from, through string
	isDay                 bool
}

// Parse parses a name such as dt=2026-03-01/region=eu, dt=2026-03-01.. or 2026-03-01.
func Parse(name string) (p Partition) {
	if name == "" {
		return nil
	}
	if !strings.Contains(name, "=") {
		return Partition{newDimension("", name)}
	}
	for part := range strings.SplitSeq(name, "/") {
		column, value, _ := strings.Cut(part, "=")
		p = append(p, newDimension(strings.ToLower(column), value))
	}
	return p
}

func newDimension(column, value string) dimension {
	first, last, isRange := strings.Cut(value, "..")
	if !isRange {
		last = first
	}
	end := func(text, open string) (string, bool) {
		if text == "" {
			return open, isRange
		}
		t, ok := ParseDay(text)
		return t.Format(time.DateOnly), ok
	}
	from, fromOK := end(first, "0000")
	through, throughOK := end(last, "9999")
	if fromOK && throughOK {
		return dimension{column, from, through, true}
	}
	value = strings.TrimLeft(value, "0") // hour=07 is hour=7
	return dimension{column, value, value, false}
}

func (d dimension) isComparable(o dimension) bool {
	return d.isDay == o.isDay && (d.column == o.column || d.isDay && (d.column == "" || o.column == ""))
}

// Overlaps reports whether two partitions can have rows in common, and whether their names show that they do.
func (p Partition) Overlaps(o Partition) (can, shown bool) {
	for _, a := range p {
		for _, b := range o {
			if !a.isComparable(b) {
				continue
			}
			if a.through < b.from || b.through < a.from {
				return false, false
			}
			shown = true
		}
	}
	return true, shown
}

// Contains reports whether all rows of o are in p.
func (p Partition) Contains(o Partition) bool {
	for _, a := range p {
		within := func(b dimension) bool { return a.isComparable(b) && a.from <= b.from && b.through <= a.through }
		if !slices.ContainsFunc(o, within) {
			return false
		}
	}
	return true
}

// Day returns the day of a partition as 2026-03-01, with its column. Both are empty if it has none.
func (p Partition) Day() (column, day string) {
	for _, d := range p {
		if d.isDay && d.from == d.through {
			return d.column, d.from
		}
	}
	return "", ""
}
