package api

import (
	"bytes"
	"testing"

	"github.com/99designs/gqlgen/graphql"
	"pgregory.net/rapid"

	"headwater/graph"
	"headwater/graph/view"
)

func FuzzWriteString(f *testing.F) {
	for _, s := range []string{"", "plain", "eight ch", "a \"quote\"", `back\slash at the end\`, "\t\r\n\x00\x1f\x7f",
		"é世\u2028", "\xff\xfe not UTF-8", "12345678\x01", "1234567\"", "<&>"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		var want bytes.Buffer
		graphql.MarshalString(s).MarshalGQL(&want)
		w := &jsonWriter{}
		w.string(s)
		if !bytes.Equal(w.buf, want.Bytes()) {
			t.Errorf("got %s, want %s", w.buf, want.Bytes())
		}
	})
}

func TestIsPlainFindsEachByteAnywhere(t *testing.T) {
	for _, filler := range []string{" ", "!", "#", "]", "\x80", "\xff"} {
		for length := 1; length <= 25; length++ {
			for at := range length {
				for c := range 256 {
					s := bytes.Repeat([]byte(filler), length)
					s[at] = byte(c)
					if want := c >= ' ' && c != '"' && c != '\\'; isPlain(string(s)) != want {
						t.Fatalf("isPlain(%q) is not %t", s, want)
					}
				}
			}
		}
	}
}

func TestWriteID(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		id := NodeID{asOf: rapid.SampledFrom([]string{"", "2026-03-01T12:00:00Z"}).Draw(t, "as of")}
		copy(id.ID[:], rapid.SliceOfN(rapid.Byte(), len(id.ID), len(id.ID)).Draw(t, "id"))
		w := &jsonWriter{}
		if w.id(id); string(w.buf) != `"`+id.String()+`"` {
			t.Fatalf("got %s, want %q", w.buf, id)
		}
	})
}

func TestNullableAbsorbsFailure(t *testing.T) {
	w := &jsonWriter{}
	w.raw("[")
	w.nullable(func() {
		w.raw(`{"a":`)
		w.failed = true
	})
	if string(w.buf) != "[null" || w.failed {
		t.Errorf("got %s, failed %v", w.buf, w.failed)
	}
	w.failed = true
	if w.nullable(func() { w.raw(`,1`) }); string(w.buf) != "[null,1" || !w.failed {
		t.Errorf("got %s, failed %v", w.buf, w.failed)
	}
}

func TestNodeTable(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		f, want := newNodeTable(rapid.IntRange(0, 9).Draw(t, "room")), map[graph.ID]*view.Node{}
		id := func(label string) graph.ID {
			return sales.Of(string(rune('a' + rapid.IntRange(0, 40).Draw(t, label)))).ID()
		}
		for range rapid.IntRange(0, 60).Draw(t, "nodes") {
			n := &view.Node{ID: id("put")}
			f.put(n)
			want[n.ID] = n
		}
		if len(f.nodes) != len(want) {
			t.Fatalf("%d nodes, want %d", len(f.nodes), len(want))
		}
		for range 20 {
			if id := id("get"); f.get(id) != want[id] {
				t.Fatalf("got %p of %s, want %p", f.get(id), id, want[id])
			}
		}
	})
	if (&nodeTable{}).get(sales.ID()) != nil {
		t.Error("the zero value contains a node")
	}
}

func TestArena(t *testing.T) {
	var arena arena[int]
	for range 3 {
		a, b := append(arena.alloc(2), 1, 2), append(arena.alloc(3), 3, 4, 5)
		a = append(a, 9) // beyond its capacity
		if c := arena.alloc(1); len(c) != 0 || cap(c) < 1 || a[0] != 1 || b[0] != 3 || b[2] != 5 {
			t.Fatalf("slices overlap: a %v, b %v, c %v", a, b, c)
		}
		arena.reset(100)
	}
	if len(arena.all) != 6 {
		t.Errorf("the array has %d elements, want 6", len(arena.all))
	}
	arena.alloc(101)
	if arena.reset(100); len(arena.all) != 6 {
		t.Errorf("the array has grown beyond the limit, to %d elements", len(arena.all))
	}
}
