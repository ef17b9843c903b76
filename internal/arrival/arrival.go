// Package arrival lets inputs that drop or sum up repeated messages remember who sent them, and when. Without that, a
// retraction would remove what a second sender has also reported, and a retracted message could not be sent again.
package arrival

import (
	"encoding/binary"
	"encoding/json"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/cluster/undo"
)

// A SenderID has hashes of the names of a sender. That of an empty name is 0.
type SenderID struct {
	Client uint32 `json:"client,omitempty"`
	Source uint32 `json:"source,omitempty"`
}

func hash(name string) uint32 { return crc32.ChecksumIEEE([]byte(name)) }

// IDOf returns the ID of a sender.
func IDOf(s undo.Sender) SenderID { return SenderID{hash(s.Client), hash(s.Source)} }

// Matches reports whether a retraction selects the sender's messages from a system, such as "querylog", about a
// namespace. An empty namespace is not known, and matches any.
func (id SenderID) Matches(q *undo.Retraction, system, namespace string) bool {
	bySource := q.Source == "" || id.Source == hash(q.Source) || id.Source == 0 && q.Source == system
	byToken := q.Token == "" || id.Client == hash(q.Token) || id.Client == hash("token "+q.Token)
	byNamespace := q.Namespace == "" || namespace == "" || q.Namespace == namespace
	return bySource && byToken && byNamespace
}

// A Span is when the first and the last of a sender's messages arrived.
type Span struct {
	SenderID
	First time.Time `json:"first"`
	Last  time.Time `json:"last"`
}

// Without returns the part of the span that is outside the times of a retraction, or false if there is none.
func (s Span) Without(q *undo.Retraction) (Span, bool) {
	if q.Covers(s.First.UnixNano()) {
		s.First = q.Until
	}
	if q.Covers(s.Last.UnixNano()) {
		s.Last = q.From.Add(-time.Nanosecond)
	}
	return s, !s.First.After(s.Last)
}

// retractedPrefix has the retractions that have been applied. They are few, and are only ever scanned.
const retractedPrefix = "sent/retracted/"

// RecordRetraction stores a retraction that began at a time. It invalidates the marks of the messages that it selects.
func RecordRetraction(s ingest.State, q *undo.Retraction, began int64) error {
	value, err := json.Marshal(q)
	s.Set(retractedPrefix+strconv.FormatInt(began, 10), value)
	return err
}

// A Txn is the transaction of one sender's messages.
type Txn struct {
	ingest.State
	Sender undo.Sender
	Time   int64
	// Writable, unless empty, has the data stores that the sender may change. Only what is reported within this
	// transaction is checked against it.
	Writable graph.StoreSet
	// Postponed is set if Adopt has refused a sender, whose work needs another transaction.
	Postponed bool

	adopted     bool
	retractions []undo.Retraction // nil until they have been read
}

// In returns a state as a Txn. If it is none, its sender is unknown.
func In(s ingest.State) *Txn {
	if t, ok := s.(*Txn); ok {
		return t
	}
	return &Txn{State: s}
}

// Adopt makes the transaction that of a sender whose message has waited. It returns false if another has been adopted.
func (t *Txn) Adopt(s undo.Sender) bool {
	if t.adopted && t.Sender != s {
		t.Postponed = true
		return false
	}
	t.Sender, t.adopted = s, true
	return true
}

// Retractions returns the retractions that have been applied.
func (t *Txn) Retractions() []undo.Retraction {
	if t.retractions == nil {
		t.retractions = []undo.Retraction{}
		t.Scan(retractedPrefix, ingest.PrefixEnd(retractedPrefix), func(_ string, value []byte) bool {
			var q undo.Retraction
			if json.Unmarshal(value, &q) == nil {
				t.retractions = append(t.retractions, q)
			}
			return true
		})
	}
	return t.retractions
}

// IsRetracted reports whether a message that arrived at a time has been retracted since.
func (t *Txn) IsRetracted(id SenderID, arrived int64, system, namespace string) bool {
	return slices.ContainsFunc(t.Retractions(), func(q undo.Retraction) bool {
		return q.Covers(arrived) && id.Matches(&q, system, namespace)
	})
}

// A Kind says how a message relates to its earlier copies.
type Kind uint8

const (
	// New is a message without a copy.
	New Kind = iota
	// Repeated is one that the same sender has sent before. It can be dropped.
	Repeated
	// Seconded is one that only others have sent. Its reports must be recorded for this sender too.
	Seconded
	// Resent is one whose copy has been retracted.
	Resent
)

// A mark has a stamp, with a SenderID and a time, for each sender of a message. The first one's reports were stored.
const stampSize, idSize = 16, 8

// Note classifies a message by the mark of its earlier copies, and returns the mark to store instead.
func (t *Txn) Note(mark []byte, system, namespace string) (Kind, []byte) {
	id, order := IDOf(t.Sender), binary.BigEndian
	own := order.AppendUint32(order.AppendUint32(make([]byte, 0, stampSize), id.Client), id.Source)
	own = order.AppendUint64(own, uint64(t.Time))
	if len(mark) == 0 {
		return New, own
	}

	// A source that the region polls reads its log again by itself, which must not undo a retraction.
	isPolled := t.Sender.Client == "" && t.Sender.Source != "" && !strings.HasPrefix(t.Sender.Source, undo.KafkaSource)
	if len(mark)%stampSize != 0 { // an earlier release has not recorded the sender, which is probably the same
		concerns := func(q undo.Retraction) bool { return id.Matches(&q, system, namespace) }
		if !isPolled && slices.ContainsFunc(t.Retractions(), concerns) {
			return Resent, own
		}
		return Repeated, mark
	}

	isRetracted := func(stamp []byte) bool {
		by := SenderID{order.Uint32(stamp), order.Uint32(stamp[idSize/2:])}
		return t.IsRetracted(by, int64(order.Uint64(stamp[idSize:])), system, namespace)
	}
	var others []byte
	hasSent, isLost := false, isRetracted(mark)
	for stamp := range slices.Chunk(mark, stampSize) {
		if slices.Equal(stamp[:idSize], own[:idSize]) {
			hasSent, isLost = true, isLost || isRetracted(stamp)
		} else {
			others = append(others, stamp...)
		}
	}
	switch {
	case hasSent && (isPolled || !isLost):
		return Repeated, mark
	case isLost:
		return Resent, append(own, others...)
	}
	return Seconded, append(others, own...)
}
