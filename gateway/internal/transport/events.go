package transport

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/99designs/gqlgen/graphql"
	"github.com/99designs/gqlgen/graphql/errcode"
	standard "github.com/99designs/gqlgen/graphql/handler/transport"
	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/gqlerror"
)

// heartbeat is how often a comment is sent in a stream without events. Proxies close connections that are silent for a
// minute, and the server itself those of clients that have not read anything for 30 seconds.
const heartbeat = 10 * time.Second

// eventTransport serves clients that prefer text/event-stream to JSON, in the distinct connections mode of GraphQL over
// Server-Sent Events: the response to a request is a stream with its events. Browsers' EventSource sends GET requests.
type eventTransport struct {
	standard.SSE
	sessionOf SessionFunc
}

// Supports implements graphql.Transport. urql accepts events for all queries, but after JSON.
func (t eventTransport) Supports(r *http.Request) bool {
	return responseType(r) == eventStream && (r.Method == http.MethodGet || t.SSE.Supports(r))
}

// Do implements graphql.Transport. It returns when the subscription has ended.
func (t eventTransport) Do(w http.ResponseWriter, r *http.Request, exec graphql.GraphExecutor) {
	body, err := eventRequest(r)
	if err != nil || !json.Valid(body) { // gqlgen would write a malformed body to the log
		w.Header().Set("Content-Type", plainJSON)
		respondError(w, http.StatusBadRequest, "the request is not a JSON object, or has malformed parameters")
		return
	}
	if r.Method == http.MethodGet {
		exec = readOnlyExecutor{exec}
	}
	ctx, stop := t.sessionOf(r.Context()).Stream(r.Context())
	defer stop()
	events := &eventWriter{ResponseWriter: w, ctx: ctx}
	defer events.close()
	w.Header().Set("X-Accel-Buffering", "no") // nginx would collect events
	r = r.WithContext(ctx)
	r.Body = io.NopCloser(bytes.NewReader(body))
	t.SSE.Do(events, r, exec)
}

// eventRequest returns the body of a POST request, or what it would be for a GET request.
func eventRequest(r *http.Request) ([]byte, error) {
	if r.Method != http.MethodGet {
		return io.ReadAll(r.Body)
	}
	query, request := r.URL.Query(), map[string]any{}
	for _, name := range []string{"query", "operationName"} {
		request[name] = query.Get(name)
	}
	for _, name := range []string{"variables", "extensions"} {
		if text := query.Get(name); text != "" {
			request[name] = json.RawMessage(text)
		}
	}
	return json.Marshal(request)
}

// A readOnlyExecutor refuses mutations.
type readOnlyExecutor struct{ graphql.GraphExecutor }

func (e readOnlyExecutor) CreateOperationContext(ctx context.Context,
	params *graphql.RawParams) (*graphql.OperationContext, gqlerror.List) {
	op, errs := e.GraphExecutor.CreateOperationContext(ctx, params)
	if errs == nil && op.Operation.Operation == ast.Mutation {
		err := gqlerror.Errorf("GET requests only allow queries and subscriptions")
		errcode.Set(err, errcode.ValidationFailed)
		return op, gqlerror.List{err}
	}
	return op, errs
}

// An eventWriter writes nothing once its context has ended or it is closed. So when the server stops, clients do not
// receive the event that a subscription is complete, and connect again.
type eventWriter struct {
	http.ResponseWriter
	ctx context.Context

	mu     sync.Mutex // guards closed, and writing: gqlgen sends heartbeats from another goroutine
	closed bool
}

func (w *eventWriter) Write(b []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.closed || w.ctx.Err() != nil {
		return 0, context.Canceled
	}
	return w.ResponseWriter.Write(b)
}

// Flush implements http.Flusher.
func (w *eventWriter) Flush() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.closed {
		_ = http.NewResponseController(w.ResponseWriter).Flush() // an error means that the client has disconnected
	}
}

func (w *eventWriter) close() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.closed = true
}
