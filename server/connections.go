package server

import (
	"context"
	"io"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// The limits for slow clients.
const (
	// clientPatience is how long a client may take to send a part of its request, or to read 64 KiB of the response.
	clientPatience = 30 * time.Second
	writeChunk     = 64 << 10
	// maxConnections limits connections, and so does half of the files that the process may have open: the stores need
	// the others.
	maxConnections = 4096
	// maxUnread is how many bytes of responses, and of unfinished queries, clients may leave in memory.
	maxUnread = 128 << 20
	// minStall is how long the server must have waited for a client before it disconnects the client for lack of memory.
	minStall = time.Second
	// sendBuffer is the size of the operating system's buffer for a large response. With a larger one, the server would
	// not notice for minutes that a slow client reads.
	sendBuffer = 256 << 10
)

// connections keeps slow clients from exhausting a server's memory and files. Each client must make progress within
// clientPatience, however long the whole request takes. If there are too many connections or unread bytes, the client
// that the server has waited for longest is disconnected. Requests of regions and gateways have limits of their own.
type connections struct {
	max       int
	maxUnread int64
	patience  time.Duration
	closed    func() // called for each client that is disconnected

	mu     sync.Mutex // guards the fields below, and those of all connections
	open   map[net.Conn]*connection
	unread int64
}

// A connection is one client's.
type connection struct {
	net.Conn
	// waiting is since when the server has waited for the client: to send a request, or to read the response. It is zero
	// while the server works on a request.
	waiting time.Time
	idle    bool  // between two requests
	unread  int64 // part of connections.unread
	// limited is set once it has the sendBuffer.
	limited atomic.Bool
}

// newConnections returns the connections of a server, whose handler and hooks it replaces.
func newConnections(s *http.Server, closed func()) *connections {
	c := &connections{max: maxConnections, maxUnread: maxUnread, patience: clientPatience, closed: closed, open: make(map[net.Conn]*connection)}
	if files := maxOpenFiles(); files > 0 {
		c.max = min(c.max, files/2)
	}
	s.ConnState = c.stateChanged
	s.ConnContext = func(ctx context.Context, conn net.Conn) context.Context {
		return context.WithValue(ctx, connectionKey{}, conn)
	}
	s.Handler = c.handler(s.Handler)
	return c
}

type connectionKey struct{}

func (c *connections) stateChanged(conn net.Conn, state http.ConnState) {
	c.mu.Lock()
	defer c.mu.Unlock()
	x := c.open[conn]
	switch {
	case state == http.StateNew:
		c.open[conn] = &connection{Conn: conn, waiting: time.Now()}
		if len(c.open) > c.max {
			c.disconnect(func(x *connection) bool { return !x.idle && x.Conn != conn }, func(x *connection) bool { return true })
		}
	case x == nil:
	case state == http.StateActive:
		x.waiting, x.idle = time.Time{}, false
	case state == http.StateIdle:
		x.waiting, x.idle = time.Now(), true
	default:
		c.remove(x)
	}
}

func (c *connections) remove(x *connection) {
	c.unread -= x.unread
	x.unread = 0
	delete(c.open, x.Conn)
}

// disconnect closes the connection that the server has waited for longest, among those that match the first of several
// conditions that any matches. The caller holds mu.
func (c *connections) disconnect(conditions ...func(*connection) bool) bool {
	for _, matches := range conditions {
		var slowest *connection
		for _, x := range c.open {
			if !x.waiting.IsZero() && matches(x) && (slowest == nil || x.waiting.Before(slowest.waiting)) {
				slowest = x
			}
		}
		if slowest != nil {
			c.remove(slowest)
			_ = tcpConn(slowest.Conn).Close() // its handler notices
			c.closed()
			return true
		}
	}
	return false
}

// tcpConn returns the connection below TLS, which can be closed without waiting for the client.
func tcpConn(conn net.Conn) net.Conn {
	for {
		above, ok := conn.(interface{ NetConn() net.Conn })
		if !ok {
			return conn
		}
		conn = above.NetConn()
	}
}

// hold counts n more bytes that a client leaves in memory, or fewer if n is negative.
func (c *connections) hold(x *connection, n int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.open[x.Conn] != x {
		return
	}
	x.unread += n
	c.unread += n
	stalled := func(o *connection) bool { return o.unread > 0 && o != x && time.Since(o.waiting) > minStall }
	for c.unread > c.maxUnread && c.disconnect(stalled) {
	}
}

// wait records that the server begins to wait for a client, or ends to.
func (c *connections) wait(x *connection, waiting bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if x.waiting = (time.Time{}); waiting {
		x.waiting = time.Now()
	}
}

// handler sets the deadlines of each request.
func (c *connections) handler(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		conn, ok := r.Context().Value(connectionKey{}).(net.Conn)
		if !ok { // in tests
			next.ServeHTTP(w, r)
			return
		}
		c.mu.Lock()
		x := c.open[conn]
		c.mu.Unlock()
		if x == nil { // it has just been closed
			return
		}
		e := &exchange{ResponseWriter: w, control: http.NewResponseController(w), connections: c, connection: x,
			peer: strings.HasPrefix(r.URL.Path, "/internal/")}
		defer e.end()
		if r.Body != nil && r.Body != http.NoBody {
			// After the handler, the server reads what is left of the body, so the deadline is also for handlers that
			// do not read it.
			c.wait(x, true)
			e.extendReadDeadline()
			r.Body = &requestBody{r.Body, e, r.URL.Path == "/graphql"}
		}
		if e.peer {
			next.ServeHTTP(w, r)
			return
		}
		next.ServeHTTP(e, r)
	})
}

// An exchange is a request and its response. As a http.ResponseWriter it extends the deadline of the connection with
// each part that the client reads.
type exchange struct {
	http.ResponseWriter
	control     *http.ResponseController
	connections *connections
	connection  *connection
	peer        bool  // the client is a region or gateway: the handler sets the deadlines
	started     bool  // the response
	held        int64 // bytes counted with hold
}

// Errors of deadlines are ignored: the next read or write fails as well.
func (e *exchange) extendReadDeadline() {
	_ = e.control.SetReadDeadline(time.Now().Add(e.connections.patience))
}

func (e *exchange) hold(n int64) {
	e.held += n
	e.connections.hold(e.connection, n)
}

// end is called after the handler. The server now sends the rest of the response, and reads that of the request.
func (e *exchange) end() {
	if e.held != 0 {
		e.hold(-e.held)
	}
	e.connections.wait(e.connection, true)
}

// Write implements io.Writer.
func (e *exchange) Write(b []byte) (written int, err error) {
	if !e.started {
		e.started = true
		if size, _ := strconv.ParseInt(e.Header().Get("Content-Length"), 10, 64); size > writeChunk {
			e.hold(size)
			if conn, ok := tcpConn(e.connection.Conn).(*net.TCPConn); ok && size > sendBuffer && !e.connection.limited.Swap(true) {
				_ = conn.SetWriteBuffer(sendBuffer)
			}
		}
	}
	for {
		n := min(len(b), writeChunk)
		e.connections.wait(e.connection, true)
		_ = e.control.SetWriteDeadline(time.Now().Add(e.connections.patience))
		n, err = e.ResponseWriter.Write(b[:n])
		e.connections.wait(e.connection, false)
		written += n
		if b = b[n:]; err != nil || len(b) == 0 {
			return written, err
		}
	}
}

// Flush implements http.Flusher.
func (e *exchange) Flush() { _ = e.control.Flush() }

// Unwrap is for http.ResponseController.
func (e *exchange) Unwrap() http.ResponseWriter { return e.ResponseWriter }

// A requestBody extends the deadline of the connection with each part that the client sends.
type requestBody struct {
	io.ReadCloser
	exchange *exchange
	counted  bool // with hold; events have a limit of their own
}

func (b *requestBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if b.counted {
		b.exchange.hold(int64(n))
	}
	if err == io.EOF {
		b.exchange.connections.wait(b.exchange.connection, false)
	}
	switch {
	case b.exchange.peer:
	case err == nil:
		b.exchange.extendReadDeadline()
	case err == io.EOF:
		_ = b.exchange.control.SetReadDeadline(time.Time{})
	}
	return n, err
}
