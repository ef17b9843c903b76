package catalog

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"sync"

	"headwater/gateway/catalog/internal/gate"
)

// A report is what a replica tells other gateways about itself.
type report struct {
	Name string `json:"name"`
	gate.Identity
	Newcomer bool   `json:"newcomer,omitempty"`
	Leader   string `json:"leader,omitempty"`
	// Disposable is set if it is the only member of a provisional cluster whose catalog nobody has changed.
	Disposable bool `json:"disposable,omitempty"`
	// Last and LastTerm are the index and the term of the last entry of its log.
	Last     uint64 `json:"last"`
	LastTerm uint64 `json:"lastTerm"`
	// Hash is that of its State after the entry Applied, which is after Seq commands.
	Applied uint64 `json:"applied"`
	Seq     uint64 `json:"seq"`
	Hash    string `json:"hash"`
	// Kept counts the changes in Cluster.Kept.
	Kept int `json:"kept,omitempty"`
	// Members are the names of the gateways that it knows.
	Members []string `json:"members,omitempty"`
	// Level is its knownLevel. Releases before level 6 leave it out.
	Level int `json:"level,omitempty"`
}

// report describes this replica.
func (r *Replica) report() report {
	m := r.affiliation.Load()
	applied := r.appliedIndex()
	current := r.fsm.current.Load()
	shown, age := r.Now()
	self := report{
		Name: r.options.Self.Name, Identity: r.identity(), Newcomer: m.Newcomer, Leader: age.Leader,
		Applied: max(applied, current.index), Seq: current.state.seq, Hash: current.hash(), Kept: len(m.Kept),
		Last: age.Last, LastTerm: r.lastTerm(), Members: namesOf(r.servers()), Level: knownLevel,
	}
	self.Disposable = self.Provisional && len(self.Members) == 1 && shown.unused()
	return self
}

// lastTerm returns the term of the last entry, which is in the log or in a snapshot. Raft only tells it as text.
func (r *Replica) lastTerm() uint64 {
	stats := r.raft().Stats()
	inLog, _ := strconv.ParseUint(stats["last_log_term"], 10, 64)
	inSnapshot, _ := strconv.ParseUint(stats["last_snapshot_term"], 10, 64)
	return max(inLog, inSnapshot)
}

// hash sums up the version and the content of the catalog. It leaves out the audit trail and the receipts, which
// releases may word differently, and the ledger, which is large and changes all the time.
func (s *State) hash() string {
	content := *s
	content.seq, content.level, content.ledger, content.audit, content.receiptOrder = 0, 0, Ledger{}, nil, nil
	sum := sha256.New()
	_ = content.Snapshot(sum) // writing to a hash cannot fail
	return hex.EncodeToString(sum.Sum(nil)[:8])
}

// An answer is the report of another gateway, or why there is none.
type answer struct {
	peer Peer
	err  error
	// hasData is all that older releases tell.
	hasData bool
	report
}

// isOlder reports whether the gateway has answered as a release without reports does.
func (a answer) isOlder() bool { return a.err == nil && a.Name == "" }

// isForeign reports whether the gateway is known to be of another cluster than the given one.
func (a answer) isForeign(cluster string) bool {
	return a.Cluster != "" && a.Cluster != cluster && (cluster != "" || a.Provisional)
}

// canVote reports whether the gateway would take part in an election of a cluster.
func (a answer) canVote(cluster string) bool {
	return a.err == nil && !a.Newcomer && !a.isForeign(cluster)
}

// ask requests the report of another gateway.
func (r *Replica) ask(ctx context.Context, p Peer) answer {
	a := answer{peer: p}
	switch rep, err := r.inquire(ctx, p, opHasData); {
	case err != nil:
		a.err = err
		if failed, ok := errors.AsType[*url.Error](err); ok {
			a.err = failed.Err // its URL is an internal one, which people have not written
		}
	case rep.HasData == nil:
		a.err = errors.New("the server at that address is not a gateway")
	case rep.Report.Name != "" && rep.Report.Name != p.Name:
		a.err = fmt.Errorf("the gateway there is called %q", rep.Report.Name)
	default:
		a.hasData, a.report = *rep.HasData, rep.Report
		r.lastLevels.Store(p.Name, a.Level)
	}
	return a
}

// askAll asks gateways concurrently, except for this one.
func (r *Replica) askAll(ctx context.Context, peers []Peer) []answer {
	peers = slices.DeleteFunc(slices.Clone(peers), func(p Peer) bool { return p.Name == r.options.Self.Name })
	answers := make([]answer, len(peers))
	var asking sync.WaitGroup
	for i, p := range peers {
		asking.Go(func() { answers[i] = r.ask(ctx, p) })
	}
	asking.Wait()
	return answers
}

// inquire sends a request that any replica answers, whether it is the leader or not.
func (r *Replica) inquire(ctx context.Context, p Peer, op string) (rep reply, err error) {
	b, err := json.Marshal(request{Format: requestFormat, Op: op})
	if err != nil {
		return rep, err
	}
	// A gateway that has forwarded a change to this one waits for four heartbeats.
	ctx, cancel := context.WithTimeout(ctx, 3*r.options.Heartbeat)
	defer cancel()
	got, err := r.options.Forwarder.Forward(ctx, p, b)
	if err == nil {
		err = json.Unmarshal(got, &rep)
	}
	return rep, err
}
