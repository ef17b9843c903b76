// Package probe lets the benchmarks look inside a server process. They add this file to the command's own package
// when they build it, which works for any revision. Released binaries do not contain it.
package probe

import (
	"encoding/json"
	"errors"
	"log"
	"net"
	"net/http"
	"os"
	"runtime"
	"runtime/metrics"
	"runtime/pprof"
)

// ProbeVariable names the environment variable with the address that the probe listens on.
const ProbeVariable = "BENCH_PROBE"

// ProbeReading is the response to GET /memory.
type ProbeReading struct {
	// Allocations and AllocatedBytes count from the start of the process.
	Allocations, AllocatedBytes uint64
	// LiveBytes is the size of the heap after the last garbage collection.
	LiveBytes uint64
}

func init() {
	address := os.Getenv(ProbeVariable)
	if address == "" {
		return
	}
	listener, err := net.Listen("tcp", address)
	// Child processes must not try to use the same address.
	if err = errors.Join(err, os.Unsetenv(ProbeVariable)); err != nil {
		log.Fatal(err)
	}
	go func() { log.Fatal(http.Serve(listener, probeRoutes())) }()
}

func probeRoutes() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /memory", func(w http.ResponseWriter, _ *http.Request) {
		s := []metrics.Sample{
			{Name: "/gc/heap/allocs:objects"}, {Name: "/gc/heap/allocs:bytes"}, {Name: "/gc/heap/live:bytes"},
		}
		metrics.Read(s)
		_ = json.NewEncoder(w).Encode(ProbeReading{s[0].Value.Uint64(), s[1].Value.Uint64(), s[2].Value.Uint64()})
	})
	// The heap profile is taken after garbage collection. Pools keep their content for two collections.
	mux.HandleFunc("GET /heap", func(w http.ResponseWriter, _ *http.Request) {
		for range 3 {
			runtime.GC()
		}
		_ = pprof.WriteHeapProfile(w) // the client sees a broken profile
	})
	// The CPU profile starts before the response's header is sent, and ends with a request to /stop.
	stop := make(chan struct{})
	mux.HandleFunc("GET /cpu", func(w http.ResponseWriter, r *http.Request) {
		if err := pprof.StartCPUProfile(w); err != nil {
			http.Error(w, err.Error(), http.StatusConflict)
			return
		}
		defer pprof.StopCPUProfile()
		_ = http.NewResponseController(w).Flush() // fails only if the client has left
		select {
		case <-stop:
		case <-r.Context().Done():
		}
	})
	mux.HandleFunc("GET /stop", func(_ http.ResponseWriter, r *http.Request) {
		select {
		case stop <- struct{}{}:
		case <-r.Context().Done():
		}
	})
	return mux
}
