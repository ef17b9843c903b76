package touched

import (
	"slices"
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
)

func TestLog(t *testing.T) {
	rerun := func(id byte, origin string) plan.Refresh {
		return plan.Refresh{Key: graph.Key{Subject: graph.ID{id}, Origin: origin}, Record: &plan.Record{}}
	}
	batch := &plan.Batch{Refreshes: []plan.Refresh{rerun(1, "openlineage"), rerun(2, "querylog")}}
	var l Log
	l.Add(batch, Contributions)
	start := l.Since(Cursor{})
	if start.Complete || len(l.names) > 0 {
		t.Errorf("the log had begun before it was asked: %+v", start)
	}
	l.Add(batch, Contributions)
	if got := l.Since(start.Cursor); !got.Complete || !slices.Equal(got.Names, []graph.ID{{2}}) {
		t.Errorf("after two reruns: %+v", got)
	}
	if new(Log).Since(start.Cursor).Complete {
		t.Error("the cursor is valid after a restart")
	}

	l.names = make([]graph.ID, maxNames)
	recent := l.Since(Cursor{})
	l.Add(batch, Contributions)
	if l.Since(start.Cursor).Complete || !slices.Equal(l.Since(recent.Cursor).Names, []graph.ID{{2}}) {
		t.Error("a full log must drop old cursors, and keep recent ones")
	}
}
