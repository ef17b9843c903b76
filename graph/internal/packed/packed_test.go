package packed

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"

	"headwater/graph"
)

func randomID(r *rand.Rand) graph.ID {
	n := graph.Name{Kind: graph.Kind(1 + r.IntN(2)), Namespace: "n", Name: fmt.Sprint(r.IntN(40))}
	return withRandomTail(r, n.ID())
}

func withRandomTail(r *rand.Rand, id graph.ID) graph.ID {
	if r.IntN(2) == 0 {
		return id
	}
	return id.Column(fmt.Sprint(r.IntN(3)))
}

func randomRows(r *rand.Rand) *Rows {
	rows := &Rows{Node: randomID(r).Base(), Subject: randomID(r).Base()}
	rows.Mentioned, rows.Written = r.IntN(2) == 0, r.IntN(4) == 0
	for range r.IntN(6) {
		rows.SetColumn(fmt.Sprint("c", r.IntN(5)), r.IntN(4) > 0)
	}
	for range r.IntN(8) {
		var targets []graph.Target
		for range r.IntN(30) {
			target := graph.Target{ID: randomID(r), Kinds: graph.Kinds(r.Uint32()), Coarse: r.IntN(2) == 0}
			targets = append(targets, target)
		}
		dir := []graph.Direction{graph.Upstream, graph.Downstream}[r.IntN(2)]
		row := graph.Row{Layer: graph.Layer(1 + r.IntN(4)), Dir: dir, Node: withRandomTail(r, rows.Node)}
		rows.SetList(row, targets)
	}
	return rows
}

func TestRowsAreDecodedAsTheyWere(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	var got Rows
	for range 2000 {
		want := randomRows(r)
		got.Reset(want.Node, want.Subject)
		mentions := 0
		for _, side := range Sides {
			row := want.Append(nil, side)
			if row == nil {
				continue
			}
			if err := got.Add(row); err != nil {
				t.Fatal(err)
			}
			if IsMentioned(Reference(row, 7)) {
				mentions++
			}
			_, isReference := Referenced(row)
			if isReference || IsWritten(row) != (want.Written && side == WriterSide) {
				t.Fatalf("side %d has the flags %b", side, row[0])
			}
		}
		describe := func(r *Rows) string { return fmt.Sprint(r.Mentioned, r.Written, r.Columns, r.Lists) }
		if describe(&got) != describe(want) || mentions > 1 || (mentions == 1) != want.Mentioned {
			t.Fatalf("got %s with %d mentions\nwant %s", describe(&got), mentions, describe(want))
		}
	}
}

// Stores keep these bytes for ever.
func TestFormat(t *testing.T) {
	table, job, other := graph.ID{0x40, 15: 1}, graph.ID{0x80, 15: 2}, graph.ID{0x41, 15: 3}
	column, same := table, other
	column[23], same[23] = 9, 9
	rows := Rows{Node: table, Subject: job, Mentioned: true, Columns: []string{"id"}}
	rows.SetList(graph.Row{Layer: graph.UseLayer, Dir: graph.Downstream, Node: table}, []graph.Target{{ID: job}})
	copies := []graph.Target{{ID: same, Kinds: 1}}
	rows.SetList(graph.Row{Layer: graph.ColumnLayer, Dir: graph.Downstream, Node: column}, copies)
	const want = "0d 01026964 12000000000000000901 534100000000000000000000000000000301 0301 0200"
	row := rows.Append(nil, ReaderSide)
	got := fmt.Sprintf("%x %x %x %x %x %x", row[:1], row[1:5], row[5:15], row[15:33], row[33:35], row[35:])
	if got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	if row := rows.Append(nil, WriterSide); row != nil {
		t.Errorf("a reader has the row %x of a writer", row)
	}
}

func TestDamagedRowsAreRefused(t *testing.T) {
	r, refused := rand.New(rand.NewPCG(3, 4)), 0
	for range 2000 {
		row := randomRows(r).Append(nil, ReaderSide)
		switch err := new(Rows).Add(row[:r.IntN(len(row)+1)]); {
		case errors.Is(err, graph.ErrFormat):
			refused++
		case err != nil:
			t.Fatal(err)
		}
	}
	if err := new(Rows).Add(Reference([]byte{0}, 0)); refused < 1500 || !errors.Is(err, graph.ErrFormat) {
		t.Errorf("%d cut rows were refused, and a reference gives %v", refused, err)
	}
}

func TestCountsAddUp(t *testing.T) {
	sum, err := Counts{}.Append("b", 1).Append("a", 1).Append("c", -1).Append("b", -1).Append("a", 2).Sum()
	if want := (Counts{}).Append("a", 3).Append("c", -1); err != nil || !reflect.DeepEqual(sum, want) {
		t.Errorf("got %q and %v, want %q", sum, err, want)
	}
	if _, err := sum[:len(sum)-1].Sum(); !errors.Is(err, graph.ErrFormat) {
		t.Errorf("cut counts: %v", err)
	}
}
