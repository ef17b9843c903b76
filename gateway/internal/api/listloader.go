package api

import (
	"context"

	"headwater/graph"
	"headwater/graph/view"
)

// A listLoader loads the node lists of an answer. It collects their gaps, and does nothing after an error.
type listLoader struct {
	session *session
	view    *sharedView
	gaps    []view.Gap
	err     error
}

func (l *listLoader) load(ctx context.Context, sel selection, ids []graph.ID) (list *nodeList) {
	if l.err == nil {
		var gaps []view.Gap
		list, gaps, l.err = newNodeList(ctx, l.session, l.view, sel, ids)
		l.gaps = append(l.gaps, gaps...)
	}
	return list
}
