package plan

import (
	"context"
	"fmt"
	"math"
	"slices"

	"headwater/graph"
)

// A Loader reads from a store what planning needs. It is implemented by stores.
type Loader interface {
	// Load adds what n lists to s, in one batch of reads.
	Load(ctx context.Context, n Need, s *State) error
}

// sortUnique sorts s in place and removes duplicates.
func sortUnique[T comparable](s []T, compare func(a, b T) int) []T {
	slices.SortFunc(s, compare)
	return slices.Compact(s)
}

// LoadAndPlan loads what planning d needs, and plans it.
func LoadAndPlan(ctx context.Context, from Loader, s *State, d *graph.Delta) (Planned, error) {
	if err := LoadFor(ctx, from, s, d); err != nil {
		return Planned{}, err
	}
	return Plan(s, d)
}

// LoadFor loads what planning the deltas needs. It reads in rounds, each of which depends on the one before and covers
// all deltas.
func LoadFor(ctx context.Context, from Loader, s *State, deltas ...*graph.Delta) error {
	for {
		var all Need
		for _, d := range deltas {
			n, err := s.Missing(d)
			if err != nil {
				return fmt.Errorf("plan %s of %s: %w", d.Subject, d.Origin, err)
			}
			all.Contributions = append(all.Contributions, n.Contributions...)
			all.Parts, all.NewestParts = append(all.Parts, n.Parts...), append(all.NewestParts, n.NewestParts...)
			all.Deletions = append(all.Deletions, n.Deletions...)
			all.Writers = append(all.Writers, n.Writers...)
		}
		if all.IsZero() {
			return nil
		}
		all.Contributions, all.Parts, all.NewestParts = sortUnique(all.Contributions, graph.Key.Compare), sortUnique(all.Parts, graph.Key.Compare), sortUnique(all.NewestParts, graph.Key.Compare)
		all.Deletions, all.Writers = sortUnique(all.Deletions, graph.ID.Compare), sortUnique(all.Writers, graph.ID.Compare)
		if err := from.Load(ctx, all, s); err != nil {
			return err
		}
	}
}

// LoadContribution loads a contribution with all its runs and parts.
func LoadContribution(ctx context.Context, from Loader, s *State, k graph.Key) error {
	return LoadSince(ctx, from, s, k, math.MinInt64)
}

// Add adds the effect of one delta to the batch, and increments the revision if readers can see it.
func (b *Batch) Add(p Planned) {
	if p.Change != nil {
		if p.Change.Visible() {
			b.Mark.Revision++
		}
		b.Changes = append(b.Changes, *p.Change)
	}
	if p.Refresh.Record != nil || len(p.Refresh.Observed) > 0 {
		b.Refreshes = append(b.Refreshes, p.Refresh)
	}
}

// A Batch is the effect of a range of the log.
type Batch struct {
	// Mark is the state after the batch.
	Mark graph.Mark
	// Region is the region whose log it is.
	Region    string
	Changes   []Change
	Refreshes []Refresh
	// Archives are only set for a store that has called State.UseArchives. Later edits replace earlier ones.
	Archives []ArchiveEdit `json:",omitempty"`
	// Expired is removed from the store.
	Expired Expired
	// Stream has the entries of the region's change stream that describe the changes, for stores that keep the stream.
	Stream []StreamEntry
	// LogEdits are the changes of what the log keeps beside its entries, for stores that have a copy of that.
	LogEdits []graph.KeyEdit
}

// A StreamEntry is an entry of a region's change stream as stores keep it: opaque bytes under a sequence number that
// increments by one. The first number may be any but 0.
type StreamEntry struct {
	Sequence uint64
	Value    []byte
	// Edits, unless empty, describe the change in detail. They are stored apart, since followers of the stream do not read them.
	Edits []byte
}

// Expired lists the rows without history that a store no longer needs.
type Expired struct {
	Observed []Observed
	// IDs are mentioned by nothing, and have no other observations. Names are those of them that the store has.
	IDs   []graph.ID
	Names []graph.Name
	// KeepPaths keeps the paths of their columns, which recent entries of the change stream refer to.
	KeepPaths bool
	// Unused are data stores that only their own contributions mention, and that have been dropped or have nothing but
	// aliases from rules. A store does not remove them; the region may remove these contributions.
	Unused []graph.ID
}
