package affected

import (
	"math/big"
	"regexp"
	"strings"
	"time"
	"unicode"

	"headwater/ingest/sql/syntax"
)

// A truth is whether rows of a scope can satisfy a predicate. AND is the minimum of its operands, and OR the maximum.
type truth uint8

const (
	never truth = iota
	undecided
	sometimes
)

// evaluate returns whether rows that satisfy c can satisfy a predicate on its column. It only answers never for predicates that
// NULL does not satisfy either, because outer joins and ROLLUP give the changed rows of their outputs NULL.
func (c Condition) evaluate(e syntax.Expr) truth {
	// A word such as current_date is a name too, so the names in the predicate must all be one.
	var names []string
	syntax.Inspect(e, func(n syntax.Node) bool {
		if ref, ok := n.(*syntax.Ref); ok {
			if name := ref.Parts[len(ref.Parts)-1].Text; len(names) == 0 || !strings.EqualFold(names[0], name) {
				names = append(names, name)
			}
		}
		return true
	})
	if len(names) != 1 {
		return undecided
	}
	if len(c.Values) == 0 {
		return interval{c.From, c.To}.evaluate(e)
	}
	t := never
	for _, v := range c.Values {
		if v == "" {
			return undecided
		}
		t = max(t, interval{v, v}.evaluate(e))
	}
	return t
}

// An interval has the values from low to high. An empty end is open.
type interval struct{ low, high string }

var (
	flipped = map[string]string{"=": "=", "==": "=", "<>": "<>", "!=": "<>", "<": ">", "<=": ">=", ">": "<", ">=": "<="}
	decimal = regexp.MustCompile(`^-?\d{1,40}(\.\d{1,40})?$`)
)

func (r interval) evaluate(e syntax.Expr) truth {
	op, ok := e.(*syntax.Op)
	if !ok || len(op.Args) < 2 {
		return undecided
	}
	_, columnFirst := op.Args[0].(*syntax.Ref)
	_, columnSecond := op.Args[1].(*syntax.Ref)
	some, all := never, sometimes
	switch {
	case op.Op == "AND" || op.Op == "OR":
		for _, operand := range op.Args {
			t := r.evaluate(operand)
			some, all = max(some, t), min(all, t)
		}
		if op.Op == "OR" {
			return some
		}
		return all
	case op.Op == "IN" && columnFirst:
		for _, value := range op.Args[1:] {
			some, all = max(some, r.compare("=", value)), min(all, r.compare("<>", value))
		}
		if op.Not {
			return all
		}
		return some
	case op.Op == "BETWEEN" && columnFirst && len(op.Args) == 3 && op.Not:
		return max(r.compare("<", op.Args[1]), r.compare(">", op.Args[2]))
	case op.Op == "BETWEEN" && columnFirst && len(op.Args) == 3:
		return min(r.compare(">=", op.Args[1]), r.compare("<=", op.Args[2]))
	case flipped[op.Op] == "" || op.Not:
	case columnFirst:
		return r.compare(flipped[flipped[op.Op]], op.Args[1])
	case columnSecond:
		return r.compare(flipped[op.Op], op.Args[0])
	}
	return undecided
}

// compare returns whether a value of the interval can be on the left of a comparison with an expression.
func (r interval) compare(op string, e syntax.Expr) truth {
	if cast, ok := e.(*syntax.Cast); ok && cast.Type != nil && cast.Type.Name == "DATE" {
		e = cast.X
	}
	literal, ok := e.(*syntax.Literal)
	if !ok || literal.Kind != "STRING" && literal.Kind != "NUMBER" && literal.Kind != "DATE" || strings.ContainsAny(literal.Value, `${}\%`) {
		return undecided
	}
	value := literal.Value
	// bound decides the comparison by one end: it fails if the end is on the given side of the value, or, if strict, equal to it.
	bound := func(end string, side int, strict bool) truth {
		o, ok := order(end, value)
		switch {
		case end == "":
			return sometimes
		case !ok || literal.Kind == "STRING" && decimal.MatchString(value) && len(end) != len(value): // '10' < '9'
			return undecided
		case o == 0 && strict && side < 0 && !decimal.MatchString(value): // the column may have the times of that day
			return undecided
		case o == side || o == 0 && strict:
			return never
		}
		return sometimes
	}
	single := r.low == r.high
	switch {
	case op == "<" || op == "<=":
		return bound(r.low, 1, op == "<")
	case op == ">" || op == ">=":
		return bound(r.high, -1, op == ">")
	case op == "<>" && single && r.low == value:
		return never
	case op == "<>" || single && r.low == value:
		return sometimes
	case single && isWord(r.low) && isWord(value):
		if strings.EqualFold(strings.TrimSpace(r.low), strings.TrimSpace(value)) { // the collation decides
			return undecided
		}
		return never
	}
	return min(bound(r.low, 1, false), bound(r.high, -1, false))
}

// isWord reports whether a value can only be text, and is no other spelling of a number, a time or a truth value.
func isWord(v string) bool {
	switch strings.ToLower(v) {
	case "", "t", "f", "true", "false", "today", "yesterday", "tomorrow", "now":
		return false
	}
	return unicode.IsLetter([]rune(v)[0])
}

// order compares two days or two numbers. It returns false for anything else, whose order depends on the database.
func order(a, b string) (int, bool) {
	if decimal.MatchString(a) && decimal.MatchString(b) {
		x, _ := new(big.Rat).SetString(a)
		y, _ := new(big.Rat).SetString(b)
		return x.Cmp(y), true
	}
	x, errX := time.Parse(time.DateOnly, a)
	y, errY := time.Parse(time.DateOnly, b)
	return x.Compare(y), errX == nil && errY == nil
}
