package api

// An answer is served again for as long as all of its dependencies hold. These invariants make that exact:
//
//  1. Resolvers reach what can change only through their session. Its views record what is read from the graph, below
//     the policy of a restricted reader. The methods in tracked*.go record a dependency on what they return. All else
//     is behind session.untracked, which keeps the answer out of the cache. TestSourcesAreTracked enforces this.
//  2. A dependency may fail needlessly, but never holds after a change. So versions are taken before the data.
//  3. A part of an answer with coarse dependencies, such as its doubts, is a memo. If these fail, only that part is
//     computed again, and the answer stays if the result is the same.
//  4. Dependencies outlive their request, and are checked concurrently. They refer to no session, view or index.

import (
	"context"
	"encoding/json"
	"hash/maphash"
	"sync"
	"sync/atomic"

	"headwater/graph/view"
	"headwater/internal/cluster/readindex"
)

// A missReason is why a query was not answered from the cache; see Options.Uncached.
type missReason string

// The reasons for an answer that can be cached: there was none yet, or something that it had read has changed.
const (
	missNew        missReason = "new"
	changedGraph   missReason = "graph_changed"
	changedMatches missReason = "matches_changed"
	changedDoubts  missReason = "doubts_changed"
	changedTags    missReason = "tags_changed"
	changedPolicy  missReason = "policy_changed"
	changedCatalog missReason = "catalog_changed"
	changedRuns    missReason = "runs_changed"
	changedUsage   missReason = "usage_changed"
)

// The reasons why an answer can't be cached.
const (
	missError      missReason = "error"
	missIncomplete missReason = "incomplete"
	missPending    missReason = "pending"
	missState      missReason = "chosen_state"
	missUntracked  missReason = "untracked"
	missSize       missReason = "too_large"
	missSlow       missReason = "too_slow"
)

// A dependency is something that an answer was computed from. It returns what has changed in a later session and its
// current view, or an empty string if it holds.
type dependency func(ctx context.Context, s *session, v *sharedView) missReason

// dependencies hold if all of them do.
type dependencies []dependency

func (all dependencies) check(ctx context.Context, s *session, v *sharedView) missReason {
	for _, d := range all {
		if changed := d(ctx, s, v); changed != "" {
			return changed
		}
	}
	return ""
}

// unless returns the reason, or an empty string if a dependency holds.
func (r missReason) unless(holds bool) missReason {
	if holds {
		return ""
	}
	return r
}

// A recorder collects the dependencies of an answer or of a memo. It is safe for concurrent use.
type recorder struct {
	mu   sync.Mutex // guards the rest
	list dependencies
	// observed has the nodes whose facets or partitions were read. Each of its values is in list.
	observed map[view.Want]*observedNodes
}

type recorderKey struct{}

func withRecorder(ctx context.Context) (context.Context, *recorder) {
	r := &recorder{}
	return context.WithValue(ctx, recorderKey{}, r), r
}

// A tracking is the part of a session that records and checks dependencies.
type tracking struct {
	// tracks is set if the session records anything.
	tracks bool
	answer recorder
	// retained is about how many bytes the recorded dependencies keep in memory.
	retained atomic.Int64
	// prevented is the first reason why the answer must not be reused.
	prevented atomic.Pointer[missReason]
	// awaitsTags is set if the answer claims that its tags are current.
	awaitsTags atomic.Bool
	// releaseWaiters wakes the equal requests that wait for this one's response. It is nil if none can be waiting.
	releaseWaiters func()

	// checked is the cached answer that was checked last.
	checked  *cachedAnswer
	memoTurn memoTurn
	// renewals are called once a check has succeeded, with the dependency on what it has read from its view.
	renewals []func(dependency)
	// rereads is set while a check has the turn of a small query; see mayReread.
	rereads bool
	// onlyVersions is set while a check must not read its view; see holdsUnread.
	onlyVersions bool
	// readIndex is nil unless the server is a gateway.
	readIndex readindex.Check
}

// isTracking reports whether the answer may still be reused, so that its dependencies matter.
func (t *tracking) isTracking() bool { return t.tracks && t.prevented.Load() == nil }

// preventCaching excludes the response from the cache, and so ends the wait of equal requests.
func (t *tracking) preventCaching(why missReason) {
	t.prevented.CompareAndSwap(nil, &why)
	if t.releaseWaiters != nil {
		t.releaseWaiters()
	}
}

// recorderOf returns that of the memo which is being computed, or else that of the answer.
func (t *tracking) recorderOf(ctx context.Context) *recorder {
	if r, ok := ctx.Value(recorderKey{}).(*recorder); ok {
		return r
	}
	return &t.answer
}

// The approximate sizes in bytes of a dependency without its lists, of an ID, and of a name.
const dependencySize, idSize, nameSize = 256, 24, 160

// depend records a dependency.
func (t *tracking) depend(ctx context.Context, d dependency) {
	if !t.isTracking() {
		return
	}
	t.retained.Add(dependencySize)
	r := t.recorderOf(ctx)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.list = append(r.list, d)
}

// dependOnValue records that a function, which must be cheap, has to return the same in a later session.
func dependOnValue[T comparable](ctx context.Context, s *session, why missReason, read func(*session) T) {
	if !s.isTracking() {
		return
	}
	then := read(s)
	s.depend(ctx, func(_ context.Context, s *session, _ *sharedView) missReason { return why.unless(read(s) == then) })
}

// memoize calls compute, and makes the answer depend on the JSON of its result instead of on what it has recorded.
// Later sessions may call compute again, so it must use only its arguments and immutable values, of about size bytes.
func memoize[T any](ctx context.Context, s *session, v *sharedView, size int,
	compute func(context.Context, *session, *sharedView) (T, error)) (T, error) {
	if !s.isTracking() {
		return compute(ctx, s, v)
	}
	inner, first := withRecorder(ctx)
	result, err := compute(inner, s, v)
	if err != nil {
		s.preventCaching(missError)
		return result, err
	}
	sum := hashOf(result)
	var inputs atomic.Pointer[dependencies]
	inputs.Store(&first.list)

	s.retained.Add(int64(size))
	s.depend(ctx, func(ctx context.Context, s *session, v *sharedView) missReason {
		changed := inputs.Load().check(ctx, s, v)
		if changed == "" || !s.mayRecompute() || !s.mayReread(ctx) {
			return changed
		}
		inner, again := withRecorder(ctx)
		if result, err := compute(inner, s, v); err != nil || !s.isTracking() || hashOf(result) != sum {
			return changed
		}

		// The same result may now rest on other nodes.
		s.renewals = append(s.renewals, func(onView dependency) { inputs.Store(new(append(again.list, onView))) })
		return ""
	})
	return result, nil
}

var hashSeed = maphash.MakeSeed()

// hashOf returns a hash of the JSON of some values.
func hashOf(values ...any) uint64 {
	var h maphash.Hash
	h.SetSeed(hashSeed)
	if err := json.NewEncoder(&h).Encode(values); err != nil {
		panic(err) // it depends only on their types
	}
	return h.Sum64()
}

// mayReread waits until a check may do more than compare versions, which counts as a small query.
func (s *session) mayReread(ctx context.Context) bool {
	s.rereads = s.rereads || !s.onlyVersions && s.small.acquire(ctx, s.client)
	return s.rereads
}

// finish closes the views, and returns all dependencies of the answer, or why it can't be reused.
func (s *session) finish() (dependencies, missReason) {
	v := s.currentView()
	s.close()
	if why := s.prevented.Load(); why != nil {
		return nil, *why
	}
	if v == nil {
		return s.answer.list, ""
	}
	onView, ok := s.dependencyOn(v)
	if !ok {
		return nil, missUntracked
	}
	all := dependencies{onView}
	if s.awaitsTags.Load() {
		all = append(all, updateTags)
	}
	return append(all, s.answer.list...), ""
}

// whatChanged returns why an answer is no longer valid, or an empty string. reread is set if it had to read a part of
// the answer again. The session can compute another answer afterwards.
func (s *session) whatChanged(ctx context.Context, all dependencies) (changed missReason, reread bool) {
	if s.holdsUnread(ctx, all) {
		return "", false
	}
	defer func() {
		s.prevented.Store(nil)
		s.retained.Store(0)
		s.renewals = nil
		if s.rereads {
			s.rereads = false
			s.small.release()
		}
	}()
	v, err := s.view(ctx, view.At{})
	if err != nil || len(v.gaps) > 0 {
		return missIncomplete, false
	}

	// What the check reads is no dependency of a new answer, which also needs most of the time.
	ctx, cancel := s.readContextFor(ctx, checkShare)
	defer cancel()
	ctx, _ = withRecorder(ctx)
	changed = all.check(ctx, s, v)
	if !s.rereads {
		return changed, false
	}

	s.close()
	if changed != "" {
		return changed, true
	}
	onView, ok := s.dependencyOn(v)
	for i := 0; ok && i < len(s.renewals); i++ {
		s.renewals[i](onView)
	}
	return missIncomplete.unless(ok), true
}

// checkShare is the share of a request's time that checking a cached answer may take.
const checkShare = 0.2
