package region

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestPacer(t *testing.T) {
	for _, c := range []struct {
		name string
		// A query arrives in each step whose number this divides.
		queryEvery int
		want       time.Duration
	}{
		{"no queries", 0, 100 * time.Millisecond},
		{"a few queries", 50, 136 * time.Millisecond},
		{"queries all the time", 1, time.Second},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				began := time.Now()
				p := &pacer{node: &Node{}, rest: 9, resumed: began}
				for step := 1; step <= 100; step++ {
					time.Sleep(time.Millisecond) // the work
					if c.queryEvery > 0 && step%c.queryEvery == 0 {
						p.node.lastQuery.Store(time.Now().UnixNano() - 1)
					}
					p.yield(t.Context())
				}
				if took := time.Since(began); took != c.want {
					t.Errorf("100 ms of work took %v, want %v", took, c.want)
				}
			})
		})
	}
}

func TestPacerHurriesOnceSomebodyWaits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for canWait, rest := range map[bool]time.Duration{true: catchUpRest, false: scanRest} {
			began := time.Now()
			p := &pacer{node: &Node{}, rest: scanRest, resumed: began, canWait: func() bool { return canWait }}
			time.Sleep(workSlice)
			p.node.lastQuery.Store(time.Now().UnixNano())
			p.yield(t.Context())
			if rested := time.Since(began) - workSlice; rested != rest*workSlice {
				t.Errorf("can wait: %t; rested for %v", canWait, rested)
			}
		}
	})
}
