package graphtest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/testkit/longtest"
)

// Views of the past must return what was answered at that time. Aliases and names are always current, so the deltas of
// this test have none that change. Their runs send one event each, since a run counts from its start.
func TestAsOfMatchesPastAnswers(t *testing.T) {
	ctx := context.Background()
	compared := 0
	for seed := range uint64(longtest.Sizes(2, 2, 1)) {
		r := NewRandom(4000 + seed)
		m := NewModel("local")
		type moment struct {
			at      time.Time
			answers []string
		}
		var past []moment
		roots := r.IDs()
		answers := func(at view.At) []string {
			v, err := m.View(ctx, at)
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = v.Close() }()
			var texts []string
			for i, id := range roots {
				if i%3 != 0 {
					continue
				}
				for _, g := range []graph.Granularity{graph.DataStores, graph.Columns, graph.Processes} {
					text, err := lineageText(ctx, v, walk.LineageQuery{Root: id, Direction: graph.Both, Granularity: g,
						Depth: 2})
					if err != nil {
						t.Fatal(err)
					}
					texts = append(texts, fmt.Sprintf("%s %d\n%s", id, g, text))
				}
				_, err := v.Nodes(ctx, []graph.ID{id}, view.WantColumns, func(n view.Node) error {
					if n.Updated == 0 {
						// A view of the past has the names of later nodes too, but no facts about them.
						return nil
					}
					column := n.Column
					n.Column = nil
					texts = append(texts, fmt.Sprintf("%+v %+v", n, column))
					return nil
				})
				if err != nil {
					t.Fatal(err)
				}
			}
			return texts
		}
		for i := range 60 {
			d := r.Delta()
			d.Observed = nil
			if d.Run != "" {
				d.Run, d.State = fmt.Sprint("run-", i), graph.Completed
			}
			d.Time = r.Now + int64(i)*int64(time.Minute)
			for _, list := range [][]graph.Dataset{d.Content.Reads, d.Content.Writes} {
				for j := range list {
					list[j].Aliases = nil
					if list[j].Lifecycle == graph.LifecycleRename {
						list[j].Lifecycle, list[j].RenamedFrom = "", graph.Name{}
					}
				}
			}
			Feed(t, m, d)
			past = append(past, moment{time.Unix(0, d.Time), answers(view.At{})})
		}
		for i, p := range past {
			got := answers(view.At{AsOf: p.at})
			compared += len(got)
			if !slices.Equal(got, p.answers) {
				t.Fatalf("seed %d, as of delta %d (-then +asOf):\n%s", seed, i,
					cmp.Diff(strings.Split(strings.Join(p.answers, "\n"), "\n"),
						strings.Split(strings.Join(got, "\n"), "\n")))
			}
		}
	}
	t.Logf("%d answers compared", compared)
}
