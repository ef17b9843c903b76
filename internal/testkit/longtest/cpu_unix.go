//go:build unix

package longtest

import (
	"syscall"
	"time"
)

// ProcessorTime returns how long this process has computed. Unlike the time of a clock, the difference between two
// calls hardly depends on what else the machine does. It includes all goroutines, so it is not for parallel tests.
func ProcessorTime() time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		panic(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
