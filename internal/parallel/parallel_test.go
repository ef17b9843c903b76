package parallel

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestEachIterationRunsOnce(t *testing.T) {
	for _, n := range []int{0, 1, 1000} {
		calls := make([]int, n)
		For(n, func(i int) { calls[i]++ })
		if !slices.Equal(calls, slices.Repeat([]int{1}, n)) {
			t.Errorf("calls of %d iterations: %v", n, calls)
		}
	}
}

func TestTheCallerCanRecoverAPanic(t *testing.T) {
	defer func() {
		got := fmt.Sprint(recover())
		if !strings.Contains(got, "broken") || !strings.Contains(got, "parallel_test.go") {
			t.Errorf("recovered %q, want the message and its stack", got)
		}
	}()
	For(100, func(i int) {
		if i == 7 {
			panic("broken")
		}
	})
}
