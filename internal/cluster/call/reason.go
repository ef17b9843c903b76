package call

import (
	"errors"
	"fmt"
	"net"
	"os"
)

// Unanswered says in a person's words that nothing could be reached at an address, or that it was too slow. It returns "" for
// other errors.
func Unanswered(address string, err error) string {
	if dial, ok := errors.AsType[*net.OpError](err); ok && dial.Op == "dial" {
		reason := dial.Err
		if system, ok := errors.AsType[*os.SyscallError](reason); ok {
			reason = system.Err
		}
		return fmt.Sprintf("%s can't be reached: %v", address, reason)
	}
	if failed, ok := errors.AsType[net.Error](err); ok && failed.Timeout() {
		return address + " does not answer in time"
	}
	return ""
}
