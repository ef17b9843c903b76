package region

import (
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	rawpebble "github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/nebula"
	"headwater/internal/testkit/nebulatest"
	"headwater/region/log"
)

const minutesPerDay = 24 * 60

func dayOf(day int) time.Time { return time.Date(2026, 3, 1+day, 0, 0, 0, 0, time.UTC) }

// expire does the housekeeping of a day, with retentions of two days.
func (r *testNode) expire(day int) {
	r.t.Helper()
	r.settle()
	ctx, horizon := r.t.Context(), dayOf(day-2)
	if err := errors.Join(r.node.ForgetOnce(ctx, dayOf(day), horizon), r.node.SweepOnce(ctx, horizon)); err != nil {
		r.t.Fatal(err)
	}
	r.settle()
}

func dropOf(name string, minute int) graph.Delta {
	d := schema(name, minute)
	d.Content.Writes[0].Lifecycle = graph.LifecycleDrop
	return d
}

// churn reports a day of a platform that keeps its size, and replaces its names.
func (r *testNode) churn(day int) {
	at, word := day*minutesPerDay, "x"+string(rune('g'+day))
	daily := job("daily", at, "raw", "fees_"+dayOf(day).Format("20060102"))
	daily.Run, daily.Content.Facts.Description = word, word
	once := sqlJob("job_"+word, at+1, fmt.Sprintf("create table out_%s as select c%[1]s from in_%[1]s", word))
	once.Observed = []graph.Observation{
		{Name: table("out_" + word), Facets: []byte(`{"rows":1}`), Partitions: []string{"p=1"}},
		{Name: table("unnamed_" + word), Facets: []byte(`{"rows":1}`)},
	}
	ended := graph.Delta{Subject: once.Subject, Origin: once.Origin, State: graph.Deleting, Time: once.Time + 1e9}
	listed := schema("logs_"+dayOf(day).Format("20060102"), at, "a")
	listed.Origin = "metadata/by-catalog"
	unlisted := graph.Delta{Subject: listed.Subject, Origin: listed.Origin, State: graph.Deleting, Time: ended.Time}
	r.append(daily, schema("in_"+word, at, "c"+word), once, listed)
	r.settle()
	r.append(ended, unlisted, dropOf("in_"+word, at+3))
	if err := r.log.AddDeadLetter(log.DeadLetter{Offset: uint64(day), At: dayOf(day), Delta: ended}); err != nil {
		r.t.Fatal(err)
	}
	r.expire(day)
}

func forgetting() Options {
	o := foldingDates()
	o.Rules.Naming = []NamingRule{{Namespace: table("").Namespace, Prefix: "out_", ToNamespace: "postgres://new:5432"}}
	return o
}

// startOnNebula is start for a store in a stand-in for NebulaGraph. It fills in where the space is.
func startOnNebula(t *testing.T, server *nebulatest.Server, dir string, space nebula.Options, o Options) *testNode {
	space.Addresses, space.User, space.Space, space.Region = []string{server.Addr()}, "root", "test", "eu"
	space.Init, space.Log = true, quietLog
	store, err := nebula.Open(t.Context(), filepath.Join(dir, "graph"), space)
	if err != nil {
		t.Fatal(err)
	}
	r := &testNode{t: t, fs: vfs.Default, dir: dir, store: store.Store}
	r.run(o)
	return r
}

// sizes stops the node, and returns the sizes of its sets and key spaces.
func (r *testNode) sizes() map[string]int {
	n := r.node
	dead, err := r.log.DeadLetters("", 100)
	topology, _ := r.store.FlowStats()
	r.stop()
	sizes := map[string]int{"dead letters": len(dead), "sources": n.derivation.Size()}
	sizes["series"], sizes["ruled names"] = n.names.Sizes()

	db, failed := rawpebble.Open(filepath.Join(r.dir, "graph"), &rawpebble.Options{FS: r.fs, ReadOnly: true})
	if err := errors.Join(err, failed); err != nil {
		r.t.Fatal(err)
	}
	it, err := db.NewIter(nil)
	if err != nil {
		r.t.Fatal(err)
	}
	for it.First(); it.Valid(); it.Next() {
		sizes[string(it.Key()[:1])]++
	}
	if err := errors.Join(it.Close(), db.Close()); err != nil {
		r.t.Fatal(err)
	}
	if nodes := topology.DataStores + topology.Processes; nodes > sizes["n"]*5/4 {
		r.t.Errorf("the topology has %d nodes for %d names", nodes, sizes["n"])
	}

	// Which nodes have a local copy depends on what has been read in the background.
	if sizes["q"] > sizes["n"] {
		r.t.Errorf("there are %d copies for %d names", sizes["q"], sizes["n"])
	}
	delete(sizes, "q")

	// The change log, the stream and the engine's bookkeeping have limits that a test does not reach.
	for _, space := range "zydhr" {
		delete(sizes, string(space))
	}
	return sizes
}

func TestNothingGrows(t *testing.T) {
	firstDay := regexp.MustCompile(`(in|out|job)_xg|2026-?03-?01`)
	for _, engine := range []string{"pebble", "nebula"} {
		t.Run(engine, func(t *testing.T) {
			server, err := nebulatest.Start(nebulatest.Options{})
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(server.Close)
			dir := t.TempDir()
			open := func() *testNode {
				if engine == "nebula" {
					return startOnNebula(t, server, dir, nebula.Options{}, forgetting())
				}
				return start(t, vfs.Default, dir, forgetting())
			}
			after := func(from, to int) map[string]int {
				r := open()
				for day := from; day < to; day++ {
					r.churn(day)
				}
				if got := r.settledTable("fees_{date}").Partitions; len(got) != 2 {
					t.Errorf("got the partitions %v, want those of two days", got)
				}
				sizes := r.sizes()

				// NebulaGraph's rows are deleted by later batches, and not in the first minutes after a restart.
				if engine == "nebula" && from == 0 {
					for _, rows := range []string{"internal_name", "internal_facet", "internal_partition"} {
						left := server.Rows("test", rows)
						if text := strings.Join(left, "\n"); len(left) == 0 || firstDay.MatchString(text) {
							t.Errorf("want rows of %s, but none of the first day:\n%s", rows, text)
						}
					}
				}
				return sizes
			}
			young, old := after(0, 9), after(9, 20)
			for space := range old {
				if old[space] > young[space] {
					t.Errorf("%q has grown from %d to %d", space, young[space], old[space])
				}
			}

			// What has been forgotten can return.
			r := open()
			for day := 20; day < 27; day++ {
				r.expire(day)
			}
			r.append(job("back", 27*minutesPerDay, "in_xz", "out_xz"))
			in, out := r.settledTable("in_xz"), r.settledTable("out_xz")
			if in.ID.IsZero() || in.Deleted != 0 || len(out.Aliases) != 1 || len(out.Observed) != 0 {
				t.Errorf("got %+v and %+v, want new tables, the second with its alias", in, out)
			}
		})
	}
}

func TestForgetKeepsWhatIsNeeded(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", forgetting())
	described, tagged := schema("described", 0, "a"), schema("tagged", 0, "a")
	described.Observed = []graph.Observation{{Name: described.Subject, Facets: []byte(`{"rows":1}`)}}
	tagged.Content.Writes[0].Facts.Tags = []graph.Tag{{Name: "pii"}}
	r.append(described, tagged, dropOf("tagged", 1), dropOf("read", 1), dropOf("gone", 1), dropOf("reused", 1),
		job("reader", 2, "read", "out_a"), job("reader", 3, "read", "out_a"), job("reader", 4, "read", "out_a"))
	r.expire(5)

	// A report arrives between the search for candidates and their task.
	r.append(schema("reused", 5*minutesPerDay, "a"),
		graph.Delta{Task: graph.Forget, Node: table("reused").ID(), Time: dayOf(3).UnixNano()})
	r.expire(6)
	stored := map[string]bool{"tagged": true, "read": true, "reused": true, "out_a": true, "gone": false}
	for name, want := range stored {
		if got := !r.settledTable(name).ID.IsZero(); got != want {
			t.Errorf("%s is stored: %v, want %v", name, got, want)
		}
	}
	if r.settledTable("described").Observed["rows"] == nil || r.settledTable("read").Deleted == 0 {
		t.Error("a table has lost its facet, or its drop")
	}

	before := r.node.Receipt()
	r.expire(7)
	if after := r.node.Receipt(); after != before {
		t.Errorf("with nothing to remove, the log went from %s to %s", before, after)
	}
}
