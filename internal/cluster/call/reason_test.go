package call

import (
	"context"
	"io"
	"net"
	"net/url"
	"os"
	"syscall"
	"testing"
)

func TestUnanswered(t *testing.T) {
	for cause, want := range map[error]string{
		&net.OpError{Op: "dial", Err: os.NewSyscallError("connect", syscall.ECONNREFUSED)}: "eu:1 can't be reached: connection refused",
		&net.OpError{Op: "dial", Err: &net.DNSError{Name: "eu", Err: "no such host"}}:      "eu:1 can't be reached: lookup eu: no such host",
		&net.OpError{Op: "read", Err: os.ErrDeadlineExceeded}:                              "eu:1 does not answer in time",
		context.DeadlineExceeded: "eu:1 does not answer in time",
		io.ErrUnexpectedEOF:      "",
	} {
		if got := Unanswered("eu:1", &url.Error{Op: "Post", URL: "http://eu:1/x", Err: cause}); got != want {
			t.Errorf("%v: got %q, want %q", cause, got, want)
		}
	}
}
