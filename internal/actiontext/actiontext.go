// Package actiontext words the actions on incidents for the audit trail, notifications and the list of incidents.
package actiontext

import (
	"cmp"
	"strings"
	"time"
)

var participles = map[string]string{
	"ACKNOWLEDGE": "acknowledged", "UNACKNOWLEDGE": "unacknowledged",
	"ASSIGN": "assigned", "UNASSIGN": "unassigned",
	"MUTE": "muted", "UNMUTE": "unmuted",
}

// Participle returns the word for a kind of action, such as "muted" for MUTE. A newer server may know further kinds.
func Participle(kind string) string { return cmp.Or(participles[kind], strings.ToLower(kind)) }

// Summary is Participle with the assignee of an assignment, or the end of a mute.
func Summary(kind, assignee string, until time.Time) string {
	switch text := Participle(kind); kind {
	case "ASSIGN":
		return text + " to " + assignee
	case "MUTE":
		return text + " until " + until.UTC().Format("2006-01-02 15:04 MST")
	default:
		return text
	}
}
