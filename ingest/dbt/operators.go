package dbt

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"strings"

	"github.com/nikolalohinski/gonja/v2/exec"

	"headwater/internal/budget"
)

// This file has the operators that take the place of the engine's, because those are not charged or differ from Python's.

// operator returns a filter for an operator, whose argument is the right operand.
func operator(apply func(left, right *exec.Value) any) exec.FilterFunction {
	return func(_ *exec.Evaluator, left *exec.Value, a *exec.VarArgs) *exec.Value {
		if left.IsError() {
			return left
		}
		return exec.AsValue(apply(left, a.First()))
	}
}

func (r *renderer) times(left, right *exec.Value) any {
	switch {
	case left.IsFloat() || right.IsFloat():
		return left.Float() * right.Float()
	case left.IsString():
		r.budget.Allocate(budget.Product(length(left), right.Integer()))
		return strings.Repeat(left.String(), max(0, right.Integer()))
	}
	return left.Integer() * right.Integer()
}

func power(left, right *exec.Value) any {
	const exact = 1 << 53 // a float has all integers up to it
	result := math.Pow(left.Float(), right.Float())
	switch {
	case math.IsInf(result, 0):
		return errors.New("the power is too large")
	case left.IsInteger() && right.IsInteger() && right.Integer() >= 0 && math.Abs(result) <= exact:
		return int(result)
	}
	return result
}

// percent formats a string, or returns a remainder, which has the sign of the divisor.
func (r *renderer) percent(left, right *exec.Value) any {
	switch {
	case left.IsString():
		return r.format(left.String(), right)
	case right.Float() == 0:
		return errors.New("modulo by zero")
	case left.IsFloat() || right.IsFloat():
		return left.Float() - right.Float()*math.Floor(left.Float()/right.Float())
	}
	rest := left.Integer() % right.Integer()
	if rest != 0 && (rest < 0) != (right.Integer() < 0) {
		rest += right.Integer()
	}
	return rest
}

// conversion matches a placeholder of Python's %, with its key, its flags and widths, and its type.
var conversion = regexp.MustCompile(`%(?:\((\w+)\))?([-+ 0]*\d*(?:\.\d+)?)(.?)`)

// format returns a text with the values in its placeholders, or an error. The engine takes a tuple for a list, so that is one too.
func (r *renderer) format(text string, values *exec.Value) any {
	given, used, named := 1, 0, false
	if values.IsList() {
		given = values.Len()
	}
	var err error
	result := conversion.ReplaceAllStringFunc(text, func(placeholder string) string {
		r.budget.Step(1)
		parts, value := conversion.FindStringSubmatch(placeholder), values
		switch key, found := parts[1], false; {
		case placeholder == "%%":
			return "%"
		case key != "":
			if value, found = values.GetItem(key); !found {
				err = fmt.Errorf("the format has no value for %q", key)
				return ""
			}
			named = true
		default:
			if used++; values.IsList() && used <= given {
				value = values.Index(used - 1)
			}
		}
		r.budget.Allocate(formatGrowth("%"+parts[2], 0, r.measure(value)))
		switch verb := "%" + parts[2] + parts[3]; parts[3] {
		case "s":
			return fmt.Sprintf(verb, value.String())
		case "d":
			return fmt.Sprintf(verb, value.Integer())
		case "f":
			return fmt.Sprintf(verb, value.Float())
		}
		err = fmt.Errorf("the placeholder %q is not supported", placeholder)
		return ""
	})
	switch {
	case err != nil:
		return err
	case used != given && (used > 0 || !named):
		return fmt.Errorf("the format has %d placeholders for %d values", used, given)
	}
	return result
}

// indexedFromEnd is the filter fromEndFilter.
func indexedFromEnd(_ *exec.Evaluator, in *exec.Value, _ *exec.VarArgs) *exec.Value {
	if !in.IsList() {
		return in
	}
	return exec.AsValue(listFromEnd{in})
}

// A listFromEnd is a list in which negative indexes count from the end.
type listFromEnd struct{ list *exec.Value }

// GetItem implements exec.ItemGetter.
func (l listFromEnd) GetItem(key any) (*exec.Value, bool) {
	if i, ok := key.(int); ok && i == -l.list.Len() {
		key = 0
	}
	return l.list.GetItem(key)
}
