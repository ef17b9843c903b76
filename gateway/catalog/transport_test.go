package catalog

import (
	"errors"
	"io"
	"net"
	"os"
	"testing"
	"testing/synctest"
	"time"
)

func TestLargeEntriesGetMoreTimeWhileTheyMove(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		defer near.Close()
		conn := &trackedConn{Conn: near}
		send := func() (time.Duration, error) {
			began := time.Now()
			if err := conn.SetDeadline(began.Add(2 * time.Second)); err != nil {
				t.Fatal(err)
			}
			_, err := conn.Write(make([]byte, MaxCommand))
			return time.Since(began), err
		}

		// The receiver reads one command at 2 Mbit/s, and then stands still.
		go func() {
			for range MaxCommand / (256 << 10) {
				time.Sleep(time.Second)
				_, _ = io.CopyN(io.Discard, far, 256<<10)
			}
		}()
		if took, err := send(); err != nil {
			t.Errorf("over a slow link, after %v: %v", took, err)
		}
		if took, err := send(); !errors.Is(err, os.ErrDeadlineExceeded) || took > 3*time.Second {
			t.Errorf("to a receiver that stands still, after %v: %v", took, err)
		}
	})
}
