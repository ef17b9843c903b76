package view

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
)

func (v *rowView) Contributions(ctx context.Context, subjects []graph.ID, emit func(plan.Version) error) ([]Gap, error) {
	if v.jobs {
		return nil, v.jobContributions(ctx, subjects, emit)
	}
	return nil, v.contributions(ctx, subjects, emit)
}

// contributions calls each with the contributions of all names of the subjects, as they are stored.
func (v *rowView) contributions(ctx context.Context, subjects []graph.ID, each func(plan.Version) error) error {
	emit := func(c plan.Version) error {
		if isDropped(c.Record.Origin) {
			return nil
		}
		return each(c)
	}
	keys := make([]graph.Key, 0, len(subjects))
	for _, s := range subjects {
		names, err := v.names(s.Base())
		if err != nil {
			return err
		}
		for _, n := range names {
			keys = append(keys, graph.Key{Subject: n})
		}
	}
	slices.SortFunc(keys, graph.Key.Compare)
	keys = slices.Compact(keys)
	if v.topology == nil || v.remote() {
		return v.rows.Contributions(ctx, keys, func(c *plan.Contribution) error {
			contributions, err := c.At(v.at)
			if err != nil {
				return err
			}
			return emit(contributions)
		})
	}
	for _, k := range keys {
		if err := v.contributionsOf(ctx, k, emit); err != nil {
			return err
		}
	}
	return nil
}

// OnlyHeads lets a view of the present leave the older runs of long records out of its contributions, and returns it.
// Their contents stay the same, and cost no more to read after many runs. It must be called before the first read.
func OnlyHeads(v View) View {
	inner := v
	if wrapper, ok := v.(interface{ Unwrap() View }); ok {
		inner = wrapper.Unwrap()
	}
	if own, ok := inner.(*rowView); ok && own.at == plan.Forever {
		own.onlyHeads = true
	}
	return v
}

// contributionsOf calls emit with the contributions of a subject. Contents are cached for as long as they are valid;
// records, which change with every run, are read each time.
func (v *rowView) contributionsOf(ctx context.Context, k graph.Key, emit func(plan.Version) error) error {
	key := factsKey(k.Subject) + 1 // next to the key of the node's facts
	stamp := v.factsVersion(k.Subject, []graph.ID{k.Subject})
	readRecords, readContributions := v.rows.Records, v.rows.Contributions
	if quick, ok := v.rows.(headReader); ok && v.onlyHeads {
		readRecords = quick.Heads
		readContributions = func(ctx context.Context, keys []graph.Key, emit func(*plan.Contribution) error) error {
			return quick.Extents(ctx, keys, plan.NewestRuns, emit)
		}
	}
	if kept, ok := v.cache.Cached(key); ok {
		if contributions, ok := kept.(*cachedContributions); ok && contributions.subject == k.Subject && contributions.version == stamp {
			return readRecords(ctx, k.Subject, func(r *plan.Record) error {
				s := contributions.byOrigin[r.Origin]
				s.Record = *r
				return emit(s)
			})
		}
	}
	size := 200
	contributions := &cachedContributions{subject: k.Subject, version: stamp, byOrigin: map[string]plan.Version{}}
	if err := readContributions(ctx, []graph.Key{k}, func(c *plan.Contribution) error {
		s, err := c.At(v.at)
		if err != nil {
			return err
		}
		size += c.MemorySize()
		contributions.byOrigin[c.Record.Origin] = plan.Version{Content: s.Content, Provisional: s.Provisional, From: s.From}
		return emit(s)
	}); err != nil {
		return err
	}
	v.cache.Cache(key, contributions, size)
	return nil
}

// cachedContributions are the contributions of one subject, by origin, without their records.
type cachedContributions struct {
	subject  graph.ID
	version  uint64 // version is rowView.factsVersion when they were read.
	byOrigin map[string]plan.Version
}
