package platformtest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"headwater/internal/testkit/longtest"
)

// truth is the picture after the last night.
var truth = picture{
	"stage.trips": {
		[]string{"ferry.stage.line.trips DBT[team-dbt]"},
		[]string{"app.trips#fare > stage.trips#fare", "app.trips#id > stage.trips#id", "app.trips#toll > stage.trips#toll"}, nights,
	},
	"mart.fares": {
		[]string{"ferry.mart.line.fares DBT[team-dbt]"},
		[]string{"stage.trips#fare > mart.fares#net", "stage.trips#id > mart.fares#id"}, nights,
	},
	"dev.fares": {
		[]string{"ferry.dev.line.fares DBT[]"},
		[]string{"stage.trips#fare > dev.fares#net", "stage.trips#id > dev.fares#id", "stage.trips#toll > dev.fares#net"}, nights,
	},
	"crm.people": {[]string{"cron/export.sql SQL[team-cron]"}, []string{"app.riders#phone > crm.people#contact"}, nights},
	"books.entries": {
		[]string{"books.book_fares AIRFLOW[team-airflow]", "books.book_tolls AIRFLOW[team-airflow]", "cron/refunds.sql SQL[team-cron]"},
		[]string{"app.trips#toll > books.entries#amount", "mart.fares#net > books.entries#amount"}, 3 * nights,
	},
}

func TestAllSourcesShowEachJobOnce(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	s.inOrder(p, allSources, 0, nights)
	if diff := cmp.Diff(truth, draw(t, s.url, p, "")); diff != "" {
		t.Error(diff)
	}
	// A view of the past reads rows, and not the flows in memory.
	if diff := cmp.Diff(truth, draw(t, s.url, p, fmt.Sprintf("asOf: %q", time.Now().Format(time.RFC3339Nano)))); diff != "" {
		t.Error("as of now:", diff)
	}
	checkOldNames(t, s.url, p)
	if rows := findings(t, s.url, "drift"); len(rows) > 0 {
		t.Errorf("a platform that agrees has drift: %q", rows)
	}
}

func checkOldNames(t *testing.T, url string, p platform) {
	t.Helper()
	for _, old := range [][2]string{{"repo-" + p.host(), "models/trips.sql"}, {p.namespace, "ferry.stage.trips (view)"}, {p.namespace, "VIEW ferry.stage.trips"}} {
		a := ask[struct {
			Node    struct{ Name, SQL string }
			Lineage struct{ Root named }
		}](t, url, `query { node(of: {namespace: %[1]q, name: %[2]q}) { name ... on Process { sql } }
			lineage(of: {namespace: %[1]q, name: %[2]q}) { root { name } } }`, old[0], old[1])
		if a.Node.Name != "ferry.stage.line.trips" || a.Lineage.Root.Name != a.Node.Name || a.Node.SQL != "select * from app.trips" {
			t.Errorf("%s resolves to %+v", old, a)
		}
	}
}

// subset returns some sources, at least one.
func subset(r *rand.Rand) (sources []string) {
	for len(sources) == 0 {
		sources = slices.DeleteFunc(slices.Clone(allSources), func(string) bool { return r.IntN(3) == 0 })
	}
	return sources
}

// shuffled returns what some sources send, in any order and partly twice. Listings of one source keep their order.
func shuffled(r *rand.Rand, p platform, sources []string) (requests []request) {
	var queues [][]request
	for _, source := range sources {
		var queue []request
		for night := range nights {
			for range 1 + r.IntN(4)/3 {
				queue = append(queue, p.report(source, night))
			}
		}
		if !isListing(source) {
			r.Shuffle(len(queue), func(i, j int) { queue[i], queue[j] = queue[j], queue[i] })
		}
		queues = append(queues, queue)
	}
	for len(queues) > 0 {
		i := r.IntN(len(queues))
		requests, queues[i] = append(requests, queues[i][0]), queues[i][1:]
		queues = slices.DeleteFunc(queues, func(q []request) bool { return len(q) == 0 })
	}
	return requests
}

func TestLaws(t *testing.T) {
	for seed := range uint64(longtest.Sizes(40, 6, 3)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			r, p := rand.New(rand.NewPCG(seed, 41)), newPlatform("db")
			sources, s := subset(r), newSite(t)
			t.Log(sources)
			s.inOrder(p, sources, 0, nights)
			want := draw(t, s.url, p, "")
			checkNoWorse(t, want, sources)
			checkRepeating(t, s, p, sources)
			checkSilence(t, s, p, want)

			other := newSite(t)
			for _, request := range shuffled(r, p, sources) {
				if other.send(request); r.IntN(12) == 0 {
					other.restart()
				}
			}
			other.settle()
			if diff := cmp.Diff(want, draw(t, other.url, p, "")); diff != "" {
				t.Error("in another order:", diff)
			}
		})
	}
}

// checkRepeating checks that a source which reports the same again changes nothing.
func checkRepeating(t *testing.T, s *site, p platform, sources []string) {
	t.Helper()
	before := s.settle()
	for _, source := range sources {
		if s.send(p.report(source, nights-1)); s.settle() != before {
			t.Fatalf("repeating the %s changes the graph", source)
		}
	}
}

// checkNoWorse checks that some sources show no twin, and no flow that has ended.
func checkNoWorse(t *testing.T, got picture, sources []string) {
	t.Helper()
	knowsDeletions := slices.ContainsFunc(sources, func(source string) bool { return source != events })
	for name, table := range got {
		want, exists := truth[name]
		switch {
		case !exists && (name != "mart.tolls" || knowsDeletions):
			t.Errorf("%s is written by %s", name, table.Writers)
		case !exists:
		case len(table.Writers) > len(want.Writers) || table.Runs > want.Runs:
			t.Errorf("%s has the writers %s, with %d runs", name, table.Writers, table.Runs)
		case slices.Contains(sources, repository) && len(table.Writers) < len(want.Writers):
			t.Errorf("jobs that only share %s are joined: %s", name, table.Writers)
		}
		for _, flow := range table.Flows {
			if from, _, _ := strings.Cut(flow, " "); exists && !slices.Contains(want.Flows, flow) && !strings.HasSuffix(from, "#") {
				t.Errorf("%s is not true", flow)
			}
		}
	}
}

// checkSilence checks that reports without lineage take none away.
func checkSilence(t *testing.T, s *site, p platform, want picture) {
	t.Helper()
	for i, j := range jobs {
		if j.tool == "cron" || j.deleted {
			continue
		}
		described := p.event(nights, i, "", "test", time.Now())
		described["job"].(object)["facets"] = object{"documentation": object{"description": "Something."}}
		for _, member := range []string{"eventType", "run", "inputs", "outputs"} {
			delete(described, member)
		}
		s.send(batch(described))
	}
	s.settle()
	if diff := cmp.Diff(want, draw(t, s.url, p, "")); diff != "" {
		t.Error("after events without lineage:", diff)
	}
}

func TestThreeRegionsAnswerAsOneServer(t *testing.T) {
	t.Parallel()
	g := newGateway(t)
	url := g.url
	r, alone := rand.New(rand.NewPCG(7, 41)), newSite(t)
	for i, name := range []string{"eu", "us", "ap"} {
		s, p, sources := g.addRegion(name), newPlatform(name), allSources
		if i > 0 {
			sources = subset(r)
		}
		s.send(shuffled(r, p, sources)...)
		s.settle()
		alone.inOrder(p, sources, 0, nights)
		want := draw(t, alone.url, p, "")
		until(t, func() string { return cmp.Diff(want, draw(t, url, p, "")) })
	}
	checkOldNames(t, url, newPlatform("eu"))
}
