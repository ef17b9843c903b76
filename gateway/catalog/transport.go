package catalog

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"headwater/member"
)

// openTransport listens for raft connections over TCP, with TLS if it is
// configured.
func openTransport(o *Options, l hclog.Logger) (raft.Transport, io.Closer, error) {
	if o.Transport != nil {
		return o.Transport, io.NopCloser(nil), nil
	}
	listener, err := net.Listen("tcp", o.Listen)
	if err != nil {
		return nil, nil, fmt.Errorf("listen for raft on %s: %w", o.Listen, err)
	}
	if err := member.CheckListener(listener.Addr(), o.TLS); err != nil {
		return nil, nil, fmt.Errorf("listen for raft on %s: %w", o.Listen, errors.Join(err, listener.Close()))
	}
	if o.TLS != nil {
		listener = tls.NewListener(listener, o.TLS)
	}
	t := raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream:  &streamLayer{Listener: listener, tls: o.TLS, self: o.Self.Address, open: map[*trackedConn]bool{}},
		MaxPool: pooledConnections,
		Timeout: 4 * o.Heartbeat,
		Logger:  l,
	})
	return t, t, nil
}

// pooledConnections is how many idle connections raft keeps to each address.
const pooledConnections = 3

// slowestLink is the rate in bytes a second at which gateways must be able to
// send to each other: 1 Mbit/s.
const slowestLink = 128 << 10

// transferTime returns how long the slowest link takes for n bytes.
func transferTime(n int) time.Duration { return time.Duration(n) * time.Second / slowestLink }

// A streamLayer makes raft's connections. It implements raft.StreamLayer and
// tracks the connections, because raft does not close the incoming ones when it
// shuts down.
type streamLayer struct {
	net.Listener
	tls  *tls.Config
	self string

	// mu guards open, which is nil after Close.
	mu   sync.Mutex
	open map[*trackedConn]bool
}

// A trackedConn removes itself from its streamLayer when it is closed.
type trackedConn struct {
	net.Conn
	layer *streamLayer

	handshake    sync.Once
	handshakeErr error
	// deadline is that of the request in flight. One goroutine at a time sends.
	deadline time.Time
}

func (c *trackedConn) SetDeadline(t time.Time) error {
	c.deadline = t
	return c.Conn.SetDeadline(t)
}

// Write extends the deadline for each part that it sends. Raft allows the same
// time for a heartbeat as for entries of many megabytes, which a slow link would
// never deliver.
func (c *trackedConn) Write(b []byte) (written int, err error) {
	for part := range slices.Chunk(b, slowestLink) {
		if !c.deadline.IsZero() {
			if err := c.SetDeadline(c.deadline.Add(transferTime(len(part)))); err != nil {
				return written, err
			}
		}
		n, err := c.Conn.Write(part)
		written += n
		if err != nil {
			return written, err
		}
	}
	return written, nil
}

// handshakeTimeout is how long a client may take to authenticate. Raft sets no
// time limit for incoming connections.
const handshakeTimeout = 10 * time.Second

func (c *trackedConn) Read(b []byte) (int, error) {
	c.handshake.Do(func() {
		if secure, ok := c.Conn.(*tls.Conn); ok {
			ctx, cancel := context.WithTimeout(context.Background(), handshakeTimeout)
			defer cancel()
			c.handshakeErr = secure.HandshakeContext(ctx)
		}
	})
	if c.handshakeErr != nil {
		return 0, c.handshakeErr
	}
	return c.Conn.Read(b)
}

// Addr returns the address that other gateways dial, which may differ from the
// one that the listener has.
func (s *streamLayer) Addr() net.Addr { return address(s.self) }

func (s *streamLayer) Accept() (net.Conn, error) {
	c, err := s.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return s.track(c)
}

func (s *streamLayer) Dial(to raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	d := member.Dialer(s.tls)
	d.Timeout = timeout
	var c net.Conn
	var err error
	if s.tls == nil {
		c, err = d.Dial("tcp", string(to))
	} else {
		c, err = tls.DialWithDialer(d, "tcp", string(to), s.tls)
	}
	if err != nil {
		return nil, err
	}
	return s.track(c)
}

// track returns c as a trackedConn, or closes it if the layer is closed.
func (s *streamLayer) track(c net.Conn) (net.Conn, error) {
	k := &trackedConn{Conn: c, layer: s}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.open == nil {
		return nil, errors.Join(net.ErrClosed, c.Close())
	}
	s.open[k] = true
	return k, nil
}

func (c *trackedConn) Close() error {
	c.layer.mu.Lock()
	delete(c.layer.open, c)
	c.layer.mu.Unlock()
	return c.Conn.Close()
}

// Close stops listening and closes all connections, ignoring their errors.
func (s *streamLayer) Close() error {
	s.mu.Lock()
	open := s.open
	s.open = nil
	s.mu.Unlock()
	for c := range open {
		_ = c.Conn.Close()
	}
	return s.Listener.Close()
}

// An address is a net.Addr for the host:port that other gateways dial.
type address string

func (address) Network() string  { return "tcp" }
func (a address) String() string { return string(a) }
