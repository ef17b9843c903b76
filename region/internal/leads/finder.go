// Package leads finds what a region's graph may lack: the jobs that were not understood, the events that were set
// aside, and the tables that are probably there twice. Package doubt decides which answers these leads concern.
//
// Intake only notes what has changed. The rest is done when somebody asks.
package leads

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/doubt"
	"headwater/region/internal/derivation"
	"headwater/region/internal/index"
	"headwater/region/internal/namer"
	"headwater/region/log"
)

// Options configure a Finder.
type Options struct {
	Region  string
	Store   view.Store
	Log     *log.Log
	Logger  *slog.Logger
	Indexes *index.Runner
	Names   *namer.Namer
	// Deriver is nil if no lineage is derived.
	Deriver derivation.Deriver
	// UnknownTables returns the names in the SQL of a job that no data store is known to have.
	UnknownTables func(job graph.ID) []string
	// Unstable returns the jobs about which conclusions keep undoing each other.
	Unstable func() []graph.ID
	// Pace returns a function that long work calls between its steps, to leave the cores to queries.
	Pace func() func(context.Context)
}

// A Finder has the leads of one region. It is safe for concurrent use.
type Finder struct {
	Options
	// jobs has the leads about jobs, and twins the leads about tables with two names.
	jobs, twins *lazyPart
	dead        deadLetters
	// schemas is computed along with twins.
	schemas atomic.Pointer[doubt.Part]
	// built is done once candidates and unchecked cover all stored jobs.
	built *index.Request

	mu sync.Mutex // guards the fields below
	// candidates has the processes that may have a lead, each with whether it has changed since it was examined.
	candidates map[graph.ID]bool
	// unknownStatuses has those whose last status is not known.
	unknownStatuses map[graph.ID]bool
	// remoteTables has the job that creates each foreign table.
	remoteTables map[graph.ID]graph.ID
	// columnLookups has the jobs that have looked up the columns of each data store, and tableLookups the patterns by
	// which each job has looked up tables.
	columnLookups map[graph.ID][]graph.ID
	tableLookups  map[graph.ID][]*tablePattern
	// unchecked has the stored processes whose facts must show whether they belong in candidates.
	unchecked []graph.ID
	// compared is nil while twins are being found.
	compared *comparedNames
	omitted  omittedFlows

	// examined caches the leads of each candidate. Only findDoubtfulJobs uses it, so it needs no lock.
	examined map[graph.ID][]doubt.Lead
	// halves is like examined for the candidates that are halves of streams.
	halves map[graph.ID]*streamHalf
	// dateUses is the same for those that use dated data stores.
	dateUses map[graph.ID]*dateUse
	// hasSoughtDates is set once the stored jobs that use these have become candidates.
	hasSoughtDates bool
}

// New returns a finder, which works while Run does.
func New(o Options) *Finder {
	l := &Finder{Options: o, candidates: map[graph.ID]bool{}, examined: map[graph.ID][]doubt.Lead{}}
	l.halves, l.dateUses = map[graph.ID]*streamHalf{}, map[graph.ID]*dateUse{}
	l.remoteTables = map[graph.ID]graph.ID{}
	l.columnLookups, l.tableLookups = map[graph.ID][]graph.ID{}, map[graph.ID][]*tablePattern{}
	l.jobs = newLazyPart("the jobs that were not understood", l.findDoubtfulJobs)
	l.twins = newLazyPart("tables with two names", l.findTwins)
	l.omitted = omittedFlows{byJob: map[graph.ID][][2][]graph.ID{}, changes: 1}
	l.built = o.Indexes.Add("doubtful jobs", 6, l)
	return l
}

// Run finds the leads whenever they are asked for, until ctx ends.
func (l *Finder) Run(ctx context.Context) {
	var parts sync.WaitGroup
	parts.Go(func() { l.jobs.run(ctx, l.Logger) })
	parts.Go(func() { l.twins.run(ctx, l.Logger) })
	parts.Wait()
}

// AddTo adds the leads to k. It waits until they cover all that has been applied, unless the graph is large.
func (l *Finder) AddTo(ctx context.Context, k *doubt.Knowledge) {
	l.jobs.addTo(ctx, k, l.Region)
	l.twins.addTo(ctx, k, l.Region)
	l.addDeadLetters(ctx, k)
	if schemas := l.schemas.Load(); schemas != nil {
		k.Parts = append(k.Parts, schemas)
	}
}

// Await blocks until the leads cover all that has been applied, however large the graph is.
func (l *Finder) Await(ctx context.Context) error {
	for _, part := range [...]*lazyPart{l.jobs, l.twins} {
		if err := part.await(ctx); err != nil {
			return fmt.Errorf("looking for %s: %w", part.what, err)
		}
	}
	return nil
}

// Recheck must be called when Options.UnknownTables or Options.Unstable has a new result for a job.
func (l *Finder) Recheck(job graph.ID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.candidates[job] = true
	l.jobs.invalidate([]graph.ID{job}, nil)
}

func (l *Finder) inBackgroundView(ctx context.Context, read func(view.View) error) error {
	v, err := l.Store.View(ctx, view.At{})
	if err != nil {
		return err
	}
	return errors.Join(read(v), v.Close())
}
