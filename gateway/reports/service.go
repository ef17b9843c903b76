package reports

import (
	"cmp"
	"context"
	"fmt"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"headwater/analysis/heat"
	"headwater/analysis/layers"
	"headwater/analysis/report"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/internal/parallel"
)

const (
	// maxEntries is how many combinations of a report and its options are kept, or are being computed.
	maxEntries = 12
	// maxPaged is how many results are kept for clients that ask for further pages.
	maxPaged = 4
	// maxPollInterval is within which time a client asks again if it waits for a report.
	maxPollInterval = time.Minute
)

// A Service computes reports. It is safe for concurrent use.
//
//  1. Nothing is computed unless a request asks for it, and each report with its options only once at a time.
//  2. If a report has been quick, with the scan that it needs, a request gets a result that was begun after it arrived.
//  3. Otherwise a request gets the last result at once, and starts the next one if the last has rested long enough.
//     One that lacks a region does not rest once the region is back, and requests wait for the next.
//  4. Results refer to at most two snapshots, and to one while the graph is being scanned.
type Service struct {
	Stats Stats

	sources     Sources
	definitions []Definition
	ctx         context.Context // ends with Close
	stop        context.CancelFunc
	computing   sync.WaitGroup

	// turn is held by the report that uses the snapshot.
	turn    chan struct{}
	scanned atomic.Pointer[scanned]
	index   atomic.Pointer[heat.Index]
	// scanTables is the function given to RankWith, or nil.
	scanTables func(context.Context) (*snapshot.Snapshot, error)
	// turn guards the memos.
	sqlDefinitions memo[*layers.Definition]
	unreadColumns  memo[[]columnGroup]

	mu      sync.Mutex // guards the fields below, and those of entries
	entries []*entry   // the last one that was asked for comes last
	paged   []*Result
	// indexDue is when a search may next have heat computed.
	indexDue time.Time
	// ranking is the entry that a search has last had computed, or nil.
	ranking *entry
}

// An entry is a report with values for its options.
type entry struct {
	key        string
	definition *Definition
	options    map[string]string

	last *Result
	// err is why the last computation failed, until a request has been told. asked is when one last looked.
	err   error
	asked time.Time
	// running is closed when the computation in progress ends. It is nil if there is none.
	running chan struct{}
}

// A Result is a report that has been computed.
type Result struct {
	*report.Report
	// Version is the same for results with the same rows, also on another server.
	Version string

	key     string
	began   time.Time
	timing  // without the scan
	scanned *scanned
}

// New returns a service for some reports. The caller must close it.
func New(sources Sources, definitions []Definition) *Service {
	s := &Service{sources: sources, definitions: definitions, turn: make(chan struct{}, 1)}
	s.ctx, s.stop = context.WithCancel(context.Background())
	return s
}

// Close ends all computations and waits for them. A nil Service has none.
func (s *Service) Close() {
	if s == nil {
		return
	}
	s.mu.Lock()
	s.stop()
	s.mu.Unlock()
	s.computing.Wait()
}

// Definitions returns the reports of the service.
func (s *Service) Definitions() []Definition { return s.definitions }

func (s *Service) catalogState() *catalog.State {
	if s.sources.Catalog == nil {
		return catalog.New()
	}
	return s.sources.Catalog()
}

// Get returns a result of a report, and whether a newer one is being computed. It waits for one until ctx ends; the result is nil
// if there is none by then. If version is not empty, it prefers the result that Keep was called with.
func (s *Service) Get(ctx context.Context, d *Definition, options map[string]string, version string) (_ *Result, computing bool, _ error) {
	arrived := time.Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	e, err := s.entry(d, options)
	if err != nil {
		return nil, false, err
	}
	if i := slices.IndexFunc(s.paged, func(r *Result) bool { return r.key == e.key && r.Version == version }); i >= 0 {
		return s.paged[i], false, nil
	}
	if arrived.Sub(e.asked) > maxPollInterval {
		e.err = nil // the client that it was meant for has left, or a search has started the computation
	}
	e.asked = arrived
	for before := e.last; ; {
		if err, e.err = e.err, nil; err != nil {
			return nil, false, err
		}
		if e.last != nil && e.last != before && (!e.last.began.Before(arrived) || !e.last.isQuick()) {
			return e.last, e.running != nil, nil
		}
		outdated := e.last != nil && e.last.lacksWhatIsBack(&s.sources)
		if e.last == nil || e.last.isDue() || outdated {
			if err := s.start(e); err != nil {
				return nil, false, err
			}
		}
		if ctx.Err() != nil || e.last != nil && !e.last.isQuick() && !outdated {
			return e.last, e.running != nil, nil
		}
		running := e.running
		s.mu.Unlock()
		select {
		case <-running:
		case <-ctx.Done():
		}
		s.mu.Lock()
	}
}

// snapshotOnly has no rows, and is not among the Definitions. It lets Snapshot wait and rest as reports do.
var snapshotOnly = Definition{Name: "snapshot", Compute: func(ctx context.Context, in *Input) (*report.Report, error) {
	_, err := in.Snapshot(ctx)
	return &report.Report{}, err
}}

// Snapshot returns the snapshot that the reports share, by the rules of Get: that of a large graph may lack the latest changes, and
// it is nil if there is none when ctx ends.
func (s *Service) Snapshot(ctx context.Context) (*snapshot.Snapshot, error) {
	shared, _, err := s.SnapshotAndGaps(ctx)
	return shared, err
}

// SnapshotAndGaps is Snapshot with what that lacks now, which includes the regions that have fallen silent since.
func (s *Service) SnapshotAndGaps(ctx context.Context) (*snapshot.Snapshot, []view.Gap, error) {
	r, _, err := s.Get(ctx, &snapshotOnly, nil, "")
	if r == nil {
		return nil, nil, err
	}
	return r.scanned.Snapshot, r.Gaps, nil
}

// isQuick reports whether a request can wait for the report to be computed again.
func (r *Result) isQuick() bool {
	return r.took < quickTime && (r.scanned == nil || r.took+r.scanned.took < quickTime)
}

// Keep keeps a result for a while, because a client may ask for another page of it.
func (s *Service) Keep(r *Result) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.paged = append(slices.DeleteFunc(s.paged, func(p *Result) bool { return p.key == r.key && p.Version == r.Version }), r)
	s.paged = slices.Delete(s.paged, 0, max(len(s.paged)-maxPaged, 0))
}

// entry returns the entry of a report, and adds it if necessary. The caller holds mu.
func (s *Service) entry(d *Definition, options map[string]string) (*entry, error) {
	options, err := d.settle(options)
	if err != nil {
		return nil, err
	}
	e := &entry{key: fmt.Sprint(d.Name, options), definition: d, options: options}
	i := slices.IndexFunc(s.entries, func(have *entry) bool { return have.key == e.key })
	if i >= 0 {
		e = s.entries[i]
	} else if len(s.entries) == maxEntries {
		if i = slices.IndexFunc(s.entries, func(have *entry) bool { return have.running == nil }); i < 0 {
			return nil, fmt.Errorf("%w: %d other reports are being computed; ask again later", graph.ErrUnavailable, maxEntries)
		}
	}
	if i >= 0 {
		s.entries = slices.Delete(s.entries, i, i+1)
	}
	s.entries = append(s.entries, e)
	return e, nil
}

// forgetBefore drops the results that refer to a snapshot before the last.
func (s *Service) forgetBefore(last *scanned) {
	s.mu.Lock()
	defer s.mu.Unlock()
	isOld := func(r *Result) bool { return r != nil && r.scanned != nil && r.scanned != last }
	s.paged = slices.DeleteFunc(s.paged, func(r *Result) bool { return isOld(r) && !r.isQuick() }) // small ones take no room
	for _, e := range s.entries {
		if isOld(e.last) {
			e.last = nil
		}
	}
}

// start begins to compute a report, unless that is in progress. The caller holds mu.
func (s *Service) start(e *entry) error {
	if s.ctx.Err() != nil {
		return fmt.Errorf("%w: the server is stopping", graph.ErrUnavailable)
	}
	if e.running != nil {
		return nil
	}
	e.running = make(chan struct{})
	repeated := e.last != nil && e.last.lacksWhatIsBack(&s.sources)
	s.computing.Go(func() {
		result, err := s.compute(e)
		if result != nil {
			result.await(&s.sources, result.Gaps, repeated)
		}
		if s.ctx.Err() != nil {
			err = nil // requests fail with the error that the server is stopping
		} else if err != nil {
			s.Stats.Failures.Add(1)
			s.sources.Log.Warn("computing a report failed", "report", e.definition.Name, "err", err)
		}
		s.mu.Lock()
		defer s.mu.Unlock()
		close(e.running)
		e.last, e.err, e.running = cmp.Or(result, e.last), err, nil
	})
	return nil
}

func (s *Service) compute(e *entry) (result *Result, err error) {
	began := time.Now()
	in := &Input{Sources: &s.sources, State: s.catalogState(), Now: began, service: s, options: e.options, time: began}
	defer in.release()
	defer func() {
		if v := recover(); v != nil {
			err = fmt.Errorf("panic: %v\n%s", v, debug.Stack())
		}
	}()
	r, err := e.definition.Compute(s.ctx, in)
	if err != nil {
		return nil, err
	}
	in.AddGaps(r.Gaps)
	slices.SortFunc(in.gaps, func(a, b view.Gap) int { return cmp.Compare(a.Region, b.Region) })
	r.Time, r.Gaps = in.time, in.gaps
	s.Stats.Reports.Add(1)
	var version string
	var counted report.Rows
	parallel.Do(func() { version = versionOf(r) }, func() { counted = withCounts(r.Rows) })
	r.Rows = counted
	return &Result{r, version, e.key, began, timingSince(began.Add(in.waited)), in.scanned}, nil
}
