package impact

import (
	"slices"
	"strings"

	"headwater/ingest/sql"
)

// A table at one revision.
type table struct {
	name    string
	path    string
	line    int
	owners  []string
	columns []column
	index   map[string]int // positions in columns by name in lower case
	open    bool           // there may be further columns
	unknown bool           // the SQL is not known
	problem string         // see File.Problem
	dropped []column       // columns that DDL has dropped, with the place where
	writes  []write
	// refused has the statements that fill a column which the model of the table does not have, by columnKey.
	refused map[string][]Reader
	// creator is the file that creates it, if any. declared is set if that lists its columns, which statements then fill.
	creator  string
	declared bool
	check    bool // see File.Check
}

// A column of a table. If no SQL writes it, outputs is empty.
type column struct {
	name, typ string
	outputs   []output
	declared  bool // by DDL
	path      string
	line      int
}

// A write is a statement that writes a table.
type write struct {
	file   *analyzed
	target *sql.Target
}

// An output is a column of a write.
type output struct {
	write, column int // positions in table.writes and Target.Outputs
}

// isOnlyFilled reports whether statements fill a table that nothing defines. They need not name all its columns, nor name them rightly.
func (t *table) isOnlyFilled() bool {
	return t.creator == "" && len(t.writes) > 0 && t.writes[0].target.Table.Kind != sql.QueryTable
}

// model returns the path of the model whose query defines a table, or an empty string.
func (t *table) model() string {
	if len(t.writes) > 0 && t.writes[0].file.Table != "" && t.writes[0].target.Table.Kind == sql.QueryTable {
		return t.writes[0].file.Path
	}
	return ""
}

// refuses reports whether a statement fills a column that the query of the table's model does not have, and records that.
func (t *table) refuses(w write, o *sql.Output) bool {
	if model := t.model(); model == "" || model == w.file.Path || t.open || t.column(o.Name) != nil || !namesColumns(w) {
		return false
	}
	if t.refused == nil {
		t.refused = map[string][]Reader{}
	}
	key := columnKey(o.Name)
	t.refused[key] = append(t.refused[key], Reader{Table: t.name, Path: w.file.Path, Line: w.file.line(w.target.Statement.Start)})
	return true
}

// isVariable reports whether a table is only the query in the value of a variable.
func (t *table) isVariable() bool {
	return len(t.writes) > 0 && !slices.ContainsFunc(t.writes, func(w write) bool { return w.target.Statement.Verb != "SET" })
}

// columnKey returns the name of a column for comparisons. White space makes no difference, because some engines name a column after
// its expression.
func columnKey(name string) string { return strings.ToLower(strings.Join(strings.Fields(name), "")) }

func (t *table) addColumn(c column) *column {
	key := columnKey(c.name)
	i, ok := t.index[key]
	if !ok {
		i = len(t.columns)
		t.index[key] = i
		t.columns = append(t.columns, c)
	}
	return &t.columns[i]
}

// column returns the column with a name, or nil.
func (t *table) column(name string) *column {
	if i, ok := t.index[columnKey(name)]; ok {
		return &t.columns[i]
	}
	return nil
}
