package reports

import (
	"context"
	"fmt"
	"slices"

	"headwater/analysis/report"
	"headwater/gateway/internal/drift"
	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/internal/doubt"
)

var driftReport, connectionsReport = newDriftReport(nil), newConnectionsReport(nil)

func newDriftReport(cache *summaryCache) Definition {
	return Definition{
		Name: "drift", Title: "Drift", Description: "Where the repository, the database and the runs disagree.",
		Compute: func(ctx context.Context, in *Input) (*report.Report, error) {
			return in.surveyReport(ctx, cache, (*drift.Survey).Drift)
		},
	}
}

func newConnectionsReport(cache *summaryCache) Definition {
	return Definition{
		Name: "connections", Title: "Connections", Description: "Which systems report lineage for each server, where " +
			"their lineage does not connect, and how to fix it.",
		Compute: func(ctx context.Context, in *Input) (*report.Report, error) {
			return in.surveyReport(ctx, cache, in.connections)
		},
	}
}

func (in *Input) connections(survey *drift.Survey) *report.Report {
	unruled := map[string][]string{}
	for _, s := range in.State.Suspects(survey.Namespaces()) {
		if doubt.NeedsRule(s.Namespace) {
			unruled[s.Namespace] = s.Regions
		}
	}
	survey.AddBorders(unruled, func(n graph.Name) bool {
		_, isMember := in.State.TableOf(n)
		return isMember
	})
	return survey.Connections()
}

func (in *Input) surveyReport(ctx context.Context, cache *summaryCache, of func(*drift.Survey) *report.Report) (
	*report.Report, error) {
	s, err := in.Snapshot(ctx)
	if err != nil {
		return nil, err
	}
	nodes := make([]snapshot.Node, s.Len())
	for i := range nodes {
		nodes[i] = snapshot.Node(i)
	}
	survey := drift.NewSurvey(s)
	if err := in.survey(ctx, s, survey, nodes, cache.refresh(ctx, s)); err != nil {
		return nil, err
	}
	survey.HasGaps = len(in.gaps) > 0
	return of(survey), nil
}

// survey adds nodes to a survey. cached is nil, or has their summaries by node, which it uses and updates.
func (in *Input) survey(ctx context.Context, s *snapshot.Snapshot, survey *drift.Survey, nodes []snapshot.Node,
	cached []cachedSummary) error {
	// The summaries of jobs depend on those of data stores.
	for _, jobs := range [...]bool{false, true} {
		var unread []snapshot.Node
		for _, n := range nodes {
			if s.IsProcess(n) != jobs || jobs && s.Deleted(n) || in.isGap(s.Name(n).Region) {
				continue
			}
			if cached == nil || !survey.Reuse(n, &cached[n].Summary) {
				unread = append(unread, n)
			}
		}
		if err := in.readSummaries(ctx, s, survey, unread, cached); err != nil {
			return err
		}
	}
	return nil
}

// readSummaries is like survey, but reads the contributions of all nodes.
func (in *Input) readSummaries(ctx context.Context, s *snapshot.Snapshot, survey *drift.Survey, nodes []snapshot.Node,
	cached []cachedSummary) error {
	for batch := range slices.Chunk(nodes, batchSize) {
		versions := make(map[snapshot.Node][]plan.Version, len(batch))
		if err := in.Read(ctx, func(v view.View) ([]view.Gap, error) {
			return v.Contributions(ctx, graph.SortedSet(s.IDs(batch...)), func(c plan.Version) error {
				n := s.Find(c.Record.Subject.ID())
				versions[n] = append(versions[n], c)
				return nil
			})
		}); err != nil {
			return fmt.Errorf("sources: %w", err)
		}
		for _, n := range batch {
			summary := survey.Add(n, versions[n])
			if cached != nil && len(in.gaps) == 0 {
				cached[n].Summary = summary
			}
		}
	}
	return nil
}

// maxSurveyed is how many processes the report on quality reads to see how many flows are confirmed, and maxTwins how many pairs of
// tables it reads to tell a server with two names from two servers.
const maxSurveyed, maxTwins = 5000, 200

// readAgreement finds the servers that have two names, and how far the sources agree.
func (m *qualityMeasurement) readAgreement(ctx context.Context) error {
	s := m.snapshot
	m.agreement = drift.NewSurvey(s)
	sample := slices.Collect(s.Processes())
	if m.sampled = len(sample) > maxSurveyed; m.sampled {
		sample = sample[:maxSurveyed] // a random sample, since nodes are sorted by a hash
	}
	suspected := m.agreement.Splits()
	for _, split := range suspected {
		for _, pair := range split.Twins[:min(len(split.Twins), maxTwins)] {
			sample = slices.Concat(sample, pair[:], s.Writers(pair[0]), s.Writers(pair[1]))
		}
	}
	slices.Sort(sample)
	if err := m.survey(ctx, s, m.agreement, slices.Compact(sample), nil); err != nil || len(suspected) == 0 {
		return err
	}
	m.query.Twins = map[snapshot.Node]snapshot.Node{}
	for _, split := range m.agreement.Splits() {
		for i := 0; i < len(split.Twins) && split.Why != ""; i++ {
			a, b := split.Twins[i][0], split.Twins[i][1]
			m.query.Twins[a], m.query.Twins[b] = b, a
		}
	}
	return nil
}
