package feed

import (
	"context"
	"errors"
	"runtime"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/parallel"
)

// readOwn reads nodes from a region on its own.
func (o *outline) readOwn(ctx context.Context, names []graph.ID) (err error) {
	if len(o.scan.what.Layers) == 0 {
		return o.readOwnNames(ctx, names)
	}
	v, err := o.scan.graph.Reader.View(ctx, view.At{})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, v.Close()) }()

	// A data store without a schema has the columns that its lineage names, which take longer to read.
	for ids, want := names, view.WantUncached; len(ids) > 0; want |= view.WantColumns {
		var again []graph.ID
		needsSchema := o.scope == WholeGraph && want&view.WantColumns == 0
		gaps, err := v.Nodes(ctx, ids, want, func(n view.Node) error {
			if needsSchema && n.ID.Kind() == graph.DataStoreKind && len(n.Facts.Columns) == 0 {
				again = append(again, n.ID)
			} else {
				o.add(&n)
			}
			return nil
		})
		if err = errors.Join(err, o.addGaps(gaps)); err != nil {
			return err
		}
		ids = again
	}
	for _, name := range names {
		node, err := v.Resolve(ctx, name)
		if err != nil {
			return err
		}
		if node != name {
			o.scan.targets[name] = node
		}
	}
	return o.read.Err()
}

// readOwnNames is readOwn for the scopes without flows. It uses several cores, since a user is waiting for the names.
func (o *outline) readOwnNames(ctx context.Context, names []graph.ID) error {
	const minPart = 125 // shorter parts would spend their time on seeks
	type result struct {
		nodes []view.Node
		gaps  []view.Gap
		err   error
	}
	parts := slices.Collect(slices.Chunk(names, max(minPart, len(names)/runtime.GOMAXPROCS(0)+1)))
	results := make([]result, len(parts))
	parallel.For(len(parts), func(i int) {
		r := &results[i]
		v, err := o.scan.graph.Reader.View(ctx, view.At{})
		if err != nil {
			r.err = err
			return
		}
		defer func() { r.err = errors.Join(r.err, v.Close()) }()
		r.nodes = make([]view.Node, 0, len(parts[i]))
		r.gaps, r.err = v.Nodes(ctx, parts[i], view.WantUncached|view.WantBrief, func(n view.Node) error {
			r.nodes = append(r.nodes, n)
			return nil
		})
	})

	for _, r := range results {
		if err := errors.Join(r.err, o.addGaps(r.gaps)); err != nil {
			return err
		}
		for i := range r.nodes {
			o.add(&r.nodes[i])
		}
	}
	return o.read.Err()
}

func (o *outline) addGaps(gaps []view.Gap) (err error) {
	for _, gap := range gaps {
		err = errors.Join(err, o.scan.addGap(gap.Region, gap.Reason))
	}
	return err
}
