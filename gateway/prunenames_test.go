package gateway

import (
	"errors"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
)

func TestBorderDropsForgottenNames(t *testing.T) {
	eu, us := startRegion(t, "eu", vfs.NewMem()), startRegion(t, "us", vfs.NewMem())
	once := job("us", "once", 1, "lake/old", "bi/old")
	eu.report(t, job("eu", "load", 1, "hive/orders", "lake/orders"))
	us.report(t, job("us", "report", 1, "lake/orders", "bi/report"), once)
	g := startGateway(t, eu, us)
	change(t, g, namespaceRule("lake", "eu"))
	eventually(t, "both names are on the border", func() bool {
		return g.BorderIndex().Len() == 2 && g.follower("us").IsIndexed() && g.follower("eu").IsIndexed()
	})

	us.report(t, graph.Delta{Subject: once.Subject, Origin: once.Origin, State: graph.Deleting, Time: once.Time + 1})
	ctx, node, now := t.Context(), us.now().node, time.Unix(0, once.Time).Add(time.Hour)
	if err := errors.Join(node.SweepOnce(ctx, now), node.WaitApplied(ctx, node.Receipt()),
		node.ForgetOnce(ctx, now, now), node.WaitApplied(ctx, node.Receipt()),
		g.follower("us").prune(ctx)); err != nil {
		t.Fatal(err)
	}
	eventually(t, "one name is left", func() bool { return g.BorderIndex().Len() == 1 })
	if got := lineage(t, g, table("eu", "hive/orders")); len(got.Nodes) != 3 {
		t.Errorf("got %d nodes, want 3", len(got.Nodes))
	}
}
