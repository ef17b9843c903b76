package server

import (
	"fmt"
	"net/http"
	"testing"

	"headwater/graph"
	"headwater/ingest"
)

func TestDeadLettersInGraphQL(t *testing.T) {
	s := serveNames(t, regionConfigForTest(t))
	_, err := s.region.Node.AppendDelivery(t.Context(), ingest.Delivery{
		Events: make([][]graph.Delta, 2),
		Undecoded: map[int]ingest.Undecoded{
			0: {Source: "queue", Reason: "invalid", Body: []byte(`{}`)},
			1: {Source: "queue", Reason: "too large", Body: []byte(`{"dataStore": {"namespace": "db", "name": "t"}}`)},
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	letters, err := s.region.Node.Dead().DeadLetters("", 2)
	if err != nil {
		t.Fatal(err)
	}
	resolve := func(verb string, i int) string {
		return fmt.Sprintf(`mutation { %sDeadLetter(region: %q, key: %q) }`,
			verb, s.region.config.Region, letters[i].ID)
	}
	s.want(`{ deadLetters(first: 1) { letters { reason } hasMore } }`, `[{"reason":"invalid"}],"hasMore":true`)
	s.want(resolve("replay", 0), "still can't be decoded")
	s.want(resolve("replay", 1), `"replayDeadLetter":true`)
	s.want(resolve("drop", 0), `"dropDeadLetter":true`)
	s.want(resolve("drop", 0), "no such dead letter")
	s.want(`{ deadLetters { letters { reason } hasMore } }`, `[],"hasMore":false`)
	s.want(`{ catalog { audit { nodes { what } } } }`, `[{"what":"dead.drop"},{"what":"dead.replay"}]`)
}

func TestACopyThatIsDownIsListed(t *testing.T) {
	t.Parallel()
	c := regionConfigForTest(t)
	c.Cluster = "cluster"
	copies := startCopies(t, c, 3)
	d := declarer{person: person{t, http.DefaultClient, ""}, url: "http://" + copies[0].config.Listen}
	const query = `{ regionCopies { copies { address primary connected } } }`
	standby := func(i int, connected bool) string {
		return fmt.Sprintf(`{"address":%q,"primary":false,"connected":%t}`, copies[i].config.Listen, connected)
	}
	awaitRole(t, http.DefaultClient, d.url, primaryRole)
	d.await(query, standby(2, true))
	copies[2].stop()
	d.await(query, standby(2, false))

	// A primary that starts later has never heard from it.
	copies[1].stop()
	copies[0].stop()
	copies[0].start(t)
	copies[1].start(t)
	awaitRole(t, http.DefaultClient, d.url, primaryRole)
	d.await(query, standby(1, true))
	d.want(query, standby(2, false))
}

func TestOperatorsAndAuditorsAskAllRegions(t *testing.T) {
	t.Parallel()
	file, tokens := tokensForRoles(t)
	d, intake := declarerAtGateway(t, file, tokens["admin"])
	for region, user := range map[string]string{"eu": "ann", "us": "bob"} {
		s := namesServer{person: d.person, url: intake[region]}
		s.send(`{"dataStore": {"namespace": "db", "name": "shop.t", "tags": {"pii": ""}}}`)
		s.send(`{"dataStore": {"namespace": "db", "name": "shop.u", "tags": {"cost": ""}}}`)
		s.sendLog("queries", "db", queryLog(0, user+": select a from t", "eve: select b from u"))
	}
	d.await(`{ reads(tag: "pii") { readers { user reads } complete } }`,
		`[{"user":"ann","reads":1},{"user":"bob","reads":1}],"complete":true`)
	d.await(fmt.Sprintf(`mutation { setRegion(name: "asia", addresses: [%q]) { changed } }`, freeAddress(t)),
		`"changed":`)
	d.await(`{ regionCopies { copies { region primary } gaps { region } } }`,
		`[{"region":"eu","primary":true},{"region":"us","primary":true}],"gaps":[{"region":"asia"}]`)
	d.await(`{ deadLetters { letters { key } gaps { region } } }`, `[],"gaps":[{"region":"asia"}]`)
	d.await(`{ reads(tag: "pii") { complete gaps { region } } }`, `false,"gaps":[{"region":"asia"}]`)
}

func TestTablesWithoutAnOwner(t *testing.T) {
	t.Parallel()
	file, tokens := tokensForRoles(t)
	d, intake := declarerAtGateway(t, file, tokens["admin"])
	s := namesServer{person: d.person, url: intake["eu"]}
	s.send(`{"dataStore": {"namespace": "db", "name": "shop.owned", "owners": ["ann"]}}`)
	s.send(`{"task": {"namespace": "jobs", "id": "copy", "type": "sql", "owner": "bob", "database": {"namespace": "db"},
		"sql": "insert into shop.written select a from shop.orphan"}}`)
	d.await(`{ report(name: "owners") { rows { name kind } } }`,
		`[{"name":"shop.orphan","kind":"no-owner"},{"name":"shop.written","kind":"job-owner"}]`)
	d.await(`{ report(name: "owners", kinds: ["job-owner"]) { rows { name } } }`, `[{"name":"shop.written"}]`)

	// A missing region may name the owners.
	d.await(fmt.Sprintf(`mutation { setRegion(name: "asia", addresses: [%q]) { changed } }`, freeAddress(t)),
		`"changed":`)
	d.await(`{ report(name: "owners") { rows { name } gaps { region } } }`, `"rows":[],"gaps":[{"region":"asia"}]`)
}

func TestOperatorFieldsAreNotCached(t *testing.T) {
	c := regionConfigForTest(t)
	var tokens map[string]string
	c.Tokens, tokens = tokensForRoles(t)
	s := serveNames(t, c)
	for query, role := range map[string]string{
		`{ deadLetters { gaps { region } } }`:  "editor",
		`{ regionCopies { gaps { region } } }`: "monitor",
	} {
		s.token = tokens["admin"]
		s.want(query, `"gaps":[]`)
		s.want(query, `"gaps":[]`) // the second answer would be cached
		s.token = tokens["reader"]
		s.want(query, "requires the role "+role)
	}
}
