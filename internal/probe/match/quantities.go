package match

// Numbers and times have many formats, so they are compared as quantities and not as texts.

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

// A quantity is a number, or a time of some precision.
type quantity struct {
	unit unit
	// amount is the number of units. For a number, it is its digits, of which scale are decimals.
	amount int64
	scale  int8
}

type unit uint8

const (
	number unit = iota
	day
	minute
	second
	millisecond
	units
)

// lengths are those of the units of time, and bitsOfTime the evidence of a time with that precision.
var (
	lengths    = [units]time.Duration{0, 24 * time.Hour, time.Minute, time.Second, time.Millisecond}
	bitsOfTime = [units]float32{0, 13, 23, 29, 39}
)

func timeIn(u unit, t time.Time) quantity {
	length := lengths[u].Milliseconds()
	milliseconds := t.UnixMilli()
	if milliseconds < 0 {
		milliseconds -= length - 1
	}
	return quantity{unit: u, amount: milliseconds / length}
}

// zones are the offsets from UTC that an application may show a time in.
var zones = func() (offsets []time.Duration) {
	for hours := -11; hours <= 14; hours++ {
		offsets = append(offsets, time.Duration(hours)*time.Hour)
	}
	for _, minutes := range []time.Duration{-210, -150, 210, 270, 330, 345, 390, 570, 630} {
		offsets = append(offsets, minutes*time.Minute)
	}
	return offsets
}()

// maxDigits is the number of digits that an amount can hold.
const maxDigits = 18

// parseNumber returns the number that digits before and after a decimal point make.
func parseNumber(whole, decimals string) (q quantity, ok bool) {
	decimals = strings.TrimRight(decimals, "0")
	decimals = decimals[:min(len(decimals), max(0, maxDigits-len(whole)))]
	amount, err := strconv.ParseInt(whole+decimals, 10, 64)
	return quantity{amount: amount, scale: int8(len(decimals))}, err == nil
}

// rounded returns a number with at most some decimals.
func (q quantity) rounded(scale int8) quantity {
	for ; q.scale > scale; q.scale-- {
		if q.scale == scale+1 {
			q.amount += 5
		}
		q.amount /= 10
	}
	for q.scale > 0 && q.amount%10 == 0 {
		q.amount, q.scale = q.amount/10, q.scale-1
	}
	return q
}

// significantDigits returns the digits of a number without the zeros at both ends.
func (q quantity) significantDigits() int {
	return len(strings.TrimRight(strconv.FormatInt(q.amount, 10), "0"))
}

func (q quantity) isCommon() bool {
	if q.scale > 0 {
		return q.significantDigits() < 3
	}
	isYear := 1900 <= q.amount && q.amount <= 2100
	return q.amount < 1000 || isYear || q.significantDigits() < 3
}

func isCommonNumber(digits string) bool {
	q, ok := parseNumber("0"+digits, "")
	return ok && q.isCommon()
}

// A located quantity has its place in a text, in bytes.
type located struct {
	quantity
	start, end int
}

const (
	monthName = `(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\.?`
	year      = `((?:19|20)\d\d)`
)

var (
	// dateFormats has the order of year, month and day for each pattern. A second order is the other reading.
	dateFormats = []struct {
		pattern *regexp.Regexp
		orders  []string
	}{
		{regexp.MustCompile(`\b` + year + `(?:[-/.]|年 ?)(\d\d?)(?:[-/.]|月 ?)(\d\d?)日?`), []string{"ymd"}},
		{regexp.MustCompile(`\b(\d\d?)[-/.] ?(\d\d?)[-/.] ?` + year + `\b`), []string{"dmy", "mdy"}},
		{regexp.MustCompile(`(?i)\b` + monthName + ` (\d\d?)(?:st|nd|rd|th)?,? ` + year + `\b`), []string{"mdy"}},
		{regexp.MustCompile(`(?i)\b(\d\d?)(?:st|nd|rd|th|\.)?[ -]` + monthName + `,?[ -]` + year + `\b`),
			[]string{"dmy"}},
	}
	// clock matches the time of day after a date.
	clock = regexp.MustCompile(`(?i)^(?:T|,? (?:at |- )?)(\d\d?):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?` +
		`(?:[ \x{202f}]?([ap])\.?m\b\.?)?(?: ?([+-]\d\d):?(\d\d)?\b)?`)
	// numberFormat matches a number, with or without separators of thousands.
	numberFormat = regexp.MustCompile(`\d{1,3}(?:[,.'\x{a0}\x{202f}]\d{3})+(?:[.,]\d+)?\b|\d+(?:[.,]\d+)?`)
	months       = strings.Fields("jan feb mar apr may jun jul aug sep oct nov dec")
)

// quantitiesIn returns the times and numbers in a text. An ambiguous one is there in each reading.
func quantitiesIn(text string) (found []located) {
	if !hasDigits(text, 3) {
		return nil
	}
	if hasYear(text) {
		found = timesIn(text)
	}
	times := len(found)
	for _, at := range numberFormat.FindAllStringIndex(text, -1) {
		isInTime := slices.ContainsFunc(found[:times], func(t located) bool { return t.start < at[1] && at[0] < t.end })
		before, _ := utf8.DecodeLastRuneInString(text[:at[0]])
		if isInWord := classOf(before) == lower || classOf(before) == upper; isInTime || isInWord {
			continue
		}
		for _, q := range readingsOf(text[at[0]:at[1]]) {
			found = append(found, located{q, at[0], at[1]})
		}
	}
	return found
}

func hasDigits(text string, n int) bool {
	for i := 0; i < len(text) && n > 0; i++ {
		if '0' <= text[i] && text[i] <= '9' {
			n--
		}
	}
	return n == 0
}

func hasYear(text string) bool {
	return len(text) >= len("1.1.2000") && (strings.Contains(text, "20") || strings.Contains(text, "19"))
}

// readingsOf returns the telling quantities that a number may be. 1,234 is a thousand or has three decimals, and a
// long integer may count the seconds since 1970.
func readingsOf(text string) (readings []quantity) {
	add := func(whole, decimals string) {
		if q, ok := parseNumber(Fold(whole), decimals); ok && !q.isCommon() {
			readings = append(readings, q)
		}
	}
	point := strings.LastIndexAny(text, ".,")
	if point >= 0 && strings.IndexByte(text, text[point]) == point {
		add(text[:point], text[point+1:])
	}
	if point < 0 || len(text)-point == len(",000") {
		add(text, "")
	}
	switch n, err := strconv.ParseInt(text, 10, 64); {
	case err != nil:
	case len(text) == len("1700000000"):
		readings = append(readings, quantity{unit: second, amount: n})
	case len(text) == len("1700000000000"):
		readings = append(readings, quantity{unit: millisecond, amount: n}, quantity{unit: second, amount: n / 1000})
	}
	return readings
}

func timesIn(text string) (found []located) {
	for _, format := range dateFormats {
		for _, at := range format.pattern.FindAllStringSubmatchIndex(text, -1) {
			for _, order := range format.orders {
				part := func(letter string) string {
					i := 2 * (strings.Index(order, letter) + 1)
					return text[at[i]:at[i+1]]
				}
				month := max(atoi(part("m")), slices.Index(months, strings.ToLower(part("m")))+1)
				date := time.Date(atoi(part("y")), time.Month(month), atoi(part("d")), 0, 0, 0, 0, time.UTC)
				if int(date.Month()) == month {
					found = appendTimes(found, date, text, at[0], at[1])
				}
			}
		}
	}
	return found
}

// appendTimes appends a date at a place in a text, and the time if one follows it.
func appendTimes(found []located, date time.Time, text string, start, end int) []located {
	m := clock.FindStringSubmatch(text[end:])
	if m == nil {
		return append(found, located{timeIn(day, date), start, end})
	}
	end += len(m[0])
	hours := atoi(m[1])
	if m[5] != "" {
		hours = hours%12 + 12*strings.Count(strings.ToLower(m[5]), "p")
	}
	t := time.Date(date.Year(), date.Month(), date.Day(), hours, atoi(m[2]), atoi(m[3]), 0, time.UTC)
	milliseconds := atoi((m[4] + "000")[:3])
	zone := time.Duration(atoi(m[6]))*time.Hour + time.Duration(atoi(m[6][:min(1, len(m[6]))]+m[7]))*time.Minute
	if t.Equal(date) && milliseconds == 0 { // a date in the form of a timestamp
		return append(found, located{timeIn(day, date), start, end})
	}
	t = t.Add(time.Duration(milliseconds)*time.Millisecond - zone)
	switch {
	case milliseconds > 0:
		return append(found, located{timeIn(millisecond, t), start, end})
	case m[3] != "":
		return append(found, located{timeIn(second, t), start, end})
	}
	return append(found, located{timeIn(minute, t), start, end})
}

func atoi(s string) int {
	n, _ := strconv.Atoi(s) // a missing part is 0
	return n
}

// parseStoredTime reads a date or a timestamp as a database prints it in UTC.
func parseStoredTime(value string) (t time.Time, ok bool) {
	layout := time.DateTime
	if len(value) == len(time.DateOnly) {
		layout = time.DateOnly
	}
	t, err := time.Parse(layout, strings.TrimSuffix(value, "+00"))
	return t, err == nil
}
