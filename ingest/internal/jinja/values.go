package jinja

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"headwater/internal/budget"
	"headwater/internal/problem"
)

// A Value is nil, a bool, an int, a float64, a string, a *List, a *Dict, an Undefined, an *Unknown, a Callable or an Object.
type Value = any

// An Object is a value with attributes. Its text is that of fmt.Stringer, if it has one, and it equals those with the same text.
type Object interface {
	Attribute(s *State, name string) (Value, bool)
}

// An Undefined is the value of a name that has none. It is false and empty, and anything else with it is an error.
type Undefined struct{ Name string }

// An Unknown is a value that only a database or a scheduler has. What is computed from it is unknown, too.
type Unknown struct {
	// What describes it, and Text is for the host to write in its place.
	What problem.Value
	Text string
	// Guess, unless nil, is taken for it wherever it is not just passed on or written.
	Guess Value
	// truth is assumed in a condition.
	truth bool
}

func (u *Unknown) negated() *Unknown { return &Unknown{What: u.What, Text: u.Text, truth: !u.truth} }

// isBlank reports whether a value is unknown, and there is no guess.
func isBlank(v Value) bool {
	u, ok := v.(*Unknown)
	return ok && u.Guess == nil
}

// guessed returns the guess for an unknown value that has one, or else the value itself.
func (s *State) guessed(v Value) Value {
	if u, ok := v.(*Unknown); ok && u.Guess != nil {
		s.Host.Assume(u)
		return u.Guess
	}
	return v
}

func firstUnknown(values ...Value) *Unknown {
	for _, v := range values {
		if u, ok := v.(*Unknown); ok {
			return u
		}
	}
	return nil
}

// A List is a list or a tuple.
type List struct {
	Items []Value
	Tuple bool
}

// NewList returns a list that owns the items.
func NewList(items ...Value) *List { return &List{Items: slices.Clip(items)} }

// NewTuple returns a tuple.
func NewTuple(items ...Value) *List { return &List{Items: slices.Clip(items), Tuple: true} }

// Strings returns a list of strings.
func Strings(texts []string) *List {
	l := &List{Items: make([]Value, len(texts))}
	for i, text := range texts {
		l.Items[i] = text
	}
	return l
}

func (s *State) append(l *List, items ...Value) {
	s.reserve(len(items))
	l.Items = append(l.Items, items...)
}

// kindOf describes a value in errors.
func kindOf(v Value) string {
	switch v := v.(type) {
	case nil:
		return "none"
	case bool:
		return "a boolean"
	case int, float64:
		return "a number"
	case string:
		return "a string"
	case *List:
		return "a list"
	case *Dict:
		return "a dictionary"
	case Undefined:
		return v.Name + ", which has no value,"
	case *Unknown:
		return v.What.String()
	case Callable:
		return "a function"
	}
	return "an object"
}

// Truth returns a value as a condition.
func (s *State) Truth(v Value) bool {
	switch v := s.guessed(v).(type) {
	case nil, Undefined:
		return false
	case bool:
		return v
	case int:
		return v != 0
	case float64:
		return v != 0
	case string:
		return v != ""
	case *List:
		return len(v.Items) > 0
	case *Dict:
		return v.Len() > 0
	case *Unknown:
		s.Host.Assume(v)
		return v.truth
	}
	return true
}

// Items returns what a loop over a value sees. The caller must not modify them.
func (s *State) Items(v Value) (items []Value) {
	switch v := s.guessed(v).(type) {
	case *List:
		return v.Items
	case *Dict:
		s.reserve(v.Len())
		for key := range v.All() {
			items = append(items, key)
		}
	case string:
		s.reserve(len(v))
		for _, c := range v {
			items = append(items, string(c))
		}
	case *Unknown:
		s.Host.Assume(v)
	case Undefined:
	default:
		s.Fail("%s has no items", kindOf(v))
	}
	return items
}

func (s *State) length(v Value) int {
	switch v := v.(type) {
	case string:
		s.read(v)
		return utf8.RuneCountInString(v)
	case *Dict:
		return v.Len()
	}
	return len(s.Items(v))
}

// Int returns a value that must be an integer.
func (s *State) Int(v Value) int {
	switch v := s.guessed(v).(type) {
	case int:
		return v
	case bool:
		if v {
			return 1
		}
		return 0
	case *Unknown:
		s.Host.Assume(v)
		return 0
	}
	s.Fail("%s is no integer", kindOf(v))
	return 0
}

// toFloat returns a number as a float.
func toFloat(v Value) (float64, bool) {
	switch v := v.(type) {
	case int:
		return float64(v), true
	case float64:
		return v, true
	case bool:
		if v {
			return 1, true
		}
		return 0, true
	}
	return 0, false
}

// Equal is Python's ==.
func (s *State) Equal(a, b Value) bool { return s.equal(a, b, 0) }

func (s *State) equal(a, b Value, depth int) bool {
	s.Budget.Step(1)
	budget.TemplateNesting.Enforce(depth)
	switch a := a.(type) {
	case nil:
		return b == nil
	case string:
		s.read(a)
		return a == b
	case bool, int, float64:
		x, _ := toFloat(a)
		y, ok := toFloat(b)
		return ok && x == y
	case Undefined:
		_, ok := b.(Undefined)
		return ok
	case *List:
		other, ok := b.(*List)
		return ok && a.Tuple == other.Tuple && slices.EqualFunc(a.Items, other.Items, func(x, y Value) bool { return s.equal(x, y, depth+1) })
	case *Dict:
		other, ok := b.(*Dict)
		return ok && a.Len() == other.Len() && !slices.ContainsFunc(a.entries, func(e entry) bool {
			v, has := other.Get(e.hash)
			return !has || !s.equal(e.value, v, depth+1)
		})
	case fmt.Stringer:
		other, ok := b.(fmt.Stringer)
		return ok && a.String() == other.String()
	case *namespace, *Macro, *Unknown:
		return a == b
	}
	return false
}

// compare orders two values, and fails if they have no order.
func (s *State) compare(a, b Value) int {
	s.Budget.Step(1)
	s.Budget.Enter(1)
	defer s.Budget.Leave(1)
	switch x := a.(type) {
	case string:
		if y, ok := b.(string); ok {
			s.read(x)
			return strings.Compare(x, y)
		}
	case *List:
		if y, ok := b.(*List); ok {
			return slices.CompareFunc(x.Items, y.Items, s.compare)
		}
	case moment:
		if y, ok := b.(moment); ok {
			return x.Compare(y.Time)
		}
	case duration:
		if y, ok := b.(duration); ok {
			return cmp.Compare(time.Duration(x), time.Duration(y))
		}
	}
	x, isNumber := toFloat(a)
	y, isToo := toFloat(b)
	if !isNumber || !isToo {
		s.Fail("%s can't be compared with %s", kindOf(a), kindOf(b))
	}
	return cmp.Compare(x, y)
}

func formatFloat(f float64) string {
	switch size := math.Abs(f); {
	case math.IsNaN(f) || math.IsInf(f, 0):
		return strings.TrimPrefix(strings.ToLower(fmt.Sprint(f)), "+")
	case size != 0 && (size < 1e-4 || size >= 1e16):
		return strconv.FormatFloat(f, 'e', -1, 64)
	case f == math.Trunc(f):
		return strconv.FormatFloat(f, 'f', 1, 64)
	}
	return strconv.FormatFloat(f, 'f', -1, 64)
}
