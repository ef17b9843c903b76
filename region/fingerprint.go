package region

import (
	"context"
	"errors"
	"hash/maphash"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
)

// Fingerprint returns a hash of a report that has nothing but facts about its own data store, and at most one facet of
// it. With that, Unchanged can check the report without them. It returns 0 for other reports, and for those that may be
// stored under another name. The hash is valid as long as the node runs. Fingerprint may reorder the lists in d.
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
	if hash == 0 || len(d.Observed) == 0 {
		return hash
	}

	seen, facets := d.Observed[0], 0
	malformed := graph.EachFacet(seen.Facets, func(name string, facet []byte) {
		hash, facets = withFacet(hash, name, facet), facets+1
	})
	if malformed != nil || facets > 1 || len(d.Observed) > 1 || len(seen.Partitions) > 0 || seen.Name != subject {
		return 0
	}
	return hash
}

var facetSeed = maphash.MakeSeed()

// withFacet returns the fingerprint of a report with a facet, given the hash of its content.
func withFacet(content uint64, name string, facet []byte) uint64 {
	return maphash.Comparable(facetSeed, [...]uint64{
		content, maphash.String(facetSeed, name), maphash.Bytes(facetSeed, facet),
	})
}

// hasOnlyFacts reports whether the content of a delta has only facts about the data store that is its subject.
func hasOnlyFacts(d *graph.Delta) bool {
	c := &d.Content
	if d.Subject.Kind != graph.DataStoreKind || d.Task != graph.Report || d.State != graph.Declared || d.Run != "" ||
		len(c.Reads) > 0 || c.SQL != "" || len(c.Writes) != 1 {
		return false
	}
	w := &c.Writes[0]
	return w.Name == d.Subject && len(w.Aliases) == 0 && w.Lineage == nil && w.Lifecycle == "" && w.RenamedFrom.IsZero()
}

// Unchanged returns true for those of some reports that AppendChanges would leave out. Each is given as an outline,
// which is its delta without facts or facet, and its Fingerprint. It first waits until the log has been applied.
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
	keys, subjects := make([]graph.Key, len(outlines)), make([]graph.ID, len(outlines))
	for i, d := range outlines {
		keys[i], subjects[i] = d.Key(), d.Subject.ID()
	}
	stored, err := n.loadRecords(ctx, slices.Clone(keys))
	if err != nil {
		return err
	}
	observed, err := n.loadObserved(ctx, slices.Clone(subjects))
	if err != nil {
		return err
	}
	v, err := n.store.View(ctx, view.At{})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, v.Close()) }()

	for i, d := range outlines {
		// A fingerprint does not tell which facet its report has, so each stored one is tried.
		content, ok := lastContent(stored.Contribution(keys[i]), d.Time)
		isReported := func(o plan.Observed) bool {
			return o.Facet != nil && hashes[i] == withFacet(content, o.Name, o.Facet)
		}
		matches := ok && (hashes[i] == content || slices.ContainsFunc(observed[subjects[i]], isReported))
		if !matches || n.names.AwaitsAlias(d.Subject) {
			continue
		}
		matters, err := n.timeMatters(ctx, v, d, &stored.Contribution(keys[i]).Record)
		if err != nil {
			return err
		}
		result[i] = !matters
	}
	return nil
}

// lastContent returns the hash of what a contribution, which may be nil, has last reported. ok is false unless that was
// a single declaration before a time.
func lastContent(c *plan.Contribution, before int64) (hash uint64, ok bool) {
	if c == nil || len(c.Record.Runs) == 0 {
		return 0, false
	}
	last := &c.Record.Runs[len(c.Record.Runs)-1]
	if last.State() != graph.Declared || last.Start >= before || len(last.Parts) != 1 {
		return 0, false
	}
	return last.Parts[0].Hash, true
}
