package retract

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/jobs/calendar"
	"headwater/region/internal/derivation"
	"headwater/region/internal/journal"
)

// The journal has weeks of reports about the targets, and a retraction needs few of them: the runs around the lost
// ones, the latest runs, and the facets and partitions that take the place of lost ones. One pass chooses these
// without holding any report, and a second one loads them.

// A nearRun is a run at some distance.
type nearRun struct {
	key      graph.RunKey
	distance int64
}

// nearestRuns has the displacedRuns nearest of the runs that were added, the nearest first.
type nearestRuns []nearRun

func (n *nearestRuns) add(key graph.RunKey, distance int64) {
	runs := *n
	if len(runs) == displacedRuns && distance >= runs[displacedRuns-1].distance {
		return
	}
	if i := slices.IndexFunc(runs, func(r nearRun) bool { return r.key == key }); i >= 0 {
		distance = min(distance, runs[i].distance)
		runs = slices.Delete(runs, i, i+1)
	}
	runs = runs[:min(len(runs), displacedRuns-1)]
	i, _ := slices.BinarySearchFunc(runs, distance, func(r nearRun, d int64) int { return cmp.Compare(r.distance, d) })
	*n = slices.Insert(runs, i, nearRun{key, distance})
}

// A neighbourhood chooses among the remaining runs of one target.
type neighbourhood struct {
	// lost has the sorted times of the lost reports. first and last have the runs at the ends of the gaps between them.
	lost        []int64
	first, last []nearestRuns
	definitions nearestRuns
	chosen      map[graph.RunKey]bool
}

func newNeighbourhood(t *target) *neighbourhood {
	n := &neighbourhood{chosen: map[graph.RunKey]bool{}}
	for _, r := range t.lost() {
		n.lost, n.chosen[r.RunKey()] = append(n.lost, r.Time), true
	}
	slices.Sort(n.lost)
	n.first, n.last = make([]nearestRuns, len(n.lost)+1), make([]nearestRuns, len(n.lost)+1)
	return n
}

func (n *neighbourhood) add(t *target, r *journal.Report) {
	key := r.RunKey()
	if r.Run == "" || r.State == graph.Deleting {
		n.definitions.add(key, -r.Time)
	} else {
		t.keptDays[calendar.DayOf(r.Time)] = true
	}
	if last := len(t.estimated) - 1; last >= 0 && t.estimated[0].Time <= r.Time && r.Time <= t.estimated[last].Time {
		n.chosen[key] = true // the history loses this whole span
	}
	gap, _ := slices.BinarySearch(n.lost, r.Time)
	if gap > 0 {
		n.first[gap].add(key, r.Time)
	}
	n.last[gap].add(key, -r.Time)
}

// choose completes chosen.
func (n *neighbourhood) choose() {
	for _, runs := range append(slices.Concat(n.first, n.last), n.definitions) {
		for _, r := range runs {
			n.chosen[r.key] = true
		}
	}
}

// A substitute has the reports of the best time for a facet or a partition, by the hashes of their facets.
type substitute struct {
	rank    int64
	reports map[int64]journal.ID
}

// A substituteKey has a hash in place of a name for facets whose names are not known.
type substituteKey struct {
	observedKey
	hash int64
}

// substitutes chooses the reports with the newest value of each facet, and with the first mention of a lost partition.
type substitutes struct {
	partitions map[observedKey]bool
	best       map[substituteKey]*substitute
	// names caches the names of facets by their hash, since the journal has their text only where it first appears.
	names map[int64][]string
}

const maxCachedFacets = 50_000

func (s *substitutes) offer(k substituteKey, rank, hash int64, r *journal.Report) {
	have := s.best[k]
	switch {
	case have == nil:
		have = &substitute{reports: map[int64]journal.ID{}}
		s.best[k] = have
	case rank < have.rank:
		return
	case rank > have.rank:
		clear(have.reports)
	}
	have.rank, have.reports[hash] = rank, r.ID()
}

// add considers observation i of a report. anyPartition is set if the lost partitions are not known.
func (s *substitutes) add(r *journal.Report, i int, node graph.ID, anyPartition bool) {
	for _, partition := range r.Observed[i].Partitions {
		if k := (observedKey{node, partition, false}); anyPartition || s.partitions[k] {
			s.offer(substituteKey{observedKey: k}, -r.Time, 0, r)
		}
	}
	hash, facets := r.Facets(i)
	names := s.names[hash]
	if names == nil && facets != nil {
		if len(s.names) >= maxCachedFacets {
			clear(s.names)
		}
		_ = graph.EachFacet(facets, func(name string, _ []byte) { names = append(names, name) }) // as in eachObserved
		s.names[hash] = names
	}
	if names == nil && hash != 0 {
		s.offer(substituteKey{observedKey{node: node}, hash}, r.Time, hash, r)
	}
	for _, name := range names {
		s.offer(substituteKey{observedKey: observedKey{node, name, true}}, r.Time, hash, r)
	}
}

// loadKept sets others and keptTimes, and what the targets keep.
func (x *retraction) loadKept(ctx context.Context) (err error) {
	around, keptTimes := map[graph.Key]*neighbourhood{}, map[int64]bool{}
	s := substitutes{map[observedKey]bool{}, map[substituteKey]*substitute{}, map[int64][]string{}}
	var lostTimes []int64
	for key, t := range x.targets {
		around[key], t.keptDays = newNeighbourhood(t), map[calendar.Day]bool{}
		lostTimes = append(lostTimes, around[key].lost...)
	}
	slices.Sort(lostTimes)
	for _, r := range x.retracted {
		eachObserved(&r.Delta, func(_ graph.Name, o plan.Observed) { s.partitions[sightingOf(o).observedKey] = true })
	}

	// The first pass wants no report, so it reads no contents.
	if _, err := x.readJournal(ctx, 0, func(r *journal.Report) bool {
		if x.known[r.ID()] {
			return false
		}
		key := r.Key()
		t := x.targets[key]
		isRelated, isEstimated := t != nil, t != nil && len(t.estimated) > 0
		if t != nil {
			around[key].add(t, r)
		}
		for i := range r.Observed {
			if node := r.Observed[i].Name.ID(); isEstimated || !x.observed[node].IsZero() {
				isRelated = true
				s.add(r, i, node, isEstimated)
			}
		}
		next, _ := slices.BinarySearch(lostTimes, r.Time-derivation.Instant)
		if isRelated && next < len(lostTimes) && lostTimes[next] <= r.Time+derivation.Instant {
			keptTimes[r.Time] = true
		}
		return false
	}); err != nil {
		return err
	}
	for _, n := range around {
		n.choose()
	}
	chosen := map[journal.ID]bool{}
	for _, best := range s.best {
		for _, id := range best.reports {
			chosen[id] = true
		}
	}

	isNear := func(r *journal.Report) bool {
		n := around[r.Key()]
		return n != nil && n.chosen[r.RunKey()]
	}
	x.others, err = x.readJournal(ctx, 0, func(r *journal.Report) bool {
		return !x.known[r.ID()] && (chosen[r.ID()] || isNear(r))
	})
	x.others = append(x.others, x.revised...)
	for _, r := range x.others {
		x.known[r.ID()], keptTimes[r.Time] = true, true
		if isNear(r) {
			t := x.targets[r.Key()]
			t.kept = append(t.kept, r)
		}
	}
	x.keptTimes = slices.Sorted(maps.Keys(keptTimes))
	return err
}
