package gateway

import (
	"testing"
	"testing/synctest"
	"time"

	"headwater/gateway/catalog"
	"headwater/gateway/internal/sharing"
	"headwater/graph"
	"headwater/region/bus"
)

// A follower that catches up receives entries, but what its region has reported since may be missing.
func TestRegionIsGapUntilCaughtUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := &Gateway{o: Options{Lease: time.Second}, sharer: sharing.New(sharing.Options{})}
		f := newFollower(g, catalog.Region{Name: "eu"}, Link{})
		f.complete = true
		f.changes.beginGeneration(0, true)
		generation := f.changes.Generation()
		entry := func(heartbeat bool) {
			e := bus.Entry{Epoch: "x", Sequence: f.cursor.Sequence + 1, Mark: graph.Mark{Revision: f.cursor.Sequence + 1}, Heartbeat: heartbeat}
			if heartbeat {
				e.Sequence, e.Mark = f.cursor.Sequence, f.lastMark
			}
			f.mu.Lock()
			defer f.mu.Unlock()
			if err := f.apply(&e); err != nil {
				t.Fatal(err)
			}
		}
		for range 20 {
			entry(false)
			time.Sleep(100 * time.Millisecond)
		}
		if f.Missing() == "" || f.changes.UnchangedSince(generation, f.lastMark.Revision, nil) {
			t.Errorf("after old entries the region counts as up to date")
		}
		entry(true)
		if why := f.Missing(); why != "" || !f.changes.UnchangedSince(generation, f.lastMark.Revision, nil) {
			t.Errorf("after a heartbeat the region is not up to date: %s", why)
		}
	})
}
