package feed

import (
	"bytes"
	"context"
	"encoding/gob"
	"errors"
	"maps"
	"slices"

	"headwater/gateway/border"
	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/idlist"
	"headwater/region/cdc"
)

// The methods with which regions contribute to the snapshots of gateways.
const (
	outlineNodes   call.Method[nodesQuestion, nodesAnswer] = "outline-nodes"
	outlineColumns call.Method[idlist.List, columnsAnswer] = "outline-columns"
)

type nodesQuestion struct {
	Scope Scope
	Names idlist.List
}

type nodesAnswer struct {
	// Nodes is the saved form of the nodes that the names resolve to. Unlisted are the names that these do not list.
	Nodes    []byte
	Unlisted idlist.List
}

type columnsAnswer struct{ Read, Written idlist.List }

// Serve makes a region answer the requests of gateways that take snapshots. The feed must be of that region alone.
func (f *Feed) Serve(s *call.Server) {
	outlineNodes.Handle(s, f.answerNodes)
	outlineColumns.Handle(s, func(ctx context.Context, names idlist.List) (a columnsAnswer, _ error) {
		g, err := f.Graph()
		if err != nil {
			return a, err
		}
		err = g.columnEnds(ctx, s.Region, names, func(ends []cdc.ColumnEnd) {
			for _, e := range ends {
				if e.Read {
					a.Read = append(a.Read, e.Column)
				}
				if e.Written {
					a.Written = append(a.Written, e.Column)
				}
			}
		})
		return a, err
	})
}

func (f *Feed) answerNodes(ctx context.Context, q nodesQuestion) (a nodesAnswer, _ error) {
	g, err := f.Graph()
	if err != nil {
		return a, err
	}
	o := f.newOutline(g, q.Scope)
	if err := o.readOwn(ctx, q.Names); err != nil {
		return a, err
	}
	nodes, err := o.finish(ctx)
	if err != nil {
		return a, err
	}
	if len(o.gaps) > 0 {
		return a, errors.New(o.gaps[0].Reason)
	}
	var saved bytes.Buffer
	err = nodes.Save(gob.NewEncoder(&saved))
	return nodesAnswer{saved.Bytes(), slices.Collect(maps.Keys(o.unlistedNames(nodes)))}, err
}

// callRegion calls a method of one region.
func callRegion[Q, A any](ctx context.Context, g *Graph, region string, m call.Method[Q, A], q Q) (a A, err error) {
	err = g.AskRegion(ctx, region, func(ctx context.Context, c *call.Client) (err error) {
		a, err = m.Call(ctx, c, q)
		return err
	})
	return a, err
}

// isShared reports whether other regions may know something about the node with a name.
func isShared(index *border.Index, name graph.ID) bool {
	_, isOnBorder := index.Region(name)
	return isOnBorder || index.Holders(name) != nil
}

// request asks a region for the nodes of some names. It returns the names that must be read through the federation:
// those of shared nodes, or all if the request fails. It releases scan.mu meanwhile.
func (o *outline) request(ctx context.Context, region string, names []graph.ID) (rest []graph.ID) {
	var own []graph.ID
	for _, name := range names {
		if region == "" || isShared(o.scan.index, name) {
			rest = append(rest, name)
		} else {
			own = append(own, name)
		}
	}
	if len(own) == 0 {
		return rest
	}
	nodes, unlisted, err := o.fetch(ctx, region, own)
	if err != nil {
		return names
	}
	for n := range snapshot.Node(nodes.Len()) {
		shared := false
		for name := range nodes.Names(n) {
			shared = shared || isShared(o.scan.index, name)
			o.supersede(name)
		}
		if !shared {
			o.sent.Reuse(nodes, n)
			continue
		}
		for name := range nodes.Names(n) {
			rest = append(rest, name)
		}
	}
	return graph.SortedSet(append(rest, unlisted...))
}

func (o *outline) fetch(ctx context.Context, region string, names []graph.ID) (*snapshot.Nodes, []graph.ID, error) {
	o.scan.mu.Unlock()
	defer o.scan.mu.Lock()
	a, err := callRegion(ctx, o.scan.graph, region, outlineNodes, nodesQuestion{o.scope, names})
	if err != nil {
		return nil, nil, err
	}
	nodes := new(snapshot.Nodes)
	return nodes, a.Unlisted, nodes.Load(gob.NewDecoder(bytes.NewReader(a.Nodes)))
}

// A columnSource is a cdc.Source in this process.
type columnSource interface {
	ColumnEnds(ctx context.Context, stores []graph.ID) ([]cdc.ColumnEnd, error)
}

// columnEnds calls add with the columns of some names that have flows in a region. It may include other columns.
func (g *Graph) columnEnds(ctx context.Context, region string, names []graph.ID, add func([]cdc.ColumnEnd)) error {
	source := g.Regions[region].Source
	for chunk := range slices.Chunk(names, lookupChunk) {
		var ends []cdc.ColumnEnd
		var err error
		if local, ok := source.(columnSource); ok {
			ends, err = local.ColumnEnds(ctx, chunk)
		} else {
			ends, err = g.requestColumnEnds(ctx, region, chunk)
		}
		if errors.Is(err, call.ErrUnknown) { // an older release can only list all columns
			return source.Outline(ctx, func(b *cdc.Batch) error {
				add(b.Columns)
				return nil
			})
		}
		if err != nil {
			return err
		}
		add(ends)
	}
	return nil
}

func (g *Graph) requestColumnEnds(ctx context.Context, region string, names idlist.List) ([]cdc.ColumnEnd, error) {
	a, err := callRegion(ctx, g, region, outlineColumns, names)
	ends := make([]cdc.ColumnEnd, 0, len(a.Read)+len(a.Written))
	for _, column := range a.Read {
		ends = append(ends, cdc.ColumnEnd{Column: column, Read: true})
	}
	for _, column := range a.Written {
		ends = append(ends, cdc.ColumnEnd{Column: column, Written: true})
	}
	return ends, err
}
