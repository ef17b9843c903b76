package pull

import (
	"context"
	"slices"
	"testing"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

var (
	tollsJob   = graph.Name{Kind: graph.ProcessKind, Namespace: "repo", Name: "tolls.sql"}
	tollsTable = graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: "tolls"}
)

// A jobView has one job, which some origins report. It has no flows once the region has got an event about it.
type jobView struct {
	view.View
	region  *fakeRegion
	origins []string
}

type jobReader struct{ v jobView }

func (r jobReader) View(context.Context, view.At) (view.View, error) { return r.v, nil }

func (jobView) Close() error { return nil }

func (v jobView) Flows(
	_ context.Context, _ []graph.ID, _ view.FlowQuery, f func([]view.Flow) error,
) ([]view.Gap, error) {
	if len(v.region.reports) > 0 {
		return nil, nil
	}
	return nil, f([]view.Flow{{From: tollsJob.ID(), To: tollsTable.ID()}})
}

func (v jobView) Contributions(_ context.Context, ids []graph.ID, f func(plan.Version) error) ([]view.Gap, error) {
	var err error
	content := &graph.Content{Writes: []graph.Dataset{{Name: tollsTable}}}
	for _, origin := range v.origins {
		if err == nil && slices.Contains(ids, tollsJob.ID()) {
			err = f(plan.Version{Record: plan.Record{Subject: tollsJob, Origin: origin}, Content: content})
		}
	}
	return nil, err
}

func (jobView) Nodes(_ context.Context, ids []graph.ID, _ view.Want, f func(view.Node) error) ([]view.Gap, error) {
	if !slices.Contains(ids, tollsTable.ID()) {
		return nil, nil
	}
	return nil, f(view.Node{ID: tollsTable.ID(), Name: tollsTable})
}

func TestTableOutlivesItsScriptIfAnotherSourceReportsTheJob(t *testing.T) {
	merged := graph.Key{Subject: tollsJob.ID(), Origin: "task/sql"}.AsPartOf(graph.ID{}).Origin
	isDeleted := map[string]bool{"task/sql": true, merged: true, "openlineage": false, "querylog/sql": false}
	for other, want := range isDeleted {
		c := newCatalogTracker(t, false)
		c.options.Reader = jobReader{jobView{region: c.region.fakeRegion, origins: []string{"task", other}}}
		deletion := graph.Delta{Subject: tollsJob, Origin: "task", State: graph.Deleting}
		listing := &eventList{events: [][]graph.Delta{{deletion}}}
		if _, err := c.commit(t.Context(), listing, nil, time.Now(), nil); err != nil {
			t.Fatal(err)
		}
		if got := c.region.reports[tollsTable.Name].Origin == vanishedOrigin; got != want {
			t.Errorf("with a report from %s, deleted is %v", other, got)
		}
	}
}
