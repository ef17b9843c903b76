package server

import (
	"compress/gzip"
	"net/http"
	"strings"

	"github.com/klauspost/compress/gzhttp"

	"headwater/gateway/feed"
)

// minCompressed is the size of the smallest response that is compressed. A smaller one fits into a packet or two.
const minCompressed = 2 << 10

// compress wraps the handler of a server so that web pages and answers to queries are compressed for clients that accept
// it. That is with gzip, as graphql-codegen accepts zstd but fails to read it with Node.js 20. Streams of events are not
// compressed: each event has to arrive at once.
//
// It must be outside of connections, which counts the bytes that a response keeps in memory.
func compress(next http.Handler) (http.Handler, error) {
	answers, err := compressAt(gzip.BestSpeed, next)
	if err != nil {
		return nil, err
	}
	assets, err := compressAt(7, next) // browsers load them once, and wait for them
	if err != nil {
		return nil, err
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch p := r.URL.Path; {
		case p == "/" || strings.HasPrefix(p, "/assets/"):
			assets.ServeHTTP(w, r)
		case strings.HasPrefix(p, "/graph") || p == feed.ExportPath:
			answers.ServeHTTP(w, r)
		default:
			next.ServeHTTP(w, r)
		}
	}), nil
}

// compressAt wraps a handler so that its responses are compressed at a level of gzip.
func compressAt(level int, next http.Handler) (http.Handler, error) {
	wrap, err := gzhttp.NewWrapper(gzhttp.MinSize(minCompressed), gzhttp.CompressionLevel(level), gzhttp.EnableZstd(false),
		gzhttp.ContentTypeFilter(func(mediaType string) bool {
			return !strings.HasPrefix(mediaType, "text/event-stream") && gzhttp.DefaultContentTypeFilter(mediaType)
		}))
	if err != nil {
		return nil, err
	}
	return wrap(next), nil
}
