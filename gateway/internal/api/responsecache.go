package api

import (
	"bytes"
	"cmp"
	"context"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/99designs/gqlgen/graphql"

	"headwater/gateway/cache"
	"headwater/gateway/internal/transport"
)

// maxCachedResponse is the size of the largest response that is cached, in bytes.
const maxCachedResponse = 8 << 20

// maxCachedTime is the time after which the analysis of SQL gives up, which not every answer shows.
const maxCachedTime = 5 * time.Second

// A cachedAnswer is what the cache keeps for a request.
type cachedAnswer struct {
	response     *transport.Response
	dependencies dependencies
	// fields are those of Query that a client must be authorized for.
	fields []string
	// arrived is when its request did. It has read everything after that, so it is current for any earlier request.
	arrived time.Time
	// recomputing has a value while a check computes a memo again. outdated is set if such a check has failed.
	recomputing chan struct{}
	outdated    atomic.Pointer[missReason]
}

// cacheKey returns what the response to a request is cached under. Readers share answers if they are denied the same
// tags. The key is valid until the next call.
func (s *session) cacheKey(r transport.Request) []byte {
	key := strconv.AppendBool(strconv.AppendBool(s.memory.cacheKey[:0], r.Get), r.Gzip)
	for _, tag := range s.denied {
		key = strconv.AppendQuote(key, tag)
	}
	key = append(append(key, '\n'), r.Body...)
	if cap(key) <= maxCachedQuery {
		s.memory.cacheKey = key
	}
	return key
}

// Cached implements transport.Session. A response is returned only if it is still valid.
func (s *session) Cached(ctx context.Context, r transport.Request) *transport.Response {
	responses := s.sources.Cache
	if responses == nil {
		return nil
	}
	s.tracks = true
	reread := false
	found := responses.Find(s.cacheKey(r), r.MediaType, func(r *cache.Response) bool {
		answer := r.Extra.(*cachedAnswer)
		for _, field := range answer.fields {
			if s.sources.Authorize != nil && s.sources.Authorize(ctx, field) != nil {
				return false
			}
		}
		if answer.arrived.After(s.arrived) {
			return true
		}
		s.missed, reread = s.checkAnswer(ctx, answer)
		return s.missed == ""
	})
	if found == nil {
		return nil
	}
	if reread {
		responses.Rechecked.Add(1)
	}
	s.close() // the client may read slowly
	return found.Extra.(*cachedAnswer).response
}

// checkAnswer is whatChanged for a cached answer. Only one request at a time computes its memos again. The others wait,
// and then mostly find that these hold.
func (s *session) checkAnswer(ctx context.Context, answer *cachedAnswer) (changed missReason, reread bool) {
	s.checked, s.memoTurn = answer, noTurn
	changed, reread = s.whatChanged(ctx, answer.dependencies)
	if s.memoTurn == awaitsTurn {
		s.close()
		waiting, cancel := s.readContextFor(ctx, checkShare)
		defer cancel()
		select {
		case answer.recomputing <- struct{}{}:
			s.memoTurn = hasTurn
		case <-waiting.Done():
			return changed, reread
		}
		if outdated := answer.outdated.Load(); outdated != nil {
			changed = *outdated
		} else {
			changed, reread = s.whatChanged(ctx, answer.dependencies)
		}
	}
	if s.memoTurn == hasTurn {
		if changed != "" && ctx.Err() == nil {
			answer.outdated.Store(new(changed))
		}
		<-answer.recomputing
	}
	return changed, reread
}

// A memoTurn says whether a check may compute the memos of an answer again.
type memoTurn uint8

const (
	noTurn memoTurn = iota
	awaitsTurn
	hasTurn
)

// mayRecompute takes the turn if it is free, and reports whether the check has it.
func (s *session) mayRecompute() bool {
	if s.checked == nil { // a subscription shares its dependencies with nobody
		return true
	}
	if s.memoTurn != hasTurn && !s.onlyVersions {
		select {
		case s.checked.recomputing <- struct{}{}:
			s.memoTurn = hasTurn
		default:
			s.memoTurn = awaitsTurn
		}
	}
	return s.memoTurn == hasTurn
}

// cacheResponse closes the views, and adds the response to a query to the cache if it can be reused. It returns the
// response to send.
func (s *session) cacheResponse(r transport.Request, result *graphql.Response,
	response *transport.Response) *transport.Response {
	all, prevented := s.finish()
	switch took := s.sources.Timeout - time.Until(s.deadline); {
	case result == nil || len(result.Errors)+len(result.Extensions) > 0:
		prevented = missError
	case prevented != "":
	case response.Size() > maxCachedResponse:
		prevented = missSize
	case took > min(s.sources.Timeout/2, maxCachedTime): // a step may have used up its share of the time
		prevented = missSlow
	default:
		response = response.Reusable(r)
		answer := &cachedAnswer{response: response, dependencies: all, fields: s.authorized, arrived: s.arrived,
			recomputing: make(chan struct{}, 1)}
		s.sources.Cache.Put(&cache.Response{
			Request: bytes.Clone(s.cacheKey(r)), MediaType: r.MediaType,
			Extra: answer, ExtraSize: response.Size() + int(s.retained.Load()),
		})
	}
	if s.sources.Uncached != nil {
		s.sources.Uncached(string(cmp.Or(prevented, s.missed, missNew)))
	}
	return response
}
