// Package gate checks raft's messages before raft sees them.
//
// Raft assumes that all servers which reach each other are of one cluster, and that none forgets what it has stored.
// A lost disk breaks both: the server votes against entries that it has acknowledged, or founds a second log with the
// same indexes and terms. So a [Transport] adds a [Stamp] to each message, and [Judge] keeps these invariants:
//
//  1. A gateway neither votes nor appends for another cluster, or in another gateway's name.
//  2. A newcomer, which has started without data, does not vote.
//  3. A newcomer acknowledges only a leader that has committed an entry without it since it started. That leader has
//     all that the newcomer may have acknowledged before, and was not replaced in a term that the newcomer has
//     forgotten. The newcomer has caught up once it has that entry.
//  4. A cluster that was founded on empty folders, and has not changed its members since, gives way to the leader of
//     another cluster that lists the same gateway: the folders were empty because their disks were lost.
//
// Older releases send no stamps. They are recognized by their names, and their leaders are exempt from 3.
package gate

import "slices"

// An Identity names a cluster.
type Identity struct {
	// Cluster is random. It is empty at a newcomer that no leader has reached, and in a cluster of an older release.
	Cluster string `json:"cluster,omitempty"`
	// Provisional is set for a cluster that may have to give way.
	Provisional bool `json:"provisional,omitempty"`
}

// A Stamp is what a Transport adds to a message. Its Identity is that of the sender.
type Stamp struct {
	Identity
	// To is the name of the gateway that the sender expects at the address.
	To string `json:"to"`
	// Probe is set if the message only tests the address.
	Probe bool `json:"probe,omitempty"`
	// Ticket and Barrier admit a newcomer: the leader has committed the entry Barrier after it received Ticket.
	Ticket  string `json:"ticket,omitempty"`
	Barrier uint64 `json:"barrier,omitempty"`
}

// A Message describes a request that has arrived.
type Message struct {
	// Stamp is zero if the sender runs an older release.
	Stamp
	// From is the name of the sender.
	From string
	// Appends is set for a leader's entries, snapshots and heartbeats, and not for the requests of an election.
	Appends bool
	// Admits is set if a newcomer may take the message. It has then caught up at the index Goal, unless that is 0.
	Admits bool
	Goal   uint64
}

// Stamped reports whether the sender's release adds stamps.
func (m Message) Stamped() bool { return m.To != "" }

// A Receiver describes the gateway at which a message has arrived.
type Receiver struct {
	Identity
	// Former is the cluster that it has left to give way, if any.
	Former   string
	Newcomer bool
	// Members are the gateways of its cluster, as far as it knows, including itself.
	Members []string
	// Unused is set if nobody has changed its catalog.
	Unused bool
}

// A Verdict says what to do with a message.
type Verdict int

// Only Accept passes a message to raft.
const (
	Accept Verdict = iota
	// Abstain is the answer of a newcomer.
	Abstain
	// Foreign means that the message is from another cluster.
	Foreign
	// GiveWay is like Foreign, and the receiver has to leave its cluster for that of the sender.
	GiveWay
)

// Judge decides what a gateway does with a message that is meant for it.
func Judge(r Receiver, m Message) Verdict {
	known := slices.Contains(r.Members, m.From)
	var foreign bool
	switch {
	case m.Cluster != "" && m.Cluster == r.Former:
		return Foreign
	case m.Cluster != "" && r.Cluster != "":
		foreign = m.Cluster != r.Cluster
	case r.Newcomer: // it does not know the members yet
	case r.Cluster != "":
		foreign = !known
	default:
		// A gateway that lags may not know the leader. But nobody can join a single gateway without its knowledge.
		foreign = !known && len(r.Members) == 1
	}

	switch {
	case foreign && r.Provisional && !known && (m.Appends || r.Unused):
		// A candidate may be all that is left of a cluster that was given up, so it cannot end a catalog in use.
		return GiveWay
	case foreign:
		return Foreign
	case r.Newcomer && !m.Admits:
		return Abstain
	}
	return Accept
}
