package api

// This file has the methods with which a session is a transport.Session, except for Cached.

import (
	"context"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2/gqlerror"

	"headwater/gateway/internal/transport"
)

// Execute implements transport.Session. It returns with all views closed and all equal requests released, since a
// client that does not read its response must not delay others.
func (s *session) Execute(ctx context.Context, r transport.Request, op *graphql.OperationContext,
	run func() *graphql.Response) *transport.Response {
	// Wait for an equal request that is in flight only if its response can reach the cache.
	if s.mayCache(ctx, r, op.Operation) {
		waited, done := s.options.Cache.Coalesce(ctx, s.cacheKey(ctx, r.Body), r.MediaType)
		defer done()
		if waited {
			if cached := s.Cached(ctx, r); cached != nil {
				return cached
			}
		}
		s.releaseWaiters = done
		s.trackReads()
	}

	s.splice = true
	result := run()
	response := transport.NewResponse(result, s.parts...)
	if s.overloaded {
		response.SetUnavailable(retryAfter)
	}
	s.cacheResponse(ctx, r, result, response)

	// Only the text of the response is needed from here on.
	s.close()
	s.memory.releaseNodes()
	return response
}

// Rejected implements transport.Session.
func (s *session) Rejected(errs gqlerror.List) {
	if errs[0].Extensions["code"] == codeLimitExceeded {
		s.options.Refused(reasonLimit)
	}
}

// Stream implements transport.Session. The context also ends when the server stops.
func (s *session) Stream(ctx context.Context) (context.Context, func()) {
	ctx, cancel := context.WithCancel(ctx)
	detach := context.AfterFunc(s.options.Serving, cancel)
	return ctx, func() {
		cancel()
		s.running.Wait()
		detach()
	}
}
