// Package calendar keeps the set of days on which something has happened, such as the runs of a job. The set takes at
// most 100 bytes, and does not depend on the order in which days are added.
package calendar

import (
	"iter"
	"strings"
	"time"

	"headwater/graph/codec"
)

// A Day is a number of days since 1970, in UTC.
type Day int32

// DayLength is the length of a day in nanoseconds.
const DayLength = int64(24 * time.Hour)

// DayOf returns the day of a time in nanoseconds since 1970.
func DayOf(t int64) Day { return Day(max(t, 0) / DayLength) }

// Start returns the first nanosecond of the day.
func (d Day) Start() int64 { return int64(d) * DayLength }

// maxBytes limits a set to its newest 800 days, which hold three runs of a yearly job.
const maxBytes = 100

// Days is an immutable set of days. The zero value is empty, and equal sets are equal values.
type Days struct {
	// Bits has a bit for each day from Offset*8 on. Its first and last bytes are not zero.
	Offset uint32
	Bits   string
}

// IsZero reports whether the set is empty.
func (s Days) IsZero() bool { return s.Bits == "" }

// Has reports whether a day is in the set.
func (s Days) Has(d Day) bool {
	i := int(d/8) - int(s.Offset)
	return d >= 0 && i >= 0 && i < len(s.Bits) && s.Bits[i]&(1<<(d%8)) != 0
}

// With returns the set with a day added.
func (s Days) With(d Day) Days {
	if s.Has(d) {
		return s
	}
	return s.Union(Days{Offset: uint32(d / 8), Bits: string([]byte{1 << (d % 8)})})
}

// Union returns the days of both sets.
func (s Days) Union(o Days) Days {
	if s.contains(o) {
		return s
	}
	var bits [maxBytes]byte
	first := max(int(s.Offset)+len(s.Bits), int(o.Offset)+len(o.Bits)) - maxBytes
	for _, set := range [...]Days{s, o} {
		for i := range len(set.Bits) {
			if at := int(set.Offset) + i - first; at >= 0 {
				bits[at] |= set.Bits[i]
			}
		}
	}
	trimmed := strings.TrimLeft(string(bits[:]), "\x00")
	return Days{Offset: uint32(first + maxBytes - len(trimmed)), Bits: trimmed}
}

func (s Days) contains(o Days) bool {
	for i := range len(o.Bits) {
		at := int(o.Offset) + i - int(s.Offset)
		if at < 0 || at >= len(s.Bits) || o.Bits[i]&^s.Bits[at] != 0 {
			return false
		}
	}
	return true
}

// All iterates over the days in order.
func (s Days) All() iter.Seq[Day] {
	return func(yield func(Day) bool) {
		for d := Day(s.Offset * 8); d < s.end(); d++ {
			if s.Has(d) && !yield(d) {
				return
			}
		}
	}
}

func (s Days) end() Day { return Day(int(s.Offset)+len(s.Bits)) * 8 }

// First returns the earliest day, or 0 if there is none.
func (s Days) First() Day {
	for d := range s.All() {
		return d
	}
	return 0
}

// Last returns the latest day, or 0 if there is none.
func (s Days) Last() Day {
	for d := s.end() - 1; d >= Day(s.Offset*8); d-- {
		if s.Has(d) {
			return d
		}
	}
	return 0
}

// Count returns how many days the set has after one day, up to and including another.
func (s Days) Count(after, through Day) (n int) {
	for d := max(after+1, Day(s.Offset*8)); d <= through && d < s.end(); d++ {
		if s.Has(d) {
			n++
		}
	}
	return n
}

// Code encodes or decodes a set.
func Code(c *codec.Coder, s *Days) {
	codec.Small(c, &s.Offset)
	c.String(&s.Bits)
	if len(s.Bits) > maxBytes {
		c.Fail()
	}
}
