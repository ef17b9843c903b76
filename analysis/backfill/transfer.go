package backfill

import (
	"cmp"
	"slices"
	"strings"

	"headwater/analysis/script"
	"headwater/graph"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/internal/jobs/runuse"
)

// partitionNames are the names by which the column with the day is recognized, the most likely first.
var partitionNames = runuse.DayColumns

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
	// rewritten, unless zero, has the days that the runs write, of which only some may change.
	rewritten Range
	// inPlace is set if each row is computed from itself, so that the runs do not depend on each other.
	inPlace bool
}

// written returns the days that the runs write.
func (t transfer) written() Range { return cmp.Or(t.rewritten, t.days).union(t.days) }

const clockDay = "the job uses the current date, so rerunning it now does not write an old partition"

func (t transfer) union(o transfer) transfer {
	if t.column != o.column {
		o.days = AllDays
	}
	if t.unknown == "" && (o.unknown != "" || o.days.union(t.days) != t.days) {
		t.reason, t.unknown = o.reason, o.unknown
	}
	t.rewritten, t.inPlace = t.written().union(o.written()), t.inPlace && o.inPlace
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
		return unknownWindow(in, "", "the job's SQL is unavailable"), true
	}
	if in.column == "" {
		in.column = guessColumn(code, from)
	}
	for _, write := range code.Writes(to) {
		scans := code.Scans(write, from)
		if len(scans) == 0 || from == to && write.Mode == "DELETE" {
			continue
		}
		var t transfer
		if from == to && editsRowByRow(code, write, to, in.column) {
			t = editTransfer(code, write, in)
		} else {
			t = transferOfWrite(code, write, from, scans, in)
		}
		if t.once && t.unknown == "" && !script.Creates(write) {
			t.unknown = constantDay(scans)
		}
		if ok {
			all = all.union(t)
		} else {
			all, ok = t, true
		}
	}
	if !ok && from != to {
		return unknownWindow(in, "", "the job's SQL does not show this dependency"), true
	}
	return all, ok
}

// constantDay returns a doubt if a scan selects one constant day, which may be the argument of the call that the SQL was taken from.
func constantDay(scans []script.Scan) string {
	for _, scan := range scans {
		for _, c := range scan.Conditions {
			if op, ok := c.Expr.(*syntax.Op); ok && op.Op == "=" && script.Day.MatchString(c.Text) {
				return c.Text + " may be a filter that applies to only one run; if so, rerun the job for each day"
			}
		}
	}
	return ""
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
		return copyTransfer(code, scans[0], in, copies[0], runsByDate(code, write, in.column))
	}
	if !dated {
		column, written, dated = dateOutput(code, write)
	}
	switch {
	case !dated && runsByDate(code, write, in.column):
		t := unknownWindow(in, "", "Headwater cannot tell which runs read the changed days")
		t.days, t.runs = AllDays, AllDays
		return t
	case !dated:
		return transfer{change: change{days: AllDays}, runs: AllDays, once: true}
	case in.column == "":
		return unknownWindow(in, column, "Headwater cannot tell which input column holds the date")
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
			t.unknown = clockDay
		}
		if i == 0 {
			all = t
		}
		all = all.union(t)
	}
	return all
}

// copyTransfer is the transfer of a write whose rows keep their day, so that the same partitions change.
func copyTransfer(code *script.Script, scan script.Scan, in change, column string, byDate bool) transfer {
	t := transfer{change: change{column, in.days}, runs: in.days, once: !byDate, rewritten: AllDays}
	if t.once {
		return t
	}
	base := baseOf(code.Text, scan, in.column)
	switch w := windowOf(code.Text, scan, in.column, base); {
	case base == clock:
		t.unknown = "the job filters by the current date, so rerunning it now may not write an old partition"
	case w.unknown != "":
		t.runs, t.unknown = Range{in.days.From, Latest}, w.unknown
	case base != "":
		t.runs, t.reason = w.affected(in.days, 0), w.describe()
		t.rewritten = w.read(t.runs)
	default: // the days of one run, by which its window is not known
		t.rewritten = in.days
	}
	return t
}

// runsByDate reports whether a write selects the days of any input by something that differs from run to run. One that creates its
// table does not count: a run for an old date would replace the whole table.
func runsByDate(code *script.Script, write *sql.Target, column string) bool {
	return !script.Creates(write) && readsByDate(code, write, column)
}

// readsByDate is runsByDate for any write.
func readsByDate(code *script.Script, write *sql.Target, column string) bool {
	var scans []script.Scan
	for _, input := range write.Inputs {
		scans = append(scans, code.Scans(write, code.Node(input))...)
	}
	return selectsByDate(code, scans, column)
}

func selectsByDate(code *script.Script, scans []script.Scan, column string) (uses bool) {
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
