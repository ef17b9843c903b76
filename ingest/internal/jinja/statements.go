package jinja

import "slices"

// A statement is a tag, or the text between two.
type statement interface {
	run(s *State) jump
	firstLine() int
}

// A position is the line in which a statement begins.
type position int32

func (p position) firstLine() int { return int(p) }

// A jump says how a loop goes on after a statement.
type jump uint8

const (
	proceeding jump = iota
	breaking
	continuing
)

// A scope has the variables of a template, a macro or one turn of a loop.
type scope struct {
	parent    *scope
	variables []Keyword
}

// variablesPerStep is how many variables can be compared with a name in one step.
const variablesPerStep = 16

func (s *State) set(name string, v Value) {
	own := s.scope
	s.Budget.Step(len(own.variables) / variablesPerStep)
	for i := range own.variables {
		if own.variables[i].Name == name {
			own.variables[i].Value = v
			return
		}
	}
	own.variables = append(own.variables, Keyword{name, v})
}

func (s *State) lookUp(name string) Value {
	for in := s.scope; in != nil; in = in.parent {
		s.Budget.Step(len(in.variables) / variablesPerStep)
		for i := range in.variables {
			if in.variables[i].Name == name {
				return in.variables[i].Value
			}
		}
	}
	if f, ok := globals[name]; ok {
		return f
	}
	if v, ok := s.Host.Global(s, name); ok {
		return v
	}
	return Undefined{name}
}

func (s *State) run(body []statement) (next jump) {
	s.Budget.Enter(1)
	for i := 0; i < len(body) && next == proceeding; i++ {
		s.Budget.Step(1)
		if s.calls == 0 {
			s.line = body[i].firstLine()
		}
		next = body[i].run(s)
	}
	s.Budget.Leave(1)
	return next
}

// assign gives a value to a name, to several, or to an attribute of a namespace.
func (s *State) assign(target expression, v Value) {
	switch target := target.(type) {
	case variable:
		s.set(string(target), v)
	case *listExpression:
		items := slices.Repeat([]Value{v}, len(target.items))
		if u, ok := v.(*Unknown); !ok || u.Guess != nil {
			items = s.Items(v)
		}
		if len(items) != len(target.items) {
			s.Fail("there are %d values for %d names", len(items), len(target.items))
		}
		for i, item := range items {
			s.assign(target.items[i], item)
		}
	case *attributeExpression:
		n, ok := s.eval(target.of).(*namespace)
		if !ok {
			s.Fail("%s can't be set, since it is no attribute of a namespace", target.name)
		}
		n.attributes.Set(target.name, v)
	default:
		s.Fail("only a name can be set")
	}
}

type textStatement struct {
	position
	text string
}

func (st *textStatement) run(s *State) jump {
	s.write(st.text, true)
	return proceeding
}

type printStatement struct {
	position
	value expression
}

func (st *printStatement) run(s *State) jump {
	s.write(s.Text(s.eval(st.value)), false)
	return proceeding
}

type doStatement struct {
	position
	value expression
}

func (st *doStatement) run(s *State) jump {
	s.eval(st.value)
	return proceeding
}

type setStatement struct {
	position
	target, value expression
}

func (st *setStatement) run(s *State) jump {
	s.assign(st.target, s.eval(st.value))
	return proceeding
}

type jumpStatement struct {
	position
	to jump
}

func (st *jumpStatement) run(*State) jump { return st.to }

type ifStatement struct {
	position
	branches  []branch
	otherwise []statement
}

type branch struct {
	condition expression
	body      []statement
}

func (st *ifStatement) run(s *State) jump {
	for _, b := range st.branches {
		if s.Truth(s.eval(b.condition)) {
			return s.run(b.body)
		}
	}
	return s.run(st.otherwise)
}

type withStatement struct {
	position
	targets, values []expression
	body            []statement
}

func (st *withStatement) run(s *State) jump {
	values, outer := s.evalAll(st.values), s.scope
	s.scope = &scope{parent: outer}
	for i, v := range values {
		s.assign(st.targets[i], v)
	}
	next := s.run(st.body)
	s.scope = outer
	return next
}

type forStatement struct {
	position
	// condition may be nil.
	target, items, condition expression
	body, otherwise          []statement
}

func (st *forStatement) run(s *State) jump {
	if st.iterate(s, s.eval(st.items), 1) == 0 {
		return s.run(st.otherwise)
	}
	return proceeding
}

// iterate runs the body for the items of a value, and returns how many there are. It sees those that the body appends.
func (st *forStatement) iterate(s *State, over Value, depth int) int {
	outer := s.scope
	list, ok := over.(*List)
	if !ok {
		list = NewList(s.Items(over)...)
	}
	if st.condition != nil {
		s.scope = &scope{parent: outer}
		s.reserve(len(list.Items))
		list = NewList(slices.DeleteFunc(slices.Clone(list.Items), func(item Value) bool {
			s.assign(st.target, item)
			return !s.Truth(s.eval(st.condition))
		})...)
	}
	l := &loop{statement: st, list: list, depth: depth}
	for next := proceeding; l.index < len(list.Items) && next != breaking; l.index++ {
		s.Budget.Step(1)
		s.scope = &scope{parent: outer, variables: append(make([]Keyword, 0, 4), Keyword{"loop", l})}
		s.assign(st.target, list.Items[l.index])
		next = s.run(st.body)
	}
	s.scope = outer
	return len(list.Items)
}

// A loop is the variable of that name.
type loop struct {
	statement    *forStatement
	list         *List
	index, depth int
	// last has the arguments of the last call of changed.
	last Value
}

// Attribute implements Object.
func (l *loop) Attribute(_ *State, name string) (Value, bool) {
	items := l.list.Items
	switch name {
	case "index":
		return l.index + 1, true
	case "index0":
		return l.index, true
	case "revindex":
		return len(items) - l.index, true
	case "revindex0":
		return len(items) - l.index - 1, true
	case "first":
		return l.index == 0, true
	case "last":
		return l.index == len(items)-1, true
	case "length":
		return len(items), true
	case "depth":
		return l.depth, true
	case "depth0":
		return l.depth - 1, true
	case "previtem":
		return itemAt(items, l.index-1)
	case "nextitem":
		return itemAt(items, l.index+1)
	case "cycle":
		return Func(func(_ *State, a Args) Value { return a.Get(l.index%max(1, len(a.List)), "", nil) }), true
	case "changed":
		return Func(func(s *State, a Args) Value {
			before := l.last
			l.last = NewList(a.List...)
			return !s.Equal(before, l.last)
		}), true
	}
	return nil, false
}

func itemAt(items []Value, i int) (Value, bool) {
	if i < 0 || i >= len(items) {
		return nil, false
	}
	return items[i], true
}

// Call implements Callable, for recursive loops.
func (l *loop) Call(s *State, a Args) Value {
	outer := s.out
	s.out = new(output)
	l.statement.iterate(s, a.Get(0, "", nil), l.depth+1)
	text := s.out.text.String()
	s.out = outer
	return s.built(text)
}

// A loadStatement includes another template, or imports it as a module, or imports some of its names, each with an alias.
type loadStatement struct {
	position
	file              expression
	include, optional bool
	module            string
	names             [][2]string
}

func (st *loadStatement) run(s *State) jump {
	t, err := s.Host.Load(s.Text(s.eval(st.file)))
	if err != nil && st.optional {
		return proceeding
	} else if err != nil {
		s.Fail("%v", err)
	}
	outer, inner := s.scope, &scope{parent: s.scope}
	s.scope = inner
	s.enterCall(s.macro)
	text := s.capture(t.body)
	s.scope, s.calls = outer, s.calls-1

	exported := new(namespace)
	for _, v := range inner.variables {
		exported.attributes.Set(v.Name, v.Value)
	}
	if st.include {
		s.write(text, false)
	} else if st.module != "" {
		s.set(st.module, exported)
	}
	for _, name := range st.names {
		s.set(name[1], s.Attribute(exported, name[0]))
	}
	return proceeding
}
