package sql

import (
	"context"
	"strings"
	"testing"

	"headwater/internal/problem"
)

// A cancelingCatalog ends a context when it is asked about the table "slow".
type cancelingCatalog context.CancelFunc

func (cancel cancelingCatalog) Columns(table []string) ([]string, bool) {
	if table[0] == "slow" {
		cancel()
	}
	return nil, false
}

func TestAnalysisEndsWithItsContext(t *testing.T) {
	const script = "INSERT INTO a SELECT x FROM s; INSERT INTO b SELECT x + 1 FROM slow; INSERT INTO c SELECT x FROM s;"
	for name, text := range map[string]string{"script": script, "block": "BEGIN " + script + " END"} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			o := Options{Dialect: "bigquery", Context: ctx, Catalog: cancelingCatalog(cancel)}
			a := Analyze(text, o)
			if !a.TimedOut || a.Confidence != 0 || len(a.Flows) != 1 || len(a.Unresolved) != 1 {
				t.Fatalf("timed out %v, confidence %v, %d flows, %v", a.TimedOut, a.Confidence, len(a.Flows), a.Unresolved)
			}
			if u := a.Unresolved[0]; u.Detail.Code() != problem.AnalysisTimedOut || !strings.HasPrefix(u.In(text), "INSERT INTO b") {
				t.Errorf("reported %q about %q", u.Reason, u.In(text))
			}
			if w := a.Statements[len(a.Statements)-1].Warnings; len(w) == 0 || w[0].Detail.Code() != problem.AnalysisTimedOut {
				t.Errorf("the statement that was cut has the warnings %v", w)
			}
			if a = Analyze(text, o); !a.TimedOut || len(a.Statements) > 0 {
				t.Errorf("after the end: timed out %v, %d statements", a.TimedOut, len(a.Statements))
			}
		})
	}
}

func TestClipsWithoutTimeKeepAllSteps(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	o := Options{Dialect: "ansi", Context: ctx}
	a := Analyze("CREATE TEMP TABLE t AS SELECT x, y FROM s; INSERT INTO u SELECT x, y FROM t", o)
	cancel()
	if clips := a.ClipSteps(a.Flows[0], 0, o); len(clips) != 2 || !clips[0].Whole || !clips[1].Whole {
		t.Errorf("got %v, want both statements whole", clips)
	}
}
