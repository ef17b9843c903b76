package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"headwater/access"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest"
	"headwater/ingest/jobname"
	"headwater/ingest/openlineage"
	"headwater/internal/cluster/undo"
)

// undo retracts reports or retires jobs. A change that has begun goes on if its client leaves.
func (s *Region) undo(ctx context.Context, q undo.Request) (result undo.Result, err error) {
	err = s.sources.Exclusively(ctx, func(sources undo.Sources) (err error) {
		if q.Apply {
			ctx = undo.WithSender(s.serving, undo.Sender{Client: q.Who})
		}
		if q.Retraction != nil {
			result, err = s.retract(ctx, q, sources)
		} else {
			result, err = s.Node.RetireJobs(ctx, q.Retirement, q.Apply)
		}
		return err
	})
	if q.Apply {
		s.logger.Info("retracted reports or retired jobs", "count", result.Count, "who", q.Who, "err", err)
	}
	result.Truncate(q.Limit)
	result.Offset = s.Node.Receipt().Offset
	return result, err
}

func (s *Region) undoForClient(ctx context.Context, q undo.Request) (undo.Result, []view.Gap, error) {
	if q.Region != "" && q.Region != s.config.Region {
		return undo.Result{}, nil, &graph.BadInputError{What: fmt.Sprintf("region: there is none named %q", q.Region)}
	}
	result, err := s.undo(ctx, q)
	return result, s.ownGaps(), err
}

func (s *Region) undoForGateway(ctx context.Context, q undo.Request) (undo.Result, error) {
	result, err := s.undo(ctx, q)
	if bad, ok := errors.AsType[*graph.BadInputError](err); ok {
		return undo.Result{Refusal: bad.What}, nil
	}
	return result, err
}

// preview returns what the listing of a source would change, or if the name is empty, what its messages would.
func (s *Region) preview(ctx context.Context, name, kind string, l ingest.Listing) (p undo.Preview, _ error) {
	if err := checkRight(access.FromContext(ctx), access.Read); err != nil { // the result shows what is stored
		return p, err
	}
	rules, err := s.config.JobNameRules()
	if err != nil {
		return p, err
	}

	// Both are discarded with all that they learn.
	state, jobs := s.Log.BeginBeside(), jobname.NewNamer(rules, openlineage.Origin, recoveredStore{s})
	var events [][]graph.Delta
	var result ingest.Applied
	if name != "" {
		events, result, err = s.sources.Preview(ctx, name, kind, l)
	} else if events, result, err = s.intake.DecodeAll(ctx, state, l.Items); err == nil {
		err = reportSink{s.Node, s.deriver, jobs}.admit(ctx, events)
	}
	if err != nil {
		return p, err
	}

	p = undo.Preview{Source: name, Accepted: result.Accepted, Rejected: []string{}}
	for _, problem := range result.Rejected {
		p.Rejected = append(p.Rejected, problem.String())
	}
	p.Difference, err = s.Node.Preview(ctx, state, events, jobs.Name, name != "")
	p.Changes, p.Caveats = append([]undo.Change{}, p.Changes...), append([]string{}, p.Caveats...)
	if result.Incomplete != "" {
		p.Warn("What the source lacks would not be deleted: " + result.Incomplete + ".")
	}
	return p, cmp.Or(err, state.Err())
}
