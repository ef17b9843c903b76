package packed

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"

	"headwater/graph"
)

// Counts say how many contributions refer to each column of a data store, so that listing its columns need not read the
// rows of all its readers. They are a sequence of spellings, each followed by a signed varint. Changes are counts too,
// which are added without reading the stored ones.
type Counts []byte

// Append appends a count.
func (c Counts) Append(display string, n int64) Counts {
	return binary.AppendVarint(appendText(c, display), n)
}

// Each calls f with the counts in their order. display is a part of c.
func (c Counts) Each(f func(display []byte, n int64)) error {
	for in := (reader{rest: c}); len(in.rest) > 0; {
		display := in.take(in.count())
		n, size := binary.Varint(in.rest)
		if size <= 0 {
			return fmt.Errorf("counts of columns of %d bytes: %w", len(c), graph.ErrFormat)
		}
		in.take(size)
		f(display, n)
	}
	return nil
}

// Sum returns the counts with each spelling once, sorted, and without those that add up to zero.
func (c Counts) Sum() (Counts, error) {
	type count struct {
		display []byte
		n       int64
	}
	all := make([]count, 0, 32)
	if err := c.Each(func(display []byte, n int64) { all = append(all, count{display, n}) }); err != nil {
		return nil, err
	}
	slices.SortFunc(all, func(a, b count) int { return bytes.Compare(a.display, b.display) })
	sum, n := make(Counts, 0, min(len(c), 256)), int64(0)
	for i, one := range all {
		n += one.n
		if i+1 < len(all) && bytes.Equal(one.display, all[i+1].display) {
			continue
		}
		if n != 0 {
			sum = sum.Append(string(one.display), n)
		}
		n = 0
	}
	return sum, nil
}
