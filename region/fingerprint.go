package region

import (
	"context"
	"errors"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
)

// Fingerprint returns a hash of a report that has nothing but facts about its own data store. With that, Unchanged can
// check the report without its facts. It returns 0 for other reports, and for those that may be stored under another
// name. The hash is valid as long as the node runs. Fingerprint may reorder the lists in d.
func (n *Node) Fingerprint(d graph.Delta) uint64 {
	subject := d.Subject
	if !hasOnlyFacts(&d) {
		return 0
	}
	d = naming.Delta(redact.Delta(d))
	isDated := n.names.IsDated(subject)
	if d.Subject != subject || isDated || n.needsState([][]graph.Delta{{d}}) {
		return 0
	}
	_, hash := d.Seal()
	return hash
}

// hasOnlyFacts reports whether a delta has only facts about the data store that is its subject.
func hasOnlyFacts(d *graph.Delta) bool {
	c := &d.Content
	if d.Subject.Kind != graph.DataStoreKind || d.Task != graph.Report || d.State != graph.Declared || d.Run != "" ||
		len(d.Observed)+len(c.Reads) > 0 || c.SQL != "" || len(c.Writes) != 1 {
		return false
	}
	w := &c.Writes[0]
	return w.Name == d.Subject && len(w.Aliases) == 0 && w.Lineage == nil && w.Lifecycle == "" && w.RenamedFrom.IsZero()
}

// Unchanged returns true for those of some reports that AppendChanges would leave out. Each is given as an outline,
// which is its delta without the facts, and its Fingerprint. It first waits until the log has been applied.
//
// If the store can't be read, all results are false. AppendChanges then reports the error.
func (n *Node) Unchanged(ctx context.Context, outlines []*graph.Delta, fingerprints []uint64) []bool {
	unchanged := make([]bool, len(outlines))
	if n.WaitApplied(ctx, n.Receipt()) != nil || n.findUnchanged(ctx, outlines, fingerprints, unchanged) != nil {
		clear(unchanged)
	}
	return unchanged
}

func (n *Node) findUnchanged(ctx context.Context, outlines []*graph.Delta, hashes []uint64, result []bool) (err error) {
	keys := make([]graph.Key, len(outlines))
	for i, d := range outlines {
		keys[i] = d.Key()
	}
	stored, err := n.loadRecords(ctx, slices.Clone(keys))
	if err != nil {
		return err
	}
	v, err := n.store.View(ctx, view.At{})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, v.Close()) }()

	for i, d := range outlines {
		if !lastReportIs(stored.Contribution(keys[i]), hashes[i], d.Time) || n.names.AwaitsAlias(d.Subject) {
			continue
		}
		matters, err := timeMatters(ctx, v, d)
		if err != nil {
			return err
		}
		result[i] = !matters
	}
	return nil
}

// lastReportIs reports whether the last report of a contribution, which may be nil, has a content and precedes a time.
func lastReportIs(c *plan.Contribution, content uint64, before int64) bool {
	if c == nil || len(c.Record.Runs) == 0 {
		return false
	}
	last := &c.Record.Runs[len(c.Record.Runs)-1]
	return last.State() == graph.Declared && last.Start < before &&
		len(last.Parts) == 1 && last.Parts[0].Hash == content
}
