package tags

import (
	"strings"
	"testing"

	"headwater/graph"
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
