package affected

import (
	"context"

	"headwater/graph"
	"headwater/internal/need"
)

// settleDate removes the doubt about one date of a series from a step that leaves the root, if the unit that takes the
// step needs that very date.
func (s *search) settleDate(ctx context.Context, u need.Unit, next *step) error {
	root := next.prev
	if s.Date == "" || root.prev != nil || root.doubt == "" {
		return nil
	}
	if err := s.needs.Load(ctx, []need.Unit{u}); err != nil {
		return err
	}
	column := graph.OutermostColumn(s.Roots[0].Name.Column)
	isNeeded, err := s.needs.NeedsDate(ctx, u, root.node.ID, column, s.Date)
	if isNeeded {
		next.prev = &step{node: root.node}
	}
	return err
}
