package server

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"headwater/ingest"
	"headwater/ingest/pull"
	"headwater/ingest/scan"
	"headwater/ingest/task/parser"
	"headwater/internal/doubt"
	"headwater/internal/scanprocess"
)

// A SourceConfig describes a source that a region pulls; see pull.Config.
type SourceConfig struct {
	Name       string            `yaml:"name"`
	From       string            `yaml:"from"`
	Every      Duration          `yaml:"every"`
	FullEvery  Duration          `yaml:"fullEvery"`
	Namespace  scan.List         `yaml:"namespace"`
	Dialect    string            `yaml:"dialect"`
	Variables  map[string]string `yaml:"variables"`
	Schemas    scan.List         `yaml:"schemas"`
	SecretFile string            `yaml:"secretFile"`
	// Memory and Timeout limit the process that reads a folder; see RegionConfig.ScanProgram.
	Memory  Size     `yaml:"memory"`
	Timeout Duration `yaml:"timeout"`
}

// billed matches the URLs of the engines at which each pull costs money.
var billed = regexp.MustCompile(`(?i)^(jdbc:)?(snowflake|bigquery|databricks)://`)

// The defaults of a source.
const (
	pullEvery     = 5 * time.Minute
	followEvery   = 10 * time.Second
	billedEvery   = 6 * time.Hour
	pullFullEvery = 24 * time.Hour
	pullPatience  = 2 * time.Minute
	// A folder with 10,000 scripts needs about a quarter of that memory, and a hundredth of that time.
	pullMemory  = 4 << 30
	pullTimeout = 30 * time.Minute
)

// checkoutsDir is the folder, within the data folder, for the files of sources that are git repositories.
const checkoutsDir = "git.checkouts"

// An openedSource is a source with its element of the configuration.
type openedSource struct {
	*pull.Source
	config *SourceConfig
}

// openSources returns the sources of the configuration in its order, and after a database that of its queries. known and accept may be nil if they are not read.
func (c *RegionConfig) openSources(known parser.Catalog, accept pull.AcceptLog) (sources []openedSource, err error) {
	names := map[string]bool{}
	for i, s := range c.Sources {
		open := pull.Open
		if pull.IsAuditLog(s.From) {
			open = accept.Open
		} else if pull.IsLogFiles(s.From) {
			open = accept.OpenFiles
		}
		config := pull.Config{
			From: s.From, Schemas: s.Schemas, SecretFile: s.SecretFile, Patience: pullPatience, ReadFolder: c.folderReader(&s),
			Checkouts: filepath.Join(c.Data, checkoutsDir),
			Options:   scan.Options{Name: s.Name, Namespaces: s.Namespace, Dialect: s.Dialect, Variables: s.Variables, Known: known, Repeated: true},
		}
		opened, err := open(config)
		switch {
		case err != nil:
			return nil, fmt.Errorf("sources: element %d: %w", i+1, err)
		case s.Every < 0 || s.FullEvery < 0:
			return nil, fmt.Errorf("sources: %s: every and fullEvery must be positive", opened.Name)
		case s.FullEvery != 0 && opened.Kind != pull.TaskManager:
			return nil, fmt.Errorf("sources: %s: fullEvery only applies to a task manager", opened.Name)
		case s.Memory < 0 || s.Timeout < 0:
			return nil, fmt.Errorf("sources: %s: memory and timeout must be positive", opened.Name)
		case (s.Memory != 0 || s.Timeout != 0) && (opened.Kind != pull.Folder || c.ScanProgram == ""):
			return nil, fmt.Errorf("sources: %s: memory and timeout only apply to a folder that a child process reads", opened.Name)
		case names[opened.Name]:
			return nil, fmt.Errorf("sources: two have the name %q; give each its own", opened.Name)
		}
		sources, names[opened.Name] = append(sources, openedSource{opened, &s}), true
		if history := accept.OpenHistory(opened, config); history != nil {
			sources = append(sources, openedSource{history, &s})
		}
	}
	return sources, nil
}

// folderReader returns the pull.Config.ReadFolder of a source.
func (c *RegionConfig) folderReader(s *SourceConfig) func(context.Context, string, scan.Options) (ingest.Listing, error) {
	if c.ScanProgram == "" {
		return nil
	}
	memory, timeout := cmp.Or(int64(s.Memory), pullMemory), cmp.Or(time.Duration(s.Timeout), pullTimeout)
	return scanprocess.Process{Program: c.ScanProgram, Memory: memory, Timeout: timeout}.Folder
}

// trackSources opens the state of the region's sources, and prepares the pulls of those in its configuration.
func (s *Region) trackSources(sink reportSink) (err error) {
	if err := os.RemoveAll(filepath.Join(s.config.Data, checkoutsDir)); err != nil { // the sources may have changed
		return err
	}
	s.sources, err = pull.NewTracker(pull.Options{
		Sink: s.Node, Reader: s.Node, Store: sourceStore{s.Node}, Decode: s.intake.Decode, Admit: sink.admit, Begin: s.Node.BeginListing,
	})
	if err != nil {
		return err
	}
	catalogs := s.sources.Scanned(s.Node.ServerOf)
	s.queries.UseCatalogs(catalogs)
	s.Traces.UseCatalogs(catalogs)
	sources, err := s.config.openSources(s.known(), s.acceptLog)
	for _, source := range sources {
		c := source.config
		schedule := pull.Schedule{Every: cmp.Or(time.Duration(c.Every), pullEvery), FullEvery: cmp.Or(time.Duration(c.FullEvery), pullFullEvery)}
		if source.Kind == pull.LogFiles {
			schedule.Every = cmp.Or(time.Duration(c.Every), followEvery)
		} else if billed.MatchString(c.From) {
			schedule.Every = cmp.Or(time.Duration(c.Every), billedEvery)
		}
		if source.Kind == pull.AuditLog || source.Kind == pull.LogFiles {
			schedule.FullEvery = math.MaxInt64 // a log has nothing that could vanish
		}
		s.pulls = append(s.pulls, s.sources.Poll(source.Source, schedule, s.logger))
	}
	return err
}

// sourceStatuses returns the state of the region's sources, by name.
func (s *Region) sourceStatuses() []ingest.SourceStatus { return s.sources.Statuses() }

// doubts returns what the region knows to lack.
func (s *Region) doubts(ctx context.Context) *doubt.Knowledge {
	k := doubt.Join(s.sources.Doubts(time.Now()), s.Node.Doubts(ctx))
	if s.catalog != nil {
		state, _ := s.catalog.Now()
		s.accepted.AddTo(k, state)
	}
	if s.storing.Load() > 0 {
		k.Always = append(k.Always, doubt.HalfStored())
	}
	return k
}

// whileStoring gives answers a doubt while a handler receives and stores a scan. The node does that for any listing, but only once
// it has changed the graph.
func (s *Region) whileStoring(store http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.storing.Add(1)
		defer s.storing.Add(-1)
		store.ServeHTTP(w, r)
	})
}

// A sourcesCollector collects the state of a region's sources.
type sourcesCollector struct {
	statuses                          func() []ingest.SourceStatus
	success, failing, items, problems *prometheus.Desc
}

func newSourcesCollector(s *Region) *sourcesCollector {
	gauge := func(name, help string) *prometheus.Desc {
		return prometheus.NewDesc(name, help, []string{"source"}, nil)
	}
	return &sourcesCollector{s.sourceStatuses,
		gauge("headwater_source_last_success_timestamp_seconds", "When a connected source was last read completely, or 0 if never."),
		gauge("headwater_source_failing", "Whether the last poll or scan of a connected source failed, was incomplete or was unexpectedly empty."),
		gauge("headwater_source_items", "Jobs and data stores in the lineage graph that come from a connected source."),
		gauge("headwater_source_problems", "Items in a connected source that could not be analyzed."),
	}
}

func (c *sourcesCollector) Describe(ch chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{c.success, c.failing, c.items, c.problems} {
		ch <- d
	}
}

func (c *sourcesCollector) Collect(ch chan<- prometheus.Metric) {
	for _, s := range c.statuses() {
		for d, value := range map[*prometheus.Desc]int64{
			c.success: max(0, s.LastSuccess.Unix()), c.failing: int64(min(1, len(s.Error))), c.items: int64(s.Items), c.problems: int64(s.ProblemCount),
		} {
			ch <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, float64(value), s.Name)
		}
	}
}
