package plan

import (
	"errors"
	"fmt"
	"reflect"
	"testing"

	"headwater/graph"
)

func TestEdits(t *testing.T) {
	table := func(n int) graph.ID {
		return graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: fmt.Sprint(n)}.ID()
	}
	job := graph.Key{Subject: graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: "load"}.ID(), Origin: "task"}

	t.Run("has_only_the_flows_that_differ", func(t *testing.T) {
		from := table(1).Column("a")
		id := func(b byte) graph.ID { return graph.ID{1<<6 | b} }
		kept, gone, changed := graph.Target{ID: id(1)}, graph.Target{ID: id(2)}, graph.Target{ID: id(3), Kinds: graph.Join}
		var got Edits
		if err := got.UnmarshalBinary(EncodeEdits([]Change{{Key: job, Flows: []FlowEdit{
			{graph.Row{Layer: graph.ColumnLayer, Node: from}, []graph.Target{kept, changed}, []graph.Target{kept, gone, {ID: id(3)}}},
			{graph.Row{Layer: graph.ColumnLayer, Dir: graph.Upstream, Node: gone.ID}, nil, []graph.Target{{ID: from}}},
		}}})); err != nil {
			t.Fatal(err)
		}
		want := Edits{Nodes: []graph.ID{job.Subject}, Flows: []EditedFlow{
			{job, graph.ColumnLayer, from, gone, true}, {job, graph.ColumnLayer, from, changed, false},
		}}
		if !reflect.DeepEqual(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	})

	// It has more data stores than the cache of IDs has slots, and data stores that follow their own columns.
	want := Edits{Aliases: []EditedAlias{{From: table(1)}, {table(2), table(3)}}, Schemas: []EditedSchema{{table(4), 1e18}}}
	for i := range 300 {
		by := graph.Key{Subject: job.Subject, Origin: fmt.Sprint("origin", i/7)}
		want.Nodes = append(want.Nodes, table(i%100))
		want.Flows = append(want.Flows,
			EditedFlow{by, graph.ColumnLayer, table(i).Column("a"), graph.Target{ID: table(i / 2).Column("b"), Kinds: graph.Other}, i%2 == 0},
			EditedFlow{by, graph.TableLayer, table(i), graph.Target{ID: job.Subject.Hub("task"), Coarse: true}, false},
			EditedFlow{by, graph.UseLayer, table(i), graph.Target{ID: job.Subject}, false})
	}
	encoded, _ := want.MarshalBinary()
	t.Run("round_trip", func(t *testing.T) {
		var got Edits
		if err := got.UnmarshalBinary(encoded); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("the decoded edits differ: %v", err)
		}
	})
	t.Run("refuses_damage", func(t *testing.T) {
		for _, b := range [][]byte{nil, encoded[:1], encoded[:100], encoded[:len(encoded)-1], append([]byte{editsVersion + 1}, encoded[1:]...)} {
			if err := new(Edits).UnmarshalBinary(b); !errors.Is(err, graph.ErrFormat) {
				t.Errorf("%d bytes: %v", len(b), err)
			}
		}
	})
}
