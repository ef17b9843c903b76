package platformtest

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	gatewaycatalog "headwater/gateway/catalog"
	"headwater/internal/testkit/freeport"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/servertest"
	"headwater/server"
)

// askSettled asks a query with the parameter wait=settled, and returns the status and the body.
func askSettled(t *testing.T, server, query string) (int, string) {
	t.Helper()
	return get(t, server+"/graphql?wait=settled&query="+url.QueryEscape(query))
}

func get(t *testing.T, address string) (int, string) {
	t.Helper()
	response, err := http.Get(address)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response.StatusCode, string(body)
}

// settle waits until the regions have settled, and have learned from each other.
func (g *cluster) settle() {
	g.t.Helper()
	if status, body := askSettled(g.t, g.url, "{ __typename }"); status != http.StatusOK {
		g.t.Fatalf("%d %s", status, body)
	}
}

// expectAt fails unless the answer to a query, as fmt prints it, contains a text once the cluster has settled.
func (g *cluster) expectAt(server, want, query string, arguments ...any) {
	g.t.Helper()
	g.settle()
	if got := fmt.Sprint(ask[any](g.t, server, query, arguments...)); !strings.Contains(got, want) {
		g.t.Errorf("got %s, want %s in it", got, want)
	}
}

// withoutWaiting returns a request that is answered as soon as its events are durable.
func withoutWaiting(r request) request {
	r.path, _, _ = strings.Cut(r.path, "?")
	return r
}

// newGateways starts three gateways.
func newGateways(t *testing.T) (all []*cluster) {
	addresses := freeport.Addresses(t, 6)
	var peers []gatewaycatalog.Peer
	for i := range 3 {
		listen, raft := addresses[2*i], addresses[2*i+1]
		peers = append(peers, gatewaycatalog.Peer{Name: fmt.Sprint("g", i), Address: raft, URL: "http://" + listen})
	}
	for i, peer := range peers {
		g := &cluster{t: t, config: server.DefaultGatewayConfig()}
		c := &g.config
		c.Name, c.Listen, c.Raft, c.Data, c.First.List = peer.Name, addresses[2*i], peer.Address, t.TempDir(), peers
		c.Timeout = server.Duration(longtest.QueryTimeout)
		g.start()
		all = append(all, g)
	}
	return all
}

func TestEveryGatewayWaitsForWhatRegionsLearn(t *testing.T) {
	t.Parallel()
	gateways, p := newGateways(t), newPlatform("db")
	eu, us := gateways[0].addRegion("eu"), gateways[0].addRegion("us")

	// The columns cross the border three times.
	us.send(batch(p.sqlTask("one.sql", "create table far.one as select * from app.riders")))
	eu.send(batch(p.sqlTask("two.sql", "create table far.two as select * from far.one")))
	us.send(batch(p.sqlTask("three.sql", "create table far.three as select * from far.two")))
	const query = `{ lineage(of: %s, granularity: COLUMN, depth: 9, settled: true) {
		certain nodes { node { name ... on Column { path } } } } }`
	var columns []string
	for i, g := range gateways {
		mutate(t, g.url, `setNamespaceRule(namespace: %q, region: "eu")`, p.namespace)
		column := fmt.Sprint("c", i)
		columns = append(columns, column)
		eu.send(withoutWaiting(batch(p.described("app.riders", "catalog", "text", "backend", columns))))

		got := fmt.Sprint(ask[any](t, g.url, query, refTo(p.namespace, "ferry.app.riders#"+column)))
		if !strings.Contains(got, "name:ferry.far.three path:"+column) || !strings.Contains(got, "certain:true") {
			t.Errorf("%s answers %s", g.config.Name, got)
		}
	}

	// An answer that does not wait is either whole or not certain, also while the columns pass from region to region.
	const hurried = `{ lineage(of: %s, granularity: COLUMN, depth: 9) { certain nodes { node { name } } } }`
	for i, g := range slices.Concat(gateways, gateways) {
		column := fmt.Sprint("d", i)
		columns = append(columns, column)
		eu.send(batch(p.described("app.riders", "catalog", "text", "backend", columns)))
		until(t, func() string {
			got := fmt.Sprint(ask[any](t, g.url, hurried, refTo(p.namespace, "ferry.app.riders#"+column)))
			if !strings.Contains(got, "certain:true") {
				return got
			}
			if !strings.Contains(got, "ferry.far.three") {
				t.Errorf("%s answers %s", g.config.Name, got)
			}
			return ""
		})
	}

	// Without a majority nobody leads, so the regions learn nothing. That concerns only tables on the border.
	gateways[0].stop()
	gateways[1].stop()
	until(t, func() string {
		if gateways[2].gateway.Gateway.Catalog.Leads() {
			return "the last gateway has not noticed that it is alone"
		}
		return ""
	})
	own := newPlatform("own")
	eu.send(batch(own.sqlTask("own.sql", "create table app.b as select 1 as x from app.a")))
	eu.send(batch(p.described("app.riders", "catalog", "text", "backend", []string{"other"})))
	const doubts = `{ lineage(of: %s) { doubts { kind } } }`
	last := gateways[2].url
	awaitAnswer(t, last, "doubts:[map[kind:PENDING]]", doubts, refTo(p.namespace, "ferry.app.riders"))
	awaitAnswer(t, last, "doubts:[]", doubts, refTo(own.namespace, "ferry.app.a"))

	// So a column that is not found may yet appear.
	missing := fmt.Sprintf(doubts, refTo(p.namespace, "ferry.far.one#other"))
	_, body := get(t, last+"/graphql?query="+url.QueryEscape(missing))
	if !strings.Contains(body, "may appear shortly") || !strings.Contains(body, `"pending":true`) {
		t.Errorf("got %s", body)
	}
	until(t, func() string {
		_, body := get(t, last+"/graphql?wait=settled&timeout=500ms&query={__typename}")
		if !strings.Contains(body, "have no leader") {
			return body
		}
		return ""
	})
}

func TestWaitingNamesTheRegionThatIsDown(t *testing.T) {
	t.Parallel()
	g, p := newGateway(t), newPlatform("db")
	eu, us := g.addRegion("eu"), g.addRegion("us")
	eu.send(withoutWaiting(batch(p.sqlTask("copy.sql", "create table app.b as select * from app.a"))))
	status, body := askSettled(t, g.url, "{ regions { position settled } }")
	position := fmt.Sprint("eu@", eu.region.Node.Receipt().Offset)
	if want := fmt.Sprintf(`{"position":%q,"settled":%q}`, position, position); !strings.Contains(body, want) {
		t.Errorf("got %d %s, want %s in it", status, body, want)
	}

	if status, body := get(t, g.url+"/graphql?wait=setled&query={__typename}"); status != http.StatusBadRequest {
		t.Errorf("with a mistyped value: %d %s", status, body)
	}

	us.stop()
	status, body = askSettled(t, g.url, "{ __typename }")
	namesOnlyUS := strings.Contains(body, "region us") && !strings.Contains(body, "region eu")
	if status != http.StatusGatewayTimeout || !namesOnlyUS {
		t.Errorf("got %d %s", status, body)
	}
	const query = `{ lineage(of: %s, settled: true) { complete gaps { region } nodes { node { name } } } }`
	got := fmt.Sprint(ask[any](t, g.url, query, refTo(p.namespace, "ferry.app.a")))
	if !strings.Contains(got, "complete:false gaps:[map[region:us]]") || !strings.Contains(got, "ferry.app.b") {
		t.Errorf("got %s", got)
	}
	absent := fmt.Sprintf(query, `{region: "eu", namespace: "none", name: "none"}`)
	if code := servertest.Ask(t, g.url, absent, nil, nil); code != "UNAVAILABLE" {
		t.Errorf("for a node that is not there, the code is %q", code)
	}
}

func TestSettledEventsHaveTheirTags(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	mutate(t, s.url, `defineTag(name: "pii")`)
	mutate(t, s.url, `setTagRules(rules: {name: "mail", tag: "pii", column: "mail"})`)
	events := batch(
		p.sqlTask("copy.sql", "create table far.riders as select mail as contact from app.riders"),
		p.described("app.riders", "catalog", "text", "backend", []string{"mail"}),
	)
	events.path = strings.Replace(events.path, "wait=applied", "wait=settled", 1)
	s.send(events)
	got := ask[any](t, s.url, `{ node(of: %s) { tags { name } } }`, refTo(p.namespace, "ferry.far.riders#contact"))
	if !strings.Contains(fmt.Sprint(got), "name:pii") {
		t.Errorf("got %s", got)
	}
}

func TestAnswerWithTagsIsRightOrNotCertain(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	mutate(t, s.url, `defineTag(name: "pii")`)
	mutate(t, s.url, `setTagRules(rules: {name: "mail", tag: "pii", column: "mail"})`)
	s.send(batch(p.described("app.riders", "catalog", "text", "backend", []string{"mail"})))
	askSettled(t, s.url, "{ __typename }")

	s.send(batch(p.sqlTask("copy.sql", "create table far.riders as select mail as contact from app.riders")))
	const query = `{ lineage(of: %s, granularity: COLUMN, direction: UPSTREAM) { certain root { tags { name } } } }`
	until(t, func() string {
		got := fmt.Sprint(ask[any](t, s.url, query, refTo(p.namespace, "ferry.far.riders#contact")))
		if !strings.Contains(got, "certain:true") {
			return got
		}
		if !strings.Contains(got, "name:pii") {
			t.Errorf("got %s", got)
		}
		return ""
	})
}

func TestWaitingCoversTheFirstPull(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	for i := range 50 {
		script := fmt.Sprintf("insert into dw.t%d select id from dw.t%d;", i+1, i)
		if err := os.WriteFile(filepath.Join(folder, fmt.Sprint(i, ".sql")), []byte(script), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	s := newSite(t, func(c *server.RegionConfig) {
		c.Sources = []server.SourceConfig{{Name: "repo", From: folder, Dialect: "hive"}}
	})
	_, body := askSettled(t, s.url, `{ lineage(of: {name: "dw.t50"}, direction: UPSTREAM, depth: 60) {
		certain nodes { node { name } } } }`)
	if !strings.Contains(body, `"dw.t0"`) || !strings.Contains(body, `"certain":true`) {
		t.Errorf("got %s", body)
	}
}
