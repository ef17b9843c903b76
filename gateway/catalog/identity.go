package catalog

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"headwater/gateway/catalog/internal/gate"
)

// An affiliation says which cluster a replica's data belong to. It is stored beside raft's votes, so that both are lost
// together. Package gate explains the rules.
type affiliation struct {
	gate.Identity
	// Newcomer is set from a start without data until the replica has founded a cluster, or has caught up with one.
	Newcomer bool `json:"newcomer,omitempty"`

	// Former is the cluster that the replica has left to give way. Discard is set until raft's data of it are deleted.
	Former  string `json:"former,omitempty"`
	Discard bool   `json:"discard,omitempty"`
	// Pending are the changes of that cluster that are still to be submitted again, and Kept those that cannot be.
	Pending []formerChange `json:"pending,omitempty"`
	Kept    []AuditEntry   `json:"kept,omitempty"`
}

const (
	// affiliationKey is the key of the affiliation in raft's stable store.
	affiliationKey = "headwater.affiliation"
	// identityKey is the key of the cluster's identity in the ledger.
	identityKey = "cluster"
)

// readAffiliation returns the stored affiliation. It is zero in a new folder, and in that of an older release.
func (s *stores) readAffiliation() (m affiliation, err error) {
	b, err := s.votes.Get([]byte(affiliationKey))
	if err != nil && err.Error() == raftboltdb.ErrKeyNotFound.Error() { // raft's stores only agree on the text
		return m, nil
	}
	if err == nil {
		err = json.Unmarshal(b, &m)
	}
	return m, err
}

// updateAffiliation changes the affiliation durably.
func (r *Replica) updateAffiliation(change func(*affiliation)) error {
	r.judging.Lock()
	defer r.judging.Unlock()
	m := *r.affiliation.Load()
	change(&m)
	return r.storeAffiliation(m)
}

// storeAffiliation replaces the affiliation. r.judging must be held while raft runs.
func (r *Replica) storeAffiliation(m affiliation) error {
	b, err := json.Marshal(m)
	if err == nil {
		err = r.stores.votes.Set([]byte(affiliationKey), b)
	}
	if err != nil {
		return fmt.Errorf("save which cluster this gateway belongs to: %w", err)
	}
	r.affiliation.Store(&m)
	r.fsm.wake()
	return nil
}

// An inbox has what a replica has learned from raft's messages since raft started.
type inbox struct {
	// leader is the last message of a leader that was accepted.
	leader gate.Message
	// goal is the index at which a newcomer has caught up, or 0.
	goal uint64
	// outranked is the gateway to whose cluster this replica has to give way, if any.
	outranked string
	// stranger is the last gateway of another cluster that took this one for a member.
	stranger   string
	strangerAt time.Time
}

// received returns a copy of the inbox.
func (r *Replica) received() inbox {
	r.judging.Lock()
	defer r.judging.Unlock()
	return r.inbox
}

// receive judges a message of raft. It implements gate.Gateway.Receive.
func (r *Replica) receive(message gate.Message) (gate.Verdict, error) {
	r.judging.Lock()
	defer r.judging.Unlock()
	m := *r.affiliation.Load()
	self := gate.Receiver{Identity: r.identity(), Former: m.Former, Newcomer: m.Newcomer, Members: namesOf(r.servers())}
	self.Unused = self.Provisional && r.newestState().unused()

	verdict := gate.Judge(self, message)
	switch {
	case verdict == gate.GiveWay:
		r.inbox.outranked = message.From
	case verdict == gate.Foreign && (message.Appends || message.Cluster != ""):
		// A candidate without an identity may just as well be a removed member of this cluster.
		r.inbox.stranger, r.inbox.strangerAt = message.From, time.Now()
	case verdict == gate.Accept && message.Appends:
		if m.Cluster == "" && message.Cluster != "" {
			m.Identity = message.Identity
			if err := r.storeAffiliation(m); err != nil {
				return verdict, err
			}
		}
		r.inbox.leader, r.inbox.goal = message, max(r.inbox.goal, message.Goal)
	}
	return verdict, nil
}

// identity returns that of the replica's cluster, which is provisional only while its voters are the initial ones.
func (r *Replica) identity() gate.Identity {
	m := r.affiliation.Load()
	id := m.Identity
	if id.Provisional && !m.Newcomer {
		// There are no voters for a moment while the cluster is founded.
		voters := namesOf(r.voters())
		id.Provisional = len(voters) == 0 || r.areInitial(voters)
	}
	return id
}

// saveIdentity stores what the log has told about the identity: that the cluster is no longer provisional, or which
// identity it got after an upgrade.
func (r *Replica) saveIdentity() error {
	r.judging.Lock()
	defer r.judging.Unlock()
	m, id := *r.affiliation.Load(), r.identity()
	if id.Cluster == "" && !m.Newcomer {
		id.Cluster = r.fsm.state().recordedIdentity()
	}
	if id == m.Identity {
		return nil
	}
	m.Identity = id
	return r.storeAffiliation(m)
}

// recordedIdentity returns the identity in the ledger, or an empty string.
func (s *State) recordedIdentity() (id string) {
	if e, ok := getRow(s.ledger.entries, identityKey); ok {
		_ = json.Unmarshal(e.Value, &id) // the leader replaces what is no string
	}
	return id
}

// recordIdentity has the leader write the identity to the ledger, and draw one if the cluster has none. That is how
// the gateways of an older release agree on it: they replicate the ledger without interpreting it.
func (r *Replica) recordIdentity(ctx context.Context) error {
	state := r.fsm.state()
	recorded := state.recordedIdentity()
	id := cmp.Or(r.identity().Cluster, recorded, rand.Text())
	if id == recorded {
		return nil
	}
	value, _ := json.Marshal(id) // a string always encodes
	write := LedgerWrite{Base: state.ledger.revision, Entries: []LedgerEntry{{identityKey, value}}}
	if err := r.WriteLedger(ctx, write); !errors.Is(err, ErrRefused) {
		return err
	}
	return nil // the State was not the newest, or a gateway does not know the ledger yet
}
