package catalog

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func testPeer(name string) Peer { return Peer{name, name + ":7500", "https://" + name} }

// start starts a gateway with the flags that it has always had.
func (c *cluster) start(name string) *Replica {
	if slices.Contains(c.peers, testPeer(name)) {
		return c.open(testPeer(name), c.peers)
	}
	return c.open(testPeer(name), nil)
}

// empty stops a gateway, and deletes its folder.
func (c *cluster) empty(name string) {
	c.kill(name)
	c.must(os.RemoveAll(filepath.Join(c.dir, name)))
}

// grow starts gateways, and lets them join at g1.
func (c *cluster) grow(names ...string) {
	for _, name := range names {
		c.start(name)
		c.must(c.node("g1").Join(c.t.Context(), "ann", testPeer(name)))
	}
}

func (c *cluster) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *cluster) wantRefusal(err error, reason string) {
	c.t.Helper()
	if !errors.Is(err, ErrRefused) || !strings.Contains(err.Error(), reason) {
		c.t.Fatalf("got %v, want a refusal with %q", err, reason)
	}
}

// set sets a notice at a gateway.
func (c *cluster) set(at, name, text string) {
	c.t.Helper()
	notice := Notice{Name: name, Match: Pattern{Name: name}, Text: text, Owner: "ann"}
	_, err := c.node(at).Change(c.t.Context(), Command{Who: "ann", Change: SetNotice{notice}})
	c.must(err)
}

// await waits until get returns a text.
func (c *cluster) await(want string, get func() []string) {
	c.t.Helper()
	for began := time.Now(); strings.Join(get(), " ") != want; time.Sleep(100 * time.Millisecond) {
		if time.Since(began) > 30*time.Second {
			c.t.Fatalf("got %q, want %q", get(), want)
		}
	}
}

func (c *cluster) awaitNotices(want string) {
	c.t.Helper()
	c.await(want, func() (all []string) {
		for n := range c.converged().Notices() {
			all = append(all, n.Name+"="+n.Text)
		}
		return all
	})
}

func (c *cluster) awaitProblems(at, want string) {
	c.t.Helper()
	c.await(want, func() (all []string) {
		for _, p := range c.node(at).Cluster().Problems {
			all = append(all, fmt.Sprint(p.Gateway, ":", p.Kind))
		}
		slices.Sort(all)
		return all
	})
}

// identity waits until all running gateways have the same identity.
func (c *cluster) identity() (id string) {
	c.t.Helper()
	c.await("", func() []string {
		id = c.node(c.names()[0]).Cluster().Identity
		hasIt := func(name string) bool { return id != "" && c.node(name).Cluster().Identity == id }
		return slices.DeleteFunc(c.names(), hasIt)
	})
	return id
}

func TestLoneFounderGivesWay(t *testing.T) {
	withCluster(t, 1, func(t *testing.T, c *cluster) {
		c.grow("g2", "g3")
		c.set("g1", "conflict", "cluster")
		c.set("g1", "same", "both")
		id := c.identity()
		c.empty("g1")
		c.split("g1")
		g1 := c.start("g1")
		c.set("g1", "conflict", "alone")
		c.set("g1", "same", "both")
		for i := range 8 { // so that its version is higher than the cluster's
			c.set("g1", "new", fmt.Sprint(i))
		}
		synctest.Wait() // until it has recorded its URL too
		alone, _ := g1.Now()
		former := g1.formerFile(g1.Cluster().Identity)
		versions := g1.Watch(t.Context(), alone.Version())

		c.split()
		for version := range versions {
			if version >= alone.Version() {
				t.Errorf("Watch has missed that the catalog was replaced: version %d", version)
			}
			break
		}
		c.awaitNotices("conflict=cluster new=7 same=both")
		if now, _ := g1.Now(); c.identity() != id || now.Key()-now.Version() == alone.Key()-alone.Version() {
			t.Errorf("identity %s, want %s; keys %x and %x must not meet", c.identity(), id, now.Key(), alone.Key())
		}
		if saved, err := os.ReadFile(former); err != nil || !strings.Contains(string(saved), `"alone"`) {
			t.Errorf("the former catalog was not saved: %v", err)
		}

		// The conflict is named at all gateways, and after a restart, until it is dismissed.
		c.awaitProblems("g2", "g1:KEPT_CHANGES")
		c.kill("g1")
		if kept := c.start("g1").Cluster().Kept; len(kept) != 1 || kept[0].Of != "conflict" {
			t.Errorf("kept %v", kept)
		}
		if n, err := c.node("g1").DismissKept("ann"); n != 1 || err != nil {
			t.Errorf("dismissed %d, %v", n, err)
		}
		c.awaitProblems("g2", "")
	})
}

func TestChangesOfACompactedLogAreKept(t *testing.T) {
	withCluster(t, 1, func(t *testing.T, c *cluster) {
		c.grow("g2", "g3")
		c.empty("g1")
		c.split("g1")
		g1 := c.start("g1")
		for i := range 30 {
			c.set("g1", fmt.Sprint("n", i), "alone")
		}
		c.must(g1.raft().Snapshot().Error())
		c.set("g1", "last", "alone")
		c.split()
		c.awaitProblems("g1", "g1:KEPT_CHANGES")
		c.awaitNotices("last=alone")
		if n := len(g1.Cluster().Kept); n != 30 {
			t.Errorf("%d changes are kept, want 30", n)
		}
	})
}

func TestClustersThatHaveBothGrownStayApart(t *testing.T) {
	withCluster(t, 1, func(t *testing.T, c *cluster) {
		c.grow("g2", "g3")
		c.empty("g1")
		c.split("g1", "g4")
		c.start("g1")
		c.grow("g4")
		c.split()
		leader, _ := c.leader("g2", "g3")
		c.awaitProblems("g1", leader+":OTHER_CLUSTER")
		c.awaitProblems("g2", "g1:OTHER_CLUSTER")
		c.wantRefusal(c.node("g1").Join(t.Context(), "ann", testPeer("g2")), "not known to be this cluster's")
	})
}

func TestWrongJoinChangesNothing(t *testing.T) {
	withCluster(t, 1, func(t *testing.T, c *cluster) {
		c.start("g3")
		c.open(testPeer("g2"), []Peer{testPeer("g2")}) // without --first -
		for reason, p := range map[string]Peer{
			"does not answer at the raft address": {"g2", "g2:7501", "https://g2"},
			`is "g3", not "g2"`:                   {"g2", "g3:7500", "https://g2"},
			"does not answer at its URL":          {"g2", "g2:7500", "https://nowhere"},
		} {
			c.wantRefusal(c.node("g1").Join(t.Context(), "ann", p), reason)
		}
		if servers := c.node("g1").servers(); len(servers) != 1 {
			t.Fatalf("servers %v", servers)
		}
		c.kill("g3")
		c.must(c.node("g1").Join(t.Context(), "ann", testPeer("g2")))
		c.set("g2", "joined", "yes")
		c.awaitNotices("joined=yes")
		if members := c.node("g1").Members(); len(members) != 2 {
			t.Errorf("members %v", members)
		}
	})
}

func TestGatewayThatHasMissedAJoinVotesForTheNewMember(t *testing.T) {
	withCluster(t, 1, func(t *testing.T, c *cluster) {
		c.grow("g2", "g3")
		c.kill("g3")
		c.grow("g4")
		c.must(c.node("g1").Leave(t.Context(), "ann", "g2"))
		c.kill("g2")
		c.set("g4", "new", "yes")
		c.empty("g1")
		c.start("g3")
		c.awaitNotices("new=yes")
	})
}

func TestRecoveryFromALostQuorum(t *testing.T) {
	withCluster(t, 5, func(t *testing.T, c *cluster) {
		recoverAt := func(name string, without ...string) error {
			return c.node(name).Recover(t.Context(), "ann", name, without)
		}
		c.set("g2", "old", "yes")
		id := c.identity()
		c.wantRefusal(recoverAt("g2"), "needs no recovery")
		c.kill("g2")
		c.set("g1", "new", "yes")
		c.empty("g3")
		c.empty("g4")
		c.kill("g5")
		time.Sleep(2 * time.Second) // until g1 does not lead, and would not send the change to g2
		for _, name := range []string{"g2", "g3", "g4"} {
			c.start(name)
		}
		c.awaitProblems("g1", "g3:NO_VOTE g4:NO_VOTE g5:UNREACHABLE")
		if _, err := c.node("g1").Latest(t.Context()); !errors.Is(err, ErrNoQuorum) {
			t.Errorf("the latest catalog without a quorum: %v", err)
		}

		c.wantRefusal(c.node("g2").Recover(t.Context(), "ann", "g1", nil), `this is gateway "g2"`)
		c.wantRefusal(recoverAt("g3", "g5"), "does not have the catalog")
		c.wantRefusal(recoverAt("g2", "g5"), `"g1" has newer changes`)
		c.wantRefusal(recoverAt("g1"), "--without g5")
		c.must(recoverAt("g1", "g5"))
		c.awaitProblems("g1", "g2:OTHER_CLUSTER")
		c.awaitNoMember("g2")
		c.empty("g2")
		c.grow("g2")

		c.kill("g1")
		c.leader()
		c.set("g3", "recovered", "yes")
		c.start("g1")
		c.awaitNotices("new=yes old=yes recovered=yes")
		c.awaitProblems("g1", "")
		if c.identity() == id {
			t.Error("the recovered cluster has the old identity")
		}
	})
}

func TestClusterWithoutAnIdentityGetsOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1)
		defer c.close()
		c.must(c.node("g1").updateAffiliation(func(a *affiliation) { *a = affiliation{} })) // as in older releases
		c.grow("g2", "g3")
		id := c.identity()
		c.close()
		for _, name := range []string{"g1", "g2", "g3"} {
			if got := c.start(name).Cluster().Identity; got != id {
				t.Errorf("%s starts with the identity %q, want %q", name, got, id)
			}
		}
	})
}

func TestDifferentCatalogsAreReported(t *testing.T) {
	withCluster(t, 3, func(t *testing.T, c *cluster) {
		c.set("g1", "a", "yes")
		time.Sleep(5 * time.Second) // until nothing more is applied
		c.awaitProblems("g1", "")
		f := c.node("g3").fsm
		damaged := *f.state()
		damaged.notices = nil
		f.current.Store(newPublished(&damaged, f.current.Load().index))
		c.awaitProblems("g1", "g3:DIFFERENT_CATALOG")
		c.awaitProblems("g3", "g1:DIFFERENT_CATALOG g2:DIFFERENT_CATALOG")

		c.empty("g3")
		c.start("g3")
		c.awaitNotices("a=yes")
		c.awaitProblems("g1", "")
	})
}

func TestLatestWaitsForTheStateMachine(t *testing.T) {
	withCluster(t, 3, func(t *testing.T, c *cluster) {
		leader, _ := c.leader()
		slow := c.node(c.followers()[0])
		time.Sleep(5 * time.Second)
		synctest.Wait()
		slow.fsm.onPublish = func(*State) { time.Sleep(time.Second) }
		c.set(leader, "a", "yes")
		time.Sleep(500 * time.Millisecond)
		if _, age := slow.Now(); age.Applied >= age.Last {
			t.Errorf("%+v while the last entry is being applied", age)
		}
		state, err := slow.Latest(t.Context())
		if err != nil || len(state.notices) != 1 {
			t.Errorf("the latest catalog lacks an acknowledged change: %v", err)
		}
	})
}

func TestStateFileWithoutALogIsSetAside(t *testing.T) {
	withCluster(t, 1, func(t *testing.T, c *cluster) {
		c.set("g1", "a", "old")
		c.set("g1", "b", "old")
		c.kill("g1")
		c.must(os.Remove(filepath.Join(c.dir, "g1", "raft.db")))
		g1 := c.start("g1")
		c.set("g1", "a", "new")
		c.awaitNotices("a=new")
		if saved, err := os.ReadFile(g1.formerFile("state")); err != nil || !strings.Contains(string(saved), `"old"`) {
			t.Errorf("the former catalog was not kept: %v", err)
		}
	})
}

func TestFoundersWithDifferentListsShareNoIdentity(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1)
		defer c.close()
		g2 := c.open(testPeer("g2"), []Peer{testPeer("g1"), testPeer("g2")})
		c.set("g1", "a", "alone")
		if id := g2.Cluster().Identity; id != "" {
			t.Errorf("g2 has founded the cluster %s with a gateway that does not list it", id)
		}
	})
}

func (c *cluster) awaitNoMember(name string) {
	c.t.Helper()
	c.await("true", func() []string { return []string{fmt.Sprint(c.node(name).CheckMember() != nil)} })
}

func TestGatewayLearnsThatItWasRemovedInItsAbsence(t *testing.T) {
	withCluster(t, 3, func(t *testing.T, c *cluster) {
		c.set("g3", "a", "yes")
		c.split("g3")
		time.Sleep(5 * time.Second)
		c.must(c.node("g3").CheckMember()) // it is only cut off
		c.must(c.node("g1").Leave(t.Context(), "ann", "g3"))
		time.Sleep(30 * time.Second) // until the leader has given up telling it
		c.split()
		c.awaitNoMember("g3")
		c.must(c.node("g1").Join(t.Context(), "ann", testPeer("g3")))
		c.awaitProblems("g3", "")
	})
}

func TestInitialMemberMovesWithTheSameList(t *testing.T) {
	withCluster(t, 3, func(t *testing.T, c *cluster) {
		c.set("g3", "before", "yes")
		c.converged()
		c.kill("g3")
		moved := Peer{"g3", "elsewhere:7500", "https://g3"}
		c.open(moved, c.peers)
		c.must(c.node("g1").Join(t.Context(), "ann", moved))
		c.set("g3", "after", "yes")
		c.awaitNotices("after=yes before=yes")
	})
}

func TestSingleGatewayCorrectsItsAddressBeforeItGrows(t *testing.T) {
	withCluster(t, 1, func(t *testing.T, c *cluster) {
		c.set("g1", "a", "yes")
		c.kill("g1")
		moved := Peer{"g1", "public:7500", "https://g1"}
		c.open(moved, []Peer{moved})
		c.grow("g2")
		if members := c.node("g1").Members(); !slices.Equal(members, []Peer{moved, testPeer("g2")}) {
			t.Errorf("members %v", members)
		}
	})
}
