package gate

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// A Gateway is what a Transport needs of the gateway that it guards. Its functions are called concurrently.
type Gateway struct {
	Name string
	// Identity returns that of the gateway's cluster.
	Identity func() Identity
	// Receive judges a message, and stores what follows from it.
	Receive func(Message) (Verdict, error)
	// Barrier commits an entry as the leader, and returns its index.
	Barrier func() (uint64, error)
	// AnyVoter returns a voter of raft's configuration, if there is one.
	AnyVoter func() string
}

// A Transport stamps the messages of one instance of raft, and checks those that arrive between Start and Stop.
// It does not close the transport below it.
type Transport struct {
	raft.Transport
	gateway Gateway
	// ticket is random, so that an admission cannot be older than this Transport.
	ticket   string
	accepted chan raft.RPC
	stopping chan struct{}
	consumer sync.WaitGroup

	// heartbeats guards handleHeartbeat, which is nil after Stop. It is held for reading during a call.
	heartbeats      sync.RWMutex
	handleHeartbeat func(raft.RPC)

	mu        sync.Mutex // guards followers
	followers map[raft.ServerID]follower
}

// A follower is what the leader of a term knows of another gateway.
type follower struct {
	term uint64
	// ticket and barrier are its admission, if it has needed one.
	ticket  string
	barrier uint64
	// stored is the last entry that it has acknowledged, and contact the time of its last answer.
	stored  uint64
	contact time.Time
}

// abstention begins the error with which a newcomer answers. Its ticket follows. Raft sends only the text of an error.
const abstention = "the gateway has started without data, and waits for a leader that has a majority without it: "

var errStopped = errors.New("the gateway is stopping")

// New returns a Transport over another one.
func New(below raft.Transport, g Gateway) *Transport {
	return &Transport{
		Transport: below, gateway: g, ticket: rand.Text(), accepted: make(chan raft.RPC),
		stopping: make(chan struct{}), followers: map[raft.ServerID]follower{},
	}
}

// Consumer implements raft.Transport.
func (t *Transport) Consumer() <-chan raft.RPC { return t.accepted }

// SetHeartbeatHandler implements raft.Transport. It must be called before Start.
func (t *Transport) SetHeartbeatHandler(handle func(raft.RPC)) { t.handleHeartbeat = handle }

// Start begins to pass messages to raft.
func (t *Transport) Start() {
	t.Transport.SetHeartbeatHandler(func(rpc raft.RPC) {
		t.heartbeats.RLock()
		defer t.heartbeats.RUnlock()
		if t.handleHeartbeat == nil {
			rpc.Respond(nil, errStopped)
		} else if t.screen(rpc) {
			t.handleHeartbeat(rpc)
		}
	})
	t.consumer.Go(func() {
		for {
			select {
			case <-t.stopping:
				return
			case rpc := <-t.Transport.Consumer():
				if !t.screen(rpc) {
					continue
				}
				select {
				case t.accepted <- rpc:
				case <-t.stopping:
					refuse(rpc, errStopped)
				}
			}
		}
	})
}

// Stop ends what Start began, and waits for the heartbeats in flight. Raft does not wait for those when it shuts
// down, although one with a new term writes to its stores.
func (t *Transport) Stop() {
	close(t.stopping)
	t.consumer.Wait()
	t.heartbeats.Lock()
	defer t.heartbeats.Unlock()
	t.handleHeartbeat = nil
}

// screen reports whether raft may see a request, and otherwise answers it.
func (t *Transport) screen(rpc raft.RPC) bool {
	m, err := unstamp(rpc.Command, t.ticket)
	switch {
	case err != nil:
	case m.Stamped() && m.To != t.gateway.Name:
		err = fmt.Errorf("the gateway at this address is %q, not %q", t.gateway.Name, m.To)
	case m.Probe:
		rpc.Respond(&raft.RequestPreVoteResponse{}, nil)
		return false
	default:
		err = t.receive(m)
	}
	if err != nil {
		refuse(rpc, err)
		return false
	}

	// The library votes only for the voters that it knows, to keep other clusters out, and uses the ID for nothing
	// else. A gateway that has missed a join would refuse the only candidate that has the whole log, for ever.
	// The identity does that job better, so the candidate passes as a known one.
	if m.Cluster != "" && m.Cluster == t.gateway.Identity().Cluster {
		switch q := rpc.Command.(type) {
		case *raft.RequestVoteRequest:
			q.ID = []byte(t.gateway.AnyVoter())
		case *raft.RequestPreVoteRequest:
			q.ID = []byte(t.gateway.AnyVoter())
		}
	}
	return true
}

// receive returns the answer to a message that the gateway does not accept.
func (t *Transport) receive(m Message) error {
	switch verdict, err := t.gateway.Receive(m); {
	case err != nil || verdict == Accept:
		return err
	case verdict == Abstain:
		return errors.New(abstention + t.ticket)
	}
	return fmt.Errorf("gateway %q belongs to another cluster", t.gateway.Name)
}

// refuse answers a request with an error.
func refuse(rpc raft.RPC, err error) {
	if rpc.Reader != nil {
		_, _ = io.Copy(io.Discard, rpc.Reader) // the sender reads the answer only after it has sent its snapshot
	}
	rpc.Respond(nil, err)
}

// stamp returns the stamp of a message to a gateway.
func (t *Transport) stamp(to raft.ServerID) Stamp {
	return Stamp{Identity: t.gateway.Identity(), To: string(to)}
}

// follower returns what is known of a gateway in a term.
func (t *Transport) follower(id raft.ServerID, term uint64) follower {
	t.mu.Lock()
	defer t.mu.Unlock()
	if f := t.followers[id]; f.term == term {
		return f
	}
	return follower{}
}

// update changes what is known of a gateway, unless the term is over.
func (t *Transport) update(id raft.ServerID, term uint64, change func(*follower)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	f := t.followers[id]
	if f.term < term {
		f = follower{term: term}
	}
	if f.term == term {
		change(&f)
		t.followers[id] = f
	}
}

// leaderStamp returns the stamp of a leader's message, which has the gateway's admission if there is one.
func (t *Transport) leaderStamp(to raft.ServerID, term uint64) Stamp {
	s, f := t.stamp(to), t.follower(to, term)
	s.Ticket, s.Barrier = f.ticket, f.barrier
	return s
}

// Progress returns the last entry that a gateway has acknowledged to this one in a term, and when it last answered.
func (t *Transport) Progress(id raft.ServerID, term uint64) (stored uint64, contact time.Time) {
	f := t.follower(id, term)
	return f.stored, f.contact
}

// AppendEntries implements raft.Transport. If the receiver is a newcomer, it admits it first.
func (t *Transport) AppendEntries(
	id raft.ServerID, to raft.ServerAddress, q *raft.AppendEntriesRequest, a *raft.AppendEntriesResponse,
) error {
	send := func() error { return t.Transport.AppendEntries(id, to, stamped(q, t.leaderStamp(id, q.Term)), a) }
	if err := send(); err != nil {
		ticket, isNewcomer := strings.CutPrefix(err.Error(), abstention)
		if !isNewcomer {
			return err
		}
		barrier, err := t.gateway.Barrier()
		if err != nil {
			return fmt.Errorf("gateway %q has no data, and there is no majority without it: %w", id, err)
		}
		t.update(id, q.Term, func(f *follower) { f.ticket, f.barrier, f.stored = ticket, barrier, 0 })
		if err := send(); err != nil {
			return err
		}
	}
	t.update(id, q.Term, func(f *follower) {
		f.contact = time.Now()
		if a.Success {
			f.stored = max(f.stored, q.PrevLogEntry+uint64(len(q.Entries)))
		}
	})
	return nil
}

// AppendEntriesPipeline implements raft.Transport. Changes are too rare to gain from a pipeline.
func (t *Transport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

// InstallSnapshot implements raft.Transport. A newcomer refuses it until a heartbeat has led to its admission.
func (t *Transport) InstallSnapshot(
	id raft.ServerID, to raft.ServerAddress, q *raft.InstallSnapshotRequest, a *raft.InstallSnapshotResponse,
	data io.Reader,
) error {
	return t.Transport.InstallSnapshot(id, to, stamped(q, t.leaderStamp(id, q.Term)), a, data)
}

// RequestVote implements raft.Transport.
func (t *Transport) RequestVote(
	id raft.ServerID, to raft.ServerAddress, q *raft.RequestVoteRequest, a *raft.RequestVoteResponse,
) error {
	return unlessAbstention(t.Transport.RequestVote(id, to, stamped(q, t.stamp(id)), a))
}

// RequestPreVote implements raft.WithPreVote.
func (t *Transport) RequestPreVote(
	id raft.ServerID, to raft.ServerAddress, q *raft.RequestPreVoteRequest, a *raft.RequestPreVoteResponse,
) error {
	return unlessAbstention(t.preVote(id, to, stamped(q, t.stamp(id)), a))
}

// unlessAbstention drops the error with which a newcomer answers. In an election it is merely a vote not granted.
func unlessAbstention(err error) error {
	if err != nil && strings.HasPrefix(err.Error(), abstention) {
		return nil
	}
	return err
}

// preVote sends a pre-vote. If the transport below has none, it is granted, which leaves the decision to the vote.
func (t *Transport) preVote(
	id raft.ServerID, to raft.ServerAddress, q *raft.RequestPreVoteRequest, a *raft.RequestPreVoteResponse,
) error {
	if below, ok := t.Transport.(raft.WithPreVote); ok {
		return below.RequestPreVote(id, to, q, a)
	}
	a.Term, a.Granted = q.Term, true
	return nil
}

// TimeoutNow implements raft.Transport.
func (t *Transport) TimeoutNow(
	id raft.ServerID, to raft.ServerAddress, q *raft.TimeoutNowRequest, a *raft.TimeoutNowResponse,
) error {
	return t.Transport.TimeoutNow(id, to, stamped(q, t.stamp(id)), a)
}

// Probe returns an error unless the gateway answers at the address. It sends a pre-vote, which changes nothing at an
// older release either.
func (t *Transport) Probe(id raft.ServerID, to raft.ServerAddress) error {
	header := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(t.gateway.Name)}
	q := stamped(&raft.RequestPreVoteRequest{RPCHeader: header}, Stamp{To: string(id), Probe: true})
	return t.preVote(id, to, q, &raft.RequestPreVoteResponse{})
}
