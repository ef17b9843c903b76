package openlineage

import (
	"bytes"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"headwater/ingest"
	"headwater/internal/budget"
)

// maxDepth is how deep objects and arrays may be nested.
var maxDepth = budget.EventDepth.Max()

// path returns the JSON path of the value that was read last. It returns only "$" once the event has so many faults
// that further ones are not listed.
func (r *reader) path() string {
	if r.noPaths {
		return "$"
	}
	return pathOf(r.d, r.d.StackPointer())
}

// pathOf converts a JSON pointer into the message that d reads into a JSON path. d distinguishes members from elements.
// Long paths and names are shortened: they are for people to read.
func pathOf(d *jsontext.Decoder, p jsontext.Pointer) string {
	const maxSteps, maxStep = 16, 80
	b := []byte("$")
	level := 0
	for step := range p.Tokens() {
		level++
		if level > maxSteps {
			return string(append(b, " …"...))
		}
		kind := jsontext.Kind('{')
		if level <= d.StackDepth() {
			kind, _ = d.StackIndex(level)
		}
		if len(step) > maxStep {
			step = strings.ToValidUTF8(step[:maxStep], "") + "…"
		}
		switch {
		case kind == '[':
			b = append(append(append(b, '['), step...), ']')
		case isWord(step):
			b = append(append(b, '.'), step...)
		default:
			b = append(strconv.AppendQuote(append(b, '['), step), ']')
		}
	}
	return string(b)
}

func isWord(s string) bool {
	for i, c := range s {
		letter := c == '_' || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z'
		if !letter && (i == 0 || c != '-' && (c < '0' || c > '9')) {
			return false
		}
	}
	return s != ""
}

// notJSON returns where and why body is not a single JSON value. It reads the message again, token by token, to find
// the path.
func notJSON(body []byte) ingest.Rejected {
	if bytes.HasPrefix(body, []byte("\xef\xbb\xbf")) {
		return ingest.Rejected{Path: "$", Reason: "starts with a byte order mark; send UTF-8 without one"}
	}
	d := jsontext.NewDecoder(bytes.NewBuffer(body), jsontext.AllowDuplicateNames(true))
	for {
		_, err := d.ReadToken()
		var bad *jsontext.SyntacticError
		switch {
		case err == nil:
			if d.StackDepth() == 0 && d.PeekKind() != jsontext.KindInvalid {
				reason := "unexpected data after the event; send one event per message"
				return ingest.Rejected{Path: "$", Offset: d.InputOffset(), Reason: reason}
			}
			continue
		case errors.As(err, &bad):
			reason := "is not JSON: " + bad.Err.Error()
			if errors.Is(err, io.ErrUnexpectedEOF) {
				reason = "is not JSON: the message ends inside a value; was it truncated?"
			}
			return ingest.Rejected{Path: pathOf(d, bad.JSONPointer), Offset: bad.ByteOffset, Reason: reason}
		case errors.Is(err, io.EOF) && d.InputOffset() == 0:
			return ingest.Rejected{Path: "$", Reason: "the message is empty"}
		default:
			return ingest.Rejected{Path: "$", Offset: d.InputOffset(), Reason: "is not JSON: " + err.Error()}
		}
	}
}

// tooDeep returns where body is nested deeper than maxDepth, if it is. It scans only messages with more than maxDepth
// brackets.
func tooDeep(body []byte) (ingest.Rejected, bool) {
	if bytes.Count(body, []byte("{"))+bytes.Count(body, []byte("[")) <= maxDepth {
		return ingest.Rejected{}, false
	}
	depth := 0
	for i := 0; i < len(body); i++ {
		switch body[i] {
		case '"':
			for i++; i < len(body) && body[i] != '"'; i++ {
				if body[i] == '\\' {
					i++
				}
			}
		case '{', '[':
			if depth++; depth > maxDepth {
				return ingest.Rejected{Path: deepPath(body), Offset: int64(i),
					Reason: fmt.Sprintf("is nested deeper than %d levels", maxDepth)}, true
			}
		case '}', ']':
			depth--
		}
	}
	return ingest.Rejected{}, false
}

// deepPath returns the path of the first value that is nested deeper than maxDepth.
func deepPath(body []byte) string {
	d := jsontext.NewDecoder(bytes.NewBuffer(body), jsontext.AllowDuplicateNames(true))
	for d.StackDepth() < maxDepth {
		if _, err := d.ReadToken(); err != nil {
			break
		}
	}
	return pathOf(d, d.StackPointer())
}

// A part is a top-level part of an event. If the event repeats a part, the faults of the earlier one are discarded.
type part uint8

const (
	partEnvelope part = iota
	partRun
	partJob
	partDataset
	partInputs
	partOutputs
	numParts
)

// A faults collects what is wrong with an event.
type faults struct {
	list     []partFault
	fatal    [numParts]bool
	unlisted int
}

type partFault struct {
	part  part
	fatal bool
	ingest.Rejected
}

// maxFaults is how many faults of an event are listed; further ones are counted.
const maxFaults = 100

// addFault records a fault in a part of the event. A fatal one rejects the events that require the part.
func (e *event) addFault(p part, fatal bool, f *fault) {
	l := &e.faults
	l.fatal[p] = l.fatal[p] || fatal
	if len(l.list) < maxFaults {
		l.list = append(l.list, partFault{p, fatal, ingest.Rejected{Path: f.path, Offset: f.offset, Reason: f.reason}})
	} else {
		l.unlisted++
	}
	e.r.noPaths = len(l.list) >= maxFaults
}

// clearFaults discards the faults of a part.
func (e *event) clearFaults(p part) {
	l := &e.faults
	l.fatal[p] = false
	l.list = slices.DeleteFunc(l.list, func(f partFault) bool { return f.part == p })
	e.r.noPaths = false
}

// rejected lists the faults, fatal ones first. requires reports whether the event needs a part; fatal reports whether a
// required part has a fatal fault.
func (l *faults) rejected(requires func(part) bool) (list []ingest.Rejected, fatal bool) {
	for p := range l.fatal {
		fatal = fatal || l.fatal[p] && requires(part(p))
	}
	for _, fatal := range []bool{true, false} {
		for _, f := range l.list {
			if (f.fatal && requires(f.part)) == fatal {
				list = append(list, f.Rejected)
			}
		}
	}
	if l.unlisted > 0 {
		reason := fmt.Sprintf("has %d more errors that are not listed", l.unlisted)
		list = append(list, ingest.Rejected{Path: "$", Reason: reason})
	}
	return list, fatal
}
