package platformtest

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestADropBreaksTheVersionThatStillRuns(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	text := func(column string) string {
		return "insert into ferry.app.o (v) select " + column + " from ferry.app.i"
	}
	run := func(column string) object {
		return object{
			"eventType": "COMPLETE", "eventTime": time.Now(),
			"run":    object{"runId": fmt.Sprintf("00000000-0000-4000-8000-%012d", len(column))},
			"job":    object{"namespace": "repo", "name": "j", "facets": object{"sql": object{"query": text(column)}}},
			"inputs": p.tables("app.i"), "outputs": p.tables("app.o"),
		}
	}
	check := func(message any, want string) {
		t.Helper()
		s.send(batch(message))
		s.settle()
		got := fmt.Sprint(ask[any](t, s.url, `{ impact(of: {name: "ferry.app.i", column: "old"}, change: DROP) {
			affected { effect doubt } } }`))
		if !strings.Contains(got, want) {
			t.Errorf("got %s, want %s in it", got, want)
		}
	}
	s.send(batch(p.described("app.i", "catalog", "text", "ann", []string{"old", "newer"}), p.sqlTask("j", text("old"))))
	check(run("old"), "doubt:<nil> effect:BREAKS")
	check(p.sqlTask("j", text("newer")), "may still run effect:BREAKS")
	check(run("newer"), "affected:[]")
}
