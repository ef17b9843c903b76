package api

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"headwater/gateway/catalog"
	"headwater/gateway/notify"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/identity/reported"
)

// Limits of questions about notifications.
const (
	maxDryRunDays    = 31
	maxNotifications = 1000
)

// notifier returns the notifier, or an error if the server has none.
func (o *Options) notifier() (*notify.Notifier, error) {
	if o.Notifier == nil || o.Catalog == nil {
		return nil, errNoCatalog
	}
	return o.Notifier, nil
}

// findWhole returns the data store or process that an argument names.
func findWhole(ctx context.Context, arg string, ref NodeRef) (*view.Node, error) {
	s := sessionOf(ctx)
	v, err := s.view(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	n, _, err := s.findNode(ctx, v, arg, ref, 0)
	if err == nil && n.ID.IsColumn() {
		return nil, badInput("%s: is a column; name its data store", arg)
	}
	return n, err
}

// sameNode returns a function that reports whether the name in one of some entries of the catalog means a node. If of is
// nil, all do.
func sameNode[T any](ctx context.Context, of *NodeRef, entries iter.Seq[T], nameOf func(T) catalog.Node) (func(catalog.Node) bool, error) {
	s := sessionOf(ctx)
	if of == nil {
		return func(catalog.Node) bool { return true }, s.refuseRestricted("this list without the argument of")
	}
	n, err := findWhole(ctx, "of", *of)
	if err != nil {
		return nil, err
	}
	var names []graph.Name
	for entry := range entries {
		if name := nameOf(entry); name.Kind == n.ID.Kind() {
			names = append(names, name.Graph())
		}
	}
	past := s.past()
	if n.Deleted != 0 { // an ended job still lists its own
		past = nil
	}
	nodes, err := reported.Nodes(ctx, s.currentView(), past, names...)
	same := map[catalog.Node]bool{}
	for i, node := range nodes {
		same[catalog.NodeOf(names[i])] = node == n.ID
	}
	return func(name catalog.Node) bool { return same[name] }, err
}

// parseRule returns the catalog's form of a rule, without a name.
func parseRule(ctx context.Context, in NotificationRuleInput) (r catalog.NotificationRule, _ error) {
	r = catalog.NotificationRule{Owner: deref(in.Owner), Upstream: in.Upstream, Receiver: in.Receiver}
	if in.Match != nil {
		r.Match = *in.Match
	}
	if in.Events == nil {
		r.Events = catalog.Events()
	}
	for _, e := range in.Events {
		r.Events = append(r.Events, catalog.Event(e))
	}
	if in.Of != nil {
		n, err := findWhole(ctx, "rule.of", *in.Of)
		if err != nil {
			return r, err
		}
		r.Of = catalog.NodeOf(n.Name)
	}
	return r, nil
}

// SetNotificationRule implements the GraphQL field Mutation.setNotificationRule.
func (m *mutation) SetNotificationRule(ctx context.Context, name *string, rule NotificationRuleInput, id *string) (*CatalogChange, error) {
	n, err := m.options.notifier()
	if err != nil {
		return nil, err
	}
	if !n.HasReceiver(rule.Receiver) {
		return nil, unknownReceiver(n, "rule.receiver")
	}
	r, err := parseRule(ctx, rule)
	switch {
	case err != nil:
		return nil, err
	case name != nil:
		r.Name = *name
	case rule.Of == nil:
		return nil, badInput("name: is required unless the rule is for one node")
	default:
		// A name has at most 64 characters, so that of the receiver may not fit.
		node := r.Of.Graph().ID()
		r.Name = fmt.Sprintf("watch-%.40s-%08x%08x", r.Receiver, uint32(node.Prefix()), uint32(node.Column(r.Receiver).ColumnHash()))
	}
	return m.change(ctx, id, catalog.SetNotificationRule{NotificationRule: r})
}

// unknownReceiver returns an error that lists the receivers. It does not repeat the name, which may be a URL.
func unknownReceiver(n *notify.Notifier, arg string) error {
	receivers, err := n.Receivers()
	if err != nil {
		return err
	}
	var names []string
	for _, r := range receivers {
		names = append(names, r.Name)
	}
	return badInput("%s: must be the name of a receiver under `notify` in the server's configuration, which has %s", arg,
		cmp.Or(strings.Join(names, ", "), "none"))
}

// RemoveNotificationRule implements the GraphQL field Mutation.removeNotificationRule.
func (m *mutation) RemoveNotificationRule(ctx context.Context, name string, id *string) (*CatalogChange, error) {
	return m.change(ctx, id, catalog.RemoveNotificationRule{Name: name})
}

// AnnounceChange implements the GraphQL field Mutation.announceChange.
func (m *mutation) AnnounceChange(ctx context.Context, of NodeRef, text string, due, id *string) (*CatalogChange, error) {
	a := catalog.Announcement{Text: text}
	if due != nil {
		t, err := parseTime("due", *due)
		if err != nil {
			return nil, err
		}
		if a.Due = t.UnixNano(); time.Since(t) > 24*time.Hour { // a date means its midnight
			return nil, badInput("due: must not be in the past")
		}
	}
	n, err := findWhole(ctx, "of", of)
	if err != nil {
		return nil, err
	}
	a.Of = catalog.NodeOf(n.Name)
	return m.change(ctx, id, catalog.Announce{Announcement: a})
}

// NotificationRules implements the GraphQL field Query.notificationRules.
func (q *query) NotificationRules(ctx context.Context, of *NodeRef) (list []*NotificationRule, _ error) {
	if sessionOf(ctx).untracked().Catalog == nil {
		return nil, errNoCatalog
	}
	state, _ := sessionOf(ctx).untracked().Catalog.Now()
	selects, err := sameNode(ctx, of, state.NotificationRules(), func(r catalog.NotificationRule) catalog.Node { return r.Of })
	if err != nil {
		return nil, err
	}
	for r := range state.NotificationRules() {
		if !selects(r.Of) {
			continue
		}
		rule := &NotificationRule{Name: r.Name, Owner: optional(r.Owner), Upstream: r.Upstream, Receiver: r.Receiver, Who: r.Who,
			Since: deref(Time(r.Since).text())}
		if r.Of != (catalog.Node{}) {
			rule.Of = newReportedName(r.Of.Graph())
		}
		if r.Match != (catalog.Pattern{}) {
			rule.Match = &r.Match
		}
		for _, e := range r.Events {
			rule.Events = append(rule.Events, NotificationEvent(e))
		}
		list = append(list, rule)
	}
	return list, nil
}

// Announcements implements the GraphQL field Query.announcements.
func (q *query) Announcements(ctx context.Context, of *NodeRef) (list []*Announcement, _ error) {
	if sessionOf(ctx).untracked().Catalog == nil {
		return nil, errNoCatalog
	}
	state, _ := sessionOf(ctx).untracked().Catalog.Now()
	selects, err := sameNode(ctx, of, state.Announcements(), func(a catalog.Announcement) catalog.Node { return a.Of })
	if err != nil {
		return nil, err
	}
	for a := range state.Announcements() {
		if selects(a.Of) {
			list = append(list, &Announcement{Of: newReportedName(a.Of.Graph()), Text: a.Text, Due: Time(a.Due).text(), Who: a.Who,
				At: deref(Time(a.At).text())})
		}
	}
	slices.Reverse(list)
	return list, nil
}

// NotificationReceivers implements the GraphQL field Query.notificationReceivers.
func (q *query) NotificationReceivers(ctx context.Context) (list []*NotificationReceiver, _ error) {
	n, err := sessionOf(ctx).untracked().notifier()
	if err != nil {
		return nil, err
	}
	receivers, err := n.Receivers()
	for _, r := range receivers {
		list = append(list, &NotificationReceiver{
			Name: r.Name, Kind: NotificationReceiverKind(strings.ToUpper(string(r.Kind))), Pending: r.Pending,
			LastSuccess: notificationTime(r.LastSuccess), LastFailure: notificationTime(r.LastFailure), LastError: optional(r.LastError),
		})
	}
	return list, err
}

func notificationTime(t time.Time) *string {
	if t.IsZero() {
		return nil
	}
	return Time(t.UnixNano()).text()
}

func checkMessageCount(first int) error {
	if first < 1 || first > maxNotifications {
		return badInput("first: must be between 1 and %d, not %d", maxNotifications, first)
	}
	return nil
}

// Notifications implements the GraphQL field Query.notifications.
func (q *query) Notifications(ctx context.Context, receiver *string, first int) (list []*NotificationDelivery, _ error) {
	n, err := sessionOf(ctx).untracked().notifier()
	if err = cmp.Or(err, checkMessageCount(first)); err != nil {
		return nil, err
	}
	if receiver != nil && !n.HasReceiver(*receiver) {
		return nil, unknownReceiver(n, "receiver")
	}
	recent, err := n.Recent(deref(receiver), first)
	for _, d := range recent {
		list = append(list, &NotificationDelivery{
			Message: newNotification(d.Message), State: NotificationDeliveryState(d.State), QueuedAt: deref(notificationTime(d.Queued)),
			Attempts: d.Attempts, Error: optional(d.Error),
		})
	}
	return list, err
}

func newNotification(m notify.Message) *Notification {
	return &Notification{
		Key: m.Key, Incident: m.Incident, Status: NotificationStatus(m.Status), Event: NotificationEvent(m.Event),
		Node: &ReportedName{ID: m.Node.ID, Region: optional(m.Node.Region), Namespace: m.Node.Namespace, Name: m.Node.Name},
		Time: deref(notificationTime(m.Time)), Title: m.Title, Lines: m.Lines, Link: m.Link, Receiver: m.Receiver, Rules: m.Rules,
	}
}

// NotificationDryRun implements the GraphQL field Query.notificationDryRun.
func (q *query) NotificationDryRun(ctx context.Context, name *string, rule *NotificationRuleInput, days, first int) (*NotificationDryRun, error) {
	n, err := sessionOf(ctx).untracked().notifier()
	if err = cmp.Or(err, checkMessageCount(first)); err != nil {
		return nil, err
	}
	var r catalog.NotificationRule
	switch {
	case days < 1 || days > maxDryRunDays:
		return nil, badInput("days: must be between 1 and %d, not %d", maxDryRunDays, days)
	case (name == nil) == (rule == nil):
		return nil, badInput("set either name or rule")
	case name != nil:
		state, _ := sessionOf(ctx).untracked().Catalog.Now()
		var ok bool
		if r, ok = state.NotificationRule(*name); !ok {
			return nil, &clientError{code: codeNotFound, message: fmt.Sprintf("name: there is no rule %q", truncate(*name))}
		}
	default:
		if r, err = parseRule(ctx, *rule); err != nil {
			return nil, err
		}
		r.Name = "dry-run"
		if err := r.Check(); err != nil {
			return nil, catalogError(err, "")
		}
	}
	s := sessionOf(ctx)
	ctx, cancel := s.readContext(ctx)
	defer cancel()
	from := sessionOf(ctx).now().AddDate(0, 0, -days)
	run, err := n.DryRun(ctx, r, from)
	if err != nil {
		return nil, fmt.Errorf("dry run: %w", err)
	}
	answer := &NotificationDryRun{
		From: deref(notificationTime(from)), TotalCount: len(run.Messages), Complete: len(run.Gaps) == 0 && !run.Cut, Gaps: s.gapPointers(run.Gaps),
	}
	for _, m := range run.Messages[max(0, len(run.Messages)-first):] {
		answer.Messages = append(answer.Messages, newNotification(m))
	}
	answer.Doubts, answer.Certain, err = s.doubts(ctx, nil, basis{complete: answer.Complete, gaps: gapValues(answer.Gaps)})
	return answer, err
}
