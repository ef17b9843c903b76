package script

import (
	"context"
	"slices"

	"headwater/graph"
)

// An API is the SQL by which a service answers one of its endpoints.
type API struct {
	Endpoint graph.ID
	// Script is nil if the analysis exceeds its time limit.
	Script *Script
	// Origin is that of the API's contribution to its service.
	Origin string
}

// APIs returns those APIs of a service that has been loaded whose SQL reads or writes one of some data stores.
// Unlike the statements of a job, each runs on its own.
func (l *Loader) APIs(ctx context.Context, service graph.ID, stores ...graph.ID) (apis []API, err error) {
	all := l.reports[service]
	if all == nil {
		return nil, nil
	}
	for _, r := range all.apis {
		code, err := l.analyze(ctx, r)
		if err != nil {
			return nil, err
		}
		uses := func(id graph.ID) bool {
			if code == nil {
				return true
			}
			return code.Reads(id) || len(code.Writes(id)) > 0 || code.Has("TRUNCATE", id)
		}
		// The tables that an API writes have it as their source, and it is the only output without one.
		at := slices.IndexFunc(r.Content.Writes, func(w graph.Dataset) bool {
			return w.Lineage == nil || len(w.Lineage.Columns)+len(w.Lineage.Inputs) == 0
		})
		if at < 0 || !slices.ContainsFunc(stores, uses) {
			continue
		}
		endpoint, err := l.view.Resolve(ctx, r.Content.Writes[at].Name.ID())
		if err != nil {
			return nil, err
		}
		apis = append(apis, API{endpoint, code, r.Record.Origin})
	}
	return apis, nil
}

// APIsMatching returns those APIs of a service that has been loaded whose text passes a test, without their endpoints.
func (l *Loader) APIsMatching(
	ctx context.Context, service graph.ID, matches func(sql string) bool,
) (apis []API, _ error) {
	if !l.IsService(service) {
		return nil, nil
	}
	for _, r := range l.reports[service].apis {
		if !matches(r.Content.SQL) {
			continue
		}
		code, err := l.analyze(ctx, r)
		if err != nil {
			return nil, err
		}
		apis = append(apis, API{Script: code, Origin: r.Record.Origin})
	}
	return apis, nil
}
