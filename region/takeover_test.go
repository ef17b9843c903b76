package region

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"headwater/graph/nebula"
	"headwater/internal/testkit/nebulatest"
)

// A directory that is rebuilt from a space lacks the log, so all jobs are examined again.
func TestTakeOverReadsJobsTogether(t *testing.T) {
	const jobs = 400
	server, err := nebulatest.Start(nebulatest.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	open := func(takeOver bool) *testNode {
		return startOnNebula(t, server, t.TempDir(), nebula.Options{TakeOver: takeOver, NoModel: true}, reconciling())
	}

	former := open(false)
	var lines []string
	for i := range jobs {
		lines = append(lines, fmt.Sprintf("1 j%d: t%d > t%d", i, i, i+1))
	}
	former.append(reportsOf(lines...)...)
	former.settle()
	want := former.answersAbout(jobs + 1)
	former.stop()

	before := server.Statements()
	r := open(true)
	r.settle()
	if n := server.Statements() - before; n > jobs/2 {
		t.Errorf("settling %d jobs took %d statements", jobs, n)
	}
	if diff := cmp.Diff(want, r.answersAbout(jobs+1)); diff != "" {
		t.Errorf("the answers have changed (-before +after):\n%s", diff)
	}
}
