package api

import (
	"context"
	"encoding/binary"
	"math/bits"
	"slices"
	"strconv"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2/ast"

	"headwater/graph"
)

// A jsonWriter builds the JSON of the value of one field of Query, byte for byte as the executor would write it.
//
// It has a method for each Go type of a leaf in the schema. The writers in writers_generated.go call the one whose
// parameter has the type of the field: to use another type, add a method here and list it in internal/writergen.
type jsonWriter struct {
	op  *graphql.OperationContext
	buf []byte
	// path leads from the field of Query to the value being written. Errors report it.
	path []pathStep
	// failed is set when a field that must not be null has no value. The closest enclosing value that may be null then
	// becomes null (see nullable). Writing continues nevertheless, so that all errors are reported.
	failed bool

	// The columns of a table share their timestamps, so the text of the last one is kept.
	lastTime     Time
	lastTimeText []byte
}

// A pathStep leads to a field of an object or, if field is nil, to an element of a list.
type pathStep struct {
	field *ast.Field
	index int
}

// reset prepares the writer for a new value and keeps its buffers.
func (w *jsonWriter) reset(op *graphql.OperationContext) {
	*w = jsonWriter{op: op, buf: w.buf[:0], path: w.path[:0], lastTimeText: w.lastTimeText[:0]}
}

func (w *jsonWriter) enterField(f *ast.Field) { w.path = append(w.path, pathStep{field: f}) }
func (w *jsonWriter) leave()                  { w.path = w.path[:len(w.path)-1] }

// enterElement begins element i of a list. It makes room for the element first, because append alone grows a long
// buffer by only a quarter and would copy it often.
func (w *jsonWriter) enterElement(i int) {
	w.path = append(w.path, pathStep{index: i})
	if cap(w.buf)-len(w.buf) < 1024 {
		w.buf = slices.Grow(w.buf, len(w.buf)+1024)
	}
	w.comma(i)
}

// fieldContext returns the context that gqlgen would pass to a resolver of the value being written. ctx is the context
// of the field of Query.
func (w *jsonWriter) fieldContext(ctx context.Context) context.Context {
	for _, step := range w.path {
		fc := &graphql.FieldContext{Field: graphql.CollectedField{Field: step.field}}
		if step.field == nil {
			fc.Index = &step.index
		}
		ctx = graphql.WithFieldContext(ctx, fc)
	}
	return ctx
}

// fail reports why the field being written has no value. ctx is the result of fieldContext.
func (w *jsonWriter) fail(ctx context.Context, err error) {
	w.op.Error(ctx, graphql.AddFieldLocationToError(ctx, err))
	w.failed = true
}

// nullable calls write, and replaces what it wrote by null if it failed.
func (w *jsonWriter) nullable(write func()) {
	start, failed := len(w.buf), w.failed
	w.failed = false
	if write(); w.failed {
		w.buf = w.buf[:start]
		w.null()
	}
	w.failed = failed
}

func (w *jsonWriter) raw(s string)    { w.buf = append(w.buf, s...) }
func (w *jsonWriter) byte(c byte)     { w.buf = append(w.buf, c) }
func (w *jsonWriter) null()           { w.buf = append(w.buf, "null"...) }
func (w *jsonWriter) bool(v bool)     { w.buf = strconv.AppendBool(w.buf, v) }
func (w *jsonWriter) int(v int)       { w.buf = strconv.AppendInt(w.buf, int64(v), 10) }
func (w *jsonWriter) float(v float64) { w.buf = strconv.AppendFloat(w.buf, v, 'f', -1, 64) }

func (w *jsonWriter) serviceUse(u ServiceUse) { w.string(string(u)) }
func (w *jsonWriter) changeKind(k ChangeKind) { w.string(string(k)) }

func (w *jsonWriter) probeVerdict(v *ProbeVerdict) { writeEnum(w, v) }
func (w *jsonWriter) exposure(e *Exposure)         { writeEnum(w, e) }

func (w *jsonWriter) authority(a *Authority) { writeEnum(w, a) }
func (w *jsonWriter) facts(list []Fact)      { writeLeaves(w, list, func(f Fact) { w.string(string(f)) }) }

func (w *jsonWriter) declarationKind(k graph.DeclarationKind) { w.string(k.String()) }

// comma separates element i of a list from the one before.
func (w *jsonWriter) comma(i int) {
	if i > 0 {
		w.buf = append(w.buf, ',')
	}
}

func (w *jsonWriter) string(s string) { w.buf = appendQuoted(w.buf, s) }

func (w *jsonWriter) optionalString(s *string) {
	if s == nil {
		w.null()
	} else {
		w.string(*s)
	}
}

// writeEnum writes a value of an enum that is its own name, or null.
func writeEnum[T ~string](w *jsonWriter, v *T) {
	if v == nil {
		w.null()
		return
	}
	w.string(string(*v))
}

func (w *jsonWriter) optionalBool(v *bool) {
	if v == nil {
		w.null()
		return
	}
	w.bool(*v)
}

func (w *jsonWriter) optionalFloat(v *float64) {
	if v == nil {
		w.null()
		return
	}
	w.float(*v)
}

func (w *jsonWriter) optionalInt(n *int) {
	if n == nil {
		w.null()
	} else {
		w.int(*n)
	}
}

// id writes the text of NodeID.String.
func (w *jsonWriter) id(id NodeID) {
	text := [2 + 32]byte{0: '"'}
	triples, end := 8, 33
	if len(id.Bytes()) == 16 {
		triples, end = 6, 23 // the last two characters encode padding
	}
	for i := range triples {
		v := uint(id.ID[3*i])<<16 | uint(id.ID[3*i+1])<<8 | uint(id.ID[3*i+2])
		copy(text[1+4*i:], base64Pairs[v>>12][:])
		copy(text[3+4*i:], base64Pairs[v&4095][:])
	}
	w.buf = append(w.buf, text[:end]...)
	if id.asOf != "" {
		w.buf = append(append(w.buf, '@'), id.asOf...)
	}
	w.buf = append(w.buf, '"')
}

func (w *jsonWriter) time(t Time) {
	if t == 0 {
		w.null()
		return
	}
	if t != w.lastTime {
		w.lastTime, w.lastTimeText = t, append(t.append(append(w.lastTimeText[:0], '"')), '"')
	}
	w.buf = append(w.buf, w.lastTimeText...)
}

func (w *jsonWriter) json(j JSON) {
	if j == nil {
		w.null()
	} else {
		w.buf = append(w.buf, j...)
	}
}

// jsonPointer writes a value that must not be nil.
func (w *jsonWriter) jsonPointer(j *JSON) { w.json(*j) }

func (w *jsonWriter) strings(list []string)   { writeLeaves(w, list, w.string) }
func (w *jsonWriter) ints(list []int)         { writeLeaves(w, list, w.int) }
func (w *jsonWriter) jsons(list []JSON)       { writeLeaves(w, list, w.json) }
func (w *jsonWriter) ids(list []NodeID)       { writeLeaves(w, list, w.id) }
func (w *jsonWriter) idLists(list [][]NodeID) { writeLeaves(w, list, w.ids) }

// kinds writes a list of single kinds.
func (w *jsonWriter) kinds(list []graph.Kinds) {
	writeLeaves(w, list, func(k graph.Kinds) { w.raw(quotedKinds[bits.TrailingZeros16(uint16(k))]) })
}

func writeLeaves[T any](w *jsonWriter, list []T, write func(T)) {
	w.byte('[')
	for i, v := range list {
		w.comma(i)
		write(v)
	}
	w.byte(']')
}

// quotedKinds are the names of the kinds of dependency, by bit.
var quotedKinds = func() (quoted [16]string) {
	for i, name := range graph.AllKinds.Names() {
		quoted[i] = `"` + name + `"`
	}
	return quoted
}()

// appendQuoted appends s as a JSON string. Bytes that are not UTF-8 are copied as they are.
func appendQuoted(b []byte, s string) []byte {
	b = append(b, '"')
	if isPlain(s) {
		return append(append(b, s...), '"')
	}
	const hex = "0123456789ABCDEF"
	for i := range len(s) {
		switch c := s[i]; {
		case c == '"' || c == '\\':
			b = append(b, '\\', c)
		case c >= ' ':
			b = append(b, c)
		case c == '\t':
			b = append(b, `\t`...)
		case c == '\r':
			b = append(b, `\r`...)
		case c == '\n':
			b = append(b, `\n`...)
		default:
			b = append(b, '\\', 'u', '0', '0', hex[c>>4], hex[c&15])
		}
	}
	return append(b, '"')
}

// isPlain reports whether s needs no escaping in JSON. It tests eight bytes at a time, and does not stop early, since
// nearly all strings are plain.
func isPlain(s string) bool {
	if len(s) < 8 {
		for i := range len(s) {
			if c := s[i]; c < ' ' || c == '"' || c == '\\' {
				return false
			}
		}
		return true
	}
	found := escapedBytes(s[len(s)-8:]) // these may overlap the ones before
	for ; len(s) > 8; s = s[8:] {
		found |= escapedBytes(s)
	}
	return found&0x8080808080808080 == 0
}

// escapedBytes sets the top bit of a byte of its result if one of the first eight bytes of s must be escaped.
// Subtracting a limit from a smaller byte borrows into its top bit. Flipping the second bit turns a quote into a space,
// so that one limit finds it together with the control characters.
func escapedBytes(s string) uint64 {
	const ones = 0x0101010101010101
	v := binary.LittleEndian.Uint64([]byte(s[:8]))
	return (((v ^ ones*2) - ones*'!') | ((v ^ ones*'\\') - ones)) &^ v
}

// base64Pairs are the two characters of base64url for each value of twelve bits.
var base64Pairs = func() (pairs [1 << 12][2]byte) {
	const digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
	for i := range pairs {
		pairs[i] = [2]byte{digits[i>>6], digits[i&63]}
	}
	return pairs
}()
