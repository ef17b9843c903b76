package catalog

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestARestartedReplicaSaysThatItIsCatchingUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 3)
		defer c.close()
		leader, _ := c.leader()
		follower := c.followers()[0]
		c.converged()
		c.kill(follower)
		change := SetRegion{Region{Name: "eu", Addresses: []string{"eu:7400"}}}
		missed, err := c.node(leader).Change(t.Context(), Command{Who: "ann", Change: change})
		if err != nil {
			t.Fatal(err)
		}
		time.Sleep(15 * time.Second) // the leader retries less and less often

		r := c.open(Peer{follower, follower + ":7500", "https://" + follower}, c.peers)
		for range 3000 {
			if state, age := r.Now(); !age.CatchingUp && state.Version() < missed.Version {
				t.Fatalf("it claims to have caught up at version %d of %d", state.Version(), missed.Version)
			} else if !age.CatchingUp {
				return
			}
			time.Sleep(10 * time.Millisecond)
		}
		t.Fatal("it does not catch up")
	})
}
