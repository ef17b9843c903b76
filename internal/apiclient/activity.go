package apiclient

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

// activityFields matches the fields of an operation that servers of 361c64db do not know.
var activityFields = regexp.MustCompile(
	`\bsuccessor\s*\{[^{}]*\}|\bactivity(\s+lastRunAt|\s+variants\s*\{([^{}]|\{[^{}]*\})*\})`)

// Inactivity describes an activity with the time of the last run, which may be zero. It returns "" for what is active.
func Inactivity(activity string, lastRun time.Time) string {
	if activity == "" || activity == "ACTIVE" {
		return ""
	}
	text := strings.ReplaceAll(strings.ToLower(activity), "_", "-")
	if !lastRun.IsZero() {
		text += ", last run " + lastRun.UTC().Format(time.DateOnly)
	}
	return text
}

// A Variant is what some runs of a job do.
type Variant struct {
	Reads, Writes       []Node
	FirstSeen, LastSeen time.Time
	IntervalSeconds     float64
	Activity            string
}

// String describes the variant in a line.
func (v Variant) String() string {
	names := func(nodes []Node) string {
		var list []string
		for _, n := range nodes {
			list = append(list, n.Name)
		}
		slices.Sort(list)
		return cmp.Or(strings.Join(list, ", "), "nothing")
	}
	first, last := v.FirstSeen.UTC().Format(time.DateOnly), v.LastSeen.UTC().Format(time.DateOnly)
	when := fmt.Sprintf("first on %s, last on %s", first, last)
	switch interval := time.Duration(v.IntervalSeconds) * time.Second; {
	case v.FirstSeen.Equal(v.LastSeen):
		when = "once, on " + last
	case interval >= 47*time.Hour:
		when = fmt.Sprintf("every %.0f days, %s", interval.Hours()/24, when)
	case interval >= 100*time.Minute:
		when = fmt.Sprintf("every %.0f hours, %s", interval.Hours(), when)
	case interval >= 100*time.Second:
		when = fmt.Sprintf("every %.0f minutes, %s", interval.Minutes(), when)
	}
	if state := Inactivity(v.Activity, time.Time{}); state != "" {
		when = state + ": " + when
	}
	return fmt.Sprintf("%s → %s (%s)", names(v.Reads), names(v.Writes), when)
}
