package ingest

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"
)

// Formats are the decoders of JSON messages, by the member of the outermost object that shows the format.
type Formats map[string]Decoder

// Decoder returns a decoder for all formats and for that of usual, which most messages have and which is tried first.
func (f Formats) Decoder(usual Decoder) Decoder {
	return func(m Message) Decoded {
		if decode := f.ofFirstMember(m.Body); decode != nil { // that saves a query log a tenth of its time
			if decoded := decode(m); !decoded.Fatal() {
				return decoded
			}
		}
		decoded := usual(m)
		if !decoded.Fatal() {
			return decoded
		}
		if decode := f.Of(m.Body); decode != nil {
			return decode(m)
		}
		return decoded
	}
}

// ofFirstMember returns the decoder of a message that begins as those of Marshal do, or nil.
func (f Formats) ofFirstMember(body []byte) Decoder {
	rest, ok := bytes.CutPrefix(body, []byte(`{"`))
	if name, _, _ := bytes.Cut(rest, []byte(`"`)); ok {
		return f[string(name)]
	}
	return nil
}

// Of returns the decoder of a message, or nil.
func (f Formats) Of(body []byte) Decoder {
	in := jsontext.NewDecoder(bytes.NewBuffer(body), jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	if open, err := in.ReadToken(); err != nil || open.Kind() != '{' {
		return nil
	}
	for in.PeekKind() == '"' {
		name, err := in.ReadToken()
		if err != nil {
			return nil
		}
		if decode := f[name.String()]; decode != nil {
			return decode
		}
		if in.SkipValue() != nil {
			return nil
		}
	}
	return nil
}

// Reject returns the result for a message that is invalid as a whole.
func Reject(path, reason string) Decoded {
	return Decoded{Rejected: []Rejected{{Path: path, Reason: reason}}}
}

// Unmarshal decodes a message into a struct. If ok is false, rejected says why. Otherwise it has the first member that the
// struct lacks, if any: that is most often a misspelling.
func Unmarshal[T any](body []byte) (v T, rejected []Rejected, ok bool) {
	options := json.DefaultOptionsV2()
	err := json.Unmarshal(body, &v, json.RejectUnknownMembers(true))
	if e, ok := errors.AsType[*json.SemanticError](err); ok && e.GoType == reflect.TypeFor[time.Time]() || errors.Is(err, json.ErrUnknownName) {
		options, v = looseTimes, *new(T) // most messages are spared its cost
		err = json.Unmarshal(body, &v, options, json.RejectUnknownMembers(true))
	}
	if errors.Is(err, json.ErrUnknownName) {
		rejected, v = []Rejected{rejection(err)}, *new(T)
		err = json.Unmarshal(body, &v, options)
	}
	if err != nil {
		return v, []Rejected{rejection(err)}, false
	}
	return v, rejected, true
}

// looseTimes also accepts times as databases print them: with a space before the hour, and an offset without a colon or minutes.
var looseTimes = json.WithUnmarshalers(json.UnmarshalFunc(func(value []byte, t *time.Time) (err error) {
	var text *string
	if err := json.Unmarshal(value, &text); err != nil || text == nil {
		return err
	}
	written := strings.ReplaceAll(strings.Replace(*text, " ", "T", 1), " ", "")
	for _, zone := range [...]string{"Z07:00", "Z0700", "Z07"} {
		if *t, err = time.Parse("2006-01-02T15:04:05"+zone, written); err == nil {
			break
		}
	}
	return err
}))

// rejection describes an error of the JSON decoder without the names of Go's types.
func rejection(err error) Rejected {
	if e, ok := errors.AsType[*jsontext.SyntacticError](err); ok {
		return Rejected{Path: jsonPath(e.JSONPointer), Offset: e.ByteOffset, Reason: fmt.Sprint(e.Err)}
	}
	e, ok := errors.AsType[*json.SemanticError](err)
	if !ok {
		return Rejected{Path: "$", Reason: err.Error()}
	}
	r := Rejected{Path: jsonPath(e.JSONPointer), Offset: e.ByteOffset, Reason: "is not valid"}
	switch {
	case errors.Is(err, json.ErrUnknownName):
		r.Reason = "is not a known member, and is ignored"
	case e.GoType == reflect.TypeFor[time.Time](), e.GoType == reflect.TypeFor[*time.Time]():
		r.Reason = "must be a time like 2026-03-01T09:30:00Z"
	case e.Err != nil && !errors.Is(e.Err, strconv.ErrSyntax):
		r.Reason = e.Err.Error()
	case e.GoType != nil:
		r.Reason = "must be " + jsonType(e.GoType)
	}
	return r
}

func jsonType(t reflect.Type) string {
	switch kind := t.Kind(); {
	case kind == reflect.String:
		return "a string"
	case kind == reflect.Bool:
		return "true or false"
	case kind == reflect.Slice:
		return "an array"
	case kind == reflect.Struct || kind == reflect.Map:
		return "an object"
	case kind == reflect.Float64:
		return "a number"
	}
	return "a whole number"
}

func jsonPath(p jsontext.Pointer) string {
	path := "$"
	for token := range p.Tokens() {
		if _, err := strconv.Atoi(token); err == nil {
			path += "[" + token + "]"
		} else {
			path += "." + token
		}
	}
	return path
}

// Marshal returns the message that has v as its only member. Equal values give equal bytes. It panics if v has no JSON form.
func Marshal(member string, v any) []byte {
	body, err := json.Marshal(map[string]any{member: v}, json.Deterministic(true), jsontext.AllowInvalidUTF8(true))
	if err != nil {
		panic(fmt.Sprintf("encode %s: %v", member, err))
	}
	return body
}
