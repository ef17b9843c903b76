package region

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/internal/kepttags"
)

func TestTagsOutliveWhatIsDropped(t *testing.T) {
	// load writes the table t. A column with a star is tagged, and a star alone tags the table.
	load := func(minute int, columns string) graph.Delta {
		d := job("load", minute, "", "t")
		f := &d.Content.Writes[0].Facts
		for column := range strings.FieldsSeq(columns) {
			column, tagged := strings.CutSuffix(column, "*")
			if column != "" {
				f.Columns = append(f.Columns, graph.Field{Path: column})
			}
			if tagged {
				f.Tags = append(f.Tags, graph.Tag{Name: "pii", Column: column})
			}
		}
		return d
	}
	drop, rename := load(2, ""), job("load", 2, "", "u")
	drop.Content.Writes[0].Lifecycle = graph.LifecycleDrop
	rename.Content.Writes[0].Lifecycle, rename.Content.Writes[0].RenamedFrom = graph.LifecycleRename, table("t")
	described := load(1, "* id")
	described.Subject, described.Run, described.State = table("t"), "", graph.Declared
	vanished := graph.Delta{Subject: table("t"), Origin: described.Origin, State: graph.Deleting, Time: drop.Time}

	for name, c := range map[string]struct {
		deltas  []graph.Delta
		want    string
		deleted bool
	}{
		"two_columns":         {deltas: []graph.Delta{load(1, "id a* b*"), load(2, "id b*"), load(3, "id")}, want: `["a" "b"]`},
		"tag_removed":         {deltas: []graph.Delta{load(1, "id a*"), load(2, "id a")}, want: "[]"},
		"column_returns":      {deltas: []graph.Delta{load(1, "id a*"), load(2, "id"), load(3, "id a")}, want: "[]"},
		"table":               {deltas: []graph.Delta{load(1, "* a*"), drop}, want: `["" "a"]`, deleted: true},
		"table_returns":       {deltas: []graph.Delta{load(1, "* a*"), drop, load(3, "a")}, want: "[]"},
		"table_left":          {deltas: []graph.Delta{load(1, "* a*"), job("load", 2, "", "u")}, want: `["" "a"]`},
		"left_then_removed":   {deltas: []graph.Delta{load(1, "a*"), job("load", 2, "", "u"), load(3, "a*"), load(4, "a")}, want: "[]"},
		"table_renamed":       {deltas: []graph.Delta{load(1, "* id"), rename}, want: `[""]`},
		"description_deleted": {deltas: []graph.Delta{described, vanished}, want: `[""]`},
	} {
		t.Run(name, func(t *testing.T) {
			r := start(t, vfs.NewMem(), "data", Options{Jobs: strings.Contains(name, "left")})
			r.wait(r.append(c.deltas...))
			v, err := r.node.View(t.Context(), view.At{})
			if err != nil {
				t.Fatal(err)
			}
			defer v.Close()
			ids := []graph.ID{table("t").ID()}
			var tagged []string
			var deleted bool
			_, err = v.Nodes(t.Context(), ids, 0, func(n view.Node) error {
				for _, tag := range n.Facts.Tags {
					tagged = append(tagged, tag.Column)
				}
				deleted = n.Deleted != 0
				return nil
			})
			if got := fmt.Sprintf("%q", tagged); err != nil || got != c.want || deleted != c.deleted {
				t.Errorf("tagged are %s, want %s; deleted: %t; %v", got, c.want, deleted, err)
			}
			if _, err := v.Contributions(t.Context(), ids, func(c plan.Version) error {
				if c.Record.Origin != described.Origin {
					t.Errorf("%s is shown as a report", c.Record.Origin)
				}
				return nil
			}); err != nil {
				t.Error(err)
			}
		})
	}
}

// withDroppedTags returns a delta, and those that a region adds to it in the state of a store, for comparisons with that store.
func withDroppedTags(t *testing.T, store view.Store, d graph.Delta) []graph.Delta {
	deltas, s := []graph.Delta{d}, plan.NewState()
	keeper := kepttags.Keeper{Store: store, Plan: func(ctx context.Context, s *plan.State, added *graph.Delta) (plan.Planned, error) {
		deltas = append(deltas, *added)
		return plan.LoadAndPlan(ctx, store, s, added)
	}}
	p, err := plan.LoadAndPlan(t.Context(), store, s, &d)
	if err == nil && p.Change != nil {
		err = keeper.Keep(t.Context(), s, &d, p.Change, func(plan.Planned) {})
	}
	if err != nil {
		t.Fatal(err)
	}
	return deltas
}
