package codec

import (
	"encoding/hex"
	"strings"
)

// UUIDs are decoded into blocks of memory that this many of them share. The first has its own, since most values have only
// one: that saves 0.2 s for a million events of runs.
const uuidsPerBlock = 16

// UUID codes the text of a UUID in 16 bytes. Encoding s must have succeeded with [ParseUUID].
func (c *Coder) UUID(s *string) {
	var id [16]byte
	if !c.decoding {
		ParseUUID(&id, *s)
		c.buf = append(c.buf, id[:]...)
		return
	}
	c.Array(id[:])
	text := formatUUID(&id)
	if c.uuids.Cap() > 0 && c.uuids.Cap()-c.uuids.Len() < len(text) {
		c.uuids = strings.Builder{}
		c.uuids.Grow(uuidsPerBlock * len(text))
	}
	start := c.uuids.Len()
	c.uuids.Write(text[:])
	*s = c.uuids.String()[start:]
}

// ParseUUID parses a UUID in its canonical lower-case form, the only one that decoding can restore, and reports whether s
// is one.
func ParseUUID(id *[16]byte, s string) bool {
	if len(s) != 36 || s[8] != '-' || s[13] != '-' || s[18] != '-' || s[23] != '-' {
		return false
	}
	var all byte
	for i, at := range [16]uint8{0, 2, 4, 6, 9, 11, 14, 16, 19, 21, 24, 26, 28, 30, 32, 34} {
		high, low := hexValues[s[at]], hexValues[s[at+1]]
		id[i], all = high<<4|low, all|high|low
	}
	return all < 16
}

// hexValues has the value of each lower-case hex digit, and 255 for other bytes. Each event encodes the IDs of all runs
// of its job again, and branches on random digits are slow.
var hexValues = func() (values [256]byte) {
	for c := range values {
		values[c] = byte(strings.IndexByte("0123456789abcdef", byte(c)))
	}
	return values
}()

func formatUUID(id *[16]byte) (b [36]byte) {
	at := 0
	for i, n := range [...]int{4, 2, 2, 2, 6} {
		if i > 0 {
			b[at] = '-'
			at++
		}
		from := [...]int{0, 4, 6, 8, 10}[i]
		at += hex.Encode(b[at:], id[from:from+n])
	}
	return b
}
