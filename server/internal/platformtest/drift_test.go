package platformtest

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestDriftOfJobsWithoutADefinition(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	runs := 0
	ran := func(job, state, query string) object {
		runs++
		sql := object{"query": "create table ferry.mart." + job + " as " + query}
		return object{
			"eventType": state, "eventTime": time.Now(),
			"run":     object{"runId": fmt.Sprintf("00000000-0000-4000-8000-%012d", runs)},
			"job":     object{"namespace": "etl", "name": job, "facets": object{"sql": sql}},
			"outputs": p.tables("mart." + job),
		}
	}
	listed := func(name string, columns ...string) object {
		return p.described(name, "catalog", "text", "ann", columns)
	}
	check := func(want string, messages ...any) {
		t.Helper()
		s.send(batch(messages...))
		s.settle()
		var got []string
		for _, row := range findings(t, s.url, "drift") {
			if strings.HasPrefix(row, "missing-") {
				words := strings.Fields(row)
				got = append(got, words[0]+" "+strings.TrimSuffix(words[1], ":"))
			}
		}
		if strings.Join(got, ", ") != want {
			t.Errorf("got %q, want %s", got, want)
		}
	}

	const mails, logged = "select mail from ferry.app.a", "insert into mart.twice (mail) select mail from app.a"
	check("", listed("app.a", "id", "mail"), listed("app.b", "id"))
	check("",
		ran("mails", "COMPLETE", mails),
		ran("ids", "COMPLETE", "select id from ferry.app.b"),
		ran("star", "COMPLETE", "select * from ferry.app.a"),
		ran("unlisted", "COMPLETE", "select id from ferry.app.c"),
		p.query(time.Now().Add(-time.Hour), "ann", logged), p.query(time.Now(), "ann", logged),
		p.query(time.Now(), "ann", "insert into mart.once (mail) select mail from app.a"))
	check("missing-column INSERT, missing-column mails", listed("app.a", "id"))
	check("missing-column INSERT, missing-column mails", ran("mails", "FAIL", mails))
	check("missing-column INSERT", ran("mails", "COMPLETE", mails))

	dropped := p.table("app.b")
	dropped["reporter"], dropped["deleted"] = "catalog", true
	check("missing-column INSERT, missing-table ids", object{"dataStore": dropped})
}

func TestDriftOfADatabaseAlone(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	stored := func(id, kind, sql string) object {
		message := p.sqlTask(id, sql)
		message["task"].(object)["namespace"], message["task"].(object)["type"] = p.namespace, kind
		return message
	}
	check := func(want string, messages ...any) {
		t.Helper()
		s.send(batch(messages...))
		s.settle()
		var got []string
		for _, row := range findings(t, s.url, "drift") {
			got = append(got, strings.Split(row, ":")[0])
		}
		if strings.Join(got, ", ") != want {
			t.Errorf("got %q, want %s", got, want)
		}
	}
	listed := func(name string) object { return p.described(name, "catalog", "text", "ann", []string{"id"}) }
	check("missing-table lost", listed("app.a"), listed("app.b"), listed("app.v"),
		stored("v (view)", "view", "create view app.v as select id from app.a"),
		stored("copy", "procedure", "insert into app.b (id) select id from app.a"),
		stored("lost", "procedure", "insert into app.c (id) select id from app.a"),
		stored("build", "procedure", "create table app.d (id int); insert into app.d select id from app.a"),
		stored("far", "procedure", "insert into other.e (id) select id from app.a"))

	dropped := p.table("app.b")
	dropped["reporter"], dropped["deleted"] = "catalog", true
	check("missing-table copy", listed("app.c"), object{"dataStore": dropped})
	check("missing-table copy, missing-table w (view)",
		stored("w (view)", "view", "create view app.w as select id from app.b"))
	check("undefined v (view), undefined w (view)",
		listed("app.b"), p.sqlTask("new", "insert into app.f (id) select id from app.a"))

	// A catalog that takes back a whole schema may just have been disconnected.
	s.send(batch(listed("other.e")))
	dropped["name"] = p.table("other.e")["name"]
	check("undefined v (view), undefined w (view)", object{"dataStore": dropped})
}
