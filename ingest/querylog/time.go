package querylog

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// timeText matches a day with its year first, a time of the day, and what follows them.
var timeText = regexp.MustCompile(`^(\d{4})[-/.](\d\d?)[-/.](\d\d?)[T ](\d\d?):(\d\d)(?::(\d\d)(?:[.,](\d{1,9}))?)? ?(.*)$`)

// parseTime reads a time with its year first, or a number of seconds, milliseconds or microseconds since 1970.
func (r *reader) parseTime(text string) (time.Time, error) {
	text = strings.TrimSpace(text)
	m := timeText.FindStringSubmatch(text)
	if m == nil {
		return parseEpoch(text)
	}
	var n [7]int
	m[7] += "000000000"[len(m[7]):]
	for i := range n {
		n[i], _ = strconv.Atoi(m[i+1]) // it has only digits, or none
	}
	in := func(zone *time.Location) time.Time {
		return time.Date(n[0], time.Month(n[1]), n[2], n[3], n[4], n[5], n[6], zone)
	}
	if t := in(time.UTC); t.Day() != n[2] || int(t.Month()) != n[1] || t.Minute() != n[4] {
		return t, fmt.Errorf("the time %q does not exist", text)
	}
	switch zone := m[8]; zone {
	case "":
		return in(r.zone), nil
	case "Z", "UTC", "GMT":
		return in(time.UTC), nil
	default:
		for _, layout := range [...]string{"-07:00", "-0700", "-07"} {
			if t, err := time.Parse(layout, zone); err == nil {
				return in(t.Location()).UTC(), nil
			}
		}
		// An abbreviation means several offsets. That of the log's zone also tells apart the two hours when the clocks go back.
		for _, near := range [...]time.Duration{0, -2 * time.Hour, 2 * time.Hour} {
			if name, offset := in(r.zone).Add(near).Zone(); name == zone {
				return in(time.FixedZone(name, offset)).UTC(), nil
			}
		}
		return time.Time{}, fmt.Errorf("the zone of the time %q is ambiguous: give the log's time zone, like Europe/Berlin", text)
	}
}

// Numbers below firstEpoch are no times: they may be a spreadsheet's days. Seconds stay below maxSeconds until the year 5138.
const firstEpoch, maxSeconds = 1e8, 1e11

func parseEpoch(text string) (time.Time, error) {
	n, err := strconv.ParseFloat(text, 64)
	if err != nil || !(n >= firstEpoch && n < 1e9*maxSeconds) || strings.Contains(text, "E+") { // a spreadsheet has rounded that
		return time.Time{}, fmt.Errorf("the time %q is neither like 2026-03-01 09:30:00 nor seconds since 1970", cut(text))
	}
	for n >= maxSeconds {
		n /= 1000
	}
	return time.UnixMicro(int64(math.Round(n * 1e6))).UTC(), nil
}

// cut shortens a text for a message.
func cut(text string) string {
	const limit = 40
	if len(text) > limit {
		return strings.ToValidUTF8(text[:limit], "") + "…"
	}
	return text
}
