// Package transport carries GraphQL over HTTP for a handler of gqlgen: queries and mutations by POST, queries by GET,
// and subscriptions as Server-Sent Events.
//
// Its responses are those of gqlgen's own transports. It differs in that it does not copy or encode their data again,
// and in that a Session can answer a request before it is parsed.
package transport

import (
	"context"

	"github.com/99designs/gqlgen/graphql"
	standard "github.com/99designs/gqlgen/graphql/handler/transport"
	"github.com/vektah/gqlparser/v2/gqlerror"
)

// A Request has what makes two requests equal, so that one response answers both.
type Request struct {
	// Body is the body of a POST request, or the query in the URL of a GET request, byte for byte.
	Body []byte
	// Get is set for a GET request, and Gzip if the client accepts that encoding.
	Get, Gzip bool
	// MediaType is the Content-Type of the response.
	MediaType string
}

// A Session is the API's side of one HTTP request.
type Session interface {
	// Cached returns the response to a request that has not been parsed yet, or nil if there is none.
	Cached(ctx context.Context, r Request) *Response
	// Rejected is called with the errors, at least one, of an operation that is invalid or exceeds a limit.
	Rejected(errs gqlerror.List)
	// Execute returns the response to a valid query or mutation. It calls run at most once, which executes op, and
	// returns nil if the client has disconnected.
	Execute(ctx context.Context, r Request, op *graphql.OperationContext, run func() *graphql.Response) *Response
	// Stream returns the context for a stream of events, and a function that cancels it and waits for the producers of
	// the events to end.
	Stream(ctx context.Context) (_ context.Context, stop func())
}

// A SessionFunc returns the session of the request that a context belongs to.
type SessionFunc func(context.Context) Session

// All returns the transports, in the order in which a handler must try them.
func All(sessionOf SessionFunc) []graphql.Transport {
	return []graphql.Transport{
		standard.Options{},
		eventTransport{SSE: standard.SSE{KeepAlivePingInterval: heartbeat}, sessionOf: sessionOf},
		getTransport{sessionOf: sessionOf},
		postTransport{sessionOf: sessionOf},
	}
}
