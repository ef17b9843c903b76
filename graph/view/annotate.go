package view

import "context"

// An Annotator returns a node with what a region knows beyond the store. It may modify the list of partitions.
type Annotator func(ctx context.Context, rows RowReader, n Node) (Node, error)

// Annotate makes a view of a store pass each node through an annotator, and returns the view. It must be called before
// the first read. Unlike a wrapper, it keeps the fast paths that only views of stores have.
func Annotate(v View, a Annotator) View {
	if own, ok := v.(*rowView); ok {
		own.annotate = a
	}
	return v
}
