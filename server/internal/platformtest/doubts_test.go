package platformtest

import (
	"net/http"
	"strings"
	"testing"

	"headwater/internal/testkit/servertest"
)

func TestDoubtsSurviveRestarts(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	servertest.Post(t, s.url, `[{"task": {"namespace": "night", "id": "load", "database": {"namespace": "mysql://db:3306"},
		"sql": "insert into mart.ages select born from hr.staff; frobnicate mart.ages"}}]`)
	s.send(request{method: http.MethodPut, path: "/api/v1/sources/scripts?wait=applied", body: `{"kind": "folder", "items": [],
		"problems": [{"where": "mart/ages.sql", "reason": "the file is binary", "unread": true}]}`})
	check := func(when string) {
		until(t, func() string {
			a := servertest.PostQuery(t, s.url, `{ lineage(of: {name: "mart.ages"}, direction: UPSTREAM) { doubts { kind } } }`)
			if !strings.Contains(a, `[{"kind":"PARTLY_UNDERSTOOD"},{"kind":"UNREAD"}]`) {
				return when + ": " + a
			}
			return ""
		})
	}
	check("at first")
	s.restart()
	check("after a restart")
}
