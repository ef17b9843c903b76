package dbcatalog

import (
	"net"
	"os"
	"strings"
	"testing"

	"headwater/internal/dbconn"
)

func TestOnlyDialTimeoutBlamesTheAddress(t *testing.T) {
	for op, want := range map[string]bool{"dial": true, "read": false} {
		err := dbconn.Unreachable(&net.OpError{Op: op, Err: os.ErrDeadlineExceeded})
		if strings.Contains(err.Error(), "port") != want {
			t.Errorf("%s: %v", op, err)
		}
	}
}
