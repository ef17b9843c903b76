package javascript

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"testing"
	"time"

	"headwater/internal/budget"
)

// runAll evaluates the files in its input, and returns a line with the value or the exception of each.
const runAll = `(host, input) => JSON.parse(input).map(file => {
	try {
		host.enter(file)
		return String(host.evaluate(file, host.read(file)))
	} catch (e) {
		return e.message
	}
}).join("\n")`

func run(t *testing.T, timeout time.Duration, scripts ...string) ([]string, error) {
	t.Helper()
	files, names := map[string]string{}, []string{}
	for i, script := range scripts {
		names = append(names, fmt.Sprint(i, ".js"))
		files[names[i]] = script
	}
	input, _ := json.Marshal(names)
	p := Program{Source: runAll, Input: string(input), timeout: timeout, Read: func(file string) (string, error) {
		if text, ok := files[file]; ok {
			return text, nil
		}
		return "", fs.ErrNotExist
	}}
	result, err := p.Run(t.Context())
	return strings.Split(result, "\n"), err
}

func TestLimits(t *testing.T) {
	for _, c := range []struct {
		name, script string
		limit        *budget.Limit
	}{
		{"endless loop", `for (;;) try { for (;;); } catch {}`, budget.JavaScriptSeconds},
		{"backtracking", `/^(?=a)(a+)+$/.test("a".repeat(60) + "b")`, budget.JavaScriptSeconds},
		{"recursion", `(function f() { try { f() } catch { f() } })()`, budget.JavaScriptCalls},
		{"nested values", `const a = []; a.push(a); a.flat(Infinity)`, budget.JavaScriptStack},
		{"many allocations", `for (const all = [];;) all.push(new ArrayBuffer(2 ** 26))`, budget.JavaScriptMemory},
		{"one allocation", `const b = new ArrayBuffer(2 ** 30); for (;;);`, budget.JavaScriptMemory},
	} {
		t.Run(c.name, func(t *testing.T) {
			timeout := time.Minute
			if c.limit == budget.JavaScriptSeconds {
				timeout = 2 * time.Second
			}
			got, err := run(t, timeout, "1 + 1", c.script, "2 + 2")
			if want := "2|it exceeds the limit of " + c.limit.String() + "|4"; err != nil || strings.Join(got, "|") != want {
				t.Errorf("got %q, %v; want %q", got, err, want)
			}
		})
	}
}

func TestTooManyFailures(t *testing.T) {
	scripts := make([]string, budget.JavaScriptFailures.Max()+1)
	for i := range scripts {
		scripts[i] = `(function f() { f() })()`
	}
	if _, err := run(t, 0, scripts...); err == nil || !strings.Contains(err.Error(), budget.JavaScriptFailures.String()) {
		t.Errorf("got %v", err)
	}
}

func TestIsolation(t *testing.T) {
	scripts := []string{
		`[typeof require, typeof process, typeof fetch, typeof host].join()`,
		`new Date().toISOString().slice(8) + " " + new Date().getTimezoneOffset()`,
		"1\n//# sourceMappingURL=missing.map",
		`Math.random() + " " + Date.now()`,
	}
	first, err := run(t, 0, scripts...)
	if want := "undefined,undefined,undefined,undefined|01T00:00:00.000Z 0|1"; err != nil || strings.Join(first[:3], "|") != want {
		t.Fatalf("got %q, %v; want %q", first, err, want)
	}
	if second, _ := run(t, 0, scripts...); second[3] != first[3] {
		t.Errorf("one run has %s, and another %s", first[3], second[3])
	}
}

func TestSilentCrashIsNoLackOfMemory(t *testing.T) {
	for signal, isCrash := range map[string]bool{"killed": false, "segmentation fault": true} {
		if err := new(lastWords).cause(errors.New("signal: " + signal)); errors.Is(err, errCrash) != isCrash {
			t.Errorf("%s: got %v", signal, err)
		}
	}
}
