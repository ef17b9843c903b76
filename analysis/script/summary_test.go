package script

import (
	"fmt"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/analysis/internal/jobtest"
	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
)

func TestSummariesFollowTheJob(t *testing.T) {
	const plain = "INSERT INTO dst SELECT updated_at FROM src"
	steps := []struct {
		sql               string
		isUsual, isOpaque bool
	}{
		{plain, true, false},
		{plain + " WHERE ${condition}", false, true},
		{plain + " WHERE id > 1", true, false},
		{plain + "; DELETE FROM dst WHERE id < 0", false, false},
		{"UPDATE dst SET a = 1 WHERE id < 0", false, false},
	}
	deriver := jobtest.New(t).Deriver
	// In the second store, the same job passes through the same versions with other SQL.
	for skipped := range 2 {
		store, err := pebble.Open("graph", pebble.Options{Region: "local", FS: vfs.NewMem()})
		if err != nil {
			t.Fatal(err)
		}
		defer store.Close()
		for i, step := range steps[skipped:] {
			d := graph.Delta{Subject: jobtest.Job("job"), Origin: "task", Time: int64(i + 1)}
			d.Content = graph.Content{SQL: step.sql, Dialect: "spark"}
			graphtest.Feed(t, store, d)
			v, err := store.View(t.Context(), view.At{})
			if err != nil {
				t.Fatal(err)
			}
			defer v.Close()
			for _, isRepeated := range []bool{false, true} {
				l := NewLoader(view.JoinJobs(v), deriver)
				loadErr := l.LoadUnusual(t.Context(), []graph.ID{job})
				why, err := l.Opaque(t.Context(), job)
				got := fmt.Sprint(l.Text(job) == "", why != "", loadErr, err)
				if want := fmt.Sprint(step.isUsual && isRepeated, step.isOpaque, nil, nil); got != want {
					t.Errorf("%s, repeated %t: skipped and opaque are %s, want %s", step.sql, isRepeated, got, want)
				}
				if s, err := l.Script(t.Context(), job); err != nil || s.Text != step.sql {
					t.Errorf("%s: the script cannot be loaded afterwards: %v", step.sql, err)
				}
			}
		}
	}
}
