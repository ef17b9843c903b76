package api

import (
	"context"
	"net/http"
	"strconv"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2/ast"

	"headwater/gateway/cache"
	"headwater/graph/view"
)

// maxCachedResponse is the size of the largest response that is cached, in bytes.
const maxCachedResponse = 8 << 20

// serveCached writes the cached response to an equal request, if there is one and it is still valid. It reports whether
// it has written a response.
func serveCached(w http.ResponseWriter, r *http.Request, body []byte) bool {
	s := sessionOf(r.Context())
	if s.options.Cache == nil {
		return false
	}
	current := s.validator(r.Context())
	if current == nil {
		return false
	}
	cached := s.options.Cache.Get(s.cacheKey(r.Context(), body), w.Header().Get("Content-Type"), current)
	if cached == nil {
		return false
	}
	s.close() // the client may read slowly
	w.Header().Set("Content-Length", strconv.Itoa(len(cached.Body)))
	_, _ = w.Write(cached.Body) // an error means that the client has disconnected
	return true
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

// trackReads starts to record what an operation reads, if its response may be cached. This is limited to queries with a
// single field of a type that one goroutine resolves and writes, because a view.ReadSet is not safe for concurrent use.
func (s *session) trackReads(op *graphql.OperationContext) {
	if s.options.Cache == nil || op.Operation.Operation != ast.Query || len(op.Operation.SelectionSet) != 1 {
		return
	}
	f, ok := op.Operation.SelectionSet[0].(*ast.Field)
	if !ok {
		return
	}
	switch f.Name {
	case "lineage", "paths", "node":
		s.reads = &view.ReadSet{}
		s.mu.Lock()
		defer s.mu.Unlock()
		for _, v := range s.views { // the view that serveCached has opened
			if v.View != nil {
				v.View = view.Track(v.View, s.reads)
			}
		}
	}
}

// preventCaching excludes the response from the cache. Call it when the response contains something that can change
// without a new revision of the graph.
func (s *session) preventCaching() {
	if s.reads != nil {
		s.reads.Incomplete = true // cacheResponse checks this
	}
}

// cacheResponse adds a response to the cache if its reads were tracked and it has no errors.
func (s *session) cacheResponse(ctx context.Context, request []byte, mediaType string, resp *graphql.Response, body *responseBody) {
	reads := s.reads
	if reads == nil || reads.Incomplete || reads.Source == nil || resp == nil || len(resp.Errors) > 0 ||
		len(resp.Extensions) > 0 || body.size > maxCachedResponse {
		return
	}
	joined := make([]byte, 0, body.size)
	for _, b := range body.chunks {
		joined = append(joined, b...)
	}
	key := s.cacheKey(ctx, request)
	s.options.Cache.Put(&cache.Response{Request: key, Body: joined, MediaType: mediaType, Reads: *reads})
}
