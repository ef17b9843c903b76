package server

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"headwater/internal/testkit/longtest"
)

// answerCount returns a metric of the server that answers queries, by what follows headwater_answers_.
func (c *policyCluster) answerCount(name string) int {
	_, text := c.request("admin", http.MethodGet, c.url+"/metrics")
	_, rest, _ := strings.Cut(text, "\nheadwater_answers_"+name+" ")
	value, _, _ := strings.Cut(rest, "\n")
	n, _ := strconv.Atoi(value)
	return n
}

// settle waits until all events have had their consequences.
func (c *policyCluster) settle() {
	c.t.Helper()
	status, answer := c.as("admin").post(c.url+"/graphql?wait=settled", `{"query": "{ regions { name } }"}`)
	if status != http.StatusOK {
		c.t.Fatal(status, answer)
	}
}

// askCached returns an answer, and whether it has come from the cache.
func (c *policyCluster) askCached(who, query string) (string, bool) {
	before := c.answerCount("cached_total")
	return c.ask(who, query), c.answerCount("cached_total") > before
}

// warm repeats a query until it is answered from the cache.
func (c *policyCluster) warm(who, query string) {
	c.t.Helper()
	untilAnswered(c.t, "cached: true", func() string {
		answer, cached := c.askCached(who, query)
		return fmt.Sprintln("cached:", cached, query, answer)
	})
}

// cacheableQueries returns queries about a table with the columns a and b, another table, and a job.
func cacheableQueries(table, other, job string) []string {
	const (
		node   = `{ id name restricted deletedAt owners tags { name from } notices { text } hiddenBy { reason } }`
		doubts = `certain doubts { kind message nodes { name } }`
	)
	_, short, _ := strings.Cut(table, ".")
	of := "of: " + dbRef(table)
	return []string{
		`{ lineage(` + of + `, depth: 2) { nodes { node ` + node + ` } ` + doubts + `
			edges { from to activity lastRunAt sources { process { name } since authority expression } } } }`,
		`{ lineage(` + of + `) { nodes { node { id } } } }`,
		`{ lineage(of: {name: "` + short + `"}, granularity: COLUMN, depth: 1) { nodes { node { id name } } } }`,
		`{ x: node(` + of + `) { ...F } ... on Query { y: node(of: ` + dbRef(other) + `) { ...F } } }
			fragment F on DataStore { aliases facets columns { nodes { path tags { name } notices { text } } }
				partitions { nodes { name } } producers { name } }`,
		`{ node(of: {namespace: "jobs", name: "` + job + `"}) { ... on Process { sql activity lastRun { startedAt }
			variants { lastSeen } } } }`,
		`{ impact(` + of + `) {
			affected { node { name } effect priority lastRunAt usage { reads } } ` + doubts + ` } }`,
		`{ impact(` + of + `, change: DROP) { fixes { node { name } needs { file lastUsedAt } } } }`,
		`{ sqlChain(` + of + `) { steps { sql column } ` + doubts + ` } }`,
		`{ paths(from: ` + dbRef(table) + `, to: ` + dbRef(other) + `) { paths ` + doubts + ` } }`,
		`{ search(query: "` + short + `") { nodes { id name } similar { name } totalCount } }`,
		`{ search(query: "about ` + short + `") { nodes { id } } }`,
		`{ search(query: "` + short + `", tag: "pii") { nodes { id } } }`,
		`{ nodes(of: [` + dbRef(other) + `, {name: "` + short + `"}, {name: "refunds"}]) {
			results { node { id name } error { code message candidates } } } }`,
		`{ combinedLineage(of: [` + dbRef(table) + dbRef(other) + `], depth: 1) {
			nodes { node { id } } ` + doubts + ` } }`,
		`{ reaches(pairs: [{from: ` + dbRef(table) + `, to: ` + dbRef(other) + `},
			{from: ` + dbRef(other) + `, to: ` + dbRef(table) + `}]) { answer distance doubts { message } } }`,
		`{ usage(` + of + `) { reads logged } }`,
	}
}

// A changer makes changes to a small platform.
type changer struct {
	*policyCluster
	random *rand.Rand
	runs   int
}

func (c *changer) pick(list ...string) string { return list[c.random.IntN(len(list))] }

func (c *changer) table() string {
	schema := c.pick("shop.", "shop.", "shop.", "shop.", "shop.", "shop.", "mart.")
	return schema + c.pick("orders", "users", "fees", "items", "carts", "stock", "visits", "refunds")
}

// run reports a run that copies a table. sql and facets, which are those of the output, may be empty.
func (c *changer) run(region, job, from, to, sql, facets string) {
	c.runs++
	if sql == "" {
		sql = "insert into " + to + " (a, b) select a, b from " + from
	}
	c.as("admin").send(c.regions[region], fmt.Sprintf(`{"eventType": "COMPLETE", "eventTime": %q,
		"run": {"runId": "r%d"}, "job": {"namespace": "jobs", "name": %q, "facets": {"sql": {"query": %q}}},
		"inputs": [{"namespace": "db", "name": %q}], "outputs": [{"namespace": "db", "name": %q, "facets": {%s},
		"outputFacets": {"subset": {"outputCondition": {"partitions": [{"dimensions": {"n": "%[2]d"}}]}}}}]}`,
		anHourAgo.Add(time.Duration(c.runs)*time.Second).Format(time.RFC3339), c.runs, job, sql, from, to, facets))
}

// breakTask gives a task a script that mentions a table and can't be parsed.
func (c *changer) breakTask(table string) {
	c.as("admin").send(c.regions["us"], `{"task": {"namespace": "jobs", "id": "unparsed", "type": "unheard-of",
		"servers": ["db"], "config": "run('select a from `+table+`')"}}`)
}

// mutate calls a mutation, which may be refused.
func (c *changer) mutate(call string) {
	if answer := c.ask("admin", "mutation { "+call+" { __typename } }"); strings.Contains(answer, "GRAPHQL_") {
		c.t.Fatal(call, answer)
	}
}

func (c *changer) logRead(table string) {
	c.runs++
	log := queryLog(c.runs, "ann: select a from "+table)
	c.as("admin").post(c.regions["eu"]+"/api/v1/logs/queries?wait=applied&namespace=db", log)
}

// change makes a random change, and describes it.
func (c *changer) change() string {
	job, from, to := c.random.IntN(8), c.table(), c.table()
	switch n := c.random.IntN(12); {
	case n == 0:
		c.logRead(to)
		return "a read of " + to
	case n == 1:
		c.run("eu", "j0", "shop.orders", "shop.fees", "", "")
		return "the usual run"
	case n == 2:
		c.breakTask(to)
		return "a doubt about " + to
	case n < 7:
		sql := c.pick("", "", "", "insert into "+to+" select from from "+c.table())
		facets := c.pick("", `"size": {"rows": 1}`, `"documentation": {"description": "About `+c.table()+`"}`,
			`"schema": {"fields": [{"name": "a"}, {"name": "orders"}]}`,
			`"tags": {"tags": [{"key": "pii", "field": "a"}]}`,
			`"symlinks": {"identifiers": [{"namespace": "db", "name": "`+c.table()+`", "type": "TABLE"}]}`,
			`"lifecycleStateChange": {"lifecycleStateChange": "DROP"}`)
		c.run([]string{"eu", "us"}[job%2], fmt.Sprint("j", job), from, to, sql, facets)
		return fmt.Sprintln("a run of job", job, from, to, sql, facets)
	}
	tag, regional := c.pick(`"pii"`, `"secret"`), `{region: "eu", namespace: "db", name: %q}`
	call := c.pick(
		`setPolicy(tag: `+tag+`, groups: `+c.pick(`"privacy"`, `"others"`)+`)`, `removePolicy(tag: "secret")`,
		`declare(changes: {kind: TAG, of: `+dbRef(to+c.pick("", "#a", "#b"))+`, value: `+tag+`})`,
		`declare(changes: {kind: TAG, action: REMOVE, of: `+dbRef(to+c.pick("", "#a"))+`, value: `+tag+`})`,
		`declare(changes: {kind: OWNER, of: `+dbRef(to)+`, value: "ann"})`,
		fmt.Sprintf(`setAlias(from: `+regional+`, to: `+regional+`)`, from, to),
		fmt.Sprintf(`removeAlias(from: `+regional+`)`, from),
		`setFilter(name: "f", match: {name: "`+to+`"}, reason: "`+from+`", owner: "ann")`,
		`setNotice(name: "n", match: {name: "`+to+`"}, text: "`+from+`", owner: "ann")`,
		`setDeadline(name: "d", of: `+dbRef(to)+`, priority: "P1")`,
	)
	c.mutate(call)
	return call
}

// newChanger begins a platform whose reader is restricted.
func newChanger(cluster *policyCluster, seed uint64) *changer {
	c := &changer{policyCluster: cluster, random: rand.New(rand.NewPCG(seed, 0))}
	c.as("admin").want(defineTags, `"changed":true`)
	c.mutate(`setPolicy(tag: "pii", groups: "privacy")`)
	c.run("eu", "j0", "shop.orders", "shop.fees", "", "")
	c.run("us", "j1", "shop.fees", "shop.items", "", "")
	c.run("eu", "j2", "shop.users", "shop.carts", "", "")
	c.settle()
	return c
}

// transient matches what an answer has only while the server is at work.
var transient = regexp.MustCompile(`"PENDING"|"pending"|"GAP"|"UNAVAILABLE"`)

func TestCachedAnswersEqualComputedOnes(t *testing.T) {
	longtest.SkipShortRace(t)
	t.Parallel()
	queries := append(cacheableQueries("shop.orders", "shop.items", "j0"),
		cacheableQueries("shop.carts", "shop.visits", "j3")...)
	for seed := range longtest.Sizes(8, 2, 1) {
		forEachDeployment(t, func(t *testing.T, cluster *policyCluster) {
			c, asked, unique := newChanger(cluster, uint64(seed)), 0, 0
			compute := func(who, query string) string { // no request before has had this comment
				unique++
				return c.ask(who, fmt.Sprint(query, " # ", unique))
			}
			for step := range longtest.Sizes(60, 40, 15) {
				t.Log(step, c.change())
				c.settle()
				for _, query := range queries {
					for _, who := range []string{"admin", c.pick("reader", "reader", "privacy")} {
						asked++
						before, cached := compute(who, query), c.ask(who, query)
						if cached != before && cached != compute(who, query) && !transient.MatchString(cached+before) {
							t.Fatalf("seed %d, %s: %s\ncached   %s\ncomputed %s", seed, who, query, cached, before)
						}
					}
				}
			}
			if hits := c.answerCount("cached_total"); hits < asked/5 {
				t.Errorf("only %d of %d answers were cached", hits, asked)
			}
		})
	}
}

func TestCachedAnswersOutliveOtherChanges(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, cluster *policyCluster) {
		c, queries := newChanger(cluster, 0), cacheableQueries("shop.orders", "shop.items", "j0")
		readers := []string{"admin", "reader"}
		for _, who := range readers {
			for _, query := range queries {
				c.warm(who, query)
			}
		}
		c.run("us", "new", "far.x", "far.y", "", "")
		c.run("eu", "broken", "far.y", "far.z", "insert into far.z select from from", "")
		c.breakTask("far.x")
		c.run("eu", "link", "far.z", "far.l", "", `"symlinks": {"identifiers": [{"namespace": "db", "name": "far.m"}]}`)
		c.run("eu", "drop", "far.z", "far.d", "", `"lifecycleStateChange": {"lifecycleStateChange": "DROP"}`)
		c.as("admin").change(`kind: TAG, of: %s, value: "pii"`, dbRef("shop.users#a"))
		c.mutate(`flagFlow(kind: WRONG, from: ` + dbRef("shop.users") + `, to: ` + dbRef("shop.carts") + `)`)
		c.settle()
		c.warm("admin", `{ search(query: "far link") { nodes { id } } }`) // settling does not cover the index of words
		for _, who := range readers {
			for _, query := range queries {
				if answer, cached := c.askCached(who, query); !cached {
					t.Errorf("%s: %s\nwas computed again: %s", who, query, answer)
				}
			}
		}

		// A short name is not even searched again for a new table with another name.
		untilAnswered(t, "true 0", func() string {
			c.run("us", "more", "far.x", fmt.Sprint("far.t", c.runs), "", "")
			c.settle()
			before := c.answerCount("rechecked_total")
			_, cached := c.askCached("admin", `{ node(of: {name: "orders"}) { id } }`)
			return fmt.Sprint(cached, c.answerCount("rechecked_total")-before)
		})
	})
}

func TestCachedLineageOfAJobLastsUntilItGainsAChild(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		send := func(job, facets string) {
			const event = `{"eventType": "COMPLETE", "eventTime": "2026-01-01T00:00:00Z",
				"run": {"runId": %[1]q, "facets": {%[2]s}}, "job": {"namespace": "etl", "name": %[1]q},
				"outputs": [{"namespace": "db", "name": "of_%[1]s"}]}`
			c.as("admin").send(c.regions["eu"], fmt.Sprintf(event, job, facets))
			c.settle()
		}
		const query = `{ impact(of: {namespace: "etl", name: "nightly"}) { affected { node { name } } } }`
		send("nightly", "")
		c.warm("admin", query)
		send("other", "")
		if answer, cached := c.askCached("admin", query); !cached {
			t.Errorf("it was computed again: %s", answer)
		}
		send("step", `"parent": {"run": {"runId": "nightly"}, "job": {"namespace": "etl", "name": "nightly"}}`)
		c.as("admin").want(query, "of_step")
	})
}

func TestCachedAnswersNoticeWhatWasAbsent(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, cluster *policyCluster) {
		c := newChanger(cluster, 0)
		for i, step := range []struct{ query, table, want, reason string }{
			{`{ node(of: {name: "carts"}) { id } }`, "mart.carts", "AMBIGUOUS", "error"},
			{`{ node(of: {name: "stock"}) { name } }`, "mart.stock", "mart.stock", "matches_changed"},
			{`{ search(query: "visits daily") { nodes { name } } }`, "daily_visit", "daily_visit", "matches_changed"},
			{`{ node(of: ` + dbRef("late") + `) { name } }`, "late", "late", "graph_changed"},
			{`{ impact(of: ` + dbRef("shop.items") + `) { certain } }`, "", "false", "doubts_changed"},
		} {
			c.warm("admin", step.query)
			metric := `computed_total{reason="` + step.reason + `"}`
			before := c.answerCount(metric)
			if step.table == "" {
				c.breakTask("shop.items")
			} else {
				c.run("us", fmt.Sprint("new", i), "far.x", step.table, "", "")
			}
			c.settle()
			c.as("admin").want(step.query, step.want)
			if c.answerCount(metric) != before+1 {
				t.Errorf("%s is not counted as %s", step.query, step.reason)
			}
		}
	})
}

func TestCachedAnswerNoticesABorderWithoutARule(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, c *policyCluster) {
		const query = `{ lineage(of: {name: "source"}, depth: 9) { nodes { node { name } } doubts { kind } } }`
		send := func(region, from, to string) {
			event := strings.ReplaceAll(eventOf("make_"+to, from, to), `"db"`, `"hive://lake.example.com:9083"`)
			c.as("admin").send(c.regions[region], event)
			c.settle()
		}
		send("eu", "source", "shared")
		send("us", "other", "another")
		c.warm("admin", query)
		before := c.ask("admin", query)

		send("us", "shared", "target")
		if after := c.ask("admin", query); after == before || after != c.ask("admin", query+" # computed") {
			t.Errorf("before: %s\nafter: %s", before, after)
		}
	})
}

func TestETag(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, cluster *policyCluster) {
		c := newChanger(cluster, 0)
		get := func(who, query, known string, want int) http.Header {
			t.Helper()
			address := c.url + "/graphql?query=" + url.QueryEscape(query)
			r, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
			r.Header = http.Header{"Authorization": {"Bearer " + c.tokens[who]}, "If-None-Match": {known}}
			response, err := http.DefaultClient.Do(r)
			if err != nil || response.Body.Close() != nil || response.StatusCode != want {
				t.Fatalf("%s with %s: got %v, %v; want %d", who, known, response, err, want)
			}
			return response.Header
		}
		query := `{ lineage(of: {name: "orders"}) { nodes { node { name } } } }`
		tag := get("reader", query, "", http.StatusOK).Get("ETag")
		h := get("reader", query, `"other", `+tag, http.StatusNotModified)
		if h.Get("ETag") != tag || h.Get("Cache-Control") != "private, no-cache" ||
			!strings.Contains(strings.Join(h.Values("Vary"), ","), "Authorization, Cookie") {
			t.Errorf("the headers are %v", h)
		}
		get("nobody", query, tag, http.StatusUnauthorized)

		c.as("admin").change(`kind: TAG, of: %s, value: "pii"`, dbRef("shop.items"))
		get("reader", query, tag, http.StatusOK)
		get("admin", query, tag, http.StatusNotModified)

		h = get("reader", `{ lineage(of: {name: "unknown"}) { complete } }`, "*", http.StatusOK)
		if h.Get("ETag") != "" || h.Get("Cache-Control") != "no-store" {
			t.Errorf("an error has the headers %v", h)
		}
	})
}
