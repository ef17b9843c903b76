package tags

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/graph/view"
)

func TestTagsFollowFields(t *testing.T) {
	column := func(name string) graph.Name {
		store, path, _ := strings.Cut(name, "#")
		return table(store).Of(path)
	}
	job := func(from, to string, kinds graph.Kinds) graph.Delta {
		d := copies(to, "", column(to).Name)
		d.Content.Writes[0].Lineage.Columns[0] = graph.ColumnLineage{
			Column: column(to).Column, Inputs: []graph.Source{{Name: column(from), Kinds: kinds}},
		}
		return d
	}
	// A question mark means that the tag is only possible.
	for tagged, want := range map[string]string{
		"member.email":          "b#buyer.email c#address d#blob e#part? f#x.email f#x.old.email f#x.old.old.old",
		"member._element.email": "b#buyer.email c#address d#blob e#part? f#x.email f#x.old.email f#x.old.old.old",
		"member":                "b#buyer c#address c#town d#blob e#part? f#x f#x.old.old.old",
	} {
		x := propagated(t, MaxMarks, described("a", []graph.Tag{{Name: "pii", Column: tagged}}, "member"),
			job("a#member", "b#buyer", graph.Identity),
			job("b#buyer.email", "c#address", graph.Identity), job("b#buyer.city", "c#town", graph.Identity),
			job("b#buyer", "d#blob", graph.Transformation), job("d#blob.part", "e#part", graph.Identity),
			job("b#buyer", "f#x", graph.Identity), job("f#x", "f#x.old", graph.Identity))
		var got []string
		for name := range strings.FieldsSeq(
			"b#buyer b#buyer.email c#address c#town d#blob e#part f#x f#x.email f#x.old.email f#x.old.old.old") {
			if m := x.Find(column(name).ID(), "pii"); m != nil {
				got = append(got, name+map[bool]string{true: "?"}[m.Possible])
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("a tag on %s reaches %s, want %s", tagged, got, want)
		}
	}
}

func TestTagsReachWhatTheWalkReaches(t *testing.T) {
	paths := strings.Fields("a a.x a.y a.x.z b b.x b.x.z")
	kinds := []graph.Kinds{graph.Identity, graph.Identity, graph.Transformation, graph.Filter}
	for seed := range uint64(40) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 64))
			column := func(i int) graph.Name { return table(fmt.Sprint(i)).Of(paths[random.IntN(len(paths))]) }
			root := column(0)
			deltas := []graph.Delta{described(root.Name, []graph.Tag{{Name: "pii", Column: root.Column}}, paths...)}
			for i := range 30 {
				from, to := column(i%5), column(i%5+1)
				source := graph.Source{Name: from, Kinds: kinds[random.IntN(len(kinds))], KeepsFields: i%7 == 0}
				d := copies(fmt.Sprint(i), "", to.Name)
				d.Content.Writes[0].Lineage.Columns[0] = graph.ColumnLineage{
					Column: to.Column, Inputs: []graph.Source{source},
				}
				deltas = append(deltas, d)
			}

			v, walked := viewOf(t, deltas...), map[graph.ID]bool{root.ID(): true}
			q := view.FlowQuery{Layer: graph.ColumnLayer, Dir: graph.Downstream, Kinds: graph.DirectKinds, Fields: true}
			for queue := []graph.ID{root.ID()}; len(queue) > 0; queue = queue[1:] {
				_, err := v.Flows(t.Context(), queue[:1:1], q, func(flows []view.Flow) error {
					for _, f := range flows {
						walked[f.To], queue = true, append(queue, f.To)
					}
					return nil
				})
				if err != nil {
					t.Fatal(err)
				}
			}
			tagged := map[graph.ID]bool{}
			for id := range propagated(t, MaxMarks, deltas...).All() {
				tagged[id] = true
			}
			if !maps.Equal(tagged, walked) {
				t.Errorf("the %d tagged columns are not the %d of the walk", len(tagged), len(walked))
			}
		})
	}
}
