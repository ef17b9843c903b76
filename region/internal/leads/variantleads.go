package leads

import (
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/doubt"
	"headwater/internal/identity/earlier"
	"headwater/internal/problem"
	"headwater/region/internal/lifetime"
	"headwater/region/internal/variants"
)

// hasDoubtfulVariants reports whether a record has flows that the graph may lack.
func hasDoubtfulVariants(r *plan.Record) bool {
	return r.Variation != nil && (r.Variation.Cut || len(r.Variation.Lapsed) > 0) && r.DeletedAt() == 0
}

// mayReadAgain reports whether a job has run only once, not long ago, and has used an earlier table then.
func mayReadAgain(r *plan.Record) bool {
	isActive := r.Activity == graph.Active && r.DeletedAt() == 0
	return slices.ContainsFunc(r.Bindings, isOnEarlierTable) && !lifetime.Recurs(r) && isActive && r.HasOwnRuns()
}

func isOnEarlierTable(b graph.Binding) bool { return earlier.FormerTable(b.To.Name) != b.To.Name }

// replacedInputs returns the names under which such a job has read earlier tables. Its next run would read these names.
func replacedInputs(r *plan.Record, all []*plan.Contribution) (inputs []graph.LapsedInput, _ error) {
	isRead := map[graph.ID]bool{}
	for _, c := range all {
		if c.Record.Origin != r.Origin && c.Record.Origin != graph.DerivedOrigin(r.Origin) {
			continue
		}
		if err := c.EachContent(func(content *graph.Content) {
			for i := range content.Reads {
				isRead[content.Reads[i].Name.ID()] = true
			}
		}); err != nil {
			return nil, err
		}
	}
	for _, b := range r.Bindings {
		if isOnEarlierTable(b) && isRead[b.Name.ID()] {
			inputs = append(inputs, graph.LapsedInput{Name: b.Name, Last: r.Runs[len(r.Runs)-1].Start})
		}
	}
	return inputs, nil
}

// leadsOfVariants returns the leads for the inputs that a process has lately stopped reading, and for the data stores
// of the variants that are cut. omitted has the flows of these variants.
func leadsOfVariants(id graph.ID, all []*plan.Contribution) (leads []doubt.Lead, omitted flowSet, _ error) {
	omitted = flowSet{}
	for _, c := range all {
		if mayReadAgain(&c.Record) {
			inputs, err := replacedInputs(&c.Record, all)
			if err != nil {
				return nil, nil, err
			}
			leads = doubt.AppendLapses(leads, id, inputs)
		}
		if !hasDoubtfulVariants(&c.Record) {
			continue
		}
		isActive := c.Record.Activity == graph.Active
		if isActive {
			leads = doubt.AppendLapses(leads, id, c.Record.Variation.Lapsed)
		}
		if c.Record.Variation.Cut {
			lead, err := leadOfCut(id, c, all, omitted)
			if err != nil {
				return nil, nil, err
			}
			if isActive {
				leads = append(leads, lead)
			}
		}
	}
	return leads, omitted, nil
}

// leadOfCut returns the lead with the data stores that only the earlier runs of a contribution have, or their SQL. It
// adds the flows of all runs to omitted: one that the graph has too changes no tag.
func leadOfCut(id graph.ID, cut *plan.Contribution, all []*plan.Contribution, omitted flowSet) (doubt.Lead, error) {
	shown := map[graph.ID]bool{}
	for _, variant := range cut.Record.Variants() {
		for _, store := range variant.Writes {
			shown[store] = true
		}
	}
	lead := doubt.Lead{Kind: doubt.PartlyUnderstood, Job: id}.
		Because(problem.TooManyVariants.New(variants.MaxVariants, variants.MaxSeenOnce))
	for _, c := range all {
		if c != cut && c.Record.Origin != graph.DerivedOrigin(cut.Record.Origin) {
			continue
		}
		if err := c.ReadArchive(); err != nil {
			return lead, err
		}
		if err := c.EachContent(func(content *graph.Content) {
			omitted.addContent(content)
			for i := range content.Writes {
				if w := &content.Writes[i]; !shown[w.Name.ID()] {
					lead.Writes = append(lead.Writes, w.Name.ID())
					content.InputsOf(w).EachSource(func(s *graph.Source) {
						lead.Reads = append(lead.Reads, s.Name.DataStore().ID())
					})
				}
			}
		}); err != nil {
			return lead, err
		}
	}
	lead.Reads, lead.Writes = graph.SortedSet(lead.Reads), graph.SortedSet(lead.Writes)
	return lead, nil
}
