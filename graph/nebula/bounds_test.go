package nebula

import (
	"testing"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
)

func TestRedoLogIsBounded(t *testing.T) {
	const limit = 16 << 10
	p, h := openOnFakeServer(t, modes["neither"], func(o *Options) { o.RedoBytes = limit }), graphtest.NewHistory(1)
	for range 50 {
		feed(t, h, p.store, 1)
	}
	var stored redoLog
	must(t, stored.load(p.store.e.dir, privateRedo))
	if n := len(stored.batches); stored.bytes > limit || n < 2 || n >= int(p.store.e.last) {
		t.Errorf("%d of %d batches are kept, with %d bytes", n, p.store.e.last, stored.bytes)
	}
}

func TestCopiesAreBounded(t *testing.T) {
	p := openOnFakeServer(t, modes["topology"], func(o *Options) { o.Local.FactsBytes = 1 })
	var ids []graph.ID
	deltas := hubReaders(400)
	for _, d := range deltas {
		ids = append(ids, d.Content.Writes[0].Name.ID())
	}
	graphtest.Feed(t, p.store, deltas...)
	// isCopied reads nodes, and reports whether that has needed no row of the space.
	isCopied := func(ids []graph.ID) bool {
		t.Helper()
		must(t, p.store.e.dir.Tidy(t.Context())) // views see the copies that were made before their batch
		before, found := p.store.Counts().Rows, 0
		v, err := p.store.View(t.Context(), view.At{})
		must(t, err)
		_, err = v.Nodes(t.Context(), ids, view.WantColumns, func(view.Node) error {
			found++
			return nil
		})
		must(t, v.Close())
		if err != nil || found != len(ids) {
			t.Fatalf("found %d of %d nodes: %v", found, len(ids), err)
		}
		return p.store.Counts().Rows == before
	}
	if !isCopied(ids) {
		t.Fatal("without a limit, not all names have a copy")
	}

	p.opts.Local.CopyBytes = 8 << 10
	p.Reopen(t, 0)
	if isCopied(ids[:10]) {
		t.Error("the copies stay although they exceed the new limit")
	}
	if !isCopied(ids[:10]) {
		t.Error("what was read has no copy")
	}
	for i := 10; i < len(ids); i += 10 {
		isCopied(ids[i : i+10])
	}
	if isCopied(ids[:10]) {
		t.Error("the first copies stay although later ones exceed the limit")
	}
}
