package nebulatest

import (
	"net"
	"sync"
	"time"
)

// A conn is a connection on which the server can wait for the client to give up.
type conn struct {
	net.Conn
	mu       sync.Mutex // guards buffered
	buffered []byte     // data received during waitFor
}

// Read implements net.Conn.
func (c *conn) Read(b []byte) (int, error) {
	c.mu.Lock()
	n := copy(b, c.buffered)
	c.buffered = c.buffered[n:]
	c.mu.Unlock()
	if n > 0 {
		return n, nil
	}
	return c.Conn.Read(b)
}

// waitFor waits until release is closed. It returns false if the client closes the connection first.
func (c *conn) waitFor(release <-chan struct{}) bool {
	closed, read := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(read)
		var b [1]byte
		for {
			n, err := c.Conn.Read(b[:])
			c.mu.Lock()
			c.buffered = append(c.buffered, b[:n]...)
			c.mu.Unlock()
			if err != nil {
				if e, ok := err.(net.Error); !ok || !e.Timeout() {
					close(closed)
				}
				return
			}
		}
	}()
	released := false
	select {
	case <-release:
		released = true
	case <-closed:
	}
	_ = c.SetReadDeadline(time.Unix(1, 0))
	<-read
	_ = c.SetReadDeadline(time.Time{})
	return released
}
