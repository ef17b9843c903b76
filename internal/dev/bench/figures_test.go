package main

import (
	"strings"
	"testing"
)

const released = `queries: GraphQL queries per second over HTTP, 5 ms or less
          64 queries with 204 nodes and 301 edges on average
  ok      IDs: 2000 (1900 2000 2100) queries/s; p50 3.00 ms, p99 8.00 ms (required: at least 1500)
  MISSED  new events applied: 8000 (8000)/s (required: at least 10,000)
          10000 tasks: 1.00 s
          100000 tasks: 7.00 s
          IDs, per operation: CPU 300 µs, 40 allocations, 2.5 KB
`

func TestCompareFigures(t *testing.T) {
	for _, c := range []struct{ name, old, now, want string }{
		{"equal", "", "", ""},
		{"a small loss", "2000 (", "1850 (", ""},
		{"a gain", "8.00 ms", "4.00 ms", ""},
		{"a count is no figure", "204 nodes", "100 nodes", ""},
		{"a lower rate", "2000 (", "1700 (", "IDs: # queries/s: 1700 (1700) against 2000 (2000), ratio 0.85"},
		{"a rate without a noun", "8000 (", "7000 (", "new events applied: #/s: 7000"},
		{"a longer time", "8.00 ms", "9.00 ms", "p99 # ms: 9 (9) against 8 (8), ratio 1.12"},
		{"the second size", "7.00 s", "9.00 s", "# tasks: # s [2]: 9"},
		{"more allocations", "40 allocations", "50 allocations", "CPU # µs, # allocations: 50"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var before, now figures
			before.read(released)
			now.read(strings.Replace(released, c.old, c.now, 1))
			var out strings.Builder
			r := &suite{Options: Options{Out: &out}}
			if n := r.compareFigures(before, now); n < 6 || (r.missed == 1) != (c.want != "") || !strings.Contains(out.String(), c.want) {
				t.Errorf("%d compared, %d missed, want %q:\n%s", n, r.missed, c.want, &out)
			}
		})
	}
}

func TestCompareDigests(t *testing.T) {
	for _, c := range []struct {
		other  []any
		missed int
	}{{[]any{"b", "a"}, 0}, {[]any{"a"}, 1}, {[]any{"a", "b", "b"}, 1}} {
		var out strings.Builder
		r := &suite{Options: Options{Out: &out}}
		r.reportAnswers("IDs", map[string]any{"nodes": []any{"a", "b"}})
		r.reportAnswers("IDs", map[string]any{"nodes": c.other})
		if r.compareDigests(out.String()); r.checks != 1 || r.missed != c.missed {
			t.Errorf("%v: %d missed, want %d:\n%s", c.other, r.missed, c.missed, &out)
		}
	}
}
