// Package earlier names the tables and columns whose names have passed to others. Tags and their rules find them by
// their former names, so the copies of their values stay protected.
package earlier

import (
	"fmt"
	"strings"
	"time"

	"headwater/graph"
)

const tableMark, columnMark = " (of ", " (until "

// timeLayout has no dot, which would begin a field. A fraction of a second follows it.
const timeLayout = "2006-01-02 15:04:05"

// format shows microseconds only where there are any. Statements that a log gives the same time differ by a few.
func format(t time.Time) string {
	text := t.UTC().Format(timeLayout + ",000000")
	return strings.TrimSuffix(text, "000")
}

// Table returns the name of an earlier table, which is called after one of its writers.
func Table(name string, writer graph.Name) string {
	return fmt.Sprintf("%.2000s%s%.400s %.400s)", name, tableMark, writer.Namespace, writer.Name)
}

// Definition returns the name of an earlier table that a writer has defined in another way at a time.
func Definition(name string, writer graph.Name, until time.Time) string {
	return strings.TrimSuffix(Table(name, writer), ")") + " until " + format(until) + ")"
}

// FormerTable reverses Table and Definition. It returns any other name as it is.
func FormerTable(name string) string {
	former, _, _ := strings.Cut(name, tableMark)
	return former
}

// Column returns the path of a column that has lost its name at a time, or that of a field in it.
func Column(path string, until time.Time) string {
	column := graph.OutermostColumn(path)
	return column + columnMark + format(until) + ")" + path[len(column):]
}

// FormerColumn reverses Column. It returns any other path as it is.
func FormerColumn(path string) string {
	i := strings.LastIndex(path, columnMark)
	if i < 0 {
		return path
	}
	until, field, _ := strings.Cut(path[i+len(columnMark):], ")")
	if _, err := time.Parse(timeLayout, until); err != nil {
		return path
	}
	return path[:i] + field
}
