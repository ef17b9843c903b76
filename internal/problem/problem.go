// Package problem describes what a reader could not analyze as a value: a code with arguments.
//
// The table in the files codes*.go gives each [Code] its sentence, translations, [Cause] and traits.
//
// A reader reports a problem with [Code.New], and adds the place and the extent in an ingest.Problem or an
// ingest.Unread. Whatever depends on the kind of a problem asks its [Value], so any sentence can be reworded.
// Only former.go looks at sentences.
//
// To add a problem, add an entry to the table, report it, and run go generate in this directory.
package problem

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// A Value is one problem. It is comparable and immutable, and the zero value means that there is no problem.
// It is also an error, so it can pass through functions that return one; see [Of].
type Value struct {
	// code is empty if only the text is known. args is the result of pack.
	code       Code
	args, text string
}

// New returns a problem with one argument for each verb in the code's sentence. An argument that is a Value, or an
// error that wraps one, stays a problem within the result. Others are formatted as by fmt.Sprint.
func (c Code) New(args ...any) Value {
	values := make([]Value, len(args))
	for i, arg := range args {
		switch arg := arg.(type) {
		case string:
			values[i] = Text(arg)
		case error:
			values[i] = Of(arg)
		default:
			values[i] = Text(fmt.Sprint(arg))
		}
	}
	return c.with(values)
}

// Join combines problems with a code that takes two.
func (c Code) Join(problems []Value) (all Value) {
	for i, v := range problems {
		if i > 0 {
			v = c.New(all, v)
		}
		all = v
	}
	return all
}

func (c Code) with(args []Value) Value {
	return Value{c, pack(args), render(table[c].sentence, args, Value.String)}
}

func render(sentence string, args []Value, textOf func(Value) string) string {
	if len(args) == 0 {
		return sentence
	}
	texts := make([]any, len(args))
	for i, arg := range args {
		texts[i] = textOf(arg)
	}
	return fmt.Sprintf(sentence, texts...)
}

// Text returns a problem without a code, as producers and earlier releases report it.
func Text(reason string) Value { return Value{text: reason} }

// Of returns the problem that an error is or wraps, with the whole message of the error.
func Of(err error) Value {
	inner, ok := errors.AsType[Value](err)
	before, after, isQuoted := strings.Cut(err.Error(), inner.text)
	switch {
	case !ok || !isQuoted:
		return Failed.New(err.Error())
	case before == "" && after == "":
		return inner
	}
	return Wrapped.New(before, inner, after)
}

// String returns the sentence.
func (v Value) String() string { return v.text }

// Error returns the sentence.
func (v Value) Error() string { return v.text }

// IsZero reports whether there is no problem.
func (v Value) IsZero() bool { return v == Value{} }

// Code returns the code of the problem, which is empty if only its text is known.
func (v Value) Code() Code { return v.code }

// Arg returns an argument, or the zero value if the problem has too few.
func (v Value) Arg(i int) Value {
	if args := unpack(v.args); i < len(args) {
		return args[i]
	}
	return Value{}
}

// Worded returns the problem with the sentence that was stored or sent beside it.
func (v Value) Worded(reason string) Value {
	if reason == "" {
		return Value{}
	}
	v.text = reason
	return v
}

// parts yields the problem and all its arguments, at any depth.
func (v Value) parts(yield func(Value) bool) { v.walk(yield) }

func (v Value) walk(yield func(Value) bool) bool {
	if !yield(v) {
		return false
	}
	for _, arg := range unpack(v.args) {
		if !arg.walk(yield) {
			return false
		}
	}
	return true
}

// Find returns the first problem with a code among v and the problems within it.
func (v Value) Find(c Code) (Value, bool) {
	for part := range v.parts {
		if part.code == c {
			return part, true
		}
	}
	return Value{}, false
}

// Quoted returns the names and other texts in the arguments, separated by spaces.
func (v Value) Quoted() string {
	var texts []string
	for part := range v.parts {
		if part.code == "" {
			texts = append(texts, part.text)
		}
	}
	return strings.Join(texts, " ")
}

// Edit applies a function such as redact.Text to the sentence and the arguments. An argument that the function removes
// only in the context of the sentence is masked, so the arguments never reveal more than the sentence.
func (v Value) Edit(edit func(string) string) Value {
	text := edit(v.text)
	if v.args == "" {
		return v.Worded(text)
	}

	// The text may be a shortened one, or that of another release.
	whole, edited := v.mapTexts(func(arg string) string { return arg }).text, text
	if whole != v.text {
		edited = edit(whole)
	}
	if edited == whole {
		return v.Worded(text)
	}
	return v.mapTexts(func(arg string) string {
		if arg = edit(arg); strings.Contains(edited, arg) {
			return arg
		}
		return "***"
	}).Worded(text)
}

// mapTexts renders a problem again, after replacing the arguments that are plain text.
func (v Value) mapTexts(replace func(string) string) Value {
	if v.code == "" {
		return Text(replace(v.text))
	}
	args := unpack(v.args)
	for i, arg := range args {
		args[i] = arg.mapTexts(replace)
	}
	return v.code.with(args)
}

// Shortened returns the problem with its sentence and each argument cut after a number of bytes.
func (v Value) Shortened(limit int) Value {
	return v.mapTexts(func(arg string) string { return cutAt(arg, limit) }).Worded(cutAt(v.text, limit))
}

func cutAt(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	return strings.ToValidUTF8(text[:limit], "") + "…"
}

// pack joins the fields of some values, each after its length and a colon. A slice would not be comparable.
func pack(values []Value) string {
	var b []byte
	for _, v := range values {
		for _, field := range [...]string{string(v.code), v.args, v.text} {
			b = append(append(strconv.AppendInt(b, int64(len(field)), 10), ':'), field...)
		}
	}
	return string(b)
}

func unpack(packed string) (values []Value) {
	next := func() string {
		digits, rest, _ := strings.Cut(packed, ":")
		length, _ := strconv.Atoi(digits) // pack has written it
		packed = rest[length:]
		return rest[:length]
	}
	for packed != "" {
		values = append(values, Value{Code(next()), next(), next()})
	}
	return values
}
