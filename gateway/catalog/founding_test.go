package catalog

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"
)

// A gateway that has lost its disk must not help a gateway that lags to become the leader: a change that only it and a third
// one had acknowledged would be lost.
func TestGatewayWithoutDataDoesNotVote(t *testing.T) {
	withCluster(t, 3, func(t *testing.T, c *cluster) {
		time.Sleep(5 * time.Second) // until all are full members
		c.kill("g3")
		c.leader()
		acknowledged := testNotice("acknowledged")
		if _, err := c.node("g1").Change(t.Context(), acknowledged); err != nil {
			t.Fatal(err)
		}
		c.kill("g1")
		c.kill("g2")
		if err := os.RemoveAll(filepath.Join(c.dir, "g2")); err != nil {
			t.Fatal(err)
		}
		c.open(c.peers[1], c.peers)
		c.open(c.peers[2], c.peers)
		time.Sleep(20 * time.Second)
		if _, err := c.node("g3").Change(t.Context(), testNotice("without-g1")); !errors.Is(err, ErrNoQuorum) {
			t.Errorf("a change without the only gateway that has all data: %v, want %v", err, ErrNoQuorum)
		}
		c.open(c.peers[0], c.peers)
		time.Sleep(30 * time.Second)
		// g2 is a full member again: it can replace g3.
		c.kill("g3")
		c.leader()
		for _, name := range []string{"g1", "g2"} {
			if _, err := c.node(name).Change(t.Context(), testNotice("at-"+name)); err != nil {
				t.Errorf("a change at %s afterwards: %v", name, err)
			}
			if state, _ := c.node(name).Now(); state.Version() < 3 {
				t.Errorf("%s has version %d", name, state.Version())
			}
			if c.node(name).affiliation.Load().Newcomer {
				t.Errorf("%s is still marked as a newcomer", name)
			}
		}
		found := false
		state, _ := c.node("g2").Now()
		for n := range state.Notices() {
			found = found || n.Name == "acknowledged"
		}
		if !found {
			t.Error("the acknowledged change is lost")
		}
	})
}

func TestClusterFormsOnceAllInitialMembersRun(t *testing.T) {
	withCluster(t, 1, func(t *testing.T, c *cluster) {
		c.peers = []Peer{{"a", "a:7500", "https://a"}, {"b", "b:7500", "https://b"}}
		c.open(c.peers[0], c.peers)
		time.Sleep(10 * time.Second)
		if _, err := c.node("a").Change(t.Context(), testNotice("alone")); !errors.Is(err, ErrNoQuorum) {
			t.Errorf("a change before the other runs: %v, want %v", err, ErrNoQuorum)
		}
		c.open(c.peers[1], c.peers)
		time.Sleep(10 * time.Second)
		if _, err := c.node("a").Change(t.Context(), testNotice("together")); err != nil {
			t.Error(err)
		}
	})
}

func TestSeededGatewaysBeginWithTheirCatalog(t *testing.T) {
	withCluster(t, 3, func(t *testing.T, c *cluster) {
		c.leader()
		if _, err := c.node("g1").Change(t.Context(), testNotice("kept")); err != nil {
			t.Fatal(err)
		}
		snapshot := snapshotOf(t, c.converged())
		c.close()
		c.dir = t.TempDir()
		seed := func(p Peer) {
			if err := errors.Join(os.RemoveAll(filepath.Join(c.dir, p.Name)), Seed(filepath.Join(c.dir, p.Name), []byte(snapshot))); err != nil {
				t.Fatal(err)
			}
		}
		seed(c.peers[0])
		for _, p := range c.peers {
			c.open(p, c.peers)
		}
		time.Sleep(20 * time.Second)
		if _, err := c.node("g2").Change(t.Context(), testNotice("empty")); !errors.Is(err, ErrNoQuorum) {
			t.Errorf("a change while one of three is seeded: %v, want %v", err, ErrNoQuorum)
		}
		c.kill("g2")
		seed(c.peers[1])
		c.open(c.peers[1], c.peers)
		time.Sleep(20 * time.Second)
		if _, err := c.node("g3").Change(t.Context(), testNotice("later")); err != nil {
			t.Fatal(err)
		}
		if n := len(slices.Collect(c.converged().Notices())); n != 2 {
			t.Errorf("%d notices, want the restored one and the later one", n)
		}
	})
}
