package log

import (
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
)

func TestAClosedLogOnlyKeepsWhatWasNotTrimmed(t *testing.T) {
	const entries, kept, entryBytes = 100, 3, 100_000
	fs, random := vfs.NewMem(), rand.NewChaCha8([32]byte{})
	l := open(t, fs)
	var last []graph.Delta
	for i := range entries {
		last = event("job")
		last[0].Observed[0].Facets = make([]byte, entryBytes)
		_, _ = random.Read(last[0].Observed[0].Facets)
		state := l.BeginBeside()
		state.Set("count", []byte{byte(i)})
		if _, err := l.AppendDelivery(t.Context(), Delivery{Events: [][]graph.Delta{last}, State: state}); err != nil {
			t.Fatal(err)
		}
	}
	if err := l.Trim(entries - kept); err != nil {
		t.Fatal(err)
	}
	closed(t, l)

	names, err := fs.List("log")
	if err != nil {
		t.Fatal(err)
	}
	var size int64
	for _, name := range names {
		info, err := fs.Stat(fs.PathJoin("log", name))
		if err != nil {
			t.Fatal(err)
		}
		size += info.Size()
	}
	if size > entries*entryBytes/3 {
		t.Errorf("the files %v have %d bytes for %d entries of %d", names, size, kept, entryBytes)
	}

	// The other entries and the state are still there.
	l = open(t, fs)
	got, err := l.Read(t.Context(), entries-kept+1, entries, 1<<30)
	if err != nil || len(got) != kept || stored(got[kept-1].Deltas) != stored(last) {
		t.Errorf("read %d entries, %v; want the last %d", len(got), err, kept)
	}
	if count := l.BeginBeside().Get("count"); len(count) != 1 || count[0] != entries-1 {
		t.Errorf("the state has the count %v", count)
	}
}
