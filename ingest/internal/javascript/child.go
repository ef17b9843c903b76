package javascript

import (
	"bytes"
	"encoding/gob"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"github.com/dop251/goja"
	"github.com/dop251/goja/parser"

	"headwater/internal/budget"
)

// argument makes a process the child.
const argument = "__javascript"

func init() {
	if len(os.Args) == 2 && os.Args[1] == argument {
		serve()
		os.Exit(0)
	}
}

// A host is the child's side of the conversation, and the interpreter.
type host struct {
	vm     *goja.Runtime
	to     *gob.Encoder
	from   *gob.Decoder
	failed map[string]string
	// clockReads counts how often scripts have asked for the time.
	clockReads int
}

// serve runs the program that the parent sends.
func serve() {
	time.Local = time.UTC // before any timer runs, since timers read it
	h := &host{vm: goja.New(), to: gob.NewEncoder(os.Stdout), from: gob.NewDecoder(os.Stdin)}
	var r request
	exitOn(h.from.Decode(&r))
	h.failed = r.Failed

	debug.SetMaxStack(budget.JavaScriptStack.Max())
	debug.SetMemoryLimit(int64(budget.JavaScriptMemory.Max()) / 4 * 3) // garbage must not count
	if runtime.GOOS == "linux" {
		// If the machine has less memory than the limit, the kernel should end this process, and not its parent.
		_ = os.WriteFile("/proc/self/oom_score_adj", []byte("1000"), 0)
	}
	go watch()

	// The clock shows the start of the month. So a script gives the same text each day, and one that lists months gives the right ones.
	year, month, _ := time.Now().Date()
	now := time.Date(year, month, 1, 0, 0, 0, 0, time.UTC)
	h.vm.SetTimeSource(func() time.Time {
		h.clockReads++
		return now
	})
	h.vm.SetRandSource(rand.New(rand.NewPCG(1, 1)).Float64)
	h.vm.SetMaxCallStackSize(budget.JavaScriptCalls.Max())
	h.vm.SetParserOptions(parser.WithDisableSourceMaps) // a comment could make the parser open any file

	result, err := h.run(r)
	if _, overflow := errors.AsType[*goja.StackOverflowError](err); overflow {
		exitOn(errors.New(tooManyCalls))
	}
	if err == nil {
		err = budget.JavaScriptResult.Check(len(result))
	}
	if err != nil {
		exitOn(h.to.Encode(message{thrown, err.Error()}))
		return
	}
	exitOn(h.to.Encode(message{returned, result}))
}

func (h *host) run(r request) (string, error) {
	value, err := h.vm.RunScript("main", r.Source)
	if err != nil {
		return "", err
	}
	main, ok := goja.AssertFunction(value)
	if !ok {
		return "", errors.New("the program is no function")
	}
	functions := map[string]any{"read": h.read, "evaluate": h.evaluate, "enter": h.enter, "clockReads": func() int { return h.clockReads }}
	if value, err = main(goja.Undefined(), h.vm.ToValue(functions), h.vm.ToValue(r.Input)); err != nil {
		return "", err
	}
	return value.String(), nil
}

func (h *host) read(file string) (any, error) {
	var a answer
	exitOn(h.to.Encode(message{reading, file}))
	exitOn(h.from.Decode(&a))
	switch {
	case a.Missing:
		return nil, nil
	case a.Error != "":
		return nil, errors.New(a.Error)
	}
	return a.Text, nil
}

func (h *host) evaluate(file, text string) (goja.Value, error) { return h.vm.RunScript(file, text) }

func (h *host) enter(file string) error {
	if reason, ok := h.failed[file]; ok {
		return errors.New(reason)
	}
	exitOn(h.to.Encode(message{entering, file}))
	return nil
}

// watch ends the process when it has too much memory, or when its parent is gone.
func watch() {
	parent := os.Getppid()
	heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	for range time.Tick(5 * time.Millisecond) {
		metrics.Read(heap)
		if heap[0].Value.Uint64() > uint64(budget.JavaScriptMemory.Max()) {
			exitOn(errors.New(outOfMemory))
		}
		if os.Getppid() != parent {
			os.Exit(1)
		}
	}
}

func exitOn(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// The child writes one of these before it dies. The first two are also the words of Go's runtime.
const (
	outOfMemory   = "out of memory"
	stackOverflow = "stack exceeds"
	tooManyCalls  = "too many calls"
)

// lastWords keeps the beginning of the child's standard error.
type lastWords struct{ text []byte }

func (w *lastWords) Write(b []byte) (int, error) {
	const kept = 1024
	w.text = append(w.text, b[:min(len(b), kept-len(w.text))]...)
	return len(b), nil
}

// cause returns why the child has ended without a result. exit is the error of its process.
func (w *lastWords) cause(exit error) error {
	has := func(words string) bool { return bytes.Contains(w.text, []byte(words)) }
	killed := len(w.text) == 0 && fmt.Sprint(exit) == "signal: killed" // as the kernel does when memory runs out
	switch {
	case has(stackOverflow):
		return &budget.Error{Limit: budget.JavaScriptStack}
	case has(tooManyCalls):
		return &budget.Error{Limit: budget.JavaScriptCalls}
	case has(outOfMemory) || has("out of range") && has("makeslice") || killed:
		return &budget.Error{Limit: budget.JavaScriptMemory}
	}
	first, _, _ := bytes.Cut(w.text, []byte("\n"))
	return fmt.Errorf("%w (%v): %s", errCrash, exit, first)
}

var errCrash = errors.New("has ended the interpreter")
