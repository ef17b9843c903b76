package parser

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"headwater/ingest/naming"
	"headwater/ingest/task"
	"headwater/internal/identity/dated"
	"headwater/internal/problem"
)

// rows are the records on their way from the source of a transfer to its sink.
type rows struct {
	inputs []task.Ref
	// columns are nil if they are not known. One whose name is not known has an empty one.
	columns []task.Column
	// from are the columns that filter or join, and the inputs whose columns are not known.
	from []task.Source
	// changed is set if the columns are not known, and may differ from those of the input.
	changed bool
	// whole are the inputs of which the rows would also have a further column.
	whole []task.Ref
}

// location is folder, but reports a location that is not known.
func (r *reader) location(line int, fileSystem, path string) (task.Ref, bool) {
	ref, ok := r.folder(fileSystem, path)
	if path == "" {
		r.problem(line, problem.PathUnset.New())
	} else if !ok {
		r.unknown(line, "path", path)
	}
	return ref, ok
}

var bareVariable = regexp.MustCompile(`(^|[._])\$[A-Za-z_{]|\$\{`)

// table is tableIn, but reports a table that is not known.
func (r *reader) table(line int, db task.Database, name string) (task.Ref, bool) {
	ref := tableIn(db, name)
	switch {
	case name == "":
		r.problem(line, problem.TableUnset.New())
	case db.Namespace == "":
		r.problem(line, problem.TableServerUnknown.New(name))
	case bareVariable.MatchString(dated.OfRuns(ref.Name)):
		r.unknown(line, "table", ref.Name)
	default:
		return ref, true
	}
	return task.Ref{}, false
}

func copied(from task.Ref, column string) task.Column {
	return task.Column{Name: column, From: []task.Source{{Ref: from, Column: column}}}
}

// readAll returns all columns of a data store.
func (r *reader) readAll(from task.Ref) rows {
	result := rows{inputs: []task.Ref{from}, whole: []task.Ref{from}}
	for _, name := range r.Columns(from) {
		result.columns = append(result.columns, copied(from, name))
	}
	return result
}

// unquoted returns the name of a column without its quotes.
func unquoted(name string) string { return strings.Trim(name, "`\"[] \t\r\n") }

// column returns the name that a data store has for a column. If its columns are known and it lacks this one, that is reported.
func (r *reader) column(line int, of task.Ref, name string) (string, bool) {
	if name = unquoted(name); isUnknown(name) {
		r.unknown(line, "column", name)
		return "", false
	}
	known := r.Columns(of)
	if known == nil || slices.Contains(known, name) {
		return name, true
	}
	if i := slices.IndexFunc(known, func(k string) bool { return strings.EqualFold(k, name) }); i >= 0 {
		return known[i], true
	}
	r.problem(line, problem.TableLacksColumn.New(of.Name, name))
	return "", false
}

// readColumns returns some columns of a data store, or all for an empty list or a star.
func (r *reader) readColumns(line int, from task.Ref, names []string) rows {
	if len(names) == 0 || slices.Contains(names, "*") {
		return r.readAll(from)
	}
	result := rows{inputs: []task.Ref{from}}
	for _, name := range names {
		if known, ok := r.column(line, from, name); ok {
			result.columns = append(result.columns, copied(from, known))
		} else if isUnknown(name) { // it may be several
			return rows{inputs: result.inputs}
		} else {
			result.columns = append(result.columns, task.Column{Name: unquoted(name)})
		}
	}
	return result
}

// fileColumn returns the column at a position of a file, which counts from 0. Without a table over the file, the position is its name.
func (r *reader) fileColumn(line int, file task.Ref, position int) task.Column {
	known := r.Columns(file)
	if known == nil {
		return copied(file, strconv.Itoa(position))
	} else if position < 0 || position >= len(known) {
		r.problem(line, problem.ColumnIndexTooHigh.New(file.Name, len(known), position))
		return task.Column{}
	}
	return copied(file, known[position])
}

var plainColumn = regexp.MustCompile("^\\s*([\\pL_][\\pL\\w$#]*|`[^`]+`|\"[^\"]+\"|\\[[^]]+\\])\\s*$")

// readSelect returns the rows of a table for a list of columns or expressions, and a condition that may be empty.
func (r *reader) readSelect(line int, db task.Database, from task.Ref, items []string, where string) rows {
	const placeholder = "headwater_source"
	query := func(list, where string) rows {
		return r.queryOver(line, dialectOf(db), "SELECT "+list+" FROM "+placeholder+where, map[string]rows{placeholder: r.readAll(from)})
	}
	isExpression := func(item string) bool {
		return !plainColumn.MatchString(item) && item != "*" && !isUnknown(item) || strings.EqualFold(item, "null")
	}
	result := rows{inputs: []task.Ref{from}}
	for _, item := range items {
		var one rows
		if isExpression(item) {
			one = query(item, "")
		} else {
			one = r.readColumns(line, from, []string{item})
		}
		result.whole = append(result.whole, one.whole...)
		if result.columns = append(result.columns, one.columns...); one.columns == nil {
			result.columns = nil
			break
		}
	}
	if len(items) == 0 {
		result = r.readAll(from)
	}
	if strings.TrimSpace(where) != "" && unknownCommand.FindString(where) != where {
		filter := query("1", " WHERE "+where)
		result.from = slices.DeleteFunc(filter.from, func(s task.Source) bool { return s.Column == "" })
	}
	return result
}

// names returns the names of the columns, or nil if they are not known.
func (rs rows) names() (names []string) {
	for _, c := range rs.columns {
		names = append(names, c.Name)
	}
	return names
}

func (rs rows) index(name string) int {
	if i := slices.IndexFunc(rs.columns, func(c task.Column) bool { return c.Name == name }); i >= 0 {
		return i
	}
	return slices.IndexFunc(rs.columns, func(c task.Column) bool { return strings.EqualFold(c.Name, name) })
}

// sourcesOf returns the sources of a column or of a field in one. If the columns are not known, it is taken to be one of the
// only input.
func (rs rows) sourcesOf(name string) []task.Source {
	outer, _, _ := strings.Cut(name, ".")
	if i := max(rs.index(name), rs.index(outer)); i >= 0 {
		return slices.Clone(rs.columns[i].From)
	} else if rs.columns == nil && len(rs.inputs) == 1 && !rs.changed {
		return copied(rs.inputs[0], name).From
	}
	return nil
}

// selected returns the rows with only some columns.
func (r *reader) selected(line int, rs rows, names []string) rows {
	result := rs
	result.columns, result.whole = nil, nil
	for _, name := range names {
		if i := rs.index(name); i >= 0 {
			result.columns = append(result.columns, rs.columns[i])
		} else if rs.columns == nil {
			result.columns = append(result.columns, task.Column{Name: name, From: rs.sourcesOf(name)})
		} else {
			r.problem(line, problem.RowsLackColumn.New(name))
			result.columns = append(result.columns, task.Column{Name: name})
		}
	}
	return result
}

// without returns the rows without some columns.
func (rs rows) without(names []string) rows {
	rs.columns = slices.DeleteFunc(slices.Clone(rs.columns), func(c task.Column) bool { return slices.Contains(names, c.Name) })
	return rs
}

// renamed returns the rows with other names for their columns.
func (rs rows) renamed(rename func(string) string) rows {
	rs.columns, rs.changed = slices.Clone(rs.columns), true
	for i := range rs.columns {
		rs.columns[i].Name = rename(rs.columns[i].Name)
	}
	return rs
}

// with returns the rows with one more column, or with other sources for one that they have.
func (rs rows) with(name string, from []task.Source) rows {
	rs.columns, rs.changed = slices.Clone(rs.columns), true
	if i := rs.index(name); i >= 0 {
		rs.columns[i].From = from
	} else if rs.columns != nil {
		rs.columns = append(rs.columns, task.Column{Name: name, From: from})
	}
	return rs
}

// computed returns the sources of a value that an expression computes from a column.
func (rs rows) computed(name, expression string, masking bool) []task.Source {
	sources := rs.sourcesOf(name)
	for i := range sources {
		sources[i].Kinds, sources[i].Expression, sources[i].Masking = []string{"TRANSFORMATION"}, expression, masking || sources[i].Masking
	}
	return sources
}

// opaque returns rows from the same inputs, whose columns are not known.
func (rs rows) opaque() rows { return rows{inputs: rs.inputs, from: rs.from, changed: true} }

// write adds a step that writes rows by position. names are the columns that the configuration gives, or nil for all.
//
// Files have no names of their own, so those of a table over them count.
func (r *reader) write(line int, rs rows, to task.Ref, names []string) {
	known, isFile := r.Columns(to), naming.IsStorage(to.Namespace)
	if slices.Contains(names, "*") {
		names = nil
	}
	switch {
	case known != nil && (names == nil || isFile):
		names = known
		if rs.columns != nil {
			r.dependOnColumns(true, to)
		}
	case names == nil && isFile:
		names = rs.names()
	}
	if rs.columns != nil && names != nil && len(names) != len(rs.columns) {
		r.problem(line, problem.ColumnCountsDiffer.New(len(rs.columns), to.Name, len(names)))
		if !isFile && !slices.ContainsFunc(rs.inputs, func(in task.Ref) bool { return naming.IsStorage(in.Namespace) }) {
			rs.columns = nil // the transfer fails, and nothing says which column is missing
		}
	}
	if rs.columns != nil && names != nil {
		r.dependOnColumns(true, rs.whole...)
	}
	var columns []task.Column
	for i, name := range names[:min(len(names), len(rs.columns))] {
		columns = append(columns, task.Column{Name: cmp.Or(name, strconv.Itoa(i)), Type: rs.columns[i].Type, From: rs.columns[i].From})
	}
	if rs.columns == nil && isFile {
		for _, name := range names {
			columns = append(columns, task.Column{Name: name})
		}
	}
	rs.columns = columns
	r.writeByName(line, rs, to)
}

// writeByName adds a step that writes each column to the one of its name.
func (r *reader) writeByName(line int, rs rows, to task.Ref) {
	if rs.columns != nil {
		r.dependOnColumns(false, rs.whole...)
	}
	out := task.Dataset{Ref: to, From: slices.Clone(rs.from)}
	for _, c := range rs.columns {
		ok := c.Name != ""
		if ok && !out.IsSchemaless() {
			c.Name, ok = r.column(line, to, c.Name)
		}
		if ok {
			out.Columns = append(out.Columns, c)
		}
	}
	step := task.Step{Inputs: rs.datasets()}
	for _, in := range step.Inputs {
		isSource := func(s task.Source) bool { return s.Ref == in.Ref }
		if !slices.ContainsFunc(out.Columns, func(c task.Column) bool { return slices.ContainsFunc(c.From, isSource) }) {
			out.From = append(out.From, task.Source{Ref: in.Ref})
		}
	}
	step.Outputs = []task.Dataset{out}
	r.add(step)
}

// discard adds a step that reads rows without writing them to a known data store.
func (r *reader) discard(rs rows) {
	if len(rs.inputs) > 0 {
		r.add(task.Step{Inputs: rs.datasets()})
	}
}

func (rs rows) datasets() (list []task.Dataset) {
	for i, in := range rs.inputs {
		if !slices.Contains(rs.inputs[:i], in) {
			list = append(list, task.Dataset{Ref: in})
		}
	}
	return list
}
