//go:build !unix

package longtest

import "time"

var started = time.Now()

// ProcessorTime returns how long this process has run, since the system does not tell how long it has computed.
func ProcessorTime() time.Duration { return time.Since(started) }
