package derivation

import (
	"runtime"
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/testkit/graphtest"
	"headwater/region/internal/namer"
	"headwater/region/log"
)

// A signallingDeriver sends a value when an analysis begins.
type signallingDeriver struct {
	Deriver
	started chan struct{}
}

func (d signallingDeriver) Content(
	subject graph.Name, c *graph.Content, columns func(graph.Name) ([]string, bool),
	find func([]string) (graph.Name, bool),
) (*graph.Content, [][]string) {
	d.started <- struct{}{}
	return d.Deriver.Content(subject, c, columns, find)
}

func table(name string) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: testNamespace, Name: name}
}

func TestLookaheadIsUsedOnlyIfItsGuessesHold(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(2))
	deriver := signallingDeriver{testDeriver, make(chan struct{})}
	x := &Engine{Options: Options{Store: graphtest.NewModel("eu"), Names: new(namer.Namer), Deriver: deriver}}
	defer x.Release()
	var entries []log.Entry
	for i, sql := range []string{"", "insert into t0 select * from s0", "insert into t1 select * from t0"} {
		d, output := sqlRun(sql), table([]string{"s0", "t0", "t1"}[i])
		schema := graph.Facts{Columns: []graph.Field{{Path: "a", Ordinal: 1}}}
		d.Content.Writes = []graph.Dataset{{Name: output, Facts: schema}}
		entries = append(entries, log.Entry{Offset: uint64(i), Deltas: []graph.Delta{d}})
	}
	l := x.startLookahead(t.Context(), plan.NewState(), entries)
	defer l.stop()
	l.advance(0)
	<-deriver.started
	<-deriver.started

	first, second := &entries[1].Deltas[0], &entries[2].Deltas[0]
	only := func(column string) func(graph.Name) ([]string, bool) {
		return func(graph.Name) ([]string, bool) { return []string{column}, true }
	}
	if l.take(first, &second.Content, only("a")) != nil || l.take(first, &first.Content, only("b")) != nil {
		t.Error("an analysis was used for another content or another schema")
	}
	if a := l.take(second, &second.Content, only("a")); a == nil || a.derived.Writes[0].Name != table("t1") {
		t.Errorf("with the announced schemas: got %+v", a)
	}
	if l.take(second, &second.Content, only("a")) != nil {
		t.Error("a result was handed out twice")
	}
}
