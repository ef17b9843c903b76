// Package codec encodes and decodes values in a compact binary form: variable-length integers, strings and lists
// prefixed with their length, and no field names.
//
// A value's fields are listed once, in a function that takes a [Coder]. The same function encodes and decodes, so the two
// directions cannot drift apart:
//
//	func codePoint(c *codec.Coder, p *Point) {
//		c.Int(&p.X)
//		c.String(&p.Label)
//	}
package codec

import (
	"encoding/binary"
	"strings"
)

// A Coder encodes fields by appending them to a buffer, or decodes them from one. Encoding never modifies the value, so a
// value may be encoded by several goroutines at once. After a failed decode all further calls leave zero values; check
// [Coder.Done] at the end.
type Coder struct {
	buf              []byte
	decoding, failed bool
	// text, if shared, is a copy of the input that ends where buf ends.
	shared   bool
	text     string
	interned map[string]string
	uuids    strings.Builder
}

// Encoder returns a Coder that appends to dst.
func Encoder(dst []byte) Coder { return Coder{buf: dst} }

// Decoder returns a Coder that reads b. Byte slices that it decodes are parts of b; strings are copies.
func Decoder(b []byte) Coder { return Coder{buf: b, decoding: true} }

// ShareStrings makes the strings that follow share one copy of the rest of the input. That saves allocations where most of
// the input is text, and keeps all of it in memory for as long as one of the strings is.
func (c *Coder) ShareStrings() { c.shared = true }

// Decoding reports whether c decodes.
func (c *Coder) Decoding() bool { return c.decoding }

// Buffer returns what has been encoded, or what is left to decode.
func (c *Coder) Buffer() []byte { return c.buf }

// Append appends bytes that are already encoded.
func (c *Coder) Append(b []byte) { c.buf = append(c.buf, b...) }

// Fail marks the input as malformed.
func (c *Coder) Fail() { c.failed, c.buf = true, nil }

// Failed reports whether the input was malformed.
func (c *Coder) Failed() bool { return c.failed }

// Done reports whether the input was well-formed and has been read to its end.
func (c *Coder) Done() bool { return !c.failed && len(c.buf) == 0 }

// Take cuts n bytes off the input, or fails and returns nil if there are fewer.
func (c *Coder) Take(n uint64) []byte {
	if n > uint64(len(c.buf)) {
		c.Fail()
		return nil
	}
	b := c.buf[:n:n]
	c.buf = c.buf[n:]
	return b
}

// Uint codes an unsigned integer.
func (c *Coder) Uint(v *uint64) {
	if !c.decoding {
		c.buf = binary.AppendUvarint(c.buf, *v)
		return
	}
	*v = c.next()
}

// next decodes an unsigned integer.
func (c *Coder) next() uint64 {
	if len(c.buf) > 0 && c.buf[0] < 1<<7 { // by far the most frequent case
		x := uint64(c.buf[0])
		c.buf = c.buf[1:]
		return x
	}
	x, n := binary.Uvarint(c.buf)
	if n <= 0 {
		c.Fail()
		return 0
	}
	c.buf = c.buf[n:]
	return x
}

// Int64 codes a signed integer; small magnitudes take fewer bytes.
func (c *Coder) Int64(v *int64) {
	if !c.decoding {
		c.buf = binary.AppendVarint(c.buf, *v)
		return
	}
	x := c.next()
	*v = int64(x>>1) ^ -int64(x&1)
}

// Int codes an int as [Coder.Int64] does.
func (c *Coder) Int(v *int) {
	x := int64(*v)
	if c.Int64(&x); c.decoding {
		*v = int(x)
	}
}

// Near codes v as its difference from base, which the decoder must know as well.
func (c *Coder) Near(v *int64, base int64) {
	x := *v - base
	if c.Int64(&x); c.decoding {
		*v = base + x
	}
}

// Fixed codes v in 8 bytes, whatever its value.
func (c *Coder) Fixed(v *int64) {
	if !c.decoding {
		c.buf = binary.BigEndian.AppendUint64(c.buf, uint64(*v))
		return
	}
	if b := c.Take(8); b != nil {
		*v = int64(binary.BigEndian.Uint64(b))
	}
}

// Bool codes a bool. Decoding fails for anything but 0 and 1.
func (c *Coder) Bool(v *bool) {
	var x uint64
	if *v {
		x = 1
	}
	if c.Uint(&x); c.decoding {
		if x > 1 {
			c.Fail()
		}
		*v = x == 1
	}
}

// Bytes codes a byte slice; an empty one is decoded as nil.
func (c *Coder) Bytes(v *[]byte) {
	n := uint64(len(*v))
	if c.Uint(&n); !c.decoding {
		c.buf = append(c.buf, *v...)
		return
	}
	if *v = nil; n > 0 {
		*v = c.Take(n)
	}
}

// String codes a string.
func (c *Coder) String(v *string) {
	n := uint64(len(*v))
	if c.Uint(&n); !c.decoding {
		c.buf = append(c.buf, *v...)
		return
	}
	*v = ""
	switch {
	case n == 0:
	case !c.shared:
		*v = string(c.Take(n))
	case n > uint64(len(c.buf)):
		c.Fail()
	default:
		if c.text == "" {
			c.text = string(c.buf)
		}
		*v = c.text[len(c.text)-len(c.buf):][:n]
		c.buf = c.buf[n:]
	}
}

// Interned codes a string that the input is likely to repeat: equal strings are decoded into one.
func (c *Coder) Interned(v *string) {
	if !c.decoding {
		c.String(v)
		return
	}
	n := c.next()
	if n == 0 {
		*v = ""
		return
	}
	b := c.Take(n)
	s, ok := c.interned[string(b)]
	if !ok {
		if c.interned == nil {
			c.interned = map[string]string{}
		}
		s = string(b)
		c.interned[s] = s
	}
	*v = s
}

// Array codes the bytes of a fixed-size array without a length: v is a slice of the whole array.
func (c *Coder) Array(v []byte) {
	if c.decoding {
		copy(v, c.Take(uint64(len(v))))
	} else {
		c.buf = append(c.buf, v...)
	}
}

// Small codes an integer of a narrow type. Decoding fails if the value does not fit the type.
func Small[T ~uint8 | ~uint16 | ~uint32](c *Coder, v *T) {
	x := uint64(*v)
	if c.Uint(&x); !c.decoding {
		return
	}
	if uint64(T(x)) != x {
		c.Fail()
		x = 0
	}
	*v = T(x)
}

// List codes a slice, calling each for every element. minSize is the fewest bytes that an element takes when encoded: a
// length that the input cannot hold is refused before memory is allocated for it. An empty slice is decoded as nil.
func List[T any](c *Coder, s *[]T, minSize int, each func(*Coder, *T)) {
	n := uint64(len(*s))
	c.Uint(&n)
	if !c.decoding {
		for i := range *s {
			each(c, &(*s)[i])
		}
		return
	}
	*s = nil
	if n == 0 {
		return
	}
	if n > uint64(len(c.buf)/minSize) {
		c.Fail()
		return
	}
	// Elements may be many times larger in memory than in the input, so memory grows as they are read.
	const initial = 256
	list := make([]T, 0, min(n, initial))
	for range n {
		var v T
		list = append(list, v)
		if each(c, &list[len(list)-1]); c.failed {
			return
		}
	}
	*s = list
}

// Strings codes a slice of strings.
func Strings(c *Coder, s *[]string) { List(c, s, 1, (*Coder).String) }
