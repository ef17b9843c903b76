package region

import (
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/derive"
	"headwater/internal/doubt"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

func (r *testNode) hasLead(matches func(doubt.Lead) bool) bool {
	r.settle()
	return slices.ContainsFunc(r.node.Doubts(r.t.Context()).Parts, func(p *doubt.Part) bool {
		return slices.ContainsFunc(p.Leads, matches)
	})
}

func withCode(code problem.Code) func(doubt.Lead) bool {
	return func(l doubt.Lead) bool { return l.Detail.Code() == code }
}

// A heldDeriver waits until it is released.
type heldDeriver struct {
	Deriver
	released chan struct{}
}

func (d heldDeriver) Content(
	job graph.Name, c *graph.Content, columns derive.Columns, find derive.Find,
) (*graph.Content, [][]string) {
	<-d.released
	return d.Deriver.Content(job, c, columns, find)
}

func TestQueryDuringRecoveryLosesNoDoubt(t *testing.T) {
	r := start(t, vfs.NewCrashableMem(), "data", Options{Derive: &derive.Deriver{}})
	unknown := sqlJob("load", 1, "INSERT INTO shop.b SELECT x FROM shop.a")
	unknown.Content.Facts.Kind = "SQL"
	r.wait(r.append(unknown))

	held := heldDeriver{&derive.Deriver{}, make(chan struct{})}
	r = r.crash(Options{Derive: held}, true)
	r.node.Doubts(t.Context())
	close(held.released)
	if !r.hasLead(withCode(problem.DataStoresUnknown)) {
		t.Error("the job's unknown tables cast no doubt")
	}
}

func TestLeadFollowsAChangeOfFacetsAlone(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", Options{})
	why := problem.SQLTooLarge.New()
	for minute, hasCode := range []bool{false, true} {
		d := job("load", minute+1, "a", "b")
		d.Content.Facts.Tags = []graph.Tag{{Name: mention.IncompleteTag, Value: why.String()}}
		if hasCode {
			d.Observed = ingest.ObserveProblem(d.Subject, why)
		}
		r.append(d)
		if got := r.hasLead(withCode(why.Code())); got != hasCode {
			t.Errorf("after run %d, the lead has its code: %v", minute+1, got)
		}
	}
}

func TestServersBecomeTwinsWhenOneIsNoLongerWritten(t *testing.T) {
	r := start(t, vfs.NewMem(), "data", Options{})
	on := func(server string) []graph.Dataset {
		orders, items := table("shop.public.orders"), table("shop.public.items")
		orders.Namespace, items.Namespace = "postgres://"+server+":5432", "postgres://"+server+":5432"
		return []graph.Dataset{{Name: orders}, {Name: items}}
	}
	run := func(name string, minute int, reads, writes []graph.Dataset) {
		d := job(name, minute, "", "")
		d.Content.Reads, d.Content.Writes = reads, writes
		r.append(d)
	}
	isTwin := func(l doubt.Lead) bool { return l.Kind == doubt.Twin }
	run("load", 1, nil, on("warehouse"))
	run("report", 1, on("analytics"), on("analytics"))
	if r.hasLead(isTwin) {
		t.Error("servers that are both written are twins")
	}
	run("report", 2, on("analytics"), nil)
	if !r.hasLead(isTwin) {
		t.Error("a server that is only read is no twin")
	}
}
