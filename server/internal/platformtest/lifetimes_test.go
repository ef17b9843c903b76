package platformtest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"headwater/internal/testkit/servertest"
	"headwater/server"
)

func TestCopiesInAnotherRegionStayWithTheirSources(t *testing.T) {
	t.Parallel()
	g := newGateway(t)
	eu, us := g.addRegion("eu"), g.addRegion("us")
	for i, change := range []string{
		"create table dw.next as select mail from raw.b; alter table dw.users rename to old; " +
			"alter table dw.next rename to users; drop table dw.old",
		"drop table dw.users; create table dw.users as select mail from raw.b",
		"alter table dw.users drop column mail; alter table dw.users add column mail text; " +
			"insert into dw.users (mail) select mail from raw.b",
	} {
		for _, home := range []string{"eu", "us"} {
			p, hour := newPlatform(fmt.Sprint(home, i)), 0
			mutate(t, g.url, `setNamespaceRule(namespace: %q, region: %q)`, p.namespace, home)
			awaitAnswer(t, g.url, "[map[healthy:true] map[healthy:true]]", `{ regions { healthy } }`)
			run := func(s *site, script string) {
				for statement := range strings.SplitSeq(script, "; ") {
					hour++
					s.send(batch(p.query(p.start.Add(time.Duration(hour)*time.Minute), "ann", statement)))
				}
				servertest.Settle(t, g.url)
			}
			run(eu, "create table dw.users as select id, mail from raw.a")
			run(us, "create table ads.before as select mail from dw.users")
			run(eu, change)
			run(us, "create table ads.later as select mail from dw.users")

			g.expectAt(g.url, "ads.before", `{ lineage(of: {namespace: %q, name: "ferry.raw.a", column: "mail"},
				direction: DOWNSTREAM, granularity: COLUMN, depth: 9) { nodes { node { name } } } }`, p.namespace)
			for copied, source := range map[string]string{"before": "a", "later": "b"} {
				var answer any
				const query = `{ lineage(of: {namespace: %q, name: "ferry.ads.%s", column: "mail"},
					direction: UPSTREAM, granularity: COLUMN, depth: 9) { nodes { node { name } } } }`
				servertest.Ask(t, g.url, fmt.Sprintf(query, p.namespace, copied), nil, &answer)
				text := fmt.Sprint(answer)
				if strings.Count(text, "raw.") != 1 || !strings.Contains(text, "raw."+source) {
					t.Errorf("%s, with the home %s: the copy %s has the sources %s", change, home, copied, text)
				}
			}
		}
	}
}

// copyAcrossRegions copies a table in one region, and replaces it in another. The copy knows it under another name.
func copyAcrossRegions(eu, us *site, p platform, name string) {
	at := func(minute int) time.Time { return p.start.Add(time.Duration(minute) * time.Minute) }
	eu.send(batch(p.query(at(1), "ann", "create table dw.users as select v from raw.a")))
	us.send(batch(p.query(at(2), "ann", "create table ads.before as select v from "+name)))
	eu.send(batch(p.query(at(3), "ann", "drop table dw.users")))
	eu.send(batch(p.query(at(4), "ann", "create table dw.users as select v from raw.b")))
}

func TestCopyInAnotherRegionFollowsAnAliasOfItsTable(t *testing.T) {
	t.Parallel()
	g := newGateway(t)
	eu, us := g.addRegion("eu"), g.addRegion("us")
	for i, name := range []string{"dw.users", "dw.users", "ext.people", "ext.people"} {
		p := newPlatform(fmt.Sprint("db", i))
		const regional = `{region: %q, namespace: %q, name: "ferry.%s"}`
		from, to := fmt.Sprintf(regional, "us", p.namespace, name), fmt.Sprintf(regional, "eu", p.namespace, "dw.users")
		if i%2 == 1 {
			from, to = to, from
		}
		mutate(t, g.url, `setAlias(from: %s, to: %s)`, from, to)
		awaitAnswer(t, g.url, "[map[healthy:true] map[healthy:true]]", `{ regions { healthy } }`)
		copyAcrossRegions(eu, us, p, name)
		servertest.Settle(t, g.url)
		var answer any
		servertest.Ask(t, g.url, fmt.Sprintf(upstreamQuery, p.namespace, "ferry.ads.before"), nil, &answer)
		if text := fmt.Sprint(answer); !strings.Contains(text, "raw.a") || strings.Contains(text, "raw.b") {
			t.Errorf("with an alias from %s to %s, the copy has the sources %s", from, to, text)
		}
	}
}

func TestRegionForgetsEarlierTablesThatLeaveTheBorder(t *testing.T) {
	t.Parallel()
	g, p := newGateway(t), newPlatform("db")
	eu, us := g.addRegion("eu"), g.addRegion("us")
	mutate(t, g.url, `setNamespaceRule(namespace: %q, region: "eu")`, p.namespace)
	awaitAnswer(t, g.url, "[map[healthy:true] map[healthy:true]]", `{ regions { healthy } }`)
	copyAcrossRegions(eu, us, p, "dw.users")
	servertest.Settle(t, g.url)
	g.expectAt(g.url, "ferry.raw.a", upstreamQuery, p.namespace, "ferry.ads.before")

	mutate(t, g.url, `removeNamespaceRule(namespace: %q)`, p.namespace)
	awaitAnswer(t, g.url, "name:ferry.dw.users]", upstreamQuery, p.namespace, "ferry.ads.before")
}

func TestViewsAreDroppedWithTheirTable(t *testing.T) {
	t.Parallel()
	s, p, minute := newSite(t, func(*server.RegionConfig) {}), newPlatform("db"), 0
	run := func(statements ...string) {
		for _, statement := range statements {
			minute++
			s.send(batch(p.query(p.start.Add(time.Duration(minute)*time.Minute), "ann", statement)))
		}
		s.settle()
	}
	const table, inner = "create table dw.t as select a from raw.a", "create view dw.inner_view as select a from dw.t"
	const query = `{ node(of: %s) { deletedAt } }`
	run(table, inner, "create view dw.outer_view as select a from dw.inner_view", "drop table dw.t cascade", table)
	s.expect("deletedAt:2", query, refTo(p.namespace, "ferry.dw.inner_view"))
	run(inner)
	s.expect("deletedAt:<nil>", query, refTo(p.namespace, "ferry.dw.inner_view"))
	s.expect("deletedAt:2", query, refTo(p.namespace, "ferry.dw.outer_view"))
}

func TestLateEventsTakeBackTheDropOfAView(t *testing.T) {
	t.Parallel()
	s := newSite(t, func(*server.RegionConfig) {})
	for i, c := range []struct{ late, want string }{
		{"drop view dw.shown; create table dw.shown as select a from raw.b", "deletedAt:<nil>"},
		{"create or replace view dw.shown as select a from raw.b", "deletedAt:<nil>"},
		{"create or replace view dw.shown as select upper(a) as a from dw.t", "deletedAt:2"},
	} {
		p := newPlatform(fmt.Sprint("db", i))
		run := func(minute int, script string) {
			for statement := range strings.SplitSeq(script, "; ") {
				minute++
				s.send(batch(p.query(p.start.Add(time.Duration(minute)*time.Minute), "ann", statement)))
			}
			s.settle()
		}
		const query = `{ node(of: %s) { deletedAt } }`
		run(0, "create table dw.t as select a from raw.a; create view dw.shown as select a from dw.t")
		run(20, "drop table dw.t cascade")
		s.expect("deletedAt:2", query, refTo(p.namespace, "ferry.dw.shown"))
		run(10, c.late)
		s.expect(c.want, query, refTo(p.namespace, "ferry.dw.shown"))
	}
}

const upstreamQuery = `{ lineage(of: {namespace: %q, name: %q, column: "v"}, direction: UPSTREAM, granularity: COLUMN,
	depth: 99) { nodes { node { name } } } }`

func TestTableKeepsItsSourceThroughManyRebuilds(t *testing.T) {
	t.Parallel()
	s, p := newSite(t, func(*server.RegionConfig) {}), newPlatform("db")
	script := "create table raw.a (v int); create table dw.t as select * from raw.a"
	for i := range 40 {
		script += fmt.Sprintf("; create table dw.next as select * from dw.t; alter table dw.next add column c%d int; "+
			"drop table dw.t; alter table dw.next rename to t", i)
	}
	var queries []any
	for i, statement := range strings.Split(script, "; ") {
		queries = append(queries, p.query(p.start.Add(time.Duration(i)*time.Minute), "ann", statement))
	}
	s.send(batch(queries...))
	s.settle()
	s.expect("ferry.raw.a", upstreamQuery, p.namespace, "ferry.dw.t")
}

// Producers list either the table that a statement names, or its two names as the input and the output.
func TestNightlySwapInSeparateJobs(t *testing.T) {
	t.Parallel()
	s := newSite(t, func(*server.RegionConfig) {})
	for _, listsBoth := range []bool{false, true} {
		p, runs := newPlatform(fmt.Sprint("db", listsBoth)), 0
		run := func(job, sql, input, output string) {
			list := func(name string) (datasets []object) {
				if name != "" {
					datasets = append(datasets, object{"namespace": p.namespace, "name": "ferry.dw." + name})
				}
				return datasets
			}
			if !listsBoth && strings.HasPrefix(sql, "alter") {
				input, output = "", input
			}
			runs++
			s.send(batch(object{
				"eventType": "COMPLETE", "eventTime": p.start.Add(time.Duration(runs) * time.Hour),
				"run": object{"runId": fmt.Sprint(p.namespace, runs)}, "inputs": list(input), "outputs": list(output),
				"job": object{"namespace": p.namespace, "name": job, "facets": object{"sql": object{"query": sql}}},
			}))
			s.settle()
		}
		run("init", "create table dw.live as select v from dw.first", "first", "live")
		previous := "first"
		for _, source := range []string{"usual", "usual", "usual", "other"} {
			run("build", "create table dw.next as select v from dw."+source, source, "next")
			run("clean", "drop table if exists dw.old", "", "old")
			run("retire", "alter table dw.live rename to old", "live", "old")
			run("publish", "alter table dw.next rename to live", "next", "live")
			for table, want := range map[string]string{"live": source, "old": previous} {
				var answer any
				servertest.Ask(t, s.url, fmt.Sprintf(upstreamQuery, p.namespace, "ferry.dw."+table), nil, &answer)
				if text := fmt.Sprint(answer); strings.Count(text, "ferry.dw.") != 2 || !strings.Contains(text, want) {
					t.Errorf("after %d runs, %s has the lineage %s, want only %s", runs, table, text, want)
				}
			}
			previous = source
		}
	}
}
