package sql

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A Formula is an expression of a select list, with the name that it gets there. Name is empty if it has none.
type Formula struct{ Name, Expression string }

// Formulas returns the expressions that compute the columns of a clip, the outermost first. They include those of subqueries, CTEs and
// all branches of set operations, and leave out what only copies a column.
func (a *Analysis) Formulas(c Clip) (formulas []Formula) {
	if c.Target == nil {
		return nil
	}
	var queue []int32
	for i, id := range c.Target.columns {
		if slices.ContainsFunc(c.Columns, func(name string) bool { return strings.EqualFold(name, c.Target.Outputs[i].Name) }) {
			queue = append(queue, id)
		}
	}
	seen, listed := map[int32]bool{}, map[Formula]bool{}
	for ; len(queue) > 0; queue = queue[1:] {
		if queue[0] < 0 || seen[queue[0]] {
			continue
		}
		seen[queue[0]] = true
		col := &a.r.columns[queue[0]]
		queue = append(queue, col.inputs...)
		item, ok := col.item.(*syntax.SelectItem)
		if !ok || item.Expr == nil || col.flags&isStar != 0 {
			continue
		}
		switch unparenthesized(item.Expr).(type) {
		case *syntax.Ref, *syntax.Star:
		default:
			if f := (Formula{item.Alias.Text, item.Expr.Range().In(a.Text)}); !listed[f] {
				formulas, listed[f] = append(formulas, f), true
			}
		}
	}
	return formulas
}
