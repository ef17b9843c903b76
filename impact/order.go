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
	for i, f := range files {
		f.rank, f.series = i, series(f.Path)
		if i > 0 && compareFiles(files[i-1], f) == 0 {
			f.rank = files[i-1].rank
		}
	}
	previous := make(map[*analyzed][]*analyzed) // the migration before each
	last := map[string][]*analyzed{}
	for i, f := range files {
		if f.Step > 0 || f.isInHistory() {
			previous[f], last[f.history()] = last[f.history()], files[i:i+1]
		}
	}
	writers, definers := make(map[string][]*analyzed), make(map[string][]*analyzed)
	creators := make(map[string][]*analyzed)
	for _, f := range files {
		for _, t := range f.created {
			creators[t] = append(creators[t], f)
		}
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
	// Files are visited depth first, with a stack of their own: the chain of models can be long.
	type frame struct {
		file *analyzed
		next []*analyzed
	}
	for _, f := range files {
		stack := []frame{}
		push := func(f *analyzed) {
			if f.isVisited {
				return
			}
			f.isVisited = true
			before := slices.Concat(f.follows(f.inputs, writers, creators), f.follows(slices.Concat(f.outputs, f.altered), definers, creators))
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
	sortHistories(ordered)
	return ordered
}

// isInHistory reports whether a file is one of the numbered migrations of a folder.
func (f *analyzed) isInHistory() bool { return f.isMigration && f.Step == 0 && f.series != "" }

// sortHistories puts the numbered migrations of each folder in the order of their names, within the places that they
// have. Those of another folder or a dump may name the same tables, which must not make one overtake another.
func sortHistories(files []*analyzed) {
	histories := map[string][]*analyzed{}
	for _, f := range files {
		if f.isInHistory() {
			histories[f.series] = append(histories[f.series], f)
		}
	}
	for _, history := range histories {
		slices.SortStableFunc(history, compareFiles)
	}
	for i, f := range files {
		if f.isInHistory() {
			files[i], histories[f.series] = histories[f.series][0], histories[f.series][1:]
		}
	}
}

// compareFiles orders files by their names. Steps come after all others, in their own order.
func compareFiles(a, b *analyzed) int {
	return cmp.Or(cmp.Compare(a.Step, b.Step), compareVersions(a.Path, b.Path))
}

// isDefinitionOf reports whether a file creates or alters a table.
func (f *analyzed) isDefinitionOf(table string) bool {
	return slices.Contains(f.created, table) || slices.Contains(f.altered, table)
}

// follows returns the unvisited files that f has to follow because of some tables. files and creators are sorted lists
// by table. It removes visited files from the front of the former, so that a long history of one table takes linear time.
func (f *analyzed) follows(tables []string, files, creators map[string][]*analyzed) (before []*analyzed) {
	for _, t := range tables {
		if slices.Contains(f.created, t) || strings.EqualFold(f.Table, t) { // a model may read its own table, which its hooks write
			continue
		}
		counts := func(other *analyzed) bool {
			if f.isInHistory() { // the application's statements run after it
				return other.isMigration || other.isDefinitionOf(t)
			}
			return f.Step == 0 || other.Step == 0 && other.isDefinitionOf(t)
		}
		for len(files[t]) > 0 && files[t][0].isVisited {
			files[t] = files[t][1:]
		}
		end, _ := slices.BinarySearchFunc(files[t], f.rank, func(other *analyzed, rank int) int { return other.rank - rank })
		for _, other := range files[t][:end] {
			if !other.isVisited && counts(other) {
				before = append(before, other)
			}
		}

		// Once a migration has created the table, the later ones of its series stay later.
		created := slices.ContainsFunc(creators[t], func(other *analyzed) bool { return other.rank < f.rank && counts(other) })
		later := files[t][end:]
		if slices.Contains(f.altered, t) {
			later = creators[t]
		}
		for _, other := range later {
			staysLater := created && f.series != "" && other.series == f.series
			if !other.isVisited && other.rank >= f.rank && counts(other) && !staysLater {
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
