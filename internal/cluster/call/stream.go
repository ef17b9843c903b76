package call

import (
	"context"
	"encoding/gob"
	"errors"
	"io"
	"net/http"
	"net/url"
	"time"
)

// A StreamMethod is like a Method, but one request carries any number of questions, which are answered in order. It is
// for small questions that are asked thousands of times a second.
type StreamMethod[Q, A any] string

// Handle makes a server answer the method with a function. A stream ends at its first error, and when serving does.
func (m StreamMethod[Q, A]) Handle(serving context.Context, s *Server, answer func(context.Context, Q) (A, error)) {
	s.mux.HandleFunc("POST "+Prefix+string(m), func(w http.ResponseWriter, r *http.Request) {
		ctx, cancel := context.WithCancel(r.Context())
		defer cancel()
		defer context.AfterFunc(serving, cancel)()

		// The next question may take any time. Only a deadline interrupts the wait for it.
		control := http.NewResponseController(w)
		if err := errors.Join(control.EnableFullDuplex(), control.SetReadDeadline(time.Time{})); err != nil {
			http.Error(w, "open a stream: "+err.Error(), http.StatusInternalServerError)
			return
		}
		interrupted := make(chan struct{})
		context.AfterFunc(ctx, func() {
			defer close(interrupted)
			_, _ = control.SetReadDeadline(time.Now()), control.SetWriteDeadline(time.Now()) // it may be closed
		})
		defer func() {
			cancel()
			<-interrupted // control must not be used after the handler
		}()

		w.Header().Set("Content-Type", "application/octet-stream")
		questions, answers := gob.NewDecoder(r.Body), gob.NewEncoder(w)
		for control.Flush() == nil {
			var q Q
			if questions.Decode(&q) != nil || ctx.Err() != nil {
				return
			}
			if a, err := answer(ctx, q); err != nil || answers.Encode(&a) != nil {
				return
			}
		}
	})
}

// A Stream is an open request of a StreamMethod. One goroutine may send while another receives.
type Stream[Q, A any] struct {
	questions *gob.Encoder
	answers   *gob.Decoder
}

// Open opens a stream to the first copy of the region that accepts it. The caller closes the stream by ending ctx.
func (m StreamMethod[Q, A]) Open(ctx context.Context, c *Client) (s *Stream[Q, A], err error) {
	if c == nil {
		return nil, ErrUnknown
	}
	err = errors.New("the region has no address")
	for _, base := range c.URLs {
		if s, err = open[Q, A](ctx, c.HTTP, c.address(base, string(m))); err == nil || ctx.Err() != nil {
			break
		}
	}
	return s, err
}

func open[Q, A any](ctx context.Context, client *http.Client, address string) (*Stream[Q, A], error) {
	body, questions := io.Pipe()
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, address, body)
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/octet-stream")
	// A server that wants to keep the connection would wait for the end of the body before it refuses the request.
	request.Close = true
	context.AfterFunc(ctx, func() { _ = questions.Close() }) // net/http waits for the body even after a cancellation

	response, err := client.Do(request)
	if failed, ok := errors.AsType[*url.Error](err); ok {
		return nil, failed.Err
	}
	if response.StatusCode != http.StatusOK {
		_ = questions.Close()
		defer func() { _ = response.Body.Close() }() // it was only read
		return nil, refusal(response)
	}
	context.AfterFunc(ctx, func() { _ = response.Body.Close() })
	return &Stream[Q, A]{gob.NewEncoder(questions), gob.NewDecoder(response.Body)}, nil
}

// Send sends a question without waiting for its answer.
func (s *Stream[Q, A]) Send(q Q) error { return s.questions.Encode(&q) }

// Receive waits for the next answer.
func (s *Stream[Q, A]) Receive() (a A, err error) {
	err = s.answers.Decode(&a)
	return a, err
}
