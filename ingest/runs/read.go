package runs

import (
	"cmp"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"

	"headwater/graph"
	"headwater/graph/codec"
	"headwater/ingest"
)

// A Span says which events of a name are read: the newest MaxEvents through a time, and all from WholeFrom on unless
// that is 0. Oldest is where the retention begins.
type Span struct{ Oldest, WholeFrom, Through int64 }

// Read returns the history of a name. Of the events before the span or the retention, it has only the last.
func Read(s ingest.StateReader, id graph.ID, span Span) (h *History, err error) {
	h = &History{}
	var events []event
	older := prelude{kind: id.Kind()}
	err = scanEvents(s, id, span.Oldest, span.Through, func(e event) bool {
		if n := len(events); n >= MaxEvents && !h.Cut && e.time < events[n-1].time {
			if h.Cut = span.WholeFrom == 0 || e.time < span.WholeFrom; h.Cut {
				h.WholeFrom = events[n-1].time
				older.begin(events)
			}
		}
		if h.Cut {
			older.add(e)
		} else {
			events = append(events, e)
		}
		return !h.Cut || !older.isWhole()
	})

	// What has outlived the retention comes before all that.
	if err == nil && !(h.Cut && older.isWhole()) {
		var last []event
		last, err = readLast(s, id, span.Oldest)
		for _, e := range slices.Backward(last) {
			switch {
			case e.time > span.Through:
			case h.Cut:
				older.add(e)
			default:
				h.WholeFrom, events = max(h.WholeFrom, e.time+1), append(events, e)
			}
		}
	}
	events = append(events, older.reduced()...)
	slices.SortStableFunc(events, compareEvents)
	h.fold(id.Kind(), events)
	if id.Kind() != graph.ProcessKind {
		return h, err
	}
	if p, ok := readPlan(s, id); ok {
		reported := h.Plan
		defined, since := p.at(span.Through)
		h.Plan, h.PlanSince = defined, max(h.PlanSince, since)
		if defined.Schedule == "" && reported.Schedule != "" {
			h.Plan.Schedule, h.Plan.Changed = reported.Schedule, reported.Changed
			h.Plan.TimeZone = cmp.Or(defined.TimeZone, reported.TimeZone)
		}
		for i := range h.Runs {
			h.Runs[i].Cost = cmp.Or(h.Runs[i].Cost, p.Cost)
		}
	}
	return h, err
}

// readEvents returns the newest events of a name, the oldest first, and whether there are more than limit.
func readEvents(s ingest.StateReader, id graph.ID, from, through int64, limit int) (events []event, cut bool, err error) {
	err = scanEvents(s, id, from, through, func(e event) bool {
		if cut = len(events) == limit; !cut {
			events = append(events, e)
		}
		return !cut
	})
	slices.SortStableFunc(events, compareEvents)
	return events, cut, err
}

// scanEvents calls f for the events of a name, the newest first, until it returns false.
func scanEvents(s ingest.StateReader, id graph.ID, from, through int64, f func(event) bool) (err error) {
	for t, goesOn := through, true; t >= from && goesOn; t = t/week*week - 1 {
		first := eventKey(id, t)
		timeAt := len(first) - 8
		s.Scan(string(first), string(eventKey(id, max(from, t/week*week)))+"\xff\xff\xff\xff\xff", func(key string, value []byte) bool {
			e, c := event{time: int64(^binary.BigEndian.Uint64([]byte(key[timeAt:])))}, codec.Decoder(value)
			if e.code(&c, id.Kind()); !c.Done() {
				err = fmt.Errorf("an event in the history of %s: %w", id, graph.ErrFormat)
			}
			goesOn = err == nil && f(e)
			return goesOn
		})
	}
	return err
}

func compareEvents(a, b event) int {
	return cmp.Or(cmp.Compare(a.time, b.time), cmp.Compare(a.state, b.state))
}

// A Task is one whose definition has a deadline.
type Task struct {
	Name graph.Name
	Plan Plan
}

// Deadlines returns the tasks that have one. It returns false if there are more than limit.
func Deadlines(s ingest.StateReader, limit int) (tasks []Task, all bool) {
	all = true
	s.Scan(deadlinePrefix, ingest.PrefixEnd(deadlinePrefix), func(_ string, value []byte) bool {
		var t Task
		if all = len(tasks) < limit; all && json.Unmarshal(value, &t.Name) == nil {
			p, _ := readPlan(s, t.Name.ID())
			t.Plan = p.Plan
			tasks = append(tasks, t)
		}
		return all
	})
	return tasks, all
}
