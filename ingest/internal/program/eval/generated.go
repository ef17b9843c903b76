package eval

import (
	"regexp"
	"slices"
	"strings"
)

// generator matches the parts of libraries that make up values, or compute them from their arguments alone.
var generator = regexp.MustCompile(`^((random|faker|numpy|datetime|time|pendulum|dateutil|calendar|uuid|itertools|` +
	`dbldatagen|math|decimal|string|hashlib|java\.time|(java|scala)\.util\.(UUID|Random|Date)|Math)(\.|$)|` +
	`(pandas|polars)\.(DataFrame|Series|Timestamp|Timedelta|concat|merge|date_range|to_datetime)\b|` +
	`(abs|bool|float|max|min|round|sum|json\.dumps|System\.currentTimeMillis|(.*\.)?Row)$)`)

// fileReader matches the exceptions among them.
var fileReader = regexp.MustCompile(`^numpy\.(load|genfromtxt|fromfile|fromregex|memmap)`)

// IsGenerated reports whether all values are known to consist of literals, settings, the time and random numbers. Any
// other value may hold data from outside the program.
func (m *Machine) IsGenerated(values ...Value) bool {
	remaining := 500 // only the start of a long list is checked, and a list may contain itself
	var isForeign func(v Value) bool
	isForeign = func(v Value) bool {
		remaining--
		if remaining < 0 {
			return false
		}
		switch x := v.(type) {
		case nil, bool, int, float64, slice:
			return false
		case string:
			return m.hasForeignPlaceholder(x)
		case *Unknown:
			return !x.isGenerated || x.Rows != nil
		case *List:
			if x.Tuple && len(x.Items) == 0 {
				return false
			}
		}
		parts := partsOf(v) // code that was not followed may have filled an empty container
		return len(parts) == 0 || slices.ContainsFunc(parts[:min(len(parts), remaining)], isForeign)
	}
	return !slices.ContainsFunc(values, isForeign)
}

// hasForeignPlaceholder reports whether a text has the placeholder of a value that is not generated.
func (m *Machine) hasForeignPlaceholder(text string) bool {
	for part := range strings.SplitAfterSeq(text, closeMark) {
		if at := strings.LastIndex(part, openMark); at >= 0 && m.foreignPlaceholders[part[at:]] {
			return true
		}
	}
	return false
}

// foreign marks an unknown value as one that may hold data from outside the program, and returns it.
func foreign(v Value) Value {
	if u, ok := v.(*Unknown); ok {
		u.isGenerated = false
	}
	return v
}
