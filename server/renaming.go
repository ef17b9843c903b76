package server

import (
	"context"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/jobname"
	"headwater/ingest/openlineage"
	"headwater/ingest/redact"
	"headwater/region"
)

// renamedJobs returns the renaming by which jobs whose names have changed, by an upgrade or by the rules, replace their old selves.
func renamedJobs(rules []jobname.Rule) region.Renaming {
	return region.Renaming{
		Origin: openlineage.Origin, Version: jobname.Version(rules) + " " + redact.Version,
		Successor: func(stored graph.Name, content *graph.Content, facets map[string][]byte) graph.Name {
			if parent, ok := openlineage.StepOf(content, facets); ok {
				return jobname.Of(rules, parent)
			}
			return jobname.Successor(rules, redact.Name(stored), content, facets)
		},
	}
}

// A recoveredStore reads the graph of a region once that has all events which were acknowledged before it started.
type recoveredStore struct{ region *Region }

func (r recoveredStore) View(ctx context.Context, at view.At) (view.View, error) {
	if node := r.region.Node; !r.region.readiness.hasCaughtUp() {
		if err := node.WaitApplied(ctx, node.Receipt()); err != nil {
			return nil, err
		}
	}
	return r.region.Store.View(ctx, at)
}
