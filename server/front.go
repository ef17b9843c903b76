package server

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"headwater/gateway/feed"
	"headwater/graph"
	"headwater/internal/mediatype"
	"headwater/member"
	"headwater/region/rpc"
	"headwater/server/internal/switchboard"
)

// shutdownTime is how long a server that stops waits for the requests in flight.
const shutdownTime = 15 * time.Second

// A front is the HTTP server of one copy of a region. With failover, it serves all roles that the copy has in turn.
type front struct {
	*switchboard.Board
	// stopping is set once the process is going to end.
	stopping atomic.Bool
	// metrics are nil unless the copy is the primary.
	metrics atomic.Pointer[metrics]

	// http and listener are nil until listen has succeeded.
	http     *http.Server
	listener net.Listener
	// failed receives the error with which serving has ended early.
	failed           chan error
	serving, closing sync.Once
}

func newFront() *front {
	return &front{Board: switchboard.New(requestKind, http.HandlerFunc(answerWithoutRole)), failed: make(chan error, 1)}
}

func requestKind(r *http.Request) switchboard.Kind {
	switch path := r.URL.Path; {
	case strings.HasPrefix(path, memberPaths), path == "/healthz", path == "/readyz", path == "/metrics":
		return switchboard.Local
	case path == mcpResource: // its clients always accept a stream, but get one answer
	case path == feed.ChangesPath, isEndless(r) && mediatype.Choose(r.Header.Get("Accept")) == mediatype.EventStream:
		return switchboard.Stream
	}
	return switchboard.Client
}

// isEndless reports whether the response to a request may go on until the client leaves.
func isEndless(r *http.Request) bool {
	accepts := strings.ToLower(r.Header.Get("Accept"))
	return r.URL.Path == feed.ChangesPath || strings.Contains(accepts, "text/event-stream")
}

// answerWithoutRole answers while the copy is neither the primary nor a standby.
func answerWithoutRole(w http.ResponseWriter, r *http.Request) {
	switch {
	case strings.HasPrefix(r.URL.Path, memberPaths):
		panic(http.ErrAbortHandler) // for the other members, the copy is down
	case r.URL.Path == "/healthz":
		fmt.Fprintln(w, "ok")
	default:
		refuseUnavailable(w, r, errors.New("this copy of the region is stopping or changing its role"))
	}
}

// refuseUnavailable answers with a status that makes clients try again.
func refuseUnavailable(w http.ResponseWriter, r *http.Request, err error) {
	if r.URL.Path == "/readyz" || strings.HasPrefix(r.URL.Path, memberPaths) { // their errors are plain text
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	refuse(w, r, fmt.Errorf("%w: %w", graph.ErrUnavailable, err))
}

// listen opens the port, unless it is open. Connections wait until the first role begins.
func (f *front) listen(address string, secure, members *tls.Config, logger *slog.Logger) (err error) {
	if f.listener != nil {
		return nil
	}
	server := rpc.NewServer(f, secure)
	server.Protocols = producerProtocols()
	server.ErrorLog = slog.NewLogLogger(logger.Handler(), slog.LevelDebug)
	newConnections(server, func() {
		if m := f.metrics.Load(); m != nil {
			m.refuse("slow_client")
		}
	})
	if server.Handler, err = compress(server.Handler); err != nil {
		return err
	}
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	f.http, f.listener = server, member.Listener(server, listener, members)
	return nil
}

// serve begins a role.
func (f *front) serve(handler http.Handler) *switchboard.Role {
	role := f.Begin(handler)
	f.serving.Do(func() {
		go func() { // it ends with close
			if err := serveOn(f.http, f.listener); err != nil {
				f.failed <- err
			}
		}()
	})
	return role
}

// watch blocks until ctx ends, or returns why the front no longer serves.
func (f *front) watch(ctx context.Context) error {
	select {
	case err := <-f.failed:
		return err
	case <-ctx.Done():
		return nil
	}
}

// ServeHTTP answers the probes that don't depend on the role, and passes on all other requests.
func (f *front) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch query := r.URL.RawQuery; {
	case r.URL.Path != "/readyz":
	case f.stopping.Load() && r.Header.Get(clientHeader) == "":
		refuseUnavailable(w, r, errors.New("stopping"))
		return
	case (query == "for="+eventsPurpose || query == "for="+queriesPurpose) && f.Holding():
		// A load balancer that took all copies out would fail the requests that the copies can hold.
		fmt.Fprintln(w, "ok, requests wait for a handover")
		return
	}
	f.Board.ServeHTTP(w, r)
}

// leave lets clients move to the other copies, and then closes the front.
func (f *front) leave() {
	f.stopping.Store(true)
	f.Stop()
	_ = f.close() // requests that take longer have been cut off
}

// close stops listening and waits for the requests in flight. Only the first call can return an error.
func (f *front) close() (err error) {
	f.closing.Do(func() {
		if f.listener == nil {
			return
		}
		ctx, cancel := context.WithTimeout(context.Background(), shutdownTime)
		defer cancel()
		err = f.http.Shutdown(ctx)
		_, _ = f.http.Close(), f.listener.Close() // either may be closed already
	})
	return err
}
