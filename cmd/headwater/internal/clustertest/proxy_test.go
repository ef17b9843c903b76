package clustertest

import (
	"io"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// A proxy passes connections on to some addresses in turn, and skips those that refuse them.
type proxy struct {
	// cut makes it hold all bytes, as a network does that drops packets. What is behind it still reaches others.
	cut atomic.Bool
}

func startProxy(t *testing.T, address string, targets ...string) *proxy {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	p := &proxy{}
	var running sync.WaitGroup
	t.Cleanup(func() {
		p.cut.Store(false)
		_ = listener.Close()
		running.Wait()
	})
	running.Go(func() {
		for turn := 0; ; turn++ {
			in, err := listener.Accept()
			if err != nil {
				return
			}
			running.Go(func() {
				defer in.Close()
				for i := range targets {
					if out, err := net.Dial("tcp", targets[(turn+i)%len(targets)]); err == nil {
						running.Go(func() { p.copy(out, in) })
						p.copy(in, out)
						return
					}
				}
			})
		}
	})
	return p
}

func (p *proxy) copy(to, from net.Conn) {
	_, _ = io.Copy(heldWriter{to, p}, from)
	p.hold()
	_ = to.Close()
}

func (p *proxy) hold() {
	for p.cut.Load() {
		time.Sleep(10 * time.Millisecond)
	}
}

type heldWriter struct {
	io.Writer
	p *proxy
}

func (w heldWriter) Write(b []byte) (int, error) {
	w.p.hold()
	return w.Writer.Write(b)
}
