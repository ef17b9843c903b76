package call

import (
	"context"
	"errors"
	"net/http/httptest"
	"testing"
)

func TestStream(t *testing.T) {
	const double, missing = StreamMethod[int, int]("double"), StreamMethod[int, int]("missing")
	for name, isHTTP2 := range map[string]bool{"HTTP/1": false, "HTTP/2": true} {
		t.Run(name, func(t *testing.T) {
			serving, stopServing := context.WithCancel(t.Context())
			s := &Server{Region: "eu"}
			double.Handle(serving, s, func(_ context.Context, n int) (int, error) {
				if n < 0 {
					return 0, errors.New("negative")
				}
				return 2 * n, nil
			})
			running, down := httptest.NewUnstartedServer(s), httptest.NewServer(nil)
			running.EnableHTTP2 = isHTTP2
			running.StartTLS()
			defer running.Close()
			defer stopServing()
			down.Close()
			client := &Client{"eu", running.Client(), []string{down.URL, running.URL}}
			if _, err := missing.Open(t.Context(), client); !errors.Is(err, ErrUnknown) {
				t.Errorf("a region without the method: %v", err)
			}

			// Either side can end a stream.
			for end, cause := range map[string]func(*Stream[int, int], context.CancelFunc){
				"an error":    func(s *Stream[int, int], _ context.CancelFunc) { _ = s.Send(-1) },
				"its context": func(_ *Stream[int, int], cancel context.CancelFunc) { cancel() },
			} {
				ctx, cancel := context.WithCancel(t.Context())
				defer cancel()
				stream := openAndAsk(ctx, t, double, client)
				cause(stream, cancel)
				if _, err := stream.Receive(); err == nil {
					t.Errorf("a stream outlives %s", end)
				}
			}

			idle := openAndAsk(t.Context(), t, double, client)
			stopServing()
			if _, err := idle.Receive(); err == nil {
				t.Error("a stream outlives its server")
			}
		})
	}
}

// openAndAsk opens a stream that doubles numbers, and sends several before it receives the first answer.
func openAndAsk(ctx context.Context, t *testing.T, m StreamMethod[int, int], c *Client) *Stream[int, int] {
	t.Helper()
	stream, err := m.Open(ctx, c)
	for n := 0; n < 3 && err == nil; n++ {
		err = stream.Send(n)
	}
	if err != nil {
		t.Fatal(err)
	}
	for n := range 3 {
		if got, err := stream.Receive(); got != 2*n || err != nil {
			t.Fatalf("twice %d: got %d, %v", n, got, err)
		}
	}
	return stream
}
