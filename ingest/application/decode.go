package application

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"reflect"
	"strings"

	"headwater/graph"
	"headwater/ingest"
)

// NewDecoder returns a decoder for definitions of pages and APIs, for HAR files, and for events, which it leaves to
// decodeEvent. Most messages are events, so the others are recognized only once decodeEvent has rejected them: by their
// member "page", "api" or "log".
func NewDecoder(decodeEvent ingest.Decoder) ingest.Decoder {
	return func(m ingest.Message) ingest.Decoded {
		event := decodeEvent(m)
		if !event.Fatal() {
			return event
		}
		d := decoder{Message: m}
		switch d.format() {
		case "page":
			d.decodePage()
		case "api":
			d.decodeAPI()
		case "log":
			d.decodeHAR()
		case "none":
			d.reject("$", "is no event, task, data store, page, API or HAR file: it has none of the members job, dataset, task, dataStore, page, api and log; nor is it a dashboard, a query or a message of Atlas")
		default:
			return event
		}
		if d.result.Fatal() {
			d.result.Rejected = d.result.Rejected[len(d.result.Rejected)-1:] // the reason why nothing was accepted
		}
		return d.result
	}
}

// A decoder decodes one message.
type decoder struct {
	ingest.Message
	result ingest.Decoded
}

// lenient are the options for reading JSON: as in OpenLineage events, the last of several members with one name counts.
var lenient = jsontext.AllowDuplicateNames(true)

// format returns the member that shows what the message is, or "none" if it is an object without any. It returns "" if
// the message is not an object.
func (d *decoder) format() (format string) {
	in := jsontext.NewDecoder(bytes.NewBuffer(d.Body), lenient) // a bytes.Buffer is read without copying it
	err := eachMember(in, func(name string) error {
		switch name {
		case "page", "api", "log", "job", "dataset", "run":
			format = name
			return errFound
		}
		return in.SkipValue()
	})
	if err == nil {
		return "none"
	}
	return format
}

var errFound = errors.New("found")

// eachMember calls f for each member of the next value, which must be an object. f must read the member's value.
func eachMember(in *jsontext.Decoder, f func(name string) error) error {
	if err := enter(in, '{'); err != nil {
		return err
	}
	for in.PeekKind() == '"' {
		name, err := in.ReadToken()
		if err != nil {
			return err
		}
		if err := f(name.String()); err != nil {
			return err
		}
	}
	_, err := in.ReadToken()
	return err
}

// enter reads the beginning of an object or an array.
func enter(in *jsontext.Decoder, kind jsontext.Kind) error {
	if k := in.PeekKind(); k != kind && k != jsontext.KindInvalid {
		return &json.SemanticError{JSONKind: k, JSONPointer: in.StackPointer(), Err: fmt.Errorf("must be %s", kindNames[kind])}
	}
	_, err := in.ReadToken()
	return err
}

// object decodes an object into the struct that v points to. Members that are unknown or malformed are rejected, and
// the others decoded. It returns false if the value is not an object at all.
func (d *decoder) object(path string, value []byte, v any) bool {
	err := json.Unmarshal(value, v, lenient, json.RejectUnknownMembers(true))
	if err == nil {
		return true
	}
	in := jsontext.NewDecoder(bytes.NewBuffer(value), lenient)
	err = eachMember(in, func(name string) error {
		member, err := in.ReadValue()
		if err != nil {
			return err
		}
		one, err := jsontext.AppendQuote([]byte("{"), name)
		if err != nil {
			return err
		}
		one = append(append(append(one, ':'), member...), '}')
		if err := json.Unmarshal(one, v, lenient, json.RejectUnknownMembers(true)); err != nil {
			d.rejectError(path, err)
		}
		return nil
	})
	if err != nil {
		d.rejectError(path, err)
	}
	return err == nil
}

// maxRejected is how many faults of a message are listed: the first ones and the last.
const maxRejected = 1000

func (d *decoder) reject(path, reason string) { d.rejectAt(path, 0, reason) }

func (d *decoder) rejectAt(path string, offset int64, reason string) {
	if len(d.result.Rejected) == maxRejected {
		d.result.Rejected = d.result.Rejected[:maxRejected-1]
	}
	d.result.Rejected = append(d.result.Rejected, ingest.Rejected{Path: path, Offset: offset, Reason: reason})
}

// rejectError rejects the part of the value at path that an error of package json or jsontext is about.
func (d *decoder) rejectError(path string, err error) {
	var syntax *jsontext.SyntacticError
	var semantic *json.SemanticError
	switch {
	case errors.As(err, &syntax):
		d.rejectAt(path, syntax.ByteOffset, "is not JSON: "+syntax.Err.Error())
	case errors.As(err, &semantic):
		for step := range semantic.JSONPointer.Tokens() {
			if strings.Trim(step, "0123456789") == "" {
				path += "[" + step + "]"
			} else {
				path += "." + step
			}
		}
		d.reject(path, reasonOf(semantic))
	default:
		d.reject(path, err.Error())
	}
}

// reasonOf returns in plain words what is wrong with a value.
func reasonOf(e *json.SemanticError) string {
	switch {
	case errors.Is(e, json.ErrUnknownName):
		return "is not a known member"
	case e.Err != nil:
		return fmt.Sprintf("%v, not %s", e.Err, kindNames[e.JSONKind])
	}
	want := map[reflect.Kind]string{reflect.Bool: "true or false", reflect.Slice: "an array", reflect.Struct: "an object"}[e.GoType.Kind()]
	if want == "" {
		want = "a string"
	}
	return fmt.Sprintf("must be %s, not %s", want, kindNames[e.JSONKind])
}

var kindNames = map[jsontext.Kind]string{'n': "null", 'f': "a boolean", 't': "a boolean", '"': "a string", '0': "a number", '{': "an object", '[': "an array"}

// valid reports whether a name can be stored, and otherwise rejects the value at path, from which the name is.
func (d *decoder) valid(path string, n graph.Name) bool {
	err := n.Check()
	if err != nil {
		d.reject(path, err.Error())
	}
	return err == nil
}

// A list is a list of strings. A single string is a list of one.
type list []string

// UnmarshalJSONFrom implements json.UnmarshalerFrom.
func (l *list) UnmarshalJSONFrom(in *jsontext.Decoder) error {
	if in.PeekKind() == '"' {
		*l = list{""}
		return json.UnmarshalDecode(in, &(*l)[0])
	}
	return json.UnmarshalDecode(in, (*[]string)(l))
}
