package backfill

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"headwater/analysis/script"
	"headwater/graph"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
)

// partitionNames are the names by which the column with the day is recognized, the most likely first.
var partitionNames = []string{"dt", "ds", "pt", "p_date", "partition_date", "event_date", "date", "day"}

// A change is the part of a data store that changes.
type change struct {
	// column has the day. If it is empty, it is recognized by its name.
	column string
	days   Range
}

// A transfer is what a change of one input means for a task and one of its outputs.
type transfer struct {
	change
	// runs are the dates to run the task for, unless once is set.
	runs Range
	once bool
	// reason follows the name of the input. unknown is why the window is not known, or empty.
	reason, unknown string
}

func (t transfer) union(o transfer) transfer {
	if t.column != o.column {
		o.days = AllDays
	}
	if t.unknown == "" && (o.unknown != "" || o.days.union(t.days) != t.days) {
		t.reason, t.unknown = o.reason, o.unknown
	}
	t.days, t.runs, t.once = t.days.union(o.days), t.runs.union(o.runs), t.once && o.once
	return t
}

// unknownWindow is the transfer of a task that may read any earlier day: all from the first changed day on must run.
func unknownWindow(in change, column, why string) transfer {
	days := Range{in.days.From, Latest}
	if in.days == AllDays { // no window could add to that
		why = ""
	}
	return transfer{change: change{column, days}, runs: days, unknown: why}
}

// transferOf returns what a change of a data store means for another that a script computes from it. It returns false if that is
// nothing: a task that only deletes from its own output does not read it.
func transferOf(code *script.Script, from, to graph.ID, in change) (all transfer, ok bool) {
	if code == nil || !code.Reads(from) && from != to {
		return unknownWindow(in, "", "its SQL is not known"), true
	}
	if in.column == "" {
		in.column = guessColumn(code, from)
	}
	for _, write := range code.Writes(to) {
		scans := code.Scans(write, from)
		if len(scans) == 0 || from == to && write.Mode == "DELETE" {
			continue
		}
		if t := transferOfWrite(code, write, from, scans, in); ok {
			all = all.union(t)
		} else {
			all, ok = t, true
		}
	}
	if !ok && from != to {
		return unknownWindow(in, "", "its SQL does not show this flow"), true
	}
	return all, ok
}

func guessColumn(code *script.Script, store graph.ID) string {
	columns := slices.Clone(code.Schema(store))
	for _, write := range code.Flows {
		for _, scan := range code.Scans(write, store) {
			for _, c := range scan.Conditions {
				columns = append(columns, c.Column)
			}
		}
	}
	for _, name := range partitionNames {
		if slices.ContainsFunc(columns, func(c string) bool { return strings.EqualFold(c, name) }) {
			return name
		}
	}
	return ""
}

func transferOfWrite(code *script.Script, write *sql.Target, from graph.ID, scans []script.Scan, in change) transfer {
	column, written, dated := staticPartition(code, write)
	if copies := code.Copies(write, from, in.column); !dated && len(copies) > 0 {
		return copyTransfer(code, write, scans[0], in, copies[0])
	}
	if !dated {
		column, written, dated = dateOutput(code, write)
	}
	switch {
	case !dated && runsByDate(code, write, in.column):
		t := unknownWindow(in, "", "it is not known which of its runs read the changed days")
		t.days, t.runs = AllDays, AllDays
		return t
	case !dated:
		return transfer{change: change{days: AllDays}, runs: AllDays, once: true}
	case in.column == "":
		return unknownWindow(in, column, "it is not known which column of its input has the day")
	}
	var all transfer
	for i, scan := range scans {
		t := unknownWindow(in, column, "")
		if w := windowOf(code.Text, scan, in.column, written.base); w.unknown != "" {
			t = unknownWindow(in, column, w.unknown)
		} else {
			t.days, t.reason = w.affected(in.days, written.offset), w.describe()
		}
		if t.runs = t.days; written.base != "" {
			t.runs = Range{t.days.From.add(-written.offset), t.days.To.add(-written.offset)}
		}
		if written.base == clock {
			t.unknown = "it takes its day from the clock, so a run now does not write an old partition"
		}
		if i == 0 {
			all = t
		}
		all = all.union(t)
	}
	return all
}

// copyTransfer is the transfer of a write whose rows keep their day, so that the same partitions change.
func copyTransfer(code *script.Script, write *sql.Target, scan script.Scan, in change, column string) transfer {
	t := transfer{change: change{column, in.days}, runs: in.days, once: !runsByDate(code, write, in.column)}
	if t.once {
		return t
	}
	base := baseOf(code.Text, scan, in.column)
	switch w := windowOf(code.Text, scan, in.column, base); {
	case base == clock:
		t.unknown = "it selects its days by the clock, so a run now may not write an old partition"
	case w.unknown != "":
		t.runs, t.unknown = Range{in.days.From, Latest}, w.unknown
	case base != "":
		t.runs, t.reason = w.affected(in.days, 0), w.describe()
	}
	return t
}

// runsByDate reports whether a write selects the days of any input by something that differs from run to run. One that creates its
// table does not count: a run for an old date would replace the whole table.
func runsByDate(code *script.Script, write *sql.Target, column string) (uses bool) {
	if script.Creates(write) {
		return false
	}
	var scans []script.Scan
	for _, input := range write.Inputs {
		scans = append(scans, code.Scans(write, code.Node(input))...)
	}
	for _, scan := range scans {
		for _, c := range scan.Conditions {
			hasDay := strings.EqualFold(c.Column, column) || slices.Contains(partitionNames, strings.ToLower(c.Column))
			syntax.Inspect(c.Expr, func(n syntax.Node) bool {
				if e, ok := n.(syntax.Expr); ok {
					_, isVariable := e.(*syntax.Variable)
					d, isDate := parseDate(code.Text, e)
					l, isLiteral := e.(*syntax.Literal)
					varies := isVariable || isDate && (d.base != "" || scan.Rendered) || isLiteral && strings.ContainsAny(l.Value, "${")
					uses = uses || varies && (hasDay || isDate && d.base == "ds")
				}
				return !uses
			})
		}
	}
	return uses
}

// staticPartition returns the column and the date of PARTITION (dt = …).
func staticPartition(code *script.Script, write *sql.Target) (column string, d date, ok bool) {
	if insert, isInsert := write.Statement.Tree.Body.(*syntax.Insert); isInsert {
		var items []syntax.PartitionItem
		var names []string
		for _, p := range insert.Partition {
			if _, ok := parseDate(code.Text, p.Value); ok {
				items, names = append(items, p), append(names, p.Column.Parts[len(p.Column.Parts)-1].Text)
			}
		}
		if i := mostLikely(names); i >= 0 {
			d, _ = parseDate(code.Text, items[i].Value)
			return names[i], d, true
		}
	}
	return "", date{}, false
}

// dateOutput returns an output column that an INSERT fills with the date of the run.
func dateOutput(code *script.Script, write *sql.Target) (column string, d date, ok bool) {
	if script.Creates(write) {
		return "", date{}, false
	}
	var names []string
	var dates []date
	for i, out := range write.Outputs {
		// A column with the day of loading, from the clock, says nothing about the partition.
		if d, ok := parseDate(code.Text, code.ComputedBy(write, i)); ok && d.base != clock && (d.base != "" || code.IsRendered(write)) {
			names, dates = append(names, out.Name), append(dates, d)
		}
	}
	if i := mostLikely(names); i >= 0 {
		return names[i], dates[i], true
	}
	return "", date{}, false
}

// mostLikely returns the index of the name that is most likely that of the day, or -1 if there are no names.
func mostLikely(names []string) int {
	for _, want := range partitionNames {
		if i := slices.IndexFunc(names, func(name string) bool { return strings.EqualFold(name, want) }); i >= 0 {
			return i
		}
	}
	return min(0, len(names)-1)
}

// A window has the days that a scan reads, relative to a base. Its ends can be open.
type window struct {
	Range
	texts   []string // of the conditions
	unknown string
}

// comparisons returns the dates that a condition allows as the lowest and as the highest; nil is no limit.
func comparisons(text string, e syntax.Expr) (low, high []date, ok bool) {
	op, isOp := e.(*syntax.Op)
	if !isOp || op.Not || len(op.Args) < 2 {
		return nil, nil, false
	}
	name, column, values := op.Op, op.Args[0], op.Args[1:]
	if _, isDate := parseDate(text, column); isDate && len(values) == 1 {
		name, column, values = strings.NewReplacer("<", ">", ">", "<").Replace(name), values[0], op.Args[:1]
	}
	if cast, isCast := column.(*syntax.Cast); isCast {
		column = cast.X
	}
	_, ok = column.(*syntax.Ref)
	dates := make([]date, len(values))
	for i, v := range values {
		var isDate bool
		dates[i], isDate = parseDate(text, v)
		ok = ok && isDate
	}
	switch name {
	case "=", "==", "IN":
		return dates, dates, ok
	case "BETWEEN":
		return dates[:1], dates[1:], ok
	case ">":
		dates[0].offset++
		fallthrough
	case ">=":
		return dates, nil, ok
	case "<":
		dates[0].offset--
		fallthrough
	case "<=":
		return nil, dates, ok
	}
	return nil, nil, false
}

// baseOf returns the first base other than a constant by which a scan selects its days.
func baseOf(text string, scan script.Scan, column string) string {
	for _, c := range scan.Conditions {
		if low, high, ok := comparisons(text, c.Expr); ok && strings.EqualFold(c.Column, column) {
			for _, d := range slices.Concat(low, high) {
				if d.base != "" {
					return d.base
				}
			}
		}
	}
	return ""
}

// windowOf returns the window of a scan. A condition that is not understood can only narrow it, so it counts only if the others
// leave an end open.
func windowOf(text string, scan script.Scan, column, base string) window {
	w, unknown := window{Range: AllDays}, ""
	otherBase := func(d date) bool { return d.base != base }
	byOffset := func(a, b date) int { return cmp.Compare(a.offset, b.offset) }
	for _, c := range scan.Conditions {
		if !strings.EqualFold(c.Column, column) {
			continue
		}
		low, high, ok := comparisons(text, c.Expr)
		if !ok || slices.ContainsFunc(slices.Concat(low, high), otherBase) {
			unknown = "the window " + c.Text + " is not understood"
			continue
		}
		if w.texts = append(w.texts, c.Text); len(low) > 0 {
			w.From = max(w.From, Day(slices.MinFunc(low, byOffset).offset))
		}
		if len(high) > 0 {
			w.To = min(w.To, Day(slices.MaxFunc(high, byOffset).offset))
		}
	}
	if w.From == Earliest || w.To == Latest {
		w.unknown = unknown
	}
	return w
}

// affected returns the days d whose window has a changed day, if the base is d - offset.
func (w window) affected(changed Range, offset int) Range {
	r := AllDays
	if w.From != Earliest {
		// Without an upper limit, a run has still read no day after its own: that did not exist.
		r = Range{changed.From.add(min(0, offset-int(w.From))), changed.To.add(offset - int(w.From))}
	}
	if w.To != Latest {
		r.From = changed.From.add(offset - int(w.To))
	}
	return r
}

func (w window) describe() string {
	if len(w.texts) == 0 {
		return "all days in each run"
	}
	conditions := strings.Join(w.texts, " AND ")
	if w.From == Earliest || w.To == Latest || w.To <= w.From {
		return conditions
	}
	return fmt.Sprintf("a window of %d days, %s", w.To-w.From+1, conditions)
}
