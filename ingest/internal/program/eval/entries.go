package eval

import (
	"maps"
	"slices"
	"strings"

	"headwater/ingest/internal/program/syntax"
)

// A Position identifies a function or a class. For an inherited method, Heir is that of the class whose instance has it.
type Position struct {
	File, Name string
	Line       int
	Heir       string
}

// entries chooses the functions of the program's own file that are called although no path calls them. A framework, a scheduler or
// code that is not followed may do so. Those that others may call come last, since they are better called with their real arguments.
type entries struct {
	// reached has the functions that have been called, and the classes with an instance. chosen has the entries, and entered
	// those of them that no other entry has called first.
	reached, chosen, entered map[Position]bool
	// candidates are those that the current path has defined.
	candidates []candidate
	// waiting has the rank of each that some path has defined.
	waiting map[Position]rank
	// history has the keys of reached as they were added. delegated has the functions that are left to their own files.
	history   []Position
	delegated map[Position]bool
	// isEntryUnknown is set if a library chooses what Machine.Function calls, as Typer does.
	isEntryUnknown bool
}

// A candidate is a function, or a method of a class.
type candidate struct {
	function *Function
	class    *Class
}

// A rank says how likely a function is an entry. The lowest is called first.
type rank int

const (
	// unmentioned is for a name that occurs only once in its file, and passed for a function that unknown code has got.
	unmentioned rank = iota
	passed
	mentioned
)

func (c candidate) position() Position {
	p := c.function.position()
	if c.class != nil && c.class != c.function.class {
		p.Heir = c.class.position().File + ":" + c.class.Name()
	}
	return p
}

func (m *Machine) reach(at Position) {
	if !m.reached[at] {
		m.reached[at], m.history = true, append(m.history, at)
	}
}

// An Ambient is a value that is the same in all programs, as the session of Spark is.
type Ambient interface{ IsAmbient() }

// areIndependent reports whether some arguments say no more than the unknown ones of an entry would.
func areIndependent(a Args) bool {
	return !slices.ContainsFunc(a.Values(), func(v Value) bool {
		u, isUnknown := v.(*Unknown)
		_, isAmbient := v.(Ambient)
		return !isAmbient && (!isUnknown || u.Rows != nil || u.Default != nil || u.Fields != nil || u.IsSetting)
	})
}

// isIndependent reports whether the program calls a function of another file just as that would be called as an entry there.
func (m *Machine) isIndependent(f *Function, a Args) bool {
	self, isMethod := f.self.(*Instance)
	return m.frame.module.source == m.entry && f.module.source != m.entry && f.node.Name != "" && areIndependent(a) &&
		(!isMethod || !self.hasArguments && self.class.source() != m.entry && !m.isUnusedIn(self.class, f))
}

// delegate calls an independent function. If that does its work without returning anything of use, the work is that of its own file:
// a program that only starts the steps in other files is not one job with all their tables.
func (m *Machine) delegate(f *Function, a Args) Value {
	if m.delegated[f.boundPosition()] {
		return m.Derived()
	}
	undo, before, read := m.host.Mark(), len(m.history), m.argumentsRead
	result := m.Call(f, a)
	_, isFlag := result.(bool)
	if (result == nil || isFlag || IsUnknown(result) && m.RowsOf(result) == nil) && read == m.argumentsRead && undo() {
		for _, at := range m.history[before:] {
			delete(m.reached, at)
		}
		m.history, m.delegated[f.boundPosition()] = m.history[:before], true
		return m.Derived()
	}
	return result
}

// Reached returns the functions and classes of other files that the program has used.
func (m *Machine) Reached() []Position {
	return slices.DeleteFunc(slices.Collect(maps.Keys(m.reached)), func(p Position) bool { return p.File == m.entry.Path || p.Heir != "" })
}

// Candidates returns the functions of the program's own file that can be entries, and whether each has been called.
func (m *Machine) Candidates() map[Position]bool {
	all := map[Position]bool{}
	for at := range m.waiting {
		all[at] = m.reached[at]
	}
	return all
}

// propose adds a function to the candidates, if it is in the program's own file or class is.
func (m *Machine) propose(f *Function, class *Class) {
	const most = 5000
	name := f.node.Name
	if m.Importing() || len(m.candidates) >= most || strings.HasPrefix(name, "__") && name != "__call__" || f.isProperty {
		return
	}
	c := candidate{f, class}
	at := c.position()
	if _, known := m.waiting[at]; !known {
		r := mentioned
		if name == "main" || m.isUnmentioned(f.module.source, name) {
			r = unmentioned
		} else if at.Heir != "" {
			return
		}
		m.rank(at, r)
	}
	m.candidates = append(m.candidates, c)
}

func (m *Machine) rank(at Position, r rank) {
	if before, ok := m.waiting[at]; !ok || r < before {
		m.waiting[at] = r
	}
}

// isUnmentioned reports whether a name follows no dot in a file, and precedes a parenthesis only once.
func (m *Machine) isUnmentioned(s *Source, name string) bool {
	const bytesPerStep = 1000
	m.step(len(s.Text) / bytesPerStep)
	return strings.Count(s.Text, name+"(") <= 1 && !strings.Contains(s.Text, "self."+name)
}

// escape records that unknown code has got some values, and may call the functions among them. A callback is called at
// once, while the variables that it has captured have their values. escape returns the rows in the results of these.
func (m *Machine) escape(values []Value) (results []Value) {
	for _, v := range values {
		f, ok := v.(*Function)
		switch {
		case !ok || m.Importing():
		case f.isCallback():
			m.Try(func() {
				if result := m.callFunction(f, Args{}, !f.needsNoArguments()); m.RowsOf(result) != nil {
					results = append(results, result)
				}
			})
		case f.module.source == m.entry:
			m.rank(f.position(), passed)
			m.propose(f, nil)
		}
	}
	return results
}

// isCallback reports whether a function has captured variables or an object, and is unlikely to get better arguments
// from another caller.
func (f *Function) isCallback() bool {
	_, isBound := f.self.(*Instance)
	isNested := f.class == nil && f.scope != f.module.scope
	return f.node.Name == "" || (isBound || isNested) && f.needsNoArguments()
}

func (f *Function) needsNoArguments() bool {
	params := f.node.Params
	if f.self != nil && len(params) > 0 && f.module.source.Language == syntax.Python {
		params = params[1:]
	}
	return !slices.ContainsFunc(params, func(p syntax.Param) bool { return p.Default == nil })
}

// chooseEntries adds those with the lowest rank that are left, and reports whether there were any.
func (m *Machine) chooseEntries() bool {
	for _, r := range []rank{unmentioned, passed, mentioned} {
		if m.Function != "" && !m.isEntryUnknown && r != passed {
			continue
		}
		before := len(m.chosen)
		for at, own := range m.waiting {
			if own == r && !m.reached[at] && !m.isCalledElsewhere(at) {
				m.chosen[at] = true
			}
		}
		if len(m.chosen) > before {
			return true
		}
	}
	return false
}

func (m *Machine) isCalledElsewhere(at Position) bool {
	return m.CalledElsewhere != nil && m.CalledElsewhere(at)
}

// callEntries calls the entries among the candidates, and those that these define, unless another entry has called them first.
func (m *Machine) callEntries() {
	called := map[Position]bool{}
	for done := 0; done < len(m.candidates); {
		batch := slices.Clone(m.candidates[done:])
		done = len(m.candidates)
		slices.SortStableFunc(batch, func(a, b candidate) int { return m.turn(a) - m.turn(b) })
		for _, c := range batch {
			at := c.position()
			if !m.chosen[at] || called[at] || m.reached[at] && !m.entered[at] || m.isDead(c) {
				continue
			}
			called[at], m.entered[at] = true, true
			m.Try(func() { m.callEntry(c) })
			m.host.Settle()
		}
	}
}

// turn orders entries so that callers come first: main, and then what is inherited, which calls what overrides its parts. In a file of
// Python, callers mostly follow what they call. The others keep their order, which is that of their work.
func (m *Machine) turn(c candidate) int {
	const beyond = 1 << 30
	switch at := c.position(); {
	case at.Name == "main":
		return -2
	case at.Heir != "":
		return -1
	case m.waiting[at] == mentioned && m.Language() == syntax.Python:
		return beyond - at.Line
	}
	return 0
}

func (m *Machine) callEntry(c candidate) {
	if c.class == nil {
		m.CallOpenly(c.function, Args{})
		return
	}
	if c.class.source() == m.entry {
		m.line = c.class.node.Line()
	}
	if !c.function.isStatic && m.isCalledElsewhere(c.class.position()) {
		return
	}
	if m.isDescribedClass(c.class) {
		m.importing++
		defer func() { m.importing-- }()
	}
	var self Value = c.class
	if !c.function.isStatic {
		self = m.someInstance(c.class, c.class.node.IsObject && c.function.Name() == "main")
	}
	m.CallOpenly(c.function.boundTo(self), Args{})
}

// someInstance returns the last instance of a class, or a new one. Any method may have set the fields that are None in that,
// unless the program starts with it.
func (m *Machine) someInstance(c *Class, isStart bool) *Instance {
	if c.last == nil {
		m.instantiate(c, Args{}, true)
		for name, v := range c.last.Fields.All() {
			if v == nil && !isStart {
				c.last.Fields.Put(name, &Unknown{Name: name.(string)})
			}
		}
	}
	return c.last
}

// CallOpenly calls a function as a framework would: it may pass a value for each parameter that gets none here.
func (m *Machine) CallOpenly(callee Value, a Args) Value {
	if f, ok := callee.(*Function); ok {
		return m.callFunction(f, a, true)
	}
	return m.Call(callee, a)
}
