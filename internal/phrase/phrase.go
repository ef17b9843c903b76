// Package phrase builds sentences from kinds and values, so that clients can translate them.
//
// The English template of a kind stands where it is used, in a call of [New]. The translations are in
// web/page/src/api/phrases, and a test compares them with these calls. Package problem has a table instead.
package phrase

import (
	"encoding/json"
	"fmt"
	"strings"
)

// A Phrase is a sequence of plain texts and of templates with values, which are phrases again. It is encoded as a
// string, so that it is comparable, can be joined with +, and passes through gob. A constant is a plain text; any
// other string must be converted with [Text].
type Phrase string

// A template is encoded as begin, the kind, next, the English, next and a value for each of these, and end.
// UTF-8 has none of these bytes.
const begin, next, end = "\xfd", "\xfe", "\xff"

// Text returns a phrase that is the same in all languages.
func Text(s string) Phrase { return Phrase(strings.ToValidUTF8(s, "\uFFFD")) }

// New returns a phrase of a kind. kind and english must be literals; {0} to {9} in english stand for the values.
// A value that is no Phrase is formatted as by fmt.Sprint.
func New(kind, english string, values ...any) Phrase {
	p := Phrase(begin + kind + next + english)
	for _, v := range values {
		value, ok := v.(Phrase)
		if !ok {
			value = Text(fmt.Sprint(v))
		}
		p += next + value
	}
	return p + end
}

// Name returns the name of a data store, which a client may shorten.
func Name(name string) Phrase { return New("NAME", "{0}", name) }

// Column returns the name of a column, which a client may shorten.
func Column(store, path string) Phrase { return New("COLUMN", "{0}#{1}", store, path) }

// List joins up to most names with commas, and counts the others.
func List(names []string, most int) Phrase {
	if len(names) > most {
		return New("AND_MORE", "{0} and {1} more", strings.Join(names[:most], ", "), len(names)-most)
	}
	return Text(strings.Join(names, ", "))
}

// Or returns p if its English is text, and otherwise text as a phrase. So a phrase never tells more than the sentence
// beside it, which may have been replaced, or come from a region that sends no phrases.
func (p Phrase) Or(text string) Phrase {
	if p.String() == text {
		return p
	}
	return Text(text)
}

// cut returns the plain text before the first template, appends the kind, the English and the values of that to
// fields, and returns what follows it. There are no fields if p has no whole template.
func (p Phrase) cut(fields []Phrase) (text string, _ []Phrase, rest Phrase) {
	text, _, _ = strings.Cut(string(p), begin)
	depth, start := 0, len(text)+1
	for i := start; i < len(p); i++ {
		switch c := p[i]; {
		case c < begin[0]:
		case c == begin[0]:
			depth++
		case depth == 0:
			fields, start = append(fields, p[start:i]), i+1
			if c == end[0] && len(fields) >= 2 {
				return text, fields, p[start:]
			}
		case c == end[0]:
			depth--
		}
	}
	return text, nil, ""
}

// String returns the phrase in English.
func (p Phrase) String() string {
	var b strings.Builder
	b.Grow(len(p))
	p.writeEnglish(&b)
	return b.String()
}

func (p Phrase) writeEnglish(b *strings.Builder) {
	var buffer [6]Phrase
	for p != "" {
		text, fields, rest := p.cut(buffer[:0])
		b.WriteString(text)
		if fields == nil {
			return
		}
		values := fields[2:]
		for english := string(fields[1]); english != ""; {
			var hasBrace bool
			text, english, hasBrace = strings.Cut(english, "{")
			b.WriteString(text)
			if len(english) >= len("0}") && int(english[0]-'0') < len(values) {
				values[english[0]-'0'].writeEnglish(b)
				english = english[len("0}"):]
			} else if hasBrace {
				b.WriteByte('{')
			}
		}
		p = rest
	}
}

// JSON returns the phrase as GraphQL's scalar Phrase describes it, or nil if it is empty.
func (p Phrase) JSON() []byte {
	if p == "" {
		return nil
	}
	encoded, _ := json.Marshal(p.tree()) // it has only strings, lists and structs
	return encoded
}

type template struct {
	Kind    Phrase `json:"kind"`
	English Phrase `json:"english"`
	Values  []any  `json:"values,omitempty"`
}

type sequence struct {
	Parts []any `json:"parts"`
}

// tree returns a string, a template or a sequence.
func (p Phrase) tree() any {
	if !strings.Contains(string(p), begin) {
		return string(p)
	}
	var parts []any
	for p != "" {
		text, fields, rest := p.cut(nil)
		if text != "" || fields == nil {
			parts = append(parts, text)
		}
		if fields != nil {
			t := template{Kind: fields[0], English: fields[1]}
			for _, value := range fields[2:] {
				t.Values = append(t.Values, value.tree())
			}
			parts = append(parts, t)
		}
		p = rest
	}
	if len(parts) == 1 {
		return parts[0]
	}
	return sequence{parts}
}
