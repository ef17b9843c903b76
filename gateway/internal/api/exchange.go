package api

// This file has the methods with which a session is a transport.Session, except for Cached.

import (
	"context"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/gqlerror"

	"headwater/gateway/internal/transport"
)

// Execute implements transport.Session. It returns with all views closed and all equal requests released, since a
// client that does not read its response must not delay others.
func (s *session) Execute(ctx context.Context, r transport.Request, op *graphql.OperationContext,
	run func() *graphql.Response) *transport.Response {
	// Wait for an equal request that is in flight, for as long as its response can reach the cache.
	s.tracks = s.sources.Cache != nil && op.Operation.Operation == ast.Query
	if s.tracks {
		waited, done := s.sources.Cache.Coalesce(ctx, s.cacheKey(r), r.MediaType)
		defer done()
		if waited {
			s.close() // its answer may be newer than the view
			if cached := s.Cached(ctx, r); cached != nil {
				return cached
			}
		}
		s.releaseWaiters = done
	}

	s.splice = true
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
