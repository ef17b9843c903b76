package reports

import (
	"context"
	"time"

	"headwater/analysis/heat"
	"headwater/analysis/report"
	"headwater/graph/snapshot"
	"headwater/internal/doubt"
	"headwater/internal/problem"
)

var heatReport = Definition{
	Name: "heat", Title: "Heat", Description: "The data stores with the most downstream dependencies, weighted by reads and calls.",
	Options: []Option{Days},
	Compute: func(ctx context.Context, in *Input) (*report.Report, error) {
		s, err := in.Snapshot(ctx)
		if err != nil {
			return nil, err
		}
		demand, err := in.demand(ctx, s)
		if err != nil {
			return nil, err
		}
		h, err := heat.Compute(ctx, s, demand)
		if err != nil {
			return nil, err
		}
		if in.Option(Days) == Days.Default {
			in.service.setIndex(h.Index(), in.scanned.took+time.Since(in.Now)-in.waited, len(in.gaps) == 0)
		}
		r := h.Report()
		if len(demand.Reads)+len(demand.Calls) == 0 {
			r.Doubts = []doubt.Doubt{doubt.OfProblem(doubt.NoLog, nil, problem.NoReads.New())}
		}
		return r, nil
	},
}

// RankWith makes searches independent of the snapshot of the reports. Until a report has built that, heat is computed
// from what scan returns, which needs only the data stores and their flows and is not kept. RankWith must be called
// before the service is used.
func (s *Service) RankWith(scan func(context.Context) (*snapshot.Snapshot, error)) {
	s.scanTables = scan
}

// rankingOnly computes the index of heat. It has no rows, and is not among the Definitions.
var rankingOnly = Definition{
	Name: "search ranking", Options: []Option{Days},
	Compute: func(ctx context.Context, in *Input) (*report.Report, error) {
		// A scan that has failed needs its rest too, since it may have found the graph too large.
		index, isWhole := in.service.index.Load(), false
		defer func() { in.service.setIndex(index, time.Since(in.Now), isWhole) }()
		s, err := in.service.scanTables(ctx)
		if err != nil {
			return nil, err
		}
		in.AddGaps(s.Gaps)
		demand, err := in.demand(ctx, s)
		if err != nil {
			return nil, err
		}
		h, err := heat.Compute(ctx, s, demand)
		if err != nil {
			return nil, err
		}
		index, isWhole = h.Index(), len(in.gaps) == 0
		return &report.Report{}, nil
	},
}

// Heat changes slowly, and searches are frequent. They have it recomputed after searchRest, or searchRestFactor times as long
// as that takes. After a failure, or without a region, searchRetry takes the place of searchRest.
const (
	searchRest       = time.Minute
	searchRetry      = 10 * time.Second
	searchRestFactor = 50
)

// HeatIndex returns the hottest data stores without waiting. It returns nil if s is, or if heat has not been computed yet. It
// starts to compute heat if that is missing or old, or lacks a region that is back.
func (s *Service) HeatIndex() *heat.Index {
	if s == nil {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if now := time.Now(); now.After(s.indexDue) || s.rankingLacksWhatIsBack() {
		s.indexDue = now.Add(searchRetry)
		d := &heatReport
		if s.scanTables != nil && s.scanned.Load() == nil {
			d = &rankingOnly
		}
		if e, err := s.entry(d, nil); err == nil {
			s.ranking = e
			_ = s.start(e) // it fails only if the server is stopping
		}
	}
	return s.index.Load()
}

// rankingLacksWhatIsBack reports whether a region that the last ranking lacked answers again. That ranking was slow
// only because it waited for the region, so it needs no rest. The caller holds mu.
func (s *Service) rankingLacksWhatIsBack() bool {
	e := s.ranking
	if e == nil || e.running != nil || e.err != nil {
		return false
	}
	return e.last != nil && e.last.lacksWhatIsBack(&s.sources)
}

func (s *Service) setIndex(index *heat.Index, took time.Duration, isWhole bool) {
	rest := searchRetry
	if isWhole {
		rest = searchRest
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.index.Store(index)
	s.indexDue = time.Now().Add(max(rest, searchRestFactor*took))
}
