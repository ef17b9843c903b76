package score

import (
	"slices"
	"strings"
)

// tablesMatch reports whether the result has the expected tables.
func tablesMatch(c *Case, r result) bool {
	if !sameSet(c.ExpectedTables.Out, r.outputTables) {
		return false
	}
	if c.rules().Tables == valuesRead {
		return isSubset(c.ExpectedTables.In, r.inputTables) && isSubset(r.valueTables, c.ExpectedTables.In)
	}
	return sameSet(c.ExpectedTables.In, r.inputTables)
}

// expectedOutputs groups the expected columns by output.
func expectedOutputs(c *Case) []output {
	var outs []output
	for _, p := range c.ExpectedColumns {
		if strings.HasSuffix(p[0], ".__count__") || c.rules().Self.ignoresOwnColumns() && fold(p[0]) == fold(p[1]) {
			continue
		}
		name := fold(p[1])
		k := slices.IndexFunc(outs, func(o output) bool { return o.name == name })
		if k < 0 {
			k = len(outs)
			outs = append(outs, output{name: name})
		}
		outs[k].sources = append(outs[k].sources, fold(p[0]))
	}
	return outs
}

// columnsMatch reports whether the result has the expected outputs and sources. Outputs without a
// name of their own are matched by their sources, because every tool names them differently.
func columnsMatch(c *Case, r result) bool {
	want := expectedOutputs(c)
	paths := slices.Contains(c.Flags, "struct_path")
	left := make([]bool, len(r.outputs))
	for i, o := range r.outputs {
		left[i] = len(o.sources) > 0
		if len(c.AskedColumns) > 0 && !isAsked(c, o.name) {
			left[i] = false
		}
		if c.countsRowsFor(o) {
			left[i] = false
		}
	}
	var rest []output
	for _, w := range want {
		k := slices.IndexFunc(r.outputs, func(o output) bool { return sameName(o.name, w.name) })
		if k < 0 {
			rest = append(rest, w)
			continue
		}
		if !sourcesMatch(w.sources, r.outputs[k].sources, paths) {
			return false
		}
		left[k] = false
	}
	for _, w := range rest {
		found := false
		for k, o := range r.outputs {
			if left[k] && sameTable(o.name, w.name) && sourcesMatch(w.sources, o.sources, paths) {
				left[k], found = false, true
				break
			}
		}
		if !found {
			return false
		}
	}
	return !slices.Contains(left, true)
}

// countsRowsFor reports whether the case says that an output depends on the rows of a table, which all its sources
// belong to: Hive names no column for COUNT(value).
func (c *Case) countsRowsFor(o output) bool {
	for _, p := range c.RowCountSources {
		if fold(p[1]) == o.name {
			return !slices.ContainsFunc(o.sources, func(s string) bool { return !strings.HasPrefix(s, fold(p[0])+".") })
		}
	}
	return false
}

// isAsked reports whether AskedColumns contains an output.
func isAsked(c *Case, name string) bool {
	for _, a := range c.AskedColumns {
		if strings.HasSuffix(name, "."+strings.Trim(fold(a), "`\"")) {
			return true
		}
	}
	return false
}

// sameName reports whether two names are equal, ignoring white space.
func sameName(a, b string) bool { return a == b || withoutSpace(a) == withoutSpace(b) }

// withoutSpace returns s without white space.
func withoutSpace(s string) string {
	return strings.Map(func(r rune) rune {
		switch r {
		case ' ', '\n', '\t':
			return -1
		}
		return r
	}, s)
}

// sameTable reports whether two outputs belong to the same table. The name of an unnamed column may
// contain dots.
func sameTable(a, b string) bool {
	if strings.HasPrefix(a, "<query>.") || strings.HasPrefix(b, "<query>.") {
		return strings.HasPrefix(a, "<query>.") && strings.HasPrefix(b, "<query>.")
	}
	i := strings.IndexByte(b, '(')
	if i < 0 {
		i = len(b)
	}
	k := strings.LastIndexByte(b[:i], '.')
	return k > 0 && strings.HasPrefix(a, b[:k+1])
}

// sourcesMatch reports whether an output has the expected sources and no others. If paths is not set, a path into a column
// counts as the column.
func sourcesMatch(want, got []string, paths bool) bool {
	used := make([]bool, len(got))
	for _, w := range want {
		found := false
		for i, g := range got {
			if sourceMatches(w, g) || !paths && strings.HasPrefix(g, w+".") {
				used[i], found = true, true
			}
		}
		if !found {
			return false
		}
	}
	return !slices.Contains(used, false)
}

// sourceMatches reports whether a source is the expected one, where ?.c means column c of any
// table, and t.* any column of t.
func sourceMatches(want, got string) bool {
	if want == got {
		return true
	}
	if c, ok := strings.CutPrefix(want, "?."); ok {
		return strings.HasSuffix(got, "."+c)
	}
	if t, ok := strings.CutSuffix(want, "*"); ok {
		return strings.HasPrefix(got, t)
	}
	return false
}
