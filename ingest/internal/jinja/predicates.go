package jinja

// comparingTests are the tests that are operators.
var comparingTests = map[string]string{
	"==": "==", "eq": "==", "equalto": "==", "!=": "!=", "ne": "!=", "<": "<", "lt": "<", "lessthan": "<", "<=": "<=", "le": "<=",
	">": ">", "gt": ">", "greaterthan": ">", ">=": ">=", "ge": ">=", "in": "in",
}

func is[T any](v Value) bool {
	_, ok := v.(T)
	return ok
}

// test applies a test, as in v is name. An unknown value is taken to exist.
func (s *State) test(name string, v Value, a Args) Value {
	switch name {
	case "defined":
		return !is[Undefined](v)
	case "undefined":
		return is[Undefined](v)
	case "none":
		return v == nil
	}
	if v = s.guessed(v); isBlank(v) {
		return v
	}
	other := a.Get(0, "", nil)
	if operator, ok := comparingTests[name]; ok {
		return s.operate(operator, v, other)
	}
	switch name {
	case "true":
		return v == true
	case "false":
		return v == false
	case "boolean":
		return is[bool](v)
	case "integer":
		return is[int](v)
	case "float":
		return is[float64](v)
	case "number":
		return is[int](v) || is[float64](v) || is[bool](v)
	case "string":
		return is[string](v)
	case "mapping":
		return is[*Dict](v)
	case "iterable", "sequence":
		return is[string](v) || is[*List](v) || is[*Dict](v) || is[Undefined](v)
	case "callable":
		return is[Callable](v)
	case "lower", "upper":
		return stringMethods["is"+name](s, s.Text(v), a)
	case "even":
		return s.Equal(s.operate("%", v, 2), 0)
	case "odd":
		return s.Equal(s.operate("%", v, 2), 1)
	case "divisibleby":
		return s.Equal(s.operate("%", v, other), 0)
	case "sameas":
		return kindOf(v) == kindOf(other) && s.Equal(v, other)
	}
	return s.Fail("the test %s is not known", name)
}
