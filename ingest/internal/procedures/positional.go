package procedures

import (
	"slices"

	"headwater/ingest/sql/syntax"
)

// A Definition is a statement of T-SQL that creates a table, or changes its columns.
type Definition struct {
	Reference
	// Verb is CREATE, or that of a [syntax.AlterAction].
	Verb    string
	Columns []Column
}

// A Column is one of a [Definition], with its name as it is written.
type Column struct {
	Name string
	Fill syntax.Fill
}

// A PositionalWrite adds rows to a table in T-SQL without naming its columns.
type PositionalWrite struct {
	Reference
	// ListAt is the offset at which the list of columns would be.
	ListAt int32
	// Values is the number of values in a row, or 0 if that is not known.
	Values int
}

// addPositional adds the definitions and the positional writes of a node.
func (r *reader) addPositional(n syntax.Node) {
	write := func(t *syntax.Table, at int32, values int) {
		if t != nil && isStored(t) && at > 0 {
			r.PositionalWrites = append(r.PositionalWrites, PositionalWrite{r.reference(t.Name), at, values})
		}
	}
	output := func(into *syntax.Table, items []syntax.SelectItem) {
		if into != nil && len(into.Alias.Columns) == 0 {
			write(into, into.Name.End, countItems(items))
		}
	}
	switch x := n.(type) {
	case *syntax.CreateTable:
		r.addDefinition(x.Name, "CREATE", x.Columns)
	case *syntax.Select:
		r.addDefinition(x.Into, "CREATE", nil)
	case *syntax.Alter:
		for _, a := range x.Actions {
			r.addDefinition(x.Table, a.Verb, a.Columns)
		}
	case *syntax.Insert:
		if len(x.Columns) == 0 && x.Query != nil {
			if values := countValues(x.Query); values >= 0 {
				write(x.Target, x.ColumnsAt, values)
			}
		}
		output(x.OutputInto, x.Returning)
	case *syntax.Merge:
		for _, a := range x.Actions {
			if len(a.Columns) == 0 && len(a.Values) > 0 {
				write(x.Target, a.ColumnsAt, len(a.Values))
			}
		}
		output(x.OutputInto, x.Returning)
	case *syntax.Update:
		output(x.OutputInto, x.Returning)
	case *syntax.Delete:
		output(x.OutputInto, x.Returning)
	}
}

func (r *reader) addDefinition(t *syntax.Table, verb string, columns []syntax.ColumnDef) {
	if t == nil || !isStored(t) {
		return
	}
	d := Definition{Reference: r.reference(t.Name), Verb: verb}
	for _, c := range columns {
		if len(c.Name.Parts) == 1 {
			d.Columns = append(d.Columns, Column{c.Name.Parts[0].Text, c.Fill})
		}
	}
	r.Definitions = append(r.Definitions, d)
}

// countValues returns the number of columns of a query, 0 if that is not known, and -1 for DEFAULT VALUES.
func countValues(q *syntax.Query) int {
	for body := q.Body; ; {
		switch x := body.(type) {
		case *syntax.Query:
			body = x.Body
		case *syntax.SetOp:
			body = x.Left
		case *syntax.Select:
			return countItems(x.Items)
		case *syntax.Values:
			if len(x.Rows) == 0 {
				return -1
			}
			return len(x.Rows[0])
		default:
			return 0
		}
	}
}

// countItems returns the number of columns of a select list, or 0 if it has a star.
func countItems(items []syntax.SelectItem) int {
	isStar := func(item syntax.SelectItem) bool {
		_, ok := item.Expr.(*syntax.Star)
		return ok
	}
	if slices.ContainsFunc(items, isStar) {
		return 0
	}
	return len(items)
}
