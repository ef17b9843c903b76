package gate

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"
)

// separator is between an address and the stamp that follows it.
const separator = "\x00"

// carrier returns the field of a request that carries its stamp. Raft's requests have no room for extensions, and
// older releases must still understand them. But each has a copy of the sender's address that its receiver neither
// stores nor dials, and the stamp is appended to that.
func carrier(request any) *[]byte {
	switch q := request.(type) {
	case *raft.AppendEntriesRequest:
		//lint:ignore SA1019 raft has stopped reading the field, which is why it is free
		return &q.Leader
	case *raft.InstallSnapshotRequest:
		return &q.Leader
	case *raft.RequestVoteRequest:
		//lint:ignore SA1019 raft has stopped reading the field, which is why it is free
		return &q.Candidate
	case *raft.RequestPreVoteRequest:
		return &q.Addr
	case *raft.TimeoutNowRequest:
		return &q.Addr
	}
	return new([]byte)
}

// stamped returns a copy of a request with a stamp. Raft shares and reuses its requests.
func stamped[T any](request *T, s Stamp) *T {
	encoded, _ := json.Marshal(s) // a Stamp always encodes
	clone := *request
	field := carrier(&clone)
	*field = slices.Concat(*field, []byte(separator), encoded)
	return &clone
}

// unstamp removes the stamp from a request, and describes the request. ticket is that of the receiver.
func unstamp(request any, ticket string) (m Message, err error) {
	field := carrier(request)
	if address, encoded, ok := bytes.Cut(*field, []byte(separator)); ok {
		if err := json.Unmarshal(encoded, &m.Stamp); err != nil {
			return m, fmt.Errorf("read the sender's cluster: %w", err)
		}
		*field = address
	}
	if q, ok := request.(raft.WithRPCHeader); ok {
		m.From = string(q.GetRPCHeader().ID)
	}

	m.Goal = m.Barrier
	switch q := request.(type) {
	case *raft.InstallSnapshotRequest:
		m.Appends = true
	case *raft.AppendEntriesRequest:
		m.Appends = true
		if !m.Stamped() && q.PrevLogTerm == q.Term {
			// An entry of the leader's own term follows all that earlier leaders have committed.
			m.Goal = max(q.PrevLogEntry, q.LeaderCommitIndex)
		}
	}
	m.Admits = m.Appends && (!m.Stamped() || m.Ticket == ticket)
	return m, nil
}
