//go:build !unix

package main

import "time"

var processStart = time.Now()

// processorTime returns the elapsed time instead.
func processorTime() time.Duration { return time.Since(processStart) }
