package clustertest

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func TestActionsOnIncidentsSurviveKills(t *testing.T) {
	t.Parallel()
	in := newInbox(t)
	c := startMembers(t, t.TempDir(), "--config", in.Config)
	eventually(t, "the gateways agree", c.agree)
	leader := c.awaitLeader(t)
	mustNotify(t, leader.url, "set", "all", "--namespace", "night", "--events", "failed-run", "--to", "hook")
	report := func(job, state string) {
		post(t, c.region.url, notifyRun(job, "source", "of_"+job, time.Now(), time.Now(), state))
	}
	var titles []string
	await := func(title string) {
		t.Helper()
		eventually(t, title, func() bool {
			in.Mu.Lock()
			defer in.Mu.Unlock()
			titles = nil
			for _, m := range in.Messages {
				titles = append(titles, m.Title)
			}
			return slices.Contains(titles, title)
		})
	}
	report("load", "FAIL")
	await("load failed")
	output(t, leader.url, "incidents ack load --note disk --user ann")
	output(t, leader.url, "incidents mute load --until 1h")
	await("Muted: load failed")

	leader.kill(t)
	c.region.kill(t)
	c.region.start(t)
	successor := c.awaitLeader(t)
	leader.start(t)
	eventually(t, "the successor has the actions", func() bool {
		return strings.Contains(output(t, successor.url, "incidents --state muted"), "acknowledged by")
	})

	// The problem returns in silence, while another one is reported.
	report("load", "COMPLETE")
	await("Over: load failed")
	report("load", "FAIL")
	report("copy", "FAIL")
	await("copy failed")
	if slices.Contains(titles[1:], "load failed") {
		t.Errorf("the messages are %q", titles)
	}
}
