package pebble

import (
	"bytes"
	"io"
	"testing"

	"github.com/klauspost/compress/s2"

	"headwater/graph/view"
	"headwater/internal/synthetic"
	"headwater/internal/testkit/graphtest"
)

func TestCheckpointsAreLoadedWithAndWithoutCompression(t *testing.T) {
	p := openTestStore(t, true).(*testStore)
	platform, feeder := &synthetic.Platform{Tasks: 100, Seed: 1, Region: "local"}, &graphtest.Feeder{Region: "local"}
	for i := range platform.Tasks {
		if err := feeder.Feed(t.Context(), []view.Store{p.store}, platform.Delta(i, 0)); err != nil {
			t.Fatal(err)
		}
	}
	want, _ := p.store.FlowStats()
	p.close(t)
	name := p.fs.PathJoin(testDir, checkpointName)
	compressed := readFile(t, p.fs, name)
	plain, err := io.ReadAll(s2.NewReader(bytes.NewReader(compressed)))
	if err != nil || len(compressed) > len(plain)*2/3 {
		t.Fatalf("%d bytes are stored as %d: %v", len(plain), len(compressed), err)
	}

	files := map[string][]byte{"compressed": compressed, "plain": plain, "cut": compressed[:len(compressed)/2]}
	for what, file := range files {
		p.close(t)
		writeFile(t, p.fs, name, file)
		p.open(t, Options{})
		got, _ := p.store.FlowStats()
		if loaded := p.store.checkpointed == p.store.mark; loaded != (what != "cut") || got.Flows != want.Flows {
			t.Errorf("%s: loaded %t with %d flows, want %d", what, loaded, got.Flows, want.Flows)
		}
	}
}
