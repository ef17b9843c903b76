package leads

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/doubt"
	"headwater/internal/mention"
	"headwater/internal/problem"
	"headwater/region/internal/derivation"
	"headwater/region/internal/fault"
)

// findDoubtfulJobs returns the leads of all jobs, and how many processes it has looked at.
func (l *Finder) findDoubtfulJobs(ctx context.Context) (all []doubt.Lead, work int, err error) {
	if err := l.findCandidates(ctx); err != nil {
		return nil, 0, err
	}
	l.mu.Lock()
	var changed []graph.ID
	for id, hasChanged := range l.candidates {
		if l.candidates[id] = false; hasChanged {
			changed = append(changed, id)
		}
	}
	l.mu.Unlock()

	err = l.inBackgroundView(ctx, func(v view.View) (err error) {
		if all, err = l.leadsOfUnstable(ctx, v); err != nil {
			return err
		}
		return l.examineDoubtful(ctx, v, changed)
	})
	l.mu.Lock()
	for _, id := range changed {
		doubtful := l.examined[id] != nil || l.halves[id] != nil || l.dateUses[id] != nil
		if err != nil {
			l.candidates[id] = true
		} else if !doubtful && !l.candidates[id] && l.omitted.byJob[id] == nil {
			delete(l.candidates, id)
		}
	}
	l.mu.Unlock()
	if err != nil {
		return nil, 0, err
	}

	for _, id := range slices.SortedFunc(maps.Keys(l.examined), graph.ID.Compare) {
		all = append(all, l.examined[id]...)
	}
	all = slices.Concat(all, leadsOfStreams(l.halves), l.leadsOfDates())
	return all, len(all), nil
}

// examineDoubtful updates Finder.examined for some processes.
func (l *Finder) examineDoubtful(ctx context.Context, v view.View, ids []graph.ID) error {
	yield := l.Pace()
	for _, id := range ids {
		leads, err := l.leadsOfJob(ctx, v, id)
		if err != nil {
			return err
		}
		delete(l.examined, id)
		if leads != nil {
			l.examined[id] = leads
		}
		yield(ctx)
	}
	return nil
}

// leadsOfJob returns the leads of one name of a process, as far as its reports are not damaged. It also updates the
// omitted flows, the halves of streams and the uses of dates.
func (l *Finder) leadsOfJob(ctx context.Context, v view.View, id graph.ID) (_ []doubt.Lead, failed error) {
	succeeded := func(err error) bool {
		if !fault.IsDamaged(err) {
			failed = errors.Join(failed, err)
		}
		return err == nil
	}
	contributions, err := view.StoredExtents(ctx, v, id, plan.NewestRuns)
	isWhole := succeeded(err)

	leads, omitted, err := leadsOfVariants(id, contributions)
	if succeeded(err) && isWhole {
		l.setOmitted(id, omitted)
	}
	lead, err := l.leadOf(ctx, v, id, contributions)
	succeeded(err)
	if lead.Reason != "" {
		leads = append(leads, lead)
	}
	ofStatus, err := l.leadOfStatus(ctx, v, id, contributions)
	if succeeded(err) && ofStatus.Reason != "" {
		leads = append(leads, ofStatus)
	}
	narrow, err := narrowLeads(ctx, v, id, contributions)
	if succeeded(err) {
		leads = append(leads, narrow...)
	}
	if remote, err := l.leadsOfRemoteTables(ctx, v, id, contributions); succeeded(err) && remote != nil {
		leads = append(remote, leads...) // even an empty list keeps the job a candidate
	}
	if outdated, err := l.leadsOfLookups(ctx, v, id, contributions); succeeded(err) && outdated != nil {
		leads = append(outdated, leads...)
	}
	delete(l.halves, id)
	if half, err := streamHalfOf(contributions); succeeded(err) && half != nil {
		l.halves[id] = half
	}
	delete(l.dateUses, id)
	if use, err := l.dateUseOf(contributions); succeeded(err) && use != nil {
		l.dateUses[id] = use
	}
	portable := portableID(contributions)
	for i := range leads {
		leads[i].PortableJob = portable
	}
	return leads, failed
}

// portableID returns the doubt.PortableID of the subject of some contributions, or zero if there are none.
func portableID(contributions []*plan.Contribution) graph.ID {
	if len(contributions) == 0 {
		return graph.ID{}
	}
	return doubt.PortableID(contributions[0].Record.Subject)
}

// problemOfTag returns the problem for a tag with which a process shows that it was not fully understood, or else zero.
func problemOfTag(t graph.Tag) problem.Value {
	switch t.Name {
	case mention.IncompleteTag:
		return cmp.Or(problem.Text(t.Value), problem.ProducerIncomplete.New())
	case "sql-timed-out":
		return problem.SQLTooLarge.New()
	case derivation.RefusedTag:
		return problem.WriteRefused.New(t.Value)
	}
	return problem.Value{}
}

// reasonToDoubt returns why a process was not fully understood, or zero.
func reasonToDoubt(f *graph.Facts) problem.Value {
	for _, t := range f.Tags {
		if why := problemOfTag(t); !why.IsZero() && t.Column == "" {
			return why
		}
	}
	return problem.Value{}
}

// isDoubtful reports whether the facts of a process show that some of it was not understood.
func isDoubtful(f *graph.Facts) bool {
	isNarrow := func(t graph.Tag) bool {
		return doubt.IsFieldTag(t) || t.Name == mention.UnclearTag || t.Name == mention.UnknownTablesTag ||
			t.Name == mention.StarTag || t.Name == mention.MaskedTag || t.Name == mention.CutTag ||
			t.Name == mention.UnprobedTag || t.Name == mention.UnparsedTag || t.Name == mention.RemoteTag ||
			t.Name == mention.LookupsTag
	}
	return !reasonToDoubt(f).IsZero() || unresolvedColumnsOf(f) != "" || slices.ContainsFunc(f.Tags, isNarrow)
}

// unresolvedColumnsOf returns the value of a process's [mention.UnresolvedTag], or an empty string.
func unresolvedColumnsOf(f *graph.Facts) string {
	if i := slices.IndexFunc(f.Tags, func(t graph.Tag) bool { return t.Name == mention.UnresolvedTag }); i >= 0 {
		return f.Tags[i].Value
	}
	return ""
}
