package pebble

import (
	"errors"
	"fmt"
	"log/slog"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/plan"
)

func TestDumpHasNewestEntriesOfStream(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	open := func(forImport bool) *Store {
		s, err := Open("data", Options{Region: "local", FS: vfs.NewMem(), Import: forImport, Log: slog.New(slog.DiscardHandler)})
		must(err)
		t.Cleanup(func() { must(s.Close()) })
		return s
	}
	const older = 5
	from, to, b := open(false), open(true), plan.Batch{Region: "local", Mark: graph.Mark{Position: 1}}
	for i := range uint64(older + dumpedEntries) {
		b.Stream = append(b.Stream, plan.StreamEntry{Sequence: i + 1, Value: []byte("entry"), Edits: fmt.Append(nil, i+1)})
	}
	must(from.Apply(t.Context(), b))
	dump, err := from.Dump()
	must(err)
	must(errors.Join(to.Import(t.Context(), "test", dump.Mark(), dump.Chunks(t.Context())), dump.Close()))

	first, last, err := to.StreamBounds(t.Context())
	if err != nil || first != older+1 || last != older+dumpedEntries {
		t.Fatalf("the copy has the entries %d to %d: %v", first, last, err)
	}
	for sequence, want := range map[uint64]string{older: "", first: fmt.Sprint(first), last: fmt.Sprint(last)} {
		if edits, err := to.Edits(sequence); err != nil || string(edits) != want {
			t.Errorf("the edits of entry %d are %q, want %q: %v", sequence, edits, want, err)
		}
	}
}
