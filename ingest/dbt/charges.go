package dbt

import (
	"errors"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/nikolalohinski/gonja/v2/builtins"
	"github.com/nikolalohinski/gonja/v2/exec"

	"headwater/internal/budget"
)

// This file says what the values and the operations of a template cost. Two rules keep an evaluation within its budget:
//
//  1. A value is measured whenever an expression yields it, and a list or dictionary also when it has been changed. So the engine
//     never prints or compares one that holds itself, or that is huge because its parts are shared.
//  2. An operation whose result can be much larger than its operands is charged before it runs.

// A step is about a microsecond of the engine.
const (
	stepsPerBody = 3
	// stepsPerTemplate is for parsing one, besides its text.
	stepsPerTemplate   = 50
	itemsPerStep       = 4
	bytesPerStep       = 512
	comparisonsPerStep = 512
	// bytesPerItem is what an item of a list takes besides its text.
	bytesPerItem = 32
)

// measure charges the work of using a value once, and returns its size in bytes.
func (r *renderer) measure(v *exec.Value) int {
	var s size
	if v.IsError() { // its text is copied at each level that it passes
		s.bytes = len(v.Error())
	} else {
		s.add(v.Val, 0)
	}
	r.budget.Step(1 + s.items/itemsPerStep + s.bytes/bytesPerStep)
	return s.total()
}

// A size is that of a value in which each shared part counts as often as it occurs.
type size struct{ items, bytes int }

func (s *size) total() int { return s.bytes + bytesPerItem*s.items }

var (
	valueType = reflect.TypeFor[*exec.Value]()
	pairType  = reflect.TypeFor[exec.Pair]()
)

// add adds a value that is within some lists or dictionaries.
func (s *size) add(v reflect.Value, depth int) {
	budget.TemplateNesting.Enforce(depth)
	switch v.Kind() {
	case reflect.String:
		s.bytes += v.Len()
	case reflect.Interface:
		s.add(v.Elem(), depth)
	case reflect.Pointer:
		if v.Type() == valueType && !v.IsNil() && v.CanInterface() {
			s.add(v.Interface().(*exec.Value).Val, depth)
		} else {
			s.add(v.Elem(), depth)
		}
	case reflect.Slice, reflect.Array:
		s.items += v.Len()
		for i := range v.Len() {
			s.add(v.Index(i), depth+1)
		}
	case reflect.Map:
		s.items += v.Len()
		for pair := v.MapRange(); pair.Next(); {
			s.add(pair.Key(), depth+1)
			s.add(pair.Value(), depth+1)
		}
	case reflect.Struct:
		if v.Type() == exec.TypeDict || v.Type() == pairType { // the engine does not look into others
			for i := range v.NumField() {
				s.add(v.Field(i), depth)
			}
		}
	}
	budget.Template.Value.Enforce(s.total())
}

// built charges a new value.
func (r *renderer) built(v *exec.Value) *exec.Value {
	if n := r.measure(v); v.IsString() || v.IsError() {
		r.budget.Allocate(n)
	} else if v.IsList() { // its items have been charged
		r.budget.Allocate(bytesPerItem * v.Len())
	}
	return v
}

// length returns how often a loop over a value runs.
func length(v *exec.Value) int {
	if v.IsString() {
		return len(v.String())
	}
	return v.Len()
}

// textFilters take a string as a whole. Other filters may make an item of each of its bytes.
var textFilters = strings.Fields(`capitalize center count d default e escape first forceescape format indent last length lower replace
	safe string title tojson trim truncate upper`)

// filters returns those of the engine with their charges, and those that instrument adds.
func (r *renderer) filters() *exec.FilterSet {
	all := map[string]exec.FilterFunction{}
	set := exec.NewFilterSet(all).Update(builtins.Filters)
	for name, filter := range all {
		isText := slices.Contains(textFilters, name)
		all[name] = func(e *exec.Evaluator, in *exec.Value, a *exec.VarArgs) *exec.Value {
			if !isText {
				r.budget.Step(length(in))
			}
			r.budget.Allocate(growth(name, in, a))
			return r.built(filter(e, in, a))
		}
	}
	for name, charge := range map[string]func(*exec.Value){
		usedFilter:     func(v *exec.Value) { r.measure(v) },
		builtFilter:    func(v *exec.Value) { r.built(v) },
		writtenFilter:  func(v *exec.Value) { r.budget.Write(r.measure(v)) },
		iteratedFilter: func(v *exec.Value) { r.budget.Step(length(v)) },
	} {
		all[name] = func(_ *exec.Evaluator, in *exec.Value, _ *exec.VarArgs) *exec.Value {
			charge(in)
			return in
		}
	}
	// The filters of dbt for the types of settings do nothing in a model.
	for _, name := range []string{"as_bool", "as_number", "as_text", "as_native"} {
		all[name] = func(_ *exec.Evaluator, in *exec.Value, _ *exec.VarArgs) *exec.Value { return in }
	}
	all[timesFilter], all[powerFilter], all[percentFilter] = operator(r.times), operator(power), operator(r.percent)
	all[fromEndFilter] = indexedFromEnd
	return set
}

// growth returns by how many bytes the result of a filter, or of a method of strings, may exceed its operands.
func growth(name string, in *exec.Value, a *exec.VarArgs) int {
	// An argument is a width or a count if it is a number, and else a text that is inserted.
	width, text := 0, 0
	note := func(v *exec.Value) {
		if v.IsNumber() {
			width = max(width, v.Integer())
		}
		var s size
		s.add(v.Val, 0)
		text = max(text, s.total())
	}
	for _, v := range a.Args {
		note(v)
	}
	for _, v := range a.KwArgs {
		note(v)
	}

	switch name {
	case "center", "zfill":
		return width
	case "batch", "slice":
		return budget.Product(width, bytesPerItem)
	case "indent":
		return budget.Product(1+strings.Count(in.String(), "\n"), max(width, text))
	case "join", "urlize":
		return budget.Product(length(in), text)
	case "wordwrap": // it copies a line for each of its words
		return budget.Product(length(in), min(width, length(in))/bytesPerItem)
	case "tojson", "pprint":
		var s size
		s.add(in.Val, 0)
		return budget.Product(1+s.items, width)
	case "replace":
		if len(a.Args) < 2 {
			return budget.Product(length(in), text)
		}
		old := a.Args[0].String()
		return budget.Product(strings.Count(in.String(), old), len(a.Args[1].String())-len(old))
	case "split", "rsplit", "splitlines":
		if len(a.Args) > 0 && a.Args[0].IsString() {
			return budget.Product(strings.Count(in.String(), a.Args[0].String()), bytesPerItem)
		}
		return budget.Product(length(in)/2, bytesPerItem)
	case "format":
		return formatGrowth(in.String(), width, text)
	}
	return 0
}

var (
	// placeholder matches one of printf, as the filter has them, or of Python, as the method has them.
	placeholder = regexp.MustCompile(`%[-+# \d.*\[\]]*|\{[^{}]*(\{[^{}]*\}[^{}]*)*\}`)
	digits      = regexp.MustCompile(`\d+`)
)

// formatGrowth is growth for a format whose largest arguments are a number and a text of some bytes.
func formatGrowth(format string, number, text int) (n int) {
	budget.TemplateTokens.Enforce(budget.Tokens(format))
	for _, p := range placeholder.FindAllString(format, -1) {
		n += text
		if strings.ContainsAny(p[1:], "*{") { // an argument is the width
			n += budget.Product(number, 1)
		}
		for _, written := range digits.FindAllString(p, -1) {
			width, _ := strconv.Atoi(written) // it is the largest number if it is out of range
			n += budget.Product(width, 1)
		}
		budget.Template.Value.Enforce(n)
	}
	return n
}

// rangeOf is the function range. That of the engine starts a goroutine, which only ends if a loop takes all numbers.
func (r *renderer) rangeOf(a *exec.VarArgs) ([]int, error) {
	if len(a.Args) == 0 || len(a.Args) > 3 || slices.ContainsFunc(a.Args, func(v *exec.Value) bool { return !v.IsInteger() }) {
		return nil, errors.New("range takes one to three integers")
	}
	start, stop, step := 0, a.Args[0].Integer(), 1
	if len(a.Args) > 1 {
		start, stop = stop, a.Args[1].Integer()
	}
	if len(a.Args) > 2 {
		step = a.Args[2].Integer()
	}
	if step == 0 {
		return nil, errors.New("the step of a range must not be 0")
	}
	numbers := []int{}
	for n := start; step > 0 && n < stop || step < 0 && n > stop; n += step {
		r.budget.Step(1)
		numbers = append(numbers, n)
	}
	return numbers, nil
}
