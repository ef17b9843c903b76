// Package parallel runs the iterations of a loop on all cores.
package parallel

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"sync"
	"sync/atomic"
)

// For calls f for 0 to n-1, concurrently and in no fixed order, and returns when all calls have. If a call panics, so
// does For, which lets its caller recover as it could from a plain loop.
func For(n int, f func(i int)) {
	var next atomic.Int64
	var failure atomic.Pointer[string]
	var wait sync.WaitGroup
	for range min(n, runtime.GOMAXPROCS(0)) {
		wait.Go(func() {
			defer func() {
				if p := recover(); p != nil {
					failure.Store(new(fmt.Sprintf("%v\n%s", p, debug.Stack())))
				}
			}()
			for i := int(next.Add(1)) - 1; i < n; i = int(next.Add(1)) - 1 {
				f(i)
			}
		})
	}
	wait.Wait()
	if p := failure.Load(); p != nil {
		panic(*p)
	}
}

// Do is For with a function of its own for each call.
func Do(calls ...func()) { For(len(calls), func(i int) { calls[i]() }) }
