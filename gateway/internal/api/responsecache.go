package api

import (
	"bytes"
	"cmp"
	"context"
	"strconv"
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
		s.missed, reread = s.whatChanged(ctx, answer.dependencies)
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
		s.sources.Cache.Put(&cache.Response{
			Request: bytes.Clone(s.cacheKey(r)), MediaType: r.MediaType,
			Extra: &cachedAnswer{response, all, s.authorized}, ExtraSize: response.Size() + int(s.retained.Load()),
		})
	}
	if s.sources.Uncached != nil {
		s.sources.Uncached(string(cmp.Or(prevented, s.missed, missNew)))
	}
	return response
}
