package api

import (
	"context"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2/ast"

	"headwater/gateway/cache"
	"headwater/gateway/internal/transport"
	"headwater/graph/view"
)

// maxCachedResponse is the size of the largest response that is cached, in bytes.
const maxCachedResponse = 8 << 20

// Cached implements transport.Session. A response is returned only if it is still valid.
func (s *session) Cached(ctx context.Context, r transport.Request) *transport.Response {
	if s.options.Cache == nil {
		return nil
	}
	current := s.validator(ctx)
	if current == nil {
		return nil
	}
	cached := s.options.Cache.Get(s.cacheKey(ctx, r.Body), r.MediaType, current)
	if cached == nil {
		return nil
	}
	s.close() // the client may read slowly
	return transport.EncodedResponse(cached.Body)
}

// validator returns a validator for the current state of the graph, which decides whether cached responses are still
// valid. It returns nil if the reader does not support that.
func (s *session) validator(ctx context.Context) cache.Validator {
	v, err := s.view(ctx, view.At{})
	if err != nil {
		return nil
	}
	if v, ok := v.View.(view.TrackingView); ok {
		return v
	}
	if handles, ok := v.Handles().(view.Validator); ok {
		return handles
	}
	return nil
}

// mayCache reports whether the response to an operation may be cached, as far as is known before it runs. This is
// limited to queries with a single field of a type that one goroutine resolves and writes, because a view.ReadSet is
// not safe for concurrent use.
func (s *session) mayCache(ctx context.Context, r transport.Request, op *ast.OperationDefinition) bool {
	if s.options.Cache == nil || r.Body == nil || op.Operation != ast.Query || len(op.SelectionSet) != 1 {
		return false
	}
	f, ok := op.SelectionSet[0].(*ast.Field)
	return ok && (f.Name == "lineage" || f.Name == "paths" || f.Name == "node") && s.validator(ctx) != nil
}

// trackReads starts to record what the operation reads.
func (s *session) trackReads() {
	s.reads = &view.ReadSet{}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, v := range s.views { // the view that Cached has opened
		if v.View != nil {
			v.View = view.Track(v.View, s.reads)
		}
	}
}

// preventCaching excludes the response from the cache, and so ends the wait of equal requests. Call it when the
// response contains something that can change without a new revision of the graph.
func (s *session) preventCaching() {
	if s.reads != nil {
		s.reads.Incomplete = true // cacheResponse checks this
	}
	if s.releaseWaiters != nil {
		s.releaseWaiters()
	}
}

// cacheResponse adds a response to the cache if its reads were tracked and it has no errors.
func (s *session) cacheResponse(ctx context.Context, r transport.Request, resp *graphql.Response, body *transport.Response) {
	reads := s.reads
	if reads == nil || reads.Incomplete || reads.Source == nil || resp == nil || len(resp.Errors) > 0 ||
		len(resp.Extensions) > 0 || body.Size() > maxCachedResponse {
		return
	}
	key := s.cacheKey(ctx, r.Body)
	s.options.Cache.Put(&cache.Response{Request: key, Body: body.Bytes(), MediaType: r.MediaType, Reads: *reads})
}
