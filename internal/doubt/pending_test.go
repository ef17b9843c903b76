package doubt

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/mention"
)

// A clusterView has the table shop.orders of eu, which us knows under a name of its own. It is made by SQL
// from shop.raw of ap. All regions are at position 10.
type clusterView struct{ view.View }

var (
	orders   = graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "postgres://db:5432", Name: "shop.orders"}
	usOrders = graph.Name{Kind: graph.DataStoreKind, Region: "us", Namespace: "postgres://db:5432", Name: "shop.orders"}
	raw      = graph.Name{Kind: graph.DataStoreKind, Region: "ap", Namespace: "postgres://db:5432", Name: "shop.raw"}
	load     = graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "jobs", Name: "load"}
)

func (clusterView) Marks() map[string]graph.Mark {
	return map[string]graph.Mark{"eu": {Position: 10}, "us": {Position: 10}, "ap": {Position: 10}}
}

func (clusterView) Nodes(_ context.Context, ids []graph.ID, _ view.Want, f func(view.Node) error) ([]view.Gap, error) {
	if ids[0] == raw.ID() {
		return nil, f(view.Node{ID: raw.ID(), Name: raw})
	}
	return nil, f(view.Node{ID: orders.ID(), Name: orders, Aliases: []graph.Name{usOrders}})
}

func (clusterView) Flows(
	_ context.Context, from []graph.ID, _ view.FlowQuery, emit func([]view.Flow) error,
) ([]view.Gap, error) {
	to, ok := map[graph.ID]graph.ID{orders.ID(): load.ID(), load.ID(): raw.ID()}[from[0]]
	if !ok {
		return nil, nil
	}
	derived := graph.Key{Subject: load.ID(), Origin: graph.DerivedOrigin("task")}
	return nil, emit([]view.Flow{{From: from[0], To: to, Contribution: derived}})
}

func TestPendingDoubts(t *testing.T) {
	allPending := func(_ context.Context, q PendingQuery) (PendingNodes, error) {
		return PendingNodes{Nodes: q.Readers}, nil
	}
	down := func(context.Context, PendingQuery) (PendingNodes, error) { return PendingNodes{}, errors.New("down") }
	unshared := func(_ context.Context, _ map[string]graph.Mark, nodes []graph.ID) PendingNodes {
		return PendingNodes{Nodes: nodes, All: nodes == nil}
	}
	backlog := func(region string, q Quiet, find func(context.Context, PendingQuery) (PendingNodes, error)) Knowledge {
		return Knowledge{Backlogs: []Backlog{{Region: region, Quiet: q, Find: find}}}
	}
	rawIsPending := func(_ context.Context, q PendingQuery) (PendingNodes, error) {
		return PendingNodes{Nodes: slices.DeleteFunc(q.Writers, func(id graph.ID) bool { return id != raw.ID() })}, nil
	}
	newTable := func(name string) Knowledge {
		return Knowledge{Stale: []Stale{{Message: "twins", Tables: []mention.Word{mention.Hash(name)}}}}
	}
	for name, c := range map[string]struct {
		known Knowledge
		want  string
	}{
		"quiet_region_is_not_asked":    {backlog("us", Quiet{5, 10}, allPending), ""},
		"unsettled_position":           {backlog("us", Quiet{5, 9}, allPending), "region us is still"},
		"view_before_the_conclusions":  {backlog("eu", Quiet{11, 12}, allPending), "region eu is still"},
		"region_without_a_name_of_it":  {backlog("ap", Quiet{}, down), ""},
		"region_that_does_not_respond": {backlog("us", Quiet{}, down), "region us has not confirmed"},
		"columns_on_their_way":         {backlog("ap", Quiet{11, 9}, rawIsPending), "region ap is still"},
		"other_work_upstream":          {backlog("ap", Quiet{5, 9}, rawIsPending), ""},
		"not_shared_yet":               {Knowledge{Unshared: unshared}, "regions are still synchronizing"},
		"new_table_may_be_its_twin":    {newTable("orders"), "twins"},
		"new_table_with_another_name":  {newTable("users"), ""},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := c.known.Find(t.Context(), clusterView{}, Scope{Readers: []graph.ID{orders.ID()}}, false)
			if err != nil || len(got) != min(1, len(c.want)) {
				t.Fatalf("got %v, want %q; error: %v", got, c.want, err)
			}

			// A footprint notices the same without the graph. It also counts all work upstream.
			p, err := FootprintOf(t.Context(), clusterView{}, Scope{Readers: []graph.ID{orders.ID()}})
			isClear := err == nil && p.Stamp(&c.known) == p.Stamp(&Knowledge{}) &&
				p.IsShared(t.Context(), &c.known, nil)
			busy := c.known.busyBacklogs(clusterView{})
			for _, b := range busy {
				isClear = isClear && p.IsClearOf(t.Context(), b, clusterView{})
			}
			isUpstream := len(busy) > 0 && busy[0].Region == "ap"
			if isClear != (len(got) == 0 && !isUpstream) {
				t.Errorf("the footprint is clear: %v; error: %v", isClear, err)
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
	sent := Knowledge{Backlogs: []Backlog{{Quiet: Quiet{3, 7}, Find: find}}, Stale: []Stale{{Message: "twins"}}}
	encoded, err := sent.Encode(nil)
	if err != nil {
		t.Fatal(err)
	}
	got, err := new(Knowledge).Decode(encoded)
	if err != nil || len(got.Backlogs) != 1 || got.Backlogs[0].Quiet != (Quiet{3, 7}) || len(got.Stale) != 1 {
		t.Errorf("got %+v; error: %v", got, err)
	}
}
