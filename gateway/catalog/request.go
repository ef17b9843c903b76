package catalog

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/hashicorp/raft"
)

// A request is sent by a replica to the leader.
type request struct {
	Format  int    `json:"format"`
	Op      string `json:"op"` // "change", "join", "leave", opBarrier, opHasData or opLevel
	Command []byte `json:"command,omitempty"`
	Peer    Peer   `json:"peer,omitzero"`
	Who     string `json:"who,omitempty"`
	// Cluster is that of the sender. It is left out for older releases, which
	// refuse unknown fields.
	Cluster string `json:"cluster,omitempty"`
}

// opHasData asks a replica, whether it is the leader or not, if it has any data,
// and for its report.
const opHasData = "has data"

// opBarrier asks the leader for an index that follows all acknowledged changes.
const opBarrier = "barrier"

// requestFormat is the version of the encoding of requests and replies.
const requestFormat = 1

// A reply is the leader's answer to a request.
type reply struct {
	Format int    `json:"format"`
	Result Result `json:"result"`
	// Failure is empty if the request succeeded, otherwise Reason explains it.
	Failure failure `json:"fault,omitempty"`
	Reason  string  `json:"reason,omitempty"`
	// HasData and Report answer opHasData.
	HasData *bool  `json:"hasData,omitempty"`
	Report  report `json:"report,omitzero"`
	// Index answers opBarrier.
	Index uint64 `json:"index,omitempty"`
	// Level answers opLevel.
	Level int `json:"level,omitempty"`
}

// A failure says whether a request that failed may have had an effect, and
// whether to retry it.
type failure string

const (
	failureRefused failure = "refused" // certainly not done; a retry would be refused too
	failureNotDone failure = "not now" // certainly not done; another gateway, or a later retry, may do it
	failureUnknown failure = "unknown" // perhaps done
)

// failed returns the reply for a failed request.
func failed(f failure, err error) reply {
	return reply{Format: requestFormat, Failure: f, Reason: refusalReason(err)}
}

// err returns the failure of a reply as an error, or nil.
func (rep reply) err() error {
	switch rep.Failure {
	case "":
		return nil
	case failureRefused:
		return refused("%s", rep.Reason)
	}
	return errors.New(rep.Reason)
}

// Change makes one change through the leader, whichever gateway that is, and
// returns when this replica's State includes it. It sets the ID, BaseSeq and At of
// c if they are empty.
//
// The error wraps ErrRefused, ErrNoQuorum, ErrOutcomeUnknown or ErrClosed. If
// ctx ended first, it wraps the cause of that too. A caller that sets its own
// ID can repeat the command safely while fewer than 4096 others follow.
func (r *Replica) Change(ctx context.Context, c Command) (Result, error) {
	if c.ID == "" {
		c.ID = rand.Text()
	}
	if c.BaseSeq == 0 {
		c.BaseSeq = r.fsm.state().Seq()
	}
	if c.At == 0 {
		c.At = time.Now().UnixNano()
	}
	b, err := c.Encode()
	if err != nil {
		return Result{}, err
	}
	rep, err := r.request(ctx, request{Format: requestFormat, Op: "change", Command: b}, func() (Result, bool, error) {
		return r.fsm.state().Receipt(c.ID)
	})
	res := rep.Result
	if errors.Is(err, ErrOutcomeUnknown) {
		err = &OutcomeUnknownError{c, err}
	}
	if err != nil {
		return res, fmt.Errorf("%s: %w", c.Change.kind(), err)
	}
	// The change is committed. If this replica does not catch up in time, that
	// is no reason to report a failure: its Age shows that it lags.
	wait, cancel := context.WithTimeout(ctx, r.options.ChangeTimeout)
	defer cancel()
	_ = r.waitFor(wait, func(s *State) bool { return s.Seq() >= res.Seq })
	return res, nil
}

// request sends q to the leader until it succeeds, is refused or times out.
// Before each retry it calls known, which reports whether this replica has
// meanwhile seen the result.
func (r *Replica) request(ctx context.Context, q request, known func() (Result, bool, error)) (reply, error) {
	caller := ctx
	// The command travels to the leader, and from there to the others.
	ctx, cancel := context.WithTimeout(ctx, r.options.ChangeTimeout+2*transferTime(len(q.Command)))
	defer cancel()
	began := time.Now()
	maybeDone, lastReason := false, "no leader"
	for {
		rep := r.requestOnce(ctx, q)
		switch rep.Failure {
		case "":
			return rep, nil
		case failureRefused:
			return rep, refused("%s", rep.Reason)
		case failureUnknown:
			maybeDone = true
		}
		lastReason = rep.Reason
		r.awaitLeaderChange(ctx)
		if res, ok, err := known(); ok {
			return reply{Result: res}, err
		}
		if r.closed() || ctx.Err() != nil {
			break
		}
	}
	err := ErrNoQuorum
	if maybeDone {
		err = ErrOutcomeUnknown
	}
	switch {
	case r.closed():
		err = errors.Join(err, ErrClosed)
	case caller.Err() != nil:
		err = errors.Join(err, context.Cause(caller))
	}
	return reply{}, fmt.Errorf("after %v (%s): %w", time.Since(began).Round(time.Millisecond), lastReason, err)
}

// requestOnce sends q to the gateway that this replica takes for the leader.
func (r *Replica) requestOnce(ctx context.Context, q request) reply {
	address, id := r.raft().LeaderWithID()
	switch {
	case r.affiliation.Load().Newcomer:
		return failed(failureNotDone, errors.New("this gateway does not have the catalog yet"))
	case id == "":
		return failed(failureNotDone, cmp.Or(r.CheckMember(), errors.New("no leader")))
	case string(id) == r.options.Self.Name:
		return r.serveAsLeader(ctx, q)
	}
	if last := r.received().leader; last.From == string(id) {
		q.Cluster = last.Cluster
	}
	b, err := json.Marshal(q)
	if err != nil {
		return failed(failureRefused, err)
	}
	// A leader that does not respond is given up early, to leave time for
	// finding the next one. To change the members, it has to wait for others itself.
	patience := 4*r.options.Heartbeat + 2*transferTime(len(q.Command))
	if q.Peer.Name != "" {
		patience *= 2
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	got, err := r.options.Forwarder.Forward(ctx, r.peer(raft.Server{ID: id, Address: address}), b)
	switch {
	case errors.Is(err, ErrNotSent):
		return failed(failureNotDone, fmt.Errorf("forward to gateway %q: %w", id, err))
	case err != nil:
		return failed(failureUnknown, fmt.Errorf("forward to gateway %q: %w", id, err))
	}
	var rep reply
	if err := json.Unmarshal(got, &rep); err != nil || rep.Format != requestFormat {
		return failed(failureUnknown,
			fmt.Errorf("cannot decode the reply of gateway %q (format %d): %v", id, rep.Format, err))
	}
	return rep
}

// Serve answers a request that another replica's Forwarder sent. The caller
// must have checked that it comes from a gateway. Serve never forwards, so
// requests cannot loop.
func (r *Replica) Serve(ctx context.Context, b []byte) []byte {
	rep := failed(failureRefused, errors.New("the request has a format that this version of headwater does not know"))
	if q, err := decodeStrictly[request](b); err != nil {
		rep = failed(failureRefused, fmt.Errorf("cannot decode the request: %w", err))
	} else if q.Format == requestFormat && q.Op == opHasData {
		// The first entry only has the initial members. A gateway that has given way knows that there is a cluster.
		hasData := r.raft().LastIndex() > 1 || r.affiliation.Load().Former != ""
		rep = reply{Format: requestFormat, HasData: &hasData, Report: r.report()}
	} else if q.Format == requestFormat && q.Op == opLevel {
		rep = reply{Format: requestFormat, Level: knownLevel}
	} else if q.Format == requestFormat {
		rep = r.serveAsLeader(ctx, q)
	}
	out, err := json.Marshal(rep)
	if err != nil {
		return []byte(`{}`) // without a format: the sender treats the outcome as unknown
	}
	return out
}

// serveAsLeader performs a request if this replica is the leader.
func (r *Replica) serveAsLeader(ctx context.Context, q request) reply {
	// A majority must confirm the leader before it appends anything to the log.
	// Otherwise a leader that was cut off could only answer that the outcome is
	// unknown.
	if r.raft().State() != raft.Leader || q.Cluster != "" && q.Cluster != r.identity().Cluster {
		return failed(failureNotDone, ErrNotLeader)
	}
	if err, _ := r.await(ctx, func() error { return r.raft().VerifyLeader().Error() }); err != nil {
		return failed(failureNotDone, fmt.Errorf("%w: %w", ErrNotLeader, err))
	}
	switch q.Op {
	case "change":
		return r.propose(ctx, q.Command)
	case "join":
		return r.changeMembers(ctx, func() error { return r.join(ctx, q.Peer, q.Who) })
	case "leave":
		return r.changeMembers(ctx, func() error { return r.leave(ctx, q.Peer.Name, q.Who) })
	case opBarrier:
		index, err := r.barrier(ctx)
		if err != nil {
			return failed(failureNotDone, err)
		}
		return reply{Format: requestFormat, Index: index}
	}
	return failed(failureRefused, fmt.Errorf("unknown request %q; is this gateway older than the others?", q.Op))
}

// propose appends a command to raft's log and waits until it is applied.
func (r *Replica) propose(ctx context.Context, command []byte) reply {
	// Don't replicate a command that no replica can decode.
	c, err := DecodeCommand(command)
	if err != nil {
		return failed(failureRefused, err)
	}
	if rep := r.checkLevel(ctx, c.Change); rep.Failure != "" {
		return rep
	}
	var f raft.ApplyFuture
	err, done := r.await(ctx, func() error {
		f = r.raft().Apply(command, r.options.Heartbeat)
		return f.Error()
	})
	if !done || err != nil {
		return failed(classifyRaftError(err), err)
	}
	out, ok := f.Response().(outcome)
	switch {
	case !ok:
		return failed(failureUnknown, fmt.Errorf("raft answered %T", f.Response()))
	case errors.Is(out.err, ErrRefused):
		rep := failed(failureRefused, out.err)
		rep.Result = out.result
		return rep
	}
	return reply{Format: requestFormat, Result: out.result}
}

// classifyRaftError distinguishes errors after which raft certainly did nothing
// from the others.
func classifyRaftError(err error) failure {
	for _, never := range [...]error{ErrClosed, ErrNotLeader, raft.ErrNotLeader, raft.ErrEnqueueTimeout,
		raft.ErrLeadershipTransferInProgress} {
		if errors.Is(err, never) {
			return failureNotDone
		}
	}
	return failureUnknown
}

func (r *Replica) closed() bool { return r.lifetime.Err() != nil }
