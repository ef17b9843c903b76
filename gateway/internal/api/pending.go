package api

import (
	"context"
	"time"

	"headwater/graph/view"
	"headwater/internal/doubt"
)

// staleTagsWait is how long an answer waits to learn whether the tags that it shows are current.
const staleTagsWait = 250 * time.Millisecond

// doubtOfStaleTags returns a doubt if an answer shows or uses propagated tags that are older than its view, and have
// changed since or may have.
func (s *session) doubtOfStaleTags(ctx context.Context, v *sharedView, b *basis) []doubt.Doubt {
	shown := s.curation.tags
	if shown == nil || !b.usesTags && !selected(ctx).hasAtAnyDepth("tags") {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, staleTagsWait)
	defer cancel()
	current, err := s.options.Tags.Await(ctx, v.Marks())
	if err == nil && current.Version() == shown.Version() {
		return nil
	}
	s.preventCaching()
	return []doubt.Doubt{doubt.Unsettled(nil, "tags are still following the latest changes")}
}

// withPending adds to the error that a node is not found that it may be about to appear, such as a column that is
// derived from SQL.
func (s *session) withPending(ctx context.Context, v view.View, err error) error {
	e, ok := err.(*clientError)
	if !ok || e.code != codeNotFound || len(s.denied) > 0 || s.knowledge(ctx).IsSettled(ctx, v) {
		return err
	}
	e.addHint(" (doubt: the graph has not settled since the last reports, so it may yet appear)")
	if e.extensions == nil {
		e.extensions = map[string]any{}
	}
	e.extensions["pending"] = true
	return e
}
