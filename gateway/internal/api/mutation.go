package api

import (
	"context"
	"errors"
	"fmt"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/naming"
	"headwater/internal/identity/dated"
)

// A mutation has the resolvers of the fields of Mutation.
type mutation struct{ options *Options }

// DeleteNode implements the GraphQL field Mutation.deleteNode.
func (m *mutation) DeleteNode(ctx context.Context, of NodeRef) (*Receipt, error) {
	if m.options.Delete == nil {
		return nil, &clientError{code: codeUnavailable, message: "deleteNode: this server does not accept changes"}
	}
	s := sessionOf(ctx)
	v, err := s.view(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	n, gaps, err := s.findNode(ctx, v, "of", of, 0)
	asked := graph.Name{Kind: graph.DataStoreKind, Namespace: deref(of.Namespace), Name: deref(of.Name)}
	switch {
	case err != nil:
		return nil, err
	case n.ID.Kind() == graph.DataStoreKind && (naming.IsPart(asked) || dated.IsPart(asked, n.Name)):
		return nil, badInput("of: is a part of %q, which can only be deleted as a whole", n.Name.Name)
	case n.ID.IsColumn():
		return nil, badInput("of: is a column; delete its data store, or report a schema without the column")
	case len(gaps) > 0:
		return nil, gapError("of: it is not known yet whether another node has the same name", gaps)
	case n.Name.ID() != n.ID:
		return nil, fmt.Errorf("delete node %s: its name %s has the id %s", n.ID, n.Name, n.Name.ID())
	}
	readCtx, cancel := s.readContext(ctx)
	defer cancel()
	position, err := m.options.Delete(readCtx, n.Name)
	if err != nil {
		return nil, fmt.Errorf("delete %s: %w", n.Name, err)
	}
	if err := m.waitApplied(readCtx, position); err != nil {
		return nil, err
	}
	return &Receipt{Position: position}, nil
}

// waitApplied waits until the graph has applied the deletion at a log position.
func (m *mutation) waitApplied(ctx context.Context, position string) error {
	want, err := parsePositions(position)
	if err != nil {
		return fmt.Errorf("position %q of the deletion: %v", position, err)
	}
	timeout := &clientError{
		code:       codeTimeout,
		message:    "the deletion is logged at " + position + " but not applied yet",
		extensions: map[string]any{"position": position},
	}
	v, err := m.options.Reader.View(ctx, view.At{AtLeast: want})
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return timeout
	case err != nil:
		return fmt.Errorf("wait for %s: %w", position, err)
	}
	marks := v.Marks()
	err = v.Close()
	for region := range want {
		if marks[region].Position < want[region].Offset {
			return timeout
		}
	}
	return err
}
