package nebula

import (
	"context"
	"encoding/json"
	"fmt"

	"headwater/graph"
	"headwater/graph/pebble"
)

// A sessionList has the IDs of sessions for each of Options.Addresses. It is stored as one JSON list,
// with a 0 between two graphds.
type sessionList [][]int64

func (l sessionList) String() string {
	ids := []int64{}
	for i := range l {
		if i > 0 {
			ids = append(ids, 0)
		}
		ids = append(ids, l[i]...)
	}
	b, _ := json.Marshal(ids) // numbers can be encoded
	return string(b)
}

func parseSessionList(b []byte) (sessionList, error) {
	var ids []int64
	err := json.Unmarshal(b, &ids)
	l := sessionList{nil}
	for _, id := range ids {
		if id == 0 {
			l = append(l, nil)
		} else {
			l[len(l)-1] = append(l[len(l)-1], id)
		}
	}
	return l, err
}

// noteSessions writes the sessions to the directory whenever one has been opened, until ctx ends. The space only has
// those of the last batch, so a process that is killed again and again would use up all that graphd allows.
func (e *engine) noteSessions(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-e.pool.sessionOpened:
		}
		entry := pebble.LocalEntry{Key: []byte(privateSessions), Value: []byte(e.pool.sessionIDs().String())}
		if err := e.dir.SetPrivate([]pebble.LocalEntry{entry}); err != nil {
			e.opts.Log.Warn("can't record the sessions with NebulaGraph", "region", e.opts.Region, "err", err)
		}
	}
}

// notedSessions returns what noteSessions has written last.
func (e *engine) notedSessions() (lists []sessionList, _ error) {
	for entry, err := range e.dir.Private([]byte(privateSessions), nil) {
		if err != nil {
			return nil, err
		}
		list, err := parseSessionList(entry.Value)
		if err != nil {
			return nil, fmt.Errorf("sessions of the last process: %w", graph.ErrFormat)
		}
		lists = append(lists, list)
	}
	return lists, nil
}
