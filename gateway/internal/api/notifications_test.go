package api

import (
	"context"
	"testing"
	"time"

	"headwater/gateway/catalog"
	"headwater/gateway/notify"
)

const everyNotificationField = `
query notifications {
	notificationRules { name of { id } match { tag } owner upstream events receiver who since }
	notificationReceivers { name kind pending lastSuccess lastFailure lastError }
	notifications { state queuedAt attempts error message { key incident status event node { id } time title lines link receiver rules } }
	notificationDryRun(name: "a") { from messages { key } totalCount complete certain doubts { kind } gaps { region } }
	announcements { of { id } text due who at }
	incidents { nodes { id state assignee acknowledgement { who } mute { until } actions { kind at note assignee } } }
}
mutation notify {
	setNotificationRule(rule: {receiver: "chat"}) { version } removeNotificationRule(name: "a") { version }
	announceChange(of: {id: "x"}, text: "") { version }
	acknowledgeIncident(incident: "x") { version } assignIncident(incident: "x") { version } muteIncident(incident: "x") { version }
}`

// serveNotifications starts a server with the receiver chat, to which nothing is sent.
func serveNotifications(t *testing.T) *testServer {
	t.Helper()
	chat, err := notify.NewReceiver("chat", notify.Slack, "http://127.0.0.1/never-called", "")
	if err != nil {
		t.Fatal(err)
	}
	c := openCatalog(t, 30*time.Second, g1)
	nothing := func(context.Context, notify.Query) (notify.Findings, error) { return notify.Findings{}, nil }
	n := notify.New(notify.Options{Catalog: c, Detect: nothing, Receivers: []*notify.Receiver{chat}})
	return serve(t, Options{Catalog: c, Who: authorAnn, Notifier: n}, samplePlatform()...)
}

func TestWatchingANodeAgainReplacesItsRule(t *testing.T) {
	s := serveNotifications(t)
	const watch = `mutation($of: NodeRef, $events: [NotificationEvent!]) { setNotificationRule(rule: {of: $of, events: $events, receiver: "chat"}) { changed } }`
	const find = `query($of: NodeRef) { notificationRules(of: $of) { events who } }`
	s.ask(watch, "of", ref(sales)).want("true", "setNotificationRule", "changed")
	s.ask(watch, "of", ref(sales)).want("false", "setNotificationRule", "changed")
	s.ask(watch, "of", ref(orders))
	s.ask(watch, "of", ref(sales), "events", []catalog.Event{catalog.FailedRun})
	s.ask(find, "of", ref(sales)).want(`[{"events":["FAILED_RUN"],"who":"ann"}]`, "notificationRules")
	s.ask(find, "of", ref(loadSales)).want(`[]`, "notificationRules")
	if all := s.ask(find).at("notificationRules").([]any); len(all) != 2 {
		t.Errorf("got the rules %v, want two", all)
	}
}

func TestBadInputForNotifications(t *testing.T) {
	s := serveNotifications(t)
	set := func(arguments string) string {
		return "mutation { setNotificationRule(" + arguments + ") { changed } }"
	}
	for query, want := range map[string]string{
		set(`name: "a", rule: {owner: "x", receiver: "https://example.com/hook"}`): "rule.receiver: must be the name of a receiver under `notify` in the server's configuration, which has chat",
		set(`rule: {owner: "x", receiver: "chat"}`):                                "name: is required unless the rule is for one node",
		set(`name: "a", rule: {receiver: "chat"}`):                                 `rule "a" selects nothing; give a node, a pattern, a tag or an owner`,
		set(`name: "a", rule: {owner: "x", events: [], receiver: "chat"}`):         `rule "a" has no events`,
		`{ notificationDryRun { totalCount } }`:                                    "set either name or rule",
		`{ notificationDryRun(name: "a", days: 32) { totalCount } }`:               "days: must be between 1 and 31, not 32",
		`{ notifications(first: 0) { state } }`:                                    "first: must be between 1 and 1000, not 0",
	} {
		wantText(t, s.wantError("BAD_INPUT", query), want)
	}
	wantText(t, s.wantError("BAD_INPUT", `mutation($of: NodeRef!) { announceChange(of: $of, text: "goes") { changed } }`, "of", ref(sales.Of("total"))),
		"of: is a column; name its data store")
	wantText(t, s.wantError("NOT_FOUND", `{ notificationDryRun(name: "a") { totalCount } }`), `name: there is no rule "a"`)
	serve(t, Options{}).wantError("UNAVAILABLE", `{ notificationReceivers { name } }`)
}
