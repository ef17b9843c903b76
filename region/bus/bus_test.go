package bus

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/testkit/graphtest"
)

func table(namespace, name string) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: namespace, Name: name}
}

var text = rapid.StringOfN(rapid.RuneFrom([]rune("ab./é")), 0, 6, -1)

var entryGenerator = rapid.Custom(func(t *rapid.T) Entry {
	e := Entry{
		Epoch: text.Draw(t, "epoch"), Sequence: rapid.Uint64().Draw(t, "sequence"),
		Hash: rapid.Uint64().Draw(t, "hash"),
		Mark: graph.Mark{Position: rapid.Uint64().Draw(t, "position"), Revision: rapid.Uint64().Draw(t, "revision")},
		At:   rapid.Int64().Draw(t, "at"), Heartbeat: rapid.Bool().Draw(t, "heartbeat"),
	}
	for range rapid.IntRange(0, 4).Draw(t, "names") {
		e.Names = append(e.Names, table(text.Draw(t, "namespace"), text.Draw(t, "name")))
	}
	for range rapid.IntRange(0, 4).Draw(t, "touched") {
		e.Touched = append(e.Touched, rapid.Uint64().Draw(t, "id"))
	}
	return e
})

func TestEntryCodec(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		e := entryGenerator.Draw(t, "entry")
		b := AppendEntry([]byte("before"), &e)[len("before"):]
		got, err := DecodeEntry(b)
		if diff := cmp.Diff(e, got); err != nil || diff != "" {
			t.Fatalf("%v\n%s", err, diff)
		}
		cut := rapid.IntRange(0, len(b)-1).Draw(t, "cut")
		if _, err := DecodeEntry(b[:cut]); !errors.Is(err, ErrFormat) {
			t.Fatalf("truncated to %d of %d bytes: %v, want ErrFormat", cut, len(b), err)
		}
		if _, err := DecodeEntry(append(b, 0)); !errors.Is(err, ErrFormat) {
			t.Fatalf("with a trailing byte: %v, want ErrFormat", err)
		}
	})
}

func FuzzDecodeEntry(f *testing.F) {
	e := Entry{Epoch: "x", Sequence: 3, Hash: 4, At: 5, Names: []graph.Name{table("ns", "n")}, Touched: []uint64{7, 8}}
	f.Add(AppendEntry(nil, &e))
	f.Add(AppendEntry(nil, &Entry{Heartbeat: true}))
	f.Fuzz(func(t *testing.T, b []byte) {
		e, err := DecodeEntry(b)
		if err != nil {
			return
		}
		again, err := DecodeEntry(AppendEntry(nil, &e))
		if diff := cmp.Diff(e, again); err != nil || diff != "" {
			t.Errorf("%v\n%s", err, diff)
		}
		if names, err := DecodeNames(AppendNames(nil, e.Names)); err != nil || !slices.Equal(names, e.Names) {
			t.Errorf("%v: names %v, want %v", err, names, e.Names)
		}
	})
}

func TestHashCoversEntryAndPrevious(t *testing.T) {
	base := Entry{Epoch: "x", Sequence: 3, Mark: graph.Mark{Position: 9, Revision: 4}, At: 5,
		Names: []graph.Name{table("ns", "n")}, Touched: []uint64{7}}
	base.Hash = base.HashAfter(1)
	if !verifyHash(AppendEntry(nil, &base), 1) || verifyHash(AppendEntry(nil, &base), 2) || verifyHash(nil, 0) {
		t.Error("verifyHash accepts a wrong hash or rejects the right one")
	}
	seen := map[uint64]string{base.Hash: "base", base.HashAfter(2): "another previous hash"}
	for what, edit := range map[string]func(*Entry){
		"epoch":    func(e *Entry) { e.Epoch = "y" },
		"sequence": func(e *Entry) { e.Sequence++ },
		"position": func(e *Entry) { e.Mark.Position++ },
		"revision": func(e *Entry) { e.Mark.Revision++ },
		"at":       func(e *Entry) { e.At++ },
		"names":    func(e *Entry) { e.Names = nil },
		"touched":  func(e *Entry) { e.Touched = []uint64{8} },
	} {
		e := base
		edit(&e)
		if other, ok := seen[e.HashAfter(1)]; ok {
			t.Errorf("with another %s the hash is that of %s", what, other)
		}
		seen[e.HashAfter(1)] = what
	}
}

func TestNewEntry(t *testing.T) {
	a, b, hive := table("pg", "a"), table("pg", "b"), table("hive://m", "t")
	job := graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "jobs", Name: "j"}
	changes := []plan.Change{
		{Key: graph.Key{Subject: job.ID()}, PutParts: map[uint64][]byte{1: nil}}, // not visible
		{Key: graph.Key{Subject: job.ID()}, Names: []graph.Name{job, b, b.Of("x"), a},
			Flows: []plan.FlowEdit{{Row: graph.Row{Node: a.Of("x").ID()}}}},
		{Key: graph.Key{Subject: job.ID()}, Names: []graph.Name{hive, a},
			Facts: []plan.FactsEdit{{Node: a.ID()}, {Node: hive.ID()}}},
	}
	previous := Cursor{Epoch: "x", Sequence: 4, Hash: 5}
	e, stored := NewEntry(previous, graph.Mark{Position: 8, Revision: 2}, 77, changes)
	want := Entry{Epoch: "x", Sequence: 5, Mark: graph.Mark{Position: 8, Revision: 2}, At: 77,
		Names:   []graph.Name{hive, a, b},
		Touched: []uint64{ShortID(job.ID()), ShortID(a.ID()), ShortID(hive.ID())}}
	slices.Sort(want.Touched)
	want.Hash = want.HashAfter(5)
	if diff := cmp.Diff(want, e); diff != "" {
		t.Error(diff)
	}
	if !bytes.Equal(stored.Value, AppendEntry(nil, &e)) || stored.Sequence != 5 {
		t.Errorf("it is stored as %d, %x", stored.Sequence, stored.Value)
	}
	if v := Check(previous, &e, true); v != Next {
		t.Errorf("Check returned %s, want next", v)
	}
}

func TestCheck(t *testing.T) {
	after := func(c Cursor, position uint64) Entry {
		e, _ := NewEntry(c, graph.Mark{Position: position, Revision: position}, 0, nil)
		return e
	}
	first := after(Cursor{Epoch: "x"}, 1)
	second := after(first.Cursor(), 2)
	fork := after(first.Cursor(), 3)
	third := after(second.Cursor(), 4)
	foreign := after(Cursor{Epoch: "y", Sequence: 2, Hash: second.Hash}, 5)
	heartbeat := second
	heartbeat.Heartbeat, heartbeat.Mark.Position = true, 9
	start := Entry{Heartbeat: true}
	for _, c := range []struct {
		at       Cursor
		e        Entry
		allNames bool
		want     Verdict
	}{
		{Cursor{}, first, true, Next},
		{Cursor{}, second, true, Gap},
		{Cursor{}, start, true, Heartbeat},
		{Cursor{}, heartbeat, true, Gap},
		{first.Cursor(), first, true, Duplicate},
		{first.Cursor(), second, true, Next},
		{first.Cursor(), third, true, Gap},
		{first.Cursor(), start, true, Heartbeat},
		{second.Cursor(), first, true, Duplicate},
		{second.Cursor(), heartbeat, true, Heartbeat},
		{third.Cursor(), heartbeat, true, Heartbeat},
		{second.Cursor(), fork, false, Diverged},
		{fork.Cursor(), third, true, Diverged},
		{fork.Cursor(), third, false, Next}, // without all names the hash is not verified
		{second.Cursor(), foreign, false, Diverged},
	} {
		if got := Check(c.at, &c.e, c.allNames); got != c.want {
			t.Errorf("at %s, entry %s (all names: %v): %s, want %s", c.at, c.e.Cursor(), c.allNames, got, c.want)
		}
	}
}

func TestMatcher(t *testing.T) {
	namespaces := []string{"pg", "s3", "hive://m"}
	name := rapid.StringOfN(rapid.RuneFrom([]rune("aAb")), 0, 5, -1)
	qualified := rapid.Custom(func(t *rapid.T) QualifiedName {
		return QualifiedName{rapid.SampledFrom(namespaces).Draw(t, "namespace"), name.Draw(t, "name")}
	})
	rapid.Check(t, func(t *rapid.T) {
		f := Filter{Prefixes: rapid.SliceOfN(qualified, 0, 8).Draw(t, "prefixes"),
			Names: rapid.SliceOfN(qualified, 0, 4).Draw(t, "names")}
		if rapid.Bool().Draw(t, "a namespace") {
			f.Namespaces = []string{"s3"}
		}
		matcher := f.Matcher()
		for range 20 {
			p := qualified.Draw(t, "name")
			fold := func(p QualifiedName) string {
				if p.Namespace == "hive://m" {
					return strings.ToLower(p.Name)
				}
				return p.Name
			}
			want := slices.Contains(f.Namespaces, p.Namespace)
			for _, q := range f.Names {
				want = want || q.Namespace == p.Namespace && fold(q) == fold(p)
			}
			for _, q := range f.Prefixes {
				want = want || q.Namespace == p.Namespace && strings.HasPrefix(fold(p), fold(q))
			}
			if got := matcher.Match(table(p.Namespace, p.Name)); got != want {
				t.Fatalf("%+v matches %+v: %v, want %v", f, p, got, want)
			}
		}
	})
}

// storedEntries returns a store with n entries, and the entries.
func storedEntries(t *testing.T, n int) (*graphtest.Model, []Entry) {
	t.Helper()
	m := graphtest.NewModel("eu")
	c := Cursor{Epoch: "x"}
	var entries []Entry
	for i := range n {
		mark := graph.Mark{Position: uint64(i + 1), Revision: uint64(i + 1)}
		e, stored := NewEntry(c, mark, 0, []plan.Change{{History: true,
			Names: []graph.Name{table("pg", fmt.Sprint(i))}}})
		c = e.Cursor()
		if err := m.Apply(context.Background(), plan.Batch{Mark: mark,
			Stream: []plan.StreamEntry{stored}}); err != nil {
			t.Fatal(err)
		}
		entries = append(entries, e)
	}
	return m, entries
}

func TestReadAfter(t *testing.T) {
	ctx := context.Background()
	m, entries := storedEntries(t, 3000)
	newest, err := LastCursor(ctx, m)
	if err != nil || newest != entries[2999].Cursor() {
		t.Fatalf("newest %s, %v, want %s", newest, err, entries[2999].Cursor())
	}
	if err := m.TrimStream(ctx, 100); err != nil {
		t.Fatal(err)
	}
	head := Head{Cursor: entries[2499].Cursor()} // later entries are stored, but not visible yet
	var got []Entry
	for c := entries[99].Cursor(); ; c = got[len(got)-1].Cursor() {
		part, err := ReadAfter(ctx, m, c, head)
		if err != nil {
			t.Fatal(err)
		}
		if len(part) == 0 {
			break
		}
		got = append(got, part...)
	}
	if diff := cmp.Diff(entries[100:2500], got); diff != "" {
		t.Errorf("%.1000s", diff)
	}
	with := func(i int, edit func(*Cursor)) Cursor {
		c := entries[i].Cursor()
		edit(&c)
		return c
	}
	for _, c := range []struct {
		at   Cursor
		want error
	}{
		{Cursor{}, ErrExpired},
		{entries[98].Cursor(), ErrExpired},
		{entries[2500].Cursor(), ErrDiverged},
		{with(99, func(c *Cursor) { c.Hash++ }), ErrDiverged},
		{with(200, func(c *Cursor) { c.Hash++ }), ErrDiverged},
		{with(200, func(c *Cursor) { c.Epoch = "y" }), ErrDiverged},
		{with(2499, func(c *Cursor) { c.Hash++ }), ErrDiverged},
	} {
		_, err := ReadAfter(ctx, m, c.at, head)
		want := &CursorError{Reason: c.want, Cursor: c.at, Oldest: 101, Newest: head.Cursor}
		var got *CursorError
		if !errors.As(err, &got) || *got != *want {
			t.Errorf("after %s: %v, want %v", c.at, err, want)
		}
	}
}

func TestCursorErrorText(t *testing.T) {
	c := Cursor{Epoch: "x", Sequence: 1041, Hash: 7}
	for want, err := range map[string]CursorError{
		"requested entry 1042 is older than the oldest retained one (5310): take a snapshot": {Reason: ErrExpired,
			Oldest: 5310},
		"requested entry 1042 is no longer retained: take a snapshot": {Reason: ErrExpired},
		"cursor x/1041#0000000000000007 is not part of the stream, which is at the start: take a snapshot": {
			Reason: ErrDiverged, Oldest: 1},
	} {
		err.Cursor = c
		if err.Error() != want {
			t.Errorf("got  %s\nwant %s", err.Error(), want)
		}
	}
}

func BenchmarkEntry(b *testing.B) {
	var names []graph.Name
	var touched []uint64
	for i := range 4 {
		n := table("hive://metastore.example:9083", fmt.Sprintf("mart.daily_revenue_%d", i))
		names, touched = append(names, n), append(touched, ShortID(n.ID()))
	}
	e := Entry{Epoch: NewEpoch(), Sequence: 1_000_000, Mark: graph.Mark{Position: 5_000_000, Revision: 2_000_000},
		At: 1_790_000_000_000_000_000, Names: names, Touched: touched}
	for name, names := range map[string][]graph.Name{"names=4": names, "names=0": nil} {
		e := e
		e.Names = names
		stored := e.encode(1)
		b.Run(name+"/make", func(b *testing.B) {
			for b.Loop() {
				stored = e.encode(e.Hash)
			}
			b.ReportMetric(float64(len(stored)), "B/entry")
		})
		b.Run(name+"/decode", func(b *testing.B) {
			for b.Loop() {
				if _, err := DecodeEntry(stored); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
