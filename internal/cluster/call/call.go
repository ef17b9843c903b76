// Package call lets gateways call functions of a region, with values of Go's own types.
//
// It is for questions that are rare or small. Those on the path of every walk have messages of their own in region/rpc. Values
// are encoded with gob, so a release may add fields.
package call

import (
	"bytes"
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
)

// Prefix begins the paths of all methods.
const Prefix = "/internal/region/v1/call/"

// maxRequest limits the size of an encoded question.
const maxRequest = 64 << 20

// ErrUnknown means that the region is of a release without the method.
var ErrUnknown = errors.New("the region runs an older release; upgrade it")

// A Method is the name of a function from questions of type Q to answers of type A.
type Method[Q, A any] string

// A Server has the methods of a region. It does not authenticate; the caller must.
type Server struct {
	Region string
	mux    http.ServeMux
}

func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if wanted := r.URL.Query().Get("region"); wanted != s.Region {
		http.Error(w, fmt.Sprintf("this is region %q and not %q; is the address right?", s.Region, wanted), http.StatusBadRequest)
		return
	}
	s.mux.ServeHTTP(w, r)
}

// Handle makes a server answer the method with a function.
func (m Method[Q, A]) Handle(s *Server, answer func(context.Context, Q) (A, error)) {
	s.mux.HandleFunc("POST "+Prefix+string(m), func(w http.ResponseWriter, r *http.Request) {
		var q Q
		if err := gob.NewDecoder(http.MaxBytesReader(w, r.Body, maxRequest)).Decode(&q); err != nil {
			http.Error(w, "read the request: "+err.Error(), http.StatusBadRequest)
			return
		}
		a, err := answer(r.Context(), q)
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		w.Header().Set("Content-Type", "application/octet-stream")
		_ = gob.NewEncoder(w).Encode(&a) // the client notices an answer that is cut
	})
}

// A Client reaches one region.
type Client struct {
	Region string
	HTTP   *http.Client
	// URLs are those of the region's copies, which are tried in turn.
	URLs []string
}

func (c *Client) address(base, method string) string {
	return base + Prefix + method + "?region=" + url.QueryEscape(c.Region)
}

// Call calls the method. It may be called twice, so it must be safe to repeat.
func (m Method[Q, A]) Call(ctx context.Context, c *Client, q Q) (a A, err error) {
	if c == nil {
		return a, ErrUnknown
	}
	var body bytes.Buffer
	if err := gob.NewEncoder(&body).Encode(&q); err != nil {
		return a, err
	}
	for _, base := range c.URLs {
		if a, err = post[A](ctx, c.HTTP, c.address(base, string(m)), body.Bytes()); err == nil || ctx.Err() != nil {
			break
		}
	}
	return a, err
}

func post[A any](ctx context.Context, client *http.Client, address string, body []byte) (a A, _ error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(body))
	if err != nil {
		return a, err
	}
	request.Header.Set("Content-Type", "application/octet-stream")
	request.Header["Idempotency-Key"] = nil // not sent; lets net/http repeat the request if an idle connection was closed
	response, err := client.Do(request)
	if failed, ok := errors.AsType[*url.Error](err); ok {
		return a, failed.Err
	}
	defer func() { _ = response.Body.Close() }() // it was only read
	if response.StatusCode != http.StatusOK {
		return a, refusal(response)
	}
	err = gob.NewDecoder(response.Body).Decode(&a)
	_, _ = io.Copy(io.Discard, response.Body) // so that the connection is used again
	return a, err
}

// refusal returns the error in a response.
func refusal(response *http.Response) error {
	if response.StatusCode == http.StatusNotFound {
		return ErrUnknown
	}
	text, _ := io.ReadAll(io.LimitReader(response.Body, 1<<10)) // the status is enough
	return errors.New(string(bytes.TrimSpace(text)))
}
