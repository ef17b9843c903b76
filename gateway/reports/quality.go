package reports

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"time"

	"headwater/analysis/quality"
	"headwater/analysis/report"
	"headwater/gateway/internal/drift"
	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/ingest/derive"
	"headwater/ingest/runs"
	"headwater/ingest/task"
	"headwater/ingest/usage"
	"headwater/internal/doubt"
	"headwater/internal/parallel"
	"headwater/region"
)

var (
	// recentDays is Days with another default.
	recentDays = Option{Name: Days.Name, Description: Days.Description, Default: "7", Min: Days.Min, Max: Days.Max}
	assets     = Option{
		Name: "assets", Default: "recent", Choices: []string{"recent", "written", "all"},
		Description: "Which assets to count: those written in the selected period (recent), those that any job " +
			"writes (written), or everything that stores data (all).",
	}
	coverageWeight, accuracyWeight, completenessWeight = weight("coverage", "40"), weight("accuracy", "30"), weight("completeness", "30")
)

func weight(part, value string) Option {
	return Option{Name: part + "-weight", Description: "The weight of " + part + " in the score.", Default: value, Min: 0, Max: 100}
}

var qualityReport = Definition{
	Name: "quality", Title: "Quality", Description: "How reliable the lineage is, by system, job type and owner, with the worst offenders.",
	Options: []Option{recentDays, assets, coverageWeight, accuracyWeight, completenessWeight},
	Compute: func(ctx context.Context, in *Input) (*report.Report, error) {
		s, err := in.Snapshot(ctx)
		if err != nil {
			return nil, err
		}

		// The tally has an input of its own, since an input is for one goroutine.
		tally := &Input{Sources: in.Sources}
		var m *qualityMeasurement
		var understood []report.Figure
		var failed error
		parallel.Do(func() { m, err = in.measureQuality(ctx) }, func() { understood, failed = tally.understood(ctx, s) })
		if err := cmp.Or(err, failed); err != nil {
			return nil, err
		}
		in.AddGaps(tally.gaps)
		r := m.result.Report()
		m.agreement.HasGaps = len(in.gaps) > 0
		confirmed := m.agreement.Confirmed()
		confirmed.Value.Estimated = m.sampled
		r.Summary = append(append(r.Summary, confirmed), understood...)
		r.Headline = understoodLabel
		r.Notes, r.Partial = append(r.Notes, m.notes...), m.partial
		return r, nil
	},
}

const understoodLabel = "Written tables with sources and no doubt"

// isFilled reports whether some job fills a table. One that only creates it or edits its rows does not, unless that is
// all that is known of the job. Whatever writes a file fills it.
func isFilled(s *snapshot.Snapshot, n snapshot.Node) bool {
	return len(s.Sources(n)) > 0 || slices.ContainsFunc(s.Writers(n), func(job snapshot.Node) bool {
		return s.Kind(job) != "SERVICE" && (len(s.Writes(job)) == 1 || s.Kind(n) == "FILE")
	})
}

// understood returns the share of written tables that the summary of a scan has too, and what it counts.
func (in *Input) understood(ctx context.Context, s *snapshot.Snapshot) ([]report.Figure, error) {
	var known *doubt.Knowledge
	if in.Doubts != nil {
		known = in.Doubts(ctx)
	}
	if err := in.Read(ctx, func(v view.View) (gaps []view.Gap, err error) {
		known, gaps, err = known.WithTwinsOf(ctx, v, s, func(n snapshot.Node) bool { return isFilled(s, n) })
		return gaps, err
	}); err != nil {
		return nil, err
	}
	t := known.Tally(func(yield func(doubt.Written) bool) {
		for n := range s.DataStores() {
			if !isFilled(s, n) {
				continue
			}
			w := doubt.Written{ID: s.ID(n), Name: s.Name(n).Name, Aliases: s.Aliases(n), Sourced: len(s.Sources(n)) > 0}
			if !yield(w) {
				return
			}
		}
	})
	all := t.Written + t.Missed
	share := report.Cell{Number: float64(t.Whole) / float64(max(all, 1)), Known: all > 0}
	return []report.Figure{
		{Label: understoodLabel, Type: report.Percent, Value: share},
		report.Count("Written by what was not read", t.Missed), report.Count("Probably under two names", t.Split),
	}, nil
}

// A qualityMeasurement collects the query for package quality, and what could not be known.
type qualityMeasurement struct {
	*Input
	snapshot *snapshot.Snapshot
	query    quality.Query
	notes    []string
	partial  bool
	result   *quality.Result
	// agreement has a sample of the processes if sampled is set, and otherwise all.
	agreement *drift.Survey
	sampled   bool
}

func (in *Input) measureQuality(ctx context.Context) (m *qualityMeasurement, err error) {
	m = &qualityMeasurement{Input: in}
	if m.snapshot, err = in.Snapshot(ctx); err != nil {
		return nil, err
	}
	m.query.DoubtTags = []string{task.IncompleteTag, derive.TimedOutTag, region.RefusedTag}
	m.query.Weights = quality.Weights{
		Coverage: float64(in.Number(coverageWeight)), Accuracy: float64(in.Number(accuracyWeight)), Completeness: float64(in.Number(completenessWeight)),
	}
	for _, read := range []func(context.Context) error{m.readAssets, m.readParents, m.readObjections, m.readDelays, m.readAgreement} {
		if err := read(ctx); err != nil {
			return nil, err
		}
	}
	m.readHistory()
	m.result, err = quality.Measure(ctx, m.snapshot, m.query)
	return m, err
}

func (m *qualityMeasurement) readAssets(ctx context.Context) error {
	s := m.snapshot
	if m.Option(assets) == "all" {
		m.query.Matters = func(n snapshot.Node) bool { return report.IsStorage(s.Kind(n)) }
		return nil
	}
	// What a service writes has its origin there.
	m.query.Matters = func(n snapshot.Node) bool {
		return report.IsStorage(s.Kind(n)) && slices.ContainsFunc(s.Writers(n), func(task snapshot.Node) bool { return s.Kind(task) != "SERVICE" })
	}
	if m.Option(assets) == "written" {
		return nil
	}
	// A catalog that lists new partitions shows a write for which no task is known.
	candidates := slices.DeleteFunc(slices.Collect(s.DataStores()), func(n snapshot.Node) bool { return len(s.Writers(n)) > 0 })
	candidates = slices.AppendSeq(candidates, s.Processes())
	recent, anyRecent := make([]bool, s.Len()), false
	err := m.spending(ctx, s, candidates, func(n snapshot.Node, sum runs.Spent) {
		written := []snapshot.Node{n}
		if s.IsProcess(n) {
			written = s.Writes(n)
		}
		for i := 0; i < len(written) && sum.Wrote; i++ {
			recent[written[i]], anyRecent = true, true
		}
	})
	if anyRecent {
		m.query.Matters = func(n snapshot.Node) bool { return recent[n] }
	} else {
		m.notes = append(m.notes, fmt.Sprintf("No writes were recorded in the last %s, so every data store that a "+
			"job writes counts as an asset.", report.Plural(m.Number(Days), "day")))
	}
	return err
}

// maxChildren is how many tasks are read to find the processes that contain them.
const maxChildren = 50_000

// readParents finds the processes without lineage that contain others. Only the children know their parent.
func (m *qualityMeasurement) readParents(ctx context.Context) error {
	s := m.snapshot
	bare := map[string]bool{} // namespaces
	for n := range s.Processes() {
		if len(s.Reads(n))+len(s.Writes(n)) == 0 {
			bare[s.Name(n).Namespace] = true
		}
	}
	children := slices.DeleteFunc(slices.Collect(s.Processes()), func(n snapshot.Node) bool { return !bare[s.Name(n).Namespace] || m.isGap(s.Name(n).Region) })
	if len(children) > maxChildren {
		children = children[:maxChildren] // a random sample, since nodes are sorted by a hash
		m.notes = append(m.notes, fmt.Sprintf("Parent jobs were looked up for only %d jobs, so some DAGs may count as jobs without lineage.", maxChildren))
	}
	m.query.Parents = map[snapshot.Node]bool{}
	for batch := range slices.Chunk(children, batchSize) {
		if err := m.Read(ctx, func(v view.View) ([]view.Gap, error) {
			return v.Contributions(ctx, s.IDs(batch...), func(c plan.Version) error {
				if c.Content != nil && !c.Content.Parent.IsZero() {
					m.query.Parents[s.Find(c.Content.Parent.ID())] = true
					// A script has one parent. The scan lists the other tasks that start it as upstream.
					for i := 0; i < len(c.Content.Processes) && isScript(c.Record.Subject.Name); i++ {
						m.query.Parents[s.Find(c.Content.Processes[i].From.ID())] = true
					}
				}
				return nil
			})
		}); err != nil {
			return fmt.Errorf("parents: %w", err)
		}
	}
	return nil
}

func isScript(task string) bool {
	return slices.Contains([]string{".sh", ".bash", ".sql", ".hql", ".json", ".conf"}, path.Ext(task))
}

func (m *qualityMeasurement) readObjections(ctx context.Context) error {
	s := m.snapshot
	add := func(from, to graph.Name, missing bool, flag uint64) {
		o := quality.Objection{From: snapshot.None, To: s.Find(to.ID()), Missing: missing, Flag: flag}
		if !from.IsZero() {
			o.From = s.Find(from.ID())
		}
		if s.IsDataStore(o.To) && !s.Deleted(o.To) {
			m.query.Objections = append(m.query.Objections, o)
		}
	}
	for f := range m.State.Flags() {
		if f.IsOpen() {
			add(f.From.Graph(), f.To.Graph(), f.Missing, f.ID)
		}
	}
	a, err := m.askUsage(ctx, usage.Question{Topic: usage.Disagreements})
	for _, d := range a.Check.Disagreements {
		add(d.From, d.To, d.Missing, 0)
	}
	if a.Check.Jobs == 0 && usesHDFS(s) {
		m.notes = append(m.notes, "No HDFS audit log is available for this period, so the accuracy score is based "+
			"only on parsing errors and problems that users have flagged.")
	}
	if m.partial = a.Cut; a.Cut {
		m.notes = append(m.notes, fmt.Sprintf("Only the first %d disagreements with audit logs count.", usage.MaxList))
	}
	return err
}

func (m *qualityMeasurement) readDelays(ctx context.Context) error {
	arrivals, gaps, err := m.Arrivals(ctx)
	m.AddGaps(gaps)
	since, _ := m.period()
	m.query.Delays = map[snapshot.Node]time.Duration{}
	for _, a := range arrivals {
		if a.Changed >= since.UnixNano() {
			m.query.Delays[m.snapshot.Find(a.Process)] = time.Duration(a.Acknowledged - a.Changed).Round(10 * time.Millisecond)
		}
	}
	return err
}

func (m *qualityMeasurement) readHistory() {
	for r := range m.State.QualityRecords() {
		m.query.History = append(m.query.History, quality.Record(r))
	}
	if !m.State.TracksQuality() {
		m.notes = append(m.notes, "Quality scores are not being saved. To track them over time, run: headwater quality track")
	}
	// Records have the default options, and other scores cannot be compared with them.
	m.query.Compare = "none"
	if !slices.ContainsFunc([]Option{recentDays, assets, coverageWeight, accuracyWeight, completenessWeight}, func(o Option) bool { return m.Option(o) != o.Default }) {
		m.query.Compare = m.Now.UTC().AddDate(0, 0, -m.Number(Days)).Format(time.DateOnly)
	}
}

// usesHDFS reports whether a data store is in HDFS, or is a table of Hive, whose files usually are.
func usesHDFS(s *snapshot.Snapshot) bool {
	for n := range s.DataStores() {
		if p := s.Platform(n); p == "hdfs" || p == "viewfs" || p == "hive" {
			return true
		}
	}
	return false
}
