package doubt

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/mention"
)

// A twoRegionView has the table shop.orders of eu, which us knows under a name of its own. Both are at position 10.
type twoRegionView struct{ view.View }

var (
	orders   = graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "postgres://db:5432", Name: "shop.orders"}
	usOrders = graph.Name{Kind: graph.DataStoreKind, Region: "us", Namespace: "postgres://db:5432", Name: "shop.orders"}
)

func (twoRegionView) Marks() map[string]graph.Mark {
	return map[string]graph.Mark{"eu": {Position: 10}, "us": {Position: 10}, "ap": {Position: 10}}
}

func (twoRegionView) Nodes(_ context.Context, _ []graph.ID, _ view.Want, f func(view.Node) error) ([]view.Gap, error) {
	return nil, f(view.Node{ID: orders.ID(), Name: orders, Aliases: []graph.Name{usOrders}})
}

func TestPendingDoubts(t *testing.T) {
	allPending := func(_ context.Context, q PendingQuery) (PendingNodes, error) {
		return PendingNodes{Nodes: q.Readers}, nil
	}
	down := func(context.Context, PendingQuery) (PendingNodes, error) { return PendingNodes{}, errors.New("down") }
	unshared := func(_ context.Context, _ map[string]graph.Mark, nodes []graph.ID) PendingNodes {
		return PendingNodes{Nodes: nodes}
	}
	backlog := func(b Backlog) Knowledge { return Knowledge{Backlogs: []Backlog{b}} }
	newTable := func(name string) Knowledge {
		return Knowledge{Stale: []Stale{{Message: "twins", Tables: []mention.Word{mention.Hash(name)}}}}
	}
	for name, c := range map[string]struct {
		known Knowledge
		want  string
	}{
		"quiet_region_is_not_asked":    {backlog(Backlog{"us", Quiet{5, 10}, allPending}), ""},
		"unsettled_position":           {backlog(Backlog{"us", Quiet{5, 9}, allPending}), "region us is still"},
		"view_before_the_conclusions":  {backlog(Backlog{"eu", Quiet{11, 12}, allPending}), "region eu is still"},
		"region_without_a_name_of_it":  {backlog(Backlog{"ap", Quiet{}, down}), ""},
		"region_that_does_not_respond": {backlog(Backlog{"us", Quiet{}, down}), "region us has not said"},
		"not_shared_yet":               {Knowledge{Unshared: unshared}, "regions are still learning"},
		"new_table_may_be_its_twin":    {newTable("orders"), "twins"},
		"new_table_with_another_name":  {newTable("users"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := c.known.Find(t.Context(), twoRegionView{}, Scope{Readers: []graph.ID{orders.ID()}}, false)
			if err != nil || len(got) != min(1, len(c.want)) {
				t.Fatalf("got %v, want %q; error: %v", got, c.want, err)
			}
			for _, d := range got {
				namesOrders := fmt.Sprint(d.Nodes) == fmt.Sprint([]graph.ID{orders.ID()})
				if d.Kind != Pending || !strings.HasPrefix(d.Message, c.want) || len(d.Nodes) > 0 && !namesOrders {
					t.Errorf("got %v, want %q", d, c.want)
				}
			}
		})
	}
}

func TestBacklogReachesAGateway(t *testing.T) {
	find := func(context.Context, PendingQuery) (PendingNodes, error) { return PendingNodes{}, nil }
	sent := Knowledge{Backlogs: []Backlog{{"eu", Quiet{3, 7}, find}}, Stale: []Stale{{Message: "twins"}}}
	encoded, err := sent.Encode(nil)
	if err != nil {
		t.Fatal(err)
	}
	got, err := new(Knowledge).Decode(encoded)
	if err != nil || len(got.Backlogs) != 1 || got.Backlogs[0].Quiet != (Quiet{3, 7}) || len(got.Stale) != 1 {
		t.Errorf("got %+v; error: %v", got, err)
	}
}
