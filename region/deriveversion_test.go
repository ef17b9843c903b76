package region

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/analysis/change"
	"headwater/graph"
	"headwater/graph/view"
)

// A rewritingDeriver simulates another analyzer: it rewrites SQL before it derives from it.
type rewritingDeriver struct {
	Deriver
	rewrite func(string) string
}

func (d rewritingDeriver) Content(
	subject graph.Name, c *graph.Content, columns func(graph.Name) ([]string, bool),
	find func([]string) (graph.Name, bool),
) (*graph.Content, [][]string) {
	other := *c
	other.SQL = d.rewrite(c.SQL)
	return d.Deriver.Content(subject, &other, columns, find)
}

func rewriting(rewrite func(string) string) Options {
	return Options{Derive: rewritingDeriver{deriving().Derive, rewrite}}
}

// upgrade restarts a node as if another version of the analyzer had written its data.
func (r *testNode) upgrade(o Options) *testNode {
	r.settle()
	r.stop()
	r = start(r.t, r.fs, r.dir, Options{}) // idle, so it saves no checkpoint
	saved, err := r.log.Meta("settled")
	if err == nil {
		err = r.log.SetMeta("settled", []byte(strings.Replace(string(saved), `"analysis"`, `"unknown"`, 1)))
	}
	if err != nil {
		r.t.Fatal(err)
	}
	r.stop()
	return start(r.t, r.fs, r.dir, o)
}

func TestAnotherAnalyzerDerivesStoredSQLAgain(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", rewriting(strings.NewReplacer("a, b", "a, c", "insert", "?").Replace))
	first := sqlJob("wrong", 1, "create table t as select a, b from s where d = '2026-01-01'")
	r.append(first, sqlJob("wrong", 5, "create table t as select a, b from s where d = '2026-01-02'"),
		sqlJob("star", 6, "create table u as select * from t"), sqlJob("unread", 7, "insert into v select x from s"))
	r = r.upgrade(deriving())
	r.settle()
	got := columnFlows(t, r.store, "s", "t", "u", "v")
	for flow, want := range map[string]bool{"s.b>t.b": true, "t.b>u.b": true, "s.x>v.x": true, ".c": false} {
		if strings.Contains(got, flow) != want {
			t.Errorf("want %s to be %t in\n%s", flow, want, got)
		}
	}

	// Nothing seems to have changed: neither since an earlier run nor since the first state.
	v, err := r.store.View(t.Context(), view.At{})
	if err != nil {
		t.Fatal(err)
	}
	_, err = v.Nodes(t.Context(), []graph.ID{table("t").ID(), table("u").ID()}, 0, func(n view.Node) error {
		nodes, began := []*view.Node{&n}, time.Unix(0, first.Time)
		expectNone := func(changes []change.Change, _ []view.Gap, err error) {
			t.Helper()
			if err != nil || len(changes) > 0 {
				t.Errorf("%s: %+v, %v", n.Name, changes, err)
			}
		}
		expectNone(change.Find(t.Context(), r.store, v, nodes, began.Add(time.Minute)))
		expectNone(change.FindInNew(t.Context(), r.store, v, nodes, began.Add(-time.Hour)))
		return nil
	})
	if closed := v.Close(); err != nil || closed != nil {
		t.Fatal(err, closed)
	}

	before := r.node.mark().Revision
	r = r.upgrade(deriving())
	r.settle()
	if after := r.node.mark().Revision; after != before {
		t.Errorf("the same result has moved the revision from %d to %d", before, after)
	}
}

func TestAnotherAnalyzerAppendsNothingWithoutSQL(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", deriving())
	before := r.append(job("plain", 1, "s", "t"), schema("s", 1, "a")).Offset
	r = r.upgrade(deriving())
	r.settle()
	if after := r.node.Receipt().Offset; after != before {
		t.Errorf("the log has grown from %d to %d", before, after)
	}
}

func TestAnalysisResumesAfterACrash(t *testing.T) {
	const jobs, crashAt = 600, 550
	fs := vfs.NewCrashableMem()
	r := start(t, fs, "data", rewriting(strings.NewReplacer("select a", "select b").Replace))
	var deltas []graph.Delta
	for i := range jobs {
		deltas = append(deltas, sqlJob(fmt.Sprint("j", i), 1, "insert into t select a from s"))
	}
	r.append(deltas...)

	var analyzed atomic.Int32
	reached, proceed := make(chan struct{}), make(chan struct{})
	counting := rewriting(func(sql string) string {
		if analyzed.Add(1) == crashAt {
			close(reached)
			<-proceed
		}
		return sql
	})
	r = r.upgrade(counting)
	<-reached
	if err, settled := r.node.trim(syncFirst), r.node.reconciler.Settled(); err != nil || settled != 0 {
		t.Errorf("settled up to %d: %v", settled, err)
	}
	crashed := fs.CrashClone(vfs.CrashCloneCfg{})
	close(proceed)
	r.stop()

	// The first start does the rest, and the second nothing.
	for _, most := range []int32{jobs / 2, 0} {
		before := analyzed.Load()
		r = start(t, crashed, "data", counting)
		r.settle()
		got, n := columnFlows(t, r.store, "s", "t"), analyzed.Load()-before
		if strings.Contains(got, ".b") || n > most {
			t.Errorf("after %d analyses, of at most %d:\n%s", n, most, got)
		}
		r.stop()
	}
}
