package querylog

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"io"
	"strings"

	"headwater/internal/budget"
)

// lenient reads logs as they are written: a statement may have bytes of any encoding.
var lenient = json.JoinOptions(jsontext.AllowInvalidUTF8(true), jsontext.AllowDuplicateNames(true))

// eachObject calls f with JSON objects that follow each other, or are the elements of an array. After a torn one it continues with
// the next line that begins an object. The value is only valid during the call.
func (r *reader) eachObject(f func(at line, object jsontext.Value) error) error {
	in := objectReader{lines: r.lines}
	decoder := jsontext.NewDecoder(&in, lenient)
	skipping := false
	return r.each(func(l line) error {
		for {
			if l.text = strings.TrimLeft(l.text, "[], \t"); l.text == "" {
				return nil
			}
			if skipping && l.text[0] != '{' {
				return r.skip(l.number)
			}
			in.rest, in.taken, in.size = l.text, nil, 0
			decoder.Reset(&in, lenient)
			object, err := decoder.ReadValue()
			if skipping = err != nil; skipping {
				r.lines.unread(in.taken...)
				if errors.Is(err, errTooLong) {
					return r.fault(l, tooLong)
				}
				return r.fault(l, "the record is torn, or not JSON")
			}
			if exceeded := budget.JSON(object); exceeded != nil {
				err = r.fault(l, "the record "+exceeded.Error())
			} else {
				err = f(l, object)
			}
			if err != nil {
				return err
			}
			// Others may follow in the line in which it ends.
			if len(in.taken) > 0 {
				l = in.taken[len(in.taken)-1]
			}
			l.text = l.text[len(l.text)-len(in.rest)-len(bytes.TrimSuffix(decoder.UnreadBuffer(), []byte("\n"))):]
		}
	})
}

var errTooLong = errors.New(tooLong)

// An objectReader reads the rest of a line, and further lines only when it is asked for more.
type objectReader struct {
	lines *lines
	rest  string
	taken []line
	size  int
}

func (o *objectReader) Read(p []byte) (int, error) {
	if o.rest != "" {
		n := copy(p, o.rest)
		o.rest = o.rest[n:]
		return n, nil
	}
	next, ok := o.lines.next()
	if !ok {
		return 0, io.EOF
	}
	if o.taken, o.size = append(o.taken, next), o.size+len(next.text)+lineOverhead; next.tooLong || o.size > maxRecord {
		return 0, errTooLong
	}
	o.rest = next.text
	return copy(p, "\n"), nil
}
