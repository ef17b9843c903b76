package feed

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"

	"headwater/graph"
)

// The paths of a Handler.
const (
	// ExportPath responds with a scan, or with the changes since ?cursor=, one event on each line.
	ExportPath = "/api/v1/export"
	// ChangesPath responds with changes as server-sent events.
	ChangesPath = "/api/v1/changes"
)

const (
	// An export keeps a snapshot of each region open, and each follower reads the regions by itself.
	maxExports   = 4
	maxFollowers = 64
	// keepAlive is how long a stream of changes may be silent. Proxies close connections that are idle for a minute.
	keepAlive = 10 * time.Second
)

// A Handler serves a feed at ExportPath and ChangesPath. It does not authenticate; the caller must.
type Handler struct {
	feed               *Feed
	serving            context.Context
	exports, followers chan struct{} // a value for each request in flight
}

// NewHandler returns a handler whose responses end when serving does.
func NewHandler(serving context.Context, f *Feed) *Handler {
	return &Handler{f, serving, make(chan struct{}, maxExports), make(chan struct{}, maxFollowers)}
}

// ServeHTTP implements http.Handler.
func (h *Handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	out := &response{w: w, buffer: bufio.NewWriterSize(w, 64<<10), sse: r.URL.Path == ChangesPath}
	slots := h.exports
	if out.sse {
		slots = h.followers
	}
	select {
	case slots <- struct{}{}:
		defer func() { <-slots }()
	default:
		out.fail(fmt.Errorf("%w: the server is answering %d such requests; try again later", graph.ErrUnavailable, cap(slots)))
		return
	}
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	defer context.AfterFunc(h.serving, cancel)()
	if err := h.serve(ctx, r, out); err != nil && r.Context().Err() == nil {
		if h.serving.Err() != nil {
			err = fmt.Errorf("%w: the server is stopping", graph.ErrUnavailable)
		}
		out.fail(err)
	}
}

func (h *Handler) serve(ctx context.Context, r *http.Request, out *response) (err error) {
	// A client that reconnects repeats its first URL, so the header is newer. An empty cursor is a mistake of a script,
	// which must not lose changes silently.
	query, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return fmt.Errorf("%w: %v", errParameter, err)
	}
	cursor := cmp.Or(r.Header.Get("Last-Event-ID"), query.Get("cursor"))
	given := cursor != "" || query.Has("cursor")
	for name := range query {
		if name != "cursor" {
			return fmt.Errorf("%w %q; the only one is cursor", errParameter, name)
		}
	}
	switch {
	case !out.sse && given:
		return h.feed.Since(ctx, cursor, out.write)
	case !out.sse:
		return h.feed.Scan(ctx, Everything, out.write)
	case !given:
		if cursor, err = h.feed.Now(ctx); err != nil {
			return err
		}
	}
	return h.feed.Follow(ctx, cursor, out.write)
}

var errParameter = errors.New("invalid parameter")

// A response writes events as server-sent events, or one on each line.
type response struct {
	w      http.ResponseWriter
	buffer *bufio.Writer
	sse    bool
	// flushed is when something was last sent. It is zero until the status has been sent.
	flushed time.Time
}

// write sends events. The buffer keeps its first error, which Flush returns.
func (r *response) write(events []Event) error {
	if len(events) == 0 && (!r.sse || time.Since(r.flushed) < keepAlive) {
		return nil
	}
	if r.flushed.IsZero() {
		r.w.Header().Set("Content-Type", "application/x-ndjson")
		if r.sse {
			r.w.Header().Set("Content-Type", "text/event-stream")
		}
		r.w.Header().Set("Cache-Control", "no-store")
		r.w.Header().Set("X-Accel-Buffering", "no") // for nginx
	}
	r.flushed = time.Now()
	if len(events) == 0 {
		_, _ = io.WriteString(r.buffer, ": keep-alive\n\n")
	}
	encoder := json.NewEncoder(r.buffer)
	encoder.SetEscapeHTML(false)
	for i := range events {
		e := &events[i]
		if r.sse && e.Type == Checkpoint {
			fmt.Fprintf(r.buffer, "id: %s\n", e.Cursor)
		}
		if r.sse {
			_, _ = io.WriteString(r.buffer, "data: ")
		}
		if err := encoder.Encode(e); err != nil {
			return err
		}
		if r.sse {
			_ = r.buffer.WriteByte('\n')
		}
	}
	if err := r.buffer.Flush(); err != nil {
		return err
	}
	return http.NewResponseController(r.w).Flush()
}

// fail reports an error: by the status, or as the last event if that has been sent. The client may be gone.
func (r *response) fail(err error) {
	status, last := http.StatusInternalServerError, Failed
	if _, ok := errors.AsType[*ResetError](err); ok {
		status, last = http.StatusGone, Reset
	}
	if !r.flushed.IsZero() {
		_ = r.write([]Event{{Type: last, Reason: err.Error()}})
		return
	}
	switch {
	case errors.Is(err, ErrCursor), errors.Is(err, errParameter):
		status = http.StatusBadRequest
	case errors.Is(err, graph.ErrUnavailable):
		status = http.StatusServiceUnavailable
		r.w.Header().Set("Retry-After", "5")
	}
	r.w.Header().Set("Content-Type", "application/json")
	r.w.WriteHeader(status)
	_ = json.NewEncoder(r.w).Encode(map[string]string{"error": err.Error()})
}
