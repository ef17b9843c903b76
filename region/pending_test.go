package region

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/derive"
	"headwater/internal/doubt"
)

// A gate holds up the examination of lifetimes, at the point where that reads the SQL of a job.
type gate struct {
	Deriver
	reached, open chan struct{}
	once          sync.Once
}

func newGate(o *Options) *gate {
	g := &gate{Deriver: o.Derive, reached: make(chan struct{}), open: make(chan struct{})}
	o.Derive = g
	return g
}

func (g *gate) Replaces(graph.Name, *graph.Content) []graph.Name {
	g.once.Do(func() { close(g.reached) })
	<-g.open
	return nil
}

// reusedName has a table that is renamed, and another one that gets its name.
var reusedName = []string{"1 old: INSERT INTO t SELECT v FROM s1", "2 archive: > a=t", "3 new: s2 > +t"}

// pendingDoubts returns the doubts of kind PENDING for an answer in a view that needs the writers of a table.
func (r *testNode) pendingDoubts(v view.View, name string) []doubt.Doubt {
	r.t.Helper()
	ctx := r.t.Context()
	doubts, err := r.node.Doubts(ctx).Find(ctx, v, doubt.Scope{Writers: []graph.ID{table(name).ID()}}, false)
	if err != nil {
		r.t.Fatal(err)
	}
	return slices.DeleteFunc(doubts, func(d doubt.Doubt) bool { return d.Kind != doubt.Pending })
}

func (r *testNode) view() view.View {
	r.t.Helper()
	v, err := r.node.View(r.t.Context(), view.At{})
	if err != nil {
		r.t.Fatal(err)
	}
	r.t.Cleanup(func() { _ = v.Close() })
	return v
}

func TestOnlyAnswersAboutPendingNodesHaveADoubt(t *testing.T) {
	o := reconciling()
	g := newGate(&o)
	r := start(t, vfs.NewMem(), "data", o)
	settled := r.append(runOf("0 other: s3 > u"))
	r.settle()

	// The job that writes w is pending too, but nothing can follow from it.
	receipt := r.append(reportsOf(append(slices.Clone(reusedName), "4 fresh: s4 > w")...)...)
	<-g.reached
	early := r.view()
	if doubts := r.pendingDoubts(early, "t"); len(doubts) != 1 || !slices.Contains(doubts[0].Nodes, table("t").ID()) {
		t.Errorf("the doubts about t are %v, want one that names it", doubts)
	}
	for _, name := range []string{"u", "w"} {
		if doubts := r.pendingDoubts(early, name); len(doubts) > 0 {
			t.Errorf("the doubts about %s are %v, want none", name, doubts)
		}
	}
	if got := r.node.Status().Settled; got != settled.Offset {
		t.Errorf("offset %d is settled, want %d", got, settled.Offset)
	}
	impatient, cancel := context.WithCancel(t.Context())
	cancel()
	if err := r.node.WaitSettled(impatient, receipt); err == nil || !strings.Contains(err.Error(), "not settled yet") {
		t.Errorf("waiting returned %v", err)
	}

	close(g.open)
	r.settle()
	if got := r.describe("t", view.At{}); got != "t < s2" {
		t.Errorf("once it is settled: %s", got)
	}
	if doubts := r.pendingDoubts(r.view(), "t"); len(doubts) > 0 {
		t.Errorf("once it is settled, the doubts are %v", doubts)
	}
	if len(r.pendingDoubts(early, "t")) != 1 {
		t.Error("a view from before the conclusions has lost its doubt")
	}
}

func TestDoubtReachesTheEndOfAChainOfStars(t *testing.T) {
	o := reconciling()
	var hold atomic.Bool
	reached, open := make(chan struct{}), make(chan struct{})
	o.Plan = func(s *plan.State, d *graph.Delta) (plan.Planned, error) {
		if d.Subject.Name == "copy1" && hold.CompareAndSwap(true, false) {
			close(reached)
			<-open
		}
		return plan.Plan(s, d)
	}
	r := start(t, vfs.NewMem(), "data", o)
	r.append(schema("t0", 1, "a"), runOf("1 other: CREATE TABLE u AS SELECT * FROM s"))
	for i := 1; i <= 6; i++ {
		r.append(runOf(fmt.Sprintf("1 copy%d: CREATE TABLE t%[1]d AS SELECT * FROM t%d", i, i-1)))
	}
	r.settle()

	hold.Store(true)
	r.append(schema("t0", 2, "a", "b"))
	<-reached
	defer close(open)
	v := r.view()
	if far, other := r.pendingDoubts(v, "t6"), r.pendingDoubts(v, "u"); len(far) != 1 || len(other) > 0 {
		t.Errorf("the end of the chain has the doubts %v, and another table %v", far, other)
	}
}

func TestPendingWorkSurvives(t *testing.T) {
	for _, how := range []string{"a_crash", "a_crash_after_trimming", "a_lost_checkpoint"} {
		t.Run(how, func(t *testing.T) {
			o := reconciling()
			g := newGate(&o)
			fs := vfs.NewCrashableMem()
			r := start(t, fs, "data", o)
			r.append(reportsOf(reusedName...)...)
			<-g.reached

			// The graph is durable, so its entries are not applied again.
			_, err := r.store.Sync()
			if err == nil && how != "a_crash" {
				err = r.node.trim(syncAndStop)
			}
			if err == nil && how == "a_lost_checkpoint" { // as an earlier release leaves its folder
				if err = r.log.Trim(r.node.mark().Position); err == nil {
					err = r.log.SetMeta("settled", nil)
				}
			}
			if err != nil {
				t.Fatal(err)
			}
			disk := fs.CrashClone(vfs.CrashCloneCfg{})
			close(g.open)

			r = start(t, disk, "data", reconciling())
			r.settle()
			if got := r.describe("t", view.At{}) + ", " + r.describe("a", view.At{}); got != "t < s2, a < s1" {
				t.Errorf("got %s", got)
			}
		})
	}
}

func TestCleanStopLeavesNothingToExamine(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", reconciling())
	r.append(reportsOf(daily(1, sharedStage[:5]...)...)...)
	r.settle()
	r.stop()

	r = start(t, r.fs, "data", reconciling())
	if s := r.node.Status(); s.Settled != s.Last || r.node.Unexamined() > 0 {
		t.Errorf("%d of %d entries are settled, and %d nodes pending", s.Settled, s.Last, r.node.Unexamined())
	}
	if first, last := r.log.Bounds(); first <= last {
		t.Errorf("the log still has the entries %d to %d", first, last)
	}

	// That w has been several tables is not forgotten. This reader of the first one is reported late.
	late := runOf("1 late: w > c")
	late.Time += int64(time.Minute)
	r.append(late)
	r.settle()
	if got := r.describe("c", view.At{}); got != "c < s1" {
		t.Errorf("got %s", got)
	}
}

func TestSQLStillWaitsForItsTablesAfterACrash(t *testing.T) {
	o := Options{Derive: &derive.Deriver{}} // no rule names the tables
	r := start(t, vfs.NewCrashableMem(), "data", o)
	unknown := sqlJob("load", 1, "INSERT INTO shop.b SELECT x FROM shop.a")
	r.wait(r.append(unknown))
	waited := r.node.derivation.UnknownTables(unknown.Subject.ID())

	r = r.crash(o, true)
	r.settle()
	if got := r.node.derivation.UnknownTables(unknown.Subject.ID()); len(got) == 0 || !slices.Equal(got, waited) {
		t.Errorf("the job waits for %q, and before the crash for %q", got, waited)
	}
}

func TestOffsetSettlesWhileEventsKeepArriving(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", reconciling())
	ctx, cancel := context.WithCancel(t.Context())
	var producing sync.WaitGroup
	defer producing.Wait()
	defer cancel()
	var sent atomic.Int64
	producing.Go(func() { // each of its events has consequences
		for i := 0; ctx.Err() == nil; i++ {
			name := fmt.Sprint("x", i)
			story := strings.ReplaceAll("1 old_X: s1 > X|2 move_X: > a_X=X|3 new_X: s2 > +X", "X", name)
			receipt, err := r.node.Append(ctx, [][]graph.Delta{reportsOf(strings.Split(story, "|")...)})
			if err == nil && r.node.WaitApplied(ctx, receipt) == nil {
				sent.Add(1)
			}
		}
	})
	for sent.Load() < 20 {
		r.settle()
	}
	r.append(reportsOf(reusedName...)...)
	r.settle()
	if got := r.describe("t", view.At{}); got != "t < s2" {
		t.Errorf("got %s", got)
	}
}

func TestDamagedReportLeavesOtherJobsJoined(t *testing.T) {
	o := reconciling()
	o.Plan = func(s *plan.State, d *graph.Delta) (plan.Planned, error) {
		p, err := plan.Plan(s, d)
		if err == nil && p.Change != nil && d.Subject.Name == "damaged" && d.Origin == "openlineage" {
			damaged := map[uint64][]byte{}
			for hash := range p.Change.PutParts {
				damaged[hash] = []byte{0xff, 0xff}
			}
			p.Change.PutParts = damaged
		}
		return p, err
	}
	r := start(t, vfs.NewMem(), "data", o)
	const copies = "INSERT INTO t SELECT v FROM s1"
	r.append(reportsOf("1 damaged: s2 > u", "2 rival: s3 > u", "3 load: "+copies, "4 load.sql: "+copies)...)
	r.settle()
	writers, _, err := view.Uses(t.Context(), r.view(), []graph.ID{table("t").ID()}, graph.Upstream)
	if got := writers[table("t").ID()]; err != nil || len(got) != 1 {
		t.Errorf("t has the writers %v, want one; error: %v", got, err)
	}
}

func TestListingHasADoubtFromItsFirstChangeOn(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", Options{})
	isDoubted := func() bool { return slices.ContainsFunc(r.node.Doubts(t.Context()).Always, isHalfStored) }
	for _, c := range []struct {
		second string
		want   bool
	}{{"b", true}, {"b", false}, {"c", true}} {
		first, second := job("first", 1, "s", "a"), job("second", 1, "s", c.second)
		second.Run, second.Time = c.second, second.Time+int64(c.second[0])
		end := r.node.BeginListing([]graph.ID{first.Subject.ID(), second.Subject.ID()})
		r.wait(r.append(job("unrelated", int(c.second[0]), "s", c.second+"2")))
		if isDoubted() {
			t.Errorf("%v: there is a doubt before the first change", c)
		}
		r.wait(r.append(first, second))
		if isDoubted() != c.want {
			t.Errorf("%v: before its end, the doubt is there: %t", c, isDoubted())
		}
		end()
		if isDoubted() {
			t.Errorf("%v: the doubt stays", c)
		}
	}
}

func isHalfStored(d doubt.Doubt) bool { return d.Message == doubt.HalfStored().Message }
