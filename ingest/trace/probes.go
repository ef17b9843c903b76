package trace

// An operation keeps the results of headwater probe for a few versions of its service. Those of the running versions
// apply; see probeflows.go for what they change.

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"headwater/graph"
	"headwater/ingest/application"
	"headwater/internal/arrival"
	"headwater/internal/budget"
	"headwater/internal/cluster/undo"
	"headwater/internal/traced"
)

const (
	// maxProbes is the number of versions whose results an operation keeps.
	maxProbes = 4
	// maxProbeEntries limits the flows and columns in the result for one endpoint.
	maxProbeEntries = 10_000
)

// A probeResult is a result with its sender, so that it can be retracted.
type probeResult struct {
	traced.StoredResult
	usage
}

// isSelected reports whether a retraction removes the result.
func (p *probeResult) isSelected(q *undo.Retraction, service graph.Name) bool {
	return q.Covers(p.Received.UnixNano()) && slices.ContainsFunc(p.Senders, func(s arrival.Span) bool {
		return s.Matches(q, traced.ProbeSystem, service.Namespace)
	})
}

// addProbe accepts the member "probe" of a message.
func (r *Receiver) addProbe(ctx context.Context, body []byte, now time.Time) error {
	p, err := parseProbe(body)
	if err != nil {
		return fmt.Errorf("probe: %w", err)
	}
	if err := r.waitRestored(ctx); err != nil {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	of := application.Service{Application: p.Application, Name: p.Service}
	s := r.flows.services[of]
	if s == nil {
		return fmt.Errorf("probe: this region has no traces of the service %s %s", of.Process().Namespace, p.Service)
	}
	if running := s.releases().running(); p.Version == "" && len(running) > 0 {
		p.Version = running[len(running)-1]
	}

	from := newBatch(ctx, now)
	for _, name := range slices.Sorted(maps.Keys(p.Endpoints)) {
		o := r.flows.tracedOperation(of, application.Operation{Kind: application.KindEndpoint, Name: name})
		if o.operation.Name == otherOperations {
			continue
		}
		if o.FirstSeen.IsZero() { // the endpoint is new in a version that does not run yet
			o.FirstSeen, o.NamesVersion = now, namesVersion
			o.addSender(&o.usage, from)
		}
		result := &probeResult{StoredResult: traced.StoredResult{Version: p.Version, Received: now}}
		result.Result = p.Endpoints[name]
		o.addSender(&result.usage, from)
		o.addProbes(result)
		if !o.isTraced() {
			o.LastSeen = now
		}
	}
	r.unreported.Store(true)
	return nil
}

func parseProbe(body []byte) (p traced.Probe, _ error) {
	if err := budget.JSON(body); err != nil {
		return p, err
	}
	if err := json.Unmarshal(body, &p); err != nil {
		return p, err
	}
	if p.Service == "" || len(p.Endpoints) == 0 {
		return p, errors.New("service and endpoints are required")
	}
	p.Version = clean(p.Version)
	for name, result := range p.Endpoints {
		if err := checkResult(name, &result); err != nil {
			return p, fmt.Errorf("endpoint %q: %w", clean(name), err)
		}
	}
	return p, nil
}

// checkResult returns an error if the result for an endpoint is too large, or has a name that cannot be stored.
func checkResult(endpoint string, r *traced.Result) error {
	names, entries := []string{endpoint}, len(r.Seen)+len(r.Tables)
	for _, f := range r.Seen {
		if f.From.Table == "" && f.To.Table == "" {
			return errors.New("a flow must begin or end in a table")
		}
		names = append(names, f.From.Column, f.To.Column)
	}
	for _, t := range r.Tables {
		names, entries = append(names, t.Name), entries+len(t.Loaded)+len(t.Written)
	}
	if entries > maxProbeEntries {
		return fmt.Errorf("has %d flows and columns; the limit is %d", entries, maxProbeEntries)
	}
	if slices.ContainsFunc(names, func(name string) bool { return name == "" || clean(name) != name }) {
		return fmt.Errorf("a name is empty, is longer than %d bytes or has control characters", maxText)
	}
	return nil
}

// isTraced reports whether traces have shown an operation, and not only a probe.
func (o *operationFlows) isTraced() bool {
	return len(o.Days)+len(o.accesses) > 0 || len(o.probes) == 0
}

// addProbes adds results. Each replaces an earlier one for its version.
func (o *operationFlows) addProbes(results ...*probeResult) {
	for _, p := range results {
		at := slices.IndexFunc(o.probes, func(old *probeResult) bool { return old.Version == p.Version })
		switch {
		case at < 0:
			o.probes = append(o.probes, p)
		case !o.probes[at].Received.After(p.Received):
			p.Applies, o.probes[at] = o.probes[at].Applies, p
		}
		o.changed = true
	}
	slices.SortStableFunc(o.probes, func(a, b *probeResult) int { return a.Received.Compare(b.Received) })
	for len(o.probes) > maxProbes {
		oldest := max(0, slices.IndexFunc(o.probes[:len(o.probes)-1], func(p *probeResult) bool { return !p.Applies }))
		o.probes = slices.Delete(o.probes, oldest, oldest+1)
	}
}

// chooseProbes decides which results apply: those of the running versions, or else the newest.
func (s *serviceFlows) chooseProbes() {
	running := s.releases().running()
	isRunning := func(p *probeResult) bool { return slices.Contains(running, p.Version) }
	for _, o := range s.operations {
		hasRunning := slices.ContainsFunc(o.probes, isRunning)
		for i, p := range o.probes {
			applies := isRunning(p) || !hasRunning && i == len(o.probes)-1
			o.changed = o.changed || applies != p.Applies
			p.Applies = applies
		}
		unprobed := ""
		if len(o.probes) > 0 && len(running) > 0 && !hasRunning {
			unprobed = running[len(running)-1]
		}
		o.changed = o.changed || unprobed != o.unprobedVersion
		o.unprobedVersion = unprobed
	}
}

// hasProbes reports whether any operation of a service has or has had a result.
func (s *serviceFlows) hasProbes() bool {
	for _, o := range s.operations {
		if len(o.probes) > 0 || o.unprobedVersion != "" {
			return true
		}
	}
	return false
}

// storedProbes returns the results as the facet has them, or nil.
func (o *operationFlows) storedProbes(origins []string) *application.Probes {
	if len(o.probes) == 0 {
		return nil
	}
	stored := &application.Probes{Origins: origins, Unprobed: o.unprobedVersion}
	for _, p := range o.probes {
		stored.Results = append(stored.Results,
			application.ProbeResult{StoredResult: p.StoredResult, Senders: p.Senders})
	}
	return stored
}

// restoreProbes reverses storedProbes.
func (o *operationFlows) restoreProbes(stored *application.Probes) {
	if stored == nil {
		return
	}
	o.probes, o.probeOrigins, o.unprobedVersion = nil, stored.Origins, stored.Unprobed
	for _, p := range stored.Results {
		o.probes = append(o.probes, &probeResult{p.StoredResult, usage{Usage: application.Usage{Senders: p.Senders}}})
	}
}
