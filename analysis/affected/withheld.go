package affected

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/ingest/sql"
	"headwater/internal/need"
)

// inspectWithheld is inspect for a job whose SQL the reader may not see. That settles the matter if the job names an
// altered column, or has nothing to do with any. What its stars do is left to its flows, since the analysis has the
// hidden names of its outputs.
func (s *search) inspectWithheld(
	ctx context.Context, task graph.ID, own []alteration, stored []link,
) (_ finding, isSettled bool, _ error) {
	code, err := s.needs.JobScript(ctx, task)
	if code == nil {
		return finding{}, false, err
	}
	source := s.needs.JobSource(task, code)
	if !source.Withheld {
		return finding{}, false, nil
	}
	isUnrelated := len(stored) == 0
	for _, a := range own {
		store := a.step.node.ID
		named := source.Needs(ctx, store, a.column, sql.UseRead|sql.UseFilter)
		if at := slices.IndexFunc(named, func(n need.Need) bool { return n.Doubt == "" }); at >= 0 {
			return s.withNeeds(ctx, namedIn(source, a, &named[at]), source, own), true, nil
		}
		needs := source.Needs(ctx, store, graph.OutermostColumn(a.column), need.AnyUse)
		isUnrelated = isUnrelated && code.Reads(store) && len(needs) == 0
	}
	return finding{}, isUnrelated, nil
}
