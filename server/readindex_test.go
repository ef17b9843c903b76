package server

import (
	"fmt"
	"strings"
	"testing"
)

func (c *policyCluster) hasGateway() bool { return c.regions["eu"] != c.url }

// warmFully repeats a query until a hit reads nothing again. A server that runs alone reads runs on every hit.
func (c *policyCluster) warmFully(who, query string) {
	c.t.Helper()
	if !c.hasGateway() {
		c.warm(who, query)
		return
	}
	untilAnswered(c.t, "true 0", func() string {
		before := c.answerCount("rechecked_total")
		_, cached := c.askCached(who, query)
		return fmt.Sprint(cached, c.answerCount("rechecked_total")-before)
	})
}

func TestHitsShowWhatRegionsHaveApplied(t *testing.T) {
	t.Parallel()
	forEachDeployment(t, func(t *testing.T, cluster *policyCluster) {
		c := newChanger(cluster, 0)
		const symlink = `"symlinks": {"identifiers": [{"namespace": "db", "name": "shop.copy", "type": "TABLE"}]}`
		c.run("eu", "j0", "shop.orders", "shop.fees", "", symlink)
		c.run("eu", "other", "shop.orders", "shop.copy", "", "")
		c.settle()
		table := `{ node(of: ` + dbRef("shop.fees") + `) { ... on DataStore { partitions { nodes { name } } } } }`
		for _, who := range []string{"admin", "reader"} {
			for _, step := range []struct {
				query  string
				change func()
			}{
				{table, func() { c.run("eu", "j0", "shop.orders", "shop.fees", "", symlink) }},
				{table, func() { c.run("eu", "other", "shop.orders", "shop.copy", "", "") }},
				{
					`{ node(of: {namespace: "jobs", name: "j1"}) { ... on Process { lastRun { startedAt } } } }`,
					func() { c.run("us", "j1", "shop.fees", "shop.items", "", "") },
				},
				{`{ usage(of: ` + dbRef("shop.orders") + `) { reads } }`, func() { c.logRead("shop.orders") }},
			} {
				c.warmFully(who, step.query)
				before := c.ask(who, step.query)
				step.change()
				if after := c.ask(who, step.query); after == before {
					t.Errorf("%s: %s\nis still %s", who, step.query, after)
				}
				c.settle()
			}
		}

		// Another job's run costs a gateway no read.
		c.warmFully("reader", table)
		c.run("eu", "j2", "shop.users", "shop.carts", "", "")
		before := c.answerCount("rechecked_total")
		_, cached := c.askCached("reader", table)
		if isReread := c.answerCount("rechecked_total") != before; !cached || isReread && c.hasGateway() {
			t.Errorf("cached: %t, read again: %t", cached, isReread)
		}

		// An impact shows the runs of the jobs to fix, and of no others.
		fixes := `{ impact(of: ` + dbRef("shop.fees") + `, change: DROP) { fixes { needs { lastUsedAt } } } }`
		c.settle()
		c.warmFully("reader", fixes)
		shown := c.ask("reader", fixes)
		c.run("us", "j1", "shop.fees", "shop.items", "", "")
		if after := c.ask("reader", fixes); after == shown {
			t.Errorf("the fixes are still %s", after)
		}
		c.settle()

		// A restriction takes effect as soon as the region has applied it.
		lineage := `{ lineage(of: ` + dbRef("shop.orders") + `) { nodes { node { name } } } }`
		c.warmFully("reader", lineage)
		c.run("us", "tagger", "far.x", "shop.items", "", `"tags": {"tags": [{"key": "pii"}]}`)
		if answer := c.ask("reader", lineage); strings.Contains(answer, "shop.items") {
			t.Errorf("the table is still shown: %s", answer)
		}
	})
}
