package dated

import (
	"regexp"
	"strings"
)

// JobPlaceholder replaces the dates in the name of a job, whatever their precision.
const JobPlaceholder = "{date}"

// JobDates matches the dates that producers add to the name of a job for each run.
var JobDates = regexp.MustCompile(`(19|20)\d\d[-_/.]?(0[1-9]|1[0-2])[-_/.]?(0[1-9]|[12]\d|3[01])` +
	`([Tt_ -]?([01]\d|2[0-3])[:_-]?[0-5]\d([:_-]?[0-5]\d([.,]\d+)?)?(Z|[+-]\d\d:?\d\d)?` + // a time of the day
	`|[T_-]?([01]\d|2[0-3])` + // an hour
	`|([t ./]|[_ ./-](h|hr|hour)[_=-]?)([01]\d|2[0-3])\b)?` + // an hour that no number can continue
	`|1\d{9}(\d{3}){0,3}`) // seconds since 1970, or fractions of them

// OfJob returns the name of the job whose runs have names like a text: export_{date} for export_2026-03-01T07. It
// returns the text itself if that has no date. A change of its results needs a new foldingVersion in package jobname.
func OfJob(text string) string {
	return ReplaceWords(text, JobDates, JobPlaceholder, func(c byte) bool { return '0' <= c && c <= '9' })
}

// ReplaceWords replaces the matches of a pattern in the name of a job, unless they are part of a longer word.
func ReplaceWords(name string, pattern *regexp.Regexp, by string, inWord func(byte) bool) string {
	var b strings.Builder
	last := 0
	for from := 0; ; {
		at := pattern.FindStringIndex(name[from:])
		if at == nil {
			break
		}
		start, end := at[0]+from, at[1]+from
		continues := func() bool { return end < len(name) && inWord(name[end]) }
		if pattern == JobDates && continues() { // what looked like an hour begins a longer number
			day := strings.LastIndexAny(name[start:end], "T_-")
			if day >= len("20060102") && day == end-start-len("_15") {
				end = start + day
			}
		}
		if start > 0 && inWord(name[start-1]) || continues() {
			// The match may have reached into the next word, which gets its own chance.
			for from = start + 1; from < len(name) && inWord(name[from]); from++ {
			}
			continue
		}
		b.WriteString(name[last:start] + by)
		last, from = end, end
	}
	return b.String() + name[last:]
}
