package leads

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// Examining every job for each answer would be too slow, so the Finder keeps an index of candidates: the jobs that may
// have a lead. This file updates, rebuilds, saves and loads that index.

// Apply implements index.Index. It notes which leads a batch may change.
func (l *Finder) Apply(b *plan.Batch) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.noteJobs(b)
	l.noteTwins(b)
}

// noteJobs marks the jobs of a batch that are or become candidates, so that they are examined again.
func (l *Finder) noteJobs(b *plan.Batch) {
	var stale []graph.ID
	for i := range b.Changes {
		stale = append(stale, l.noteRemoteTables(&b.Changes[i])...)
		stale = append(stale, l.noteLookups(&b.Changes[i])...)
		if c := &b.Changes[i]; l.isCandidate(c.Key.Subject) || l.addsDoubt(c) {
			l.candidates[c.Key.Subject] = true
			stale = append(append(stale, c.Key.Subject), c.Nodes()...)
		}
	}
	for i := range b.Refreshes {
		r := &b.Refreshes[i]
		isRevised := l.revisesStatus(r) || l.revisesLead(r)
		isRevised = isRevised || l.isCandidate(r.Key.Subject) && hasJustRepeated(r.Record)
		if l.omitted.note(r) || l.runsAddDoubt(r.Key.Subject, r.Record) || isRevised {
			l.candidates[r.Key.Subject] = true
			stale = append(stale, r.Key.Subject)
		}
	}
	for _, o := range b.Expired.Observed {
		if l.isCandidate(o.Node) {
			l.candidates[o.Node] = true
			stale = append(stale, o.Node)
		}
	}
	l.jobs.invalidate(stale, nil)
}

// facetsOfLeads are the keys of the facets from which a lead takes its code, its mentions and its file.
var facetsOfLeads = [][]byte{[]byte(`"` + problem.Facet + `"`), []byte(`"` + mention.Facet + `"`), []byte(`"task"`)}

// revisesLead reports whether a job with a lead may have reported one of these facets.
func (l *Finder) revisesLead(r *plan.Refresh) bool {
	return l.isCandidate(r.Key.Subject) && slices.ContainsFunc(r.Observed, func(o graph.Observation) bool {
		return slices.ContainsFunc(facetsOfLeads, func(key []byte) bool { return bytes.Contains(o.Facets, key) })
	})
}

func (l *Finder) isCandidate(id graph.ID) bool {
	_, known := l.candidates[id]
	return known
}

// addsDoubt reports whether a change belongs to a job with a doubtful tag, an unknown table or a dated one, or to
// half a stream.
func (l *Finder) addsDoubt(c *plan.Change) bool {
	if c.Key.Subject.Kind() != graph.ProcessKind {
		return false
	}
	hasTag := func(e plan.FactsEdit) bool { return e.Facts != nil && isDoubtful(e.Facts) }
	mayJoinOthers := mayBecomeHalf(c) || addsDates(c)
	return slices.ContainsFunc(c.Facts, hasTag) || l.UnknownTables(c.Key.Subject) != nil || mayJoinOthers
}

// runsAddDoubt reports whether a job's runs make it a candidate: all have failed, some variants may be missing,
// the only one has read an earlier table, or they look like the batches of a stream.
func (l *Finder) runsAddDoubt(subject graph.ID, r *plan.Record) bool {
	if r == nil || subject.Kind() != graph.ProcessKind {
		return false
	}
	if r.HasOnlyFailed() {
		return true
	}
	if l.isCandidate(subject) {
		return false
	}
	return hasDoubtfulVariants(r) || mayReadAgain(r) || runsInBatches(r)
}

// noteTwins notes the changes of which data stores there are, of who uses them, and of the namespaces of jobs.
func (l *Finder) noteTwins(b *plan.Batch) {
	var ofTwins []graph.ID
	var added []graph.Name
	for i := range b.Changes {
		c := &b.Changes[i]
		admitted := l.compared.admitAliases(c)
		for i, name := range c.Names {
			if isDataStore(name) && !l.compared.admit(name, c.NameIDs[i]) {
				added = append(added, name)
			}
		}
		for _, e := range c.Aliases {
			if !admitted[e] {
				ofTwins = append(ofTwins, e.From, e.To)
			}
		}
		ofTwins = append(ofTwins, l.compared.pairedUses(c)...)
		for _, e := range c.Deletions {
			ofTwins = append(ofTwins, e.Node)
		}
		for _, e := range c.Facts {
			if (e.Facts == nil) != (e.OldFacts == nil) && !l.compared.isUnique(e.Node) {
				ofTwins = append(ofTwins, e.Node)
			}
		}
	}
	l.twins.invalidate(ofTwins, added)
}

// Rebuild implements index.Index.
func (l *Finder) Rebuild(key graph.Key, r *plan.Record) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.runsAddDoubt(key.Subject, r) {
		l.candidates[key.Subject] = true
	} else if key.Subject.Kind() == graph.ProcessKind {
		l.unchecked = append(l.unchecked, key.Subject)
	}
}

// findCandidates checks the facts of the jobs that a rebuild has left unchecked, after a crash or an upgrade.
func (l *Finder) findCandidates(ctx context.Context) error {
	if err := l.built.Wait(ctx); err != nil {
		return err
	}
	l.mu.Lock()
	unchecked := graph.SortedSet(slices.Clone(l.unchecked))
	l.mu.Unlock()

	if len(unchecked) == 0 && l.hasSoughtDates {
		return nil
	}

	// Facts do not show that a job uses dates, so the graph is asked. Other settings may count other names as dated,
	// so that is done after each start.
	usesDates, err := l.usersOfDates(ctx)
	if err != nil {
		return err
	}

	unchecked = graph.SortedSet(slices.AppendSeq(unchecked, maps.Keys(usesDates)))

	var found []graph.ID
	check := func(job view.Node) error {
		mayHaveLead := isDoubtful(&job.Facts) || job.Facts.Kind == "" || job.Facts.Kind == sparkKind
		for _, name := range append([]graph.Name{job.Name}, job.Aliases...) {
			if mayHaveLead || usesDates[job.ID] || l.UnknownTables(name.ID()) != nil {
				found = append(found, name.ID())
			}
		}
		return nil
	}
	const perView = 1000
	yield := l.Pace()
	for batch := range slices.Chunk(unchecked, perView) {
		if err := l.inBackgroundView(ctx, func(v view.View) error {
			_, err := v.Nodes(ctx, batch, view.WantUncached, check)
			return err
		}); err != nil {
			return err
		}
		yield(ctx)
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	for _, id := range found {
		l.candidates[id] = true
	}
	l.unchecked, l.hasSoughtDates = nil, true
	return nil
}

// savedJobs is the saved form of Finder.candidates and Finder.unchecked.
type savedJobs struct {
	Tagged    []string `json:"tagged,omitempty"`
	Unchecked []string `json:"unchecked,omitempty"`
}

// Save implements index.Index.
func (l *Finder) Save() ([]byte, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return json.Marshal(savedJobs{formatIDs(slices.Collect(maps.Keys(l.candidates))), formatIDs(l.unchecked)})
}

// Load implements index.Index.
func (l *Finder) Load(state []byte) error {
	var saved savedJobs
	err := json.Unmarshal(state, &saved)
	tagged, ofTagged := parseIDs(saved.Tagged)
	unchecked, ofUnchecked := parseIDs(saved.Unchecked)
	if err := errors.Join(err, ofTagged, ofUnchecked); err != nil {
		return err
	}
	for _, id := range tagged {
		l.candidates[id] = true
	}
	l.unchecked = unchecked
	return nil
}

func formatIDs(ids []graph.ID) (texts []string) {
	for _, id := range ids {
		texts = append(texts, id.String())
	}
	slices.Sort(texts)
	return slices.Compact(texts)
}

func parseIDs(texts []string) (ids []graph.ID, _ error) {
	for _, text := range texts {
		id, err := graph.ParseID(text)
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	return ids, nil
}
