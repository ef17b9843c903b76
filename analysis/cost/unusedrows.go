package cost

import (
	"fmt"
	"strings"

	"headwater/analysis/report"
	"headwater/graph/snapshot"
)

func (k unusedKind) isOfColumns() bool { return k == unusedColumns || k == noColumnReader }

// Len implements report.Rows.
func (u *unused) Len() int { return len(u.rows) }

// Key implements noderows.Rows.
func (u *unused) Key(row int) (snapshot.Node, string) {
	return u.rows[row].node, unusedKinds[u.rows[row].kind].Name
}

// Subject implements report.Rows.
func (u *unused) Subject(row int) report.Subject {
	return report.About(u.graph, u.rows[row].node, unusedKinds[u.rows[row].kind].Name)
}

// Cell implements report.Rows.
func (u *unused) Cell(i, column int) report.Cell {
	const stores, tasks, reads, columns, names = measures, measures + 1, measures + 2, measures + 3, measures + 4
	switch row := &u.rows[i]; {
	case column == reads:
		return u.Demand.ReadsCell(row.node)
	case column == names && row.kind.isOfColumns():
		return report.TextCell(strings.Join(u.columns[row.node], ", "))
	case column == names, row.kind.isOfColumns() != (column == columns):
		return report.Cell{}
	case column == columns:
		return report.NumberCell(len(u.columns[row.node]))
	case column == stores:
		return report.NumberCell(row.stores)
	case column == tasks:
		return report.NumberCell(row.tasks)
	default:
		return u.cell(row.Amount, column)
	}
}

// listAll is report.Enumerate without its limit.
func listAll(names []string) string {
	last := len(names) - 1
	if last < 1 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:last], ", ") + " and " + names[last]
}

// Explain implements report.Rows.
func (u *unused) Explain(i int) (e report.Explanation) {
	row := &u.rows[i]
	period := fmt.Sprintf("in the %s covered by the query log", report.Plural(u.Demand.Logged(row.node), "day"))
	columns := u.columns[row.node]
	some := fmt.Sprintf("%d of its %d columns", len(columns), max(len(columns), int(u.graph.Columns(row.node).All)))
	switch row.kind {
	case unusedTable:
		e.Reason = "Has nothing downstream and was not queried " + period + "."
	case idleView:
		e.Reason = "Has nothing downstream and did not serve any query " + period + "."
	case littleUsed:
		e.Reason = fmt.Sprintf("Has nothing downstream and was read only %s %s.", report.Plural(max(int(u.Demand.Uses(row.node)), 1), "time"), period)
	case noReader:
		e.Reason = "Has nothing downstream, but there is no query log to show whether people query it."
	case namesake:
		other := u.shown[u.lastPart(row.node)]
		e.Reason = fmt.Sprintf("Has nothing downstream, but is probably a duplicate of %s, which charts or pages read. Add an alias to merge them.",
			e.Mention(u.graph, other))
		return e
	case unusedColumns:
		e.Reason = fmt.Sprintf("Nothing downstream uses %s, and no query read them %s: %s.", some, period, listAll(columns))
	case noColumnReader:
		e.Reason = fmt.Sprintf("Nothing downstream uses %s: %s. There is no query log to show whether people query them.", some, listAll(columns))
	}
	if u.isAbandoned(row.node) {
		e.Reason += " The jobs that used to read it no longer do."
	}
	var only []string
	if row.stores > 1 {
		only = append(only, report.Plural(int(row.stores)-1, "other data store"))
	}
	if row.tasks > 0 {
		only = append(only, report.Plural(int(row.tasks), "task"))
	}
	if len(only) > 0 {
		e.Reason += " Removing it would also free " + report.Enumerate(only)
		if row.Amount != (Amount{}) {
			e.Reason += ", with " + u.percent(row.Amount)
		}
		e.Reason += "."
	}
	return e
}
