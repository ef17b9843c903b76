package api

import (
	"bytes"
	"encoding/json"
	"io"
	"mime"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/99designs/gqlgen/graphql"
	"github.com/99designs/gqlgen/graphql/errcode"
	"github.com/99designs/gqlgen/graphql/handler/transport"
	"github.com/vektah/gqlparser/v2/ast"
	"github.com/vektah/gqlparser/v2/gqlerror"
)

// The media types of responses. Clients get the newer one only if they ask for it.
const (
	plainJSON   = "application/json"
	graphqlJSON = "application/graphql-response+json"
	eventStream = "text/event-stream"
)

// postTransport serves POST requests as gqlgen's transport does and with the same responses, but from the response
// cache where possible, and without encoding the data a second time (see respond).
type postTransport struct{ transport.POST }

// Do implements graphql.Transport.
func (postTransport) Do(w http.ResponseWriter, r *http.Request, exec graphql.GraphExecutor) {
	params := &graphql.RawParams{Headers: r.Header, ReadTime: graphql.TraceTiming{Start: graphql.Now()}}
	w.Header().Set("Content-Type", responseType(r))
	body, err := io.ReadAll(r.Body)
	if err != nil {
		respond(w, http.StatusOK, exec.DispatchError(r.Context(),
			gqlerror.List{gqlerror.Errorf("could not read request body: %+v", err)}))
		return
	}
	if serveCached(w, r, body) {
		return
	}
	done := func() {}
	if c := sessionOf(r.Context()).options.Cache; c != nil {
		var waited bool
		waited, done = c.Coalesce(r.Context(), body, w.Header().Get("Content-Type"))
		defer done()
		if waited && serveCached(w, r, body) {
			return
		}
	}
	if err := decodeJSON(body, params); err != nil {
		respond(w, http.StatusBadRequest, exec.DispatchError(r.Context(),
			gqlerror.List{gqlerror.Errorf("json request body could not be decoded: %+v body:%s", err, body)}))
		return
	}
	execute(w, r, exec, params, body, done)
}

// getTransport serves queries by GET.
type getTransport struct{ transport.GET }

// Do implements graphql.Transport.
func (getTransport) Do(w http.ResponseWriter, r *http.Request, exec graphql.GraphExecutor) {
	params := &graphql.RawParams{Headers: r.Header, ReadTime: graphql.TraceTiming{Start: graphql.Now()}}
	w.Header().Set("Content-Type", responseType(r))
	query, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		respondError(w, http.StatusBadRequest, err.Error())
		return
	}
	params.Query, params.OperationName = query.Get("query"), query.Get("operationName")
	for name, v := range map[string]*map[string]any{"variables": &params.Variables, "extensions": &params.Extensions} {
		if text := query.Get(name); text != "" {
			if err := decodeJSON([]byte(text), v); err != nil {
				respondError(w, http.StatusBadRequest, name+" could not be decoded")
				return
			}
		}
	}
	execute(w, r, exec, params, nil, func() {})
}

func decodeJSON(b []byte, v any) error {
	d := json.NewDecoder(bytes.NewReader(b))
	d.UseNumber()
	return d.Decode(v)
}

// responseType returns the first media type in the Accept header that the server can send.
func responseType(r *http.Request) string {
	accept := r.Header.Get("Accept")
	if accept == "" {
		return plainJSON
	}
	for part := range strings.SplitSeq(accept, ",") {
		switch mediaType, _, err := mime.ParseMediaType(strings.TrimSpace(part)); {
		case err != nil:
		case mediaType == "*/*" || mediaType == "application/*" || mediaType == plainJSON:
			return plainJSON
		case mediaType == graphqlJSON || mediaType == eventStream:
			return mediaType
		}
	}
	return graphqlJSON
}

// execute executes an operation and writes the response. If body, the body of the request, is not nil, the response may
// be cached for equal requests. execute calls done when the response is ready, before it is written: a client that does
// not read must not delay others.
func execute(w http.ResponseWriter, r *http.Request, exec graphql.GraphExecutor, params *graphql.RawParams, body []byte,
	done func()) {
	params.ReadTime.End = graphql.Now()
	op, errs := exec.CreateOperationContext(r.Context(), params)
	if errs != nil {
		status := http.StatusOK
		if errcode.GetErrorKind(errs) == errcode.KindProtocol {
			status = http.StatusUnprocessableEntity
			if w.Header().Get("Content-Type") == graphqlJSON {
				status = http.StatusBadRequest
			}
		}
		if errs[0].Extensions["code"] == codeLimitExceeded {
			sessionOf(r.Context()).options.Refused(reasonLimit)
		}
		if n := len(errs) - maxErrors; n > 0 {
			errs = append(errs[:maxErrors:maxErrors], gqlerror.Errorf("%d more errors", n))
		}
		done()
		respond(w, status, exec.DispatchError(graphql.WithOperationContext(r.Context(), op), errs))
		return
	}
	if op.Operation.Operation == ast.Subscription {
		respondError(w, http.StatusNotAcceptable, "a subscription needs the header Accept: text/event-stream")
		return
	}
	if r.Method == http.MethodGet && op.Operation.Operation != ast.Query {
		respondError(w, http.StatusNotAcceptable, "GET requests only allow query operations")
		return
	}
	s := sessionOf(r.Context())
	if s.splice = true; body != nil {
		s.trackReads(op)
	}
	responses, ctx := exec.DispatchOperation(r.Context(), op)
	resp := responses(ctx)
	response := newResponseBody(resp, s.parts...)
	s.cacheResponse(r.Context(), body, w.Header().Get("Content-Type"), resp, response)
	done()
	s.close()
	s.memory.releaseNodes()
	status := http.StatusOK
	if s.overloaded {
		status = http.StatusServiceUnavailable
		w.Header().Set("Retry-After", strconv.Itoa(int(retryAfter.Seconds())))
	}
	response.write(w, status)
}

// maxErrors is how many errors in a query are reported.
const maxErrors = 100

func respondError(w http.ResponseWriter, status int, message string) {
	respond(w, status, &graphql.Response{Errors: gqlerror.List{{Message: message}}})
}

func respond(w http.ResponseWriter, status int, resp *graphql.Response) {
	newResponseBody(resp).write(w, status)
}

// newResponseBody returns the body of a response with parts inserted into its data. resp is nil if the client has
// disconnected.
//
// encoding/json would read through all of the data to check that it is valid JSON, at 5 ns a byte: more than everything
// else that is done for a large answer. So only the envelope is encoded here.
func newResponseBody(resp *graphql.Response, parts ...splicedValue) *responseBody {
	var body responseBody
	if resp == nil {
		body.add([]byte("null"))
		return &body
	}
	body.add([]byte("{"))
	if len(resp.Errors) > 0 {
		body.add([]byte(`"errors":`), mustMarshal(resp.Errors), []byte(","))
	}
	body.add([]byte(`"data":`))
	start := 0
	for _, p := range parts {
		body.add(resp.Data[start:p.offset:p.offset], p.value)
		start = p.offset
	}
	body.add(resp.Data[start:])
	if len(resp.Data) == 0 {
		body.add([]byte("null"))
	}
	if len(resp.Extensions) > 0 {
		body.add([]byte(`,"extensions":`), mustMarshal(resp.Extensions))
	}
	body.add([]byte("}"))
	return &body
}

// A responseBody collects a body in few chunks, since each may become a packet, without copying the long ones.
type responseBody struct {
	chunks [][]byte
	size   int
}

// write writes the body as the response to a request.
func (r *responseBody) write(w http.ResponseWriter, status int) {
	w.Header().Set("Content-Length", strconv.Itoa(r.size))
	w.WriteHeader(status)
	for _, b := range r.chunks {
		_, _ = w.Write(b) // an error means that the client has disconnected
	}
}

func (r *responseBody) add(parts ...[]byte) {
	for _, b := range parts {
		r.size += len(b)
		if n := len(r.chunks) - 1; n >= 0 && cap(r.chunks[n])-len(r.chunks[n]) >= len(b) {
			r.chunks[n] = append(r.chunks[n], b...)
		} else if len(b) < 512 {
			r.chunks = append(r.chunks, append(make([]byte, 0, 1024), b...))
		} else {
			r.chunks = append(r.chunks, b)
		}
	}
}

// mustMarshal marshals errors and extensions, which cannot fail.
func mustMarshal(v any) []byte {
	b, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return b
}
