package doubt

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/internal/mention"
)

// A Survey lists the causes of doubts in the whole graph.
type Survey struct {
	// Causes are sorted: first those with an open doubt, and then by the number of data stores that they affect.
	Causes []*SurveyedCause
	// Incomplete has the reasons why causes may be missing.
	Incomplete []Doubt

	graph *snapshot.Snapshot
	byID  map[string]*SurveyedCause
	// accepted has the IDs of accepted places.
	accepted map[string]bool
}

// A SurveyedCause is a cause with all places in which it occurs.
type SurveyedCause struct {
	Cause
	Places []*Place
	// Open counts the places that are not accepted. Affected counts the data stores whose lineage has one of their
	// doubts within surveyDepth hops.
	Open, Affected int

	byOrigin map[[4]string]*Place
	// starts has, for the directions upstream and downstream, the data stores from which open doubts spread that way.
	starts map[graph.Direction][]snapshot.Node
}

// A Place is an origin with the sorted names of the data stores that it concerns directly.
type Place struct {
	Origin
	File   File
	Tables []string
}

const surveyDepth, surveyBatch = 3, 1000

// Survey finds the doubts of each data store in a snapshot, in the way that answers do, and groups them by cause.
func (k *Knowledge) Survey(ctx context.Context, v view.View, g *snapshot.Snapshot) (*Survey, error) {
	s := &Survey{graph: g, byID: map[string]*SurveyedCause{}, accepted: map[string]bool{}}
	if k == nil {
		return s, nil
	}
	k, gaps, err := k.WithTwinsOf(ctx, v, g, g.IsDataStore)
	if err != nil {
		return nil, err
	}
	for _, gap := range gaps {
		s.Incomplete = append(s.Incomplete, OfGap(gap))
	}
	for _, source := range k.Sources {
		s.addSource(source)
	}

	// A missing reader concerns the answers for everything upstream, and a missing writer those downstream.
	leads := &Knowledge{Parts: k.Parts, Unruled: k.Unruled}
	for batch := range slices.Chunk(k.candidates(g), surveyBatch) {
		for _, direction := range []graph.Direction{graph.Downstream, graph.Upstream} {
			scope := Scope{Writers: batch, OtherRoots: batch, ByColumn: true, separately: true}
			if direction == graph.Upstream {
				scope.Readers, scope.Writers = batch, nil
			}
			found, err := leads.Find(ctx, v, scope, false)
			if err != nil {
				return nil, err
			}
			for _, d := range found {
				s.add(d, g.Find(d.about), direction)
			}
		}
	}

	// Some places concern no known data store.
	withoutSources := *k
	withoutSources.Sources = nil
	rest, err := withoutSources.Find(ctx, v, Scope{Everything: true, ByColumn: true, Probes: true}, false)
	if err != nil {
		return nil, err
	}
	for _, d := range rest {
		s.add(d, snapshot.None, graph.Downstream)
	}
	return s, s.conclude(ctx)
}

// candidates returns the data stores that a lead names. The others need not be read.
func (k *Knowledge) candidates(g *snapshot.Snapshot) (ids []graph.ID) {
	isNamed := func(name graph.Name) bool {
		id, word := name.ID(), mention.Named(name.Name, 0).Name
		return k.Unruled[name.Normalized().Namespace] != nil || slices.ContainsFunc(k.Parts, func(p *Part) bool {
			return p.indexed().byNode[id] != nil || p.byName[word] != nil
		})
	}
	for n := range g.DataStores() {
		if isNamed(g.Name(n)) || slices.ContainsFunc(g.Aliases(n), isNamed) {
			ids = append(ids, g.ID(n))
		}
	}
	return ids
}

func (s *Survey) addSource(source Source) {
	c := s.add(source.describe(false), snapshot.None, graph.Downstream)
	for n := range s.graph.DataStores() {
		if source.concerns(placeOf(s.graph.Name(n))) {
			c.starts[graph.Upstream] = append(c.starts[graph.Upstream], n)
		}
	}
	if !source.OnlyReaders {
		c.starts[graph.Downstream] = c.starts[graph.Upstream]
	}
}

// add records a doubt about a data store, which may be None. It returns nil if the doubt is about the survey itself.
func (s *Survey) add(d Doubt, store snapshot.Node, spreads graph.Direction) *SurveyedCause {
	if d.IsTransient() {
		s.Incomplete = append(s.Incomplete, d)
		return nil
	}
	d.identify()
	c := s.byID[d.Cause.ID]
	if c == nil {
		c = &SurveyedCause{
			Cause: d.Cause, byOrigin: map[[4]string]*Place{}, starts: map[graph.Direction][]snapshot.Node{},
		}
		s.byID[c.ID] = c
	}
	key := [4]string{d.Origin.ID, d.Origin.Checksum, d.Origin.namespace, d.Origin.FormerID}
	p := c.byOrigin[key]
	if p == nil {
		p = &Place{Origin: d.Origin}
		c.byOrigin[key] = p
		if p.Accepted == nil {
			c.Open++
		} else {
			s.accepted[p.ID] = true
		}
	}

	// A file has a line for each table. Keep the first, and prefer the lines of a scan to those of a job.
	if len(d.Files) > 0 && d.Kind != Twin {
		if f := d.Files[0]; p.File.Source == "" || f.Source != "" && f.Line > 0 && f.Line < p.File.Line {
			p.File, p.Label, p.Reason, p.Detail = f, d.Origin.Label, d.Origin.Reason, d.Origin.Detail
		}
	}
	if store != snapshot.None {
		p.Tables = append(p.Tables, s.graph.Name(store).Name)
		if p.Accepted == nil {
			c.starts[spreads] = append(c.starts[spreads], store)
		}
	}
	return c
}

// conclude counts and sorts.
func (s *Survey) conclude(ctx context.Context) error {
	for _, c := range s.byID {
		if err := ctx.Err(); err != nil {
			return err
		}
		affected := map[snapshot.Node]bool{}
		for direction, starts := range c.starts {
			for n := range s.reach(starts, direction) {
				if s.graph.IsDataStore(n) {
					affected[n] = true
				}
			}
		}
		c.Affected = len(affected)
		c.Places = slices.SortedFunc(maps.Values(c.byOrigin), func(a, b *Place) int {
			return cmp.Or(cmp.Compare(a.Label, b.Label), cmp.Compare(a.Checksum, b.Checksum),
				cmp.Compare(a.FormerID, b.FormerID))
		})
		for _, p := range c.Places {
			p.Expired = p.Expired && !s.accepted[p.ID] // or the entry is for the same path in another repository
			slices.Sort(p.Tables)
			p.Tables = slices.Compact(p.Tables)
		}
	}
	s.Causes = slices.SortedFunc(maps.Values(s.byID), func(a, b *SurveyedCause) int {
		return cmp.Or(b.Affected-a.Affected, b.Open-a.Open, cmp.Compare(a.key, b.key))
	})
	return nil
}

// reach returns the data stores and hubs that are less than surveyDepth hops from some starts. The missing edge
// would be the last hop.
func (s *Survey) reach(starts []snapshot.Node, direction graph.Direction) map[snapshot.Node]bool {
	flowsOf := s.graph.Targets
	if direction == graph.Upstream {
		flowsOf = s.graph.Sources
	}
	seen := map[snapshot.Node]bool{}
	var next []snapshot.Node
	var visit func(n snapshot.Node)
	visit = func(n snapshot.Node) {
		if seen[n] {
			return
		}
		seen[n] = true
		if !s.graph.IsHub(n) {
			next = append(next, n)
			return
		}
		for _, f := range flowsOf(n) { // a hub is no hop
			visit(f.Node)
		}
	}
	for _, n := range starts {
		visit(n)
	}
	for range surveyDepth - 1 {
		level := next
		next = nil
		for _, n := range level {
			for _, f := range flowsOf(n) {
				visit(f.Node)
			}
		}
	}
	return seen
}
