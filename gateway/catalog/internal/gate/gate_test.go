package gate

import (
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/raft"
)

func TestJudge(t *testing.T) {
	three, one := []string{"g1", "g2", "g3"}, []string{"g1"}
	member := Receiver{Identity: Identity{Cluster: "A"}, Members: three}
	founder := Receiver{Identity: Identity{"B", true}, Members: one}
	unused := Receiver{Identity: Identity{"B", true}, Members: one, Unused: true}
	candidate := func(name, cluster string) Message {
		return Message{From: name, Stamp: Stamp{Identity: Identity{Cluster: cluster}}}
	}
	leader := func(name, cluster string, admits bool) Message {
		m := candidate(name, cluster)
		m.Appends, m.Admits = true, admits
		return m
	}
	for name, c := range map[string]struct {
		Receiver
		Message
		want Verdict
	}{
		"a candidate of the cluster":        {member, candidate("g2", "A"), Accept},
		"a leader whose join was missed":    {member, leader("g4", "A", false), Accept},
		"a namesake in another cluster":     {member, leader("g2", "B", true), Foreign},
		"a member of an older release":      {member, leader("g2", "", true), Accept},
		"a stranger of an older release":    {member, leader("g4", "", true), Foreign},
		"an identity after an upgrade":      {Receiver{Members: three}, leader("g4", "A", false), Accept},
		"an upgraded single gateway":        {Receiver{Members: one}, leader("g2", "A", false), Foreign},
		"a founder meets its former leader": {founder, leader("g2", "A", false), GiveWay},
		"that leader is older":              {founder, leader("g2", "", true), GiveWay},
		"a founder in use meets a leftover": {founder, candidate("g2", "A"), Foreign},
		"an unused founder meets it":        {unused, candidate("g2", "A"), GiveWay},
		"a newcomer is asked for its vote":  {Receiver{Newcomer: true}, candidate("g2", "A"), Abstain},
		"a leader that may be replaced":     {Receiver{Newcomer: true}, leader("g2", "A", false), Abstain},
		"a leader that admits it":           {Receiver{Newcomer: true}, leader("g2", "A", true), Accept},
		"the cluster that has given way":    {Receiver{Newcomer: true, Former: "B"}, leader("g2", "B", true), Foreign},
	} {
		if got := Judge(c.Receiver, c.Message); got != c.want {
			t.Errorf("%s: verdict %d, want %d", name, got, c.want)
		}
	}
}

// A wire lets a test deliver heartbeats as the TCP transport does, past the queue.
type wire struct {
	*raft.InmemTransport
	heartbeat func(raft.RPC)
}

func (w *wire) SetHeartbeatHandler(handle func(raft.RPC)) { w.heartbeat = handle }

func newWire(address raft.ServerAddress) *wire {
	_, t := raft.NewInmemTransport(address)
	return &wire{InmemTransport: t}
}

func inCluster() Identity { return Identity{Cluster: "A"} }

func TestNewcomerAcknowledgesOnlyAConfirmedLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far := newWire("g1:1"), newWire("g2:1")
		near.Connect("g2:1", far.InmemTransport)
		var noMajority error
		var goal uint64
		leader := New(near, Gateway{Name: "g1", Identity: inCluster,
			Barrier: func() (uint64, error) { return 7, noMajority }})
		start := func() *Transport {
			newcomer := New(far, Gateway{Name: "g2", Identity: inCluster, Receive: func(m Message) (Verdict, error) {
				goal = m.Goal
				return Judge(Receiver{Newcomer: true}, m), nil
			}})
			newcomer.Start()
			go func() {
				for {
					select {
					case rpc := <-newcomer.Consumer():
						rpc.Respond(&raft.AppendEntriesResponse{Success: true}, nil)
					case <-newcomer.stopping:
						return
					}
				}
			}()
			return newcomer
		}
		send := func(term uint64) error {
			q := &raft.AppendEntriesRequest{Term: term, PrevLogEntry: 5}
			return leader.AppendEntries("g2", "g2:1", q, &raft.AppendEntriesResponse{})
		}

		newcomer := start()
		if err := send(2); err != nil || goal != 7 {
			t.Fatalf("with a majority: goal %d, %v", goal, err)
		}
		if stored, _ := leader.Progress("g2", 2); stored != 5 {
			t.Errorf("stored %d, want 5", stored)
		}
		noMajority = raft.ErrLeadershipLost
		if err := send(2); err != nil {
			t.Errorf("once it is admitted: %v", err)
		}
		if err := send(1); !errors.Is(err, noMajority) {
			t.Errorf("in another term: %v", err)
		}
		newcomer.Stop()
		defer start().Stop()
		if err := send(2); !errors.Is(err, noMajority) {
			t.Errorf("after it has lost its disk again: %v", err)
		}

		if err := leader.Probe("g2", "g2:1"); err != nil {
			t.Errorf("a probe of the right address: %v", err)
		}
		if err := leader.Probe("g3", "g2:1"); err == nil || !strings.Contains(err.Error(), `is "g2", not "g3"`) {
			t.Errorf("a probe of another gateway's address: %v", err)
		}
	})
}

func TestOlderLeaderSetsAGoalWithAnEntryOfItsTerm(t *testing.T) {
	for previousTerm, want := range map[uint64]uint64{2: 0, 3: 9} {
		q := &raft.AppendEntriesRequest{Term: 3, PrevLogTerm: previousTerm, PrevLogEntry: 8, LeaderCommitIndex: 9}
		if m, err := unstamp(q, "ticket"); err != nil || !m.Admits || m.Goal != want {
			t.Errorf("after an entry of term %d: %+v, %v; want the goal %d", previousTerm, m, err, want)
		}
	}
}

func TestStopWaitsForHeartbeats(t *testing.T) {
	below := newWire("g2:1")
	follower := New(below, Gateway{Name: "g2", Receive: func(Message) (Verdict, error) { return Accept, nil }})
	arrived := make(chan struct{})
	var handled atomic.Bool
	follower.SetHeartbeatHandler(func(raft.RPC) {
		close(arrived)
		<-follower.stopping
		follower.consumer.Wait()
		handled.Store(true)
	})
	follower.Start()
	answers := make(chan raft.RPCResponse, 1)
	heartbeat := raft.RPC{Command: &raft.AppendEntriesRequest{Term: 2}, RespChan: answers}
	go below.heartbeat(heartbeat)

	<-arrived
	follower.Stop()
	if !handled.Load() {
		t.Error("Stop returned while a heartbeat was being handled")
	}
	below.heartbeat(heartbeat)
	if answer := <-answers; !errors.Is(answer.Error, errStopped) {
		t.Errorf("a heartbeat after Stop: %v", answer.Error)
	}
}
