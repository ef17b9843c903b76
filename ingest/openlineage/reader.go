package openlineage

import (
	"bytes"
	"encoding/binary"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"headwater/graph"
)

// A reader walks the tokens of one message. Errors are sticky, so callers can read on without checking each step. err
// is set if the message is not JSON and ends everything. fault is set if a value is not of the expected form, and lasts
// until takeFault has skipped the value that it invalidates. While either is set nothing is read, loops over nextMember
// and nextElement end, and values are zero.
type reader struct {
	d      *jsontext.Decoder
	body   []byte
	region string
	err    error
	fault  *fault
	// ignored are the faults of values without which a facet could be read; see ignoreFault.
	ignored []*fault
	// noPaths skips building paths, which costs time: further faults are only counted.
	noPaths bool
	// from and to are the offsets of the last token or value; name is the name of the last member.
	from, to int
	name     []byte
	// recent caches strings by hash, so that those which messages repeat are stored once; arena is the block that short
	// strings are allocated from.
	recent *[128]string
	arena  *strings.Builder
	schema schema // reused from one schema facet to the next
}

// A fault is a value that is not of the expected form.
type fault struct {
	path   string
	offset int64
	reason string
}

func (r *reader) open(body []byte, region string) {
	r.body, r.region = body, region
	in := bytes.NewBuffer(body) // jsontext reads a bytes.Buffer without copying it
	if r.d == nil {
		r.d = jsontext.NewDecoder(in, jsontext.AllowDuplicateNames(true))
		r.recent, r.arena = new([128]string), new(strings.Builder)
	} else {
		r.d.Reset(in, jsontext.AllowDuplicateNames(true))
	}
}

func (r *reader) failed() bool { return r.err != nil || r.fault != nil }

// token reads the next token and returns its first byte, '0' for a number, or 0 if nothing can be read. The token is
// r.body[r.from:r.to].
func (r *reader) token() byte {
	if r.failed() {
		return 0
	}
	i := int(r.d.InputOffset())
	if _, err := r.d.ReadToken(); err != nil {
		r.err = err
		return 0
	}
	r.to = int(r.d.InputOffset())
	for r.body[i] <= ' ' || r.body[i] == ',' || r.body[i] == ':' {
		i++
	}
	r.from = i
	if c := r.body[i]; c > '9' || c == '"' {
		return c
	}
	return '0'
}

// kind returns the kind of the next value without reading it, or 0 if nothing can be read.
func (r *reader) kind() jsontext.Kind {
	if r.failed() {
		return 0
	}
	k := r.d.PeekKind()
	if k == jsontext.KindInvalid {
		r.token()
		if r.err == nil {
			r.err = io.ErrUnexpectedEOF
		}
		return 0
	}
	return k
}

// value reads the next value and returns it as it was sent, nil if it is null.
func (r *reader) value() []byte {
	if r.failed() {
		return nil
	}
	v, err := r.d.ReadValue()
	if err != nil {
		r.err = err
		return nil
	}
	r.to = int(r.d.InputOffset())
	r.from = r.to - len(v)
	if len(v) == len("null") && v[0] == 'n' {
		return nil
	}
	return v
}

func (r *reader) skip() { r.value() }

// object enters the next value if it is an object. It returns false for null; anything else is a fault.
func (r *reader) object() bool {
	k := r.token()
	if k != '{' && k != 'n' {
		r.wrongType(k, "an object")
	}
	return k == '{'
}

// array enters the next value if it is an array. It returns false for null; anything else is a fault.
func (r *reader) array() bool {
	k := r.token()
	if k != '[' && k != 'n' {
		r.wrongType(k, "an array")
	}
	return k == '['
}

// nextMember reads the name of the object's next member into r.name, which must not be changed. At the end of the
// object it leaves it and returns false.
func (r *reader) nextMember() bool {
	if r.token() != '"' {
		return false
	}
	r.name = r.unquoted()
	return r.err == nil
}

// nextElement reports whether the array has another element. At the end of the array it leaves it and returns false.
func (r *reader) nextElement() bool {
	switch r.kind() {
	case 0:
		return false
	case ']':
		r.token()
		return false
	}
	return true
}

// unquoted returns the string that was just read. It must not be changed.
func (r *reader) unquoted() []byte {
	v := r.body[r.from:r.to]
	if bytes.IndexByte(v, '\\') < 0 {
		return v[1 : len(v)-1]
	}
	b, err := jsontext.AppendUnquote(nil, v)
	if err != nil {
		r.err = err
	}
	return b
}

// str reads a string; null reads as "".
func (r *reader) str() string {
	switch k := r.token(); k {
	case '"':
		return r.intern(r.unquoted())
	case 'n':
	default:
		r.wrongType(k, "a string")
	}
	return ""
}

// stringMember reads the current member into v if it has the given name, and skips it otherwise.
func (r *reader) stringMember(fatalFirst string, v *string) {
	if string(r.name) == fatalFirst {
		*v = r.str()
	} else {
		r.skip()
	}
}

// boolean reads true or false; null reads as false.
func (r *reader) boolean() bool {
	switch k := r.token(); k {
	case 't':
		return true
	case 'f', 'n':
	default:
		r.wrongType(k, "true or false")
	}
	return false
}

// integer reads a number. null, and a number that does not fit an int32, reads as 0.
func (r *reader) integer() int {
	switch k := r.token(); k {
	case '0':
		f, err := strconv.ParseFloat(string(r.body[r.from:r.to]), 64)
		if err != nil || f < -1<<31 || f > 1<<31 {
			return 0
		}
		return int(f)
	case 'n':
	default:
		r.wrongType(k, "a number")
	}
	return 0
}

// An untypedString is a value that should be a string. It is checked by required or optional once its object has ended,
// because the object may repeat the key with a valid value.
type untypedString struct {
	s    string
	kind byte // the token's first byte; 0 if absent or null
	at   int
}

func (r *reader) untyped() untypedString {
	depth := r.d.StackDepth()
	var t untypedString
	t.kind = r.token()
	t.at = r.from
	switch t.kind {
	case '"':
		t.s = r.intern(r.unquoted())
	case 'n':
		t.kind = 0
	case '{', '[':
		r.skipToDepth(depth)
	}
	return t
}

// required returns the string that the object that just ended must have under key.
func (r *reader) required(t untypedString, key string) string {
	s := r.optional(t, key)
	if s == "" && !r.failed() {
		at, reason := t.at, "is empty"
		if t.kind == 0 {
			at, reason = int(r.d.InputOffset()), "is missing"
		}
		r.fault = &fault{r.path() + "." + key, int64(at), reason}
	}
	return s
}

// optional returns the string that the object that just ended may have under key.
func (r *reader) optional(t untypedString, key string) string {
	switch {
	case r.failed():
		return ""
	case t.kind != 0 && t.kind != '"':
		r.fault = &fault{r.path() + "." + key, int64(t.at), "must be a string, not " + kindName(t.kind)}
		return ""
	case len(t.s) > graph.MaxName:
		r.fault = &fault{r.path() + "." + key, int64(t.at), tooLong(len(t.s))}
		return ""
	}
	return t.s
}

func tooLong(n int) string {
	return fmt.Sprintf("has %d bytes; the maximum is %d", n, graph.MaxName)
}

// wrongType records that the last token, which began with k, is not what was expected.
func (r *reader) wrongType(k byte, want string) {
	if !r.failed() {
		r.fault = &fault{r.path(), int64(r.from), "must be " + want + ", not " + kindName(k)}
	}
}

// fail records a fault in the value that was just read.
func (r *reader) fail(reason string) {
	if !r.failed() {
		r.fault = &fault{r.path(), int64(r.from), reason}
	}
}

// takeFault returns and clears the fault, if there is one, after skipping the rest of the value that it invalidates.
// depth is the nesting depth of the object or array that holds that value.
func (r *reader) takeFault(depth int) *fault {
	f := r.fault
	r.fault = nil
	if f != nil {
		r.skipToDepth(depth)
	}
	return f
}

// ignoreFault continues after a malformed value of a facet, which is read without it. depth is that of takeFault.
func (r *reader) ignoreFault(depth int) (ignored bool) {
	if r.fault == nil {
		return false
	}
	f := r.takeFault(depth)
	f.reason += "; the rest of the facet counts"
	r.ignored = append(r.ignored, f)
	return true
}

// skipToDepth reads on until only depth objects and arrays are open.
func (r *reader) skipToDepth(depth int) {
	for r.err == nil && r.d.StackDepth() > depth {
		r.token()
	}
}

// intern returns b as a string that does not share memory with the message.
func (r *reader) intern(b []byte) string {
	n := len(b)
	if n == 0 {
		return ""
	}
	if n > 128 {
		return string(b)
	}
	var head, tail uint64
	if n >= 8 {
		head, tail = binary.LittleEndian.Uint64(b), binary.LittleEndian.Uint64(b[n-8:])
	} else {
		for _, c := range b {
			head = head<<8 | uint64(c)
		}
	}
	const prime1, prime2 = 0x9e3779b185ebca87, 0xc2b2ae3d27d4eb4f
	h := (head ^ tail*prime1 ^ uint64(n)) * prime2
	s := &r.recent[h>>57]
	if *s != string(b) {
		const chunk = 512
		if r.arena.Cap()-r.arena.Len() < n {
			r.arena = new(strings.Builder)
			r.arena.Grow(chunk)
		}
		at := r.arena.Len()
		r.arena.Write(b)
		*s = r.arena.String()[at:]
	}
	return *s
}

func kindName(k byte) string {
	switch k {
	case 'n':
		return "null"
	case 't', 'f':
		return "a boolean"
	case '"':
		return "a string"
	case '0':
		return "a number"
	case '{':
		return "an object"
	case '[':
		return "an array"
	}
	return "not JSON"
}

// end checks that nothing follows the event.
func (r *reader) end() {
	if r.err != nil {
		return
	}
	if _, err := r.d.ReadToken(); err != io.EOF {
		r.err = errors.Join(errTrailing, err)
	}
}

var errTrailing = errors.New("unexpected data after the event")
