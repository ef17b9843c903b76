package leads

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
)

// omittedFlows has the flows of the variants that are cut, which tags must follow nevertheless: reaching that limit may
// lift no policy. They are found along with the leads of jobs, and Finder.mu guards them.
type omittedFlows struct {
	byJob map[graph.ID][][2][]graph.ID
	// changes counts the start and the changes of jobs that are or were cut. seen is how many byJob is known to cover.
	changes, seen uint64
}

func isCut(r *plan.Record) bool { return r.Variation != nil && r.Variation.Cut && r.DeletedAt() == 0 }

// note reports whether a refresh may change the flows.
func (o *omittedFlows) note(r *plan.Refresh) bool {
	if o.byJob[r.Key.Subject] == nil && (r.Record == nil || !isCut(r.Record)) {
		return false
	}
	o.changes++
	return true
}

// OmittedFlows returns the flows of values that the graph lacks because jobs have too many variants, as pairs of
// sources and targets.
func (l *Finder) OmittedFlows(ctx context.Context) (all [][2][]graph.ID, _ error) {
	l.mu.Lock()
	changes, seen := l.omitted.changes, l.omitted.seen
	l.mu.Unlock()
	if seen < changes {
		if err := l.jobs.await(ctx); err != nil {
			return nil, fmt.Errorf("find the jobs with too many variants: %w", err)
		}
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	l.omitted.seen = max(l.omitted.seen, changes)
	for _, job := range slices.SortedFunc(maps.Keys(l.omitted.byJob), graph.ID.Compare) {
		all = append(all, l.omitted.byJob[job]...)
	}
	return all, nil
}

// setOmitted replaces the omitted flows of a process.
func (l *Finder) setOmitted(job graph.ID, found flowSet) {
	var flows [][2][]graph.ID
	for _, key := range slices.Sorted(maps.Keys(found)) {
		flows = append(flows, [2][]graph.ID{found[key][0], graph.SortedSet(found[key][1])})
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.omitted.byJob, job)
	if len(flows) > 0 {
		l.omitted.byJob[job] = flows
	}
}

// A flowSet has flows by the bytes of their sources, since all outputs of a run often have the same.
type flowSet map[string][2][]graph.ID

func (s flowSet) addContent(c *graph.Content) {
	for i := range c.Writes {
		table, lineage := c.Writes[i].Name.ID(), c.InputsOf(&c.Writes[i])
		s.add(lineage.Inputs, table)
		for _, column := range lineage.Columns {
			s.add(column.Inputs, table.Column(column.Column))
		}
	}
}

func (s flowSet) add(sources []graph.Source, to graph.ID) {
	var from []graph.ID
	var key []byte
	for _, source := range sources {
		if !source.Masking && source.Kinds.CarriesValues() {
			id := source.Name.ID()
			from, key = append(from, id), append(key, id[:]...)
		}
	}
	if len(from) > 0 {
		s[string(key)] = [2][]graph.ID{from, append(s[string(key)][1], to)}
	}
}
