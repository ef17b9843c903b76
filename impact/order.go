package impact

import (
	"cmp"
	"path"
	"slices"
	"strings"
)

// inOrder returns the files such that each one follows those that write what it reads, and the DDL of what it writes.
// Otherwise, and in a cycle, they are in the order of their names, in which V10 follows V9.
func inOrder(files []*analyzed) []*analyzed {
	files = slices.Clone(files)
	slices.SortStableFunc(files, compareFiles)
	previous := make(map[*analyzed][]*analyzed) // the step before each
	for i := 1; i < len(files); i++ {
		if files[i-1].Step > 0 {
			previous[files[i]] = files[i-1 : i]
		}
	}
	writers, definers := make(map[string][]*analyzed), make(map[string][]*analyzed)
	for _, f := range files {
		for _, t := range slices.Concat(f.outputs, f.altered) {
			writers[t] = append(writers[t], f)
		}
		for _, t := range slices.Concat(f.created, f.altered) {
			definers[t] = append(definers[t], f)
		}
		if model := strings.ToLower(f.Table); slices.Contains(f.outputs, model) {
			definers[model] = append(definers[model], f)
		}
	}
	ordered := make([]*analyzed, 0, len(files))
	visited := make(map[*analyzed]bool, len(files))
	// Files are visited depth first, with a stack of their own: the chain of models can be long.
	type frame struct {
		file *analyzed
		next []*analyzed
	}
	for _, f := range files {
		stack := []frame{}
		push := func(f *analyzed) {
			if visited[f] {
				return
			}
			visited[f] = true
			before := slices.Concat(f.follows(f.inputs, writers), f.follows(slices.Concat(f.outputs, f.altered), definers))
			stack = append(stack, frame{f, slices.Concat(previous[f], before)})
		}
		push(f)
		for len(stack) > 0 {
			top := &stack[len(stack)-1]
			if len(top.next) > 0 {
				next := top.next[0]
				top.next = top.next[1:]
				push(next)
				continue
			}
			ordered = append(ordered, top.file)
			stack = stack[:len(stack)-1]
		}
	}
	return ordered
}

// compareFiles orders files by their names. Steps come after all others, in their own order.
func compareFiles(a, b *analyzed) int {
	return cmp.Or(cmp.Compare(a.Step, b.Step), compareVersions(a.Path, b.Path))
}

// isDefinitionOf reports whether a file creates or alters a table.
func (f *analyzed) isDefinitionOf(table string) bool {
	return slices.Contains(f.created, table) || slices.Contains(f.altered, table)
}

// follows returns the files that f has to follow because of some tables, given the files by table.
func (f *analyzed) follows(tables []string, files map[string][]*analyzed) (before []*analyzed) {
	for _, t := range tables {
		if slices.Contains(f.created, t) || strings.EqualFold(f.Table, t) { // a model may read its own table, which its hooks write
			continue
		}
		// Once a migration has created the table, the later ones of its series stay later.
		created := false
		for _, other := range files[t] {
			if f.Step > 0 && (other.Step > 0 || !other.isDefinitionOf(t)) {
				continue
			}
			earlier, sibling := compareFiles(other, f) < 0, series(f.Path) != "" && series(other.Path) == series(f.Path)
			creates := slices.Contains(other.created, t)
			created = created || earlier && creates
			if earlier || !(created && sibling) && (creates || !slices.Contains(f.altered, t)) {
				before = append(before, other)
			}
		}
	}
	return before
}

// series returns the folder of the migrations that a file belongs to, such as V2__orders.sql or 0002_orders/up.sql, or "".
func series(file string) string {
	for _, step := range []string{file, path.Dir(file)} {
		if digits(strings.TrimLeft(path.Base(step), "Vv")) > 0 {
			return path.Dir(step)
		}
	}
	return ""
}

// compareVersions compares two names. Numbers in them are compared by their value.
func compareVersions(a, b string) int {
	for a != "" && b != "" {
		n, m := digits(a), digits(b)
		if n > 0 && m > 0 {
			x, y := strings.TrimLeft(a[:n], "0"), strings.TrimLeft(b[:m], "0")
			if len(x) != len(y) {
				return len(x) - len(y)
			}
			if x != y {
				return strings.Compare(x, y)
			}
			a, b = a[n:], b[m:]
			continue
		}
		if a[0] != b[0] {
			return int(a[0]) - int(b[0])
		}
		a, b = a[1:], b[1:]
	}
	return len(a) - len(b)
}

// digits returns the number of digits that a text begins with.
func digits(s string) int {
	return len(s) - len(strings.TrimLeft(s, "0123456789"))
}
