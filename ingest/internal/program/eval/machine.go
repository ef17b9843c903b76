// Package eval computes the constants of a program in Python, Java or Scala, without running anything. A [Host] gives meaning to the
// calls of libraries.
//
// What only a run can know is an [Unknown], and so is whatever the evaluator does not model. It never fails: it goes on with an
// Unknown, and a string has a placeholder for each, so that the host sees what is missing where that matters.
//
// Values are never merged. Where a condition is unknown, one branch is taken, and the program is evaluated again until each branch
// that may matter has been taken once (paths.go). Functions that nothing calls are then called with unknown arguments (entries.go).
package eval

import (
	"fmt"
	"strings"

	"headwater/ingest/internal/program/syntax"
	"headwater/internal/budget"
)

// A Source is a file of a program.
type Source struct {
	Path, Text string
	*syntax.File
}

// Files are those around a program.
type Files interface {
	// Module returns the path of the file or the folder that a file of Python imports by a name, or an empty string.
	Module(from, name string) string
	// Submodule returns the path of the module with a name in the package at a path, or an empty string.
	Submodule(path, name string) string
	// Class returns the path of the file with a class of Java or Scala, or an empty string. If its package is empty, any will do.
	Class(from, pkg, name string) string
	// Source returns the file at a path, or nil if it is a folder or can't be parsed.
	Source(path string) *Source
	// Open returns the path and the text of the file that another one means by a name.
	Open(from, name string) (path, text string, ok bool)
	// Glob returns the paths of the files that another one means by a pattern.
	Glob(from, pattern string) []string
}

// A Host knows the libraries, and receives what a program does with them.
type Host interface {
	Files
	// Begin and End enclose each path through the program.
	Begin()
	End()
	// Settle is called when the top level or an entry has ended. The host then calls the functions that it has been given.
	Settle()
	// Variable returns the value that the user has given to a setting.
	Variable(name string) (string, bool)
	// Data returns the rows of a file that a program opens if that is data, and nil if it may be a part of the program.
	Data(name string) []Rows
	// External returns what has a qualified name in a library, or a simple one that no file defines.
	External(name string) (Value, bool)
	// Exports reports whether a star imports a name from a library. isCalled is set if a call has it as its function.
	Exports(module, name string, isCalled bool) bool
	// Mark returns a function that takes back what the program does from now on, or else returns false. See [Machine.delegate].
	Mark() (undo func() bool)
	// Member returns an attribute of a value that is not known, if its name tells what that is.
	Member(of *Unknown, name string) (Value, bool)
	// Call returns the result of calling what is not known, or false if it does not know that either.
	Call(callee *Unknown, a Args) (Value, bool)
	// Discarded gets the result of such a call if that is a statement of its own.
	Discarded(call *Unknown)
	// Altered returns a value that has passed through unknown code, which by names. Consumed gets those that end there.
	Altered(v Value, by string) Value
	Consumed(by string, a Args)
}

// A Machine evaluates one program. Its methods panic with a *budget.Error beyond a limit, which [Machine.Run] returns. It is not
// safe for concurrent use.
type Machine struct {
	Budget budget.Budget
	// Arguments are those of the command line, or nil if they are not known.
	Arguments []string
	// Parameters are the settings that its scheduler gives.
	Parameters map[string]string
	// EmptySettings has the names of the settings whose default is empty. A run adds to it.
	EmptySettings map[string]bool
	// Listed has the files that the program has found in folders. A run adds to it.
	Listed map[string]bool
	// IsImported is set if the program is not run as a script. Function, unless empty, is then its only entry.
	IsImported bool
	Function   string
	// CalledElsewhere, unless nil, reports whether another program calls a function, which is then no entry of this one.
	CalledElsewhere func(Position) bool

	// IsCancelled, unless nil, reports whether the result is no longer needed. Run then takes no further path.
	IsCancelled func() bool
	// Assigned, unless nil, is called with each string that is assigned to a name.
	Assigned func(name, text string)
	// Wrappers, unless nil, knows what some functions do without their code.
	Wrappers Wrappers

	host  Host
	entry *Source
	paths
	entries
	deadCode
	// locals caches the results of localsOf.
	locals map[*syntax.Func]map[string]bool
	// costs has the steps that each function has taken without a result or an effect. effects counts the latter.
	costs   map[*syntax.Func]int
	steps   int
	effects int
	// argumentsRead counts the uses of Arguments and Parameters.
	argumentsRead int
	*state
	// defining is the class whose hooks are running, or nil.
	defining *Class
	// envFiles caches the results of envFile.
	envFiles Dict
	// foreignPlaceholders has the placeholders of values that are not generated.
	foreignPlaceholders map[string]bool
}

// A state is that of one path through the program.
type state struct {
	modules map[string]*Module
	// origins says where texts are from.
	origins map[string]Origin
	// settings has one Unknown for each name, so that what a path assumes about it holds wherever it is read.
	settings map[string]*Unknown
	// environ has the variables that a patch has given os.environ, or is nil. It is open unless that was cleared.
	environ *Dict
	frame   *frame
	// implicits are the implicit classes of Scala that have been defined.
	implicits []*Class
	// line is the current one of the entry. importing counts the modules that are being set up.
	line, importing int
}

// A frame is the call of a function, or the top level of a module.
type frame struct {
	caller    *frame
	module    *Module
	function  *Function
	scope     *scope
	statement syntax.Node
	// jump is the kind of the Jump that is leaving blocks, or empty. result is the value of return.
	jump   string
	result Value
	// yields collects the values of the generator or the innermost comprehension.
	yields *List
	// vague counts the loops around the current statement whose rounds are not known.
	vague int
	// blind counts the calls that end with this one and have got no value which is known.
	blind int
}

// New returns a machine for a program.
func New(h Host, entry *Source) *Machine {
	m := &Machine{host: h, entry: entry, Budget: budget.Budget{Limits: &budget.Program}, costs: map[*syntax.Func]int{}}
	m.sites, m.waiting, m.delegated = map[syntax.Node]*site{}, map[Position]rank{}, map[Position]bool{}
	m.reached, m.chosen, m.entered = map[Position]bool{}, map[Position]bool{}, map[Position]bool{}
	m.isSkipped, m.Listed = map[syntax.Node]bool{}, map[string]bool{}
	m.locals = map[*syntax.Func]map[string]bool{}
	return m
}

// Run evaluates the program, and reports whether it has taken all branches that may matter. It gives some up to keep a part of its
// budget for the entries. It returns a *budget.Error if it exceeds that all the same.
func (m *Machine) Run() (whole bool, err error) {
	defer budget.Catch(&err)
	whole = true
	for count := 1; ; count++ {
		m.runPath()
		if m.IsCancelled != nil && m.IsCancelled() {
			return false, nil
		}
		mayBranch := budget.ProgramPaths.Check(count+1) == nil && m.steps < budget.Program.Steps.Max()/3
		if hasBranch := m.nextPath(); hasBranch && mayBranch {
			continue
		} else if hasBranch {
			whole, m.target, m.guide = false, nil, nil
		}
		if !m.chooseEntries() {
			return whole, nil
		}
	}
}

func (m *Machine) runPath() {
	m.state = &state{modules: map[string]*Module{}, origins: map[string]Origin{}, settings: map[string]*Unknown{}}
	m.decided, m.candidates = map[syntax.Node]int{}, nil
	m.host.Begin()
	defer m.host.End()
	main := m.module(m.entry.Path)
	main.source = m.entry
	if !m.IsImported {
		main.scope.variables["__name__"] = "__main__"
	}
	m.frame = &frame{module: main, scope: main.scope}
	m.load(main)
	if m.Function != "" {
		m.Try(func() {
			var entry Value = main
			for name := range strings.SplitSeq(m.Function, ".") {
				entry = m.Attribute(entry, name)
			}
			f, isFunction := entry.(*Function)
			m.isEntryUnknown = IsUnknown(entry) || isFunction && f.isGroup
			m.CallOpenly(entry, Args{})
		})
	}
	m.host.Settle()
	m.callEntries()
}

// Line returns the line of the program's own file that is being evaluated, or that has called what is.
func (m *Machine) Line() int { return m.line }

// SetLine sets the current line, for a function that the host calls later than the program has passed it.
func (m *Machine) SetLine(line int) { m.line = line }

// File returns the path of the file whose code is being evaluated.
func (m *Machine) File() string { return m.frame.module.path }

// Language returns that of the code that is being evaluated.
func (m *Machine) Language() syntax.Language { return m.entry.Language }

// Importing reports whether another module is being set up. What that does belongs to it, and not to the program.
func (m *Machine) Importing() bool { return m.importing > 0 }

// Effect records that the host has observed something, so that the functions which led there are followed again.
func (m *Machine) Effect() { m.effects++ }

// A raised is the panic of an exception.
type raised struct{}

// Raise ends the evaluation up to the next handler of exceptions. It does not return.
func (m *Machine) Raise() Value { panic(raised{}) }

// Try calls f, and reports whether it has ended without an exception.
func (m *Machine) Try(f func()) (ok bool) {
	frame, scope, vague, yields, depth := m.frame, m.frame.scope, m.frame.vague, m.frame.yields, m.Budget.Depth()
	defer func() {
		if ok {
			return
		}
		if fault := recover(); fault != (raised{}) {
			panic(fault)
		}
		m.frame, frame.scope, frame.vague, frame.yields = frame, scope, vague, yields
		m.Budget.Leave(m.Budget.Depth() - depth)
	}()
	f()
	return true
}

// step charges some work.
func (m *Machine) step(n int) {
	m.steps += n
	m.Budget.Step(n)
}

// eval returns the value of a node, which may be nil.
func (m *Machine) eval(n syntax.Node) Value {
	if n == nil {
		return nil
	}
	m.step(1)
	m.Budget.Enter(1)
	v := m.evalNode(n)
	m.Budget.Leave(1)
	return v
}

func (m *Machine) evalNode(n syntax.Node) Value {
	switch x := n.(type) {
	case *syntax.Name:
		return m.bare(m.lookUp(x.ID, false))
	case *syntax.Const:
		return x.Value
	case *syntax.String:
		return m.literal(x.Text, x.Line(), x.Last)
	case *syntax.Format:
		return m.interpolate(x)
	case *syntax.Field:
		return m.formatField(m.eval(x.X), x.Conversion, x.Spec)
	case *syntax.Attribute:
		return m.bare(m.selected(m.eval(x.X), x.Name))
	case *syntax.Index:
		return m.index(x)
	case *syntax.Slice:
		return slice{m.eval(x.From), m.eval(x.To), m.eval(x.Step)}
	case *syntax.Call:
		return m.evalCall(x)
	case *syntax.Op:
		return m.evalOp(x)
	case *syntax.List:
		return m.list(x)
	case *syntax.Spread:
		return m.eval(x.X)
	case *syntax.Dict:
		return m.dict(x)
	case *syntax.Comprehension:
		return m.comprehension(x)
	case *syntax.Yield:
		m.yield(x)
	case *syntax.Bad:
		return &Unknown{}
	case *syntax.Block:
		return m.block(x)
	case *syntax.Assign:
		return m.evalAssign(x)
	case *syntax.If:
		return m.branch(x)
	case *syntax.For:
		m.loop(x)
	case *syntax.While:
		m.repeat(x)
	case *syntax.Try:
		return m.try(x)
	case *syntax.With:
		m.with(x)
	case *syntax.Jump:
		m.jump(x)
	case *syntax.Import:
		m.evalImport(x)
	case *syntax.Outer:
		m.declareOuter(x)
	case *syntax.Func:
		return m.defineFunction(x)
	case *syntax.Class:
		return m.defineClass(x)
	default:
		panic(fmt.Sprintf("eval: no case for %T", n))
	}
	return nil
}
