package reports

import (
	"context"
	"errors"
	"time"

	"headwater/gateway/catalog"
)

// A Recorder is the catalog that keeps the history of quality.
type Recorder interface {
	Leads() bool
	Change(context.Context, catalog.Command) (catalog.Result, error)
}

const (
	// recordCheck is how often the catalog is asked whether a record is due, which costs next to nothing.
	recordCheck = time.Second
	// recordRetry is the pause after a record has failed, as it does while a region is missing.
	recordRetry = 15 * time.Minute
)

// RecordQuality records the quality of the lineage once a day, while the catalog asks for that and this server leads. It returns
// when ctx ends.
func (s *Service) RecordQuality(ctx context.Context, to Recorder) {
	for pause := recordCheck; ; {
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return
		}
		pause = recordCheck
		state, now := s.catalogState(), time.Now()
		day := now.UTC().Format(time.DateOnly)
		if _, done := state.QualityRecord(day); done || !state.TracksQuality() || !to.Leads() {
			continue
		}
		scores, err := s.qualityScores(ctx, state, now)
		if err == nil {
			_, err = to.Change(ctx, catalog.Command{Who: "headwater", Change: catalog.RecordQuality{QualityRecord: catalog.QualityRecord{Day: day, Scores: scores}}})
		}
		if err != nil && ctx.Err() == nil {
			s.sources.Log.Warn("recording the quality of the lineage failed; retrying", "err", err, "after", recordRetry)
			pause = recordRetry
		}
	}
}

func (s *Service) qualityScores(ctx context.Context, state *catalog.State, now time.Time) (map[string]float64, error) {
	defaults, err := qualityReport.settle(nil)
	if err != nil {
		return nil, err
	}
	in := &Input{Sources: &s.sources, State: state, Now: now, service: s, options: defaults}
	defer in.release()
	m, err := in.measureQuality(ctx)
	if err != nil {
		return nil, err
	}
	if len(in.gaps) > 0 {
		return nil, errors.New("region " + in.gaps[0].Region + " is missing")
	}
	return m.result.Scores(catalog.MaxQualityScores), nil
}
