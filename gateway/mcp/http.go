package mcp

import (
	"bytes"
	"context"
	"net/http"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
)

// maxRequest is the size of the largest request, in bytes.
const maxRequest = 1 << 20

// Handler serves the tools over streamable HTTP. It passes their queries to the handler of GraphQL, with the context of the client's
// request and so with its identity. It keeps no sessions: any gateway can answer any request.
//
// The server must refuse requests from web pages of other origins, and under foreign host names.
func Handler(graphql http.Handler) http.Handler {
	tools := sdk.NewStreamableHTTPHandler(func(r *http.Request) *sdk.Server {
		return NewServer(func(_ context.Context, body []byte) ([]byte, error) {
			query, err := http.NewRequestWithContext(r.Context(), http.MethodPost, "/graphql", bytes.NewReader(body))
			if err != nil {
				return nil, err
			}
			query.RemoteAddr = r.RemoteAddr
			query.Header.Set("Content-Type", "application/json")
			w := &responseBuffer{header: http.Header{}}
			graphql.ServeHTTP(w, query)
			return w.Bytes(), nil
		})
	}, &sdk.StreamableHTTPOptions{Stateless: true, JSONResponse: true, DisableLocalhostProtection: true, MaxRequestBodyBytes: maxRequest})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { tools.ServeHTTP(unstored{w}, r) })
}

// unstored forbids caches to store a response. The SDK sets no-cache, which only makes them ask before they use it.
type unstored struct{ http.ResponseWriter }

func (w unstored) WriteHeader(status int) {
	w.Header().Set("Cache-Control", "no-store")
	w.ResponseWriter.WriteHeader(status)
}

func (w unstored) Write(p []byte) (int, error) {
	w.Header().Set("Cache-Control", "no-store")
	return w.ResponseWriter.Write(p)
}

// Unwrap is for http.ResponseController.
func (w unstored) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// A responseBuffer keeps the body of a response. The errors of GraphQL are in the body, whatever the status.
type responseBuffer struct {
	bytes.Buffer
	header http.Header
}

func (w *responseBuffer) Header() http.Header { return w.header }
func (w *responseBuffer) WriteHeader(int)     {}
