package shell

import (
	"cmp"
	"strconv"
	"strings"

	"mvdan.cc/sh/v3/syntax"
)

// matches reports whether a text matches a pattern.
func (sh *shell) matches(t, pattern Text) truth {
	if pattern.marked() == "*" {
		return yes
	}
	if !t.known() {
		return maybe
	}
	if p := pattern.String(); pattern.known() && !strings.ContainsAny(p, `*?[\`) {
		return truthOf(p == t.String())
	}
	re := sh.compile(pattern, 0, "^%s$")
	if re == nil {
		return maybe
	}
	text := t.String()
	sh.spendOnMatch(re, text)
	return truthOf(re.MatchString(text))
}

// test evaluates the condition of [[ ]].
func (sh *shell) test(x syntax.TestExpr) truth {
	sh.descend()
	defer sh.ascend()
	switch x := x.(type) {
	case *syntax.Word:
		return sh.word(x).filled()
	case *syntax.ParenTest:
		return sh.test(x.X)
	case *syntax.UnaryTest:
		switch x.Op {
		case syntax.TsNot, syntax.TsEmpStr:
			return -sh.test(x.X)
		case syntax.TsNempStr:
			return sh.test(x.X)
		}
	case *syntax.BinaryTest:
		left, _ := x.X.(*syntax.Word)
		right, _ := x.Y.(*syntax.Word)
		switch x.Op {
		case syntax.AndTest:
			return min(sh.test(x.X), sh.test(x.Y))
		case syntax.OrTest:
			return max(sh.test(x.X), sh.test(x.Y))
		case syntax.TsMatch, syntax.TsMatchShort:
			return sh.matches(sh.word(left), sh.pattern(right))
		case syntax.TsNoMatch:
			return -sh.matches(sh.word(left), sh.pattern(right))
		}
		return compare(sh.word(left), x.Op.String(), sh.word(right))
	}
	return maybe
}

// testArguments evaluates the condition of [ ] and test.
func testArguments(args []Text) truth {
	switch {
	case len(args) == 0:
		return no
	case len(args) == 1:
		return args[0].filled()
	case len(args) <= 4 && args[0].String() == "!":
		return -testArguments(args[1:])
	case len(args) == 2 && args[0].String() == "-n":
		return args[1].filled()
	case len(args) == 2 && args[0].String() == "-z":
		return -args[1].filled()
	case len(args) == 3:
		return compare(args[0], args[1].String(), args[2])
	}
	return maybe
}

func compare(x Text, operator string, y Text) truth {
	if !x.known() || !y.known() {
		return maybe
	}
	switch operator {
	case "=", "==":
		return truthOf(x.String() == y.String())
	case "!=":
		return truthOf(x.String() != y.String())
	}
	a, errA := strconv.Atoi(x.String())
	b, errB := strconv.Atoi(y.String())
	if n, ok := calculate(a, numericTests[operator], b); ok && cmp.Or(errA, errB) == nil {
		return truthOf(n != 0)
	}
	return maybe
}

var numericTests = map[string]string{"-eq": "==", "-ne": "!=", "-lt": "<", "-le": "<=", "-gt": ">", "-ge": ">="}

func (sh *shell) nonzero(x syntax.ArithmExpr) truth {
	if n, known := sh.number(x); known {
		return truthOf(n != 0)
	}
	return maybe
}

// number evaluates an arithmetic expression, which may be nil.
func (sh *shell) number(x syntax.ArithmExpr) (n int, known bool) {
	if sh.vars == nil {
		return 0, false
	}
	sh.descend()
	defer sh.ascend()
	store := func(target syntax.ArithmExpr, n int, known bool) {
		if w, ok := target.(*syntax.Word); ok && isName(w.Lit()) {
			sh.set(w.Lit(), numeral(n, known))
		}
	}
	switch x := x.(type) {
	case *syntax.Word:
		s := sh.word(x).String()
		if isName(s) {
			s = sh.get(s).String()
		}
		n, err := strconv.Atoi(strings.TrimSpace(s))
		return n, err == nil
	case *syntax.ParenArithm:
		return sh.number(x.X)
	case *syntax.UnaryArithm:
		n, known = sh.number(x.X)
		switch x.Op {
		case syntax.Minus:
			return -n, known
		case syntax.Inc, syntax.Dec:
			next, _ := calculate(n, x.Op.String()[:1], 1)
			if store(x.X, next, known); x.Post {
				return n, known
			}
			return next, known
		}
	case *syntax.BinaryArithm:
		a, knownA := sh.number(x.X)
		b, knownB := sh.number(x.Y)
		switch operator := x.Op.String(); operator {
		case "=":
			store(x.X, b, knownB)
			return b, knownB
		case "+=", "-=", "*=", "/=", "%=":
			n, known = calculate(a, operator[:1], b)
			store(x.X, n, known && knownA && knownB)
		default:
			n, known = calculate(a, operator, b)
		}
		return n, known && knownA && knownB
	}
	return 0, false
}

func calculate(a int, operator string, b int) (n int, ok bool) {
	var holds bool
	switch operator {
	case "+":
		return a + b, true
	case "-":
		return a - b, true
	case "*":
		return a * b, true
	case "/", "%":
		if b == 0 {
			return 0, false
		} else if operator == "/" {
			return a / b, true
		}
		return a % b, true
	case "==", "!=":
		holds = (a == b) == (operator == "==")
	case "<", ">=":
		holds = (a < b) == (operator == "<")
	case ">", "<=":
		holds = (a > b) == (operator == ">")
	default:
		return 0, false
	}
	if holds {
		return 1, true
	}
	return 0, true
}
