// Package freeport hands out addresses on loopback for servers that tests start later, or restart.
//
// Listening on port 0 and closing does not do for that, since the system may give the port to any other socket at once.
package freeport

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"sync"
	"testing"
)

// The ports are below those that systems choose for port 0 and for outgoing connections, which begin at 32768. They
// are divided into blocks. A process owns a block while it listens on the block's first port.
const (
	firstPort = 10_000
	blockSize = 50
	blocks    = 440
)

var (
	mu sync.Mutex // guards the variables below
	// claims are never closed. They are kept since the garbage collector would close them.
	claims []net.Listener
	// next and end delimit the unused ports of the last block.
	next, end int
)

func address(port int) string { return fmt.Sprint("127.0.0.1:", port) }

// Next returns an address at which nobody listens. No other call gets it, in this process or in one beside it.
func Next() (string, error) {
	mu.Lock()
	defer mu.Unlock()
	for range blocks * blockSize {
		if next == end {
			first := firstPort + blockSize*rand.IntN(blocks)
			claim, err := net.Listen("tcp", address(first))
			if err != nil {
				continue
			}
			claims, next, end = append(claims, claim), first+1, first+blockSize
		}

		// A program that is no test may use the port.
		candidate := address(next)
		next++
		if probe, err := net.Listen("tcp", candidate); err == nil {
			return candidate, probe.Close()
		}
	}
	return "", errors.New("no port on loopback is free")
}

// Addresses returns n results of Next, or fails the test.
func Addresses(t testing.TB, n int) []string {
	t.Helper()
	list := make([]string, n)
	for i := range list {
		var err error
		if list[i], err = Next(); err != nil {
			t.Fatal(err)
		}
	}
	return list
}

// Address is Addresses for one.
func Address(t testing.TB) string {
	t.Helper()
	return Addresses(t, 1)[0]
}
