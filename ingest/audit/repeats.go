package audit

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/ingest"
	"headwater/ingest/querylog"
	"headwater/ingest/usage"
	"headwater/internal/arrival"
	"headwater/internal/identity/dated"
)

// A query that another sender has sent, or that has been retracted, is replayed: it is reported, but not counted again.
// Replays have sessions of their own, because the original ones have moved on.
//
// The value under seenPrefix is a digest of what the query has reported, which is 0 while that is nothing, and then
// the mark of package arrival. Earlier releases have stored a single byte.
const digestSize = 4

// seenKey returns the key of a query, and the parts of it for the day and for the time within the day.
func seenKey(e *execution) (key, day string, millisecond []byte) {
	day = ingest.DayKey(seenPrefix, e.Time)
	millisecond = binary.BigEndian.AppendUint32(nil, uint32(e.Time.UnixMilli()%(24*time.Hour).Milliseconds()))
	identity := e.Hash ^ uint64(crc32.ChecksumIEEE([]byte(e.Namespace)))
	return day + string(binary.BigEndian.AppendUint64(slices.Clip(millisecond), identity)), day, millisecond
}

func (t *turn) isRemembered(e *execution) bool {
	return !e.Time.Before(usage.FirstDay(t.now, max(t.options.Retention.Counts, t.options.Retention.Reads)))
}

// note returns how a query relates to those that have been handled, and records its arrival.
func (t *turn) note(e *execution) arrival.Kind {
	if !t.isRemembered(e) {
		return arrival.New // it is not counted, and reporting it again changes nothing
	}
	key, day, millisecond := seenKey(e)

	// Logs are mostly in order. Not looking for a query that is later than all of its day saves a tenth of the time.
	var mark []byte
	if latest := day + "latest " + e.Namespace; bytes.Compare(millisecond, t.state.Get(latest)) > 0 {
		t.state.Set(latest, millisecond)
	} else {
		mark = t.state.Get(key)
	}
	digest := make([]byte, digestSize)
	if len(mark) > digestSize {
		digest, mark = mark[:digestSize], mark[digestSize:]
	}
	kind, mark := arrival.In(t.state).Note(mark, Origin, e.Namespace)
	if kind != arrival.Repeated {
		t.state.Set(key, slices.Concat(digest, mark))
	}
	return kind
}

// replayID distinguishes the state of a sender's replays from that of others, and from that before a retraction.
func (t *turn) replayID() string {
	txn := arrival.In(t.state)
	return fmt.Sprint("\x00", arrival.IDOf(txn.Sender), len(txn.Retractions()))
}

// conclude executes a query that has succeeded, and leaves out the reports that its arrival does not warrant.
func (t *turn) conclude(e *execution, statements []*statement, s *session) {
	first, state := len(t.result.Deltas), t.state
	if e.Arrival == arrival.Seconded {
		t.state = readOnly{state}
	}
	t.execute(e, statements, s)
	t.state = state
	if len(t.result.Deltas) == first || !t.isRemembered(e) {
		return
	}

	key, _, _ := seenKey(e)
	stored, digest := state.Get(key), digestOf(t.result.Deltas[first:])
	switch {
	case len(stored) <= digestSize:
	case e.Arrival != arrival.Seconded:
		state.Set(key, slices.Concat(digest, stored[digestSize:]))
	case e.State == querylog.Started && t.isRunning(e):
	case !bytes.HasPrefix(stored, digest):
		// The second copy of the log may begin in the middle of the session, and so mistake its temporary tables.
		t.result.Deltas = t.result.Deltas[:first]
	}
}

// firstName returns the name that the process of a statement with dated tables had when its query first arrived. That
// changes once the dates form a series, and a copy of the query would then be a second run. plain is the name without
// any series, and current is recorded if it may still change.
func (t *turn) firstName(e *execution, plain, current string, mayChange bool) string {
	if !t.isRemembered(e) {
		return current
	}
	key, _, _ := seenKey(e)
	key += plain
	if first := t.state.Get(key); first != nil {
		return string(first)
	}
	if mayChange {
		t.state.Set(key, []byte(current))
	}
	return current
}

// isRunning reports whether the original of a replayed query has not ended yet.
func (t *turn) isRunning(e *execution) (running bool) {
	reader := turn{Decoder: t.Decoder, state: readOnly{t.state}, now: t.now}
	reader.updateSession(e, "", func(s *session) { running = s.Running != nil && s.Running.Hash == e.Hash })
	return running
}

// concludeRunning is conclude for the query that has waited in a session, and may have been retracted meanwhile.
func (t *turn) concludeRunning(w waiting, s *session) {
	first, held, e := len(t.result.Deltas), len(s.Held), w.Running
	defer func() {
		if len(w.Writable) > 0 && len(arrival.In(t.state).Writable) == 0 { // nothing else will check its bounds
			t.release(s)
			t.result.Deltas = append(t.result.Deltas[:first], confine(t.result.Deltas[first:], w.Writable)...)
		}
	}()
	t.conclude(e, t.statements(e.database(), e.Statement), s)
	if arrival.In(t.state).IsRetracted(arrival.IDOf(w.Sender), w.Since.UnixNano(), Origin, e.Namespace) {
		t.result.Deltas, s.Held = t.result.Deltas[:first], s.Held[:min(held, len(s.Held))]
	}
}

// confine removes the deltas that change a data store outside a set, and keeps the SQL of the others from doing so.
func confine(deltas []graph.Delta, writable graph.StoreSet) []graph.Delta {
	deltas = slices.DeleteFunc(deltas, func(d graph.Delta) bool {
		return slices.ContainsFunc(d.Content.Writes, func(w graph.Dataset) bool {
			_, isOutside := dated.Outside(writable, &w)
			return isOutside
		})
	})
	for i := range deltas {
		if c := &deltas[i].Content; c.SQL != "" {
			c.Writable = writable
		}
	}
	return deltas
}

// digestOf hashes the scripts of the runs among some deltas, and the tables that they create, drop or rename.
func digestOf(deltas []graph.Delta) []byte {
	var sum uint32
	for i := range deltas {
		if d := &deltas[i]; d.Subject.Kind == graph.ProcessKind {
			sum ^= crc32.ChecksumIEEE([]byte(d.Content.SQL))
		} else if d.Origin != graph.LoggedReadOrigin && d.Origin != graph.LoggedSchemaOrigin {
			sum ^= crc32.ChecksumIEEE([]byte(d.Subject.Name))
		}
	}
	return binary.BigEndian.AppendUint32(nil, sum|1)
}

// A readOnly is a state that ignores what is set.
type readOnly struct{ ingest.State }

func (readOnly) Set(string, []byte) {}

// readDelta returns the report of a table that is only read. Its time is before all else that may be reported about it.
func readDelta(table graph.Name) graph.Delta {
	content := graph.Content{Writes: []graph.Dataset{{Name: table}}}
	return graph.Delta{Subject: table, Origin: graph.LoggedReadOrigin, Time: 1, Content: content}
}

// replayReads takes the place of count in a replay. It reports the tables that owe their nodes to reads, once a day.
func (t *turn) replayReads(e *execution, reads []read, c *catalog) {
	outer := *t
	outer.state = t.lastingState()
	for _, r := range t.resolve(reads, c) {
		key := ingest.DayKey(seenPrefix, e.Time) + "read " + r.Table.ID().String() + outer.replayID()
		if c.err != nil || outer.state.Get(key) != nil {
			continue
		}
		outer.state.Set(key, []byte{1})
		_, c.err = c.view.Contributions(context.Background(), []graph.ID{r.Table.ID()}, func(v plan.Version) error {
			r.needsNode = r.needsNode || v.Record.Origin == graph.LoggedReadOrigin
			return nil
		})
		if r.needsNode {
			t.result.Deltas = append(t.result.Deltas, readDelta(r.Table))
		}
	}
}
