package jinja

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// A moment is a date or a datetime of Python. Time zones are not modelled: all are UTC.
type moment struct {
	time.Time
	isDate bool
}

// A duration is a timedelta.
type duration time.Duration

const day = 24 * time.Hour

// Now returns the time that templates take for the present: the start of the current year. So a template gives the same text each
// day, and one that counts years still gives the right ones.
func Now() Value { return moment{Time: time.Date(time.Now().UTC().Year(), 1, 1, 0, 0, 0, 0, time.UTC)} }

var utc = &attributes{values: map[string]Value{"localize": Func(func(_ *State, a Args) Value { return a.Get(0, "dt", nil) })}}

func momentClass(isDate bool) Value {
	now := Func(func(*State, Args) Value { return moment{Now().(moment).Time, isDate} })
	parse := func(s *State, v Value, layouts ...string) Value {
		if isBlank(v) {
			return v
		}
		for _, layout := range layouts {
			if t, err := time.Parse(layout, s.Text(v)); err == nil {
				return moment{t.UTC(), isDate}
			}
		}
		return s.Fail("%s is no date in the expected format", s.repr(v))
	}
	return &attributes{
		call: func(s *State, a Args) Value { return moment{time.Time{}, isDate}.replace(s, a) },
		values: map[string]Value{
			"now": now, "utcnow": now, "today": now,
			"fromisoformat": Func(func(s *State, a Args) Value {
				return parse(s, a.Get(0, "", nil), time.DateOnly, time.DateTime, "2006-01-02T15:04:05", time.RFC3339, "2006-01-02 15:04:05Z07:00")
			}),
			"strptime": Func(func(s *State, a Args) Value {
				layout := s.replaceMatches(directive, s.Text(a.Get(1, "", nil)), func(m []string) string { return layouts[m[2]] })
				return parse(s, a.Get(0, "", nil), layout)
			}),
		},
	}
}

// replace returns the moment with the fields in the arguments.
func (m moment) replace(s *State, a Args) Value {
	if u := firstUnknown(a.List...); u != nil {
		return u
	}
	f := []int{m.Year(), int(m.Month()), m.Day(), m.Hour(), m.Minute(), m.Second(), m.Nanosecond() / 1000}
	for i, name := range []string{"year", "month", "day", "hour", "minute", "second", "microsecond"} {
		f[i] = s.Int(a.Get(i, name, f[i]))
	}
	t := time.Date(f[0], time.Month(f[1]), f[2], f[3], f[4], f[5], f[6]*1000, time.UTC)
	if int(t.Month()) != f[1] || t.Day() != f[2] {
		s.Fail("there is no day %d in the month %d", f[2], f[1])
	}
	return moment{t, m.isDate}
}

func (m moment) String() string {
	if m.isDate {
		return m.Format(time.DateOnly)
	}
	return m.Format(time.DateTime)
}

// Attribute implements Object.
func (m moment) Attribute(_ *State, name string) (Value, bool) {
	result := func(v Value) (Value, bool) { return Func(func(*State, Args) Value { return v }), true }
	weekday := (int(m.Weekday()) + 6) % 7
	switch name {
	case "year":
		return m.Year(), true
	case "month":
		return int(m.Month()), true
	case "day":
		return m.Day(), true
	case "hour":
		return m.Hour(), true
	case "minute":
		return m.Minute(), true
	case "second":
		return m.Second(), true
	case "date":
		return result(moment{m.Truncate(day), true})
	case "astimezone":
		return result(m)
	case "isoformat":
		return result(strings.Replace(m.String(), " ", "T", 1))
	case "timestamp":
		return result(float64(m.Unix()))
	case "weekday":
		return result(weekday)
	case "isoweekday":
		return result(weekday + 1)
	case "isocalendar":
		year, week := m.ISOWeek()
		return result(NewTuple(year, week, weekday+1))
	case "replace":
		return Func(m.replace), true
	case "strftime":
		return Func(func(s *State, a Args) Value { return m.strftime(s, s.Text(a.Get(0, "format", nil))) }), true
	}
	return nil, false
}

var (
	directive = regexp.MustCompile(`%(-?)(.)`)
	// layouts has those of Go for the directives of strftime.
	layouts = map[string]string{
		"Y": "2006", "y": "06", "m": "01", "d": "02", "H": "15", "I": "03", "M": "04", "S": "05", "p": "PM", "b": "Jan", "B": "January",
		"a": "Mon", "A": "Monday", "j": "002", "z": "-0700", "Z": "MST", "F": time.DateOnly, "T": time.TimeOnly, "f": "000000", "%": "%",
	}
)

func (m moment) strftime(s *State, format string) string {
	return s.replaceMatches(directive, format, func(d []string) string {
		layout, ok := layouts[d[2]]
		if !ok {
			return d[0]
		}
		text := m.Format(layout)
		if n, err := strconv.Atoi(text); err == nil && d[1] != "" {
			return strconv.Itoa(n)
		}
		return text
	})
}

func newDuration(s *State, a Args) Value {
	units := []time.Duration{day, time.Second, time.Microsecond, time.Millisecond, time.Minute, time.Hour, 7 * day}
	total := 0.0
	for i, name := range []string{"days", "seconds", "microseconds", "milliseconds", "minutes", "hours", "weeks"} {
		v := s.guessed(a.Get(i, name, 0))
		n, isNumber := toFloat(v)
		if isBlank(v) {
			return v
		} else if !isNumber {
			s.Fail("the %s of a timedelta must be a number", name)
		}
		total += n * float64(units[i])
	}
	return duration(total)
}

func (d duration) days() int { return int(math.Floor(float64(d) / float64(day))) }

func (d duration) String() string {
	rest := time.Duration(d) - time.Duration(d.days())*day
	clock := fmt.Sprintf("%d:%02d:%02d", rest/time.Hour, rest/time.Minute%60, rest/time.Second%60)
	switch d.days() {
	case 0:
		return clock
	case 1, -1:
		return fmt.Sprintf("%d day, %s", d.days(), clock)
	}
	return fmt.Sprintf("%d days, %s", d.days(), clock)
}

// Attribute implements Object.
func (d duration) Attribute(_ *State, name string) (Value, bool) {
	switch name {
	case "days":
		return d.days(), true
	case "seconds":
		return int((time.Duration(d) - time.Duration(d.days())*day) / time.Second), true
	case "total_seconds":
		return Func(func(*State, Args) Value { return time.Duration(d).Seconds() }), true
	}
	return nil, false
}

// shift applies an operator to moments and durations.
func (s *State) shift(operator string, a, b Value) (Value, bool) {
	if is[duration](b) && operator == "*" || is[moment](b) && operator == "+" {
		a, b = b, a
	}
	d, isDuration := b.(duration)
	if isDuration && operator == "-" {
		d, operator = -d, "+"
	}
	switch x := a.(type) {
	case moment:
		if y, ok := b.(moment); ok && operator == "-" {
			return duration(x.Sub(y.Time)), true
		}
		return moment{x.Add(time.Duration(d)), x.isDate}, isDuration && operator == "+"
	case duration:
		if factor, ok := toFloat(b); ok && operator == "*" {
			return duration(float64(x) * factor), true
		}
		return x + d, isDuration && operator == "+"
	}
	return nil, false
}
