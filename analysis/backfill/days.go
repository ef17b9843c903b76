package backfill

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"headwater/ingest/sql/syntax"
)

// A Day counts the days since 1970-01-01.
type Day int

// The ends of a range that is open.
const (
	Earliest Day = math.MinInt32
	Latest   Day = math.MaxInt32
)

const secondsPerDay = 24 * 60 * 60

// ParseDay parses 2026-03-01 or 20260301.
func ParseDay(s string) (Day, bool) {
	for _, layout := range []string{time.DateOnly, "20060102"} {
		if t, err := time.Parse(layout, s); err == nil {
			return Day(t.Unix() / secondsPerDay), true
		}
	}
	return 0, false
}

// String returns the day as 2026-03-01, or "" for an open end.
func (d Day) String() string {
	if d == Earliest || d == Latest {
		return ""
	}
	return time.Unix(int64(d)*secondsPerDay, 0).UTC().Format(time.DateOnly)
}

func (d Day) add(days int) Day {
	if d == Earliest || d == Latest {
		return d
	}
	return d + Day(days)
}

// A Range has the days from From to To, both included.
type Range struct{ From, To Day }

// AllDays is the range without ends.
var AllDays = Range{Earliest, Latest}

func (r Range) union(o Range) Range { return Range{min(r.From, o.From), max(r.To, o.To)} }

// A date is the value of an expression: some days after a base.
type date struct {
	// base is the name of a variable, clock, or "" for 1970-01-01.
	base   string
	offset int
}

// clock is the base of current_date and the like. No variable has this name.
const clock = "()"

var (
	template = regexp.MustCompile(`^(?:\$\{(.*)\}|\{\{(.*)\}\}|\$\[(.*)\])$`)
	// Airflow's macros.ds_add(ds, -7), and the yyyyMMdd-7 of DolphinScheduler and DataWorks.
	addMacro     = regexp.MustCompile(`^macros\.ds_add\((\w+),([+-]?\d{1,5})\)$`)
	patternMacro = regexp.MustCompile(`^yyyy-?mm-?dd([+-]\d{1,5})?$`)
	variableName = regexp.MustCompile(`^[\w:.]+$`)
	dayInterval  = regexp.MustCompile(`^interval\W*?(-?\d{1,5})\W*(day|week)s?\W*$`)
)

// parseVariable returns the date of a variable or a macro.
func parseVariable(text string) (date, bool) {
	if m := template.FindStringSubmatch(text); m != nil {
		text = m[1] + m[2] + m[3]
	}
	text = strings.ToLower(strings.Join(strings.Fields(text), ""))
	if m := addMacro.FindStringSubmatch(text); m != nil {
		d, ok := parseVariable(m[1])
		n, _ := strconv.Atoi(m[2])
		return date{d.base, d.offset + n}, ok
	}
	if m := patternMacro.FindStringSubmatch(text); m != nil {
		n, _ := strconv.Atoi(m[1])
		return date{"yyyymmdd", n}, true
	}
	switch text = strings.TrimSuffix(text, "_nodash"); text {
	case "yesterday_ds":
		return date{"ds", -1}, true
	case "tomorrow_ds":
		return date{"ds", 1}, true
	}
	return date{base: text}, variableName.MatchString(text)
}

// parseDate returns the date that an expression of a script computes, or false if that is not a fixed number of days after a base.
func parseDate(script string, e syntax.Expr) (date, bool) {
	shift := func(from, by syntax.Expr, sign int) (date, bool) {
		d, ok := parseDate(script, from)
		n, isDays := parseDays(script, by)
		return date{d.base, d.offset + sign*n}, ok && isDays
	}
	switch x := e.(type) {
	case *syntax.Variable:
		return parseVariable(x.Name)
	case *syntax.Literal:
		if template.MatchString(x.Value) {
			return parseVariable(x.Value)
		}
		day, ok := ParseDay(x.Value)
		return date{offset: int(day)}, ok
	case *syntax.Cast:
		return parseDate(script, x.X)
	case *syntax.Ref:
		return date{base: clock}, len(x.Parts) == 1 && strings.EqualFold(x.Parts[0].Text, "current_date")
	case *syntax.Op:
		if sign := map[string]int{"+": 1, "-": -1}[x.Op]; sign != 0 && len(x.Args) == 2 {
			return shift(x.Args[0], x.Args[1], sign)
		}
	case *syntax.Call:
		sign := map[string]int{"DATE_ADD": 1, "DATEADD": 1, "ADDDATE": 1, "DAYS_ADD": 1, "DATE_SUB": -1, "SUBDATE": -1, "DAYS_SUB": -1}[x.Func]
		isDay := func(i int) bool {
			unit := strings.ToLower(strings.Trim(x.Args[i].Range().In(script), `'"`))
			return unit == "day" || unit == "dd"
		}
		switch {
		case len(x.Args) == 0:
			return date{base: clock}, x.Func == "CURRENT_DATE" || x.Func == "CURDATE" || x.Func == "TODAY"
		case x.Func == "DATE" || x.Func == "TO_DATE" || x.Func == "TODATE":
			return parseDate(script, x.Args[0])
		case sign != 0 && (len(x.Args) == 2 || len(x.Args) == 3 && isDay(2)):
			return shift(x.Args[0], x.Args[1], sign)
		case sign != 0 && len(x.Args) == 3 && isDay(0):
			return shift(x.Args[2], x.Args[1], sign)
		}
	}
	return date{}, false
}

// parseDays returns the days of a number or an interval.
func parseDays(script string, e syntax.Expr) (int, bool) {
	text := strings.ToLower(e.Range().In(script))
	if m := dayInterval.FindStringSubmatch(text); m != nil {
		n, _ := strconv.Atoi(m[1])
		if m[2] == "week" {
			n *= 7
		}
		return n, true
	}
	n, err := strconv.ParseInt(strings.ReplaceAll(text, " ", ""), 10, 16)
	return int(n), err == nil
}
