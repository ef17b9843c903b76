package trace

import (
	"context"
	"fmt"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/application"
	"headwater/internal/arrival"
	"headwater/internal/cluster/undo"
	"headwater/internal/traced"
)

// Pause reports what has been evaluated, and then calls f while nothing is reported. Spans are accepted meanwhile. f
// gets what a retraction needs: the summaries, and the receiver's part of undo.Inputs.Forget.
func (r *Receiver) Pause(ctx context.Context,
	f func(s undo.Summarizer, forget func(context.Context, *undo.Retraction, *undo.Outcome) error) error) error {
	if err := r.waitRestored(ctx); err != nil {
		return err
	}
	if err := r.takeTurn(ctx); err != nil {
		return err
	}
	defer r.endTurn()
	if err := r.reportFlows(ctx, time.Now()); err != nil {
		return err
	}
	return f(summarizer{r}, r.forget)
}

func (r *Receiver) takeTurn(ctx context.Context) error {
	select {
	case r.turn <- struct{}{}:
		return nil
	case <-ctx.Done():
		return fmt.Errorf("wait for another report of traces, or for a retraction: %w", ctx.Err())
	}
}

func (r *Receiver) endTurn() { <-r.turn }

// selects reports whether a retraction is about the spans that a sender has sent for a service, at any time.
func selects(q *undo.Retraction, id arrival.SenderID, service graph.Name) bool {
	if q.Source == Origin { // this includes the traces from Kafka
		id.Source = 0
	}
	return id.Matches(q, Origin, service.Namespace)
}

// sendersWithout returns the senders that remain after a retraction.
func (u *usage) sendersWithout(q *undo.Retraction, service graph.Name) (rest []arrival.Span) {
	for _, s := range u.Senders {
		remains := true
		if selects(q, s.SenderID, service) {
			s, remains = s.Without(q)
		}
		if remains {
			rest = append(rest, s)
		}
	}
	return rest
}

// usages returns that of an operation and those of its accesses.
func (o *operationFlows) usages() []*usage {
	all := []*usage{&o.usage}
	for _, w := range o.accesses {
		all = append(all, &w.usage)
	}
	return all
}

// effect reports whether a retraction concerns an operation, and whether anything remains of it.
func (o *operationFlows) effect(q *undo.Retraction, service graph.Name) (concerns, remains bool) {
	for _, u := range o.usages() {
		rest := u.sendersWithout(q, service)
		concerns, remains = concerns || !slices.Equal(rest, u.Senders), remains || len(rest) > 0
	}
	for _, p := range o.probes {
		isSelected := p.isSelected(q, service)
		concerns, remains = concerns || isSelected, remains || !isSelected
	}
	return concerns, remains || !concerns
}

// retract removes the accesses that only the selected spans have shown, and returns their number.
func (o *operationFlows) retract(q *undo.Retraction, service graph.Name) (removed int) {
	o.Senders = o.sendersWithout(q, service)
	for a, w := range o.accesses {
		w.Senders = w.sendersWithout(q, service)
		if len(w.Senders) == 0 {
			delete(o.accesses, a)
			removed++
		}
	}
	o.probes = slices.DeleteFunc(o.probes, func(p *probeResult) bool { return p.isSelected(q, service) })
	if q.Source != traced.ProbeSystem {
		o.forgetReleases()
	}
	return removed
}

// A summarizer implements undo.Summarizer. The update of an operation is a summary.
type summarizer struct{ *Receiver }

func (summarizer) Role(d *graph.Delta) undo.Role {
	switch system := graph.System(d.Origin); {
	case system != Origin && system != OriginMarked && system != traced.ProbeSystem:
		return undo.NoSummary
	case d.Origin != Origin && len(d.Observed) > 0:
		return undo.Head
	}
	return undo.Tail
}

// headKey returns the key of an operation's main contribution, and the name of its service.
func (r *Receiver) headKey(s *serviceFlows, o *operationFlows) (graph.Key, graph.Name) {
	process := (&reporter{options: &r.options}).process(s.service)
	return graph.Key{Subject: process.ID(), Origin: origin(Origin, o.operation)}, process
}

func (r summarizer) Summaries(q *undo.Retraction, result *undo.Result) map[graph.Key]bool {
	result.Count += r.pending.retract(q, false)
	isAnonymous := func(s arrival.Span) bool { return s.SenderID == arrival.SenderID{} && q.Covers(s.First.UnixNano()) }
	heads := map[graph.Key]bool{}
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, s := range r.flows.services {
		for _, o := range s.operations {
			key, process := r.headKey(s, o)
			concerns, remains := o.effect(q, process)
			if concerns {
				heads[key] = true
			}
			if concerns && remains && q.Source != traced.ProbeSystem {
				result.Warn("Endpoints that other traces have shown too keep their call counts, addresses and marks.")
			}
			if q.Token != "" && slices.ContainsFunc(o.Senders, isAnonymous) {
				result.Warn(`Traces that an earlier release received have no sender. Select the source "trace".`)
			}
		}
	}
	return heads
}

func (r summarizer) Revise(ctx context.Context, q *undo.Retraction, head *graph.Delta) ([]graph.Delta, bool, error) {
	var t application.Traffic
	isTraffic := false
	if err := graph.EachFacet(head.Observed[0].Facets, func(name string, facet []byte) {
		t, isTraffic = application.ParseTraffic(name, facet)
	}); err != nil || !isTraffic {
		return nil, true, err // the operation has ended
	}

	// The facet has all that the update was made from.
	service := application.Service{Application: application.Of(head.Subject), Name: head.Subject.Name}
	past := flows{services: map[application.Service]*serviceFlows{}}
	past.restore(service, t)
	o := past.find(service, t.Operation)
	if concerns, remains := o.effect(q, head.Subject); !concerns || !remains {
		return nil, remains, nil
	}
	o.retract(q, head.Subject)
	past.services[service].chooseProbes()
	v, err := r.options.Reader.View(ctx, view.At{})
	if err != nil {
		return nil, false, err
	}
	known := schemas{view: v, read: map[graph.Name][]string{}}
	then := reporter{options: &r.options, now: time.Unix(0, head.Time)}
	then.columns = func(n graph.Name) []string { return known.columns(ctx, n) }
	u := then.update(past.services[service], o)
	return u.deltas, true, known.close()
}

// forget removes the selected spans from the flows, and reports what remains of their services. The store may have
// lost that together with a summary.
func (r *Receiver) forget(ctx context.Context, q *undo.Retraction, outcome *undo.Outcome) error {
	r.pending.retract(q, true)
	touched := map[graph.ID]bool{}
	for key := range outcome.Remains {
		touched[key.Subject] = true
	}
	r.mu.Lock()
	for _, s := range r.flows.services {
		for _, o := range s.operations {
			key, process := r.headKey(s, o)
			concerns, remains := o.effect(q, process)
			o.changed = o.changed || concerns || touched[key.Subject]
			if concerns {
				o.news = nil
				r.flows.accesses -= o.retract(q, process)
				r.flows.recent = recentSpans{}
			}
			if !remains {
				delete(s.operations, o.operation)
			}
			if !remains && outcome.Remains[key].Content != nil { // it has summaries from before the journal
				s.retired = append(s.retired, o)
			}
		}
		if len(s.operations)+len(s.retired) == 0 {
			delete(r.flows.services, s.service)
		}
	}
	r.mu.Unlock()
	return r.reportAndCheckpoint(ctx, time.Now())
}

// retract counts the traces with selected spans, and removes these spans if apply is set.
func (p *pending) retract(q *undo.Retraction, apply bool) (traces int) {
	isSelected := func(s span) bool {
		return q.Covers(s.from.arrived.UnixNano()) && selects(q, s.from.id, s.service.Process())
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, t := range p.queue {
		if !slices.ContainsFunc(t.spans, isSelected) {
			continue
		}
		traces++
		t.spans = slices.DeleteFunc(t.spans, func(s span) bool {
			if !apply || !isSelected(s) {
				return false
			}
			s.from.waiting.Add(-1)
			p.spans--
			return true
		})
	}
	return traces
}
