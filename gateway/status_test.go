package gateway

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/gateway/catalog"
)

// A gateway is ready once it has read the names of the regions that it can reach.
func TestReadyWhileRegionIsDown(t *testing.T) {
	eu, us := startRegion(t, "eu", vfs.NewMem()), startRegion(t, "us", vfs.NewMem())
	us.now().stop()
	g := startGateway(t, eu, us)
	eventually(t, "the gateway is ready", func() bool { return g.NotReadyReason() == "" })
	if f := g.follower("eu"); !f.IsIndexed() {
		t.Error("the gateway was ready before it had read the names of region eu")
	}
	if st := g.Status(t.Context()); len(st) != 2 || st[0].Problem != "" || st[0].Lag != 0 || st[1].Problem == "" {
		t.Errorf("status %+v: want eu healthy and without lag, and us not", st)
	}
	if f := g.follower("us"); f.IsIndexed() || !f.IsFailing() {
		t.Error("region us seems to be followed, though it is down")
	}
	f := g.follower("eu")
	f.mu.Lock()
	f.complete = false
	f.mu.Unlock()
	if reason := g.NotReadyReason(); reason != `the names of region "eu" are being read` {
		t.Errorf("reason %q while the names of a region that is up are not complete", reason)
	}
	if reason := g.NotServingReason(); reason != "" {
		t.Errorf("a gateway that has been ready stops serving: %s", reason)
	}
}

func TestARestartedGatewayWaitsForChangesOnlySoLong(t *testing.T) {
	leaderless, following := catalog.Age{CatchingUp: true}, catalog.Age{CatchingUp: true, Leader: "g1"}
	for name, c := range map[string]struct {
		age    catalog.Age
		uptime time.Duration
		want   bool
	}{
		"caught up":                   {catalog.Age{Leader: "g1"}, 0, false},
		"before an election":          {leaderless, time.Second, true},
		"without a quorum":            {leaderless, 10 * time.Second, false},
		"before the leader's retry":   {following, 10 * time.Second, true},
		"the leader sends no changes": {following, time.Minute, false},
	} {
		if got := isAwaitingChanges(c.age, c.uptime); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
