package gateway

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestQueriesWaitForAHandover(t *testing.T) {
	for name, tc := range map[string]struct{ successorAfter, timeout, want time.Duration }{
		"successor":     {time.Second, time.Minute, time.Second},
		"no_successor":  {time.Hour, time.Minute, 3 * time.Second},
		"short_timeout": {time.Hour, 4 * time.Second, 2 * time.Second},
	} {
		synctest.Test(t, func(t *testing.T) {
			g, began := &Gateway{o: Options{Lease: time.Hour}}, time.Now()
			follow := func(term uint64) {
				g.mu.Lock()
				defer g.mu.Unlock()
				g.followers = map[string]*follower{
					"eu": {g: g, at: location{term: term}, complete: true, connected: true, lastContact: began},
				}
			}
			follow(1)
			g.handovers.Store("eu", handover{1, began.Add(3 * time.Second)})
			defer time.AfterFunc(tc.successorAfter, func() { follow(2) }).Stop()
			ctx, cancel := context.WithTimeout(t.Context(), tc.timeout)
			defer cancel()
			g.awaitHandovers(ctx)
			if got := time.Since(began).Round(time.Second); got != tc.want {
				t.Errorf("%s: waited %s, want %s", name, got, tc.want)
			}
		})
	}
}
