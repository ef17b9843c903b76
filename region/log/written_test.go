package log

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

func TestKeyMustBeSetUnlessItIsDurable(t *testing.T) {
	l, err := Open("log", Options{FS: vfs.NewMem()})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	set := func(when string, want bool) *Txn {
		outer, inner := l.Begin(), l.BeginBeside()
		if got := inner.MustSet("k"); got != want {
			t.Errorf("%s: got %v", when, got)
		}
		inner.Set("k", []byte{1})
		outer.Include(inner)
		return outer
	}
	commit := func(state *Txn) {
		if _, err := l.AppendDelivery(t.Context(), Delivery{State: state}); err != nil {
			t.Fatal(err)
		}
	}

	set("at first", true)
	commit(set("after an abandoned transaction", true))
	deleting := set("after a commit", false)
	deleting.DeleteRange("a", "z")
	commit(deleting)
	commit(set("after a deletion", true))
	if err := l.ApplyState(appendChange(nil, opDeleteRange, "", "")); err != nil {
		t.Fatal(err)
	}
	set("after a copy", true)
}
