package region

import (
	"context"

	"headwater/graph"
	"headwater/region/internal/reconcile"
)

// A Renaming says under which name stored processes report now. Names change with the rules of the configuration, and
// with the version of headwater.
type Renaming struct {
	// Origin is the origin whose processes it names.
	Origin string
	// Version changes whenever the results of Successor may.
	Version string
	// Successor returns the name for a process, given its stored name, its content (or nil) and its facets. For most it
	// is the stored name.
	Successor func(stored graph.Name, content *graph.Content, facets map[string][]byte) graph.Name
}

// ReplaceRenamed deletes each process that is stored under an outdated name, once a run that is not older than its own
// last one has been reported under the new name. Until then the old name has the only lineage of the job, and afterwards
// it keeps its history. ReplaceRenamed returns when no such process is left, or ctx ends.
func (n *Node) ReplaceRenamed(ctx context.Context, r Renaming) {
	done, err := n.reconciler.Rename(reconcile.Renaming(r))
	if err != nil {
		n.options.Log.Warn("replacing renamed jobs failed", "region", n.options.Region, "err", err)
		return
	}
	select {
	case <-done:
	case <-ctx.Done():
	}
}
