// Package jinja evaluates templates of Jinja as Python does, within a budget, and with values that may be unknown.
//
// Projects of dbt are programs: they change lists in loops, return values from macros, and call the methods of Python's strings. So
// the values here are Python's, and the tests compare results with those of Jinja itself. What only a database or a scheduler knows
// is an [Unknown], which passes through expressions. The [Host] learns where one decides a branch or reaches the output.
//
// It has the extensions do and loopcontrols. Inheritance (extends) and escaping of HTML are not supported.
//
// The existing Jinja libraries for Go are not used because they lack Python's values, budgets, or both.
package jinja

import (
	"errors"
	"fmt"
	"runtime"
	"strings"

	"headwater/internal/budget"
	"headwater/internal/problem"
)

// A Template is a parsed text. It is immutable, so it can be evaluated concurrently.
type Template struct {
	// Package is for the host, which may resolve the names in a macro by where that was defined.
	Package string
	body    []statement
}

// A Host provides what templates do not define.
type Host interface {
	// Global returns the value of a name.
	Global(s *State, name string) (Value, bool)
	// Missing returns the result of a call of something undefined. The name may have dots.
	Missing(s *State, name string, a Args) Value
	// Assume is called when the evaluation depends on an unknown value, and goes on with its guess, or as if it were empty.
	Assume(u *Unknown)
	// Spell returns the text in place of an unknown value.
	Spell(u *Unknown) string
	// Load returns a template that another includes or imports.
	Load(name string) (*Template, error)
}

// A FilterHost is a Host that has filters of its own.
type FilterHost interface {
	// Filter applies one that Jinja lacks.
	Filter(s *State, name string, v Value, a Args) Value
}

// An Error says why a template could not be parsed or evaluated.
type Error struct {
	// Line is one of the outermost template. Macro is the innermost that was running, or empty.
	Line   int
	Macro  string
	Reason string
	cause  error
}

// Unwrap returns the problem of the host that has led to the error, or nil.
func (e *Error) Unwrap() error { return e.cause }

func (e *Error) Error() string {
	if e.Macro != "" {
		return fmt.Sprintf("line %d: in the macro %s: %s", e.Line, e.Macro, e.Reason)
	}
	return fmt.Sprintf("line %d: %s", e.Line, e.Reason)
}

// Parse parses a template. It returns an *Error or a *budget.Error.
func Parse(text string) (t *Template, err error) {
	defer catch(&err)
	p := parser{template: new(Template), tokens: lex(text)}
	p.template.body, _ = p.parseBody()
	return p.template, nil
}

// catch must be deferred. It stores the error with which parsing or an evaluation has ended.
func catch(err *error) {
	switch fault := recover().(type) {
	case nil:
	case *Error:
		*err = fault
	case *budget.Error:
		*err = fault
	case runtime.Error:
		*err = fmt.Errorf("%w: %w", errEvaluator, fault)
	default:
		panic(fault)
	}
}

// errEvaluator is for a fault of this package. One template must not end the scan of all others.
var errEvaluator = errors.New("the evaluator of templates has failed")

// Until returns the part of the template whose outermost statements begin in a line or before it.
func (t *Template) Until(line int) *Template {
	n := len(t.body)
	for n > 0 && t.body[n-1].firstLine() > line {
		n--
	}
	return &Template{Package: t.Package, body: t.body[:n]}
}

// Macro returns the first macro that the template defines at its top level, or nil.
func (t *Template) Macro() *Macro {
	for _, st := range t.body {
		if definition, ok := st.(*macroStatement); ok {
			return &Macro{definition: definition}
		}
	}
	return nil
}

// A State is one evaluation. Functions get it to charge their work, to call others, and to fail. It is not safe for concurrent use.
type State struct {
	Host   Host
	Budget budget.Budget

	scope *scope
	// out takes what is written. main is the output of the outermost template, whose lines are recorded.
	out, main *output
	// line is the current one of the outermost template. macro is the innermost that is running, and calls counts all that are.
	line  int
	macro *Macro
	calls int
}

// NewState returns a state with the budget of one template.
func NewState(h Host) *State {
	return &State{Host: h, Budget: budget.Budget{Limits: &budget.Template}, out: new(output), line: 1}
}

// Render evaluates a template. lines has the line of the template for each line of the text. It returns an *Error or a *budget.Error.
func (s *State) Render(t *Template) (text string, lines []int, err error) {
	defer catch(&err)
	s.scope, s.out = new(scope), new(output)
	s.main = s.out
	s.untilReturn(func() { s.run(t.body) })
	return s.main.text.String(), s.main.finish(s.line), nil
}

// Expand evaluates a template within the current one, which shares its budget but not its variables. If the template is a single
// expression, the result is its value, and otherwise its text.
func (s *State) Expand(t *Template) Value {
	outer := s.scope
	s.enterCall(s.macro)
	defer func() { s.scope, s.calls = outer, s.calls-1 }()
	s.scope = new(scope)
	if len(t.body) == 1 {
		if printed, ok := t.body[0].(*printStatement); ok {
			return s.eval(printed.value)
		}
	}
	return s.capture(t.body)
}

// Try calls f, and returns the error with which it fails. An exceeded budget is such an error only outside of Render.
func (s *State) Try(f func()) (err error) {
	before := *s
	defer func() {
		switch fault := recover().(type) {
		case nil:
			return
		case *Error:
			err = fault
		case *budget.Error:
			if s.main != nil {
				panic(fault)
			}
			err = fault
		case runtime.Error:
			err = fmt.Errorf("%w: %w", errEvaluator, fault)
		case returning: // there is no macro to end
			if s.main != nil {
				panic(fault)
			}
		default:
			panic(fault)
		}
		s.restore(&before)
	}()
	f()
	return nil
}

// restore returns to the place of an earlier state, after a panic. What was spent since stays spent.
func (s *State) restore(before *State) {
	s.scope, s.out, s.macro, s.calls = before.scope, before.out, before.macro, before.calls
	s.Budget.Leave(s.Budget.Depth() - before.Budget.Depth())
}

// Fail ends the evaluation with an error. It does not return; its result only lets a function end with it.
func (s *State) Fail(format string, args ...any) Value {
	const longest = 300 // a reason may quote a whole value
	e := &Error{Line: s.line, Reason: strings.Join(strings.Fields(fmt.Sprintf(format, args...)), " ")}
	if len(e.Reason) > longest {
		e.Reason = strings.ToValidUTF8(e.Reason[:longest], "") + "…"
	}
	for _, arg := range args {
		if why, ok := arg.(problem.Value); ok {
			e.cause = why
		}
	}
	if s.macro != nil {
		e.Macro = s.macro.definition.name
	}
	panic(e)
}

// Package returns that of the innermost macro, or an empty string.
func (s *State) Package() string {
	if s.macro == nil {
		return ""
	}
	return s.macro.definition.template.Package
}

// An output is a text that is being written.
type output struct {
	text strings.Builder
	// lines has the line of the template in which each line of the text begins. begun is set if it has that of the current one.
	lines []int
	begun bool
}

// write adds a text of the current line. If it is a part of the template itself, its line breaks lead to the next lines.
func (s *State) write(text string, literal bool) {
	s.Budget.Write(len(text))
	o := s.out
	o.text.WriteString(text)
	if o != s.main {
		return
	}
	line := s.line
	for part := range strings.Lines(text) {
		ends := part[len(part)-1] == '\n'
		if !o.begun && (ends || strings.TrimLeft(part, " \t") != "") {
			o.lines, o.begun = append(o.lines, line), true
		}
		if ends {
			o.begun = false
		}
		if ends && literal && s.calls == 0 {
			line++
		}
	}
}

func (o *output) finish(line int) []int {
	if !o.begun {
		return append(o.lines, line)
	}
	return o.lines
}

// capture returns what some statements write.
func (s *State) capture(body []statement) string {
	outer := s.out
	s.out = new(output)
	s.run(body)
	text := s.out.text.String()
	s.out = outer
	return s.built(text)
}

// built charges a new string.
func (s *State) built(text string) string {
	s.Budget.Allocate(len(text))
	s.read(text)
	return text
}

// These say what values cost. A step is one expression or statement.
const (
	bytesPerStep = 64
	bytesPerItem = 16
)

// read charges one pass over a string.
func (s *State) read(text string) { s.Budget.Step(len(text) / bytesPerStep) }

// reserve charges a list of n items, before it is built.
func (s *State) reserve(n int) {
	s.Budget.Allocate(budget.Product(n, bytesPerItem))
	s.Budget.Step(n)
}
