// Package dated recognizes data stores that have a name for each month, day or hour, such as fees_20261230.
//
// The pattern of a name has placeholders for its dates: fees_{date}. It depends on nothing but the name, so all regions
// agree on it. A pattern with enough [Evidence] is a series: one data store, whose partitions are the dates. [Fold]
// rewrites a report accordingly.
package dated

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"headwater/graph"
)

// A Date is the period that a name refers to.
type Date struct {
	// Partition is 2026-12, 2026-12-30, 2026-12-30T07, 2026-12-30T07:15 or 2026-12-30T07:15:00.
	Partition string
	// Start is when the period begins, in UTC.
	Start time.Time
	// compact is set if the name has no separator after the year, and so may have some other number.
	compact bool
}

// precisions has the ways to write a date, the finest first. The groups of an expression are the fields of its layout.
var precisions = func() []precision {
	const (
		month = `^(20[0-4]\d)[-_./]?(\d\d)`
		day   = month + `[-_./]?(\d\d)`
		hour  = day + `[-_./Tt ]?(\d\d)`
		sixty = `[-_:/]?(\d\d)`
	)
	return []precision{
		{regexp.MustCompile(hour + sixty + sixty), "2006-01-02T15:04:05", "{time}"},
		{regexp.MustCompile(hour + sixty), "2006-01-02T15:04", "{time}"},
		{regexp.MustCompile(hour), "2006-01-02T15", "{hour}"},
		{regexp.MustCompile(day), time.DateOnly, "{date}"},
		{regexp.MustCompile(month), "2006-01", "{month}"},
	}
}()

type precision struct {
	expression          *regexp.Regexp
	layout, placeholder string
}

// Six digits are a month only within these years, since numbers such as 200101 are common.
const firstCompactMonth, lastCompactMonth = 2015, 2039

func digitAt(s string, i int) bool { return i >= 0 && i < len(s) && '0' <= s[i] && s[i] <= '9' }

// nextYear returns the index of the first number from an index on that may begin with a year and a month, or -1.
func nextYear(s string, from int) int {
	for {
		i := strings.Index(s[from:], "20")
		if i < 0 {
			return -1
		}
		i += from
		if !digitAt(s, i-1) && digitAt(s, i+2) && digitAt(s, i+3) && digitAt(s, i+5) {
			return i
		}
		from = i + 2
	}
}

// dateAt returns the date that a text begins with. Its length is 0 if there is none.
func dateAt(s string) (d Date, placeholder string, length int) {
	const allFields, monthDigits, dayDigits = "20060102150405", 6, 8
	for _, p := range precisions {
		m := p.expression.FindStringSubmatch(s)
		if m == nil || digitAt(s, len(m[0])) {
			continue
		}
		digits, compact := strings.Join(m[1:], ""), digitAt(s, 4)
		t, err := time.Parse(allFields[:len(digits)], digits)
		switch {
		case err != nil && len(digits) == dayDigits: // 2026-02-30 is no month either
			return Date{}, "", 0
		case err != nil:
		case compact && len(digits) == monthDigits && (t.Year() < firstCompactMonth || t.Year() > lastCompactMonth):
		default:
			return Date{t.Format(p.layout), t, compact}, p.placeholder, len(m[0])
		}
	}
	return Date{}, "", 0
}

// Replace returns a text with placeholders for its dates, and the last of the most precise dates. It returns the text
// itself and false if that has none.
func Replace(text string) (pattern string, date Date, ok bool) {
	var b strings.Builder
	copied := 0
	for i := nextYear(text, 0); i >= 0; i = nextYear(text, max(i+1, copied)) {
		d, placeholder, length := dateAt(text[i:])
		if length == 0 {
			continue
		}
		b.WriteString(text[copied:i])
		b.WriteString(placeholder)
		copied = i + length
		if len(d.Partition) >= len(date.Partition) {
			date = d
		}
	}
	if copied == 0 {
		return text, date, false
	}
	return b.String() + text[copied:], date, true
}

// Split returns the pattern and the date of a data store or a column, or false if its name has no date.
// The placeholders are in lower case, whatever the platform.
func Split(n graph.Name) (pattern graph.Name, date Date, ok bool) {
	if !holdsData(n) {
		return n, date, false
	}
	n.Name, date, ok = Replace(n.Name)
	return n, date, ok && len(n.Name) <= graph.MaxName
}

// holdsData excludes pages and APIs, in whose names a date is a version or a part of a title.
func holdsData(n graph.Name) bool {
	return n.Kind == graph.DataStoreKind && !strings.HasPrefix(n.Namespace, "http") &&
		!strings.HasPrefix(n.Namespace, graph.ServiceScheme)
}

var placeholder = regexp.MustCompile(`(?i)(^|[^${])\{(month|date|hour|time)\}`)

// IsPattern reports whether the name of a data store has a placeholder for a date.
func IsPattern(n graph.Name) bool {
	return strings.Contains(n.Name, "{") && holdsData(n) && placeholder.MatchString(n.Name)
}

// IsPart reports whether a name is only one date of the node that it has resolved to.
func IsPart(name, node graph.Name) bool {
	_, _, ok := Split(name)
	return ok && IsPattern(node)
}

// Matches reports whether a text has dates, and a given pattern. It ignores case.
func Matches(pattern, text string) bool {
	if !strings.Contains(pattern, "{") {
		return false
	}
	own, _, ok := Replace(text)
	return ok && strings.EqualFold(own, pattern)
}

// InSQL is a quick test for whether SQL may name a dated table or path. Dates that are values do not count.
func InSQL(sql string) bool {
	for i := nextYear(sql, 0); i >= 0; i = nextYear(sql, i+1) {
		if i > 0 && !strings.ContainsRune("' \t\n=<>(,", rune(sql[i-1])) {
			return true
		}
	}
	return false
}

const (
	// minDates is how many different dates make a series.
	minDates = 3
	// compactSpan is how close these must be if they have no separators. Three months in a row are; numbers of accounts
	// that happen to be dates, and occasional backups, are not.
	compactSpan = 70 * 24 * time.Hour
)

// Evidence has the dates of a pattern, in order, until they make it a series.
type Evidence []Date

// Add adds a date, and reports whether that completes the evidence. Whether some call does so is independent of the
// order of the dates.
func (e *Evidence) Add(d Date) bool {
	at, known := slices.BinarySearchFunc(*e, d, func(a, b Date) int { return a.Start.Compare(b.Start) })
	if !known {
		*e = slices.Insert(*e, at, d)
	}
	dates := *e
	dates[at].compact = dates[at].compact && d.compact
	for i := max(at-minDates+1, 0); i <= at && i+minDates <= len(dates); i++ {
		some := dates[i : i+minDates]
		separated := slices.ContainsFunc(some, func(d Date) bool { return !d.compact })
		if separated || some[minDates-1].Start.Sub(some[0].Start) <= compactSpan {
			return true
		}
	}
	return false
}
