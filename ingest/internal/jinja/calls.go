package jinja

import (
	"slices"

	"headwater/internal/budget"
)

// Args are the arguments of a call.
type Args struct {
	List     []Value
	Keywords []Keyword
}

// A Keyword is an argument with a name.
type Keyword struct {
	Name  string
	Value Value
}

// Get returns the argument at a position or with a name, or else the fallback. A negative position is none.
func (a Args) Get(i int, name string, fallback Value) Value {
	if i >= 0 && i < len(a.List) {
		return a.List[i]
	}
	for _, k := range a.Keywords {
		if k.Name == name {
			return k.Value
		}
	}
	return fallback
}

// A Callable is a value that templates can call.
type Callable interface {
	Call(s *State, a Args) Value
}

// A Func is a function in Go. It reports errors with [State.Fail].
type Func func(s *State, a Args) Value

// Call implements Callable.
func (f Func) Call(s *State, a Args) Value { return f(s, a) }

// An argument is one in the tree. spread is set for *list and **dict.
type argument struct {
	name   string
	value  expression
	spread bool
}

func (s *State) evalArguments(list []argument) (a Args) {
	for _, arg := range list {
		v := s.eval(arg.value)
		switch d, isDict := v.(*Dict); {
		case arg.spread && isDict:
			s.reserve(d.Len())
			for key, value := range d.All() {
				a.Keywords = append(a.Keywords, Keyword{s.Text(key), value})
			}
		case arg.spread:
			items := s.Items(v)
			s.reserve(len(items))
			a.List = append(a.List, items...)
		case arg.name != "":
			a.Keywords = append(a.Keywords, Keyword{arg.name, v})
		default:
			a.List = append(a.List, v)
		}
	}
	return a
}

type callExpression struct {
	callee    expression
	arguments []argument
}

func (e *callExpression) eval(s *State) Value {
	// What is missing has the name in the text: macro or package.macro.
	var callee Value
	switch named := e.callee.(type) {
	case variable:
		callee = s.eval(named)
		if _, missing := callee.(Undefined); missing {
			return s.Host.Missing(s, string(named), s.evalArguments(e.arguments))
		}
	case *attributeExpression:
		of := s.eval(named.of)
		if pkg, ok := named.of.(variable); ok && of == (Undefined{string(pkg)}) {
			return s.Host.Missing(s, string(pkg)+"."+named.name, s.evalArguments(e.arguments))
		}
		callee = s.Attribute(of, named.name)
		if _, missing := callee.(Undefined); missing {
			s.Fail("%s has no method %s", kindOf(of), named.name)
		}
	default:
		callee = s.eval(named)
	}
	return s.Call(callee, s.evalArguments(e.arguments))
}

// Call calls a value.
func (s *State) Call(callee Value, a Args) Value {
	switch f := s.guessed(callee).(type) {
	case Callable:
		return f.Call(s, a)
	case *Unknown:
		return f
	}
	return s.Fail("%s can't be called", kindOf(callee))
}

// A macroStatement defines a macro. As an expression, it is the block of a call.
type macroStatement struct {
	position
	template   *Template
	name       string
	parameters []parameter
	body       []statement
	// variadic is set if it reads varargs or kwargs.
	variadic bool
}

// A parameter may lack a fallback.
type parameter struct {
	name     string
	fallback expression
}

func (st *macroStatement) run(s *State) jump {
	s.set(st.name, st.eval(s))
	return proceeding
}

func (st *macroStatement) eval(s *State) Value { return &Macro{st, s.scope} }

// A Macro is a function in a template. Its result is what it writes, unless it calls [State.Return].
type Macro struct {
	definition *macroStatement
	closure    *scope
}

// Attribute implements Object.
func (m *Macro) Attribute(_ *State, name string) (Value, bool) {
	return m.definition.name, name == "name"
}

// enterCall counts a call of a macro or of another template, until the caller decrements calls.
func (s *State) enterCall(m *Macro) {
	budget.MacroDepth.Enforce(s.calls + 1)
	s.macro, s.calls = m, s.calls+1
}

// Call implements Callable.
func (m *Macro) Call(s *State, a Args) (result Value) {
	outer, caller := s.scope, s.macro
	s.enterCall(m)
	s.scope = &scope{parent: m.closure, variables: make([]Keyword, 0, len(m.definition.parameters)+2)}
	m.bind(s, a)
	if returned, ok := s.untilReturn(func() { result = s.capture(m.definition.body) }); ok {
		result = returned
	}
	s.scope, s.macro, s.calls = outer, caller, s.calls-1
	return result
}

// bind sets the parameters. Further arguments are in varargs and kwargs.
func (m *Macro) bind(s *State, a Args) {
	type absent struct{}
	parameters := m.definition.parameters
	s.Budget.Step(len(parameters) * len(a.Keywords) / variablesPerStep)
	for i, p := range parameters {
		v := a.Get(i, p.name, absent{})
		if _, missing := v.(absent); missing && p.fallback != nil {
			v = s.eval(p.fallback)
		} else if missing {
			v = Undefined{p.name}
		}
		s.set(p.name, v)
	}
	if caller := a.Get(-1, "caller", nil); caller != nil {
		s.set("caller", caller)
	}
	if !m.definition.variadic {
		return
	}
	further := new(Dict)
	for _, k := range a.Keywords {
		if k.Name != "caller" && !slices.ContainsFunc(parameters, func(p parameter) bool { return p.name == k.Name }) {
			s.put(further, k.Name, k.Value)
		}
	}
	s.scope.variables = append(s.scope.variables, Keyword{"kwargs", further}, Keyword{"varargs", NewTuple(a.List[min(len(parameters), len(a.List)):]...)})
}

// A returning is the panic with which a macro ends early.
type returning struct{ value Value }

// Return ends the innermost macro with a result, as dbt's function of that name does. It does not return.
func (s *State) Return(v Value) Value { panic(returning{v}) }

// untilReturn calls f. If that ends with Return, it reports the value.
func (s *State) untilReturn(f func()) (v Value, returned bool) {
	before := *s
	defer func() {
		switch fault := recover().(type) {
		case nil:
		case returning:
			s.restore(&before)
			v, returned = fault.value, true
		default:
			panic(fault)
		}
	}()
	f()
	return nil, false
}

// A namespace is an object whose attributes can be set in inner scopes.
type namespace struct{ attributes Dict }

// Attribute implements Object.
func (n *namespace) Attribute(_ *State, name string) (Value, bool) { return n.attributes.Get(name) }

// globals are the functions of Jinja.
var globals map[string]Func

func init() {
	globals = map[string]Func{
		"range": rangeOf,
		"dict": func(s *State, a Args) Value {
			d := new(Dict)
			s.update(d, a)
			return d
		},
		"namespace": func(s *State, a Args) Value {
			n := new(namespace)
			s.update(&n.attributes, a)
			return n
		},
		"joiner": func(_ *State, a Args) Value {
			var next Value = ""
			return Func(func(*State, Args) (text Value) {
				text, next = next, a.Get(0, "sep", ", ")
				return text
			})
		},
	}
}

func rangeOf(s *State, a Args) Value {
	if u := firstUnknown(a.List...); u != nil && u.Guess == nil {
		return u
	}
	start, stop, step := 0, s.Int(a.Get(0, "", nil)), s.Int(a.Get(2, "", 1))
	if len(a.List) > 1 {
		start, stop = stop, s.Int(a.List[1])
	}
	if step == 0 {
		s.Fail("the step of a range must not be 0")
	}
	list := new(List)
	for n := start; step > 0 && n < stop || step < 0 && n > stop; n += step {
		s.append(list, n)
	}
	return list
}
