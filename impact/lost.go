package impact

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// readersOfLost returns the places that read a column that a table no longer has. If its columns are known, the analysis could not
// tell which table the name belongs to. It is therefore repeated, for that statement, as if the table still had the column.
func (c *comparison) readersOfLost(table, column string) []Reader {
	found := slices.Clone(c.readers[key(table, column)])
	name := c.new.resolve(table)
	for _, reader := range c.readers[key(table, "")] {
		t := c.new.tables[c.new.resolve(reader.Table)]
		for _, w := range t.writes {
			whole := Reader{Table: t.name, Path: w.file.Path, Line: w.file.line(w.target.Statement.Start)}
			if i := slices.Index(found, whole); i >= 0 { // a filter or a join
				found[i].Line = cmp.Or(c.lineOfUse(w.file, w.file.Analysis, 0, w.target.Statement.Span, name, column), whole.Line)
			}
			line := missingName(w.file, column)
			if line == 0 || slices.ContainsFunc(found, func(r Reader) bool { return r.Table == t.name }) {
				continue
			}
			options := c.new.Options
			options.Dialect = w.file.Analysis.Dialect
			options.Catalog = withColumn{c.new, name, column}
			reads := func(s sql.Source) bool {
				return s.Table != nil && strings.EqualFold(s.Column, column) && c.new.resolve(w.file.nameOf(s.Table)) == name
			}
			options.Definitions = true
			again := sql.Analyze(w.target.Statement.In(w.file.SQL), options)
			// The first missing name may be that of another table's column.
			line = cmp.Or(c.lineOfUse(w.file, again, w.target.Statement.Start, w.target.Statement.Span, name, column), line)
			for _, target := range again.Targets {
				if target.Table.String() != w.target.Table.String() {
					continue
				}
				for _, o := range target.Outputs {
					if slices.ContainsFunc(o.Sources, reads) && t.column(o.Name) != nil {
						found = append(found, Reader{Table: t.name, Column: o.Name, Path: w.file.Path, Line: line})
					}
				}
				if slices.ContainsFunc(target.Dependencies, reads) {
					found = append(found, Reader{Table: t.name, Path: w.file.Path, Line: line})
				}
			}
		}
	}

	// A name may also be where no result depends on it.
	for _, f := range c.new.files {
		if slices.ContainsFunc(found, func(r Reader) bool { return r.Path == f.Path }) {
			continue
		}
		if at, ok := c.findLostName(f, name, column); ok {
			found = append(found, Reader{Table: f.name(), Path: f.Path, Line: f.line(at)})
		}
	}
	return found
}

// lineOfUse returns the first line in a part of a file at which a name resolves to a column, or 0. The text of the
// analysis begins at an offset of the file.
func (c *comparison) lineOfUse(f *analyzed, a *sql.Analysis, offset int32, in syntax.Span, table, column string) int {
	for _, u := range a.ColumnUses(column) {
		if at := offset + u.Start; in.Start <= at && at < in.End && u.Table != nil && strings.EqualFold(u.Path, column) &&
			c.new.resolve(f.nameOf(u.Table)) == table {
			return f.line(at)
		}
	}
	return 0
}

// findLostName returns where a file has a name that could be resolved only if a table still had a column: in a CTE that does not pass
// it on, in a function that nothing calls, as the field of a record, or in EXCEPT.
func (c *comparison) findLostName(f *analyzed, table, column string) (at int32, ok bool) {
	reads := slices.Contains(f.inputs, table) || slices.ContainsFunc(f.Script.Statements, isFunction)
	if !reads || slices.Contains(f.created, table) || slices.Contains(f.altered, table) || f.hasUnknownColumns() ||
		!strings.Contains(strings.ToLower(f.SQL), strings.ToLower(column)) {
		return 0, false
	}
	script, options := withFunctionsCalled(f.Script), c.new.Options
	options.Catalog = withColumn{c.new, table, column}
	before := sql.AnalyzeScript(script, f.DialectReason, options)
	options.Catalog = c.new
	for _, u := range sql.AnalyzeScript(script, f.DialectReason, options).Unresolved {
		isOld := slices.ContainsFunc(before.Unresolved, func(o sql.Unresolved) bool { return o.Span == u.Span })
		if !isOld && (u.IsMissing() || u.Detail.Code() == problem.RowLacksField) {
			return u.Start, true
		}
	}

	// The analysis does not resolve the names in EXCEPT. One is the lost column if nothing else may have it.
	mayHave := func(input string) bool {
		t := c.new.tables[input]
		return t == nil || t.open || t.isOnlyFilled() || t.column(column) != nil
	}
	if !slices.Contains(f.inputs, table) || slices.ContainsFunc(f.inputs, mayHave) {
		return 0, false
	}
	return findExcepted(f.Script, column)
}

// findExcepted returns where a star leaves out a column, unless the script gives that name to an expression.
func findExcepted(script *syntax.Script, column string) (at int32, ok bool) {
	isColumn, isAlias := func(id syntax.Ident) bool { return strings.EqualFold(id.Text, column) }, false
	for _, s := range script.Statements {
		syntax.Inspect(s, func(n syntax.Node) bool {
			switch x := n.(type) {
			case *syntax.Star:
				if slices.ContainsFunc(x.Except, isColumn) {
					at, ok = x.Start, true
				}
			case *syntax.Select:
				isAlias = isAlias || slices.ContainsFunc(x.Items, func(item syntax.SelectItem) bool { return isColumn(item.Alias) })
			}
			return true
		})
	}
	return at, ok && !isAlias
}

func isFunction(s *syntax.Statement) bool {
	_, ok := s.Body.(*syntax.CreateFunction)
	return ok
}

// withFunctionsCalled returns a script in which the body of each function is also a statement, since only calls get it resolved.
func withFunctionsCalled(script *syntax.Script) *syntax.Script {
	called := *script
	called.Statements = nil
	for _, s := range script.Statements {
		called.Statements = append(called.Statements, s)
		x, ok := s.Body.(*syntax.CreateFunction)
		if !ok || x.Query == nil && x.Body == nil {
			continue
		}
		value := x.Body
		if x.Query != nil {
			value = &syntax.Subquery{Span: x.Query.Span, Kind: "SCALAR", Query: x.Query}
		}
		block := &syntax.Block{Span: x.Span, Kind: "BEGIN", Params: x.Params, Conditions: []syntax.Expr{value}}
		called.Statements = append(called.Statements, &syntax.Statement{Span: x.Span, Body: block})
	}
	return &called
}

// missingName returns the line on which a file uses the name of a column that no table has, or 0.
func missingName(f *analyzed, column string) int {
	for _, u := range f.Unresolved {
		if strings.EqualFold(u.Name[strings.LastIndexByte(u.Name, '.')+1:], column) {
			return f.line(u.Start)
		}
	}
	return 0
}

// withColumn is a Catalog in which a table has one more column.
type withColumn struct {
	*revision
	table, column string
}

// Columns implements sql.Catalog.
func (w withColumn) Columns(name []string) ([]string, bool) {
	columns, known := w.revision.Columns(name)
	if w.resolve(strings.Join(name, ".")) == w.table {
		columns = append(slices.Clone(columns), w.column)
	}
	return columns, known
}
