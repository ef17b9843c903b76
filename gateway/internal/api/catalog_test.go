package api

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"headwater/gateway/catalog"
	"headwater/graph"
)

// noForwarder is the forwarder of a gateway without peers.
type noForwarder struct{}

func (noForwarder) Forward(context.Context, catalog.Peer, []byte) ([]byte, error) {
	return nil, fmt.Errorf("no peers: %w", catalog.ErrNotSent)
}

var g1 = catalog.Peer{Name: "g1", Address: "g1:7500", URL: "http://g1:8080"}

// openCatalog opens an in-memory replica at gateway g1 for the duration of the test. If there are other members, it has
// no leader, because they do not run.
func openCatalog(t *testing.T, changeTimeout time.Duration, members ...catalog.Peer) *catalog.Replica {
	t.Helper()
	_, transport := raft.NewInmemTransport(raft.ServerAddress(g1.Address))
	r, err := catalog.Open(catalog.Options{Self: g1, InitialMembers: members, Transport: transport, Forwarder: noForwarder{},
		Heartbeat: 50 * time.Millisecond, ChangeTimeout: changeTimeout, Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := r.Close(); err != nil {
			t.Error(err)
		}
	})
	if len(members) > 1 {
		return r
	}
	for range r.Watch(t.Context(), 0) {
		if state, _ := r.Now(); state.Version() == 1 {
			break // g1 is the leader and has added its own address
		}
	}
	return r
}

// authorAnn implements Options.Who: all changes are made by Ann.
func authorAnn(context.Context) (string, error) { return "ann", nil }

// serveCatalog starts a server whose catalog has the regions eu and us.
func serveCatalog(t *testing.T) *testServer {
	t.Helper()
	s := serve(t, Options{Catalog: openCatalog(t, 30*time.Second, g1), Who: authorAnn})
	for _, region := range []string{"eu", "us"} {
		s.ask(fmt.Sprintf(`mutation { setRegion(name: %q, addresses: ["%s:7400"]) { version } }`, region, region))
	}
	return s
}

// mustChange executes a mutation, which must change the catalog, and returns the catalog's new version.
func (s *testServer) mustChange(mutation string) float64 {
	s.t.Helper()
	r := s.ask("mutation { done: " + mutation + " { version changed clientMutationId } }")
	if r.at("done", "changed") != true || r.at("done", "clientMutationId") == "" {
		s.t.Fatalf("%s\ngot %s", mutation, r.body)
	}
	return r.at("done", "version").(float64)
}

// queryOfEveryCatalogField selects all fields of Catalog.
const queryOfEveryCatalogField = `{ catalog { version leader ageSeconds regions { name addresses note } gateways { name raft url leads }
	cluster { identity hash problems { kind gateway message } keptChanges { version } }
	namespaceRules { namespace region apart why } suspects { namespace regions }
	probableDuplicates { pairs { from { id } to { id } reason } complete certain doubts { kind } }
	aliases(first: 2) { nodes { from { id region namespace name } to { region namespace name } why } edges { cursor node { why } } pageInfo { hasNextPage endCursor } }
	namingRules { region namespace prefix toRegion toNamespace toPrefix why }
	globalTables(first: 2) { nodes { name kind declared memberCount members(first: 2) { nodes { id region namespace name sources } edges { cursor node { id } } pageInfo { hasNextPage endCursor } } } edges { cursor node { name } } pageInfo { hasNextPage endCursor } }
	globalTable(name: "orders") { name }
	filters { name match { namespace name tag } reason owner }
	notices { name match { namespace name tag } text owner until }
	audit(first: 2) { nodes { version at who what of before after } edges { cursor node { version } } pageInfo { hasNextPage endCursor } } } }`

// allCatalogMutations has one call of each mutation of the catalog.
const allCatalogMutations = `
	setRegion(name: "x", addresses: []) { version changed clientMutationId } removeRegion(name: "x") { version } acceptRegion(name: "x") { version }
	setNamespaceRule(namespace: "x") { version } removeNamespaceRule(namespace: "x") { version }
	setAlias(from: {region: "", namespace: "", name: ""}, to: {region: "", namespace: "", name: ""}) { version }
	removeAlias(from: {region: "", namespace: "", name: ""}) { version }
	setNamingRule(namespace: "x", toNamespace: "x") { version } removeNamingRule(namespace: "x") { version }
	declareGlobalTable(name: "x", kind: REPLICATED) { version } changeGlobalTableMembers(name: "x") { version } removeGlobalTable(name: "x") { version }
	setFilter(name: "x", match: {}, reason: "", owner: "") { version } removeFilter(name: "x") { version }
	setNotice(name: "x", match: {}, text: "", owner: "") { version } removeNotice(name: "x") { version }
	recoverGateway(name: "x") { version } dismissKeptChanges { version }
	joinGateway(name: "x", raft: "", url: "") { version changed } leaveGateway(name: "x") { version }`

func TestCatalogMutations(t *testing.T) {
	s := serveCatalog(t)
	v := s.ask(`{ catalog { version } }`).at("catalog", "version").(float64)
	// After the mutation set, the field has the value want; after the mutation next, it has the value wantNext.
	for _, c := range []struct{ set, field, want, next, wantNext string }{
		{`setRegion(name: "ap", addresses: ["ap1:7400", "ap2:7400"], note: "Asia")`, `regions { name addresses note }`,
			`[{"name":"ap","addresses":["ap1:7400","ap2:7400"],"note":"Asia"},{"name":"eu","addresses":["eu:7400"],"note":""},{"name":"us","addresses":["us:7400"],"note":""}]`,
			`removeRegion(name: "ap")`, `[{"name":"eu","addresses":["eu:7400"],"note":""},{"name":"us","addresses":["us:7400"],"note":""}]`},
		{`setNamespaceRule(namespace: "hive://meta:9083", region: "eu", why: "one metastore")`,
			`namespaceRules { namespace region apart why }`,
			`[{"namespace":"hive://meta:9083","region":"eu","apart":false,"why":"one metastore"}]`,
			`removeNamespaceRule(namespace: "hive://meta:9083")`, `[]`},
		{`setNamespaceRule(namespace: "file", apart: true)`, `namespaceRules { namespace region apart why }`,
			`[{"namespace":"file","region":"","apart":true,"why":""}]`,
			`removeNamespaceRule(namespace: "file")`, `[]`},
		{`setAlias(from: {region: "us", namespace: "s3://lake", name: "orders"}, to: {region: "eu", namespace: "hive://m", name: "shop.orders"}, why: "moved")`,
			`aliases { nodes { from { region namespace name } to { region namespace name } why } }`,
			`{"nodes":[{"from":{"region":"us","namespace":"s3://lake","name":"orders"},"to":{"region":"eu","namespace":"hive://m","name":"shop.orders"},"why":"moved"}]}`,
			`removeAlias(from: {region: "us", namespace: "s3://lake", name: "orders"})`, `{"nodes":[]}`},
		{`setNamingRule(region: "us", namespace: "trino://t:8080", prefix: "hive.", toRegion: "eu", toNamespace: "hive://m", why: "one catalog")`,
			`namingRules { region namespace prefix toRegion toNamespace toPrefix why }`,
			`[{"region":"us","namespace":"trino://t:8080","prefix":"hive.","toRegion":"eu","toNamespace":"hive://m","toPrefix":"","why":"one catalog"}]`,
			`removeNamingRule(region: "us", namespace: "trino://t:8080", prefix: "hive.")`, `[]`},
		{`declareGlobalTable(name: "orders", kind: REPLICATED, members: [{region: "us", namespace: "hive://u", name: "shop.orders"}, {region: "eu", namespace: "hive://m", name: "shop.orders"}])`,
			`globalTable(name: "orders") { name kind declared memberCount members { nodes { region namespace name sources } } }`,
			`{"name":"orders","kind":"REPLICATED","declared":true,"memberCount":2,"members":{"nodes":[{"region":"eu","namespace":"hive://m","name":"shop.orders","sources":["declared"]},{"region":"us","namespace":"hive://u","name":"shop.orders","sources":["declared"]}]}}`,
			`changeGlobalTableMembers(name: "orders", add: [{region: "us", namespace: "hive://v", name: "shop.orders"}], remove: [{region: "us", namespace: "hive://u", name: "shop.orders"}, {region: "eu", namespace: "hive://m", name: "shop.orders"}])`,
			`{"name":"orders","kind":"REPLICATED","declared":true,"memberCount":1,"members":{"nodes":[{"region":"us","namespace":"hive://v","name":"shop.orders","sources":["declared"]}]}}`},
		{`declareGlobalTable(name: "empty", kind: PARTITIONED)`, `globalTables { nodes { name kind memberCount } }`,
			`{"nodes":[{"name":"empty","kind":"PARTITIONED","memberCount":0},{"name":"orders","kind":"REPLICATED","memberCount":1}]}`,
			`removeGlobalTable(name: "empty")`, `{"nodes":[{"name":"orders","kind":"REPLICATED","memberCount":1}]}`},
		{`setFilter(name: "scratch", match: {name: "tmp.*"}, reason: "scratch tables", owner: "data-platform")`,
			`filters { name match { namespace name tag } reason owner }`,
			`[{"name":"scratch","match":{"namespace":"","name":"tmp.*","tag":""},"reason":"scratch tables","owner":"data-platform"}]`,
			`removeFilter(name: "scratch")`, `[]`},
		{`setNotice(name: "rebuild", match: {namespace: "hive://m", tag: "tier1"}, text: "rebuilt on Monday", owner: "ann", until: "2026-03-02T08:00:00+02:00")`,
			`notices { name match { namespace name tag } text owner until }`,
			`[{"name":"rebuild","match":{"namespace":"hive://m","name":"","tag":"tier1"},"text":"rebuilt on Monday","owner":"ann","until":"2026-03-02T06:00:00Z"}]`,
			`removeNotice(name: "rebuild")`, `[]`},
		{`setNotice(name: "permanent", match: {name: "x"}, text: "t", owner: "ann")`, `notices { name until }`,
			`[{"name":"permanent","until":null}]`, `removeNotice(name: "permanent")`, `[]`},
	} {
		field, _, _ := strings.Cut(c.field, " ")
		field, _, _ = strings.Cut(field, "(")
		for _, step := range []struct{ mutation, want string }{{c.set, c.want}, {c.next, c.wantNext}} {
			v++
			if got := s.mustChange(step.mutation); got != v {
				t.Errorf("%s: version %v, want %v", step.mutation, got, v)
			}
			s.ask("{ catalog { "+c.field+" } }").want(step.want, "catalog", field)
		}
		twice := s.ask("mutation { first: " + c.set + " { version changed } second: " + c.set + " { version changed } }")
		v = twice.at("second", "version").(float64)
		if twice.at("second", "changed") != false {
			t.Errorf("%s changes something when repeated: %s", c.set, twice.body)
		}
		s.mustChange(c.next)
		v++
	}
}

func TestInvalidCatalogMutations(t *testing.T) {
	s := serveCatalog(t)
	s.mustChange(`declareGlobalTable(name: "orders", kind: PARTITIONED, members: [{region: "eu", namespace: "hive://m", name: "orders"}])`)
	for mutation, want := range map[string]string{
		`setRegion(name: "a b", addresses: ["x:1"])`:                `region "a b": use only letters a to z, digits and, after the first character, - _ .`,
		`setRegion(name: "ap", addresses: [])`:                      `region "ap": 1 to 16 addresses are required, not 0`,
		`setRegion(name: "ap", addresses: ["eu:7400"])`:             `region "ap": address eu:7400 is already used by region "eu"`,
		`removeRegion(name: "eu")`:                                  `region "eu" is still used by global table "orders" (1 members)`,
		`removeRegion(name: "mars")`:                                `there is no region "mars"; add it first`,
		`setNamespaceRule(namespace: "n")`:                          `namespace "n": set a region or apart`,
		`setNamespaceRule(namespace: "n", region: "eu", was: "us")`: `namespace "n" has no rule, so "us" cannot be its previous region (was)`,
		`removeNamespaceRule(namespace: "n")`:                       `namespace "n" has no rule`,
		`setAlias(from: {region: "eu", namespace: "n", name: "a"}, to: {region: "eu", namespace: "n", name: "a"})`:              `eu: n a cannot be an alias of itself`,
		`removeAlias(from: {region: "eu", namespace: "n", name: "a"})`:                                                          `eu: n a is not an alias`,
		`setNamingRule(namespace: "n", toNamespace: "n")`:                                                                       `naming rule cycle: n * → n *`,
		`removeNamingRule(namespace: "n")`:                                                                                      `there is no naming rule n *`,
		`declareGlobalTable(name: "copy", kind: PARTITIONED, members: [{region: "eu", namespace: "hive://m", name: "orders"}])`: `eu: hive://m orders would be in two global tables, "orders" and "copy"`,
		`changeGlobalTableMembers(name: "nope")`:                                                                                `there is no global table "nope"`,
		`removeGlobalTable(name: "nope")`:                                                                                       `there is no global table "nope"`,
		`setFilter(name: "f", match: {}, reason: "r", owner: "o")`:                                                              `filter "f" would match every node; set a namespace, a name or a tag`,
		`removeFilter(name: "f")`:                                                                                               `there is no filter "f"`,
		`setNotice(name: "n", match: {name: "x"}, text: "", owner: "o")`:                                                        `text is missing`,
		`setNotice(name: "n", match: {name: "x"}, text: "t", owner: "o", until: "soon")`:                                        `until: "soon" is not a time like 2026-03-01T06:30:00Z`,
		`removeNotice(name: "n")`:                                                                                               `there is no notice "n"`,
	} {
		wantText(t, s.wantError("BAD_INPUT", "mutation { "+mutation+" { version } }"), want)
	}
	wantText(t, s.wantError("BAD_INPUT", `mutation { leaveGateway(name: "g1") { version } }`),
		`gateway "g1" is the last one`)
	wantText(t, s.wantError("BAD_INPUT", `mutation { joinGateway(name: "g2", raft: "g1:7500", url: "http://g2") { version } }`), `raft address g1:7500 is already used by gateway "g1"`)
	s.ask(`{ catalog { version } }`).want("4", "catalog", "version") // one each for the address of g1, two regions and the table
}

func TestCatalogMutationIsIdempotentWithClientID(t *testing.T) {
	s := serveCatalog(t)
	const mutation = `mutation($note: String!) { setRegion(name: "eu", addresses: ["eu:7400"], note: $note, clientMutationId: "ann-1") { version changed clientMutationId } }`
	first := s.ask(mutation, "note", "Europe")
	s.mustChange(`setRegion(name: "eu", addresses: ["eu:7400"], note: "the European Union")`)
	again := s.ask(mutation, "note", "Europe")
	if first.body != again.body || first.at("setRegion", "clientMutationId") != "ann-1" ||
		first.at("setRegion", "changed") != true {
		t.Errorf("got %s, then %s for the same request", first.body, again.body)
	}
	s.ask(`{ catalog { regions { note } } }`).want(`"the European Union"`, "catalog", "regions", 0, "note")
	wantText(t, s.wantError("BAD_INPUT", mutation, "note", "another"),
		`id "ann-1" was already used for a different command`)
}

func TestAuditTrailIsPaged(t *testing.T) {
	s := serveCatalog(t)
	for i := range 5 {
		s.mustChange(fmt.Sprintf(`setRegion(name: "eu", addresses: ["eu:7400"], note: "%d")`, i))
	}
	const query = `query($after: String) { catalog { audit(first: 2, after: $after) { nodes { version at who what of before after } pageInfo { hasNextPage endCursor } } } }`
	r := s.ask(query)
	wantText(t, r.each("version", "catalog", "audit", "nodes"), "8 7")
	r.want(`"ann"`, "catalog", "audit", "nodes", 0, "who")
	r.want(`"region.set"`, "catalog", "audit", "nodes", 0, "what")
	r.want(`"eu"`, "catalog", "audit", "nodes", 0, "of")
	r.want(`"{\"name\":\"eu\",\"addresses\":[\"eu:7400\"],\"note\":\"3\"}"`, "catalog", "audit", "nodes", 0, "before")
	if at, err := time.Parse(time.RFC3339, r.at("catalog", "audit", "nodes", 0, "at").(string)); err != nil ||
		time.Since(at) > time.Minute {
		t.Errorf("at %v: %v", at, err)
	}
	// A new entry does not shift the next page.
	s.mustChange(`setRegion(name: "eu", addresses: ["eu:7400"])`)
	r = s.ask(query, "after", r.at("catalog", "audit", "pageInfo", "endCursor"))
	wantText(t, r.each("version", "catalog", "audit", "nodes"), "6 5")
	wantText(t, s.wantError("BAD_INPUT", query, "after", "zzz"), "after: not a cursor of the audit trail")
}

func TestCatalogListsArePaged(t *testing.T) {
	s := serveCatalog(t)
	for _, n := range []string{"a", "b", "c"} {
		s.mustChange(fmt.Sprintf(`setAlias(from: {region: "eu", namespace: "n", name: %q}, to: {region: "us", namespace: "n", name: %[1]q})`, n))
		s.mustChange(fmt.Sprintf(`declareGlobalTable(name: %q, kind: PARTITIONED, members: [{region: "eu", namespace: "m", name: "%[1]s1"}, {region: "eu", namespace: "m", name: "%[1]s2"}, {region: "us", namespace: "m", name: "%[1]s1"}])`, n))
	}
	for list, want := range map[string]string{
		`aliases(first: 2, after: $after) { nodes { name: from { name } } pageInfo { hasNextPage endCursor } }`: `{"name":"a"} {"name":"b"}|{"name":"c"}`,
		`globalTables(first: 2, after: $after) { nodes { name } pageInfo { hasNextPage endCursor } }`:           "a b|c",
	} {
		s.wantPages(want, "query($after: String) { catalog { list: "+list+" } }", "catalog", "list")
	}
	s.wantPages("a1 a2|a1", `query($after: String) { catalog { globalTable(name: "a") { members(first: 2, after: $after) { nodes { name } pageInfo { hasNextPage endCursor } } } } }`, "catalog", "globalTable", "members")
	s.ask(`{ catalog { globalTable(name: "z") { name } } }`).want("null", "catalog", "globalTable")
}

// wantPages fails the test unless a list has two pages with the given names, separated by |.
func (s *testServer) wantPages(want, query string, path ...any) {
	s.t.Helper()
	at := func(more ...any) []any { return append(append([]any{}, path...), more...) }
	r := s.ask(query)
	r.want("true", at("pageInfo", "hasNextPage")...)
	got := r.each("name", at("nodes")...)
	r = s.ask(query, "after", r.at(at("pageInfo", "endCursor")...))
	r.want("false", at("pageInfo", "hasNextPage")...)
	wantText(s.t, got+"|"+r.each("name", at("nodes")...), want)
}

func TestCatalogLeaderAndAge(t *testing.T) {
	s := serveCatalog(t)
	r := s.ask(`{ catalog { leader ageSeconds gateways { name raft url leads } } }`)
	r.want(`"g1"`, "catalog", "leader")
	r.want(`[{"name":"g1","raft":"g1:7500","url":"http://g1:8080","leads":true}]`, "catalog", "gateways")
	if age, ok := r.at("catalog", "ageSeconds").(float64); !ok || age > 1 {
		t.Errorf("ageSeconds at the leader is %v, want at most 1", age)
	}
}

func TestQueryEveryCatalogField(t *testing.T) {
	s := serveCatalog(t)
	s.ask(queryOfEveryCatalogField).want("3", "catalog", "version")
}

func TestCatalogWithoutQuorumIsReadOnly(t *testing.T) {
	g2 := catalog.Peer{Name: "g2", Address: "g2:7500", URL: "http://g2:8080"}
	s := serve(t, Options{Catalog: openCatalog(t, 100*time.Millisecond, g1, g2), Who: authorAnn})
	r := s.post(`mutation { setRegion(name: "eu", addresses: ["eu:7400"]) { version } }`)
	if len(r.Errors) != 1 || r.Errors[0].Extensions["code"] != "UNAVAILABLE" ||
		r.Errors[0].Extensions["clientMutationId"] != nil ||
		!strings.Contains(r.Errors[0].Message, "no quorum: cannot reach a leader that most gateways follow") {
		t.Errorf("got %s", r.body)
	}
	s.wantError("UNAVAILABLE", `mutation { joinGateway(name: "g3", raft: "g3:7500", url: "http://g3") { version } }`)
	s.ask(`{ catalog { version leader ageSeconds regions { name } } }`).want(`{"version":0,"leader":"","ageSeconds":null,"regions":[]}`, "catalog")
}

// A lossyCatalog makes changes but loses the responses.
type lossyCatalog struct{ Catalog }

func (c lossyCatalog) Change(ctx context.Context, do catalog.Command) (catalog.Result, error) {
	if _, err := c.Catalog.Change(ctx, do); err != nil {
		return catalog.Result{}, err
	}
	return catalog.Result{}, fmt.Errorf("region.set: %w", catalog.ErrOutcomeUnknown)
}

func TestCatalogMutationWithUnknownOutcomeReturnsID(t *testing.T) {
	real := openCatalog(t, 30*time.Second, g1)
	s := serve(t, Options{Catalog: lossyCatalog{real}, Who: authorAnn})
	const mutation = `mutation($id: ID) { setRegion(name: "eu", addresses: ["eu:7400"], clientMutationId: $id) { version changed } }`
	r := s.post(mutation)
	if len(r.Errors) != 1 || r.Errors[0].Extensions["code"] != "UNAVAILABLE" {
		t.Fatalf("got %s", r.body)
	}
	id := r.Errors[0].Extensions["clientMutationId"]
	again := serve(t, Options{Catalog: real, Who: authorAnn}).ask(mutation, "id", id)
	again.want(`{"version":2,"changed":true}`, "setRegion")
	if state, _ := real.Now(); state.Version() != 2 {
		t.Errorf("version %d, want 2: one each for g1's address and the region", state.Version())
	}
}

func TestCatalogMutationNeedsPermission(t *testing.T) {
	s := serve(t, Options{Catalog: openCatalog(t, 30*time.Second, g1), Who: func(context.Context) (string, error) {
		return "", fmt.Errorf("%w: nobody", graph.ErrUnavailable)
	}})
	wantText(t, s.wantError("UNAVAILABLE", `mutation { removeRegion(name: "eu") { version } }`),
		graph.ErrUnavailable.Error()+": nobody")
	wantText(t, s.wantError("UNAVAILABLE", `mutation { leaveGateway(name: "g1") { version } }`),
		graph.ErrUnavailable.Error()+": nobody")
	if err := (&Options{Reader: s.reader, Catalog: openCatalog(t, time.Second, g1)}).Validate(); err == nil {
		t.Error("Validate accepts a catalog without Who")
	}
}

func TestServerWithoutCatalog(t *testing.T) {
	s := serve(t, Options{})
	for _, query := range []string{`{ catalog { version } }`, `mutation { removeRegion(name: "eu") { version } }`,
		`mutation { leaveGateway(name: "g1") { version } }`} {
		wantText(t, s.wantError("UNAVAILABLE", query), "this server has no catalog; send the request to a gateway")
	}
}

func TestJoinAndLeaveGateway(t *testing.T) {
	s := serveCatalog(t)
	s.ask(`mutation { joinGateway(name: "g1", raft: "g1:7500", url: "http://elsewhere:8080") { version changed } }`).want(`{"version":4,"changed":true}`, "joinGateway")
	s.ask(`mutation { joinGateway(name: "g1", raft: "g1:7500", url: "http://elsewhere:8080") { version changed } }`).want(`{"version":4,"changed":false}`, "joinGateway")
	s.ask(`{ catalog { gateways { url } } }`).want(`[{"url":"http://elsewhere:8080"}]`, "catalog", "gateways")
	s.ask(`mutation { leaveGateway(name: "g9") { version changed } }`).want(`{"version":4,"changed":false}`,
		"leaveGateway")
}
