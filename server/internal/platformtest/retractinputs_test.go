package platformtest

import (
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/access"
	"headwater/ingest/audit"
	"headwater/ingest/usage"
	"headwater/internal/testkit/servertest"
	"headwater/server"
)

// A sharedSite is a site with the tokens "staging" and "prod".
type sharedSite struct {
	*site
	secrets map[string]string
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newSharedSite(t *testing.T) sharedSite {
	t.Parallel()
	file, secrets := filepath.Join(t.TempDir(), "tokens.json"), map[string]string{}
	var tokens []access.Token
	for _, name := range []string{"staging", "prod"} {
		secret, token, err := access.NewToken(name, []access.Role{access.Admin}, nil, time.Hour)
		check(t, err)
		secrets[name], tokens = secret, append(tokens, token)
	}
	check(t, access.WriteTokens(file, tokens))
	return sharedSite{newSite(t, func(c *server.RegionConfig) {
		c.Tokens = file
		check(t, c.Temporary.Set("tmp.*"))
	}), secrets}
}

// post sends requests with a token, and returns the last response.
func (s sharedSite) post(token string, requests ...request) (response string) {
	s.t.Helper()
	for _, r := range requests {
		req, err := http.NewRequestWithContext(s.t.Context(), r.method, s.url+r.path, strings.NewReader(r.body))
		check(s.t, err)
		req.Header = http.Header{"Content-Type": {"application/json"}, "Authorization": {"Bearer " + s.secrets[token]}}
		res, err := http.DefaultClient.Do(req)
		check(s.t, err)
		body, _ := io.ReadAll(res.Body)
		check(s.t, res.Body.Close())
		response = string(body)
		if res.StatusCode/100 != 2 || strings.Contains(response, `"errors"`) {
			s.t.Fatalf("%s: %s %s", r.path, res.Status, body)
		}
	}
	return response
}

func (s sharedSite) query(format string, arguments ...any) string {
	s.t.Helper()
	body := encode(object{"query": fmt.Sprintf(format, arguments...)})
	return s.post("prod", request{http.MethodPost, "/graphql?wait=settled", body})
}

func (s sharedSite) retract(token string) {
	s.t.Helper()
	s.query(`mutation { retract(token: %q, since: "2020-01-01T00:00:00Z", apply: true) { reports } }`, token)
}

// names returns the sorted names in an answer.
func (s sharedSite) names(format string, arguments ...any) string {
	s.t.Helper()
	var names []string
	for _, m := range regexp.MustCompile(`"name":"(.*?)"`).FindAllStringSubmatch(s.query(format, arguments...), -1) {
		names = append(names, m[1])
	}
	slices.Sort(names)
	return strings.Join(names, ", ")
}

func (s sharedSite) wantStores(when, want string) {
	s.t.Helper()
	s.flushTraces()
	if got := s.names(`{ search(query: "", kinds: [DATASTORE]) { nodes { name } } }`); got != want {
		s.t.Fatalf("%s: the data stores are %q, want %q", when, got, want)
	}
}

// loggedSession returns the records of one session, an hour ago.
func loggedSession(state string, statements ...string) (records []any) {
	for i, statement := range statements {
		records = append(records, object{"query": object{
			"namespace": "hive://h:9083", "session": "1", "user": "etl", "statement": statement, "state": state,
			"time": time.Now().Add(time.Duration(i)*time.Second - time.Hour),
		}})
	}
	return records
}

var sessionStatements = []string{
	"use dw", "create temporary table t as select id from raw.a", "insert into a select id from t",
	"drop table t", "select id from raw.b", "use other",
}

func atlasTable(name, tag string) object {
	return object{"type": "ENTITY_CREATE_V2", "entities": object{"entities": []any{object{
		"typeName": "hive_table", "attributes": object{"qualifiedName": name + "@c"},
		"classifications": []any{object{"typeName": tag}},
	}}}}
}

func finesTrace(t *testing.T, id int, table string) []request {
	requests, _ := spansOf(t, id, `lib/fines server $GET http.route=/fines
  lib/fines client $DB=db db.query.text="select amount from `+table+`"`)
	return requests
}

func TestEveryInputIsRetractedBySender(t *testing.T) {
	t.Parallel()
	text := base64.StdEncoding.EncodeToString([]byte(encode(atlasTable("db.a", "raw"))))
	part := func(i int, text string) object {
		return object{"msgId": "m", "msgCompressionKind": "NONE", "msgSplitIdx": i, "msgSplitCount": 2, "message": text}
	}
	line := object{"service": "desk", "task": "tidy", "uses": []any{object{"read": "s3://lake in"}}}
	script := newPlatform("db").sqlTask("e.sql", "insert into m.e select id from m.b")
	started := loggedSession("started", append(sessionStatements, "")...)
	for name, c := range map[string]struct {
		requests []request
		stores   string
	}{
		"query_log":       {[]request{batch(loggedSession("", sessionStatements...)...)}, "dw.a, raw.a, raw.b"},
		"started_queries": {[]request{batch(started...)}, "dw.a, raw.a, raw.b"},
		"split_message":   {[]request{batch(part(0, text[:20]), part(1, text[20:]))}, "db.a"},
		"trace":           {finesTrace(t, 1, "fines"), "GET /fines, lib.public.fines"},
		"trace_log":       {[]request{batch(line)}, "in"},
		"scan":            {[]request{folder("repo", script)}, "ferry.m.b, ferry.m.e"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSharedSite(t)
			for _, token := range []string{"staging", "prod"} {
				s.post(token, c.requests...)
				s.wantStores("sent by "+token, c.stores)
			}
			s.restart()
			s.retract("staging")
			s.wantStores("without one sender", c.stores)
			s.retract("prod")
			if left := s.names(`{ search(query: "") { nodes { name } } }`); left != "" {
				t.Fatalf("without both senders: %s", left)
			}
			s.post("staging", c.requests...)
			s.wantStores("sent again", c.stores)
			s.retract("staging")
			s.restart()
			s.wantStores("retracted again", "")
		})
	}
}

func TestReplayedQueriesInventNothingAndCountOnce(t *testing.T) {
	s, records := newSharedSite(t), loggedSession("", sessionStatements...)
	s.post("staging", batch(records...))
	s.post("prod", batch(records[2:]...))
	s.wantStores("after a part of the session", "dw.a, raw.a, raw.b")
	s.retract("staging")
	s.post("staging", batch(records...))
	servertest.WantParts(t, s.query(`{ usage(of: {name: "raw.b"}) { reads } }`), `"reads":1}`)
}

func TestQueriesThatNeverEndKeepTheirSender(t *testing.T) {
	s := newSharedSite(t)
	start := func(token, table string) {
		records := loggedSession("started", "insert into "+table+" select id from raw.a")
		records[0].(object)["query"].(object)["session"] = table
		s.post(token, batch(records...))
	}
	s.post("staging", batch(atlasTable("db.a", "raw")))
	start("staging", "dw.early")
	s.retract("staging")
	start("staging", "dw.late")
	start("prod", "dw.right")
	node := s.region.Node
	queries := audit.NewDecoder(audit.Options{
		Region: s.config.Region, Graph: node, Retention: usage.Retention{Counts: 9 * day, Reads: 9 * day},
	})
	check(t, node.ExpireStateOnce(t.Context(), time.Now().Add(2*audit.Patience), queries.Expire))
	s.wantStores("after the wait", "dw.late, dw.right, raw.a")
	s.retract("staging")
	s.wantStores("after the retraction", "dw.right, raw.a")
}

func TestRetractedSpansLeaveASharedEndpoint(t *testing.T) {
	s := newSharedSite(t)
	s.post("staging", finesTrace(t, 1, "wrong")...)
	s.flushTraces()
	s.post("prod", finesTrace(t, 2, "fines")...)
	s.wantStores("at first", "GET /fines, lib.public.fines, lib.public.wrong")
	then := encode(time.Now())
	s.post("staging", finesTrace(t, 3, "waiting")...)
	s.retract("staging")
	s.wantStores("after the retraction", "GET /fines, lib.public.fines")
	past := s.names(`{ lineage(of: {name: "GET /fines"}, asOf: %s) { nodes { node { name } } } }`, then)
	if past != "GET /fines, lib.public.fines" {
		t.Errorf("the past has %s", past)
	}

	// The second retraction restores a summary that the first has revised.
	s.restart()
	s.post("staging", finesTrace(t, 4, "more")...)
	s.wantStores("after another trace", "GET /fines, lib.public.fines, lib.public.more")
	s.retract("staging")
	s.wantStores("in the end", "GET /fines, lib.public.fines")
}

func TestRetractedReportsDoNotReturnWithLaterOnes(t *testing.T) {
	s := newSharedSite(t)
	reader := ran("read", 1, datasets("hive://c", "tmp.t"), datasets("hive://c", "db.wrong"))
	s.post("prod", batch(atlasTable("db.a", "first")))
	s.post("staging", batch(atlasTable("db.a", "wrong"), reader))
	s.retract("staging")
	writer := ran("write", 2, datasets("hive://c", "db.a"), datasets("hive://c", "tmp.t"))
	s.post("prod", batch(atlasTable("db.a", "second"), writer))
	if tags := s.names(`{ node(of: {name: "db.a"}) { tags { name } } }`); tags != "first, second" {
		t.Errorf("the tags are %s", tags)
	}
	s.wantStores("after the write of the temporary table", "db.a")
}

func TestSpansThatTwoSendersSendAtOnceOutliveTheRetractionOfOne(t *testing.T) {
	s, spans := newSharedSite(t), finesTrace(t, 1, "fines")
	s.post("staging", spans...)
	s.post("prod", spans...)
	s.wantStores("at first", "GET /fines, lib.public.fines")
	s.retract("staging")
	s.wantStores("after one retraction", "GET /fines, lib.public.fines")
	s.retract("prod")
	s.wantStores("after both", "")
}
