package scanprocess

import (
	"bufio"
	"context"
	"encoding/gob"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
	"time"

	"headwater/ingest/scan"
	"headwater/ingest/task"
)

// The exit codes of the child. Go's runtime has 2.
const (
	exitNoParent = 1
	exitMemory   = 3
	exitNoRoom   = 4
)

// Self returns the path by which this program can start itself, or an empty string. On Linux it is still that of the same
// release after an upgrade has replaced the file.
func Self() string {
	const running = "/proc/self/exe"
	if _, err := os.Stat(running); err == nil && runtime.GOOS == "linux" {
		return running
	}
	path, _ := os.Executable() // it is empty after an error
	return path
}

// Main is the child. It takes over the process, and does not return.
func Main() {
	from, out := gob.NewDecoder(os.Stdin), bufio.NewWriter(os.Stdout)
	var q request
	exitOn(from.Decode(&q))
	limitMemory(q.Memory)

	p := &parent{out: out, to: gob.NewEncoder(out), answers: make(chan answer)}
	go func() { // it also notices if the parent has died
		for {
			var a answer
			exitOn(from.Decode(&a))
			p.answers <- a
		}
	}()
	o := scan.Options{Name: q.Name, Dialect: q.Dialect, Namespaces: q.Namespaces, Variables: q.Variables, Repeated: q.Repeated, Commit: q.Commit}
	if q.HasCatalog {
		o.Known = p
	}
	listing, err := scan.Folder(context.Background(), q.Folder, o)

	for i := range listing.Items {
		exitOn(p.to.Encode(message{Item: &listing.Items[i]}))
	}
	listing.Items = nil
	result := end{Listing: listing}
	if err != nil {
		result.Error = err.Error()
	}
	exitOn(p.to.Encode(message{End: &result}))
	exitOn(out.Flush())
	os.Exit(0)
}

// exitOn ends the child after an error of its input or output.
func exitOn(err error) {
	if err != nil {
		os.Exit(exitNoParent)
	}
}

// limitMemory ends the process once it has more memory than some bytes, or its container runs short. Limits of the operating system would not do: they differ
// between systems, and count addresses that Go only reserves.
func limitMemory(limit int64) {
	container := findContainer(os.DirFS("/"))
	debug.SetMemoryLimit(max(0, min(limit, container.room())) / 4 * 3) // garbage must not count
	debug.SetMaxStack(256 << 20)
	if runtime.GOOS == "linux" {
		// If the machine or the container has less than the limit, the kernel should end this process, and not the server.
		_ = os.WriteFile("/proc/self/oom_score_adj", []byte("1000"), 0)
	}
	used := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	check := func() {
		metrics.Read(used)
		if used[0].Value.Uint64()-used[1].Value.Uint64() > uint64(limit) {
			os.Exit(exitMemory)
		}
		if container.room() < 0 {
			os.Exit(exitNoRoom)
		}
	}
	check()
	go func() {
		for range time.Tick(10 * time.Millisecond) {
			check()
		}
	}()
}

// A parent is the parser.Catalog of the parent process.
type parent struct {
	mu      sync.Mutex // held from a question to its answer
	out     *bufio.Writer
	to      *gob.Encoder
	answers chan answer
}

func (p *parent) ask(q question) []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	exitOn(p.to.Encode(message{Question: &q}))
	exitOn(p.out.Flush())
	a := <-p.answers
	if a.Known && a.Names == nil {
		return []string{}
	}
	return a.Names
}

// Columns implements parser.Catalog.
func (p *parent) Columns(ref task.Ref) []string { return p.ask(question{Ref: ref}) }

// Tables implements parser.Catalog.
func (p *parent) Tables(namespace string) []string {
	return p.ask(question{Tables: true, Ref: task.Ref{Namespace: namespace}})
}
