package platformtest

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"headwater/gateway/feed"
	"headwater/gateway/reports"
	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/servertest"
	"headwater/region/cdc"
)

// A surveyor computes the reports drift and connections, and counts the nodes whose contributions they read.
type surveyor struct {
	*reports.Service
	feed *feed.Feed
	read atomic.Int64
}

func newSurveyor(t *testing.T, f *feed.Feed, definitions []reports.Definition) *surveyor {
	s := &surveyor{feed: f}
	sources := reports.Sources{Scan: f.Snapshot, Reader: s, Log: slog.New(slog.DiscardHandler)}
	s.Service = reports.New(sources, definitions)
	t.Cleanup(s.Close)
	return s
}

func (s *surveyor) View(ctx context.Context, at view.At) (view.View, error) {
	g, err := s.feed.Graph()
	if err != nil {
		return nil, err
	}
	v, err := g.Reader.View(ctx, at)
	return countingView{v, &s.read}, err
}

type countingView struct {
	view.View
	read *atomic.Int64
}

// Marks differ in each call, so that each report takes a new snapshot.
func (v countingView) Marks() map[string]graph.Mark {
	return map[string]graph.Mark{"any": {Revision: lastMark.Add(1)}}
}

var lastMark atomic.Uint64

func (v countingView) Contributions(ctx context.Context, of []graph.ID, f func(plan.Version) error) (
	[]view.Gap, error) {
	v.read.Add(int64(len(of)))
	return v.View.Contributions(ctx, of, f)
}

func (s *surveyor) lines(t *testing.T) (lines []string) {
	for _, d := range s.Definitions() {
		if d.Name != "drift" && d.Name != "connections" {
			continue
		}
		r, _, err := s.Get(t.Context(), &d, nil, "")
		if err != nil {
			return []string{fmt.Sprintf("%p: %v", s, err)} // equal to nothing of another surveyor
		}
		lines = append(lines, fmt.Sprint(r.Summary, r.Notes, r.Gaps), fmt.Sprint(r.Rows))
	}
	return lines
}

// check waits until the reports equal those that read all contributions. It returns for how many nodes s has read them.
func (s *surveyor) check(t *testing.T) int64 {
	t.Helper()
	whole := newSurveyor(t, s.feed, reports.Definitions())
	until(t, func() string { return cmp.Diff(whole.lines(t), s.lines(t)) })
	return s.read.Swap(0)
}

func TestSummariesAreReadOnlyForChanges(t *testing.T) {
	t.Parallel()
	s, p := newSite(t), newPlatform("db")
	node := s.region.Node
	own := feed.Region{Source: cdc.Region{Store: s.region.Store, Node: node}}
	f := &feed.Feed{Graph: func() (*feed.Graph, error) {
		return &feed.Graph{Reader: node, Regions: map[string]feed.Region{s.config.Region: own}}, nil
	}}
	cached := newSurveyor(t, f, reports.CachingDefinitions(f, node.Touched))
	s.inOrder(p, allSources, 0, 2)
	cached.check(t)
	if read := cached.check(t); read != 0 {
		t.Errorf("%d nodes were read without a change", read)
	}

	const statement = "insert into app.b (id) select id from app.a"
	for i, step := range []struct {
		message object
		most    int64
	}{
		{p.described("app.a", "catalog", "text", "ann", []string{"id"}), 1},
		{p.query(p.start, "ann", statement), 2},
		{p.query(p.start.Add(time.Hour), "ann", statement), 1}, // it recurs, which the change stream does not show
		{p.sqlTask("copy", "insert into app.c (id) select id from other.d"), 3},
		{p.described("other.e", "catalog", "text", "ann", []string{"id"}), 2}, // other.d turns out to be missing
	} {
		before := cached.lines(t)
		s.send(batch(step.message))
		s.settle()
		if read := cached.check(t); read > step.most || cmp.Equal(before, cached.lines(t)) {
			t.Errorf("step %d has read %d nodes; want at most %d, and other reports than before", i, read, step.most)
		}
	}
}

func TestSummariesFollowRandomChanges(t *testing.T) {
	t.Parallel()
	r, g, p := rand.New(rand.NewPCG(1, 66)), newGateway(t), newPlatform("db")
	regions := []*site{g.addRegion("eu"), g.addRegion("us")}
	f := &feed.Feed{Graph: g.gateway.Gateway.FeedGraph}
	cached := newSurveyor(t, f, reports.CachingDefinitions(f, nil))
	table := func() string { return fmt.Sprint("app.t", r.IntN(4)) }
	name := func() string {
		return fmt.Sprintf(`{region: %q, namespace: %q, name: "ferry.%s"}`,
			regionNames[r.IntN(2)], p.namespace, table())
	}
	change := func(call string, arguments ...any) { // it may be rejected
		servertest.Ask(t, g.url, "mutation { "+fmt.Sprintf(call, arguments...)+" { changed } }", nil, nil)
	}
	for step := range longtest.Sizes(200, 50, 20) {
		at, now := regions[r.IntN(2)], time.Now()
		columns := []string{"id", "mail", "fare"}[r.IntN(2) : 2+r.IntN(2)]
		statement := fmt.Sprintf("insert into %s (id) select %s from %s", table(), columns[0], table())
		switch r.IntN(15) {
		case 0, 1, 2:
			reporter := []string{"catalog", "catalog", "scan-repo"}[r.IntN(3)]
			at.send(batch(p.described(table(), reporter, "text", fmt.Sprint("team", r.IntN(3)), columns)))
		case 3, 4:
			at.send(batch(p.sqlTask(fmt.Sprint("job", r.IntN(4)), statement)))
		case 5, 6, 7:
			at.send(batch(p.query(now, "ann", statement)))
		case 8:
			at.send(batch(p.query(now, "ann", "drop table "+table())))
		case 9:
			at.send(batch(p.query(now, "ann", fmt.Sprintf("alter table %s rename to t%d", table(), r.IntN(4)))))
		case 10:
			change(`removeAlias(from: %s)`, name())
			change(`setAlias(from: %s, to: %s)`, name(), name())
		case 11:
			rules := []string{`setNamespaceRule(namespace: %q, region: "eu")`, `removeNamespaceRule(namespace: %q)`}
			change(rules[r.IntN(2)], p.namespace)
		default:
			at.send(p.report(allSources[r.IntN(len(allSources))], step/25))
		}
		if step == 30 {
			at.restart()
			g.awaitRegions()
		}
		cached.lines(t) // while the change is spreading
		g.settle()
		cached.check(t)
	}
	until(t, func() string { return cmp.Diff(int64(0), cached.check(t)) })
}
