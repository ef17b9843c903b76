package region

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/testkit/longtest"
	"headwater/region/internal/namer"
)

func (r *testNode) identitiesAt(minute int, tables ...string) []string {
	return identities(columnFlowsAt(r.t, r.store, view.At{AsOf: atMinute(minute)}, tables...))
}

func TestLongHistoryIsTheSameInAnyOrder(t *testing.T) {
	longtest.SkipShortRace(t)
	const runs = 120
	var events []graph.Delta
	for i := range runs {
		sql := fmt.Sprintf("create table t as select a from s%dx where b > %d", i/2, i)
		events = append(events, sqlJob("j", 2*i, sql))
	}
	for name, send := range map[string]func(*testNode){
		"singly":   func(r *testNode) { r.appendEach(events...) },
		"repeated": func(r *testNode) { r.wait(r.append(events...)); r.append(events...) },
		"shuffled": func(r *testNode) {
			for _, i := range rand.New(rand.NewPCG(1, 2)).Perm(runs) {
				r.wait(r.append(events[i]))
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := start(t, vfs.NewMem(), "data", deriving())
			send(r)
			r.settle()
			for i := 0; i < runs; i += 7 {
				source := func(offset int) string { return fmt.Sprintf("s%dx", i/2+offset) }
				got := r.identitiesAt(2*i+1, "t", source(-1), source(0), source(1))
				if !slices.Equal(got, []string{source(0) + ".a>t.a"}) {
					t.Errorf("after run %d: %v", i, got)
				}
			}
		})
	}
}

func TestManyVariantsKeepTheirHistory(t *testing.T) {
	longtest.SkipShortRace(t)
	const variants, day = 32, 24 * 60 // enough for their sum to be stored in pieces
	var tables []string
	var schemas, events, withOutputs []graph.Delta
	for i := range variants {
		tables = append(tables, fmt.Sprintf("s%dx", i), fmt.Sprintf("t%dx", i))
		schemas = append(schemas, schema(tables[2*i], 0, "a"))
	}
	for i := range 3 * variants {
		sql := fmt.Sprintf("create table t%[1]dx as select * from s%[1]dx", i%variants)
		run := sqlJob("copy", i/variants*day+i%variants*2, sql)
		events = append(events, run)
		run.Content.Writes = []graph.Dataset{{Name: table(tables[i%variants*2+1])}}
		withOutputs = append(withOutputs, run)
	}
	for size, events := range map[int][]graph.Delta{1: events, 100: events, 200: withOutputs} {
		r := start(t, vfs.NewMem(), "data", reconciling())
		r.append(schemas...)
		for some := range slices.Chunk(events, size) {
			r.append(some...)
			r.settle()
		}
		r.appendEach(schemaFrom("s3x", day+100, "a", "b"))
		for minute, want := range map[int]int{9: 5, 41: 21, day + 9: variants, 2*day + 9: variants + 1} {
			if got := r.identitiesAt(minute, tables...); len(got) != want {
				t.Errorf("in batches of %d, at minute %d: want %d flows, got %v", size, minute, want, got)
			}
		}
		got := columnFlows(t, r.store, tables...)
		if strings.Count(got, ".a>") != variants || !strings.Contains(got, "t3x.b") {
			t.Errorf("in batches of %d, the present is\n%s", size, got)
		}
	}
}

// A region that has followed a long job run by run must judge it like one that reads all runs at once.
func TestCachedVariantsFollowChangesOfThePast(t *testing.T) {
	longtest.SkipShortRace(t)
	const runs = 70
	hourly := func(hour int, input string) graph.Delta { return job("j", 60*hour, input, "t") }
	linked := hourly(runs, "path")
	linked.Content.Reads[0].Aliases = []graph.Alias{{From: table("path"), To: table("s3x")}}
	for name, c := range map[string]struct {
		change graph.Delta
		want   string
	}{
		"nothing":  {job("other", 0, "a", "b"), "t < s_last"},
		"returned": {hourly(runs, "s3x"), "t < s3x s_last"},
		"late_run": {job("j", 90, "s_again", "t"), "t < s_again s_last"},
		"symlink":  {linked, "t < s3x s_last"},
		"alias":    {namer.AliasDelta(table("s3x"), table("s_again"), atMinute(0).UnixNano()), "t < s_again s_last"},
	} {
		t.Run(name, func(t *testing.T) {
			var events []graph.Delta
			for i := range runs {
				events = append(events, hourly(i, fmt.Sprintf("s%dx", i)))
			}
			events = append(events, c.change, hourly(runs+1, "s_again"), hourly(runs+2, "s_last"))
			for _, size := range []int{1, len(events)} {
				r := start(t, vfs.NewMem(), "data", reconciling())
				for some := range slices.Chunk(slices.Clone(events), size) {
					r.append(some...)
					r.settle()
				}
				if got := r.describe("t", view.At{}); got != c.want {
					t.Errorf("in batches of %d: got %q, want %q", size, got, c.want)
				}
			}
		})
	}
}
