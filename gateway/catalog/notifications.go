package catalog

import (
	"cmp"
	"fmt"
	"iter"
	"reflect"
	"slices"

	"headwater/graph"
)

// An Event is a kind of occurrence that a NotificationRule asks for.
type Event string

// The events.
const (
	FailedRun         Event = "FAILED_RUN"
	MissingRun        Event = "MISSING_RUN"
	LatePartition     Event = "LATE_PARTITION"
	FailedTest        Event = "FAILED_TEST"
	RowDrop           Event = "ROW_DROP"
	DeadlineAtRisk    Event = "DEADLINE_AT_RISK"
	SchemaChange      Event = "SCHEMA_CHANGE"
	TagChange         Event = "TAG_CHANGE"
	DescriptionChange Event = "DESCRIPTION_CHANGE"
	SQLChange         Event = "SQL_CHANGE"
	PlannedChange     Event = "PLANNED_CHANGE"
	TagSpread         Event = "TAG_SPREAD"
)

// Events returns all events.
func Events() []Event {
	return []Event{FailedRun, MissingRun, LatePartition, FailedTest, RowDrop, DeadlineAtRisk, SchemaChange, TagChange,
		DescriptionChange, SQLChange, PlannedChange, TagSpread}
}

// A NotificationRule sends events of nodes to a receiver. It selects either one
// node, or all that match a pattern and an owner.
type NotificationRule struct {
	Name  string  `json:"name"`
	Of    Node    `json:"of,omitzero"`
	Match Pattern `json:"match,omitzero"`
	Owner string  `json:"owner,omitempty"`
	// Upstream includes the events of everything upstream of the selected nodes.
	Upstream bool `json:"upstream,omitempty"`
	// Events are in the order of the function Events.
	Events []Event `json:"events"`
	// Receiver is a name in the configuration of the servers. Its URL is a
	// secret, and is never in the catalog.
	Receiver string `json:"receiver"`
	// Who changed the rule last, and Since when, in nanoseconds since 1970, UTC.
	// Both are taken from the command. The rule ignores what began earlier.
	Who   string `json:"who,omitempty"`
	Since int64  `json:"since,omitempty"`
}

// An Announcement tells everybody downstream of a node about a planned change.
type Announcement struct {
	Of   Node   `json:"of"`
	Text string `json:"text"`
	// Due is when the change is planned, in nanoseconds since 1970, UTC, or 0.
	Due int64 `json:"due,omitempty"`
	// Version is that of the catalog with the announcement, and identifies it.
	// Version, Who and At are taken from the command.
	Version uint64 `json:"version,omitempty"`
	Who     string `json:"who,omitempty"`
	At      int64  `json:"at,omitempty"`
}

// key sorts announcements by version.
func (a Announcement) key() string { return fmt.Sprintf("%020d", a.Version) }

const (
	maxNotificationRules = 10_000
	maxAnnouncements     = 1000 // older ones are dropped
)

// SetNotificationRule adds or replaces a rule.
type SetNotificationRule struct{ NotificationRule }

// RemoveNotificationRule removes a rule.
type RemoveNotificationRule struct {
	Name string `json:"name"`
}

// Announce adds an announcement.
type Announce struct{ Announcement }

func (SetNotificationRule) kind() string    { return "notification.set" }
func (RemoveNotificationRule) kind() string { return "notification.remove" }
func (Announce) kind() string               { return "announcement.add" }

// Check returns an ErrRefused if the rule is invalid.
func (r NotificationRule) Check() error {
	err := cmp.Or(checkIdentifier("rule", r.Name), checkIdentifier("receiver", r.Receiver),
		checkOptionalText("owner", r.Owner, graph.MaxName), checkOptionalText("tag", r.Match.Tag, graph.MaxName),
		checkOptionalText("pattern", r.Match.Namespace, graph.MaxName),
		checkOptionalText("pattern", r.Match.Name, graph.MaxName))
	if err != nil {
		return err
	}
	if len(r.Events) == 0 {
		return refused("rule %q has no events", r.Name)
	}
	for _, e := range r.Events {
		if !slices.Contains(Events(), e) {
			return refused("rule %q: unknown event %.40q", r.Name, e)
		}
	}
	hasNode, hasPattern := r.Of != Node{}, r.Match != Pattern{} || r.Owner != ""
	switch {
	case hasNode && hasPattern:
		return refused("rule %q has a node, so it cannot have a pattern, a tag or an owner too", r.Name)
	case hasNode:
		return r.Of.check()
	case !hasPattern:
		return refused("rule %q selects nothing; give a node, a pattern, a tag or an owner", r.Name)
	}
	return nil
}

func (c SetNotificationRule) apply(d *draft) error {
	if err := c.Check(); err != nil {
		return err
	}
	old, exists := getRow(d.notifications, c.Name)
	if !exists && len(d.notifications) >= maxNotificationRules {
		return refused("there are already %d rules, which is the maximum", maxNotificationRules)
	}
	r := c.NotificationRule
	r.Events = slices.DeleteFunc(Events(), func(e Event) bool { return !slices.Contains(c.Events, e) })
	// Setting the same rule again must not move Since.
	if r.Who, r.Since = old.Who, old.Since; !reflect.DeepEqual(r, old) {
		r.Who, r.Since = d.who, d.at
	}
	setDeepEntry(d, &d.notifications, r.Name, r)
	return nil
}

func (c RemoveNotificationRule) apply(d *draft) error {
	if !removeEntry(d, &d.notifications, c.Name) {
		return refused("there is no rule %q", c.Name)
	}
	return nil
}

func (c Announce) apply(d *draft) error {
	if err := cmp.Or(c.Of.check(), checkText("text", c.Text, 2000)); err != nil {
		return err
	}
	a := c.Announcement
	a.Version, a.Who, a.At = d.version+1, d.who, d.at
	d.announcements = lastN(withRow(d.announcements, a.key(), a), maxAnnouncements)
	d.record(a.Of.Graph().String(), nil, a)
	return nil
}

// NotificationRule returns the rule with the given name.
func (s *State) NotificationRule(name string) (NotificationRule, bool) {
	return getRow(s.notifications, name)
}

// NotificationRules returns all rules for notifications, sorted by name.
func (s *State) NotificationRules() iter.Seq[NotificationRule] { return allRows(s.notifications) }

// Announcements returns the last 1000 announcements, oldest first.
func (s *State) Announcements() iter.Seq[Announcement] { return allRows(s.announcements) }
