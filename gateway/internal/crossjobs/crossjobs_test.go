package crossjobs

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"headwater/gateway/border"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/cluster/shared"
)

type emptyView struct{ view.View }

func (emptyView) Nodes(context.Context, []graph.ID, view.Want, func(view.Node) error) ([]view.Gap, error) {
	return nil, nil
}

func job(region, name string) shared.Job {
	n := graph.Name{Kind: graph.ProcessKind, Region: region, Namespace: "jobs", Name: name}
	return shared.Job{ID: n.ID(), Name: n, Writes: true}
}

// clusterOf returns regions that have some jobs without any reports, and the queries that they get.
func clusterOf(stored map[string][]shared.Job) (*Cluster, *[]shared.JobQuery) {
	var asked []shared.JobQuery
	c := &Cluster{Regions: []string{"eu", "us"}, Index: border.New(catalog.New()), View: emptyView{}}
	c.Read = func(_ context.Context, queries map[string]shared.JobQuery) (map[string]shared.JobAnswer, error) {
		answers := map[string]shared.JobAnswer{}
		for region, q := range queries {
			a := shared.JobAnswer{Reports: map[graph.ID]shared.JobReports{}}
			for _, j := range stored[region] {
				if slices.Contains(q.Find, j.ID) {
					a.Found = append(a.Found, j)
				}
				if slices.Contains(q.Read, j.ID) && j.Delegated {
					a.Reports[j.ID] = shared.JobReports{Standing: shared.Delegated}
				}
			}
			asked, answers[region] = append(asked, q), a
		}
		return answers, nil
	}
	return c, &asked
}

func TestDeployedJobsCostOneRequestAndNoReports(t *testing.T) {
	stored := map[string][]shared.Job{}
	for i := range 100 {
		for _, region := range []string{"eu", "us"} {
			stored[region] = append(stored[region], job(region, fmt.Sprint(i)))
		}
	}
	c, asked := clusterOf(stored)
	result, err := c.Examine(t.Context(), nil, map[string][]shared.Job{"eu": stored["eu"]})
	if err != nil || len(result.Conclusions) > 0 || len(*asked) != 1 || len((*asked)[0].Read) > 0 {
		t.Errorf("got %v, %v after %d requests", result, err, len(*asked))
	}
}

func TestJobIsHandedBackUnlessItsOtherRegionIsMissing(t *testing.T) {
	lonely := job("eu", "load")
	lonely.Delegated = true
	stored := map[string][]shared.Job{"eu": {lonely}}
	for _, missing := range [][]string{nil, {"ap"}} {
		c, _ := clusterOf(stored)
		c.Missing = missing
		c.Index.AddFrom("ap", lonely.Name)
		result, err := c.Examine(t.Context(), nil, stored)
		standing, changes := result.Conclusions["eu"].Standings[lonely.ID]
		if err != nil || standing != shared.Local || changes != (missing == nil) {
			t.Errorf("without %v: %v, %v", missing, result, err)
		}
	}
}
