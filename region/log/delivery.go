package log

import (
	"encoding/json"
	"fmt"
	"maps"

	"headwater/graph"
)

// A Delivery is what a queue, such as a Kafka topic, has delivered. The log writes it atomically together with the
// position in the queue, so a message that is delivered again after a crash is not appended twice.
type Delivery struct {
	// Events has the deltas of each message, in order. A message that could not be decoded has none.
	Events [][]graph.Delta
	// Undecoded are dead letters for messages, by their index in Events. Reason, Source and Body are set.
	Undecoded map[int]DeadLetter
	// Positions says for parts of queues, by name, where to continue after this delivery.
	Positions map[string]int64
	// State, unless nil, is committed with the last entry.
	State *Txn
}

// Positions returns the positions that deliveries have set. The map must not be modified.
//
// They are stored with the offset of the log that they belong to. If the log does not reach it, which happens in a copy
// for a standby that is not complete, there are none: messages may then be delivered again, but none is lost.
func (l *Log) Positions() map[string]int64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.positions.After > l.last {
		return nil
	}
	return l.positions.Next
}

// positions say where to continue in queues after the log entry After.
type positions struct {
	After uint64           `json:"after"`
	Next  map[string]int64 `json:"next"`
}

const positionsKey = "positions"

// with returns the positions after a commit of requests that ends at the offset last, and whether they differ.
func (p positions) with(group []*request, last uint64) (positions, bool) {
	next := maps.Clone(p.Next)
	changed := false
	for _, r := range group {
		for part, position := range r.positions {
			if next == nil {
				next = map[string]int64{}
			}
			next[part], changed = position, true
		}
	}
	return positions{last, next}, changed
}

func (p positions) encode() []byte {
	if p.Next == nil {
		return nil
	}
	b, err := json.Marshal(p)
	if err != nil {
		panic(err) // a map of numbers can be encoded
	}
	return b
}

func decodePositions(b []byte) (p positions, err error) {
	if len(b) == 0 {
		return p, nil
	}
	if err := json.Unmarshal(b, &p); err != nil {
		return p, fmt.Errorf("positions in queues: %w: %w", err, graph.ErrFormat)
	}
	return p, nil
}

// loadPositions reads the positions.
func (l *Log) loadPositions() error {
	b, err := l.Meta(positionsKey)
	if err != nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.positions, err = decodePositions(b)
	return err
}
