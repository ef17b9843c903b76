package platformtest

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"headwater/internal/testkit/servertest"
	"headwater/server"
)

const scansMetric = "headwater_index_scans_total"

func TestIndexesAreBuiltOnce(t *testing.T) {
	t.Parallel()
	g, p := newGateway(t), newPlatform("db")
	eu, us := g.addRegion("eu"), g.addRegion("us")
	describe := func(at *site, table string) {
		at.send(batch(p.described(table, "catalog", "text", "backend", []string{"mail", "phone"})))
	}
	expect := func(tables int) {
		t.Helper()
		awaitAnswer(t, g.url, fmt.Sprintf("indexing:false totalCount:%d", tables), `{ search(query: "mail app") { totalCount indexing } }`)
		awaitAnswer(t, g.url, fmt.Sprintf("complete:true totalCount:%d", tables), `{ tagged(tag: "pii") { totalCount complete } }`)
	}
	expectScans := func(after string, want int) {
		t.Helper()
		if got := servertest.Metric(t, eu.url, scansMetric) + servertest.Metric(t, us.url, scansMetric); got != want {
			t.Errorf("after %s the regions have made %d scans, want %d", after, got, want)
		}
		if got := servertest.Metric(t, g.url, "headwater_search_index_nodes"); got != 0 {
			t.Errorf("after %s the gateway has an index of %d nodes", after, got)
		}
	}
	describe(eu, "app.riders")
	describe(us, "app.riders")
	mutate(t, g.url, `setTagRules(rules: {name: "mail", tag: "pii", column: "mail"})`)
	mutate(t, g.url, `defineTag(name: "pii")`)
	expect(2)
	expectScans("the first questions", 4)

	mutate(t, g.url, `setNamespaceRule(namespace: %q, region: "eu")`, p.namespace)
	expect(1)
	g.stop()
	describe(us, "app.crew")
	g.start()
	expect(2)
	expectScans("a rule for names and a restart of the gateway", 4)

	eu.restart()
	us.restart()
	describe(eu, "app.guests")
	expect(3)
	expectScans("restarts", 0)

	// A standby gets them with the graph.
	c := server.DefaultStandbyConfig()
	c.Listen, c.Data, c.Region, c.Of = "127.0.0.1:0", t.TempDir(), "eu", eu.config.Listen
	url, stop := run(t, func(ctx context.Context, up func(string)) error {
		return server.RunStandby(ctx, c, slog.New(slog.DiscardHandler), up)
	})
	until(t, func() string {
		if status, text := servertest.Get(t, url+"/readyz"); status != http.StatusOK {
			return text
		}
		return ""
	})
	eu.stop()
	stop()
	eu.config.Data = c.Data
	eu.start()
	expect(3)
	expectScans("a takeover", 0)

	// A damaged file is built again.
	us.stop()
	if err := os.Truncate(filepath.Join(us.config.Data, "graph", "derived-words"), 30); err != nil {
		t.Fatal(err)
	}
	us.start()
	expect(3)
	expectScans("damage", 1)
}

func TestPagesOfWordsHaveEachNodeOnce(t *testing.T) {
	t.Parallel()
	g, p := newGateway(t), newPlatform("db")
	var want, got []string
	for i, at := range []*site{g.addRegion("eu"), g.addRegion("us")} {
		var tables []any
		for n := 200 * i; n < 500+200*i; n++ {
			tables = append(tables, p.described(fmt.Sprint("app.riders_", n), "catalog", "text", "backend", nil))
			want = append(want, fmt.Sprint("ferry.app.riders_", n))
		}
		at.send(batch(tables...))
	}
	mutate(t, g.url, `setNamespaceRule(namespace: %q, region: "eu")`, p.namespace)
	awaitAnswer(t, g.url, "totalCount:700", `{ search(query: "riders app") { totalCount } }`)
	for after, more := "", true; more; {
		page := ask[struct {
			Search struct {
				Nodes    []named
				PageInfo struct {
					EndCursor   string
					HasNextPage bool
				}
			}
		}](t, g.url, `{ search(query: "riders app", first: 90 %s) { nodes { name } pageInfo { endCursor hasNextPage } } }`, after).Search
		for _, n := range page.Nodes {
			got = append(got, n.Name)
		}
		after, more = fmt.Sprintf("after: %q", page.PageInfo.EndCursor), page.PageInfo.HasNextPage
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, slices.Compact(want)) {
		t.Errorf("the pages have %d nodes: %.200s", len(got), strings.Join(got, " "))
	}
}

// No region has both the name that the rule selects and the column.
func TestRuleMatchesAcrossRegions(t *testing.T) {
	t.Parallel()
	g, lake, p := newGateway(t), newPlatform("lake"), newPlatform("db")
	eu, us := g.addRegion("eu"), g.addRegion("us")
	eu.send(batch(p.described("app.riders", "catalog", "text", "backend", nil)))
	us.send(batch(lake.described("raw.people", "catalog", "text", "backend", []string{"mail"})))
	mutate(t, g.url, `setAlias(from: {region: "us", namespace: %q, name: "ferry.raw.people"}, to: {region: "eu", namespace: %q, name: "ferry.app.riders"})`,
		lake.namespace, p.namespace)
	mutate(t, g.url, `setTagRules(rules: {name: "mail", tag: "pii", column: "mail", match: {name: "ferry.app.*"}})`)
	mutate(t, g.url, `defineTag(name: "pii")`)
	awaitAnswer(t, g.url, "totalCount:1", `{ tagged(tag: "pii") { totalCount } }`)
}
