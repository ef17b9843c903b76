package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

func TestConcurrentAppliesReportEachChangeOnce(t *testing.T) {
	t.Parallel()
	url, file := serveForTest(t), filepath.Join(t.TempDir(), "catalog.yaml")
	apply := func(text string) string {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		var clients sync.WaitGroup
		printed := make([]string, 4)
		for i := range printed {
			clients.Go(func() {
				code, out, log := runCommand("admin", "apply", "--user", "ann", "--prune", file, "--server", url)
				printed[i] = out + log
				if code != 0 {
					t.Errorf("exit code %d: %s", code, printed[i])
				}
			})
		}
		clients.Wait()
		return strings.Join(printed, "")
	}
	tags := "tags:\n"
	for i := range 30 {
		tags += fmt.Sprintf("  - name: tag%d\n", i)
	}
	if got := apply(tags); strings.Count(got, "add tags") != 30 {
		t.Errorf("adding 30 tags printed:\n%s", got)
	}
	if got := apply("tags: []"); strings.Count(got, "remove tags") != 30 {
		t.Errorf("removing 30 tags printed:\n%s", got)
	}
}
