package server

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/gateway/catalog"
	"headwater/internal/testkit/nebulatest"
)

// A declarer is an editor who sends events to one server, and all else to another, which may be the same.
type declarer struct {
	person
	intake, url string
}

// dbRef returns the NodeRef of "table" or "table#column" in the namespace db.
func dbRef(name string) string {
	if table, column, ok := strings.Cut(name, "#"); ok {
		return fmt.Sprintf(`{namespace: "db", name: %q, column: %q}`, table, column)
	}
	return fmt.Sprintf(`{namespace: "db", name: %q}`, name)
}

func (d declarer) send(url, event string) {
	d.t.Helper()
	if status, answer := d.post(url+"/api/v1/lineage?wait=applied", event); status != http.StatusCreated {
		d.t.Fatal(status, answer)
	}
}

func (d declarer) want(query, text string) {
	d.t.Helper()
	if _, got := d.graphql(d.url, query); !strings.Contains(got, text) {
		d.t.Fatalf("%s\ngot  %s\nwant %s", query, got, text)
	}
}

func (d declarer) await(query, text string) {
	d.t.Helper()
	untilAnswered(d.t, text, func() string { _, got := d.graphql(d.url, query); return got })
}

func (d declarer) change(format string, args ...any) {
	d.t.Helper()
	d.want(`mutation { declare(changes: {`+fmt.Sprintf(format, args...)+`}) { position } }`, `"position"`)
}

func (d declarer) flow(action, from, to string) {
	d.t.Helper()
	d.change(`kind: FLOW, action: %s, from: %s, of: %s, why: "because"`, action, dbRef(from), dbRef(to))
}

// neighbours returns the sorted names of the nodes next to one. It asks twice, so that the answer is cached afterwards.
func (d declarer) neighbours(of, arguments string) string {
	if strings.Contains(of, "#") {
		arguments += " granularity: COLUMN"
	}
	query := `{ lineage(of: ` + dbRef(of) + `, depth: 1, ` + arguments + `) { nodes { distance node { name ... on Column { path } } } } }`
	d.graphql(d.url, query)
	_, body := d.graphql(d.url, query)
	var answer struct {
		Data struct {
			Lineage *struct {
				Nodes []struct {
					Distance int
					Node     struct{ Name, Path string }
				}
			}
		}
	}
	if json.Unmarshal([]byte(body), &answer) != nil || answer.Data.Lineage == nil {
		return body
	}
	var names []string
	for _, n := range answer.Data.Lineage.Nodes {
		if n.Distance != 0 {
			names = append(names, strings.TrimSuffix(n.Node.Name+"#"+n.Node.Path, "#"))
		}
	}
	slices.Sort(names)
	return fmt.Sprint(names)
}

func (d declarer) wantNeighbours(of, arguments, want string) {
	d.t.Helper()
	if got := d.neighbours(of, arguments); got != want {
		d.t.Fatalf("next to %s (%s): got %s, want %s", of, arguments, got, want)
	}
}

func (d declarer) awaitNeighbours(of, want string) {
	d.t.Helper()
	untilAnswered(d.t, want, func() string { return d.neighbours(of, "") })
}

func asOfNow() string { return fmt.Sprintf("asOf: %q", time.Now().Format(time.RFC3339Nano)) }

const totalsTask = `{"task": {"namespace": "jobs", "id": "totals", "version": "%d", "owner": "etl", "database": {"namespace": "db"},
	"sql": "INSERT INTO totals SELECT o.amount + f.fee AS total, o.id FROM orders o, fees f -- %[1]d"}}`

func (d declarer) checkFlows() {
	d.send(d.intake, fmt.Sprintf(totalsTask, 1))
	d.send(d.intake, runOf("sheet", "", "", "db budget", "db plan"))
	d.awaitNeighbours("totals", "[fees orders]")
	d.awaitNeighbours("budget", "[plan]")
	d.wantNeighbours("totals#total", "", "[fees#fee orders#amount]")
	before := asOfNow()

	d.flow("REMOVE", "orders#amount", "totals#total")
	d.wantNeighbours("totals#total", "", "[fees#fee]")
	d.wantNeighbours("totals", "", "[fees orders]")
	d.flow("REMOVE", "fees", "totals")
	d.flow("DECLARE", "budget", "totals")
	d.wantNeighbours("totals", "", "[budget orders]")
	d.wantNeighbours("fees#fee", "", "[]")
	d.want(`{ lineage(of: `+dbRef("budget")+`, direction: DOWNSTREAM) { edges { sources { origin declaration { who why } } } } }`,
		`{"origin":"declared","declaration":{"who":"token editor","why":"because"}}`)
	d.want(`{ node(of: `+dbRef("totals#total")+`) { declarations { kind removed from { name } fromColumn } } }`,
		`[{"kind":"FLOW","removed":true,"from":{"name":"orders"},"fromColumn":"amount"}]`)
	during := asOfNow()

	// Neither a new version nor another job brings the flow back.
	d.send(d.intake, fmt.Sprintf(totalsTask, 2))
	d.wantNeighbours("totals", "", "[budget orders]")
	d.send(d.intake, runOf("other", "", "", "db totals", "db fees", "db rates"))
	d.awaitNeighbours("totals", "[budget orders rates]")

	d.flow("WITHDRAW", "fees", "totals")
	d.flow("WITHDRAW", "budget", "totals")
	d.flow("DECLARE", "orders#id", "fees#fee")
	d.wantNeighbours("totals", "", "[fees orders rates]")
	d.wantNeighbours("fees#fee", "direction: UPSTREAM", "[orders#id]")
	d.wantNeighbours("totals", before, "[fees orders]")
	d.wantNeighbours("totals", during, "[budget orders]")
}

func (d declarer) checkFacts() {
	const reported = `{"dataStore": {"namespace": "db", "name": "people", "description": "%s", "owners": ["hr", "it"],
		"columns": [{"name": "id", "description": "%[1]s"}, {"name": "age"}]}}`
	people := dbRef("people")
	facts := `{ node(of: ` + people + `) { description owners ... on DataStore { columns { nodes { description } } } } }`
	d.send(d.intake, fmt.Sprintf(reported, "old"))
	d.await(facts, `"description":"old","owners":["hr","it"]`)
	d.change(`kind: OWNER, action: REMOVE, of: %s, value: "IT"`, people)
	d.want(facts, `"owners":["hr"]`)
	d.change(`kind: OWNER, of: %s, value: "ann"`, people)
	d.change(`kind: DESCRIPTION, of: %s, value: "Staff"`, people)
	d.change(`kind: DESCRIPTION, of: %s, value: "Key, see postgres://ann:s3cret@db"`, dbRef("people#ID"))
	d.send(d.intake, fmt.Sprintf(reported, "new"))
	d.want(facts, `"description":"Staff","owners":["ann"],"columns":{"nodes":[{"description":"Key, see postgres://ann:***@db"},{"description":null}]}`)
	d.want(`{ node(of: `+dbRef("people#id")+`) { description owners } }`, `***@db","owners":["ann"]`)
	d.want(`{ search(query: "", owner: "ann") { nodes { name } } }`, `"people"`)
	d.change(`kind: DESCRIPTION, action: REMOVE, of: %s`, people)
	d.want(facts, `"description":null,"owners"`)
	d.change(`kind: DESCRIPTION, action: WITHDRAW, of: %s`, people)
	d.change(`kind: OWNER, action: WITHDRAW, of: %s, value: "Ann"`, people)
	d.await(facts, `"description":"new","owners":["hr"]`)

	// An owner outranks that of a task, and does not keep the task alive.
	const job = `{namespace: "jobs", name: "totals"}`
	d.change(`kind: OWNER, of: %s, value: "bob"`, job)
	d.want(`{ node(of: `+job+`) { owners deletedAt } }`, `{"owners":["bob"],"deletedAt":null}`)
	d.send(d.intake, `{"task": {"namespace": "jobs", "id": "totals", "deleted": true}}`)
	d.await(`{ node(of: `+job+`) { deletedAt } }`, `"deletedAt":"`)

	d.want(`mutation { declare(changes: [{kind: OWNER, of: `+people+`, value: "eve"}, {kind: FLOW, of: `+people+`}]) { position } }`, "changes[1].from: ")
	d.want(facts, `"owners":["hr"]`)
}

func TestDeclarations(t *testing.T) {
	file, tokens := tokensForRoles(t)
	serve := func(t *testing.T, c RegionConfig) declarer {
		c.ServeGateways, c.Tokens = false, file
		_, url := runRegion(t, c)
		return declarer{person{t, http.DefaultClient, tokens["editor"]}, url, url}
	}
	c := regionConfigForTest(t)
	t.Run("serve", func(t *testing.T) {
		d := serve(t, c)
		d.checkFlows()
		d.checkFacts()
		d.flow("REMOVE", "rates", "totals")
		d.token = tokens["reader"]
		d.want(`mutation { declare(changes: []) { position } }`, "FORBIDDEN")
	})
	t.Run("after_restart", func(t *testing.T) {
		d := serve(t, c)
		d.wantNeighbours("totals", "", "[fees]")
		d.want(`{ node(of: `+dbRef("people")+`) { owners } }`, `["hr"]`)
		d.send(d.intake, runOf("third", "", "", "db totals", "db rates", "db taxes"))
		d.awaitNeighbours("totals", "[fees taxes]")
	})
	t.Run("nebula", func(t *testing.T) {
		nebula, err := nebulatest.Start(nebulatest.Options{})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(nebula.Close)
		c := regionConfigForTest(t)
		c.Store, c.Init = "nebula://"+nebula.Addr()+"/test?partitions=2", true
		d := serve(t, c)
		d.checkFlows()
		d.checkFacts()
	})
	t.Run("hubs_and_aliases", func(t *testing.T) {
		d := serve(t, regionConfigForTest(t))
		d.send(d.intake, strings.Replace(runOf("all", "", "", "db x", "db a", "db b"), `"outputs": [`, `"outputs": [`+datasetJSON("db y")+",", 1))
		d.flow("REMOVE", "a", "x")
		d.wantNeighbours("x", "", "[b]")
		d.wantNeighbours("a", "", "[y]")
		d.send(d.intake, runOf("files", "", "", "s3://lake x", "s3://lake a", "db c"))
		d.send(d.intake, runOf("link", "", "", "s3://lake x"+symlinkTo("db x"), "s3://lake a"+symlinkTo("db a")))
		d.awaitNeighbours("x", "[b c]")
		// The declaration was made under a name that is now an alias.
		d.send(d.intake, runOf("new", "", "", "db z", "db d"))
		d.want(fmt.Sprintf(`mutation { setAlias(from: {region: %q, namespace: "db", name: "x"}, to: {region: %[1]q, namespace: "db", name: "z"}) { changed } }`, c.Region), "true")
		d.awaitNeighbours("z", "[b c d]")
		d.flow("WITHDRAW", "a", "z")
		d.wantNeighbours("z", "", "[a b c d]")
	})
	t.Run("gateway", func(t *testing.T) {
		d, intake := declarerAtGateway(t, file, tokens["editor"])
		d.checkFlows()
		d.checkFacts()
		// Both regions report the flow, and the one whose name the table has reports an owner.
		d.send(intake["eu"], eventOf("copy", "rates", "totals"))
		d.send(intake["eu"], `{"dataStore": {"namespace": "db", "name": "totals", "owners": ["eu"]}}`)
		d.await(`{ node(of: `+dbRef("totals")+`) { owners } }`, `["eu"]`)
		d.flow("REMOVE", "rates", "totals")
		d.wantNeighbours("totals", "", "[fees]")
		d.want(`{ node(of: `+dbRef("totals")+`) { declarations { from { name } } } }`, `[{"from":{"name":"rates"}},{"from":{"name":"orders"}}]`)
		declarer{d.person, "", intake["us"]}.change(`kind: OWNER, of: %s, value: "ann"`, dbRef("totals"))
		d.await(`{ node(of: `+dbRef("totals")+`) { owners } }`, `["ann"]`)

		d.send(intake["eu"], runOf("east", "", "", "east b", "east a"))
		d.send(intake["us"], runOf("west", "", "", "west b", "west a"))
		const across = `mutation { declare(changes: {kind: FLOW, from: {namespace: "east", name: "b"}, of: %s}) { position } }`
		d.await(fmt.Sprintf(across, `{namespace: "west", name: "a"}`), "no region has names for both")
		d.want(fmt.Sprintf(across, dbRef("people")), `"position":"eu@`)
		d.wantNeighbours("people", "", "[b]")
	})
}

// declarerAtGateway starts a gateway and the regions eu and us, whose URLs it returns. The namespace db belongs to eu, and the
// declarer's events go to us.
func declarerAtGateway(t *testing.T, tokens, token string, change ...func(*RegionConfig)) (declarer, map[string]string) {
	c := gatewayConfigForTest(t)
	c.Name, c.Cluster, c.Tokens, c.Listen = "g", "cluster", tokens, freeAddress(t)
	c.First.List = []catalog.Peer{{Name: c.Name, Address: c.Raft, URL: "http://" + c.Listen}}
	g := &Gateway{Config: c, Logger: slog.New(slog.DiscardHandler)}
	if err := g.Open(); err != nil {
		t.Fatal(err)
	}
	d, intake := declarer{person: person{t, http.DefaultClient, token}, url: running(t, g.Run)}, map[string]string{}
	for _, name := range []string{"eu", "us"} {
		c := regionConfigForTest(t)
		c.Region, c.Cluster, c.Tokens = name, "cluster", tokens
		for _, f := range change {
			f(&c)
		}
		_, intake[name] = runRegion(t, c)
		d.await(fmt.Sprintf(`mutation { setRegion(name: %q, addresses: [%q]) { changed } }`, name, strings.TrimPrefix(intake[name], "http://")), `"changed":`)
	}
	d.await(`mutation { setNamespaceRule(namespace: "db", region: "eu") { changed } }`, `"changed":`)
	d.intake = intake["us"]
	return d, intake
}
