package eval

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/internal/program/syntax"
)

// A Function is one that a program defines.
type Function struct {
	node     *syntax.Func
	module   *Module
	scope    *scope
	defaults map[string]Value
	// given has those among them that the command line or the environment has set.
	given []string
	// class has the method, and self is what it is bound to. Both may be nil.
	class *Class
	self  Value
	// overloads are the methods of Java and Scala with the same name.
	overloads []*Function
	// isOfClass is set for a classmethod, and isWrapper if a decorator has put it in the place of another.
	isStatic, isOfClass, isProperty, isSetter, isWrapper bool
	// isGroup is set for a group of Click, which goes on to one of its commands.
	isGroup bool
	// validator is the decorator that has made it one of Pydantic, or nil.
	validator *Unknown
	// decoration is nil unless a decorator has changed it. pending is set while the wrapper around it runs.
	decoration *decoration
	pending    *innerCall
}

// Name returns that of the function, which is empty for a lambda.
func (f *Function) Name() string { return f.node.Name }

// Parameters returns those of the function.
func (f *Function) Parameters() []syntax.Param { return f.node.Params }

// Default returns that of a parameter, or nil.
func (f *Function) Default(name string) Value { return f.defaults[name] }

// Doc returns the string with which the function begins, if any.
func (f *Function) Doc() string {
	if body, ok := f.node.Body.(*syntax.Block); ok && len(body.List) > 0 {
		if s, ok := body.List[0].(*syntax.String); ok {
			return s.Text
		}
	}
	return ""
}

// Call implements Callable.
func (f *Function) Call(m *Machine, a Args) Value { return m.callFunction(f, a, false) }

func (f *Function) position() Position {
	return Position{File: f.module.path, Name: f.node.Name, Line: f.node.Line()}
}

// boundPosition is position, with the class that has inherited the method.
func (f *Function) boundPosition() Position {
	if self, ok := f.self.(*Instance); ok {
		return candidate{f, self.class}.position()
	}
	return f.position()
}

func (f *Function) boundTo(self Value) *Function {
	bound := *f
	bound.self = self
	return &bound
}

func (m *Machine) newFunction(x *syntax.Func) *Function {
	f := &Function{node: x, module: m.frame.module, scope: m.frame.scope, isStatic: x.Static}
	for _, p := range x.Params {
		if p.Default != nil {
			if f.defaults == nil {
				f.defaults = map[string]Value{}
			}
			f.defaults[p.Name] = m.eval(p.Default)
		}
	}
	return f
}

func (m *Machine) defineFunction(x *syntax.Func) Value {
	f := m.newFunction(x)
	if x.Name == "" {
		return f
	}
	v := m.decorate(f, x.Decorators)
	if kept, ok := v.(*Function); ok && f.module.source == m.entry {
		m.propose(kept, nil)
	}
	m.Define(x.Name, v)
	return nil
}

func (m *Machine) evalCall(x *syntax.Call) Value {
	lists := m.argumentLists(x)
	var callee Value
	switch c := lists[0].Callee.(type) {
	case *syntax.Name:
		callee = m.lookUp(c.ID, true)
	case *syntax.Attribute:
		holder := m.eval(c.X)
		if callee = m.baseConstructor(holder, c.Name); callee == nil {
			callee = m.selected(holder, c.Name)
		}
	default:
		callee = m.eval(c)
	}
	if f, ok := callee.(*Function); ok && m.Language() == syntax.Scala && !m.mayBeDescribed(f.Name()) {
		callee = f.calledWith(len(lists))
	}
	callee, lists = m.uncurried(callee, lists)
	for _, list := range lists {
		callee = m.callWith(callee, list)
	}
	return callee
}

// callWith calls a value with the arguments of x.
func (m *Machine) callWith(callee Value, x *syntax.Call) Value {
	if f, ok := callee.(*Function); ok && f.node.Bare {
		callee = f.Call(m, Args{})
	}
	a := m.arguments(x.Args)
	a.Name, a.isStatement = calleeName(x), m.frame.statement == syntax.Node(x) && m.Language() == syntax.Python
	m.at(x)
	switch c := callee.(type) {
	case *Function:
		// A program that only calls its main function is no further job if another calls that too.
		if m.frame.function == nil && len(x.Args) == 0 && c.module.source == m.entry && m.isCalledElsewhere(c.position()) &&
			c.Name() == "main" {
			return &Unknown{}
		}
		if m.isIndependent(c, a) {
			return m.delegate(c, a)
		}
	case *List, *Dict: // as Scala gets an item
		return m.item(x, c, a.Get(0))
	}
	result := m.callWatched(callee, a)
	m.at(x)
	if u, ok := result.(*Unknown); ok && u.Callee != nil && a.isStatement {
		m.host.Discarded(u)
		m.fillArguments(u)
	}
	return result
}

func (m *Machine) arguments(list []syntax.Arg) (a Args) {
	for _, arg := range list {
		v := m.eval(arg.X)
		_, isSpread := arg.X.(*syntax.Spread)
		switch {
		case isSpread:
			items, _ := m.Items(v)
			a.List = append(a.List, items...)
		case arg.Name == "":
			a.List = append(a.List, v)
		case arg.Name != "**":
			a.Keywords = append(a.Keywords, Keyword{arg.Name, v})
		default:
			d := m.dictFrom(v)
			for key, value := range d.All() {
				a.Keywords = append(a.Keywords, Keyword{m.Text(key), value})
			}
			if d.Open {
				a.Keywords = append(a.Keywords, Keyword{arg.Name, v})
			}
		}
	}
	return a
}

// bare returns the result of a method that Scala calls without parentheses, or else the value itself.
func (m *Machine) bare(v Value) Value {
	if m.Language() != syntax.Scala {
		return v
	}
	switch f := v.(type) {
	case Method:
		return f(m, Args{})
	case *Function:
		if f.node.Bare {
			return f.Call(m, Args{})
		}
	}
	return v
}

// A Method is a Func that is bound to its receiver. Scala calls one wherever it is named.
type Method func(m *Machine, a Args) Value

// Call implements Callable.
func (f Method) Call(m *Machine, a Args) Value { return f(m, a) }

// Methods are those of a type, by their names. One function may have several, with spaces between them.
type Methods[T any] map[string]func(m *Machine, self T, a Args) Value

// Split returns the methods with one entry for each name.
func (table Methods[T]) Split() Methods[T] {
	single := Methods[T]{}
	for names, f := range table {
		for name := range strings.FieldsSeq(names) {
			single[name] = f
		}
	}
	return single
}

// Bind returns a method of a value.
func (table Methods[T]) Bind(self T, name string) (Value, bool) {
	f := table[name]
	if f == nil {
		return nil, false
	}
	return Method(func(m *Machine, a Args) Value {
		a.Name = name
		return f(m, self, a)
	}), true
}

// Call calls a value.
func (m *Machine) Call(callee Value, a Args) Value {
	m.step(1 + len(a.List) + len(a.Keywords))
	m.Budget.Enter(1)
	defer m.Budget.Leave(1)
	switch c := callee.(type) {
	case Callable:
		return c.Call(m, a)
	case *Unknown:
		return m.callUnknown(c, a)
	}
	return foreign(m.Derived(a.Values()...))
}

// callUnknown returns the result of a function that is not modelled. It has the rows of all that the function has got.
func (m *Machine) callUnknown(callee *Unknown, a Args) Value {
	name := cmp.Or(callee.Member, callee.Name)
	if m.Wrappers != nil && m.Wrappers.MayDescribe(name) {
		if v, ok := m.Wrappers.Apply(WrapperCall{Names: callee.QualifiedNames(), Args: a, Self: callee.Receiver()}); ok {
			return v
		}
	}
	if f, ok := a.Get(-1, "file").(*file); ok && name == "print" && m.RowsOf(a.List...) != nil {
		return m.Call(m.Attribute(f, "write"), Positional(a.List...))
	}
	if isReport(name) {
		if m.Wrappers != nil && a.Keywords != nil {
			m.Wrappers.Reported(a)
		}
		return m.Derived(callee)
	}
	if v, ok := m.host.Call(callee, a); ok {
		return v
	}
	values := a.Values()
	results := m.escape(values)
	for _, v := range values {
		// A function that is applied to rows, as by map, may add those that it has captured.
		if f, ok := v.(*Function); ok && !f.isCallback() && callee.Rows != nil {
			results = append(results, m.Captured(f))
		}
	}
	if f, ok := a.Get(0).(*Function); ok && len(values) == 1 && isHarmless(callee) && (callee.Path != "" || callee.Callee != nil) &&
		!strings.HasSuffix(name, "Validator") {
		return f // a decorator is applied by a call
	}
	if key, ok := a.Get(0).(string); ok && isGetter(name) && callee.Rows == nil && settingName.MatchString(key) {
		v := m.settingOf(callee, key, a.Get(1, "default", "default_var", "fallback"))
		if _, isGiven := v.(string); isGiven && a.Get(-1, "deserialize_json") == true {
			return m.Document(v)
		}
		return v
	}
	result := m.Derived(slices.Concat(values, results, []Value{callee})...)
	result.Callee, result.Args = callee, a
	if name == "strftime" && result.Rows == nil {
		result.Name = dateName
	}
	m.followColumns(result)

	// The receiver may keep what it has got.
	const mostResults = 50
	if receiver, ok := callee.Of.(*Unknown); ok && receiver.Path == "" {
		if len(receiver.Results) < mostResults {
			receiver.Results = append(receiver.Results, result)
		}
		if slices.Contains(mutators, name) || name == "pop" || a.Get(-1, "inplace") == true {
			receiver.Rows, receiver.Unchanged = result.Rows, false
			receiver.isGenerated = result.isGenerated
		}
	}
	return result
}
