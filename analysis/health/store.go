package health

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/runs"
	"headwater/internal/jobs/calendar"
	"headwater/internal/memory"
)

// A Topic is what a question is about.
type Topic string

// The topics.
const (
	// Troubled asks for the histories that have a problem at some time from From through Through.
	Troubled Topic = "troubled"
	// Histories asks for all that are not empty, from From through Through. If Through is zero, they are whole.
	Histories Topic = "histories"
	// Deadlines asks for the tasks that have one.
	Deadlines Topic = "deadlines"
	// Spending asks for the sums of the runs that have ended from From through Through. See runs.ReadSpent.
	Spending Topic = "spending"
	// Retention asks how far back the history of runs and the versions of the graph reach.
	Retention Topic = "retention"
)

// A Question asks about the names with some IDs.
type Question struct {
	Topic         Topic
	From, Through time.Time
	// WholeFrom, unless zero, is from when on histories must have all events, however many these are.
	WholeFrom time.Time  `json:",omitzero"`
	IDs       []graph.ID `json:"-"`
	// Regions has the region of each name, for gateways.
	Regions []string `json:"-"`
	// Run, unless empty, limits the topic Uses to the run with this ID.
	Run string `json:",omitempty"`
}

// An Answer has what one or several regions know.
type Answer struct {
	Found []Found
	Tasks []runs.Task
	// Cut is set if there are more than MaxTasks.
	Cut bool
	// Oldest is when the retention of runs begins. It is set for Retention and for the topics about lineage.
	Oldest time.Time `json:",omitzero"`
	// OldestVersion, which is set for Retention, is the time before which the graph lacks versions, or zero.
	OldestVersion time.Time `json:",omitzero"`
}

// MaxTasks is how many tasks with a deadline a region lists.
const MaxTasks = 10_000

// Found is a history of the name at an index of Question.IDs.
type Found struct {
	Index   int
	History *runs.History
	// Spent is set for the topic Spending, whose histories are empty.
	Spent runs.Spent `json:",omitzero"`
	// Processes is set for the topics Readers and Writers, whose histories are empty.
	Processes []graph.ID `json:",omitempty"`
	// problems are those of the history, if they are known.
	problems []Problem
}

// A Store keeps the history of runs of one region. It caches histories with their problems, which makes a question about a name
// about a hundred times cheaper. It is safe for concurrent use.
//
// These invariants hold:
//
//  1. An entry of the cache is removed after the events that change it are durable, and before they are acknowledged.
//  2. An entry is only added if its stripe has not changed since before it was read, so none is older than an acknowledged event.
type Store struct {
	retention time.Duration

	mu    sync.Mutex // guards the fields below
	cache memory.Cache[graph.ID, *entry]
	// stripes count the changes of the names that belong to each.
	stripes [stripeCount]uint64
	// periods has the newest first.
	periods []*period
}

const stripeCount = 1024

// An entry is an immutable history with its problems.
type entry struct {
	history *runs.History
	// writers has the histories that the writes of a data store were settled with.
	writers  map[graph.ID]*runs.History
	problems []Problem
	read     time.Time
}

// maxCacheAge is how much longer than the retention a cached event can be seen.
const maxCacheAge = time.Hour

// NewStore returns a store that keeps all events for a time, and the last ones of each name beyond it.
func NewStore(retention time.Duration) *Store {
	return &Store{retention: retention}
}

// oldest returns the time from which on all events are kept. The keys of events, and the loops over their weeks, begin in 1970.
func (s *Store) oldest(now time.Time) time.Time {
	return calendar.Later(now.Add(-s.retention), time.Unix(0, 0))
}

// Record adds what events report about runs to a transaction. Call committed when that has ended, whatever the outcome.
func (s *Store) Record(state ingest.State, events [][]graph.Delta) (committed func()) {
	return s.Edit(state, func(r *runs.Recorder) {
		for _, deltas := range events {
			for i := range deltas {
				r.Record(&deltas[i])
			}
		}
	})
}

// Edit is Record for any change of the history.
func (s *Store) Edit(state ingest.State, edit func(*runs.Recorder)) (committed func()) {
	r := runs.Recorder{State: state, Oldest: s.oldest(time.Now())}
	edit(&r)
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		for _, id := range r.Changed {
			*s.stripe(id)++
			s.cache.Delete(id)
			for _, p := range s.periods {
				delete(p.sums, sumKey(id[:]))
			}
		}
	}
}

func (s *Store) stripe(id graph.ID) *uint64 { return &s.stripes[stripeOf(id)] }

func stripeOf(id graph.ID) uint64 { return id.Prefix() % stripeCount }

// Expire is an ingest.Expiry.
func (s *Store) Expire(state ingest.State, now time.Time) ingest.Expired {
	runs.Expire(state, s.oldest(now))
	s.mu.Lock()
	defer s.mu.Unlock()
	s.dropExpiredPeriods(now)
	return ingest.Expired{}
}

// ErrExpired is returned for a question about a time before the retention.
var ErrExpired = &graph.BadInputError{What: "runs older than the retention period have been deleted"}

// A State is the state of a region as it is at each read.
type State interface {
	ingest.StateReader
	// Err returns the first error of reading.
	Err() error
}

// Answer answers a question at a time. It returns an error if ctx ends before.
func (s *Store) Answer(ctx context.Context, state State, q Question, now time.Time) (a Answer, err error) {
	switch q.Topic {
	case Deadlines:
		tasks, all := runs.Deadlines(state, MaxTasks)
		return Answer{Tasks: tasks, Cut: !all}, state.Err()
	case Spending:
		return s.spending(state, q, now)
	case Retention:
		return Answer{Oldest: s.oldest(now)}, nil
	case Troubled, Histories:
	default:
		return a, &graph.BadInputError{What: "the region is too old to support this query about runs; upgrade it"}
	}
	if oldest := s.oldest(now); !q.Through.IsZero() && q.Through.Before(oldest) {
		return a, fmt.Errorf("%w, %s", ErrExpired, Clock(oldest, time.UTC))
	}
	for i, id := range q.IDs {
		e, err := s.entryFor(ctx, state, id, now, &q)
		switch {
		case err != nil:
			return a, err
		case q.Topic == Troubled:
			if slices.ContainsFunc(e.problems, func(p Problem) bool { return p.During(q.From, q.Through) }) {
				a.Found = append(a.Found, Found{Index: i, History: e.history, problems: e.problems})
			}
		case e.history.IsEmpty() && e.history.Plan == runs.Plan{}:
		case q.Through.IsZero():
			a.Found = append(a.Found, Found{Index: i, History: e.history})
		default:
			from := calendar.Later(q.From, time.Unix(0, 0)).UnixNano()
			a.Found = append(a.Found, Found{Index: i, History: e.history.Between(from, q.Through.UnixNano())})
		}
	}
	return a, nil
}

// entryFor returns an entry of a name that has the time of a question, which may precede the cached events or plan.
func (s *Store) entryFor(ctx context.Context, state State, id graph.ID, now time.Time, q *Question) (*entry, error) {
	e, err := s.entry(ctx, state, id, now)
	if err != nil {
		return nil, err
	}
	h := e.history
	hadOtherPlan := q.isPast(now) && q.Through.UnixNano() < h.PlanSince
	needsOlder := q.isPast(now) || !q.WholeFrom.IsZero() && q.WholeFrom.Before(timeOf(h.WholeFrom))
	if hadOtherPlan || h.Cut && needsOlder {
		return s.read(ctx, state, id, now, q)
	}
	return e, nil
}

func (q *Question) isPast(now time.Time) bool {
	return !q.Through.IsZero() && now.Sub(q.Through) > time.Minute
}

// entry returns the entry of a name, from the cache if it is there and its writers have not changed.
func (s *Store) entry(ctx context.Context, state State, id graph.ID, now time.Time) (*entry, error) {
	s.mu.Lock()
	e, _ := s.cache.Get(id)
	changes := *s.stripe(id)
	s.mu.Unlock()
	valid := e != nil && now.Sub(e.read).Abs() < maxCacheAge
	if valid {
		for writer, history := range e.writers {
			w, err := s.entry(ctx, state, writer, now)
			if valid = err == nil && w.history == history; !valid {
				break
			}
		}
	}
	if valid {
		return e, nil
	}
	e, err := s.read(ctx, state, id, now, &Question{})
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil && changes == *s.stripe(id) {
		s.put(id, e)
	}
	return e, err
}

// put adds an entry to the cache. The caller holds mu.
func (s *Store) put(id graph.ID, e *entry) {
	size := 400 + 180*len(e.history.Runs) + 200*len(e.history.Writes) + 600*len(e.problems)
	for _, c := range e.history.Checks {
		size += 100 + 80*len(c.Tests)
	}
	s.cache.Put(memory.Histories, id, e, size)
}

// read reads the entry of a name for the time of a question.
func (s *Store) read(ctx context.Context, state State, id graph.ID, now time.Time, q *Question) (*entry, error) {
	// Producers' clocks may be ahead of the server's by a moment.
	span := runs.Span{Oldest: s.oldest(now).UnixNano(), Through: now.Add(time.Hour).UnixNano()}
	if q.isPast(now) {
		span.Through = q.Through.UnixNano()
	}
	if !q.WholeFrom.IsZero() {
		span.WholeFrom = calendar.Later(q.WholeFrom, s.oldest(now)).UnixNano()
	}
	h, err := runs.Read(state, id, span)
	if err = cmp.Or(err, state.Err(), ctx.Err()); err != nil {
		return nil, err
	}
	e := &entry{history: h, read: now}
	for _, w := range h.Writes {
		if w.Process.Kind() != graph.ProcessKind || e.writers[w.Process] != nil {
			continue
		}
		writer, err := s.entryFor(ctx, state, w.Process, now, q)
		if err != nil {
			return nil, err
		}
		if e.writers == nil {
			e.writers = map[graph.ID]*runs.History{}
		}
		e.writers[w.Process] = writer.history
	}
	if len(h.Writes) > 0 {
		e.history = h.Settled(e.writers)
	}
	if !e.history.IsEmpty() {
		e.problems = Problems(id, e.history)
	}
	return e, nil
}
