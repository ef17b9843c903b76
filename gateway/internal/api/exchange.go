package api

// This file has the methods with which a session is a transport.Session, except for Cached.

import (
	"context"
	"time"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/gqlerror"

	"headwater/gateway/internal/transport"
)

// Execute implements transport.Session. It returns with all views closed and all equal requests released, since a
// client that does not read its response must not delay others.
func (s *session) Execute(ctx context.Context, r transport.Request, op *graphql.OperationContext,
	run func() *graphql.Response) *transport.Response {
	s.tracks = s.sources.Cache != nil && op.Operation.Operation == ast.Query
	if s.tracks {
		cached, done := s.awaitEqualRequests(ctx, r)
		if cached != nil {
			return cached
		}
		defer done()
		s.releaseWaiters = done
	}

	s.splice, s.fieldCache = true, fieldCacheOf(ctx, s.fieldCaches, op)
	result := run()
	response := transport.NewResponse(result, s.parts...)
	if s.overloaded {
		response.SetUnavailable(retryAfter)
	}
	if s.tracks {
		response = s.cacheResponse(r, result, response)
	}

	// Only the text of the response is needed from here on.
	s.close()
	s.memory.releaseNodes()
	return response
}

// maxWaits is for how many equal requests a request waits, one after the other.
const maxWaits = 4

// awaitEqualRequests returns the response of an equal request that is in flight. Without one, the caller computes it,
// and calls done to release those that wait in turn.
//
// A large answer is often outdated by the time it is cached. Its waiters must not all compute it at once then: that
// would take so long that their answers are outdated too.
func (s *session) awaitEqualRequests(ctx context.Context, r transport.Request) (_ *transport.Response, done func()) {
	for waits := 1; ; waits++ {
		waited, done := s.sources.Cache.Coalesce(ctx, s.cacheKey(r), r.MediaType)
		if !waited {
			return nil, done
		}
		s.close() // its answer may be newer than the view
		s.deadline = time.Now().Add(s.sources.Timeout)
		before := s.checked
		if cached := s.Cached(ctx, r); cached != nil || s.checked == before || waits == maxWaits {
			return cached, done
		}
	}
}

// Rejected implements transport.Session.
func (s *session) Rejected(errs gqlerror.List) {
	if errs[0].Extensions["code"] == codeLimitExceeded {
		s.sources.Refused(reasonLimit)
	}
}

// Stream implements transport.Session. The context also ends when the server stops.
func (s *session) Stream(ctx context.Context) (context.Context, func()) {
	ctx, cancel := context.WithCancel(ctx)
	detach := context.AfterFunc(s.sources.Serving, cancel)
	return ctx, func() {
		cancel()
		s.running.Wait()
		detach()
	}
}
