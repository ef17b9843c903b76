package sql

import (
	"testing"
	"testing/synctest"
	"time"
)

type slowCatalog struct{}

func (slowCatalog) Columns([]string) ([]string, bool) {
	time.Sleep(3 * watchdogLimit)
	return []string{"a"}, true
}

func TestWaitingForSchemasDoesNotCount(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := Analyze("create table n.u as select * from n.t; create table n.w as select * from n.v", Options{Catalog: slowCatalog{}})
		if a.TimedOut || len(a.Statements) != 2 {
			t.Errorf("timed out: %t, after %d statements", a.TimedOut, len(a.Statements))
		}
	})
}

func TestWorkEndsAtTheTimeLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		ctx, cancel := new(stopwatch).start(&Options{}, TimeLimit)
		defer cancel()
		if <-ctx.Done(); time.Since(began) != TimeLimit {
			t.Errorf("ended after %s", time.Since(began))
		}
	})
}
