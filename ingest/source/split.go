// Package source receives events over HTTP and loads them from files.
//
// HTTP is the endpoint for producers: it reads a body, splits it into events, decodes these with an ingest.Decoder and
// appends their deltas to an ingest.Sink. Load sends the events of files to such an endpoint, in batches and with
// retries. Both use Split, which finds the events in a stream.
//
// Events from Kafka (kafka.go) are appended together with their position in the topic (region/log/delivery.go).
package source

import (
	"bytes"
	"compress/gzip"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"

	"headwater/internal/usertext"
)

// A RawEvent is one event of a stream, not decoded, with its position.
type RawEvent struct {
	// Index counts the events of the stream from 0. Offset (bytes, from 0) and Line (from 1) are where the event begins
	// in the decompressed stream.
	Index  int
	Offset int64
	Line   int
	Body   []byte
}

// A SyntaxError is a place at which a stream is not valid JSON.
type SyntaxError struct {
	// Offset and Line are where the malformed event begins, DetectedAt is the offset of the error itself.
	Offset     int64
	Line       int
	DetectedAt int64
	Reason     string
}

func (e *SyntaxError) Error() string {
	return fmt.Sprintf("line %d, byte %d: %s", e.Line, e.Offset, e.Reason)
}

// MaxEvent is the maximum size of an event in bytes.
const MaxEvent = 256 << 20

// Split finds the events in a stream. They may be the elements of a JSON array, or follow each other with or without
// commas and line breaks; the stream may be compressed with gzip. Split calls event with each event, which may keep the
// body, and bad with each syntax error.
//
// Unless the events are in an array, Split continues after a syntax error: with the next line if no event begins here,
// or, after a malformed event, with the next line that begins with { and is not indented deeper than that event. It
// returns the first error of event, of bad, or of reading r. A corrupt gzip stream counts as a syntax error.
func Split(r io.Reader, event func(RawEvent) error, bad func(*SyntaxError) error) error {
	source := &errorRecorder{r: r}
	s := splitter{w: window{r: source, line: 1}, event: event, bad: bad}
	if s.w.hasPrefix("\x1f\x8b") {
		z, err := gzip.NewReader(io.MultiReader(bytes.NewReader(s.w.buf), source))
		if source.err != nil {
			return source.err
		}
		if err != nil {
			return bad(&SyntaxError{Line: 1, Reason: "gzip: " + gzipReason(err)})
		}
		s.w = window{r: usertext.NewReader(z), line: 1}
	}
	err := s.split()
	var readErr *readError
	switch {
	case !errors.As(err, &readErr):
		return err
	case source.err != nil:
		return source.err
	}
	w := &s.w
	end := w.base + int64(len(w.buf))
	return bad(&SyntaxError{Offset: w.base, Line: w.line, DetectedAt: end, Reason: "gzip: " + gzipReason(readErr.err)})
}

// splitBytes is Split for an uncompressed stream in memory. The events' bodies share its memory.
func splitBytes(body []byte, event func(RawEvent) error, bad func(*SyntaxError) error) error {
	s := splitter{w: window{buf: body, err: io.EOF, line: 1}, event: event, bad: bad}
	return s.split()
}

// splitByBrackets is splitBytes without validation, for callers whose decoder validates the events: an object ends at
// its closing bracket, whatever is in between.
func splitByBrackets(body []byte, event func(RawEvent) error, bad func(*SyntaxError) error) error {
	s := splitter{w: window{buf: body, err: io.EOF, line: 1}, event: event, bad: bad, bracketsOnly: true}
	return s.split()
}

// isValidJSON reports whether b is a single JSON value.
func isValidJSON(b []byte) bool {
	d := jsontext.NewDecoder(bytes.NewBuffer(b), jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	_, err := d.ReadValue()
	return err == nil && d.InputOffset() == int64(len(b))
}

// objectEnd returns the length of the object that b begins with, judging by its brackets only, or 0 if it is not
// closed.
func objectEnd(b []byte) int {
	depth := 0
	for i := 0; i < len(b); i++ {
		switch b[i] {
		case '"':
			for i++; i < len(b) && b[i] != '"'; i++ {
				if b[i] == '\\' {
					i++
				}
			}
		case '{', '[':
			depth++
		case '}', ']':
			if depth--; depth == 0 {
				return i + 1
			}
		}
	}
	return 0
}

func gzipReason(err error) string {
	if errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, io.EOF) {
		return "the stream is truncated"
	}
	return err.Error()
}

// An errorRecorder records the error of its reader, to distinguish errors of reading from those of decompressing.
type errorRecorder struct {
	r   io.Reader
	err error
}

func (n *errorRecorder) Read(p []byte) (int, error) {
	c, err := n.r.Read(p)
	if err != nil && err != io.EOF {
		n.err = err
	}
	return c, err
}

// A splitter implements Split over a window.
type splitter struct {
	w     window
	d     jsontext.Decoder
	event func(RawEvent) error
	bad   func(*SyntaxError) error
	// bracketsOnly skips the validation of objects.
	bracketsOnly bool
	index        int
	// indent is the width of the white space at the beginning of the current line. atLineStart is set while there was
	// nothing else on it.
	indent      int
	atLineStart bool
}

func (s *splitter) split() error {
	s.atLineStart = true
	if bom := "\xef\xbb\xbf"; s.w.hasPrefix(bom) {
		s.w.discard(len(bom))
	}
	c, err := s.skipSpace()
	switch {
	case err == io.EOF:
		return nil
	case err != nil:
		return err
	case c == '[':
		return s.array()
	}
	return s.sequence()
}

// skipSpace discards white space and returns the next byte without discarding it, or io.EOF.
func (s *splitter) skipSpace() (byte, error) {
	for {
		if err := s.w.fill(1); err != nil {
			return 0, err
		}
		for i, c := range s.w.buf {
			switch c {
			case '\n':
				s.indent, s.atLineStart = 0, true
			case ' ', '\t', '\r':
				if s.atLineStart {
					s.indent++
				}
			default:
				s.w.discard(i)
				s.atLineStart = false
				return c, nil
			}
		}
		s.w.discard(len(s.w.buf))
	}
}

// readValue reads the value at the beginning of the window. If it is malformed, it returns a SyntaxError and leaves the
// window as it is.
func (s *splitter) readValue() (RawEvent, *SyntaxError, error) {
	w := &s.w
	if s.bracketsOnly && w.buf[0] == '{' {
		if n := objectEnd(w.buf); n > 0 {
			return s.takeEvent(n), nil, nil
		}
	}
	var in io.Reader = w
	if w.r == nil {
		in = bytes.NewBuffer(w.buf) // jsontext reads a bytes.Buffer without copying it
	}
	w.consumed = 0
	s.d.Reset(in, jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	_, err := s.d.ReadValue()
	if err == nil {
		return s.takeEvent(int(s.d.InputOffset())), nil, nil
	}
	fault := &SyntaxError{Offset: w.base, Line: w.line, DetectedAt: w.base + int64(len(w.buf))}
	var readErr *readError
	var syntax *jsontext.SyntacticError
	switch {
	case errors.As(err, &readErr):
		return RawEvent{}, nil, readErr
	case errors.Is(err, errTooLarge):
		fault.Reason = fmt.Sprintf("the event is larger than %d MiB", MaxEvent>>20)
	case errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, io.EOF):
		fault.Reason = "the event is truncated: its closing bracket is missing"
	case errors.As(err, &syntax):
		fault.DetectedAt = w.base + syntax.ByteOffset
		fault.Reason = "the event is not JSON: " + syntax.Err.Error()
		if p := string(syntax.JSONPointer); p != "" && len(p) < 200 {
			fault.Reason += " in " + p
		}
		if n := int(syntax.ByteOffset); n > 0 && n <= len(w.buf) {
			fault.Reason += fmt.Sprintf(" (line %d, byte %d)", w.line+bytes.Count(w.buf[:n], newline), fault.DetectedAt)
		}
	default:
		fault.Reason = err.Error()
	}
	return RawEvent{}, fault, nil
}

// takeEvent returns the first n bytes of the window as an event and discards them.
func (s *splitter) takeEvent(n int) RawEvent {
	w := &s.w
	raw := RawEvent{Index: s.index, Offset: w.base, Line: w.line, Body: w.buf[:n:n]}
	if w.r != nil {
		raw.Body = bytes.Clone(raw.Body)
	}
	s.index++
	w.discard(n)
	return raw
}

// errorHere returns a SyntaxError at the beginning of the window.
func (s *splitter) errorHere(reason string) *SyntaxError {
	return &SyntaxError{Offset: s.w.base, Line: s.w.line, DetectedAt: s.w.base, Reason: reason}
}

// array reads the events of the array at the beginning of the window.
func (s *splitter) array() error {
	const skipped = "; the rest of the array is skipped"
	s.w.discard(1)
	for {
		c, err := s.skipSpace()
		if err == nil && c == ',' && s.index > 0 {
			s.w.discard(1)
			c, err = s.skipSpace()
		} else if err == nil && c == ']' {
			break
		} else if err == nil && s.index > 0 {
			return s.bad(s.errorHere(fmt.Sprintf("expected , or ] after an event, not %q%s", c, skipped)))
		}
		switch {
		case err == io.EOF:
			return s.bad(s.errorHere("the array is not closed"))
		case err != nil:
			return err
		case c == ']' || c == ',':
			return s.bad(s.errorHere(fmt.Sprintf("expected an event before %q%s", c, skipped)))
		}
		raw, fault, err := s.readValue()
		switch {
		case err != nil:
			return err
		case fault != nil:
			fault.Reason += skipped
			return s.bad(fault)
		}
		if err := s.event(raw); err != nil {
			return err
		}
	}
	s.w.discard(1)
	switch c, err := s.skipSpace(); {
	case err == io.EOF:
		return nil
	case err != nil:
		return err
	default:
		return s.bad(s.errorHere(fmt.Sprintf("unexpected data after the array: %q", c)))
	}
}

// sequence reads events that follow each other without an array.
func (s *splitter) sequence() error {
	for {
		c, err := s.skipSpace()
		switch {
		case err == io.EOF:
			return nil
		case err != nil:
			return err
		case c == ',' && s.index > 0:
			s.w.discard(1)
			continue
		case c != '{':
			if err := s.bad(s.errorHere(fmt.Sprintf("an event must begin with {, not %q", c))); err != nil {
				return err
			}
			if err := s.skipLine(); err != nil {
				return ignoreEOF(err)
			}
			continue
		}
		raw, fault, err := s.readValue()
		switch {
		case err != nil:
			return err
		case fault == nil:
			err = s.event(raw)
		default:
			if err = s.bad(fault); err == nil {
				err = ignoreEOF(s.resync())
			}
		}
		if err != nil {
			return err
		}
	}
}

func ignoreEOF(err error) error {
	if err == io.EOF {
		return nil
	}
	return err
}

// resync discards a malformed event, up to the next line on which an event may begin.
func (s *splitter) resync() error {
	maxIndent := s.indent
	for {
		if err := s.skipLine(); err != nil {
			return err
		}
		for n := 0; n <= maxIndent; n++ {
			if err := s.w.fill(n + 1); err != nil {
				return err
			}
			c := s.w.buf[n]
			if c == '{' {
				return nil
			}
			if c != ' ' && c != '\t' {
				break
			}
		}
	}
}

// skipLine discards the rest of the line.
func (s *splitter) skipLine() error {
	for {
		if err := s.w.fill(1); err != nil {
			return err
		}
		if i := bytes.IndexByte(s.w.buf, '\n'); i >= 0 {
			s.w.discard(i + 1)
			s.indent, s.atLineStart = 0, true
			return nil
		}
		s.w.discard(len(s.w.buf))
	}
}
