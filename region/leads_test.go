package region

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/region/log"
)

func TestDoubtfulJobsAreFoundWithoutTheirList(t *testing.T) {
	fs := vfs.NewMem()
	r := start(t, fs, "data", Options{})
	doubtful := job("load", 1, "a", "b")
	doubtful.Content.Facts.Tags = []graph.Tag{{Name: "lineage-incomplete", Value: "unknown statement"}}
	receipt, err := r.node.Append(t.Context(), [][]graph.Delta{{doubtful}, {job("copy", 1, "b", "c")}})
	if err != nil || r.node.WaitApplied(t.Context(), receipt) != nil {
		t.Fatal(err)
	}
	r.stop()

	// So it is after a crash, and in the folder of an earlier release.
	l, err := log.Open("data/log", log.Options{FS: fs, Log: quietLog})
	if err != nil || l.SetMeta("indexes", []byte("another position")) != nil || l.Close() != nil {
		t.Fatal(err)
	}
	node := start(t, fs, "data", Options{}).node
	k := node.Doubts(t.Context())
	for len(k.Always) > 0 && t.Context().Err() == nil {
		k = node.Doubts(t.Context())
	}
	if leads := k.Parts[0].Leads; len(leads) != 1 || leads[0].Job != doubtful.Subject.ID() || leads[0].Reason != "unknown statement" {
		t.Errorf("got %+v, want the job load", leads)
	}
}
