package nebula

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/nebulatest"
)

// withWrongEdges returns a region whose model claims to be current, but has the edges that version 1 left after an
// alias was withdrawn and two jobs were joined.
func withWrongEdges(t *testing.T) *testRegion {
	t.Helper()
	r := startRegion(t, openOnFakeServer(t, modes["topology"], func(o *Options) { o.stepNodes = 1 }))
	r.send(aliasDelta(0, "p>t"))
	r.send(copyDelta(0, "reader", "p", "copy", "id"))
	r.send(aliasDelta(1, ""))
	r.send(copyDelta(0, "one", "a", "b", "id"))
	r.send(copyDelta(0, "two", "c", "b", "id"))
	r.send(joinDelta(10, graph.Declare))
	r.checkModel()

	id := func(table string) graph.ID { return tableNamed(table).ID() }
	edges := func(source, process string) map[modelEdge][]value {
		set := map[modelEdge][]value{}
		addEdge(set, readByEdge, id(source), jobNamed("reader").ID(), []value{text("openlineage")})
		for _, f := range [][3]string{{source, "copy", "reader"}, {"a", "b", process}} {
			values := []value{text(f[2]), text("IDENTITY"), boolean(false)}
			addEdge(set, feedsEdge, id(f[0]), id(f[1]), values)
			addEdge(set, columnFeedsEdge, id(f[0]).Column("id"), id(f[1]).Column("id"), values[:2])
		}
		return set
	}
	var w statementWriter
	for edge := range edges("p", "two") {
		w.row(modelDeleteHeads[edge.table], edgeText(edge.from, edge.to, edge.rank))
	}
	for edge, values := range edges("t", "") {
		w.row(modelInsertHeads[edge.table], edgeText(edge.from, edge.to, edge.rank), values...)
	}

	// Version 1 logs its steps and writes the progress, but does not save the state.
	right, e := r.modelRows(t), r.store.e
	before := e.model.state
	must(t, e.writeStep(t.Context(), nil, w.statements()))
	must(t, e.writeModelProgress(t.Context(), false))
	must(t, e.saveModelState(before))
	if wrong := r.modelRows(t); len(wrong) != len(right) || slices.Equal(wrong, right) {
		t.Fatalf("the wrong edges have not replaced the right ones:\n%s", strings.Join(wrong, "\n"))
	}
	return r
}

func TestUpgradeRepairsModel(t *testing.T) {
	r := withWrongEdges(t)
	must(t, r.store.e.deletePrivate(privateModelState, privateResolution))
	r.forgetModelVersion(t)
	r.opts.Init = false

	// No process lives long enough for the whole repair, so each must continue where the last one was killed.
	starts := 0
	r.whileStopped(func() {
		for ; starts == 0 || r.store.ModelRevision() == 0; starts++ {
			if starts == 50 {
				t.Fatal("the repair does not end")
			}
			r.Crash(t, graphtest.NewRandom(uint64(starts)).Rand)
			r.store.e.settledAt = time.Now().Add(time.Hour)
			r.interruptRound(t, 30+starts)
		}
	})
	if starts < 3 {
		t.Errorf("the model had a revision after %d starts, which are too few for the repair", starts)
	}
	steps := r.store.e.model.state.Step
	r.checkModel()
	if r.store.e.model.state.Step != steps {
		t.Error("the model had a revision before it was repaired")
	}

	r.whileStopped(func() {
		r.Reopen(t, 0)
		r.store.e.settledAt = time.Now().Add(time.Hour)
	})
	r.checkModel()
	if r.store.e.model.state.Step != steps {
		t.Error("the next start has repaired the model again")
	}
}

func TestModelIsRepairedAfterRollback(t *testing.T) {
	r := withWrongEdges(t)
	r.whileStopped(func() { r.Reopen(t, 0) })
	r.checkModel()
}

// forgetModelVersion makes the journal that of an earlier release.
func (p *testStore) forgetModelVersion(t *testing.T) {
	p.store.e.model.version.Store(0)
	must(t, p.store.e.dir.Tidy(t.Context()))
}

func TestTakeoverWritesOnlyWhatHasChanged(t *testing.T) {
	p := openOnFakeServer(t, modes["topology"], func(o *Options) { o.stepNodes = 10 })
	graphtest.Feed(t, p.store, hubReaders(200)...)
	p.modelRows(t)
	safe := p.store.ModelRevision()
	graphtest.Feed(t, p.store, jobDelta(0, "first"))
	p.interruptRound(t, 5)
	steps := p.store.e.model.state.Step

	mustClose(t, p.takeOver(t))
	e := p.store.e
	e.settledAt = time.Now().Add(time.Hour)
	must(t, e.recoverModel(t.Context(), p.store.Store))
	if got := p.store.ModelRevision(); got != safe {
		t.Errorf("the model has revision %d, want %d", got, safe)
	}
	p.checkAgainstRestore(t)

	// An edge of the former writer arrives late.
	key := edgeText(modelVID(tableNamed("first").ID()), modelVID(tableNamed("out").ID()), 1)
	mustRun(t, e.pool, fmt.Sprint(modelInsertHeads[feedsEdge], key, `:("job", "", true)`), nil)
	e.settledAt = time.Time{}
	p.checkAgainstRestore(t)
	if n := e.model.state.Step - steps; n > 3 {
		t.Errorf("%d steps have followed one change", n)
	}
}

func TestModelIsRepairedAfterTakeoverFromAnEarlierRelease(t *testing.T) {
	r := withWrongEdges(t)
	r.forgetModelVersion(t)
	r.stop()
	mustClose(t, r.takeOver(t))
	r.checkAgainstRestore(t)
}

func TestModelIsRebuiltIfRedoLogIsTooShort(t *testing.T) {
	p := openOnFakeServer(t, modes["topology"], func(o *Options) { o.stepNodes, o.RedoBytes = 2, 1 })
	feed(t, graphtest.NewHistory(1), p.store, 20)
	cut := p.server.Sync(p.opts.Space)
	want := p.modelRows(t)
	cut(func(partition int) bool { return partition%2 == 0 })
	p.Reopen(t, 0)
	checkSameLines(t, "what it was before the power cut", p.modelRows(t), want)
}

func TestModelUndoesLateStatement(t *testing.T) {
	p := openOnFakeServer(t, modes["topology"], func(*Options) {})
	e := p.store.e
	e.settledAt = time.Now().Add(time.Hour)
	graphtest.Feed(t, p.store, jobDelta(0, "first"))
	failNext(p.server, "INSERT VERTEX data_store", nebulatest.CloseBefore)
	if e.updateModel(t.Context(), p.store.Store) == nil {
		t.Fatal("the step has not failed")
	}
	p.server.SetFaults(nil)
	graphtest.Feed(t, p.store, jobDelta(1, "second"))
	want := p.modelRows(t)

	// An edge of the failed step arrives now.
	key := edgeText(modelVID(tableNamed("first").ID()), modelVID(tableNamed("out").ID()), 1)
	mustRun(t, e.pool, fmt.Sprint(modelInsertHeads[feedsEdge], key, `:("job", "", true)`), nil)
	e.settledAt = time.Time{}
	checkSameLines(t, "what it was before the late statement", p.modelRows(t), want)
}
