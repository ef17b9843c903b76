package api

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"headwater/gateway/catalog"
	"headwater/graph/view"
	"headwater/internal/cluster/undo"
)

// maxUndoListed is how many changes or jobs a result can list.
const maxUndoListed = 10_000

// A selector is an argument that limits a retraction or a retirement.
type selector struct {
	name  string
	value *string
}

// undo previews a request. If that is to be applied, it then adds it to the audit trail, and only then applies it: no
// change is made without its entry.
func (m *mutation) undo(ctx context.Context, q undo.Request, why string, selectors []selector) (
	result undo.Result, _ []*view.Gap, err error) {
	var selection []string
	for _, s := range selectors {
		if s.value == nil {
			continue
		}
		if *s.value == "" { // a variable that is not set must not widen the selection
			return result, nil, badInput("%s: is empty", s.name)
		}
		selection = append(selection, fmt.Sprintf("%s %q", s.name, *s.value))
	}
	switch {
	case m.options.Undo == nil:
		return result, nil, &clientError{code: codeUnavailable, message: "this server does not accept changes"}
	case q.Limit < 0 || q.Limit > maxUndoListed:
		return result, nil, badInput("first: must be from 0 to %d", maxUndoListed)
	}
	if q.Who, err = m.who(ctx); err != nil {
		return result, nil, err
	}

	preview := q
	preview.Apply = false
	result, gaps, err := m.options.Undo(ctx, preview)
	if err == nil && q.Apply && len(gaps) > 0 {
		err = gapError("nothing was changed; try again, or choose a region", gaps)
	}
	if err == nil && q.Apply && result.Count > 0 {
		entry := catalog.RecordRetraction{Selection: cmp.Or(strings.Join(selection, ", "), "all"), Count: result.Count}
		entry.Why = why
		c := catalog.Command{Who: q.Who, Change: entry}
		if q.Retraction == nil {
			c.Change = catalog.RecordRetirement(entry)
		}
		recording, cancel := context.WithTimeout(ctx, m.options.Timeout)
		defer cancel()
		if _, err := m.options.Catalog.Change(recording, c); err != nil {
			return result, nil, catalogError(err, "")
		}
	}
	if err == nil && q.Apply && result.Count+len(result.Unfinished) > 0 {
		q.Scopes = result.Scopes
		result, gaps, err = m.options.Undo(context.WithoutCancel(ctx), q)
	}
	listed := make([]*view.Gap, len(gaps))
	for i := range gaps {
		listed[i] = &gaps[i]
	}
	return result, listed, err
}

// Retract implements the GraphQL field Mutation.retract.
func (m *mutation) Retract(ctx context.Context, source, token, namespace *string, since string, until, region *string,
	apply bool, why string, first int) (_ *Retraction, err error) {
	r := undo.Retraction{Source: deref(source), Token: deref(token), Namespace: deref(namespace)}
	if apply && r == (undo.Retraction{}) {
		return nil, badInput("a retraction needs a source, a token or a namespace; a preview lists the senders")
	}
	if r.From, err = parseTime("since", since); err != nil {
		return nil, err
	}
	if until != nil {
		if r.Until, err = parseTime("until", *until); err != nil {
			return nil, err
		}
	}
	if r.From.After(time.Now()) || until != nil && !r.From.Before(r.Until) {
		return nil, badInput("since: must be in the past, and before until")
	}

	q := undo.Request{Retraction: &r, Apply: apply, Region: deref(region), Limit: first}
	result, gaps, err := m.undo(ctx, q, why, []selector{
		{"source", source}, {"token", token}, {"namespace", namespace},
		{"since", &since}, {"until", until}, {"region", region},
	})
	if err != nil {
		return nil, err
	}
	a := &Retraction{
		Applied: apply, Reports: result.Count, Estimated: result.Estimated, Caveats: result.Caveats, Gaps: gaps,
		Added: result.Added, Changed: result.Changed, Deleted: result.Deleted,
	}
	for _, s := range result.Senders {
		a.Senders = append(a.Senders, &ReportSender{
			Region: s.Region, Client: optional(s.Client), Source: s.Source, Reports: s.Reports,
			FirstArrival: *Time(s.First).text(), LastArrival: *Time(s.Last).text(),
		})
	}
	for _, c := range result.Changes {
		a.Changes = append(a.Changes, &GraphChange{
			Effect: GraphEffect(c.Effect), Kind: NodeKind(c.Kind),
			Region: c.Region, Namespace: c.Namespace, Name: c.Name, Details: c.Details,
		})
	}
	return a, nil
}

// RetireJobs implements the GraphQL field Mutation.retireJobs.
func (m *mutation) RetireJobs(ctx context.Context, namespace, environment *string, activity *Activity,
	lastRunBefore, region *string, apply bool, why string, first int) (_ *Retirement, err error) {
	r := undo.Retirement{Namespace: deref(namespace), Environment: deref(environment)}
	r.Activity = deref((*string)(activity))
	if activity != nil && *activity != ActivityDormant && *activity != ActivityOneOff {
		return nil, badInput("activity: only DORMANT and ONE_OFF jobs can be retired")
	}
	if lastRunBefore != nil {
		if r.LastRunBefore, err = parseTime("lastRunBefore", *lastRunBefore); err != nil {
			return nil, err
		}
	}

	q := undo.Request{Retirement: r, Apply: apply, Region: deref(region), Limit: first}
	result, gaps, err := m.undo(ctx, q, why, []selector{
		{"namespace", namespace}, {"environment", environment}, {"activity", (*string)(activity)},
		{"lastRunBefore", lastRunBefore}, {"region", region},
	})
	if err != nil {
		return nil, err
	}
	a := &Retirement{Applied: apply, Count: result.Count, Spared: result.Spared, Gaps: gaps}
	for _, j := range result.Jobs {
		a.Jobs = append(a.Jobs, &IdleJob{
			Region: j.Name.Region, Namespace: j.Name.Namespace, Name: j.Name.Name, Environment: optional(j.Environment),
			Activity: Activity(j.Activity.String()), LastRunAt: Time(j.LastRun).text(),
		})
	}
	return a, nil
}
