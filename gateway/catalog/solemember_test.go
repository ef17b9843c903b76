package catalog

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestTheOnlyMemberCatchesUpWithinAHeartbeat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1)
		defer c.close()
		name, _ := c.leader()
		c.set(name, "n", "text")
		time.Sleep(15 * time.Second) // it is no newcomer any longer
		c.kill(name)

		r := c.open(Peer{name, name + ":7500", "https://" + name}, c.peers)
		time.Sleep(r.options.Heartbeat / 2)
		if _, age := r.Now(); age.CatchingUp || age.Leader != name {
			t.Errorf("after half a heartbeat: %+v", age)
		}
	})
}
