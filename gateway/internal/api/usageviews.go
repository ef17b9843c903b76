package api

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/usage"
	"headwater/internal/doubt"
	"headwater/internal/problem"
)

// maxComparedViews is how many views of a table are compared with it, each with one request to the regions.
const maxComparedViews = 20

// doubtOfViews returns a doubt if a view of a table has more reads on some day than were passed on to the table. A
// region passes them on only if it has the definition of the view when the log arrives.
func (q *query) doubtOfViews(ctx context.Context, counts usage.Question, table *usageAnswer) ([]doubt.Doubt, error) {
	if len(table.Days) == 0 || !table.complete || !wantsDoubts(ctx) {
		return nil, nil
	}
	views, err := sessionOf(ctx).viewsOf(ctx, table.node.ID)
	if err != nil {
		return nil, err
	}
	for _, n := range views {
		counts.Names = append([]graph.Name{n.Name}, n.Aliases...)
		through, err := q.askUsage(ctx, counts, nil)
		if err != nil {
			return nil, err
		}
		for day, count := range through.Days {
			if own := table.Days[day]; own != nil && count.Reads > own.Partial {
				d := doubt.OfProblem(doubt.NoLog, []graph.ID{table.node.ID, n.ID},
					problem.ViewReadsMissing.New(n.Name.Name, table.node.Name.Name))
				d.Remedy = "See the usage of the view. Send a database's catalog and its query log to the same region."
				return []doubt.Doubt{d}, nil
			}
		}
	}
	return nil, nil
}

// viewsOf returns the first few views that read a table, by name.
func (s *session) viewsOf(ctx context.Context, table graph.ID) (views []view.Node, _ error) {
	v, err := s.view(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	ctx, cancel := s.readContext(ctx)
	defer cancel()
	var readers []graph.ID
	// A region that is missing is a gap of the counts.
	_, err = v.Flows(ctx, []graph.ID{table}, view.FlowQuery{Layer: graph.TableLayer}, func(flows []view.Flow) error {
		for _, f := range flows {
			readers = append(readers, f.To)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	_, err = v.Nodes(ctx, graph.SortedSet(readers), view.WantBrief, func(n view.Node) error {
		if n.ID.Kind() == graph.DataStoreKind && n.Facts.Kind == "VIEW" && !v.restricted.IsPlaceholder(n.ID) {
			views = append(views, n)
		}
		return nil
	})
	slices.SortFunc(views, func(a, b view.Node) int { return a.Name.Compare(b.Name) })
	return views[:min(len(views), maxComparedViews)], err
}
