package reports

import (
	"context"
	"time"

	"headwater/analysis/heat"
	"headwater/analysis/report"
	"headwater/internal/doubt"
	"headwater/internal/phrase"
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
			r.Doubts = []doubt.Doubt{doubt.Of(doubt.NoLog, nil, phrase.New("NO_READS",
				"no reads or calls are known, so heat is based on lineage alone"))}
		}
		return r, nil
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
// starts to compute heat if that is missing or old.
func (s *Service) HeatIndex() *heat.Index {
	if s == nil {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if now := time.Now(); now.After(s.indexDue) {
		s.indexDue = now.Add(searchRetry)
		if e, err := s.entry(&heatReport, nil); err == nil {
			_ = s.start(e) // it fails only if the server is stopping
		}
	}
	return s.index.Load()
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
