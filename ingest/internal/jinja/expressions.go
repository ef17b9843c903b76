package jinja

import (
	"slices"
	"unicode/utf8"
)

// An expression is a node of the tree that has a value.
type expression interface{ eval(s *State) Value }

func (s *State) eval(e expression) Value {
	s.Budget.Step(1)
	s.Budget.Enter(1)
	v := e.eval(s)
	s.Budget.Leave(1)
	return v
}

func (s *State) evalAll(list []expression) []Value {
	s.reserve(len(list))
	values := make([]Value, len(list))
	for i, e := range list {
		values[i] = s.eval(e)
	}
	return values
}

type constant struct{ value Value }

func (e constant) eval(*State) Value { return e.value }

type variable string

func (e variable) eval(s *State) Value { return s.lookUp(string(e)) }

type listExpression struct {
	items []expression
	tuple bool
}

func (e *listExpression) eval(s *State) Value { return &List{s.evalAll(e.items), e.tuple} }

type dictExpression struct{ keys, values []expression }

func (e *dictExpression) eval(s *State) Value {
	d := new(Dict)
	for i, key := range e.keys {
		s.put(d, s.eval(key), s.eval(e.values[i]))
	}
	return d
}

// A blockExpression is the text of a set or filter block.
type blockExpression struct{ body []statement }

func (e *blockExpression) eval(s *State) Value {
	outer := s.scope
	s.scope = &scope{parent: outer}
	text := s.capture(e.body)
	s.scope = outer
	return text
}

// A conditionalExpression may lack otherwise.
type conditionalExpression struct{ value, condition, otherwise expression }

func (e *conditionalExpression) eval(s *State) Value {
	switch {
	case s.Truth(s.eval(e.condition)):
		return s.eval(e.value)
	case e.otherwise != nil:
		return s.eval(e.otherwise)
	}
	return Undefined{"a condition without else"}
}

type logicalExpression struct {
	left, right expression
	or          bool
}

func (e *logicalExpression) eval(s *State) Value {
	left := s.eval(e.left)
	if isBlank(left) { // the right side may settle it alone
		if right, ok := s.eval(e.right).(bool); ok && right == e.or {
			return right
		}
		return left
	}
	if s.Truth(left) == e.or {
		return left
	}
	return s.eval(e.right)
}

type notExpression struct{ operand expression }

func (e *notExpression) eval(s *State) Value {
	v := s.eval(e.operand)
	if isBlank(v) {
		return v.(*Unknown).negated()
	}
	return !s.Truth(v)
}

type binaryExpression struct {
	operator    string
	left, right expression
}

func (e *binaryExpression) eval(s *State) Value {
	return s.operate(e.operator, s.eval(e.left), s.eval(e.right))
}

type attributeExpression struct {
	of   expression
	name string
}

func (e *attributeExpression) eval(s *State) Value { return s.Attribute(s.eval(e.of), e.name) }

// Attribute returns v.name: a method or an attribute, or else an item.
func (s *State) Attribute(v Value, name string) Value {
	v = s.guessed(v)
	if found, ok := s.attribute(v, name); ok {
		return found
	}
	if d, ok := v.(*Dict); ok {
		if found, ok := d.Get(name); ok {
			return found
		}
	}
	return Undefined{name}
}

func (s *State) attribute(v Value, name string) (Value, bool) {
	switch v := v.(type) {
	case Undefined:
		s.Fail("%s has no value, and so no %s", v.Name, name)
	case *Unknown:
		return v, true
	case string:
		return bind(stringMethods, v, name)
	case *List:
		return bind(listMethods, v, name)
	case *Dict:
		return bind(dictMethods, v, name)
	case Object:
		return v.Attribute(s, name)
	}
	return nil, false
}

// bind returns the method of a value.
func bind[T any](methods map[string]func(*State, T, Args) Value, self T, name string) (Value, bool) {
	method, ok := methods[name]
	if !ok {
		return nil, false
	}
	return Func(func(s *State, a Args) Value { return method(s, self, a) }), true
}

type itemExpression struct{ of, key expression }

func (e *itemExpression) eval(s *State) Value { return s.item(s.eval(e.of), s.eval(e.key)) }

// item returns v[key]: an item, or else an attribute.
func (s *State) item(v, key Value) Value {
	v, key = s.guessed(v), s.guessed(key)
	if u := firstUnknown(v, key); u != nil {
		return u
	}
	switch v := v.(type) {
	case *Dict:
		if found, ok := v.Get(s.key(key)); ok {
			return found
		}
	case *List, string:
		if i, ok := key.(int); ok {
			items := s.Items(v)
			if i < 0 {
				i += len(items)
			}
			if found, ok := itemAt(items, i); ok {
				return found
			}
		}
	case Undefined:
		s.Fail("%s has no value, and so no items", v.Name)
	}
	if name, ok := key.(string); ok {
		return s.Attribute(v, name)
	}
	return Undefined{"the item " + s.repr(key)}
}

type sliceExpression struct {
	of expression
	// bounds are the start, the end and the step.
	bounds [3]expression
}

func (e *sliceExpression) eval(s *State) Value {
	v, bounds := s.guessed(s.eval(e.of)), s.evalAll(e.bounds[:])
	if u := firstUnknown(append(bounds, v)...); u != nil {
		return u
	}
	switch v := v.(type) {
	case string:
		s.read(v)
		if utf8.RuneCountInString(v) == len(v) {
			return s.built(string(cut(s, []byte(v), bounds)))
		}
		return s.built(string(cut(s, []rune(v), bounds)))
	case *List:
		s.reserve(len(v.Items))
		return &List{cut(s, v.Items, bounds), v.Tuple}
	}
	return s.Fail("%s can't be sliced", kindOf(v))
}

// cut returns a copy of a slice in Python's sense.
func cut[T any](s *State, items []T, bounds []Value) (part []T) {
	step := 1
	if bounds[2] != nil {
		step = s.Int(bounds[2])
	}
	if step == 0 {
		s.Fail("the step of a slice must not be 0")
	}
	n := len(items)
	step = max(-n-1, min(step, n+1)) // so that it can't overflow
	limits := [2]int{0, n}
	if step < 0 {
		limits = [2]int{n - 1, -1}
	}
	low, high := slices.Min(limits[:]), slices.Max(limits[:])
	for i, bound := range bounds[:2] {
		if bound == nil {
			continue
		}
		at := s.Int(bound)
		if at < 0 {
			at += n
		}
		limits[i] = max(low, min(at, high))
	}
	for i := limits[0]; step > 0 && i < limits[1] || step < 0 && i > limits[1]; i += step {
		part = append(part, items[i])
	}
	return part
}

// A filterExpression applies a filter or a test.
type filterExpression struct {
	of        expression
	name      string
	arguments []argument
	test      bool
}

func (e *filterExpression) eval(s *State) Value {
	v, a := s.eval(e.of), s.evalArguments(e.arguments)
	if e.test {
		return s.test(e.name, v, a)
	}
	return s.filter(e.name, v, a)
}
