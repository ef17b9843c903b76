package gateway

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"headwater/graph"
	"headwater/region/rpc"
)

// Delete deletes a data store or a process in its region, and returns the receipt. The caller has authorized who.
func (g *Gateway) Delete(ctx context.Context, who string, n graph.Name) (receipt string, err error) {
	if g.BorderIndex().Table(n.ID()) != nil {
		return "", &graph.BadInputError{What: "of: is a global table; delete its members, or use removeGlobalTable"}
	}
	if holders := g.BorderIndex().Holders(n.ID()); len(holders) > 1 {
		return g.deleteJob(ctx, holders, rpc.Write{Who: who, Delete: n})
	}
	receipt, err = g.write(ctx, n.Region, rpc.Write{Who: who, Delete: n})
	if missing := (*graph.NotFoundError)(nil); errors.As(err, &missing) && n.Kind == graph.DataStoreKind {
		return "", &graph.BadInputError{What: fmt.Sprintf("of: the catalog assigns %q to region %q, which does not "+
			"report it and so can't delete it; delete the processes that use it", n.Name, n.Region)}
	}
	return receipt, err
}

// deleteJob deletes a job in each of some regions that has a part of it, and returns the receipts, separated by commas.
func (g *Gateway) deleteJob(ctx context.Context, regions []string, w rpc.Write) (string, error) {
	var receipts []string
	for _, region := range regions {
		receipt, err := g.write(ctx, region, w)
		if _, isMissing := errors.AsType[*graph.NotFoundError](err); err != nil && !isMissing {
			return "", fmt.Errorf("region %q: %w", region, err)
		} else if err == nil {
			receipts = append(receipts, receipt)
		}
	}
	if len(receipts) == 0 {
		return "", &graph.NotFoundError{What: w.Delete.String()}
	}
	return strings.Join(receipts, ","), nil
}

// write forwards a change to a region. It then waits for the change to arrive on the region's stream, so that this
// gateway's cache no longer has answers from before it.
func (g *Gateway) write(ctx context.Context, region string, w rpc.Write) (receipt string, err error) {
	f := g.follower(region)
	if f == nil || f.link.Write == nil {
		return "", fmt.Errorf("%w: this gateway can't send changes to region %q", graph.ErrUnavailable, region)
	}
	if receipt, err = f.link.Write(ctx, w); err != nil {
		return "", err
	}
	position, err := graph.ParseLogPosition(strings.TrimPrefix(receipt, region+"@"))
	if err != nil {
		return "", fmt.Errorf("receipt %q of region %q: %w", receipt, region, err)
	}
	f.waitForOffset(ctx, position.Offset, g.o.Lease)
	return receipt, nil
}

// waitForOffset blocks until the stream has reached an offset of the region's log, ctx ends, or the patience does.
func (f *follower) waitForOffset(ctx context.Context, offset uint64, patience time.Duration) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for {
		f.mu.Lock()
		reached, progress := f.lastMark.Position >= offset, f.progress
		f.mu.Unlock()
		if reached {
			return
		}
		select {
		case <-progress:
		case <-ctx.Done():
			return
		}
	}
}
