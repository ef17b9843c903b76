package backfill

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"headwater/analysis/script"
	"headwater/ingest/sql/syntax"
)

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
	if op.Op == "OR" { // understood only if each operand has both ends
		for _, operand := range op.Args {
			l, h, ok := comparisons(text, operand)
			if !ok || l == nil || h == nil {
				return nil, nil, false
			}
			low, high = append(low, l...), append(high, h...)
		}
		return low, high, true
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

// read returns the days that the runs for some dates read.
func (w window) read(runs Range) Range {
	r := AllDays
	if w.From != Earliest {
		r.From = runs.From.add(int(w.From))
	}
	if w.To != Latest {
		r.To = runs.To.add(int(w.To))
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
